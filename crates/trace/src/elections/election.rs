//! A row of the [election table](super) in the report on an imported log: who was elected, why, and after how long
//! without a leader.

use crate::line::Event;
use raftwerk_engine::raft::{ReplicaId, ReplicaSet};

/// Why an election was needed, as far as the log shows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cause {
    Unknown,
    /// The cluster started.
    Startup,
    /// A follower timed out; the leader may have crashed, stalled or been partitioned.
    Timeout,
    /// The followers lost their connections to the leader.
    Unreachable,
    /// The leader handed leadership to another node.
    Transfer,
    /// The leader shut down.
    Shutdown,
    /// The leader handed leadership over as it shut down.
    ShutdownWithTransfer,
    /// The leader stepped down because it did not hear from a majority.
    QuorumLost,
    /// The leader stepped down because this node had a higher term. `None` if the log does not identify the node.
    HigherTerm(Option<ReplicaId>),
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

/// How much the lines prove about an outage. Silence proves nothing, because a dead server and a quiet one look alike.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Standing {
    /// One node logged that it had no leader. That says nothing about the others.
    OwnView,
    /// The cluster had no leader: enough voters to block a majority logged that they had none, or had stopped.
    Established,
    /// The lines allow two readings: the `leaderless` voters were cut off from a leader, or the `others` were down.
    /// Either set is empty if the lines name no such voter.
    Open { leaderless: ReplicaSet, others: ReplicaSet },
}

impl Standing {
    /// The open standing of an outage for which no voter can be named as cut off.
    pub(super) fn open() -> Self {
        Self::Open { leaderless: ReplicaSet::default(), others: ReplicaSet::default() }
    }
}

/// The time between two events, given as indexes into the trace's events.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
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

/// A row of the election table. Each `usize` is an index into the trace's events. A log rarely shows exactly when the
/// *outage*, the time without a leader before this election, began. The row therefore has a lower and an upper bound
/// for it, and two weaker measures. Each is `None` if the log does not establish it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Election {
    /// `None` in a last row for a log that ends without a leader.
    pub leader: Option<ReplicaId>,
    pub term: Option<u32>,
    /// The first event that shows the leader, or the last event of a log that ends without one.
    pub event: usize,
    /// Whether the election itself is missing from the log. `event` is then a later line, such as one in which a
    /// follower names its new leader.
    pub is_after_election: bool,
    /// The leader before this election, if it is known.
    pub previous: Option<ReplicaId>,
    /// `None` if the lines show no time without a leader, as before the first election.
    pub standing: Option<Standing>,
    pub cause: Cause,
    /// The first line which suggests that the previous leadership ended, such as a follower's timeout.
    pub cause_event: Option<usize>,
    /// The first event in which a node gave up on the previous leader.
    pub detection_event: Option<usize>,
    /// The unreachable voters, if they were too many for a quorum.
    pub missing_quorum: Option<ReplicaSet>,
    /// The lower bound of the outage: the cluster certainly had no leader at any time in this interval.
    pub shortest: Option<Interval>,
    /// The upper bound of the outage: from the last line that shows the old leader in office to the first that shows
    /// the new one.
    pub longest: Option<Interval>,
    /// The longest time for which a single node had no leader, between two of its own lines. It may have been isolated
    /// while the others had one.
    pub on_one_node: Option<Interval>,
    /// The time from the previous leader's step-down to `event`. Another node may have led during it.
    pub since_step_down: Option<Interval>,
    /// Whether the table may lack a leader between the previous row and this one. For example, the term jumps from 3 to
    /// 6, and the logs that would show a winner of term 4 or 5 were not imported.
    pub may_follow_unlisted: bool,
    /// The event after which the log no longer tells who leads. For example, this row's leader steps down there, and
    /// the election of its successor is missing. It is `None` in the usual case, in which this leader stays in office
    /// until the next row's `cause_event` or the end of the log.
    pub unknown_from: Option<usize>,
    /// Whether `cause_event` may belong to an earlier outage, which a leader that is missing from the table ended. The
    /// time since then would overstate this outage, so it is not reported.
    pub(super) is_cause_event_stale: bool,
}

impl Election {
    /// An estimate of the outage: the time from `cause_event` to the election. `shortest` and `longest` are its bounds.
    #[must_use]
    pub fn leaderless_us(&self, events: &[Event]) -> Option<u64> {
        self.elapsed_since_us(self.cause_event, events)
    }

    /// The time between the first node giving up on the previous leader and the election.
    #[must_use]
    pub fn since_detection_us(&self, events: &[Event]) -> Option<u64> {
        self.elapsed_since_us(self.detection_event, events)
    }

    fn elapsed_since_us(&self, event_index: Option<usize>, events: &[Event]) -> Option<u64> {
        (!self.is_cause_event_stale).then_some(Interval { from: event_index?, to: self.event }.length_us(events))
    }
}
