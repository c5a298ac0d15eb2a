//! The part of a step's [trace](super::trace) that covers slow disks, backups and the other features that were added
//! after version 1.2.
//!
//! A trace lists what happened in one step of the simulation, that is, in one event or user action. Its main entry
//! type, [`TraceEventKind`](super::TraceEventKind), is public and exhaustive, so a new variant would break its users.
//! Newer kinds of entry are therefore recorded in a second, *extended* list. [`StepTrace`] combines the two lists.
//!
//! *Work* is a disk sync, the application of entries or a snapshot, and a node is *busy* while work blocks it.

use super::action::Action;
use super::trace::TraceEvent;
use super::work::WorkKind;
use crate::raft::ReplicaId;
use serde::Serialize;

/// Something that happened to a node's disk or to its slow work.
///
/// The variant and field names are serialised for other programs to read, so they must not change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum ExtendedNote {
    /// A crash reverted the disk to its last periodic sync, at `synced_us`, and so lost `entries` log entries.
    LostUnsynced { synced_us: u64, entries: u64 },
    /// A sync, apply or snapshot began. `entries` is the number of log entries that it syncs or applies, and is 0 for a
    /// snapshot. `is_blocking` means that the node runs no task until the work ends.
    ///
    /// The work is expected to take `duration_us`. That changes if the user stalls the disk, or sets new
    /// [`Durations`](super::Durations), which specify how long each kind of work takes on the node.
    WorkStarted { work: WorkKind, entries: u64, duration_us: u64, is_blocking: bool },
    /// Work ended, `duration_us` after it began.
    WorkFinished { work: WorkKind, duration_us: u64 },
    /// An input was queued, because the node is busy with `work`. The input is a message from the node `from` or, if
    /// that is `None`, a request from the user or a client.
    TaskQueued { work: WorkKind, from: Option<ReplicaId> },
    /// An input or an outgoing message was dropped, because `limit` others are already waiting for the node's work to
    /// end.
    QueueFull { limit: u32 },
    /// The user tried to run a task or fire a timer early, but the node is busy and must finish its work first.
    NodeBusy { work: WorkKind },
    /// The node produced outgoing messages that cannot be sent until its work ends. `messages` is their number.
    MessagesWithheld { messages: u32 },
    /// Outgoing messages that had waited for work were sent.
    MessagesReleased { messages: u32 },
    /// A background sync is still running, so the node acknowledges only its synced entries, those before `end_offset`.
    AcknowledgedSynced { end_offset: u64 },
    /// A crash lost writes whose sync had not completed, including `entries` log entries. The node had not acknowledged
    /// those writes, so losing them does not violate Raft's assumptions.
    SyncInterrupted { entries: u64 },
    /// The disk was replaced by the backup taken at `taken_us`, and so lost `entries` log entries from `offset` on.
    BackupRestored { taken_us: u64, offset: u64, entries: u64 },
    /// [`Action::RestartFromBackup`] found no backup, so the node stays down.
    NoBackup,
    /// [`Action::RestartTruncated`] truncated the log at a damaged entry, which lost `entries` entries from `offset`
    /// on.
    LogDamaged { offset: u64, entries: u64 },
    /// [`Action::RestartTruncated`] found no entry to damage, so the node stays down. Either the log does not reach
    /// `offset`, or the latest snapshot covers that entry's batch.
    EntryNotInLog { offset: u64 },
}

/// What happened, in one entry of the extended trace.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Extended {
    /// An action that is not a [`Command`](super::Command).
    Action(Action),
    Note(ExtendedNote),
    Message(MessageInTask),
}

/// Locates the handling of a message in the main trace. It is recorded only where that trace is ambiguous, so not for
/// a message that is handled as soon as it arrives.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MessageInTask {
    pub(super) task: u64,
    pub(super) from: ReplicaId,
    /// Whether the message arrived in an earlier step.
    pub(super) has_waited: bool,
    /// Whether the task began with a state poll that had an effect.
    pub(super) follows_poll: bool,
    /// How many of the task's notes belong to that poll.
    pub(super) earlier_notes: usize,
    /// How many of the task's messages to nodes were sent after that poll.
    pub(super) later_sends: usize,
}

/// One entry of the extended trace, with its global time and its node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ExtendedEvent {
    pub at_us: u64,
    pub replica: ReplicaId,
    /// The kind of entry, with its details.
    pub kind: Extended,
}

/// Everything that happened in a step.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct StepTrace<'a> {
    /// The main trace. It can be empty, because an action that is not a [`Command`](super::Command) is recorded only in
    /// `extended`, and need not run a task or send a message.
    pub events: &'a [TraceEvent],
    pub extended: &'a [ExtendedEvent],
}

impl<'a> StepTrace<'a> {
    #[must_use]
    pub const fn new(events: &'a [TraceEvent], extended: &'a [ExtendedEvent]) -> Self {
        Self { events, extended }
    }

    /// The time of the step; `None` if the trace is empty.
    #[must_use]
    pub fn at_us(self) -> Option<u64> {
        self.events.first().map(|event| event.at_us).or(self.extended.first().map(|event| event.at_us))
    }

    /// The action that caused the step, unless that action is a [`Command`](super::Command), which the main trace
    /// records instead. Returns `None` for a command, and for a step that an event caused.
    #[must_use]
    pub fn action(self) -> Option<Action> {
        self.extended.iter().find_map(|event| match event.kind {
            Extended::Action(action) => Some(action),
            Extended::Note(_) | Extended::Message(_) => None,
        })
    }

    /// The extended notes, each with its node.
    pub fn notes(self) -> impl Iterator<Item = (ReplicaId, ExtendedNote)> {
        self.extended.iter().filter_map(|event| match event.kind {
            Extended::Note(note) => Some((event.replica, note)),
            Extended::Action(_) | Extended::Message(_) => None,
        })
    }

    /// Whether either list has an entry for the node or client `id`.
    #[must_use]
    pub fn involves(self, id: ReplicaId) -> bool {
        self.events.iter().any(|event| event.replica == id) || self.extended.iter().any(|event| event.replica == id)
    }
}
