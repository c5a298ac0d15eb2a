//! Picks the one rule of the protocol that best explains an event, even a routine one that makes no [`Decision`].
//!
//! A replica records each rule that it applies as a [`Check`]: either a *condition*, which passes or fails, or an
//! *action*, which has no result.

use super::{Decision, is_enforced};
use crate::raft::checks::{Check, RuleName};
use crate::raft::{ProtocolSettings, Verdict};
use crate::sim::{HandledInput, TraceEventKind};

/// Conditions that a node evaluates while it waits for a quorum. Failing one is not a rejection.
const QUORUM_CONDITIONS: [RuleName; 11] = [
    RuleName::MajorityVotes,
    RuleName::MajorityPreVotes,
    RuleName::MajorityMatch,
    RuleName::MajorityOffset,
    RuleName::OwnTerm,
    RuleName::OwnEpoch,
    RuleName::OnlyVoters,
    RuleName::ReadQuorum,
    RuleName::ReadAfterCommit,
    RuleName::Transfer,
    RuleName::SnapshotProgress,
];

/// The actions that best describe an event without a decision, the most telling first.
const ROUTINE_ACTIONS: [RuleName; 8] = [
    RuleName::StartElection,
    RuleName::PreVote,
    RuleName::HigherTerm,
    RuleName::HigherEpoch,
    RuleName::MatchIndex,
    RuleName::ServeFetch,
    RuleName::LongPoll,
    RuleName::FollowLeader,
];

/// Whether a check let the event continue. `None` for an action, a disabled rule or a quorum that is still incomplete.
pub fn verdict(protocol: &ProtocolSettings, check: &Check) -> Option<bool> {
    check
        .passed
        .filter(|&passed| is_enforced(protocol, check) && (passed || !QUORUM_CONDITIONS.contains(&check.rule.name)))
}

/// The check that settled an input. If a node stepped down and then decided about the message, the
/// second decision counts. Without a decision, this is the condition that stopped the event, or else its main action.
pub fn deciding_check(input: &HandledInput) -> Option<Check> {
    let HandledInput { after: sim, checks, .. } = input;
    if let Some(decision) = Decision::about(input) {
        return Some(decision.follow_up(sim).unwrap_or(decision).check.recorded);
    }
    let protocol = &sim.settings().protocol;
    let mut events = sim.last_step().iter();
    let has_sent_rejection = events
        .any(|event| matches!(event.kind, TraceEventKind::Sent { summary, .. } if summary.verdict == Verdict::Refused));
    let failed_check = checks.iter().find(|check| verdict(protocol, check) == Some(false));
    // A disabled rule can still apply in part. If the node sent a rejection although no enforced rule failed, look
    // among the rules that have an off switch.
    let failed_disabled_rule =
        || checks.iter().find(|check| has_sent_rejection && check.passed == Some(false) && check.rule.switch.is_some());
    // The routine actions come first, in their order, then any other action, and conditions last.
    let main_action = || {
        checks.iter().filter(|check| is_enforced(protocol, check)).min_by_key(|check| {
            let rank = ROUTINE_ACTIONS.iter().position(|&name| name == check.rule.name);
            (rank.unwrap_or(ROUTINE_ACTIONS.len()), check.passed.is_some())
        })
    };
    failed_check.or_else(failed_disabled_rule).or_else(main_action).cloned()
}
