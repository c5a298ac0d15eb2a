//! The events that components and listeners send to the root component.

use super::header::HeaderMsg;
use crate::app::common::ui::sentence::SentenceMsg;
use crate::app::panels::share::ui::downloads::Format;
use crate::app::shell::model::app::AppMsg;
use crate::app::shell::model::shortcuts::Key;
use crate::app::stage::cluster::ui::svg::ClusterInput;

/// A browser event. It changes the model only by becoming an [`AppMsg`].
#[derive(Clone, Debug)]
pub enum RootMsg {
    App(AppMsg),
    Key(Key),
    /// A key activates an SVG button, which browsers do not do themselves.
    Activate(web_sys::Element),
    /// A click, a drag or hovering in the cluster view.
    Cluster(ClusterInput),
    /// The user selects or points at a part of a sentence, such as a glossary term or the name of a node.
    Sentence(SentenceMsg),
    Header(HeaderMsg),
    /// The button in the current notice was selected.
    FollowNotice,
    /// Exports a part of the run as a file. The strings are its start and end times, as the user typed them.
    Export(Format, String, String),
    /// An animation frame, with its timestamp in milliseconds.
    Frame(f64),
    /// Printing starts or ends.
    Printing(bool),
    /// The window size or a system preference changed.
    Resized,
    /// The browser has moved to another history entry.
    HistoryMoved,
    /// The user has been idle for long enough that the URL in the address bar can be updated.
    AddressDue,
    /// Nothing has happened for a moment, so the rehearsal of the first presses can go on.
    Idle,
    /// The browser has painted the first part of a panel that has just opened.
    PanelOpened,
    /// Panics, to test the crash screen.
    Panic,
}
