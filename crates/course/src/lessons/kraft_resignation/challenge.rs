//! The final [challenge](ChallengeSpec) of the lesson “When does a KRaft leader resign?”
//!
//! Node 1 leads three controllers and two brokers. The student must make it resign with two crashes. They must hit the
//! other controllers, because only voters count in the quorum check.

use crate::challenges::prelude::*;

pub fn spec() -> ChallengeSpec {
    ChallengeSpec {
        setup: &[WaitMs(3_000)],
        true_at_start: vec![leader(1)],
        allowed_tools: &[Tool::Crash],
        max_actions: 2,
        time_limit_ms: 20_000,
        play_after_action_ms: 1_000,
        goal: vec![Is(Role { node: 1, role: Resigned })],
        failures: vec![Down(1)],
        solution: &[Crash(2), Crash(3)],
        // The state diagram.
        on_screen: "states",
        ..defaults_for(kraft_with_brokers(2, |_| ()))
    }
}
