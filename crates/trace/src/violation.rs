//! The results of checking an imported log. A [`Violation`] is a proven breach of a Raft rule. A [`Hint`] is a
//! suspicious pattern that a correct node could also show.

use crate::detail::{Detail, Entry};
use crate::elections::Standing;
use crate::line::Kind;
use crate::state_checker::{Fault, FaultKind};
use raftwerk_engine::raft::{ReplicaId, ReplicaSet};
use serde::{Deserialize, Serialize};

/// A [`Fault`] with everything that the report needs to explain it.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Violation {
    pub fault: Fault,
    /// The term of the request, or else of the node.
    pub term: Option<u32>,
    /// The values that the violated rule compares, such as the last entries of a candidate and a voter.
    pub detail: Detail,
    /// The events that prove the violation, in order. The last one is the violating event.
    pub evidence: Vec<usize>,
    pub suspect: Option<Suspect>,
}

/// A cause that the evidence points to, outside the code that enforces the violated rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Suspect {
    /// The node has accepted a shorter append, and may have truncated its log.
    Truncation,
    /// The candidate has received votes for earlier terms, and may have counted them.
    EarlierGrants,
    /// This node sent a leader's request in a term that it adopted from a message, and never campaigned in.
    DeposedLeader(ReplicaId),
    /// The leader had this commit index before any follower acknowledged anything, so it may have set it as a follower.
    FollowerCommit,
    /// No message can have shortened the log, so the vote request may misstate it.
    RequestFields,
}

impl Violation {
    /// A stable name for programs.
    pub const fn code(&self) -> &'static str {
        match self.fault.wrong {
            FaultKind::VotedTwice { .. } => "two_votes",
            FaultKind::VotedForOlderLog { .. } => "vote_for_older_log",
            FaultKind::KeptVote { .. } => "vote_withheld",
            FaultKind::LedWithoutMajority { .. } => "no_majority",
            FaultKind::SecondLeader { .. } => "two_leaders",
            FaultKind::TermFell { .. } => "term_decreased",
            FaultKind::IgnoredTerm { .. } => "higher_term_ignored",
            FaultKind::ObeyedOldLeader { .. } => "stale_term_accepted",
            FaultKind::TookWithoutMatch { .. } => "accepted_without_match",
            FaultKind::CutLog { .. } | FaultKind::ForgotLog { .. } => "lost_entries",
            FaultKind::CommittedTooFar { .. } => "commit_beyond_match",
            FaultKind::CommittedOldTerm { .. } => "commit_old_term",
            FaultKind::CommittedWithoutMajority { .. } => "commit_without_majority",
            FaultKind::CommittedOther { .. } => "committed_entry_replaced",
            FaultKind::ForgotTerm { .. } => "lost_term",
            FaultKind::ForgotVote { .. } => "lost_vote",
            FaultKind::AppliedOutOfOrder { .. } => "applied_out_of_order",
            FaultKind::AppliedTooEarly { .. } => "applied_uncommitted",
        }
    }

    /// The log index that it concerns.
    pub const fn index(&self) -> Option<u64> {
        match (&self.detail, self.fault.wrong) {
            (Detail::LastEntries { voter: entry, .. } | Detail::Rejected(entry), _) => Some(entry.index),
            (
                _,
                FaultKind::TookWithoutMatch { index }
                | FaultKind::CutLog { from: index, .. }
                | FaultKind::ForgotLog { from: index, .. }
                | FaultKind::CommittedTooFar { index, .. }
                | FaultKind::CommittedOldTerm { index }
                | FaultKind::CommittedWithoutMajority { index, .. }
                | FaultKind::CommittedOther { index }
                | FaultKind::AppliedOutOfOrder { index, .. }
                | FaultKind::AppliedTooEarly { index, .. },
            ) => Some(index),
            _ => None,
        }
    }
}

/// A pattern that may explain why a test makes no progress.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub enum Stall {
    /// The node rejects append requests until the end of the run. `previous_index` is that of the last one.
    Refusals { term: u32, leader: ReplicaId, count: u32, previous_index: Option<u64> },
    /// The node rejects vote requests in this many terms, and its election timer never expires.
    NeverCampaigns { terms: u32 },
    /// The leader sends a reachable follower nothing, until that follower starts an election. `count` leaders did so.
    /// `is_waiting` means that the leader's last request was still unanswered.
    SilentLeader { term: u32, follower: ReplicaId, count: u32, is_waiting: bool },
    /// A majority has acknowledged an entry of the leader's term, but its commit index stays lower.
    CommitStalls { term: u32, index: u64, commit: u64 },
    /// A majority answers vote requests in this many terms, but no node sends an append. With `has_won`, a majority has
    /// even granted its votes.
    NoLeader { terms: u32, has_won: bool },
    /// A handler never returns.
    BlockedHandler(Kind),
    /// No heartbeat of the run is accepted, even where the logs match.
    RejectedHeartbeats,
    /// The node rejects a request that passes the consistency check, and whose entry at this index conflicts.
    RejectedConflict { index: u64 },
    /// Until the end of the run, the node hears no leader, grants no vote and starts no election.
    NoElection { idle_us: u64 },
    /// In `terms` terms, the node votes for nobody and rejects an up-to-date candidate. The other fields describe the
    /// last rejection: `offered` is the candidate's last entry, and `own` is the voter's.
    StrictVoter { term: u32, terms: u32, candidate: ReplicaId, offered: Entry, own: Entry },
    /// A server without a leader keeps rejecting a candidate.
    RejectedCandidate { candidate: ReplicaId, count: u32 },
    /// The node rejects a request that matches its log. That is right only if the request was stale, which cannot be
    /// checked because the term was left unset.
    RejectedWithoutTerm,
    /// The leader logs nothing while this node keeps campaigning, and is then heard from again.
    UnheardLeader { candidate: ReplicaId },
    /// The node has no leader, while the election table shows no outage.
    Leaderless,
}

impl Stall {
    /// Whether it is a departure from Figure 2 that cannot explain a failure.
    pub const fn is_harmless(self) -> bool {
        matches!(self, Self::RejectedHeartbeats | Self::RejectedConflict { .. })
    }
}

/// An occurrence of a suspicious pattern on one node.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct Hint {
    pub node: ReplicaId,
    /// The first and the last event of the pattern.
    pub events: [usize; 2],
    pub stall: Stall,
}

impl Hint {
    /// `None` unless the hint is about a time without a leader.
    #[must_use]
    pub fn standing(&self) -> Option<Standing> {
        match self.stall {
            Stall::Leaderless => Some(Standing::OwnView),
            Stall::UnheardLeader { candidate } => {
                Some(Standing::Open { leaderless: ReplicaSet::only(candidate), others: ReplicaSet::only(self.node) })
            }
            _ => None,
        }
    }
}
