//! The final [challenge](ChallengeSpec) of the lesson “What does Raft guarantee?”
//!
//! The voters do not compare logs, and node 3 lacks a committed entry. The student must violate Leader Completeness by
//! electing node 3 before it receives that entry.

use crate::challenges::prelude::*;

pub fn design() -> Design {
    Design {
        setup: &[ForceTimeout(1), Wait(1_000), Partition(&[&[1, 2], &[3]]), Write(1, 1), Wait(2_500)],
        tools: &[Tool::Partition, Tool::Timeout],
        actions: 3,
        goal: vec![Is(SAFETY_VIOLATED)],
        failures: vec![Is(Copies { offset: 0, count: 3 })],
        is_unsafe: true,
        solution: &[Partition(&[&[2, 3], &[1]]), ForceTimeout(3)],
        refers_to: "log partition",
        ..on(without(manual(3, |_| ()), "compare_logs"))
    }
}
