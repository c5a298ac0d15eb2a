//! The final [challenge](ChallengeSpec) of the lesson “Why does Kafka have two active controllers?”
//!
//! The student must end up with a single, new leader, and get the broker, node 4, to follow it. They can crash nodes,
//! or choose a setting: no change, a shorter fetch timeout, or the quorum check, which works.

use crate::challenges::prelude::*;

/// Only the broker can still reach the leader.
pub const ISOLATED_CONTROLLER: &[Step] = &[WaitMs(3_000), Block(1, 2), Block(1, 3)];

/// Three controllers and one broker.
pub fn controllers(check_quorum: bool, fetch_timeout_ms: u32) -> Run {
    kraft_with_brokers(1, |kraft| (kraft.rules.check_quorum, kraft.fetch_timeout_ms) = (check_quorum, fetch_timeout_ms))
}

pub fn spec() -> ChallengeSpec {
    ChallengeSpec {
        setup: ISOLATED_CONTROLLER,
        true_at_start: vec![leader(1)],
        allowed_tools: &[Tool::Crash, Tool::Restart],
        time_limit_ms: 20_000,
        play_after_action_ms: 8_000,
        // There is exactly one leader, it is not node 1, and the broker knows that offset 1 is committed.
        goal: vec![Is(Leaders(1)), not(leader(1)), Is(committed_offset(4, 1))],
        on_screen: "membership log",
        solution_setting: 2,
        ..choice_of_settings(vec![controllers(false, 2_000), controllers(false, 1_000), controllers(true, 2_000)])
    }
}
