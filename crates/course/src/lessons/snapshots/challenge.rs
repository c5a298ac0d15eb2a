//! The challenge and the exercise.

use crate::challenges::prelude::*;

pub fn design() -> Design {
    Design {
        setup: &[ForceTimeout(1), Wait(1_000), Write(1, 1), Wait(500), Crash(3), Write(1, 2), Write(1, 3), Wait(3_000)],
        tools: &[Tool::Restart, Tool::Snapshot],
        actions: 2,
        goal: vec![HasSnapshot(3), Is(Value { node: 3, x: 3 })],
        failures: vec![Is(EntryTerm { node: 3, offset: 1, term: 1 })],
        solution: &[TakeSnapshot(1), Restart(3)],
        refers_to: "log machine >snapshot",
        ..on(manual(3, |_| ()))
    }
}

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
