//! The final [challenge](ChallengeSpec) and the exercise of the lesson “When does a leader send a snapshot?”
//!
//! Node 3 is down, and has missed two entries. The student must make it catch up by InstallSnapshot, so the leader has
//! to take a snapshot before node 3 restarts.

use crate::challenges::prelude::*;

pub fn design() -> Design {
    Design {
        setup: &[ForceTimeout(1), Wait(1_000), Write(1, 1), Wait(500), Crash(3), Write(1, 2), Write(1, 3), Wait(3_000)],
        tools: &[Tool::Restart, Tool::Snapshot],
        actions: 2,
        goal: vec![HasSnapshot(3), Is(Value { node: 3, x: 3 })],
        failures: vec![Is(EntryTerm { node: 3, offset: 1, term: 1 })],
        solution: &[TakeSnapshot(1), Restart(3)],
        refers_to: "log machine >snapshot", // `>`: only at the end.
        ..on(manual(3, |_| ()))
    }
}

/// An exercise: take a snapshot on an isolated leader, and see that its two uncommitted entries stay in the log.
pub fn uncommitted_tail() -> Design {
    Design {
        setup: &[
            ForceTimeout(1),
            Wait(1_000),
            Write(1, 1),
            Write(1, 2),
            Write(1, 3),
            Wait(2_500),
            Partition(&[&[2, 3], &[1]]),
            Write(1, 4),
            Write(1, 5),
            Wait(500),
        ],
        tools: &[Tool::Snapshot],
        goal: vec![HasSnapshot(1)],
        solution: &[TakeSnapshot(1)],
        refers_to: "log machine snapshot",
        ..on(manual(3, |_| ()))
    }
}
