//! The final [challenge](ChallengeSpec) of the lesson “What if two of three controllers fail?”
//!
//! The student must crash three of five nodes, and then commit a record (`Progress`). Only the three controllers vote,
//! so the solution crashes one controller and both brokers (nodes 4 and 5), and then writes at node 1.

use crate::challenges::prelude::*;

pub fn spec() -> ChallengeSpec {
    ChallengeSpec {
        setup: &[WaitMs(3_000)],
        true_at_start: vec![leader(1)],
        allowed_tools: &[Tool::Crash, Tool::Write],
        play_after_action_ms: 1_000,
        // With one controller down, the other two are still a majority, but cannot tolerate another failure.
        goal: vec![Down(4), Down(5), Is(spare_voters_exactly(0)), Progress, not(Is(NoMajority))],
        failures: vec![Is(NoMajority)],
        solution: &[Crash(3), Crash(4), Crash(5), Write(1, 1)],
        on_screen: "membership log",
        ..defaults_for(kraft_with_brokers(2, |_| ()))
    }
}
