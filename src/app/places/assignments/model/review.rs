//! The lesson that teaches each rule of the practice problems.

use crate::raft::checks::ProtocolRule;

pub fn lesson(rule: &ProtocolRule) -> Option<&'static str> {
    Some(match rule.id.strip_prefix("raft-")? {
        "current-term" | "leader-term" => "voted-out-leader",
        "one-vote" => "vote-on-disk",
        "up-to-date" => "longest-log",
        "higher-term" => "two-leaders",
        "consistency" => "log-repair",
        "conflict" => "leader-dies",
        "append" => "late-message",
        "follower-commit" => "why-consensus",
        "majority-votes" => "who-leads",
        "majority-match" => "write-done",
        "own-term" => "old-entry",
        _ => return None,
    })
}
