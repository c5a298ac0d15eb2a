//! The final [challenge](ChallengeSpec) of the lesson “What is lost when the leader crashes?”
//!
//! Node 1 has crashed with the uncommitted entry x = 3 at index 3 (offset 2). The student must remove it from node 1's
//! log, which takes a new leader with another entry at that index.

use crate::challenges::prelude::*;

pub fn design() -> Design {
    Design {
        setup: &[
            ForceTimeout(1),
            Wait(1_000),
            Write(1, 1),
            Wait(500),
            Partition(&[&[1, 2, 3], &[4, 5]]),
            Write(1, 2),
            Wait(500),
            Partition(&[&[2, 3, 4, 5], &[1]]),
            Write(1, 3),
            Wait(200),
            Crash(1),
            Heal,
            Wait(200),
        ],
        tools: &[Tool::Restart, Tool::Timeout, Tool::Write],
        actions: 4,
        goal: vec![not(Is(EntryTerm { node: ANY_NODE, offset: 2, term: 1 }))],
        failures: vec![Is(EntryTerm { node: 2, offset: 2, term: 1 })],
        solution: &[ForceTimeout(2), Write(2, 4), Restart(1)],
        refers_to: "entry-3",
        ..on(manual(5, |_| ()))
    }
}
