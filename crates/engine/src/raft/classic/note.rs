//! Notes: records of what a Raft node did and why, with the values that decided it.
//!
//! A node emits notes as it handles an event, and the user interface turns them into sentences. They do not affect the
//! protocol, and this module contains no display text. Section numbers refer to the extended Raft paper.

use super::entry_id::EntryId;
use super::members::Configuration;
use crate::raft::ids::{ReplicaId, ReplicaSet};
use crate::raft::projection::RoleKind;
use crate::raft::projection::{LogEnd, NoteCategory, NoteSummary, RoleChange};
use crate::raft::request::ClientResponse;
use serde::Serialize;

/// The reason for a change of a node's role, term or leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Cause {
    /// The node started or restarted.
    Restart,
    /// The election timeout elapsed.
    ElectionTimeout,
    /// A majority granted pre-votes.
    MajorityWould,
    /// A majority granted votes.
    MajorityGranted,
    /// The node's own vote is a majority.
    OnlyServer,
    /// The node received too many rejections to win.
    MajorityRefused,
    /// A message carried a higher term.
    HigherTerm,
    /// A request arrived from the leader of the current term.
    LeaderSpoke,
    /// CheckQuorum failed: the leader did not hear from a majority within an election timeout.
    QuorumLost,
    /// The node received TimeoutNow in a leadership transfer.
    Told,
    /// The leader committed a configuration in which it is not a voter.
    Removed,
    /// The user set the role.
    Edited,
}

/// The outcome of a membership change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum ChangeEnd {
    /// The change is committed, and its final configuration is at `index`.
    Committed { index: u64 },
    /// A new voter did not catch up; nothing was appended.
    TimedOut,
    /// The leader stepped down before it appended the configuration.
    NotLeader,
    /// The leader stepped down after it appended the configuration, which may or may not be committed later.
    Unknown,
}

/// The reason for rejecting a vote request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Refusal {
    /// The candidate's term is stale.
    OldTerm,
    /// The voter has already voted for another node in this term, possibly itself.
    VotedFor(ReplicaId),
    /// The candidate's log is less up-to-date than the voter's (§5.4.1).
    LogBehind,
    /// PreVote only: the voter is the leader, or has heard from one within the minimum election timeout (leader
    /// stickiness).
    LeaderLives,
}

/// An action or decision of a node, with its reason.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Note {
    /// The node changed its role, its term or its leader.
    Became {
        /// The previous role; `None` when the node starts.
        from: Option<RoleKind>,
        to: RoleKind,
        /// currentTerm after the change.
        term: u32,
        cause: Cause,
        /// The known leader after the change.
        leader: Option<ReplicaId>,
    },
    /// The node granted a vote or a pre-vote.
    Granted {
        to: ReplicaId,
        term: u32,
        pre_vote: bool,
        /// The end of the candidate's log.
        theirs: LogEnd,
        /// The end of the voter's log.
        ours: LogEnd,
    },
    /// The node granted a second vote in one term, because the rule against that is disabled.
    VotedAgain {
        to: ReplicaId,
        /// The candidate that received the first vote.
        before: ReplicaId,
        term: u32,
    },
    /// The node rejected a RequestVote or PreVote.
    Refused {
        to: ReplicaId,
        /// The voter's term.
        term: u32,
        pre_vote: bool,
        why: Refusal,
        /// The end of the candidate's log.
        theirs: LogEnd,
        /// The end of the voter's log.
        ours: LogEnd,
    },
    /// The node ignored a RequestVote because it recently heard from a leader (leader stickiness, with CheckQuorum).
    Ignored { from: ReplicaId, term: u32 },
    /// A candidate or pre-candidate counted a response.
    Counted {
        from: ReplicaId,
        granted: bool,
        pre_vote: bool,
        /// The number of votes granted, including the candidate's own if it is a voter.
        have: u8,
        /// The number of votes required.
        need: u8,
    },
    /// A candidate can no longer win and waits for its timeout.
    Lost { term: u32 },
    /// The node ignored a message that no longer applies to its term or role.
    Late { from: ReplicaId },
    /// The node rejected an AppendEntries or InstallSnapshot from an earlier term.
    Stale { from: ReplicaId, term: u32 },
    /// Another node is the leader of the same term, which violates Election Safety.
    Rival { from: ReplicaId, term: u32 },
    /// A leader appended a client's commands.
    Took {
        /// The index of the last entry.
        index: u64,
        /// The number of entries.
        count: u8,
    },
    /// A new leader appended a no-op as the first entry of its term (§8).
    NoOp { index: u64 },
    /// A follower appended the leader's entries.
    Appended {
        /// The number of new entries.
        count: u8,
        /// The follower's new last index.
        last: u64,
    },
    /// A follower truncated entries that conflict with the leader's (§5.3), and appended the leader's entries.
    Overwrote {
        /// The first conflicting index.
        from: u64,
        /// The number of truncated entries.
        cut: u64,
        /// The number of appended entries.
        count: u8,
    },
    /// A follower accepted an AppendEntries that contained no new entries.
    InStep {
        /// The follower's last index.
        last: u64,
    },
    /// A follower rejected an AppendEntries that failed the consistency check (§5.3).
    Mismatch {
        /// prevLogTerm and prevLogIndex.
        prev: EntryId,
        /// The term of the follower's entry at prevLogIndex; 0 if it has none.
        has: u32,
    },
    /// A leader updated a follower's matchIndex.
    Matched {
        by: ReplicaId,
        /// The new matchIndex.
        index: u64,
    },
    /// A leader lowered a follower's nextIndex after a rejection (backtracking).
    Back {
        by: ReplicaId,
        /// The new nextIndex.
        next: u64,
    },
    /// A leader ignored a rejection of a prevLogIndex that the follower has acknowledged. Either the rejection is older
    /// than the acknowledgement, or the follower has lost entries.
    Contradicts {
        by: ReplicaId,
        /// The follower's matchIndex, which does not change.
        matched: u64,
    },
    /// A response did not change the follower's nextIndex or matchIndex.
    NothingNew { by: ReplicaId },
    /// commitIndex advanced (§5.3, §5.4.2).
    Committed {
        to: u64,
        /// True if a leader counted replicas, and false if a follower learned the index from its leader.
        by_counting: bool,
    },
    /// A majority stores an entry from an earlier term, which the leader must not commit by counting replicas (§5.4.2).
    OlderTerm {
        index: u64,
        term: u32,
        /// The leader's term.
        current: u32,
    },
    /// A leader sent heartbeats. `told` is the number of followers that were sent one.
    Heartbeats { told: u8 },
    /// CheckQuorum passed: a leader has heard from a majority.
    QuorumHeard {
        /// The number of nodes heard from, including the leader.
        have: u8,
        /// The size of a majority.
        need: u8,
    },
    /// The node applied committed entries to its state machine.
    Applied {
        /// The new lastApplied.
        to: u64,
    },
    /// The node timed out but started no election, because it is not a voter.
    NoVote,
    /// New voters began a catch-up round (dissertation §4.2.1).
    CatchingUp {
        whom: ReplicaSet,
        /// The index that they must reach in this round.
        goal: u64,
    },
    /// A leader appended a configuration, which takes effect immediately.
    Members { index: u64, configuration: Configuration },
    /// A membership change ended.
    ChangeEnded { how: ChangeEnd },
    /// The node took a snapshot.
    SnapshotTaken {
        /// lastIncludedIndex.
        last: u64,
        /// The index of the last entry that compaction has discarded.
        base: u64,
    },
    /// A leader sent a chunk of its snapshot. Here and in the next three notes, `last` is lastIncludedIndex.
    ChunkSent { to: ReplicaId, last: u64, chunk: u8, chunks: u8 },
    /// A follower has stored some of a snapshot's chunks.
    ChunkStored { last: u64, stored: u8, chunks: u8 },
    /// A follower skipped a snapshot, because it already has the entries that the snapshot covers.
    SnapshotKnown { last: u64 },
    /// A follower replaced its whole log with a snapshot.
    SnapshotInstalled { last: u64 },
    /// A leader started a leadership transfer to the node `to`.
    HandsOver {
        to: ReplicaId,
        /// Whether the target lacks entries.
        is_behind: bool,
    },
    /// A leader sent TimeoutNow, which tells the target of its transfer to start an election.
    ToldToStand { to: ReplicaId },
    /// A leader aborted a leadership transfer.
    KeepsLeading { to: ReplicaId },
    /// A follower forwarded a leadership transfer request to the leader.
    PassedOn { to: ReplicaId },
    /// A follower sent ReadIndex to the leader, in order to serve a read.
    AsksForReadIndex { to: ReplicaId },
    /// A read is waiting until this leader has committed an entry from its own term.
    ReadWaits,
    /// The node responded to a client.
    Answered { answer: ClientResponse },
    /// A leader appended a no-op as the first entry of its term, because a request needs such an entry (§8).
    NoOpOnDemand {
        index: u64,
        /// Whether that request is a read. Otherwise it is a membership change.
        is_for_read: bool,
    },
}

impl Note {
    /// The new commitIndex, which is also an exclusive end offset, if the note reports one.
    #[must_use]
    pub const fn commit(&self) -> Option<u64> {
        match self {
            Self::Committed { to, .. } => Some(*to),
            _ => None,
        }
    }

    /// The role change that the note reports, if any.
    #[must_use]
    pub const fn role_change(&self) -> Option<RoleChange> {
        match *self {
            Self::Became { from, to, term: epoch, .. } => Some(RoleChange { from, to, epoch }),
            _ => None,
        }
    }

    /// The note's category and importance.
    #[must_use]
    pub const fn summary(&self) -> NoteSummary {
        let (category, weight) = match self {
            Self::Became { cause: Cause::Told | Cause::Edited, .. } => (NoteCategory::Request, 9),
            Self::Became { .. } => (NoteCategory::Role, 9),
            Self::Lost { .. } => (NoteCategory::Other, 8),
            Self::Granted { .. } | Self::VotedAgain { .. } => (NoteCategory::Vote, 7),
            Self::Refused { .. } => (NoteCategory::VoteRefused, 7),
            Self::Ignored { .. } => (NoteCategory::Refusal, 7),
            Self::Overwrote { .. } => (NoteCategory::Truncation, 7),
            Self::Members { .. } | Self::ChangeEnded { .. } | Self::CatchingUp { .. } => (NoteCategory::Voters, 8),
            Self::HandsOver { .. } | Self::ToldToStand { .. } | Self::KeepsLeading { .. } => (NoteCategory::Request, 8),
            Self::Answered { .. } | Self::ReadWaits => (NoteCategory::Request, 8),
            Self::NoOpOnDemand { .. } => (NoteCategory::Log, 8),
            Self::SnapshotTaken { .. }
            | Self::ChunkSent { .. }
            | Self::ChunkStored { .. }
            | Self::SnapshotKnown { .. }
            | Self::SnapshotInstalled { .. } => (NoteCategory::Snapshot, 7),
            Self::PassedOn { .. } | Self::AsksForReadIndex { .. } => (NoteCategory::Request, 6),
            Self::NoVote => (NoteCategory::Other, 3),
            Self::Committed { .. } => (NoteCategory::Commit, 6),
            Self::Took { .. } => (NoteCategory::WriteAccepted, 5),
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
        NoteSummary { category, weight }
    }
}
