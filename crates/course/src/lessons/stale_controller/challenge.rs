//! The final [challenge](ChallengeSpec) of the lesson “Why does Kafka have two active controllers?”
//!
//! The student must leave only a new leader, and get the broker, node 4, to follow it. They can crash nodes, or choose
//! a setting: no change, a shorter fetch timeout, or the quorum check, which works.

use crate::challenges::prelude::*;

/// Only the broker can still reach the leader.
pub const ISOLATED_CONTROLLER: &[Step] = &[Wait(3_000), Block(1, 2), Block(1, 3)];

/// Three controllers and one broker.
pub fn controllers(check_quorum: bool, fetch_timeout_ms: u32) -> Run {
    kafka(1, |kraft| (kraft.rules.check_quorum, kraft.fetch_timeout_ms) = (check_quorum, fetch_timeout_ms))
}

pub fn design() -> Design {
    Design {
        setup: ISOLATED_CONTROLLER,
        given: vec![leader(1)],
        tools: &[Tool::Crash, Tool::Restart],
        limit_ms: 20_000,
        turn_ms: 8_000,
        goal: vec![Is(Leaders(1)), not(leader(1)), Is(committed(4, 1))],
        refers_to: "membership log",
        setting: 2,
        ..among(vec![controllers(false, 2_000), controllers(false, 1_000), controllers(true, 2_000)])
    }
}
