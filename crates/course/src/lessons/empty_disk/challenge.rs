//! The final [challenge](ChallengeSpec) of the lesson “Can a controller safely restart with an empty disk?”
//!
//! A committed record survives only on controller 1, because controller 2 has lost its disk. The student must restart
//! controllers 1 and 3 without losing it, which works only if controller 1 returns first.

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
