//! The events that components and listeners send to the root component.

use super::keyboard::Key;
use crate::app::common::ui::svg::Press;
use crate::app::share::ui::downloads::Format;
use crate::app::shell::model::message::PageMsg;
use crate::raft::ReplicaSet;

/// A browser event. It changes the model only by becoming a [`PageMsg`].
#[derive(Clone, Debug)]
pub enum RootMsg {
    /// A message for the model.
    Page(PageMsg),
    ClosePanel,
    /// The button in the current notice was selected.
    FollowNotice,
    /// Highlights nodes while the pointer is over their names.
    Highlight(ReplicaSet),
    Key(Key),
    /// A click in the cluster view.
    Press(Press),
    /// An animation frame, with its timestamp in milliseconds.
    Frame(f64),
    /// Printing starts or ends.
    Printing(bool),
    /// The window size or a system preference changed.
    Resized,
    /// Downloads a file. The strings are the start and end times as typed.
    Export(Format, String, String),
    /// The user selected the language with this code.
    Language(&'static str),
    /// The browser's back or forward button was pressed.
    HistoryBack,
    /// Panics, to test the crash screen.
    Panic,
}
