//! The final [challenge](ChallengeSpec) of the lesson “Is an entry stored on a majority always committed?”
//!
//! As in Figure 8, four nodes store an uncommitted entry of term 2. The student must overwrite it by electing node 5,
//! whose log ends in term 3. Node 5 has missed a term, so it needs two timeouts.

use crate::challenges::prelude::*;

pub fn spec() -> ChallengeSpec {
    ChallengeSpec {
        setup: &[Crash(5), ForceTimeout(1), WaitMs(1_500)],
        // All five logs have some entry at index 2 (offset 1). Node 5's is the one from term 3.
        true_at_start: vec![leader(1), Is(Copies { offset: 1, count: 5 })],
        allowed_tools: &[Tool::Crash, Tool::Restart, Tool::Timeout],
        max_actions: 5,
        goal: vec![Is(EntryTerm { node: 2, offset: 1, term: 3 })],
        failures: vec![not(Is(EntryTerm { node: 5, offset: 1, term: 3 }))],
        solution: &[Crash(1), Restart(5), ForceTimeout(5), ForceTimeout(5)],
        on_screen: "log",
        // Each log lists the terms of its entries, and all nodes start in term 3.
        ..defaults_for(raft_with_logs(&[&[1, 2], &[1, 2], &[1], &[1], &[1, 3]], 3))
    }
}
