//! A row of the [election table](super) in the report on an imported log: who was elected, why, and after how long
//! without a leader.

use crate::raft::{ReplicaId, ReplicaSet};
use crate::trace::line::Event;

/// Why an election was needed, as far as the log shows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Cause {
    Unknown,
    /// The cluster started.
    Startup,
    /// A follower timed out; the leader may have crashed, stalled or been partitioned.
    Timeout,
    /// The followers lost their connections to the leader.
    Unreachable,
    Transfer,
    Shutdown,
    ShutdownWithTransfer,
    /// The leader stepped down because it did not hear from a majority.
    QuorumLost,
    /// The leader stepped down because this node had a higher term. It is the leader itself if the peer is
    /// unidentified.
    HigherTerm(ReplicaId),
    /// The leader restarted before any follower noticed.
    Restart,
    /// These nodes were down at the same time, and no log shows a voter that kept running.
    ClusterRestart(ReplicaSet),
    /// An operator replaced the configuration on this node.
    ForcedNewCluster(ReplicaId),
    /// This node does not start an election, because it knows no peers or is not a voter.
    ElectionAborted {
        node: ReplicaId,
        has_peers: bool,
    },
    /// A voter keeps rejecting this candidate.
    RejectedCandidate(ReplicaId),
    /// The leader stepped down, and the log lacks the reason.
    SteppedDown,
}

impl Cause {
    pub(super) const fn is_cluster_wide(self) -> bool {
        matches!(self, Self::ClusterRestart(_) | Self::ForcedNewCluster(_))
    }
}

/// The time between two events, given as indexes into the trace's events.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Interval {
    pub from: usize,
    pub to: usize,
}

impl Interval {
    #[must_use]
    pub fn length_us(self, events: &[Event]) -> u64 {
        events[self.to].at_us.saturating_sub(events[self.from].at_us)
    }
}

/// A row of the election table. Its positions are indexes into the trace's events.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Election {
    /// `None` in a last row for a log that ends without a leader.
    pub leader: Option<ReplicaId>,
    pub term: Option<u32>,
    /// The first event that shows the leader, or the last event of a log that ends without one.
    pub event: usize,
    /// Whether `event` only names a leader that was elected some time before it.
    #[doc(hidden)]
    pub is_after_election: bool,
    pub previous: Option<ReplicaId>,
    pub cause: Cause,
    /// The first sign that the previous leadership ended.
    pub cause_event: Option<usize>,
    /// The first event in which a node gave up on the previous leader.
    pub detection_event: Option<usize>,
    /// The unreachable voters, if they were too many for a quorum.
    pub missing_quorum: Option<ReplicaSet>,
    /// The cluster had no leader at any time in this interval.
    pub shortest: Option<Interval>,
    /// The whole outage lies within this interval.
    pub longest: Option<Interval>,
    /// The node of these events had no leader between them. The others may have had one.
    pub on_one_node: Option<Interval>,
    /// The interval from the line in which the leader stepped down. Another node may have led during it.
    #[doc(hidden)]
    pub since_step_down: Option<Interval>,
    /// Whether a leader that has no row may have been elected since the previous row.
    pub may_follow_unlisted: bool,
    /// The event from which the leader is unknown, if the next row's cause does not mark the end of this leadership.
    pub unknown_from: Option<usize>,
    /// Whether an unlisted leader may have been in office for long after the first sign.
    pub(super) is_sign_stale: bool,
}

impl Election {
    /// The time from the first sign of the cause to the election. It is not a bound; see `shortest` and `longest`.
    #[must_use]
    pub fn leaderless_us(&self, events: &[Event]) -> Option<u64> {
        self.since(self.cause_event, events)
    }

    /// The time between the first node giving up on the previous leader and the election.
    #[must_use]
    pub fn since_detection_us(&self, events: &[Event]) -> Option<u64> {
        self.since(self.detection_event, events)
    }

    fn since(&self, event: Option<usize>, events: &[Event]) -> Option<u64> {
        (!self.is_sign_stale).then_some(Interval { from: event?, to: self.event }.length_us(events))
    }
}
