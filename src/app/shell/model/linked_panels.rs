//! Writes and applies the URL parameters `panel` and `compare`, so that a link or a reload opens what stood beside the
//! run. A lesson arranges its own screen, and has neither.

use super::page::Page;
use crate::app::common::model::route::{COMPARE, PANEL, PANEL_NAMES, Parameters};
use crate::app::stage::run::model::comparison::ComparedRun;
use crate::app::stage::run::model::view_state::Overlay;

/// In the order of [`PANEL_NAMES`]. The other panels hold drafts, or have parameters of their own.
const LINKED_OVERLAYS: [Overlay; 4] = [Overlay::Network, Overlay::Disks, Overlay::Membership, Overlay::Branches];

#[derive(Clone, Debug, Default)]
pub struct LinkedPanels {
    /// The open panel, or the one that *Share* has replaced.
    overlay: Overlay,
    /// The parameters of a URL, which wait here until its run has opened.
    requested_panel: Option<String>,
    requested_comparison: Option<String>,
}

impl LinkedPanels {
    pub fn request(&mut self, get_parameter: impl Fn(&str) -> Option<String>) {
        (self.requested_panel, self.requested_comparison) = (get_parameter(PANEL), get_parameter(COMPARE));
    }
}

impl Page {
    fn panel_parameter(&self) -> Option<String> {
        let index = LINKED_OVERLAYS.iter().position(|&overlay| overlay == self.panels.linked.overlay)?;
        Some(match (LINKED_OVERLAYS[index], self.look.disk_node) {
            (Overlay::Disks, Some(node)) => format!("{}-{node}", PANEL_NAMES[index]),
            _ => PANEL_NAMES[index].to_owned(),
        })
    }

    pub(super) fn add_panel_parameters(&self, parameters: &mut Parameters) {
        if self.school.course().is_none() {
            parameters.set(PANEL, self.panel_parameter());
            parameters.set(COMPARE, self.beside.as_ref().and_then(ComparedRun::url_parameter));
        }
    }

    fn open_linked_panel(&mut self, value: &str) {
        let (name, node_number) = value.split_once('-').unwrap_or((value, ""));
        let Some(index) = PANEL_NAMES.iter().position(|&known_name| known_name == name) else { return };
        let node = self.session().and_then(|session| session.sim().ids().find(|id| id.to_string() == node_number));
        self.look.show(LINKED_OVERLAYS[index]);
        self.look.disk_node = node;
    }

    /// Opens what a URL has requested once its run is there, and keeps track of the open panel.
    pub(super) fn sync_linked_panels(&mut self) {
        if self.runs.is_replaying() || self.runs.progress().is_some() {
            return;
        }
        let (linked, is_sandbox) = (&mut self.panels.linked, self.school.course().is_none());
        let (panel, comparison) = (linked.requested_panel.take(), linked.requested_comparison.take());
        if let Some(value) = comparison.filter(|_| is_sandbox) {
            self.control().open_linked_comparison(&value);
        }
        if let Some(value) = panel.filter(|_| is_sandbox) {
            self.open_linked_panel(&value);
        }
        if self.look.run_panel() != Overlay::Share {
            self.panels.linked.overlay = self.look.run_panel();
        }
    }
}
