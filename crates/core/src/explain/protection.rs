//! Which safety property each rule of the protocols protects.

use crate::raft::Rule;
use crate::sim::Property;

/// The safety property that a rule protects. `None` if disabling the rule affects only liveness.
#[must_use]
pub const fn protected_property(rule: Rule) -> Option<Property> {
    Some(match rule {
        Rule::OneVote | Rule::VoteOnDisk | Rule::Joint => Property::ElectionSafety,
        Rule::CheckPrev => Property::LogMatching,
        Rule::SessionsInSnapshot => Property::StateMachineSafety,
        Rule::OwnEpoch => Property::LeaderHighWatermark,
        Rule::RunOnce => Property::ExactlyOnce,
        Rule::PreVoteLease | Rule::CatchUp | Rule::TransferWhenCaughtUp => return None,
        Rule::RoundForReads
        | Rule::OwnEntryForReads
        | Rule::LeaseNeedsVotes
        | Rule::LeaseAndRestart
        | Rule::LeaseAndTerms
        | Rule::LeaseAndTransfer => Property::LinearizableReads,
        Rule::EntriesOnDisk
        | Rule::CompareLogs
        | Rule::CountOwnTerm
        | Rule::CutAtConflict
        | Rule::RefuseOldTerm
        | Rule::KeepKnown
        | Rule::ConfigFromLog
        | Rule::ConfigRollsBack
        | Rule::OneChange
        | Rule::ChangeAfterOwnEntry
        | Rule::BothMajorities
        | Rule::RemovedDoesNotCount
        | Rule::OnlyVoters => Property::LeaderCompleteness,
    })
}
