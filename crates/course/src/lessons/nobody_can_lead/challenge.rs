//! The final [challenge](ChallengeSpec) of the lesson “All nodes are up. Why do elections fail?”
//!
//! The leader has crashed, and some links are blocked. The student must elect a leader with one timeout. Only node 4
//! has both the committed entry and links to two other nodes.

use crate::challenges::prelude::*;

pub fn spec() -> ChallengeSpec {
    ChallengeSpec {
        setup: &[
            ForceTimeout(3),
            WaitMs(1_000),
            // With its links to nodes 1 and 5 blocked, node 3 replicates x = 1 only to nodes 2 and 4.
            Block(3, 1),
            Block(3, 5),
            Write(3, 1),
            WaitMs(500),
            Crash(3),
            Block(2, 4),
            Block(2, 5),
        ],
        allowed_tools: &[Tool::Timeout],
        max_actions: 1,
        goal: vec![leader(ANY_NODE)],
        solution: &[ForceTimeout(4)],
        on_screen: "log",
        ..defaults_for(raft_with_manual_elections(5, |_| ()))
    }
}
