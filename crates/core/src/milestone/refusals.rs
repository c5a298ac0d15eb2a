//! Finds the moves of the user that a node has refused or given up.

use super::kinds::Milestone;
use super::observation::Event;
use crate::explain::is_forced_timeout;
use crate::raft::RefusedRequest;
use crate::sim::TraceEventKind;

pub(super) fn detect(event: &Event<'_>, milestones: &mut Vec<Milestone>) {
    for trace_event in event.trace.events {
        let request = match trace_event.what {
            TraceEventKind::Refused(error) => Some(RefusedRequest::Failed(error)),
            TraceEventKind::Note(note) => RefusedRequest::of_note(note),
            _ => None,
        };
        match request {
            // A node that may not vote also times out by itself, again and again.
            Some(RefusedRequest::NotVoter) if !is_forced_timeout(event.trace.events) => {}
            Some(request) => milestones.push(Milestone::Refused { node: trace_event.replica, request }),
            None => {}
        }
    }
}
