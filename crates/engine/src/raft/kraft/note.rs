//! Reason codes: why a replica did what it did, with the numbers that decided it. No text.

use super::message::ChangeKind;
use crate::raft::ids::{ReplicaId, ReplicaSet};
use crate::raft::projection::RoleKind;
use crate::raft::projection::{LogEnd, NoteCategory, NoteSummary, RoleChange};
use crate::raft::request::{ChangeError, ShutdownOutcome};
use serde::Serialize;

/// Why a replica changed its role.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Cause {
    /// Its election timer ran out.
    ElectionTimeout,
    /// It had not fetched from its leader for the fetch timeout.
    FetchTimeout,
    /// A leader that resigned named it a successor.
    NamedSuccessor,
    /// A message carried a higher epoch.
    HigherEpoch,
    /// A message named a leader.
    LeaderNamed,
    /// A majority said no.
    MajorityRefused,
    /// A majority said yes.
    MajorityGranted,
    /// A majority had not fetched from it.
    QuorumLost,
    /// The election state found on disk.
    Restart,
    /// It is the only voter.
    OnlyVoter,
    /// PreVote is switched off.
    NoPreVote,
    /// It was asked to resign.
    ResignAsked,
    /// It is shutting down.
    ShuttingDown,
    /// It has removed itself from the voters.
    Removed,
}

/// Why a vote was refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Refusal {
    /// The asker's log ends before ours, epoch first.
    LogBehind,
    /// It voted for another in this epoch.
    VotedFor(ReplicaId),
    /// It knows a leader of this epoch.
    KnowsLeader(ReplicaId),
    /// It has fetched from its leader, which so is alive (KAFKA-17641).
    Fetched(ReplicaId),
    /// It votes for itself.
    OwnCandidate,
    /// It leads.
    Leads,
    /// It led in this epoch.
    HasResigned,
    /// The asker's epoch is over.
    OldEpoch,
    /// The request contradicts itself.
    Invalid,
    /// The request was meant for another voter.
    NotMeant,
}

/// Why something happened.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Note {
    /// It changed its role.
    Became {
        /// What it was; `None` at the start.
        from: Option<RoleKind>,
        /// What it is.
        to: RoleKind,
        /// Its epoch now.
        epoch: u32,
        cause: Cause,
        /// The leader it knows now.
        leader: Option<ReplicaId>,
    },
    /// It answered a vote request with yes.
    Granted {
        to: ReplicaId,
        epoch: u32,
        /// Whether it was a PreVote.
        pre_vote: bool,
        /// The asker's (end offset, last epoch).
        theirs: LogEnd,
        /// Ours.
        ours: LogEnd,
    },
    /// It gave a second vote in one epoch: the rule against it is switched off.
    VotedAgain {
        to: ReplicaId,
        /// For whom it had voted.
        before: ReplicaId,
        epoch: u32,
    },
    /// It answered a vote request with no.
    Refused {
        to: ReplicaId,
        /// Our epoch.
        epoch: u32,
        /// Whether it was a PreVote.
        pre_vote: bool,
        why: Refusal,
        /// The asker's (end offset, last epoch), 0 for what was not legal.
        theirs: LogEnd,
        /// Ours.
        ours: LogEnd,
    },
    /// It counted an answer to its vote request.
    Counted {
        from: ReplicaId,
        granted: bool,
        /// Whether it was a PreVote.
        pre_vote: bool,
        /// How many said yes, itself included.
        have: u8,
        /// How many it needs.
        need: u8,
    },
    /// A candidate can no longer win and waits for its timeout.
    Lost { epoch: u32 },
    /// An answer came to a request that is no longer in flight.
    LateAnswer { from: ReplicaId },
    /// An answer of an older epoch was ignored.
    OldAnswer { from: ReplicaId, epoch: u32 },
    /// A request of an older epoch was refused.
    Fenced { from: ReplicaId, epoch: u32 },
    /// A request for the leader came to somebody else.
    NotLeader {
        from: ReplicaId,
        /// The leader we know.
        leader: Option<ReplicaId>,
    },
    /// A leader served a fetch.
    Served {
        to: ReplicaId,
        offset: u64,
        /// How many records it got.
        records: u8,
    },
    /// A leader parked a fetch: there is nothing new.
    Parked { from: ReplicaId, offset: u64 },
    /// A leader told a follower that its log differs.
    ToldDiverging {
        to: ReplicaId,
        /// Where the leader's log of that epoch ends.
        epoch: u32,
        end_offset: u64,
    },
    /// A parked fetch was answered because its wait was over.
    WaitOver { to: ReplicaId },
    /// A follower appended fetched records.
    Appended {
        count: u8,
        /// Its end offset now.
        end_offset: u64,
    },
    /// A follower cut its log back to where it agrees with the leader's.
    Truncated {
        /// Its end offset now.
        end_offset: u64,
    },
    /// A follower got an empty answer: it is up to date.
    UpToDate {
        /// Its end offset.
        end_offset: u64,
    },
    /// A leader appended the first record of its epoch.
    LeaderChangeAppended { offset: u64 },
    /// The high watermark moved.
    HighWatermark { to: u64 },
    /// The high watermark stayed: a majority does not hold this leader's first record yet.
    HighWatermarkWaits {
        /// What a majority holds.
        majority: u64,
        /// What it must exceed.
        epoch_start: u64,
    },
    /// A follower fetches from before what it had told.
    FellBack {
        from: ReplicaId,
        /// What it had.
        before: u64,
        /// What it has now.
        now: u64,
    },
    /// The high watermark stayed: too few have come further.
    HighWatermarkStays {
        /// Where it is.
        at: u64,
        /// How many voters have come further.
        have: u8,
        /// How many are needed.
        need: u8,
    },
    /// A request was not answered in time.
    RequestTimedOut { peer: ReplicaId },
    /// A peer may be asked again.
    BackoffOver { peer: ReplicaId },
    /// A leader's BeginQuorumEpoch round.
    BeginQuorumRound {
        /// How many voters were told.
        told: u8,
    },
    /// A follower was told that its leader leads.
    HeardLeader { leader: ReplicaId, epoch: u32 },
    /// A leader heard that a voter knows it leads.
    Acknowledged { by: ReplicaId },
    /// A follower of a resigned leader waits its turn.
    SuccessorWait {
        leader: ReplicaId,
        /// How long, in milliseconds.
        wait_ms: u32,
    },
    /// It was asked to resign.
    ResignAsked {
        /// From which epoch; an older one than its own is ignored.
        epoch: u32,
        current: u32,
    },
    /// A leader took records of a client; they wait to be written.
    AppendTaken {
        /// The offset of the last of them.
        offset: u64,
        count: u8,
    },
    /// A leader wrote what clients had appended.
    Drained {
        /// How many records.
        count: u16,
        /// Its end offset now.
        end_offset: u64,
    },
    /// By its log, other nodes vote from here on.
    VotersChanged { added: ReplicaSet, removed: ReplicaSet },
    /// A leader did not change the voters.
    ChangeRefused { why: ChangeError },
    /// A voter change failed after its record was appended: it is in force but not committed. The requester gets the same error
    /// as for a refusal, and programs get the same code.
    #[serde(rename = "change_refused")]
    ChangeUncommitted { why: ChangeError },
    /// A change of the voters is committed.
    ChangeCommitted { voter: ReplicaId },
    /// The leader has answered what this replica said of itself.
    ChangeAnswered { kind: ChangeKind, is_done: bool },
    /// It wrote a snapshot.
    SnapshotTaken {
        /// Where the snapshot ends.
        end_offset: u64,
        /// Where its log begins now.
        log_start: u64,
    },
    /// Its leader no longer has the records that it lacks, so it fetches a snapshot.
    SnapshotNeeded { end_offset: u64 },
    /// A leader told a follower that it needs a snapshot.
    ToldSnapshot { to: ReplicaId, end_offset: u64 },
    /// A leader sent a piece of a snapshot.
    SnapshotServed { to: ReplicaId, end_offset: u64 },
    /// A piece of a snapshot came.
    SnapshotPiece {
        /// How many of its records are here.
        have: u32,
        size: u32,
    },
    /// The leader has that snapshot no more.
    SnapshotGone,
    /// It has a whole snapshot, and its log begins anew after it.
    SnapshotLoaded { end_offset: u64 },
    /// The state machine heard who leads, or that nobody is known.
    Told { epoch: u32, leader: Option<ReplicaId> },
    /// It was asked to shut down gracefully.
    ShutdownAsked {
        /// Within how many milliseconds.
        timeout_ms: u32,
    },
    /// Its graceful shutdown has ended.
    ShutdownEnded {
        ended: ShutdownOutcome,
        /// The leader it knows.
        leader: Option<ReplicaId>,
    },
}

impl Note {
    /// Up to where it says that entries are committed, exclusive, if it says so.
    #[must_use]
    pub const fn commit(&self) -> Option<u64> {
        match self {
            Self::HighWatermark { to } | Self::SnapshotLoaded { end_offset: to } => Some(*to),
            _ => None,
        }
    }

    /// The role that it says was taken on, if it says so.
    #[must_use]
    pub const fn role_change(&self) -> Option<RoleChange> {
        match *self {
            Self::Became { from, to, epoch, .. } => Some(RoleChange { from, to, epoch }),
            _ => None,
        }
    }

    /// What it is about, and how telling it is.
    #[must_use]
    pub const fn summary(&self) -> NoteSummary {
        let (theme, weight) = match self {
            Self::Became { .. } => (NoteCategory::Role, 9),
            Self::ShutdownEnded { .. } => (NoteCategory::Other, 9),
            Self::Lost { .. } => (NoteCategory::Other, 8),
            Self::Granted { .. } | Self::VotedAgain { .. } => (NoteCategory::Vote, 7),
            Self::Refused { .. } => (NoteCategory::VoteRefused, 7),
            Self::SuccessorWait { .. } => (NoteCategory::Other, 7),
            Self::Truncated { .. } => (NoteCategory::Cut, 7),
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
            Self::AppendTaken { .. } => (NoteCategory::Taken, 5),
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
        NoteSummary { theme, weight }
    }
}
