//! The priorities of the headline. The first of these that applies is the headline:
//!
//! 1. A safety violation.
//! 2. A stall: the cluster makes no progress.
//! 3. An election in progress.
//! 4. The [milestone](crate::milestone) with the highest [`Rank`] among the *news*, and of several the latest.
//! 5. A write that will be lost, unless another is being replicated.
//! 6. The present state: an uncommitted write, or who leads.
//!
//! The news are the milestones since the user's last move. A win ends the news before it, and so does a leader that
//! steps down, except for a lost or repeated write.
//!
//! The headline can have one more sentence, its *remark*. That is the first of these that applies:
//!
//! 1. A leader has stepped down.
//! 2. A candidate has failed to unseat the leader.
//! 3. An [essential](ReactionRank::Essential) [reaction](Reaction), then a lost disk or a pause, and then an unusual reaction.
//! 4. A write can no longer commit, or the previous leader is down, or is back.
//! 5. Any other reaction.
//! 6. The aftermath of the last move, such as what a restarted node has kept, or who knows of a commit.

use crate::milestone::{Milestone, Reaction};
use crate::raft::Rejection;

/// How much a milestone matters to the headline, from the least to the most.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Rank {
    /// This is told below the headline, but can end the answer to a question.
    CommitLearned,
    Leadership,
    CatchUp,
    SnapshotTaken,
    /// A read or a write has advanced, or has ended.
    Request,
    SnapshotTransfer,
    Configuration,
    Duplicate,
    Loss,
}

/// `None` if the milestone is never the headline by itself.
pub const fn rank(milestone: &Milestone) -> Option<Rank> {
    Some(match milestone {
        Milestone::Doomed { .. } | Milestone::Lost { .. } | Milestone::Overwritten { .. } => Rank::Loss,
        Milestone::AppliedTwice { .. } | Milestone::DuplicateSkipped { .. } => Rank::Duplicate,
        Milestone::ConfigurationInEffect { .. } | Milestone::ConfigurationCommitted { .. } => Rank::Configuration,
        Milestone::SnapshotSent { .. } | Milestone::SnapshotInstalled { .. } => Rank::SnapshotTransfer,
        Milestone::LogChanged { .. }
        | Milestone::Committed { .. }
        | Milestone::Retried(_)
        | Milestone::ReadWaits { .. }
        | Milestone::ReadConfirmed { .. }
        | Milestone::ReadAnswered { .. }
        | Milestone::ReadRefused { .. } => Rank::Request,
        Milestone::SnapshotTaken { .. } => Rank::SnapshotTaken,
        Milestone::CaughtUp { .. } | Milestone::EntriesForgotten { .. } => Rank::CatchUp,
        Milestone::Won { .. } | Milestone::SteppedDown { .. } => Rank::Leadership,
        Milestone::CommitLearned { .. } => Rank::CommitLearned,
        // The present state shows these.
        Milestone::Violated(_)
        | Milestone::PreVoteWon { .. }
        | Milestone::TooFewVotes { .. }
        | Milestone::Defeated { .. }
        | Milestone::OnMajority { .. } => return None,
    })
}

/// The rank of a milestone that concludes something, so that it can answer a question.
pub fn outcome_rank(milestone: &Milestone) -> Option<Rank> {
    let is_under_way = match milestone {
        Milestone::LogChanged { deleted, .. } => deleted.is_empty(),
        Milestone::Retried(_)
        | Milestone::ReadWaits { .. }
        | Milestone::ReadConfirmed { .. }
        | Milestone::ReadRefused { .. }
        | Milestone::ConfigurationInEffect { .. }
        | Milestone::SnapshotSent { .. } => true,
        _ => false,
    };
    if is_under_way { None } else { rank(milestone) }
}

/// How much a reaction matters to the headline's remark, from the least to the most.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ReactionRank {
    /// It is part of an ordinary election or repair.
    Background,
    Unusual,
    /// It is told even after a long headline, because nothing else would show it.
    Essential,
}

pub const fn reaction_rank(reaction: Reaction) -> ReactionRank {
    match reaction {
        Reaction::Rejected(
            Rejection::MembershipChange(_) | Rejection::Transferring { .. } | Rejection::UnfinishedTransfer { .. },
        )
        | Reaction::KnewVote { .. } => ReactionRank::Essential,
        Reaction::Rejected(
            Rejection::LeaderActive { .. }
            | Rejection::EarlierTerm { .. }
            | Rejection::LateMessage { .. }
            | Rejection::LogBehind { .. }
            | Rejection::LogMismatch
            | Rejection::DivergingLog { .. },
        )
        | Reaction::IgnoredEarlierTerm { .. }
        | Reaction::IgnoredRecords
        | Reaction::KnewEntries
        | Reaction::RepeatedVote { .. } => ReactionRank::Unusual,
        Reaction::Rejected(Rejection::AlreadyVoted { .. } | Rejection::NotLeader | Rejection::NotVoter)
        | Reaction::TimedOut { .. }
        | Reaction::FoundLeader => ReactionRank::Background,
    }
}
