//! The final [challenge](ChallengeSpec) of the lesson “When does a KRaft leader resign?”
//!
//! Node 1 leads three controllers and two brokers. The student must make it resign with two crashes. They must hit the
//! other controllers, because only voters count in the quorum check.

use crate::challenges::prelude::*;

pub fn design() -> Design {
    Design {
        setup: &[Wait(3_000)],
        given: vec![leader(1)],
        tools: &[Tool::Crash],
        actions: 2,
        limit_ms: 20_000,
        turn_ms: 1_000,
        goal: vec![Is(Role { node: 1, role: Resigned })],
        failures: vec![Down(1)],
        solution: &[Crash(2), Crash(3)],
        refers_to: "states",
        ..on(kafka(2, |_| ()))
    }
}
