//! Filters a step's trace down to what one node can observe, for showing the run from that node's point of view. For
//! example, a node knows that it has sent a message, but not whether the network lost it.

use crate::raft::ReplicaId;
use crate::session::Session;
use crate::sim::{Command, SendOutcome, TraceEvent, TraceEventKind};

/// How many steps are replayed at a time in the search for a node's previous event.
const STEPS_PER_CHUNK: u64 = 512;

/// The event as the node sees it; `None` if the node cannot see it.
fn observed_event(event: &TraceEvent, node: ReplicaId) -> Option<TraceEvent> {
    let kind = match event.kind {
        TraceEventKind::Command(
            Command::Crash { replica, .. } | Command::Restart { replica, .. } | Command::Append { replica, .. },
        ) if replica == node => event.kind,
        _ if event.replica != node => return None,
        // A *wasted* delivery never reached the node, because it was down.
        TraceEventKind::Began
        | TraceEventKind::Command(_)
        | TraceEventKind::Disk(_)
        | TraceEventKind::Delivered { is_wasted: true, .. } => {
            return None;
        }
        // Sequence numbers are erased, because a gap would reveal a lost message.
        TraceEventKind::Delivered { from, summary, .. } => {
            TraceEventKind::Delivered { from, number: 0, summary, is_wasted: false }
        }
        // To its sender, every message appears to be on its way.
        TraceEventKind::Sent { to, summary, .. } => {
            TraceEventKind::Sent { to, number: 0, at_us: event.at_us, outcome: SendOutcome::InFlight, summary }
        }
        other => other,
    };
    Some(TraceEvent { kind, ..*event })
}

/// The node's part of a trace. It does not say what became of a message that the node sent.
pub fn observed_trace(trace: &[TraceEvent], node: ReplicaId) -> Vec<TraceEvent> {
    trace.iter().filter_map(|event| observed_event(event, node)).collect()
}

/// Whether a step is one of the node's events. A task or a timer that has no effect is not.
pub fn is_event_of(trace: &[TraceEvent], node: ReplicaId) -> bool {
    trace
        .iter()
        .filter_map(|event| observed_event(event, node))
        .any(|event| !matches!(event.kind, TraceEventKind::Task { .. } | TraceEventKind::Fired { .. }))
}

/// The position after the node's previous event, or 0 if it has none. The search goes backwards in chunks of steps.
pub fn previous_event_position(session: &Session, node: ReplicaId) -> u64 {
    let (mut chunk_end, mut event_position) = (session.begun().saturating_sub(1), 0);
    while chunk_end > 0 && event_position == 0 {
        let chunk_start = chunk_end.saturating_sub(STEPS_PER_CHUNK);
        session.visit_traces(chunk_start + 1, chunk_end, &mut |step, trace| {
            if is_event_of(trace, node) {
                event_position = step;
            }
        });
        chunk_end = chunk_start;
    }
    event_position
}
