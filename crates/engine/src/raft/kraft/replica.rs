//! The state of a KRaft replica, its timers and its accessors. The other files in this folder implement its methods.
//!
//! The [parent module](super) defines Kafka's terms, such as *epoch* (term), *high watermark* (commit index),
//! *observer* (non-voter) and *static quorum* (a fixed voter set).

use super::accumulator::Accumulator;
use super::connections::Connections;
use super::message::{ErrorCode, ResponseHeader};
use super::parked::ParkedFetch;
use super::pending::PendingChange;
use super::settings::{Behaviour, KRaftSettings};
use super::snapshot::Snapshot;
use super::state::{Follower, QuorumRecord, Role};
use super::voter_set::VoterSetHistory;
use crate::raft::context::Context;
use crate::raft::ids::{ReplicaId, ReplicaSet};
use crate::raft::listener::Listener;
use crate::raft::log::Log;
use crate::raft::request::ShutdownOutcome;
use crate::raft::sync_limit::SyncLimit;
use crate::raft::timers::{Timer, TimerKind, TimerTable};
use crate::raft::voters::Voters;
use std::sync::Arc;

pub(super) type Cx<'a> = Context<'a, KRaftSettings>;

pub(super) const ELECTION: Timer = Timer::new(TimerKind::Election);
pub(super) const FETCH: Timer = Timer::new(TimerKind::Fetch);
pub(super) const CHECK_QUORUM: Timer = Timer::new(TimerKind::CheckQuorum);
pub(super) const BEGIN_QUORUM: Timer = Timer::new(TimerKind::BeginQuorumEpoch);
pub(super) const LINGER: Timer = Timer::new(TimerKind::Linger);
pub(super) const SHUTDOWN: Timer = Timer::new(TimerKind::Shutdown);
pub(super) const LONG_POLL: Timer = Timer::new(TimerKind::LongPoll);
pub(super) const UPDATE_VOTER: Timer = Timer::new(TimerKind::UpdateVoter);
pub(super) const VOTER_CHANGE: Timer = Timer::new(TimerKind::VoterChange);

/// A KRaft voter or observer.
#[derive(Clone, Debug)]
pub struct KRaftReplica {
    pub(super) id: ReplicaId,
    /// The latest known voter set, committed or not.
    pub(super) voters: Voters,
    /// The history of the voter set. It is `None` for a static quorum that cannot be upgraded, which uses neither
    /// directory ids nor voter changes.
    pub(super) membership: Option<VoterSetHistory>,
    pub(super) role: Role,
    pub(super) epoch: u32,
    /// The candidate that received this replica's vote in the current epoch (votedFor).
    pub(super) voted: Option<ReplicaId>,
    /// The directory id (disk) of the candidate in `voted`; 0 if its request named none.
    pub(super) voted_directory: u16,
    /// The election state as it was last persisted.
    pub(super) stored: QuorumRecord,
    pub(super) log: Log,
    /// The end offset of the records that the replica has flushed to disk.
    pub(super) flushed: u64,
    /// How much of the flushed log has been synced to the disk. This is less than `flushed` only in runs in which a
    /// sync takes time.
    pub(in crate::raft) sync_limit: SyncLimit,
    /// The offset after the last committed record; `None` while unknown, as for a new leader.
    pub(super) high_watermark: Option<u64>,
    /// The largest high watermark known since startup, in any role. The log is never truncated below it.
    pub(super) max_high_watermark: u64,
    /// The state machine.
    pub(super) listener: Listener,
    /// A leader's buffer of records that are not in the log yet.
    pub(super) accumulator: Accumulator,
    /// The directory id, which identifies this replica's disk.
    pub(super) directory: u16,
    /// A number that represents this replica's network addresses (endpoints): 0 for the initial ones, and 1 if they
    /// have changed. Voter sets and messages store it in a field named `listeners`, Kafka's word for endpoints.
    pub(super) endpoints_version: u8,
    /// The retained snapshots, oldest first.
    pub(super) snapshots: Vec<Arc<Snapshot>>,
    /// The voter change that a leader has in progress.
    pub(super) pending_change: Option<PendingChange>,
    /// Whether this leader has accepted the upgrade to kraft.version 1. The records may still be in the accumulator.
    pub(super) has_upgraded: bool,
    pub(super) connections: Connections,
    pub(super) timers: TimerTable,
    /// The Fetch requests that a leader is holding until it has something new.
    pub(super) parked: Vec<ParkedFetch>,
    pub(super) shutdown: Option<Shutdown>,
    pub(super) behaviour: Behaviour,
    /// Whether the replica was Unattached before it became Prospective; see `lacks_leader_endpoints`.
    pub(super) was_unattached: bool,
    /// A leader tracks each disk of a node as a separate replica. `Role::Leader` holds the progress of one disk per
    /// node, and this list holds the progress of any other disks; see `progress.rs`.
    pub(super) other_disks: Vec<(ReplicaId, Follower)>,
    /// A leader's check-quorum deadline while it is the only voter, and otherwise `NEVER`; see `check_quorum.rs`.
    pub(super) sole_voter_deadline_us: u64,
}

/// The progress of a graceful shutdown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Shutdown {
    /// The replica is waiting for another leader to be elected.
    InProgress,
    Ended(ShutdownOutcome),
}

impl KRaftReplica {
    #[must_use]
    pub const fn role(&self) -> &Role {
        &self.role
    }

    /// The durable election state.
    #[must_use]
    pub const fn stored(&self) -> QuorumRecord {
        self.stored
    }

    /// The latest known voter set, committed or not.
    #[must_use]
    pub const fn voters(&self) -> Voters {
        self.voters
    }

    /// The replicas whose Fetch requests it has parked.
    pub(crate) fn waiting_fetchers(&self) -> ReplicaSet {
        self.parked.iter().map(|fetch| fetch.from).collect()
    }

    /// The number of records in the accumulator, which are not in the log yet.
    #[must_use]
    pub fn waiting_records(&self) -> usize {
        self.accumulator.len()
    }

    pub(crate) fn latest_snapshot(&self) -> Option<&Snapshot> {
        self.snapshots.last().map(Arc::as_ref)
    }

    /// The end offset of the flushed part of the log.
    #[must_use]
    pub const fn flushed(&self) -> u64 {
        self.flushed
    }

    /// The leader of the current epoch, if it is known.
    #[must_use]
    pub const fn leader(&self) -> Option<ReplicaId> {
        match &self.role {
            Role::Unattached { leader } | Role::Prospective { leader, .. } => *leader,
            Role::Candidate { .. } => None,
            Role::Leader { .. } | Role::Resigned { .. } => Some(self.id),
            Role::Follower { leader, .. } => Some(*leader),
        }
    }

    pub(super) fn is_voter(&self) -> bool {
        self.is_voter_key(self.id, self.directory)
    }

    /// Whether the replica knows the leader's id but not its network addresses (endpoints). It cannot follow that
    /// leader until a message names the leader again.
    ///
    /// This happens when the replica restarts with a persisted leader that its voter set does not list. It then starts
    /// as Unattached, and becoming Prospective does not supply the addresses. Behaviours before `V2` do not model this.
    pub(super) fn lacks_leader_endpoints(&self) -> bool {
        self.behaviour >= Behaviour::V2
            && match self.role {
                Role::Unattached { leader: Some(_) } => true,
                Role::Prospective { leader: Some(_), .. } => self.was_unattached,
                _ => false,
            }
    }

    /// Builds the common fields of a response: `error`, and this replica's known leader and epoch.
    pub(super) fn response_header(&self, error: ErrorCode) -> ResponseHeader {
        ResponseHeader { error, leader: self.leader(), epoch: self.signed_epoch() }
    }

    /// The epoch in the signed type that Kafka's messages use.
    pub(super) fn signed_epoch(&self) -> i32 {
        i32::try_from(self.epoch).unwrap_or(i32::MAX)
    }

    /// The position by which logs are compared: (last epoch, end offset).
    pub(super) fn log_position(&self) -> (u32, u64) {
        (self.log.last_epoch(), self.log.end_offset())
    }

    pub(super) const fn is_shutting_down(&self) -> bool {
        self.shutdown.is_some()
    }
}
