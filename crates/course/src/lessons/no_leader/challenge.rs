//! The final [challenge](ChallengeSpec) of the lesson “All controllers are up. Why is there no leader?”
//!
//! All three controllers are cut off from each other, and controller 2 lacks a record. The student must elect
//! controller 3 with one change of the partition: paired with controller 2, only it can win.

use crate::challenges::prelude::*;

pub fn spec() -> ChallengeSpec {
    ChallengeSpec {
        setup: &[
            WaitMs(3_000),
            Partition(&[&[1, 3], &[2]]),
            // Controller 1, the leader, writes x = 1.
            Write(1, 1),
            WaitMs(800),
            Partition(&[&[1], &[2], &[3]]),
            WaitMs(6_000),
        ],
        // Nobody leads, and exactly two logs have the record.
        true_at_start: vec![not(leader(ANY_NODE)), Is(Copies { offset: 1, count: 2 })],
        allowed_tools: &[Tool::Partition],
        max_actions: 1,
        time_limit_ms: 20_000,
        play_after_action_ms: 5_000,
        goal: vec![leader(3)],
        // The goal takes precedence, so only the election of another controller is a failure.
        failures: vec![leader(ANY_NODE)],
        solution: &[Partition(&[&[2, 3], &[1]])],
        on_screen: "log partition",
        ..defaults_for(kraft_with_brokers(0, |_| ()))
    }
}
