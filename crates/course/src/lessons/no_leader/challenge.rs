//! The challenge.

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
        given: vec![not(leader(0)), Is(Copies { offset: 1, count: 2 })],
        tools: &[Tool::Partition],
        actions: 1,
        limit_ms: 20_000,
        turn_ms: 5_000,
        goal: vec![leader(3)],
        failures: vec![leader(0)],
        solution: &[Partition(&[&[2, 3], &[1]])],
        refers_to: "log partition",
        ..on(kafka(0, |_| ()))
    }
}
