//! Finds the moves of the user that a node has refused or given up.

use super::kinds::Milestone;
use super::observation::Event;
use crate::explain::is_forced_timeout;
use crate::raft::{RefusedRequest, ReplicaId};
use crate::sim::{TraceEvent, TraceEventKind};

/// The refusals in one step, each with its node.
pub fn refusals_in(trace: &[TraceEvent]) -> impl Iterator<Item = (ReplicaId, RefusedRequest)> {
    trace.iter().filter_map(|trace_event| {
        let request = match trace_event.kind {
            TraceEventKind::Refused(error) => RefusedRequest::Failed(error),
            TraceEventKind::Note(note) => RefusedRequest::of_note(note)?,
            _ => return None,
        };
        // A node that may not vote also times out by itself, again and again.
        (request != RefusedRequest::NotVoter || is_forced_timeout(trace)).then_some((trace_event.replica, request))
    })
}

pub(super) fn detect(event: &Event<'_>, milestones: &mut Vec<Milestone>) {
    milestones.extend(refusals_in(event.trace).map(|(node, request)| Milestone::Refused { node, request }));
}
