//! The places and screens, and what they have set aside.

use crate::app::common::model::environment::Outside;
use crate::app::places::check_logs::model::state::Traced;
use crate::session::Session;

/// The per-tab item that holds the id of the sandbox's run during a lesson.
pub(super) const TAB_SANDBOX: &str = "sandbox.1";

/// An entry of the header.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    Lessons,
    Sandbox,
    Practice,
    WhatIf,
    Logs,
    Help,
}

/// A view that covers the run, and has an entry in the browser's history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Screen {
    Lessons,
    WhatIf,
    ImportLogs,
    LogReport,
    LogReplay,
    Help,
    StateEditor,
}

impl Screen {
    /// The URL parameter that opens a screen.
    pub const PARAMETER: &str = "screen";
    const NAMES: [(Self, &str); 7] = [
        (Self::Lessons, "lessons"),
        (Self::WhatIf, "what-if"),
        (Self::ImportLogs, "logs"),
        (Self::LogReport, "log-report"),
        (Self::LogReplay, "log-replay"),
        (Self::Help, "help"),
        (Self::StateEditor, "state-editor"),
    ];

    pub const fn name(self) -> &'static str {
        Self::NAMES[self as usize].1
    }

    pub fn named(name: &str) -> Option<Self> {
        Self::NAMES.into_iter().find(|(_, other)| *other == name).map(|(screen, _)| screen)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NavigationMsg {
    /// Returns to whatever a place showed last.
    Go(Place),
    /// Shows a screen, or the run below it.
    Show(Option<Screen>),
    ResumeLesson,
}

/// What is set aside.
#[derive(Clone, Debug, Default)]
pub(crate) struct Navigation {
    /// The id of the user's own run in the sandbox.
    pub(super) sandbox: Option<String>,
    /// Whether that id was read after a reload in a lesson, when the run on the page may be an attempt at a task.
    pub(super) is_restored: bool,
    /// The run from a link that the sandbox showed instead of the user's own.
    pub(super) guest: Option<Box<Session>>,
    /// The id of the run in which the learner worked on the paused lesson's task.
    pub(super) attempt: Option<String>,
    /// Whether *Lessons* last showed its list.
    pub(super) shows_list: bool,
    /// The imported log, and whether it was in the protocol view.
    pub(super) log: Option<(Box<Traced>, bool)>,
}

impl Navigation {
    pub(crate) fn restore(outside: &dyn Outside) -> Self {
        let stored = outside.tab_item(TAB_SANDBOX).filter(|_| outside.has_parameter("lesson"));
        Self { is_restored: stored.is_some(), sandbox: stored.filter(|id| !id.is_empty()), ..Self::default() }
    }
}
