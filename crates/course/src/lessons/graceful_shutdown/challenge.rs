//! The challenge.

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
