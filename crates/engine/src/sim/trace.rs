//! The records of what happened in a simulation, from which the user interface builds its text and graphics.
//!
//! A *step* is one event or user action, together with the tasks that it causes on one node. Its *trace* is a list of
//! [`TraceEvent`]s: the message delivered, the tasks run, the messages sent, and so on. A trace contains no text, and
//! the next step overwrites it, so it is cheap to record.
//!
//! A [`Mark`] records a notable event, such as a new leader, and is kept for the whole run.

use super::clients::ClientNote;
use super::command::{Command, EventName};
use super::network::SendOutcome;
use crate::raft::{
    AnyKind, AnyNote, Fault, MessageSummary, ReplicaId, RequestError, RoleKind, ShutdownOutcome, TaskKind,
};

/// What happened, in one entry of a trace.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum TraceEventKind {
    /// The run began.
    Began,
    /// A command was executed.
    Command(Command),
    /// A message arrived.
    Delivered {
        from: ReplicaId,
        /// The sequence number on the link.
        number: u32,
        summary: MessageSummary<AnyKind>,
        /// Whether the message was discarded because the receiver was down.
        is_wasted: bool,
    },
    /// The step began because a timer fired, a queued task became due, or a slow operation such as a disk sync ended.
    Fired { event: EventName },
    /// A task from the node's queue ran.
    Task {
        /// Its number on the executor.
        number: u64,
        kind: TaskKind,
        /// How long it was queued, in microseconds.
        queued_for_us: u64,
    },
    /// The replica rejected a request.
    Refused(RequestError),
    /// Progress of a client request, at the client or at a node.
    Call(ClientNote),
    /// The protocol's explanation of a decision.
    Note(AnyNote),
    /// A message was sent.
    Sent {
        to: ReplicaId,
        /// The sequence number on the link.
        number: u32,
        /// When it arrives or would have, in global microseconds.
        at_us: u64,
        fate: SendOutcome,
        summary: MessageSummary<AnyKind>,
    },
    /// The node persisted its election state, such as its term and vote.
    Persisted,
    /// A fatal error in this task stopped the replica.
    Failed(Fault, TaskKind),
    /// The replica has shut down gracefully.
    Ended(ShutdownOutcome),
}

/// One entry of the trace of a [step](crate::sim#terms).
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct TraceEvent {
    /// In global microseconds.
    pub at_us: u64,
    /// The replica or client concerned. Events of the whole run use the first replica.
    pub replica: ReplicaId,
    pub what: TraceEventKind,
}

/// A notable event, which is shown on the timeline of a run. Unlike traces, marks are kept for the whole run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Mark {
    /// The [step](crate::sim#terms) in which it happened, counted from 1.
    pub step: u64,
    /// In global microseconds.
    pub at_us: u64,
    pub replica: ReplicaId,
    pub what: MarkKind,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MarkKind {
    /// The replica changed its role.
    Became { role: RoleKind, epoch: u32 },
    /// The replica crashed, failed or shut down.
    Stopped,
    /// The highest committed offset in the cluster advanced.
    Committed {
        /// The end of the committed entries, exclusive.
        end: u64,
    },
    /// An action injected or repaired a fault.
    Fault,
    /// A safety property was violated.
    Broken,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_trace_event_is_at_most_64_bytes() {
        assert!(size_of::<TraceEvent>() <= 64, "{}", size_of::<TraceEvent>());
    }
}
