//! The final [challenge](ChallengeSpec) and the exercise of the lesson “What can one node know?”
//!
//! The student must commit a write while node 1 still acts as the leader, with an empty log. Isolated, it never learns
//! that the others have replaced it.

use crate::challenges::prelude::*;

pub fn spec() -> ChallengeSpec {
    ChallengeSpec {
        setup: &[ForceTimeout(1), WaitMs(1_000)],
        true_at_start: vec![leader(1)],
        allowed_tools: &[Tool::Partition, Tool::Timeout, Tool::Write],
        max_actions: 4,
        // Offsets count from 0, so offset 0 is the entry at index 1.
        goal: vec![leader(1), Is(Entries { node: 1, count: 0 }), Is(committed_offset(ANY_NODE, 0))],
        failures: vec![not(leader(1))],
        // Isolate node 1, elect node 3, and let it append x = 1.
        solution: &[Partition(&[&[2, 3, 4, 5], &[1]]), ForceTimeout(3), Write(3, 1)],
        on_screen: "log",
        ..defaults_for(raft_with_manual_elections(5, |_| ()))
    }
}

/// An exercise: isolate node 3 after it has stored an entry, but before it learns that the entry is committed.
pub fn unannounced_commit() -> ChallengeSpec {
    ChallengeSpec {
        setup: &[ForceTimeout(1), WaitMs(1_000)],
        allowed_tools: &[Tool::Write, Tool::Partition],
        play_after_action_ms: 600,
        goal: vec![
            Is(committed_offset(1, 0)),
            Isolated(3),
            not(Is(committed_offset(3, 0))),
            Is(EntryTerm { node: 3, offset: 0, term: 1 }),
        ],
        failures: vec![Is(committed_offset(3, 0))],
        solution: &[Write(1, 1), Partition(&[&[1, 2], &[3]])],
        on_screen: "entry-1 commitIndex",
        // Heartbeats are rare, because the next one would tell node 3 of the commit.
        ..defaults_for(raft_with_manual_elections(3, |raft| raft.heartbeat_ms = 10_000))
    }
}
