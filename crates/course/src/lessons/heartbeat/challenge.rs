//! The final [challenge](ChallengeSpec) of the lesson “Is a heartbeat just a ping?”
//!
//! The followers skip the consistency check. The student must get index 3 (offset 2) committed while only one log
//! reaches it, by electing the node with the longest log and writing to it.

use crate::challenges::prelude::*;
use raftwerk::raft::Rule;

pub fn spec() -> ChallengeSpec {
    ChallengeSpec {
        allowed_tools: &[Tool::Timeout, Tool::Write],
        max_actions: 2,
        goal: vec![Is(committed_offset(ANY_NODE, 2)), Is(Copies { offset: 2, count: 1 })],
        allows_violation: true,
        solution: &[ForceTimeout(3), Write(3, 3)],
        on_screen: "log",
        // Each log lists the terms of its entries, and all nodes are in term 1.
        ..defaults_for(without_rule(raft_with_logs(&[&[1], &[1], &[1, 1]], 1), Rule::CheckPrev))
    }
}
