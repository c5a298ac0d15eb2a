//! The challenge.

use crate::challenges::prelude::*;

pub fn design() -> Design {
    Design {
        setup: &[Wait(3_000)],
        given: vec![leader(1)],
        tools: &[Tool::Crash, Tool::Write],
        turn_ms: 1_000,
        goal: vec![Down(4), Down(5), Is(Spare(0)), Progress, not(Is(NoMajority))],
        failures: vec![Is(NoMajority)],
        solution: &[Crash(3), Crash(4), Crash(5), Write(1, 1)],
        refers_to: "membership log",
        ..on(kafka(2, |_| ()))
    }
}
