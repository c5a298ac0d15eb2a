//! The final [challenge](ChallengeSpec) of the lesson “All nodes are up. Why do elections fail?”
//!
//! The leader has crashed, and some links are blocked. The student must elect a leader with one timeout. Only node 4
//! has both the committed entry and links to two other nodes.

use crate::challenges::prelude::*;

pub fn design() -> Design {
    Design {
        setup: &[
            ForceTimeout(3),
            Wait(1_000),
            Block(3, 1),
            Block(3, 5),
            Write(3, 1),
            Wait(500),
            Crash(3),
            Block(2, 4),
            Block(2, 5),
        ],
        tools: &[Tool::Timeout],
        actions: 1,
        goal: vec![leader(ANY_NODE)],
        solution: &[ForceTimeout(4)],
        refers_to: "log",
        ..on(manual(5, |_| ()))
    }
}
