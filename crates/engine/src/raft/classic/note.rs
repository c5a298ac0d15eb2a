//! Reason codes: why a server did what it did, with the numbers that decided it. No text.

use super::members::Configuration;
use super::snapshot::LogPosition;
use crate::raft::ids::{ReplicaId, ReplicaSet};
use crate::raft::projection::RoleKind;
use crate::raft::projection::{LogEnd, NoteCategory, NoteSummary, RoleChange};
use crate::raft::request::Answer;
use serde::Serialize;

/// Why a server took on a role.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Cause {
    /// It started.
    Restart,
    /// It heard of no leader for its election timeout.
    ElectionTimeout,
    /// A majority would vote for it.
    MajorityWould,
    /// A majority voted for it.
    MajorityGranted,
    /// It is alone.
    OnlyServer,
    /// A majority refused it.
    MajorityRefused,
    /// Somebody is in a later term.
    HigherTerm,
    /// The leader of its term spoke.
    LeaderSpoke,
    /// A majority was not heard for an election timeout.
    QuorumLost,
    /// The leader told it to stand.
    Told,
    /// It belongs to the cluster no more, or votes no more.
    Removed,
    /// The user set the role.
    Edited,
}

/// How a change of the members ended for whoever asked for it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum ChangeEnd {
    /// It is committed, with the entry at that index.
    Committed { index: u64 },
    /// A new voter did not catch up; nothing was appended.
    TimedOut,
    /// The leader leads no more; nothing was appended.
    NotLeader,
    /// The leader leads no more; the entry may be committed yet or never.
    Unknown,
}

/// Why a vote was refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Refusal {
    /// The candidate's term is over.
    OldTerm,
    /// It has voted for another in this term, or for itself.
    VotedFor(ReplicaId),
    /// The candidate's log is behind its own (§5.4.1).
    LogBehind,
    /// It heard from a live leader within the shortest election timeout (the lease rule).
    LeaderLives,
}

/// Why something happened.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Note {
    /// It took on a role.
    Became {
        /// What it was; `None` at the start.
        from: Option<RoleKind>,
        /// What it is.
        to: RoleKind,
        /// Its term now.
        term: u32,
        cause: Cause,
        /// The leader it knows now.
        leader: Option<ReplicaId>,
    },
    /// It answered a RequestVote with yes.
    Granted {
        to: ReplicaId,
        /// In which term.
        term: u32,
        /// Whether it only says that it would.
        pre_vote: bool,
        /// Where the candidate's log ends.
        theirs: LogEnd,
        /// Where its own ends.
        ours: LogEnd,
    },
    /// It gave a second vote in one term: the rule against it is switched off.
    VotedAgain {
        to: ReplicaId,
        /// For whom it had voted.
        before: ReplicaId,
        term: u32,
    },
    /// It answered a RequestVote with no.
    Refused {
        to: ReplicaId,
        /// Its own term.
        term: u32,
        /// Whether it was only asked whether it would.
        pre_vote: bool,
        why: Refusal,
        /// Where the candidate's log ends.
        theirs: LogEnd,
        /// Where its own ends.
        ours: LogEnd,
    },
    /// It ignored a RequestVote: a live leader was heard lately (the lease rule of CheckQuorum).
    Ignored {
        from: ReplicaId,
        /// In which term.
        term: u32,
    },
    /// It counted an answer to its campaign.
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
    Lost {
        /// In which term.
        term: u32,
    },
    /// An answer came that is of no use any more.
    Late { from: ReplicaId },
    /// An AppendEntries of an older term was refused.
    Stale {
        /// Who sent it.
        from: ReplicaId,
        term: u32,
    },
    /// Another server leads the same term: only a lost vote makes that possible.
    Rival { from: ReplicaId, term: u32 },
    /// A leader appended what a client wants.
    Took {
        /// The index of the last entry.
        index: u64,
        /// How many entries.
        count: u8,
    },
    /// A leader appended the first entry of its term.
    NoOp { index: u64 },
    /// A follower appended entries of the leader.
    Appended {
        /// How many were new.
        count: u8,
        /// Its last index now.
        last: u64,
    },
    /// A follower cut entries that contradict the leader's (§5.3), and appended the leader's.
    Overwrote {
        /// From which index on.
        from: u64,
        /// How many entries were cut.
        cut: u64,
        /// How many were appended.
        count: u8,
    },
    /// A follower had everything that was sent.
    InStep {
        /// Its last index.
        last: u64,
    },
    /// A follower refused an AppendEntries: the entry before is missing, or another (§5.3).
    Mismatch {
        /// The entry that was asked for.
        prev: LogPosition,
        /// The term that it has there; 0 if nothing.
        has: u32,
    },
    /// A leader learned up to where a follower's log agrees.
    Matched {
        by: ReplicaId,
        /// Its matchIndex now.
        index: u64,
    },
    /// A leader goes back with a follower that refused.
    Back {
        by: ReplicaId,
        /// Its nextIndex now.
        next: u64,
    },
    /// A follower refused what it had acknowledged: an old answer, or it has lost its disk.
    Contradicts {
        by: ReplicaId,
        /// Its matchIndex, which stays.
        matched: u64,
    },
    /// An answer told a leader nothing new.
    NothingNew { by: ReplicaId },
    /// The commit index moved (§5.3, §5.4.2).
    Committed {
        to: u64,
        /// Whether a leader counted a majority; otherwise it was told.
        by_counting: bool,
    },
    /// A majority has an entry of an older term, which is not committed by counting (§5.4.2).
    OlderTerm {
        index: u64,
        term: u32,
        /// The leader's term.
        current: u32,
    },
    /// A leader told the others that it leads.
    Heartbeats { told: u8 },
    /// A leader still hears a majority (CheckQuorum).
    QuorumHeard {
        /// How many, itself included.
        have: u8,
        /// How many it needs.
        need: u8,
    },
    /// The state machine was given committed entries.
    Applied {
        /// lastApplied now.
        to: u64,
    },
    /// It belongs to the cluster no more, or does not vote, and so does not campaign.
    NoVote,
    /// New voters get the log before they vote.
    CatchingUp {
        whom: ReplicaSet,
        /// What they have to reach in this round.
        goal: u64,
    },
    /// A configuration is in the log, and in force from here on.
    Members { index: u64, configuration: Configuration },
    /// Whoever asked for a change of the members hears how it ended.
    ChangeEnded { how: ChangeEnd },
    /// It took a snapshot.
    SnapshotTaken {
        /// The last entry that it stands for.
        last: u64,
        /// The last entry that is no longer in the log.
        base: u64,
    },
    /// A leader sent a chunk of its snapshot.
    ChunkSent { to: ReplicaId, last: u64, chunk: u8, chunks: u8 },
    /// A follower has some of a snapshot.
    ChunkStored { last: u64, stored: u8, chunks: u8 },
    /// A follower has everything that a snapshot stands for.
    SnapshotKnown { last: u64 },
    /// A snapshot took the place of the whole log.
    SnapshotInstalled { last: u64 },
    /// A leader begins to hand over.
    HandsOver {
        to: ReplicaId,
        /// Whether the other lacks entries.
        is_behind: bool,
    },
    /// A leader told another server to stand.
    ToldToStand { to: ReplicaId },
    /// A leader hands over no more.
    KeepsLeading { to: ReplicaId },
    /// A server passed a request on to the leader.
    PassedOn { to: ReplicaId },
    /// A server asks the leader what is committed, to answer a read.
    AsksForReadIndex { to: ReplicaId },
    /// A read waits until this leader has committed an entry of its own term.
    ReadWaits,
    /// A client was answered.
    Answered { answer: Answer },
}

impl Note {
    /// Up to where it says that entries are committed, exclusive, if it says so.
    #[must_use]
    pub const fn commit(&self) -> Option<u64> {
        match self {
            Self::Committed { to, .. } => Some(*to),
            _ => None,
        }
    }

    /// The role that it says was taken on, if it says so.
    #[must_use]
    pub const fn role_change(&self) -> Option<RoleChange> {
        match *self {
            Self::Became { from, to, term: epoch, .. } => Some(RoleChange { from, to, epoch }),
            _ => None,
        }
    }

    /// What it is about, and how telling it is.
    #[must_use]
    pub const fn summary(&self) -> NoteSummary {
        let (theme, weight) = match self {
            Self::Became { cause: Cause::Told | Cause::Edited, .. } => (NoteCategory::Request, 9),
            Self::Became { .. } => (NoteCategory::Role, 9),
            Self::Lost { .. } => (NoteCategory::Other, 8),
            Self::Granted { .. } | Self::VotedAgain { .. } => (NoteCategory::Vote, 7),
            Self::Refused { .. } => (NoteCategory::VoteRefused, 7),
            Self::Ignored { .. } => (NoteCategory::Refusal, 7),
            Self::Overwrote { .. } => (NoteCategory::Cut, 7),
            Self::Members { .. } | Self::ChangeEnded { .. } | Self::CatchingUp { .. } => (NoteCategory::Voters, 8),
            Self::HandsOver { .. } | Self::ToldToStand { .. } | Self::KeepsLeading { .. } => (NoteCategory::Request, 8),
            Self::Answered { .. } | Self::ReadWaits => (NoteCategory::Request, 8),
            Self::SnapshotTaken { .. }
            | Self::ChunkSent { .. }
            | Self::ChunkStored { .. }
            | Self::SnapshotKnown { .. }
            | Self::SnapshotInstalled { .. } => (NoteCategory::Snapshot, 7),
            Self::PassedOn { .. } | Self::AsksForReadIndex { .. } => (NoteCategory::Request, 6),
            Self::NoVote => (NoteCategory::Other, 3),
            Self::Committed { .. } => (NoteCategory::Commit, 6),
            Self::Took { .. } => (NoteCategory::Taken, 5),
            Self::Counted { .. } => (NoteCategory::Count, 5),
            Self::NoOp { .. } | Self::Appended { .. } => (NoteCategory::Log, 5),
            Self::Rival { .. } | Self::Stale { .. } | Self::Mismatch { .. } => (NoteCategory::Refusal, 4),
            Self::Back { .. } | Self::OlderTerm { .. } => (NoteCategory::Other, 4),
            Self::Matched { .. } | Self::Contradicts { .. } => (NoteCategory::Other, 3),
            Self::InStep { .. } | Self::Heartbeats { .. } => (NoteCategory::Other, 2),
            Self::Late { .. } | Self::NothingNew { .. } | Self::QuorumHeard { .. } | Self::Applied { .. } => {
                (NoteCategory::Other, 1)
            }
        };
        NoteSummary { theme, weight }
    }
}
