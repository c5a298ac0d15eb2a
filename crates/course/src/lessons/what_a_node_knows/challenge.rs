//! The final [challenge](ChallengeSpec) and the exercise of the lesson “What can one node know?”
//!
//! The student must commit a write while node 1 still acts as the leader, with an empty log. Isolated, it never learns
//! that the others have replaced it.

use crate::challenges::prelude::*;

pub fn design() -> Design {
    Design {
        setup: &[ForceTimeout(1), Wait(1_000)],
        given: vec![leader(1)],
        tools: &[Tool::Partition, Tool::Timeout, Tool::Write],
        actions: 4,
        goal: vec![leader(1), Is(Entries { node: 1, count: 0 }), Is(committed(ANY_NODE, 0))],
        failures: vec![not(leader(1))],
        solution: &[Partition(&[&[2, 3, 4, 5], &[1]]), ForceTimeout(3), Write(3, 1)],
        refers_to: "log",
        ..on(manual(5, |_| ()))
    }
}

/// An exercise: isolate node 3 after it has stored an entry, but before it learns that the entry is committed.
pub fn unannounced_commit() -> Design {
    Design {
        setup: &[ForceTimeout(1), Wait(1_000)],
        tools: &[Tool::Write, Tool::Partition],
        turn_ms: 600,
        goal: vec![
            Is(committed(1, 0)),
            Isolated(3),
            not(Is(committed(3, 0))),
            Is(EntryTerm { node: 3, offset: 0, term: 1 }),
        ],
        failures: vec![Is(committed(3, 0))],
        solution: &[Write(1, 1), Partition(&[&[1, 2], &[3]])],
        refers_to: "entry-1 commitIndex",
        ..on(manual(3, |raft| raft.heartbeat_ms = 10_000))
    }
}
