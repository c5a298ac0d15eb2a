//! The final [challenge](ChallengeSpec) of the lesson “How do you test a graceful shutdown?”
//!
//! The student must make the graceful shutdown of the KRaft leader, node 1, time out. It does so if the node is
//! isolated first, because it then never learns of a successor.

use crate::challenges::prelude::*;

pub fn spec() -> ChallengeSpec {
    ChallengeSpec {
        setup: &[WaitMs(3_000)],
        true_at_start: vec![leader(1)],
        allowed_tools: &[Tool::Partition, Tool::Shutdown],
        max_actions: 2,
        time_limit_ms: 20_000,
        play_after_action_ms: 1_000,
        goal: vec![TimedOut(1)],
        // Node 1 also stops after a timeout, but a goal that is reached takes precedence.
        failures: vec![Down(1)],
        solution: &[Partition(&[&[2, 3], &[1]]), ShutDown(1)],
        on_screen: "executor",
        ..defaults_for(kraft_with_brokers(0, |_| ()))
    }
}
