//! The events that components and listeners send to the root component.

use super::keyboard::Key;
use crate::app::panels::share::ui::downloads::Format;
use crate::app::places::what_if::model::state::WhatIfMsg;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::places::{Place, Screen};
use crate::app::shell::model::shortcuts::Shortcut;
use crate::app::shell::ui::header::HeaderMsg;
use crate::app::stage::cluster::ui::svg::Press;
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
    Header(HeaderMsg),
    /// The browser's Back or Forward button was pressed.
    HistoryMoved,
    /// Shows the screen that the page was loaded with.
    Restore(Screen),
    /// The page itself has gone back in the history.
    WentBack,
    /// The URL has a new fragment.
    FragmentChanged,
    /// Panics, to test the crash screen.
    Panic,
}

/// Why the screen may have changed.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Cause {
    /// The history entry has already changed.
    History,
    /// The user selected a place.
    Navigation,
    /// The user closed the screen.
    Closing,
    /// The practice page is about to add its own entry.
    Leaving,
    Other,
}

impl RootMsg {
    pub const fn cause(&self) -> Cause {
        match self {
            Self::HistoryMoved
            | Self::FragmentChanged
            | Self::Restore(_)
            | Self::Page(PageMsg::WhatIf(WhatIfMsg::Link(_))) => Cause::History,
            Self::Header(HeaderMsg::Go(Place::Practice)) => Cause::Leaving,
            Self::Header(HeaderMsg::Go(_)) | Self::Page(PageMsg::Navigate(_)) => Cause::Navigation,
            Self::ClosePanel | Self::Key(Key::Shortcut(Shortcut::Escape)) => Cause::Closing,
            _ => Cause::Other,
        }
    }
}
