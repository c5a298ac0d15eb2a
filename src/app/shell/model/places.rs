//! The places of the header, and the state that each keeps while another is shown.

use crate::app::common::model::fields::Fields;
use crate::app::common::model::route::Screen;
use crate::app::panels::new_cluster::model::form::NewCluster;
use crate::app::panels::why::model::Why;
use crate::app::places::check_logs::model::state::ImportedLogs;
use crate::app::stage::run::model::comparison::ComparedRun;
use crate::app::stage::run::model::look::{Overlay, Viewpoint};
use crate::session::Session;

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

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NavigationMsg {
    /// Returns to whatever a place showed last.
    Go(Place),
    /// Shows a screen, or the run below it.
    Show(Option<Screen>),
    ResumeLesson,
}

/// The state of the open panel.
#[derive(Clone, Debug, Default)]
pub struct PanelState {
    /// The panel to which the fields belong.
    pub owner: Overlay,
    pub fields: Fields,
    pub new_cluster: NewCluster,
    pub why: Why,
}

/// What the sandbox or a lesson showed when the other one took the stage.
#[derive(Clone, Debug, Default)]
pub struct SetAside {
    /// The sandbox's shared run, or the lesson's attempt. The user's own run waits in `Runs`.
    pub run: Option<Session>,
    pub fragment: String,
    pub panels: PanelState,
    pub beside: Option<ComparedRun>,
    pub later_us: Option<u64>,
    pub viewpoint: Option<Viewpoint>,
    /// The value of the parameter `until`.
    pub ending: Option<String>,
}

#[derive(Clone, Debug, Default)]
pub struct Navigation {
    pub sandbox: Box<SetAside>,
    pub lesson: Box<SetAside>,
    /// The imported log, and whether it was in the protocol view.
    pub log: Option<(Box<ImportedLogs>, bool)>,
    /// The fragment after the previous message.
    pub fragment: String,
    /// Whether *Lessons* last showed its list.
    pub shows_list: bool,
    /// Whether the tab's storage notes an open log.
    pub has_noted_log: bool,
    pub is_in_practice: bool,
    /// Whether the browser tab is hidden.
    pub is_hidden: bool,
}
