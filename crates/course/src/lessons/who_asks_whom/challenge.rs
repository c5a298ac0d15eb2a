//! The challenge.

use crate::challenges::prelude::*;

pub fn design() -> Design {
    Design {
        setup: &[Wait(3_000), Pause(3), Pause(4), Pause(5), Pause(2), Write(1, 1), Wait(300)],
        given: vec![leader(1)],
        tools: &[Tool::Resume],
        actions: 1,
        limit_ms: 20_000,
        turn_ms: 1_000,
        goal: vec![Is(committed(0, 1))],
        solution: &[Resume(2)],
        refers_to: "membership log",
        ..on(kafka(2, |_| ()))
    }
}
