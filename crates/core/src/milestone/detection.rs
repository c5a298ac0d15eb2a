//! Runs all comparisons for one event.

use super::kinds::Milestone;
use super::observation::{Event, Observation};
use super::{clients, fates, leadership, logs, membership, refusals};
use crate::order::Order;
use crate::raft::NoteCategory;
use crate::sim::{Command, Sim, TraceEvent, TraceEventKind, notes_of};

/// Whether the user has set the state directly, so that no difference is a result of the protocol.
fn is_edit(trace: &[TraceEvent]) -> bool {
    let mut kinds = trace.iter().map(|event| event.kind);
    kinds.any(|kind| matches!(kind, TraceEventKind::Command(Command::Edit { .. } | Command::NumberEntries)))
}

fn appended_no_op(event: &TraceEvent) -> Option<Milestone> {
    let TraceEventKind::Note(note) = event.kind else { return None };
    Some(Milestone::NoOpAppended { node: event.replica, is_for_read: note.is_no_op_for_read()? })
}

impl Observation {
    /// Moves on by one event, and returns its milestones. Causes come before their effects.
    pub fn advance(&mut self, sim: &Sim, trace: &[TraceEvent]) -> Vec<Milestone> {
        let is_edit = is_edit(trace);
        // Only these can change a log without changing its ends.
        let rewrites_log = is_edit || notes_of(trace).any(|note| note.summary().category == NoteCategory::Truncation);
        let after = Self::new(sim, (!rewrites_log).then_some(self));
        let event = Event { before: self, after: &after, sim, trace };
        let mut milestones = Vec::new();
        if !is_edit {
            leadership::detect(&event, &mut milestones);
            milestones.extend(trace.iter().find_map(appended_no_op));
            logs::detect(&event, &mut milestones);
            fates::detect(&event, &mut milestones);
            membership::detect(&event, &mut milestones);
            clients::detect(&event, &mut milestones);
            refusals::detect(&event, &mut milestones);
        }
        // A removed leader steps down last, because the commit is its reason.
        milestones.order_by_key(leadership::is_removal);
        milestones.extend(sim.violations().iter().skip(self.violation_count).copied().map(Milestone::Violated));
        *self = after;
        milestones
    }
}
