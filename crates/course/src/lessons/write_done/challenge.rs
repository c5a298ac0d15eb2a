//! The final [challenge](ChallengeSpec) of the lesson “When is a write committed?”
//!
//! The student must get a write committed while only three of the five nodes store it.

use crate::challenges::prelude::*;

/// Varies the start for each [case](crate::challenges::cases) of the challenge: more or fewer than three nodes are
/// running, so the student must first crash or restart some.
fn vary_running_nodes(design: &mut Design, case: usize) {
    let (crashes, repair): (&[Step], &[Step]) = match case {
        0 => (&[], &[Crash(4), Crash(5)]),
        2 | 4 => (&[Crash(5)], &[Crash(4)]),
        3 => (&[Crash(2), Crash(3), Crash(4), Crash(5)], &[Restart(3), Restart(4)]),
        _ => (&[Crash(3), Crash(4), Crash(5)], &[Restart(3)]),
    };
    design.tools = &[Tool::Crash, Tool::Restart, Tool::Partition, Tool::Write];
    (design.setup, design.solution) = (joined(&[design.setup, crashes]), joined(&[repair, &[Write(1, 1)]]));
}

pub fn design() -> Design {
    Design {
        setup: &[ForceTimeout(1), Wait(1_000)],
        tools: &[Tool::Crash, Tool::Partition, Tool::Write],
        actions: 3,
        goal: vec![Is(committed(ANY_NODE, 0)), Is(Copies { offset: 0, count: 3 })],
        failures: vec![Is(Copies { offset: 0, count: 4 }), not(leader(1))],
        solution: &[Crash(4), Crash(5), Write(1, 1)],
        refers_to: "log",
        vary: Some(vary_running_nodes),
        ..on(manual(5, |_| ()))
    }
}
