//! The final [challenge](ChallengeSpec) of the lesson “What does Raft guarantee?”
//!
//! The voters do not compare logs, and node 3 lacks a committed entry. The student must violate Leader Completeness by
//! electing node 3 before it receives that entry.

use crate::challenges::prelude::*;
use raftwerk::raft::Rule;

pub fn spec() -> ChallengeSpec {
    ChallengeSpec {
        // Node 1 is elected, and commits x = 1 while node 3 is cut off.
        setup: &[ForceTimeout(1), WaitMs(1_000), Partition(&[&[1, 2], &[3]]), Write(1, 1), WaitMs(2_500)],
        allowed_tools: &[Tool::Partition, Tool::Timeout],
        max_actions: 3,
        goal: vec![Is(SAFETY_VIOLATED)],
        // The entry has reached all three nodes.
        failures: vec![Is(Copies { offset: 0, count: 3 })],
        allows_violation: true,
        solution: &[Partition(&[&[2, 3], &[1]]), ForceTimeout(3)],
        on_screen: "log partition",
        ..defaults_for(without_rule(raft_with_manual_elections(3, |_| ()), Rule::CompareLogs))
    }
}
