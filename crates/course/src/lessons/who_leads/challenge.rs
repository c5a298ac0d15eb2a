//! The challenge and the exercise.

use crate::challenges::prelude::*;

pub fn design() -> Design {
    Design {
        setup: &[Crash(2), Crash(3), Crash(4), Crash(5)],
        tools: &[Tool::Restart, Tool::Timeout],
        actions: 3,
        goal: vec![leader(4)],
        solution: &[Restart(4), Restart(2), ForceTimeout(4)],
        refers_to: "currentTerm votedFor",
        // The picture shows no logs.
        has_prefixes: false,
        ..on(manual(5, |_| ()))
    }
}

pub fn two_candidates() -> Design {
    Design {
        setup: &[ForceTimeout(1), ForceTimeout(2), Wait(1), Hold(1, 2), Hold(1, 3), Hold(2, 1), Hold(2, 3)],
        tools: &[Tool::Messages],
        goal: vec![leader(2)],
        failures: vec![leader(1)],
        solution: &[Release(2, 3)],
        refers_to: "currentTerm votedFor",
        ..on(manual(3, |_| ()))
    }
}
