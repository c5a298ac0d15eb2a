//! The types that all safety checks share: the [`Property`] checked, the [`ChangedReplica`] that is a check's input,
//! and the [`Violation`] that it reports.
//!
//! An *epoch* is Raft's term, an *offset* is a log index counted from 0, and the *high watermark* is commitIndex.

use crate::raft::{Log, ReplicaId, Status, Voters};

/// A safety property that the simulation checks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Property {
    /// At most one leader in an epoch.
    ElectionSafety,
    /// A leader never deletes or overwrites entries of its own log.
    LeaderAppendOnly,
    /// Two logs with the same epoch at an offset are identical up to that offset.
    LogMatching,
    /// A leader's log has every entry that was committed in an earlier epoch.
    LeaderCompleteness,
    /// No two replicas commit different entries at one offset.
    StateMachineSafety,
    /// A replica's epoch never decreases.
    MonotonicEpoch,
    /// A replica's high watermark never decreases. It may become unknown, through a restart or a KRaft role change, and
    /// may then continue from a lower value.
    MonotonicCommit,
    /// The logs of a majority of the voters reach the leader's high watermark.
    HighWatermarkOnMajority,
    /// When a leader changes its high watermark, the new value is not below that of any earlier leader.
    LeaderHighWatermark,
    /// A read reflects every operation that completed before it was submitted.
    LinearizableReads,
    /// A command sent in a client session is applied at most once, even if the client retries it.
    ExactlyOnce,
}

impl Property {
    /// All properties, starting with those of the paper's Figure 3.
    pub const ALL: [Self; 11] = [
        Self::ElectionSafety,
        Self::LeaderAppendOnly,
        Self::LogMatching,
        Self::LeaderCompleteness,
        Self::StateMachineSafety,
        Self::MonotonicEpoch,
        Self::MonotonicCommit,
        Self::HighWatermarkOnMajority,
        Self::LeaderHighWatermark,
        Self::LinearizableReads,
        Self::ExactlyOnce,
    ];
}

/// A violation of a safety property.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Violation {
    pub property: Property,
    /// The [step](crate::sim#terms) in which it happened, counted from 1.
    pub step: u64,
    pub replica: ReplicaId,
    /// The second replica, if the violation involves two.
    pub other: Option<ReplicaId>,
    /// The epoch of `replica` at that time.
    pub epoch: u32,
    /// The offset, if the violation involves an entry.
    pub offset: Option<u64>,
}

/// A replica that an event changed.
#[derive(Clone, Copy)]
pub struct ChangedReplica<'a> {
    pub replica: ReplicaId,
    /// The status before the event.
    pub before: Status,
    /// The status after the event.
    pub status: Status,
    pub log: &'a Log,
    /// The log as it was just before this event compacted it, or the same as `log` if there was no compaction. One
    /// event can commit entries and replace them with a snapshot, and those entries must still be checked.
    pub uncompacted_log: &'a Log,
    /// The replica's current configuration, with the quorum size that commits an entry.
    pub voters: Voters,
    /// The status of every replica, by index. The entry for the changed replica still holds its status from before the
    /// event.
    pub statuses: &'a [Status],
    /// Looks up any replica's log. For a replica that is down, this is the log on its disk.
    pub logs: &'a dyn Fn(ReplicaId) -> Option<&'a Log>,
    /// The number of the current step, counted from 1.
    pub step: u64,
}

impl ChangedReplica<'_> {
    /// A violation of `property` by this replica.
    #[must_use]
    pub fn violation(&self, property: Property, offset: Option<u64>) -> Violation {
        let Self { replica, status, step, .. } = *self;
        Violation { property, step, replica, other: None, epoch: status.epoch, offset }
    }
}
