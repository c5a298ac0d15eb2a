//! What happened in a step, as codes and numbers.
//!
//! A step's events are collected in a buffer that is used again for the next step. Sentences, lists and pictures are
//! made from them when they are looked at, never before.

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
    /// A command was carried out.
    Command(Command),
    /// A message arrived.
    Delivered {
        from: ReplicaId,
        /// Its number on the link.
        number: u32,
        /// What it was.
        summary: MessageSummary<AnyKind>,
        /// Whether nobody was there to take it.
        is_wasted: bool,
    },
    /// A timer went off.
    Fired { event: EventName },
    /// A task ran.
    Task {
        /// Its number on the executor.
        number: u64,
        kind: TaskKind,
        /// How long it was queued, in microseconds.
        queued_for_us: u64,
    },
    /// A request was refused by the replica.
    Refused(RequestError),
    /// Something about a request of a client of the cluster.
    Call(ClientNote),
    /// The protocol said why.
    Note(AnyNote),
    /// A message was sent.
    Sent {
        to: ReplicaId,
        /// Its number on the link.
        number: u32,
        /// When it arrives or would have, in global microseconds.
        at_us: u64,
        /// What became of it.
        fate: SendOutcome,
        /// What it is.
        summary: MessageSummary<AnyKind>,
    },
    /// The election state was written.
    Persisted,
    /// The replica cannot go on, in this task.
    Failed(Fault, TaskKind),
    /// The replica has shut down gracefully.
    Ended(ShutdownOutcome),
}

/// One line of a trace.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct TraceEvent {
    /// When, in global microseconds.
    pub at_us: u64,
    /// Where; the first replica for what concerns the whole run.
    pub replica: ReplicaId,
    pub what: TraceEventKind,
}

/// A mark kept of the distant past, where traces are not.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Mark {
    /// After how many steps.
    pub step: u64,
    /// When, in global microseconds.
    pub at_us: u64,
    pub replica: ReplicaId,
    pub what: MarkKind,
}

/// What a mark stands for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MarkKind {
    /// It took on a role in an epoch.
    Became { role: RoleKind, epoch: u32 },
    /// It stopped: crashed, failed, or shut down.
    Stopped,
    /// More is committed than ever before.
    Committed {
        /// The end of it, exclusive.
        end: u64,
    },
    /// Something was broken or mended by hand.
    Fault,
    /// A safety property was broken.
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
