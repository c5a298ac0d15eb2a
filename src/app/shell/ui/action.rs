//! The messages that components and listeners send to the root component.

use super::keyboard::Key;
use crate::app::Msg;
use crate::app::common::ui::svg::Press;
use crate::app::documents::model::state::DocumentMsg;
use crate::app::lessons::model::search::Target;
use crate::app::protocol_view::model::frames::FrameMsg;
use crate::app::share::ui::downloads::Format;
use crate::app::what_if::model::state::WhatIfMsg;
use crate::lesson::{Lesson, Words};
use crate::raft::ReplicaSet;
use crate::sim::EventName;
use std::rc::Rc;

/// The released [`Msg`] cannot gain variants, so new messages belong here.
#[derive(Clone, Debug)]
pub enum Action {
    /// A message for the model.
    Page(Msg),
    /// Opens the registered panel with this id.
    ShowPanel(&'static str),
    ClosePanel,
    /// Opens a search result of *Lessons*.
    ShowSearchTarget(Target),
    WhatIf(WhatIfMsg),
    /// A message for the editor that is open.
    Document(DocumentMsg),
    /// Collapses or maximises a frame of the workspace.
    Frames(FrameMsg),
    /// Shows the arguments and actions of a next event, or of none.
    Expand(Option<EventName>),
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
    /// A request from the page that embeds this one, as JSON.
    Host(String),
    LessonsLoaded(Rc<[(Lesson, Words)]>),
    /// The user selected the language with this code.
    Language(&'static str),
    /// The browser's back or forward button was pressed.
    HistoryBack,
    /// Panics, to test the crash screen.
    Panic,
}
