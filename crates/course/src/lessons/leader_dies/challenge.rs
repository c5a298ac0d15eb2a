//! The final [challenge](ChallengeSpec) of the lesson “What is lost when the leader crashes?”
//!
//! Node 1 has crashed with the uncommitted entry x = 3 at index 3 (offset 2). The student must remove it from node 1's
//! log, which takes a new leader with another entry at that index.

use crate::challenges::prelude::*;

pub fn spec() -> ChallengeSpec {
    ChallengeSpec {
        setup: &[
            ForceTimeout(1),
            WaitMs(1_000),
            // Node 1 writes x = 1 to all nodes, x = 2 to a majority, and x = 3 only to its own log.
            Write(1, 1),
            WaitMs(500),
            Partition(&[&[1, 2, 3], &[4, 5]]),
            Write(1, 2),
            WaitMs(500),
            Partition(&[&[2, 3, 4, 5], &[1]]),
            Write(1, 3),
            WaitMs(200),
            Crash(1),
            Heal,
            WaitMs(200),
        ],
        allowed_tools: &[Tool::Restart, Tool::Timeout, Tool::Write],
        max_actions: 4,
        goal: vec![not(Is(EntryTerm { node: ANY_NODE, offset: 2, term: 1 }))],
        // If x = 3 reaches node 2, the entry has spread instead of being lost.
        failures: vec![Is(EntryTerm { node: 2, offset: 2, term: 1 })],
        solution: &[ForceTimeout(2), Write(2, 4), Restart(1)],
        on_screen: "entry-3",
        ..defaults_for(raft_with_manual_elections(5, |_| ()))
    }
}
