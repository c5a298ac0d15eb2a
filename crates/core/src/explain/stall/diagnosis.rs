//! The diagnosis of a *stall*: a cluster that makes no progress. It consists of what the user can observe (the
//! [`Symptom`]) and why (the [`Cause`]), often with a suggested [`Repair`].

use crate::explain::slow_work::SlowNodes;
use crate::raft::{ReplicaId, ReplicaSet};
use crate::sim::{Mark, Placed};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stall {
    pub symptom: Symptom,
    pub cause: Cause,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Symptom {
    /// No majority can communicate. This follows from the current state, while the other symptoms are observed over
    /// time.
    CannotCommit,
    NoLeader,
    /// The leader keeps being replaced.
    UnstableLeader,
    /// There is a leader, but a request has long been waiting for a commit.
    NoCommits,
}

/// One of the two voter sets of a joint configuration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum JointSet {
    Old,
    New,
}

/// A command that restores communication between nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Repair {
    Start { down: ReplicaSet, paused: ReplicaSet },
    HealPartition,
    RestoreLinks,
    ReduceLoss,
}

/// Why a cluster has stalled.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cause {
    TooFewRunning {
        running_count: u32,
        needed_count: u32,
        /// During a membership change, the voter set in which too few are running.
        joint_set: Option<JointSet>,
        repair: Repair,
    },
    /// These voters have lost their disks, and the rest are no majority.
    LostDisks(ReplicaSet),
    /// No side of the partition has a majority.
    Partitioned,
    /// Enough voters are running on one side, but the links between them deliver nothing.
    Disconnected(Repair),
    /// The leader cannot exchange messages with a majority, but its heartbeats still keep the others from replacing it.
    IsolatedLeader {
        leader: ReplicaId,
        has_check_quorum: bool,
        repair: Repair,
    },
    /// The leader is isolated, and nothing is known to keep the other nodes from replacing it.
    NoSuccessor {
        leader: ReplicaId,
        repair: Repair,
    },
    /// Every node that can reach a majority has an outdated log.
    OutdatedLog {
        node: ReplicaId,
        /// The voters whose logs are more up-to-date than that of `node`.
        voters_ahead: ReplicaSet,
        repair: Repair,
    },
    /// These voters reject candidates, and their own logs do not list them as voters yet.
    UnawareVoters(ReplicaSet),
    /// The leader's messages do not reach `node`, which keeps starting elections.
    Disruptive {
        leader: ReplicaId,
        node: ReplicaId,
        has_pre_vote: bool,
        repair: Repair,
    },
    /// A node that is no longer a voter keeps starting elections.
    RemovedNode(ReplicaId),
    SlowWork(SlowNodes),
    /// A round trip takes at least as long as the shortest timeout.
    Latency {
        round_trip_ms: u64,
        timeout_ms: u32,
    },
    /// Acknowledgements are slow, but the leader is stable, so no timeout is at fault.
    SlowAcknowledgements {
        round_trip_ms: u64,
    },
    /// The heartbeat interval, or the time that a Fetch waits at the leader, is too long for the timeout.
    IdleInterval {
        interval_ms: u32,
        timeout_ms: u32,
    },
    /// The range of election timeouts is so narrow that candidates keep splitting the vote.
    NarrowTimeouts {
        spread_ms: u32,
    },
    /// These nodes' clocks run much too fast or too slow.
    Clocks(ReplicaSet),
    Loss {
        percent: u32,
    },
    /// The user has cancelled a timer's task on these nodes, so that timer does not fire.
    CancelledTimers(ReplicaSet),
    /// The leader has only entries of earlier terms, which it cannot commit by counting replicas (§5.4.2).
    OlderEntries,
    /// These followers have lost entries that they had acknowledged. Under the revision of the rules that this run
    /// uses, the leader does not send them again.
    Unrepaired {
        nodes: ReplicaSet,
        leader: ReplicaId,
    },
    /// A node redirects a client to the wrong leader. That sends the client round a loop of nodes that
    /// excludes the real leader.
    MisdirectedClient {
        client: u8,
        redirecting_node: ReplicaId,
        named_leader: ReplicaId,
    },
    DisconnectedClient {
        client: u8,
        repair: Repair,
    },
}

/// The history of a run up to the time that is examined.
#[derive(Clone, Copy)]
pub struct Past<'a> {
    pub now_us: u64,
    /// The notable events, such as role changes and commits.
    pub marks: &'a [Mark],
    /// The user's commands, each with the step and the time at which it was performed.
    pub commands: &'a [Placed],
}
