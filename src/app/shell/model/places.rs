//! The page's main sections, and the state that each keeps while another is shown. [`navigation`](super::navigation)
//! moves between them.

use crate::app::common::model::fields::Fields;
use crate::app::common::model::route::Screen;
use crate::app::panels::new_cluster::model::form::NewCluster;
use crate::app::panels::why::model::WhyState;
use crate::app::places::check_logs::model::state::ImportedLogs;
use crate::app::stage::run::model::comparison::ComparedRun;
use crate::app::stage::run::model::view_state::Tools;
use crate::app::stage::run::model::view_state::{Overlay, Viewpoint};
use crate::session::Session;

/// A main section of the page, which has a tab in the header.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    Lessons,
    Sandbox,
    Practice,
    WhatIf,
    Logs,
    Help,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NavigationMsg {
    /// Returns to whatever a place showed last.
    Go(Place),
    /// Shows a screen, such as *Help*. `None` uncovers the run instead.
    Show(Option<Screen>),
    ResumeLesson,
}

/// The state of the open panel.
#[derive(Clone, Debug, Default)]
pub struct PanelState {
    /// The panel to which the fields belong.
    pub overlay: Overlay,
    pub fields: Fields,
    pub new_cluster: NewCluster,
    pub why: WhyState,
}

/// What the sandbox or a lesson showed when the other one replaced it on screen.
#[derive(Clone, Debug, Default)]
pub struct SetAside {
    /// The sandbox's run if it is an unsaved [guest](crate::app::stage::saved_runs::model::current::Runs::is_guest), or
    /// the student's attempt at a lesson's task. The user's own run is not here, because `Runs` keeps it.
    pub session: Option<Session>,
    /// The part of the URL after `#`, which holds the link to the run.
    pub fragment: String,
    pub panels: PanelState,
    pub compared_run: Option<ComparedRun>,
    /// The virtual time for which the next action is scheduled.
    pub scheduled_us: Option<u64>,
    /// Set if the user was seeing the run as one node sees it.
    pub viewpoint: Option<Viewpoint>,
    pub tools: Tools,
}

/// The state of the places that are not on screen, and what is needed to return to them.
#[derive(Clone, Debug, Default)]
pub struct Navigation {
    pub sandbox: Box<SetAside>,
    pub lesson: Box<SetAside>,
    /// The imported log, and whether it was in the protocol view.
    pub log: Option<(Box<ImportedLogs>, bool)>,
    /// The URL's fragment as it was after the previous message.
    pub fragment: String,
    /// Whether the user left *Lessons* at the list of lessons, rather than inside a lesson.
    pub shows_lesson_list: bool,
    /// Whether the tab's storage says that an imported log is open. After a reload, that causes a notice that the log
    /// is gone.
    pub is_log_flag_stored: bool,
    pub is_in_practice: bool,
    /// Whether the browser tab is hidden.
    pub is_tab_hidden: bool,
}
