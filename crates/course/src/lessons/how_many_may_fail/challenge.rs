//! The final [challenge](ChallengeSpec) of the lesson “How many nodes can fail?”
//!
//! The student must crash as many followers as six nodes tolerate, and then commit a write (`Progress`). The answer is
//! two, as for five nodes.

use crate::challenges::prelude::*;

pub fn design() -> Design {
    Design {
        setup: &[ForceTimeout(1), Wait(1_000)],
        tools: &[Tool::Crash, Tool::Write],
        goal: vec![Is(tolerates_failures(0)), Progress, not(Is(NoMajority))],
        failures: vec![Is(NoMajority), not(leader(1))],
        solution: &[Crash(5), Crash(6), Write(1, 1)],
        refers_to: "log",
        ..on(manual(6, |_| ()))
    }
}
