//! The kinds of [`Milestone`], and the values that they carry.

use crate::explain::Campaign;
use crate::raft::{Entry, Payload, ReadWait, RefusedRequest, ReplicaId, ReplicaSet, Voters};
use crate::sim::{ClientOperation, SubmittedRead, Violation};
use std::sync::Arc;

/// An entry with its place in the log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LogEntry {
    pub offset: u64,
    pub entry: Entry,
    /// Whether a client's retry has created it, so that an earlier entry has the same value.
    pub is_retry: bool,
}

impl LogEntry {
    /// Whether it changes a client's data.
    pub const fn is_write(&self) -> bool {
        matches!(self.entry.payload, Payload::Set { .. } | Payload::Add { .. })
    }
}

/// Entries in the order of the log.
pub type Entries = Arc<[LogEntry]>;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DefeatCause {
    Timeout,
    /// A pre-vote was rejected by voters that have no other reason than their leader (dissertation §9.6).
    LeaderAlive,
    /// Other rejections, a leader or a later term.
    Message,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StepDownReason {
    /// It has learned of this term, usually from a message of another node.
    LaterTerm {
        term: u32,
        from: Option<ReplicaId>,
    },
    /// The target of its leadership transfer has started an election.
    Transfer {
        to: ReplicaId,
    },
    /// It has failed CheckQuorum.
    NoQuorum,
    /// It has committed its own removal, which leaves these voters.
    Removed {
        voters: Voters,
    },
    AskedToResign,
    Shutdown,
    Unknown,
}

/// The difference between two configurations.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Reconfiguration {
    /// The voters of the new configuration, which may be joint.
    pub voters: Voters,
    pub added_voters: ReplicaSet,
    pub removed_voters: ReplicaSet,
    pub added_learners: ReplicaSet,
    /// The learners that have left the cluster, and not those that have become voters.
    pub removed_learners: ReplicaSet,
}

/// A read, with the leader that has confirmed it or is holding it up. That is its own node, unless this is a follower.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Read {
    pub request: SubmittedRead,
    pub held_by: ReplicaId,
}

/// What has let a node answer a read in this event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReadBasis {
    /// A majority has confirmed that it is the leader.
    Confirmation,
    /// It is a follower, and the leader has sent it a read index.
    ReadIndex,
    Lease,
    /// It has answered at once, without a lease.
    OwnState,
    Other,
}

/// A client's request that is sent again.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Retry {
    pub client: u8,
    /// The client's sequence number for the request.
    pub number: u32,
    pub to: ReplicaId,
    pub operation: ClientOperation,
    pub key: u16,
    pub value: u64,
    /// Whether an earlier attempt may have succeeded. Otherwise all of them were refused.
    pub is_in_doubt: bool,
}

/// A result in a run. Where a variant has `nodes`, that is one node, unless milestones have been [merged](super::merge).
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Milestone {
    /// A node has won its pre-vote, and has started the election for this term.
    PreVoteWon {
        node: ReplicaId,
        term: u32,
    },
    /// `voters` is the configuration in which it has counted the votes.
    Won {
        node: ReplicaId,
        term: u32,
        voters: Voters,
    },
    /// A candidate has received all the answers that were on their way, and still lacks a majority.
    TooFewVotes {
        nodes: ReplicaSet,
        campaign: Campaign,
    },
    /// A candidate knows that it will not win. While a rival still can, the defeat does not settle the election.
    Defeated {
        nodes: ReplicaSet,
        campaign: Campaign,
        cause: DefeatCause,
        settles_election: bool,
    },
    SteppedDown {
        node: ReplicaId,
        term: u32,
        reason: StepDownReason,
    },

    /// A running node has appended entries, or has deleted some by truncating its log or by installing a snapshot.
    LogChanged {
        nodes: ReplicaSet,
        deleted: Entries,
        appended: Entries,
    },
    /// A crash or a failed disk has cost a node these entries.
    EntriesForgotten {
        node: ReplicaId,
        entries: Entries,
    },
    /// Enough voters now store these writes, which are not committed yet.
    OnMajority {
        writes: Entries,
    },
    /// These entries are committed for the first time, normally by the leader.
    Committed {
        node: ReplicaId,
        entries: Entries,
    },
    /// A node has learned that these writes are committed. `informed` has all followers that know it by now.
    CommitLearned {
        nodes: ReplicaSet,
        writes: Entries,
        informed: ReplicaSet,
    },
    /// A node has deleted an uncommitted write that a majority had, as in Figure 8 of the paper.
    Overwritten {
        write: LogEntry,
        former_holders: ReplicaSet,
    },
    /// These writes can no longer be committed, but a log still has them.
    Doomed {
        writes: Entries,
    },
    /// These writes can no longer be committed, and no log has them.
    Lost {
        writes: Entries,
    },
    /// A second entry for the same request is committed, and every state machine applies both.
    AppliedTwice {
        write: LogEntry,
    },
    /// The same, except that the client's session keeps the second entry from being applied.
    DuplicateSkipped {
        write: LogEntry,
    },

    /// A leader has appended a no-op entry, because a request needs an entry from its term.
    NoOpAppended {
        node: ReplicaId,
        /// Whether that request is a read. Otherwise it is a membership change.
        is_for_read: bool,
    },
    ReadWaits {
        read: Read,
        wait: ReadWait,
    },
    /// A majority has confirmed the leader for a read that is not answered yet, such as one at a follower.
    ReadConfirmed {
        read: Read,
    },
    ReadAnswered {
        request: SubmittedRead,
        value: Option<u64>,
        basis: ReadBasis,
        is_stale: bool,
    },
    /// A node has turned a read down. The request has its response.
    ReadRefused {
        request: SubmittedRead,
    },
    Retried(Retry),

    /// A leader has begun to use a new configuration.
    ConfigurationInEffect {
        leader: ReplicaId,
        change: Reconfiguration,
    },
    ConfigurationCommitted {
        change: Reconfiguration,
    },

    /// The snapshot covers the entries before `end_offset`.
    SnapshotTaken {
        nodes: ReplicaSet,
        end_offset: u64,
    },
    /// A leader has sent one chunk of its snapshot.
    SnapshotSent {
        leader: ReplicaId,
        to: ReplicaId,
    },
    SnapshotInstalled {
        node: ReplicaId,
        end_offset: u64,
    },
    /// A node that had missed committed writes now has all committed entries.
    CaughtUp {
        nodes: ReplicaSet,
    },

    /// A node has refused or given up another move of the user than a read.
    Refused {
        node: ReplicaId,
        request: RefusedRequest,
    },

    Violated(Violation),
}

/// A milestone, and the position after the event that has reached it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reached {
    pub position: u64,
    pub at_us: u64,
    pub milestone: Milestone,
}
