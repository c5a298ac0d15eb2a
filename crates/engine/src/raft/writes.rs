//! Tells the simulator's disk model what a replica has written, and which messages must wait for those writes.
//!
//! In a simulation, syncing the disk, applying entries and handling snapshots can take time
//! (`docs/reference/raft.md`). The simulator compares [`Writes`] before and after a task to find out how long the task
//! takes. It also withholds an acknowledgement until the entries are synced. An acknowledgement is an AppendEntries
//! response in the paper's Raft, and a Fetch request in KRaft, where a follower acknowledges entries by asking for the
//! next ones.

use super::any::{AnyDisk, AnyReplica};
use super::classic::{AppendEntriesResponse, AppendOutcome, ClassicMessage};
use super::either::{AnyMessage, AnyNote, Either, of_each};
use super::ids::ReplicaId;
use super::kraft::message::{Body, FetchOutcome, KRaftMessage};
use super::log::Log;
use super::projection::RoleKind;
use super::replica::Replica;
use super::{classic, kraft};
use crate::executor::MICROS_PER_MILLI;

/// A summary of everything that a replica has written to its disk and its state machine.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Writes {
    /// The persistent election state: (epoch, vote, leader). Only KRaft persists the leader.
    pub election: (u32, Option<ReplicaId>, Option<ReplicaId>),
    /// The last epoch and the end offset of the log.
    pub log: (u32, u64),
    /// Whether the replica syncs the entries that it appends. False for a KRaft non-voter that is configured not to
    /// flush, and for a Raft follower if `Rule::EntriesOnDisk` is disabled.
    pub syncs_log: bool,
    /// The end offset of the latest snapshot; 0 without one.
    pub snapshot_end: u64,
    /// The offset of the next entry to apply to the state machine.
    pub applied: u64,
}

impl AnyReplica {
    pub(crate) fn writes(&self) -> Writes {
        let (election, syncs_log) = match self {
            Self::KRaft(replica) => {
                let stored = replica.stored();
                ((stored.epoch, stored.voted, stored.leader), replica.flushed() == replica.log().end_offset())
            }
            Self::Classic(replica) => ((replica.term(), replica.persistent_vote(), None), replica.persists_entries()),
        };
        Writes {
            election,
            log: self.log().last(),
            syncs_log,
            snapshot_end: self.latest_snapshot().map_or(0, |(id, _)| id.end_offset),
            applied: self.listener().next_offset(),
        }
    }

    /// Records that `end` is the first offset that is not synced. `is_background` says whether the node keeps running
    /// during a sync. Returns true if a leader may now be able to commit more, in which case the caller must queue a
    /// state poll.
    pub(crate) fn set_sync_limit(&mut self, end: u64, is_background: bool) -> bool {
        let status = self.status();
        let limit = of_each!(self, replica => &mut replica.sync_limit);
        let has_advanced = status.role == RoleKind::Leader && limit.end < end.min(status.end_offset);
        (limit.end, limit.is_background) = (end, Some(is_background));
        limit.has_advanced |= has_advanced;
        has_advanced
    }
}

impl AnyDisk {
    /// Deletes the entry at `offset`, the rest of its batch and all later entries. Returns false, and deletes nothing,
    /// if the log has no such entry or the latest snapshot covers any of its batch.
    pub(crate) fn truncate_at(&mut self, offset: u64) -> bool {
        let snapshot_end = self.latest_snapshot().map_or(0, |(id, _)| id.end_offset);
        if self.log().get(offset).is_none() || self.log().batch_start(offset) < snapshot_end {
            return false;
        }
        self.log_mut().truncate(offset);
        if let Self::Classic(disk) = self {
            disk.members.truncate(disk.log.end_offset());
        }
        true
    }
}

impl AnyNote {
    #[must_use]
    pub const fn installs_snapshot(&self) -> bool {
        matches!(
            self,
            Either::KRaft(kraft::note::Note::SnapshotLoaded { .. })
                | Either::Classic(classic::note::Note::SnapshotInstalled { .. })
        )
    }
}

impl AnyMessage {
    /// The end offset of the entries that the message acknowledges as persisted; 0 if it is not an acknowledgement.
    pub(crate) const fn acknowledged_end(&self) -> u64 {
        match self {
            Self::KRaft(KRaftMessage { body: Body::FetchRequest { offset, .. }, .. }) => offset.unsigned_abs(),
            Self::Classic(ClassicMessage::AppendEntriesResponse(AppendEntriesResponse {
                outcome: AppendOutcome::Matches { index },
                ..
            })) => *index,
            _ => 0,
        }
    }

    /// A copy of this message that acknowledges only the entries of `log` before `end`. A follower can send the copy
    /// while its later entries are still being synced. `None` if the message is not an acknowledgement, or if it is a
    /// Fetch request and `log` does not have the epoch of the entry before `end`.
    pub(crate) fn limit_acknowledgement(&self, log: &Log, end: u64) -> Option<Self> {
        let mut message = self.clone();
        match &mut message {
            Self::KRaft(KRaftMessage { body: Body::FetchRequest { offset, last_epoch, .. }, .. }) => {
                let start = log.start();
                // A Fetch request also has the epoch of the last entry that it acknowledges.
                let epoch = if end == start.end_offset { start.epoch } else { log.get(end.checked_sub(1)?)?.epoch };
                (*offset, *last_epoch) = (end.try_into().ok()?, epoch.try_into().ok()?);
            }
            Self::Classic(ClassicMessage::AppendEntriesResponse(AppendEntriesResponse {
                outcome: AppendOutcome::Matches { index },
                ..
            })) => *index = end,
            _ => return None,
        }
        Some(message)
    }

    /// How long the leader may hold this message before it responds, in microseconds. `None` unless it is a Fetch
    /// request.
    pub(crate) fn max_wait_us(&self) -> Option<u64> {
        let Self::KRaft(KRaftMessage { body: Body::FetchRequest { max_wait_ms, .. }, .. }) = self else { return None };
        Some(u64::from(max_wait_ms.unsigned_abs()) * MICROS_PER_MILLI)
    }

    /// Whether this is a Fetch response with records. Such a response need not wait for a blocking sync, because
    /// Kafka's leader sends it before it flushes.
    pub(crate) const fn serves_records(&self) -> bool {
        matches!(
            self,
            Self::KRaft(KRaftMessage { body: Body::FetchResponse { outcome: FetchOutcome::Records(Some(_)), .. }, .. })
        )
    }
}
