//! The notes that the simulator adds to a [trace](super::trace) about a node's disk and its slow work.
//!
//! *Work* is a disk sync, the application of entries or a snapshot, and a node is *busy* while work blocks it.

use super::work::WorkKind;
use crate::raft::ReplicaId;
use serde::Serialize;

/// Something that happened to a node's disk or to its slow work.
///
/// The variant and field names are serialised for other programs to read, so they must not change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum DiskNote {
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
    /// [`Command::RestartFromBackup`](super::Command::RestartFromBackup) found no backup, so the node stays down.
    NoBackup,
    /// [`Command::RestartTruncated`](super::Command::RestartTruncated) truncated the log at a damaged entry, which lost `entries` entries from `offset`
    /// on.
    LogDamaged { offset: u64, entries: u64 },
    /// [`Command::RestartTruncated`](super::Command::RestartTruncated) found no entry to damage, so the node stays down. Either the log does not reach
    /// `offset`, or the latest snapshot covers that entry's batch.
    EntryNotInLog { offset: u64 },
}
