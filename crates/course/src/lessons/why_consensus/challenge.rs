//! The final [challenge](ChallengeSpec) of the lesson “Why do replicas need consensus?”
//!
//! Node 3 has missed two committed entries, and the leader has crashed. The student must get node 3 to apply them, by
//! restarting it and electing node 2.

use crate::challenges::prelude::*;

pub fn design() -> Design {
    Design {
        setup: &[ForceTimeout(1), Wait(1_000), Crash(3), Write(1, 1), Write(1, 2), Wait(2_500), Crash(1)],
        tools: &[Tool::Restart, Tool::Timeout],
        actions: 2,
        goal: vec![Is(Value { node: 3, x: 2 })],
        solution: &[Restart(3), ForceTimeout(2)],
        refers_to: "log machine",
        ..on(manual(3, |raft| raft.rules.no_op = true))
    }
}
