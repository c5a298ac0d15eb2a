//! The final [challenge](ChallengeSpec) of the lesson “When is a write committed?”
//!
//! The student must get a write committed while only three of the five nodes store it.

use crate::challenges::prelude::*;

/// Varies the start for each [case](crate::challenges::cases) of the challenge: more or fewer than three nodes are
/// running, so the student must first crash or restart some.
fn vary_running_nodes(spec: &mut ChallengeSpec, case: usize) {
    // The cases start with five, four, one or two running nodes.
    let (crashes, steps_to_three_running): (&[Step], &[Step]) = match case {
        0 => (&[], &[Crash(4), Crash(5)]),
        2 | 4 => (&[Crash(5)], &[Crash(4)]),
        3 => (&[Crash(2), Crash(3), Crash(4), Crash(5)], &[Restart(3), Restart(4)]),
        _ => (&[Crash(3), Crash(4), Crash(5)], &[Restart(3)]),
    };
    spec.allowed_tools = &[Tool::Crash, Tool::Restart, Tool::Partition, Tool::Write];
    (spec.setup, spec.solution) =
        (concat_steps(&[spec.setup, crashes]), concat_steps(&[steps_to_three_running, &[Write(1, 1)]]));
}

pub fn spec() -> ChallengeSpec {
    ChallengeSpec {
        setup: &[ForceTimeout(1), WaitMs(1_000)],
        allowed_tools: &[Tool::Crash, Tool::Partition, Tool::Write],
        max_actions: 3,
        // Offset 0 is the first entry of the log, which is the student's write.
        goal: vec![Is(committed_offset(ANY_NODE, 0)), Is(Copies { offset: 0, count: 3 })],
        failures: vec![Is(Copies { offset: 0, count: 4 }), not(leader(1))],
        // Crash nodes 4 and 5, and write x = 1 at node 1.
        solution: &[Crash(4), Crash(5), Write(1, 1)],
        on_screen: "log",
        vary_case: Some(vary_running_nodes),
        ..defaults_for(raft_with_manual_elections(5, |_| ()))
    }
}
