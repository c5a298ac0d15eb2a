//! The challenge.

use crate::challenges::prelude::*;

pub fn design() -> Design {
    Design {
        setup: &[
            Wait(3_000),
            Crash(3),
            Write(1, 7),
            Wait(1_500),
            Crash(1),
            Crash(2),
            Wait(200),
            RestartWiped(2),
            Wait(200),
        ],
        given: vec![Is(Copies { offset: 1, count: 1 })],
        tools: &[Tool::Restart],
        actions: 2,
        turn_ms: 8_000,
        limit_ms: 30_000,
        goal: vec![Is(committed(3, 1)), not(Down(1))],
        solution: &[Restart(1), Restart(3)],
        refers_to: "log",
        ..on(kafka(0, |_| ()))
    }
}
