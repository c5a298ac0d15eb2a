//! Where a student can study a rule after a mistake.

use crate::label;
use crate::raft::checks::ProtocolRule;
use crate::raft::{Family, Variant};
use crate::report::counterexample::counterexample_link;

/// The name of the lesson that teaches a rule.
pub fn lesson(rule: &ProtocolRule) -> Option<&'static str> {
    Some(match rule.id.strip_prefix("raft-")? {
        "current-term" | "leader-term" => "voted-out-leader",
        "one-vote" => "vote-on-disk",
        "up-to-date" => "longest-log",
        "higher-term" => "two-leaders",
        "consistency" | "conflict" => "log-repair",
        "append" => "late-message",
        "follower-commit" => "why-consensus",
        "majority-votes" => "who-leads",
        "majority-match" => "write-done",
        "own-term" => "old-entry",
        _ => return None,
    })
}

/// The link to a stored run in which ignoring the rule violates safety.
pub fn counterexample(rule: &ProtocolRule) -> Option<&'static str> {
    // A counterexample is stored under the name of the setting that disables its rule (`rule.switch`). For the
    // follower's commit rule, it is stored under the name of a faulty variant of that rule.
    let rule_change =
        if rule.id == "raft-follower-commit" { Variant::CommitToLogEnd.into() } else { rule.switch?.into() };
    Some(counterexample_link(Family::Classic, rule_change)).filter(|link| !link.is_empty())
}

/// The short name of a rule.
pub fn rule_name(rule: &ProtocolRule) -> String {
    label!(&format!("assignment-rule-{}", rule.id))
}
