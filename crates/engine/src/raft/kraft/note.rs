//! Notes: records of what a KRaft replica did and why, with the values that decided it.
//!
//! A replica emits notes as it handles an event, and the user interface turns them into sentences. They do not affect
//! the protocol, and this module contains no display text. The [parent module](super) defines Kafka's terms, such as
//! *epoch* (term), *high watermark* (commit index) and Fetch.

use super::message::ChangeKind;
use crate::raft::ids::{ReplicaId, ReplicaSet};
use crate::raft::projection::{LogEnd, NoteCategory, NoteSummary, RoleChange, RoleKind};
use crate::raft::request::{ChangeError, ShutdownOutcome};
use serde::Serialize;

/// Why a replica changed its role.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Cause {
    /// The election timeout expired.
    ElectionTimeout,
    /// The follower had no successful Fetch within the fetch timeout.
    FetchTimeout,
    /// The leader resigned with EndQuorumEpoch, and the replica's delay before seeking election has ended. This also
    /// applies to a replica that the leader did not list as a successor.
    NamedSuccessor,
    /// A message carried a higher epoch.
    HigherEpoch,
    /// A message named a leader.
    LeaderNamed,
    /// So many voters rejected the PreVote that it could not succeed.
    MajorityRefused,
    /// A majority granted the vote or PreVote.
    MajorityGranted,
    /// The check-quorum timer expired, because a majority had not fetched from the leader.
    QuorumLost,
    /// The replica started, and recovered its role from the persisted election state.
    Restart,
    /// The replica is the only voter.
    OnlyVoter,
    /// PreVote is disabled, or a voter does not support it.
    NoPreVote,
    /// The leader was asked to resign.
    ResignAsked,
    /// The leader is shutting down.
    ShuttingDown,
    /// The leader committed its own removal from the voter set.
    Removed,
}

/// Why a Vote or PreVote request was rejected.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Refusal {
    /// The candidate's log is less up-to-date, by last epoch and then by end offset.
    LogBehind,
    /// The replica has voted for another candidate in this epoch.
    VotedFor(ReplicaId),
    /// The replica knows the leader of this epoch.
    KnowsLeader(ReplicaId),
    /// The follower has fetched from its leader, and so considers it alive (KAFKA-17641).
    Fetched(ReplicaId),
    /// The replica is a candidate, and has voted for itself.
    OwnCandidate,
    /// The replica is the leader.
    Leads,
    /// The replica was the leader of this epoch.
    HasResigned,
    /// The request's epoch is lower than the replica's (FENCED_LEADER_EPOCH).
    OldEpoch,
    /// The request's fields are invalid or inconsistent (INVALID_REQUEST).
    Invalid,
    /// The request is addressed to another node id, or to a disk that the replica no longer has (INVALID_VOTER_KEY).
    NotMeant,
}

/// An action or decision of a replica, with its reason.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Note {
    /// The replica changed its role.
    Became {
        /// The previous role; `None` at startup.
        from: Option<RoleKind>,
        to: RoleKind,
        /// The epoch after the transition.
        epoch: u32,
        cause: Cause,
        /// The known leader after the transition.
        leader: Option<ReplicaId>,
    },
    /// The replica granted a Vote or PreVote request.
    Granted {
        to: ReplicaId,
        epoch: u32,
        pre_vote: bool,
        /// The candidate's last epoch and end offset.
        theirs: LogEnd,
        /// This replica's last epoch and end offset.
        ours: LogEnd,
    },
    /// The replica granted a second vote in one epoch, because the one-vote rule is disabled.
    VotedAgain {
        to: ReplicaId,
        /// The candidate that received the first vote.
        before: ReplicaId,
        epoch: u32,
    },
    /// The replica rejected a Vote or PreVote request.
    Refused {
        to: ReplicaId,
        /// This replica's epoch.
        epoch: u32,
        pre_vote: bool,
        why: Refusal,
        /// The candidate's last epoch and end offset; both 0 if the request had a negative field.
        theirs: LogEnd,
        /// This replica's last epoch and end offset.
        ours: LogEnd,
    },
    /// The replica counted a response to its Vote or PreVote request.
    Counted {
        from: ReplicaId,
        granted: bool,
        pre_vote: bool,
        /// The number of votes granted, including the replica's own.
        have: u8,
        /// The size of a majority.
        need: u8,
    },
    /// A candidate can no longer win and waits for its timeout.
    Lost { epoch: u32 },
    /// A response was ignored, because its request is no longer in flight or the replica's role has no use for it.
    LateAnswer { from: ReplicaId },
    /// A response was ignored, because it had a lower epoch or the error UNKNOWN_LEADER_EPOCH.
    OldAnswer { from: ReplicaId, epoch: u32 },
    /// A request with a lower epoch was rejected with FENCED_LEADER_EPOCH.
    Fenced { from: ReplicaId, epoch: u32 },
    /// The replica sent the error NOT_LEADER_OR_FOLLOWER, because it is not the leader, or received that error.
    NotLeader {
        /// The peer: the sender of the rejected request, or of the error response.
        from: ReplicaId,
        /// The leader that the responder knows.
        leader: Option<ReplicaId>,
    },
    /// The leader responded to a Fetch with records.
    Served {
        to: ReplicaId,
        offset: u64,
        /// The number of records in the response.
        records: u8,
    },
    /// The leader put a Fetch on hold (parked it), because it has nothing new.
    Parked { from: ReplicaId, offset: u64 },
    /// The leader responded to a Fetch with the point at which the follower's log diverges from its own.
    ToldDiverging {
        to: ReplicaId,
        /// The leader's largest epoch that is not above the follower's last fetched epoch.
        epoch: u32,
        /// The end offset of that epoch in the leader's log.
        end_offset: u64,
    },
    /// The leader responded to a parked Fetch, because its maximum wait expired.
    WaitOver { to: ReplicaId },
    /// A follower appended fetched records.
    Appended {
        count: u8,
        /// The end offset after the append.
        end_offset: u64,
    },
    /// A follower truncated its log, because the leader reported that the logs diverge.
    Truncated {
        /// The end offset after the truncation.
        end_offset: u64,
    },
    /// A follower received a Fetch response with no records to append.
    UpToDate { end_offset: u64 },
    /// The leader appended LeaderChange, the first record of its epoch.
    LeaderChangeAppended { offset: u64 },
    /// The high watermark advanced.
    HighWatermark { to: u64 },
    /// The high watermark did not advance, because no record of the leader's epoch has reached a majority.
    HighWatermarkWaits {
        /// The offset that a majority has reached.
        majority: u64,
        /// The epoch start offset, which `majority` must exceed.
        epoch_start: u64,
    },
    /// A replica's fetch offset decreased.
    FellBack {
        from: ReplicaId,
        /// The previous fetch offset.
        before: u64,
        /// The new fetch offset.
        now: u64,
    },
    /// The high watermark did not advance, because too few voters are past it.
    HighWatermarkStays {
        /// The high watermark.
        at: u64,
        /// The number of voters that are past the high watermark.
        have: u8,
        /// The size of a majority.
        need: u8,
    },
    /// A request timed out and was abandoned.
    RequestTimedOut { peer: ReplicaId },
    /// The retry backoff of the connection to a peer ended.
    BackoffOver { peer: ReplicaId },
    /// The leader's periodic timer expired, and it sent BeginQuorumEpoch to the voters that are not fetching.
    BeginQuorumRound {
        /// The number of voters that were sent a request.
        told: u8,
    },
    /// The replica received BeginQuorumEpoch.
    HeardLeader { leader: ReplicaId, epoch: u32 },
    /// A voter acknowledged BeginQuorumEpoch or EndQuorumEpoch.
    Acknowledged { by: ReplicaId },
    /// A follower received EndQuorumEpoch, and waits before it seeks election. The wait depends on its rank among the
    /// leader's preferred successors.
    SuccessorWait {
        leader: ReplicaId,
        /// The backoff, in milliseconds.
        wait_ms: u32,
    },
    /// The replica was asked to resign.
    ResignAsked {
        /// The epoch to resign from. The request is ignored if this is lower than `current`.
        epoch: u32,
        /// The replica's epoch.
        current: u32,
    },
    /// The leader accepted a client's records into the accumulator, its write buffer.
    AppendTaken {
        /// The offset of the last record.
        offset: u64,
        count: u8,
    },
    /// The leader moved the buffered records from its accumulator into the log.
    Drained {
        /// The number of records.
        count: u16,
        /// The end offset after the append.
        end_offset: u64,
    },
    /// The replica's latest voter set changed.
    VotersChanged { added: ReplicaSet, removed: ReplicaSet },
    /// The leader rejected or abandoned a voter change before appending its record.
    ChangeRefused { why: ChangeError },
    /// A voter change timed out, or its leader stepped down, after the voters record was appended. The change is
    /// therefore in effect but not committed. The requester receives the same error as for a rejection, so this note is
    /// serialised under the same name as `ChangeRefused`.
    #[serde(rename = "change_refused")]
    ChangeUncommitted { why: ChangeError },
    /// A voter change was committed.
    ChangeCommitted { voter: ReplicaId },
    /// The replica received the response to its AddRaftVoter, RemoveRaftVoter or UpdateRaftVoter.
    ChangeAnswered {
        kind: ChangeKind,
        /// Whether the leader accepted the request.
        is_done: bool,
    },
    /// The replica took a snapshot.
    SnapshotTaken {
        end_offset: u64,
        /// The log start offset after the snapshot.
        log_start: u64,
    },
    /// The follower started fetching a snapshot, because the leader no longer has the records that it needs.
    SnapshotNeeded { end_offset: u64 },
    /// The leader responded to a Fetch with a snapshot id.
    ToldSnapshot { to: ReplicaId, end_offset: u64 },
    /// The leader sent a chunk of a snapshot.
    SnapshotServed { to: ReplicaId, end_offset: u64 },
    /// The follower received a chunk of a snapshot, other than the last.
    SnapshotPiece {
        /// The number of snapshot records received so far.
        have: u32,
        /// The size of the whole snapshot, in snapshot records.
        size: u32,
    },
    /// The follower received SNAPSHOT_NOT_FOUND and abandoned the transfer.
    SnapshotGone,
    /// The follower installed a snapshot. Its log is empty and starts at the snapshot's end offset.
    SnapshotLoaded { end_offset: u64 },
    /// The state machine was notified of a leader change. `leader` is `None` if the leader is unknown.
    Told { epoch: u32, leader: Option<ReplicaId> },
    /// The replica was asked to shut down gracefully.
    ShutdownAsked { timeout_ms: u32 },
    /// The graceful shutdown completed or timed out.
    ShutdownEnded {
        ended: ShutdownOutcome,
        /// The leader that the replica knows.
        leader: Option<ReplicaId>,
    },
}

impl Note {
    /// The high watermark (exclusive) that the note reports, if any.
    #[must_use]
    pub const fn commit(&self) -> Option<u64> {
        match self {
            Self::HighWatermark { to } | Self::SnapshotLoaded { end_offset: to } => Some(*to),
            _ => None,
        }
    }

    /// The role transition that the note reports, if any.
    #[must_use]
    pub const fn role_change(&self) -> Option<RoleChange> {
        match *self {
            Self::Became { from, to, epoch, .. } => Some(RoleChange { from, to, epoch }),
            _ => None,
        }
    }

    /// The note's category and its importance, from 1 (lowest) to 9.
    #[must_use]
    pub const fn summary(&self) -> NoteSummary {
        let (category, importance) = match self {
            Self::Became { .. } => (NoteCategory::Role, 9),
            Self::ShutdownEnded { .. } => (NoteCategory::Other, 9),
            Self::Lost { .. } => (NoteCategory::Other, 8),
            Self::Granted { .. } | Self::VotedAgain { .. } => (NoteCategory::Vote, 7),
            Self::Refused { .. } => (NoteCategory::VoteRefused, 7),
            Self::SuccessorWait { .. } => (NoteCategory::Other, 7),
            Self::Truncated { .. } => (NoteCategory::Truncation, 7),
            Self::FellBack { .. } => (NoteCategory::Other, 7),
            Self::VotersChanged { .. }
            | Self::ChangeRefused { .. }
            | Self::ChangeUncommitted { .. }
            | Self::ChangeCommitted { .. } => (NoteCategory::Voters, 8),
            Self::SnapshotTaken { .. } | Self::SnapshotNeeded { .. } | Self::SnapshotLoaded { .. } => {
                (NoteCategory::Snapshot, 7)
            }
            Self::ToldSnapshot { .. } => (NoteCategory::Refusal, 5),
            Self::SnapshotServed { .. } | Self::SnapshotPiece { .. } | Self::SnapshotGone => (NoteCategory::Log, 4),
            Self::ChangeAnswered { .. } => (NoteCategory::Other, 3),
            Self::HighWatermark { .. } => (NoteCategory::Commit, 6),
            Self::Drained { .. } => (NoteCategory::Log, 6),
            Self::ResignAsked { .. } | Self::ShutdownAsked { .. } => (NoteCategory::Other, 6),
            Self::AppendTaken { .. } => (NoteCategory::WriteAccepted, 5),
            Self::Counted { .. } => (NoteCategory::Count, 5),
            Self::ToldDiverging { .. } => (NoteCategory::Refusal, 5),
            Self::LeaderChangeAppended { .. } => (NoteCategory::Other, 5),
            Self::Appended { .. } => (NoteCategory::Log, 4),
            Self::Fenced { .. } | Self::NotLeader { .. } => (NoteCategory::Refusal, 4),
            Self::Served { .. } => (NoteCategory::Other, 4),
            Self::HeardLeader { .. }
            | Self::Acknowledged { .. }
            | Self::HighWatermarkWaits { .. }
            | Self::HighWatermarkStays { .. } => (NoteCategory::Other, 3),
            Self::Parked { .. } | Self::WaitOver { .. } | Self::UpToDate { .. } | Self::BeginQuorumRound { .. } => {
                (NoteCategory::Other, 2)
            }
            Self::Told { .. }
            | Self::LateAnswer { .. }
            | Self::OldAnswer { .. }
            | Self::RequestTimedOut { .. }
            | Self::BackoffOver { .. } => (NoteCategory::Other, 1),
        };
        NoteSummary { category, weight: importance }
    }
}
