//! Writes and applies the URL parameters `panel`, `compare`, `left` and `right`, so that a link or a reload opens what
//! stood beside the run. A lesson arranges its own screen, and has neither.

use super::RunControl;
use crate::app::common::model::route::{COMPARE, COMPARED_PROTOCOL, PANEL, PANEL_NAMES, Parameters, SIDE_NAMES};
use crate::app::stage::run::model::compared_link::open_branch;
use crate::app::stage::run::model::comparison::{ComparedRun, ComparisonTarget, branch_name};
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::option_change::open_original;
use crate::app::stage::run::model::view_state::Overlay;
use crate::document::input::decode_fragment;
use crate::scenario::link::LinkError;
use crate::text::{Failure, Notice};
use std::rc::Rc;

/// In the order of [`PANEL_NAMES`]. The other panels hold drafts, or have parameters of their own.
const LINKED_OVERLAYS: [Overlay; 5] =
    [Overlay::Network, Overlay::Disks, Overlay::Membership, Overlay::Branches, Overlay::NextLeader];

impl RunContext<'_> {
    fn panel_parameter(&self) -> Option<String> {
        let index = LINKED_OVERLAYS.iter().position(|&overlay| overlay == self.view_state.linked_overlay)?;
        Some(match (LINKED_OVERLAYS[index], self.view_state.disk_node) {
            (Overlay::Disks, Some(node)) => format!("{}-{node}", PANEL_NAMES[index]),
            _ => PANEL_NAMES[index].to_owned(),
        })
    }

    fn comparison_parameter(&self) -> Option<&str> {
        match self.compared_run {
            Some(compared_run) => compared_run.url_parameter(),
            None => self.toolbar.option_change.as_ref()?.url_parameter.as_deref(),
        }
    }

    /// Whether the user compares the run with another branch, another protocol or its original.
    pub(crate) fn has_comparison(&self) -> bool {
        self.compared_run.is_some_and(|compared_run| !compared_run.is_from_lesson())
            || self.toolbar.option_change.is_some()
    }

    /// The names of two compared branches.
    fn branch_names(&self) -> Option<[String; 2]> {
        let compared_run = self.compared_run.filter(|compared_run| compared_run.url_parameter().is_some())?;
        if compared_run.target()? == ComparisonTarget::Protocol { None } else { compared_run.names(self.session?) }
    }

    pub(crate) fn add_panel_parameters(&self, parameters: &mut Parameters) {
        if self.lesson_player.course().is_none() {
            parameters.set(PANEL, self.panel_parameter());
            parameters.set(COMPARE, self.comparison_parameter());
            for (parameter, name) in SIDE_NAMES.into_iter().zip(self.branch_names().into_iter().flatten()) {
                parameters.set(parameter, Some(name));
            }
        }
    }
}

impl RunControl<'_> {
    fn open_linked_panel(&mut self, value: &str) {
        let (name, node_number) =
            value.split_once('-').filter(|_| !PANEL_NAMES.contains(&value)).unwrap_or((value, ""));
        let Some(index) = PANEL_NAMES.iter().position(|&known_name| known_name == name) else { return };
        let node = self.runs.session().and_then(|session| session.sim().ids().find(|id| id.to_string() == node_number));
        self.view_state.show(LINKED_OVERLAYS[index]);
        self.view_state.disk_node = node;
    }

    /// Opens the comparison that a value of the URL parameter `compare` names.
    fn open_linked_comparison(&mut self, value: &str) {
        let Some(session) = self.runs.session_mut() else { return };
        if value != COMPARED_PROTOCOL && decode_fragment(value) == Err(LinkError::Damaged) {
            return *self.notice = Some(Notice::Failed(Failure::ComparisonDamaged));
        }
        if let Some(change) = open_original(session, value) {
            self.toolbar.option_change.get_or_insert_with(|| Rc::new(change));
            return;
        }
        let target = match value {
            COMPARED_PROTOCOL => Some(ComparisonTarget::Protocol),
            _ => open_branch(session, value).map(ComparisonTarget::Branch),
        };
        if let Some(ComparisonTarget::Branch(compared_id)) = target {
            let names = std::mem::take(&mut self.view_state.requested_side_names);
            for (id, name) in [session.branch(), compared_id].into_iter().zip(names) {
                if let Some(name) = name.filter(|name| *name != branch_name(session, id)) {
                    session.name_without_undo(id, &name);
                }
            }
        }
        *self.compared_run = target.and_then(|target| ComparedRun::new(session, target));
        if self.compared_run.is_none() {
            let refusal = target.and_then(|target| target.refusal(session));
            self.notice.get_or_insert(
                refusal.unwrap_or_else(|| Notice::Failed(Failure::IgnoredParameters(COMPARE.to_owned()))),
            );
        }
    }

    /// Opens what a URL has requested once its run is there, and keeps track of the open panel.
    pub(crate) fn sync_linked_panels(&mut self) {
        if self.runs.is_replaying() || self.runs.progress().is_some() {
            return;
        }
        let is_sandbox = self.lesson_player.course().is_none();
        if let Some(value) = self.view_state.requested_comparison.take().filter(|_| is_sandbox) {
            self.open_linked_comparison(&value);
        }
        if let Some(value) = self.view_state.requested_panel.take().filter(|_| is_sandbox) {
            self.open_linked_panel(&value);
        }
        if self.view_state.run_panel() != Overlay::Share {
            self.view_state.linked_overlay = self.view_state.run_panel();
        }
    }
}
