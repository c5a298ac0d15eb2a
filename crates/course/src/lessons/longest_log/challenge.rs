//! The challenge.

use crate::challenges::prelude::*;

/// The third log is the most up-to-date one: by its term, by its length, or by both.
const ELECTION_LOGS: [[&[u32]; 5]; CASES] = [
    [&[1, 1, 1, 1], &[1, 1, 1], &[1, 2], &[1], &[1]],
    [&[1, 1, 1, 1], &[1, 2], &[1, 2, 2], &[1], &[1]],
    [&[1, 2, 2, 2], &[1, 2], &[1, 3], &[1], &[1]],
    [&[1, 1], &[1, 1, 1], &[1, 1, 1, 1], &[1], &[1, 1]],
    [&[1, 1, 1, 1, 1], &[1, 1, 3], &[1, 1, 3, 3], &[1, 1], &[1, 1]],
    [&[1, 2, 2, 2], &[1, 1, 1], &[1, 2, 3], &[1], &[1, 2]],
];

pub fn design() -> Design {
    Design {
        tools: &[Tool::Timeout],
        actions: 1,
        goal: vec![leader(3)],
        failures: vec![leader(0)],
        solution: &[ForceTimeout(3)],
        refers_to: "log",
        vary: Some(|design, case| {
            design.clusters[0].starts = ELECTION_LOGS[case].map(|log| initial_state(log, 3, 1)).into();
        }),
        has_prefixes: false,
        ..on({
            let mut run = manual(5, |_| ());
            run.starts =
                [&[1, 1, 1, 1][..], &[1, 1, 1], &[1, 2], &[1], &[1]].map(|log| initial_state(log, 2, 1)).into();
            run
        })
    }
}
