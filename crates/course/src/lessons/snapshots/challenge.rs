//! The final [challenge](ChallengeSpec) and the exercise of the lesson “When does a leader send a snapshot?”
//!
//! Node 3 is down, and has missed two entries. The student must make it catch up by InstallSnapshot, so the leader has
//! to take a snapshot before node 3 restarts.

use crate::challenges::prelude::*;

pub fn spec() -> ChallengeSpec {
    ChallengeSpec {
        setup: &[
            ForceTimeout(1),
            WaitMs(1_000),
            // Node 1 appends x = 1.
            Write(1, 1),
            WaitMs(500),
            Crash(3),
            Write(1, 2),
            Write(1, 3),
            WaitMs(3_000),
        ],
        allowed_tools: &[Tool::Restart, Tool::Snapshot],
        max_actions: 2,
        goal: vec![HasSnapshot(3), Is(Value { node: 3, x: 3 })],
        // Node 3 has received index 2 (offset 1) as an ordinary entry.
        failures: vec![Is(EntryTerm { node: 3, offset: 1, term: 1 })],
        solution: &[TakeSnapshot(1), Restart(3)],
        // The page must show the logs and the state machines, and at the end (`>`) also the snapshot.
        on_screen: "log machine >snapshot",
        ..defaults_for(raft_with_manual_elections(3, |_| ()))
    }
}

/// An exercise: take a snapshot on an isolated leader, and see that its two uncommitted entries stay in the log.
pub fn uncommitted_tail() -> ChallengeSpec {
    ChallengeSpec {
        setup: &[
            ForceTimeout(1),
            WaitMs(1_000),
            Write(1, 1),
            Write(1, 2),
            Write(1, 3),
            WaitMs(2_500),
            Partition(&[&[2, 3], &[1]]),
            Write(1, 4),
            Write(1, 5),
            WaitMs(500),
        ],
        allowed_tools: &[Tool::Snapshot],
        goal: vec![HasSnapshot(1)],
        solution: &[TakeSnapshot(1)],
        on_screen: "log machine snapshot",
        ..defaults_for(raft_with_manual_elections(3, |_| ()))
    }
}
