//! The records of what happened in a simulation, from which the user interface builds its text and graphics.
//!
//! A *step* is one event or user command, together with the tasks that it causes on one node. Its *trace* is a list of
//! [`TraceEvent`]s: the message delivered, the tasks run, the messages sent, and so on. A trace contains no text, and
//! the next step overwrites it, so it is cheap to record.
//!
//! A [`Mark`] records a notable event, such as a new leader, and is kept for the whole run.

use super::clients::ClientNote;
use super::command::{Command, EventName};
use super::disk_note::DiskNote;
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
        /// Whether the receiver was down, so that the message was discarded.
        is_wasted: bool,
    },
    /// The step began because a timer fired, a queued task became due, or slow work such as a disk sync ended.
    Fired { event: EventName },
    /// A task from the node's queue (its executor) ran.
    Task {
        /// The task's sequence number on its node.
        number: u64,
        kind: TaskKind,
        /// How long the task waited in the queue, in microseconds.
        queued_for_us: u64,
        /// The message that it handled, if the rest of the trace leaves that open.
        message: Option<MessageInTask>,
    },
    /// The replica rejected a request from the user or a client, such as an append at a node that is not the leader.
    Refused(RequestError),
    /// Progress of a client request, at the client or at a node.
    Client(ClientNote),
    /// The protocol's explanation of a decision.
    Note(AnyNote),
    /// Something happened to the node's disk or to its slow work.
    Disk(DiskNote),
    /// A message was sent.
    Sent {
        to: ReplicaId,
        /// The sequence number on the link.
        number: u32,
        /// When the message arrives, or would have arrived if it had not been dropped, in global microseconds.
        at_us: u64,
        /// Whether the network carries, duplicates or drops the message.
        outcome: SendOutcome,
        summary: MessageSummary<AnyKind>,
    },
    /// The node persisted its election state, such as its term and vote.
    Persisted,
    /// A fatal error, in a task of the given kind, stopped the replica.
    Failed(Fault, TaskKind),
    /// The replica's graceful shutdown completed or timed out.
    Ended(ShutdownOutcome),
}

/// Locates the handling of a message within a task. It is not needed for a message that is handled as soon as it
/// arrives.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MessageInTask {
    pub(super) from: ReplicaId,
    /// Whether the message arrived in an earlier step.
    pub(super) has_waited: bool,
    /// Whether the task began with a state poll that had an effect.
    pub(super) follows_poll: bool,
    /// How many of the task's notes belong to that poll.
    pub(super) earlier_notes: u32,
    /// How many of the task's messages to nodes were sent after that poll.
    pub(super) later_sends: u32,
}

/// One entry of the trace of a [step](crate::sim#terms).
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct TraceEvent {
    /// In global microseconds.
    pub at_us: u64,
    /// The replica or client concerned. For a command, that is its [place](Command::place), and for
    /// [`Began`](TraceEventKind::Began) it is replica 0.
    pub replica: ReplicaId,
    /// The kind of event, with its details.
    pub kind: TraceEventKind,
}

/// The command in a trace, if the step was the user's.
#[must_use]
pub fn command_of(trace: &[TraceEvent]) -> Option<Command> {
    trace.iter().find_map(|event| if let TraceEventKind::Command(command) = event.kind { Some(command) } else { None })
}

/// The nodes' own reports in a trace, in order.
pub fn notes_of(trace: &[TraceEvent]) -> impl DoubleEndedIterator<Item = AnyNote> + Clone {
    trace.iter().filter_map(|event| if let TraceEventKind::Note(note) = event.kind { Some(note) } else { None })
}

/// The notes on disks and slow work in a trace, in order, each with its node.
pub fn disk_notes_of(trace: &[TraceEvent]) -> impl Iterator<Item = (ReplicaId, DiskNote)> {
    trace.iter().filter_map(|event| {
        if let TraceEventKind::Disk(note) = event.kind { Some((event.replica, note)) } else { None }
    })
}

/// A notable event, such as a new leader, which the user interface shows on its timeline of the run. Unlike traces,
/// marks are kept for the whole run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Mark {
    /// The [step](crate::sim#terms) in which it happened, counted from 1.
    pub step: u64,
    /// In global microseconds.
    pub at_us: u64,
    pub replica: ReplicaId,
    /// The kind of mark, with its details.
    pub kind: MarkKind,
}

/// The kinds of event that get a [`Mark`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MarkKind {
    /// The replica changed to `role`, in `epoch` (Raft's term).
    Became { role: RoleKind, epoch: u32 },
    /// The replica crashed, failed or shut down.
    Stopped,
    /// The highest committed offset in the cluster advanced.
    Committed {
        /// The offset after the last committed entry.
        end: u64,
    },
    /// A command injected or repaired a fault.
    Fault,
    /// A safety property was violated.
    Violation,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_trace_event_is_at_most_64_bytes() {
        assert!(size_of::<TraceEvent>() <= 64, "{}", size_of::<TraceEvent>());
    }
}
