//! The challenge.

use crate::challenges::prelude::*;

pub fn design() -> Design {
    Design {
        setup: &[ForceTimeout(1), Wait(1_000)],
        tools: &[Tool::Crash, Tool::Write],
        goal: vec![Is(Spare(0)), Progress, not(Is(NoMajority))],
        failures: vec![Is(NoMajority), not(leader(1))],
        solution: &[Crash(5), Crash(6), Write(1, 1)],
        refers_to: "log",
        ..on(manual(6, |_| ()))
    }
}
