//! Chooses, among the checks of an event, the one that decided it.

use crate::decision::{is_enforced, rule_name};
use crate::raft::ProtocolSettings;
use crate::raft::checks::Check;

/// Conditions that a node evaluates while it waits for a quorum. Failing one is not a rejection.
const PENDING: [&str; 11] = [
    "majority-votes",
    "majority-pre-votes",
    "majority-match",
    "majority-offset",
    "own-term",
    "own-epoch",
    "only-voters",
    "read-quorum",
    "read-after-commit",
    "transfer",
    "snapshot-progress",
];

/// The rules that best explain an event without a rejection, the most significant first.
const SIGNIFICANT: [&str; 22] = [
    "majority-votes",
    "majority-pre-votes",
    "start-election",
    "pre-vote",
    "grant-vote",
    "grant-pre-vote",
    "repeat-vote",
    "conflict",
    "truncate",
    "install-snapshot",
    "higher-term",
    "higher-epoch",
    "append",
    "commit",
    "high-watermark",
    "own-term",
    "next-index",
    "follower-commit",
    "match-index",
    "serve-fetch",
    "long-poll",
    "follow-leader",
];

/// Whether a check let the event continue. `None` for an action, a disabled rule or a quorum that is still incomplete.
pub fn verdict(protocol: &ProtocolSettings, check: &Check) -> Option<bool> {
    let is_pending = PENDING.contains(&rule_name(protocol, check.rule));
    check.passed.filter(|&passed| is_enforced(protocol, check) && (passed || !is_pending))
}

/// `rejects` says that the node sent a rejection.
pub fn deciding<'a>(protocol: &ProtocolSettings, checks: &'a [Check], rejects: bool) -> Option<&'a Check> {
    // A disabled rule can still apply in part: a KRaft candidate keeps its vote for itself.
    if rejects
        && checks.iter().all(|it| verdict(protocol, it) != Some(false))
        && let Some(disabled) = checks.iter().find(|it| it.passed == Some(false) && it.rule.switch.is_some())
    {
        return Some(disabled);
    }

    checks.iter().filter(|check| is_enforced(protocol, check)).min_by_key(|check| {
        let rank = SIGNIFICANT.iter().position(|&name| name == rule_name(protocol, check.rule));
        match verdict(protocol, check) {
            Some(false) => None,
            _ => Some((rank.unwrap_or(SIGNIFICANT.len()), check.passed.is_some())),
        }
    })
}
