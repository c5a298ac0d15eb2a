//! The final [challenge](ChallengeSpec) of the lesson “How do you test a graceful shutdown?”
//!
//! The student must make the graceful shutdown of the KRaft leader, node 1, time out. It does so if the node is
//! isolated first, because it then never learns of a successor.

use crate::challenges::prelude::*;

pub fn design() -> Design {
    Design {
        setup: &[Wait(3_000)],
        given: vec![leader(1)],
        tools: &[Tool::Partition, Tool::Shutdown],
        actions: 2,
        limit_ms: 20_000,
        turn_ms: 1_000,
        goal: vec![TimedOut(1)],
        failures: vec![Down(1)],
        solution: &[Partition(&[&[2, 3], &[1]]), ShutDown(1)],
        refers_to: "executor",
        ..on(kafka(0, |_| ()))
    }
}
