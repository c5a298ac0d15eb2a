//! The properties, how a broken one is noted, and what a check is given.

use crate::raft::{Log, ReplicaId, Status, Voters};

/// A property.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Property {
    /// At most one leader in an epoch.
    ElectionSafety,
    /// A leader never deletes or overwrites entries of its own log.
    LeaderAppendOnly,
    /// Logs that have the same epoch at one offset are the same up to there.
    LogMatching,
    /// A leader's log has every entry that was committed in an earlier term.
    LeaderCompleteness,
    /// No two replicas commit different entries at one offset.
    StateMachineSafety,
    /// A replica's epoch never falls.
    MonotonicEpoch,
    /// A running replica's high watermark never falls while it is known.
    MonotonicCommit,
    /// A majority of the voters has come as far as the leader's high watermark.
    HighWatermarkOnMajority,
    /// No leader moves its high watermark to below what one before had.
    LeaderHighWatermark,
    /// A read shows at least what anybody was told before it was asked.
    LinearizableReads,
    /// A command of a session changes the state machine at most once.
    ExactlyOnce,
}

impl Property {
    /// All of them, those of the paper's figure 3 first.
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

/// A property that was broken.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Violation {
    pub property: Property,
    /// After how many steps.
    pub step: u64,
    pub replica: ReplicaId,
    /// With whom, where two are concerned.
    pub other: Option<ReplicaId>,
    pub epoch: u32,
    /// At which offset, where an entry is concerned.
    pub offset: Option<u64>,
}

/// A replica that an event changed.
#[derive(Clone, Copy)]
pub struct ChangedReplica<'a> {
    pub replica: ReplicaId,
    /// What it was.
    pub before: Status,
    /// What it is.
    pub status: Status,
    pub log: &'a Log,
    /// The same log before a snapshot of this event took the place of its first entries.
    pub committed_log: &'a Log,
    /// The voters it knows.
    pub voters: Voters,
    /// What the others are, by index; its own place is not up to date.
    pub statuses: &'a [Status],
    /// The logs, also those on the disks of replicas that do not run.
    pub logs: &'a dyn Fn(ReplicaId) -> Option<&'a Log>,
    /// After how many steps.
    pub step: u64,
}

impl ChangedReplica<'_> {
    /// A note that the replica broke a property.
    #[must_use]
    pub fn breaks(&self, property: Property, offset: Option<u64>) -> Violation {
        let Self { replica, status, step, .. } = *self;
        Violation { property, step, replica, other: None, epoch: status.epoch, offset }
    }
}
