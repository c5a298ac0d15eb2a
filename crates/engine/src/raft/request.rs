//! Requests from the application to a replica, their responses and errors, and a replica's fatal errors.
//!
//! The types serve both protocols, and use Kafka's terms: an *epoch* is a term, a *record* is a log entry, and the
//! *high watermark* is the commit index. The [parent module](super) defines the other terms. In this file, a *client*
//! is a client of the cluster, not a `RaftClient`, and the *application* is the code that owns the replica, such as the
//! simulator.

use super::digest::Encoder;
use super::ids::{ReplicaId, ReplicaSet};
use serde::Serialize;

/// A fatal error that a replica or its driver detects. The replica stops.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// Two different leaders were reported for the same epoch.
    ContradictoryLeader { epoch: u32 },
    /// A truncation would have removed committed records.
    TruncationBelowHighWatermark {
        /// The truncation offset.
        offset: u64,
        high_watermark: u64,
    },
    /// The high watermark would have decreased.
    HighWatermarkDecrease {
        /// The current high watermark.
        from: u64,
        /// The lower value that was received.
        to: u64,
    },
    /// KRaft: a peer rejected this replica's request as invalid.
    InvalidRequest,
    /// KRaft: the leader sent a snapshot chunk that was not requested, or a snapshot that is not ahead of this
    /// replica's log.
    SnapshotMismatch,
    /// More tasks ran at one instant than in any correct run, which indicates an infinite loop.
    TaskLoop,
    /// The executor rejected a task that the replica needs in order to make progress.
    ExecutorFull,
    /// A task ended with an exception, because the user [made it fail](crate::sim::Command::FailTask).
    TaskFailed,
}

/// A request from the application to its replica, as opposed to an RPC between replicas.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UserRequest {
    /// KRaft: resign as the leader of `epoch`.
    Resign { epoch: u32 },
    /// Append `count` records as the leader of `epoch`. They set `key` to `value`, `value + 1` and so on.
    Append {
        /// The epoch in which the caller believes that the replica is the leader.
        epoch: u32,
        key: u16,
        /// The value of the first record.
        value: u64,
        count: u8,
    },
    /// Change the cluster membership: apply `change` to `nodes`. KRaft adds or removes one voter at
    /// a time.
    ChangeMembers { change: MemberChange, nodes: ReplicaSet },
    /// Transfer leadership to the node `to`, or to the most up-to-date voter if `to` is `None`. Only the paper's Raft
    /// supports this.
    Transfer { to: Option<ReplicaId> },
    /// Execute a client's request, and respond with a [`ClientResponse`]. Only the paper's Raft supports this.
    Ask {
        /// The request id, which matches the response to the request.
        ticket: u32,
        request: StateMachineRequest,
    },
    /// Take a snapshot of the state machine and compact the log.
    TakeSnapshot,
    /// KRaft: upgrade a static quorum to a dynamic one (`kraft.version` 1), whose voter set is stored in the log.
    Upgrade {
        /// The epoch in which the caller believes that the replica is the leader.
        epoch: u32,
    },
    /// Shut down gracefully within the timeout.
    Shutdown { timeout_us: u64 },
}

/// The type of a membership change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u8)]
pub enum MemberChange {
    /// Add the nodes as voters.
    Add = 0,
    /// Remove the nodes from the cluster.
    Remove = 1,
    /// Make the nodes learners, which receive the log but do not vote.
    Learn = 2,
    /// Replace the voter set with these nodes, through joint consensus.
    Replace = 3,
}

/// A client request that returns a result from the state machine.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StateMachineRequest {
    /// Read the value of a key.
    Read { key: u16 },
    /// Register a client session, in which each sequence number is executed once.
    Register,
    /// Add `by` to the value of a key. `number` is the sequence number in `session`; session 0 means no session.
    Add { session: u32, number: u32, key: u16, by: u8 },
}

impl StateMachineRequest {
    /// Encodes the request for a [digest](Encoder).
    pub fn encode(self, out: &mut Encoder) {
        match self {
            Self::Read { key } => {
                out.u8(0);
                out.u32(key.into());
            }
            Self::Register => out.u8(1),
            Self::Add { session, number, key, by } => {
                out.u8(2);
                out.u32(session);
                out.u32(number);
                out.u32(key.into());
                out.u8(by);
            }
        }
    }
}

/// The response to a client request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum ClientResponse {
    /// The command was applied, or the read was served.
    Done {
        /// lastApplied when the result was computed: the offset after the last applied entry.
        offset: u64,
        /// The value of the key, if any. For a registration, the session id.
        value: Option<u64>,
    },
    /// The request was not executed, because this replica is not the leader.
    NotLeader {
        /// The current leader, if known.
        leader: Option<ReplicaId>,
    },
    /// The request was not executed, because a leadership transfer is in progress.
    Transferring { to: ReplicaId },
    /// The outcome is unknown: the entry was appended, and may or may not be committed later.
    Unknown,
    /// The session has expired, or a later command of the session has already been executed.
    Expired,
}

impl UserRequest {
    /// Encodes the request for a [digest](Encoder).
    #[inline]
    pub fn encode(self, out: &mut Encoder) {
        match self {
            Self::Resign { epoch } => {
                out.u8(0);
                out.u32(epoch);
            }
            Self::Shutdown { timeout_us } => {
                out.u8(1);
                out.u64(timeout_us);
            }
            Self::Append { epoch, key, value, count } => {
                out.u8(2);
                out.u32(epoch);
                out.u32(key.into());
                out.u64(value);
                out.u8(count);
            }
            Self::ChangeMembers { change, nodes } => {
                out.u8(3);
                out.u8(change as u8);
                out.u32(nodes.0);
            }
            Self::Transfer { to } => {
                out.u8(6);
                out.u8(to.map_or(u8::MAX, |id| id.0));
            }
            Self::Ask { ticket, request } => {
                out.u8(7);
                out.u32(ticket);
                request.encode(out);
            }
            Self::TakeSnapshot => out.u8(4),
            Self::Upgrade { epoch } => {
                out.u8(5);
                out.u32(epoch);
            }
        }
    }
}

/// The reason that a replica rejected a request. The replica's state is unchanged.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum RequestError {
    /// The append was rejected.
    #[error("it cannot append: {0}")]
    Append(#[from] AppendError),
    /// The membership change was rejected.
    #[error("the membership change failed: {0}")]
    Change(#[from] ChangeError),
    /// No snapshot can be taken: nothing was applied since the last snapshot, or only part of a batch was applied.
    #[error("there is nothing new to put into a snapshot")]
    NothingNew,
    /// The epoch to resign from is higher than the replica's current epoch.
    #[error("it cannot resign from epoch {epoch}: its epoch is {current}")]
    ResignAhead {
        /// The epoch in the request.
        epoch: u32,
        /// The replica's current epoch.
        current: u32,
    },
    /// A leadership transfer is in progress, and the leader accepts no new requests until it ends.
    #[error("it is transferring leadership to node {to}")]
    Transferring { to: ReplicaId },
    /// The target of a leadership transfer must be another voter.
    #[error("leadership can be transferred only to another voter")]
    NotATarget,
    /// The protocol does not support the request. This includes membership changes while elections and commits use
    /// explicit [quorum sizes](super::Quorum) instead of majorities.
    #[error("its protocol has no such request")]
    NoSuchThing,
    /// The replica cannot resign or transfer leadership, because it is not the leader.
    #[error("it cannot resign from epoch {epoch}: it does not lead it")]
    NotLeader {
        /// The epoch in the request to resign, or the current term for a transfer.
        epoch: u32,
    },
}

/// The reason that an append was rejected. Each variant names the exception that Kafka throws in that case.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum AppendError {
    /// `NotLeaderException`: the replica is not the leader, or the epoch is stale.
    #[error("it does not lead epoch {epoch}")]
    NotLeader {
        /// The epoch in the request.
        epoch: u32,
    },
    /// `IllegalArgumentException`: the epoch is higher than the replica's current epoch.
    #[error("it has not reached epoch {epoch}")]
    Ahead {
        /// The epoch in the request.
        epoch: u32,
    },
    /// `IllegalArgumentException`: the request has no records.
    #[error("there is nothing to append")]
    Nothing,
    /// `RecordBatchTooLargeException`: the records do not fit into one batch.
    #[error("a batch cannot hold {count} records")]
    TooLarge {
        /// The number of records in the request.
        count: u8,
    },
    /// `IllegalStateException`: a KRaft leader already has ten complete batches waiting to be written.
    #[error("its write buffer is full")]
    Full,
}

/// The reason that a membership change failed. KRaft's responses are less specific, and use one error code for several
/// of these reasons (KIP-853).
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum ChangeError {
    /// Only the leader can change the membership.
    #[error("it is not the leader")]
    NotLeader,
    /// The leader is shutting down.
    #[error("it is shutting down")]
    ShuttingDown,
    /// The request is incomplete or inconsistent.
    #[error("the request is not valid")]
    Invalid,
    /// Another membership change is in progress.
    #[error("another change is under way")]
    Busy,
    /// The leader has not yet committed an entry of its own epoch.
    #[error("nothing is committed in its epoch yet")]
    NothingCommitted,
    /// The previous membership change is not yet committed.
    #[error("the last change is not committed yet")]
    LastNotCommitted,
    /// The voter set is fixed in the configuration (a static quorum, `kraft.version` 0).
    #[error("this cluster uses a static quorum")]
    Configured,
    /// The node is already a voter.
    #[error("that node is already a voter")]
    IsVoter,
    /// No voter has the node id and the directory id (disk) in the request, or the request would remove the last voter.
    #[error("no such voter can be removed")]
    NoSuchVoter,
    /// The leader could not reach the new voter with ApiVersions, the KRaft request that asks a node which versions it
    /// supports.
    #[error("the new voter does not answer")]
    Unreachable,
    /// The new voter has not caught up with the leader's log.
    #[error("the new voter has not caught up yet")]
    Behind,
    /// A voter has not reported support for the required kraft.version.
    #[error("some voters have not reported support for kraft.version 1")]
    NotSupported,
    /// The change was not committed in time.
    #[error("it was not committed in time")]
    TimedOut,
    /// The node to add does not flush the records that it fetches to disk, which a voter must do.
    #[error("an observer that does not flush cannot become a voter")]
    DoesNotFlush,
}

/// The outcome of a graceful shutdown.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum ShutdownOutcome {
    /// The shutdown finished in time. In KRaft, a shutdown finishes once another node is the leader, or immediately if
    /// this node is an observer or the only voter. In the paper's Raft, a shutdown completes immediately.
    Completed,
    /// The shutdown timeout expired first.
    TimedOut,
}
