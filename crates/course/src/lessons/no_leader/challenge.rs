//! The final [challenge](ChallengeSpec) of the lesson “All controllers are up. Why is there no leader?”
//!
//! All three controllers are cut off from each other, and controller 2 lacks a record. The student must elect
//! controller 3 with one change of the partition: paired with controller 2, only it can win.

use crate::challenges::prelude::*;

pub fn design() -> Design {
    Design {
        setup: &[
            Wait(3_000),
            Partition(&[&[1, 3], &[2]]),
            Write(1, 1),
            Wait(800),
            Partition(&[&[1], &[2], &[3]]),
            Wait(6_000),
        ],
        given: vec![not(leader(ANY_NODE)), Is(Copies { offset: 1, count: 2 })],
        tools: &[Tool::Partition],
        actions: 1,
        limit_ms: 20_000,
        turn_ms: 5_000,
        goal: vec![leader(3)],
        failures: vec![leader(ANY_NODE)],
        solution: &[Partition(&[&[2, 3], &[1]])],
        refers_to: "log partition",
        ..on(kafka(0, |_| ()))
    }
}
