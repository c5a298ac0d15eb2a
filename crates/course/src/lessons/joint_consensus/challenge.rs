//! The final [challenge](ChallengeSpec) of the lesson “How does joint consensus replace every node?”
//!
//! C_old,new at index 3 (offset 2) changes the voters from {1, 2, 3} to {4, 5, 6}, but four nodes are down. The student
//! must get it committed with two restarts, which takes one node of each set.

use crate::challenges::prelude::*;

pub fn spec() -> ChallengeSpec {
    ChallengeSpec {
        setup: &[
            ForceTimeout(1),
            WaitMs(1_000),
            // The leader, node 1, first adds the new nodes as learners.
            ChangeMembers(1, Learn, &[4, 5, 6]),
            WaitMs(1_500),
            Crash(2),
            Crash(3),
            Crash(5),
            Crash(6),
            ChangeMembers(1, Replace, &[4, 5, 6]),
            WaitMs(1_000),
        ],
        true_at_start: vec![Is(Copies { offset: 2, count: 2 })],
        allowed_tools: &[Tool::Restart],
        max_actions: 2,
        goal: vec![Is(committed_offset(1, 2))],
        solution: &[Restart(2), Restart(5)],
        on_screen: "entry-3 membership",
        ..defaults_for(raft_with_newcomers(6, &[4, 5, 6]))
    }
}
