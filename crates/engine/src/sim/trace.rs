//! What happened in a step, as codes and numbers.
//!
//! A step's events are collected in a buffer that the next step reuses. Text and graphics are derived from them only on
//! demand.

use super::clients::ClientNote;
use super::command::{Command, EventName};
use super::network::SendOutcome;
use crate::raft::{
    AnyKind, AnyNote, Fault, MessageSummary, ReplicaId, RequestError, RoleKind, ShutdownOutcome, TaskKind,
};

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
    /// A timer fired, a standalone task became due, or a node's work ended.
    Fired { event: EventName },
    /// A task ran.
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
    /// The election state was persisted.
    Persisted,
    /// A fatal error in this task stopped the replica.
    Failed(Fault, TaskKind),
    /// The replica has shut down gracefully.
    Ended(ShutdownOutcome),
}

/// One line of a trace.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct TraceEvent {
    /// In global microseconds.
    pub at_us: u64,
    /// The replica or client concerned. Events of the whole run use the first replica.
    pub replica: ReplicaId,
    pub what: TraceEventKind,
}

/// A notable event on the timeline. Unlike traces, marks are kept for the whole run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Mark {
    /// The position after the step that caused it.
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
