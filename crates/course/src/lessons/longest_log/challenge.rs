//! The final [challenge](ChallengeSpec) of the lesson “Does the longest log win?”
//!
//! The student may force one timeout, and must elect the node with the most up-to-date log. The election of any other
//! node is a failure.

use crate::challenges::prelude::*;

/// The five logs of each [case](crate::challenges::cases) of the challenge, as the term of each entry. The third log is
/// always the most up-to-date: by its last term, by its length, or by both.
const ELECTION_LOGS: [[&[u32]; 5]; CASE_COUNT] = [
    [&[1, 1, 1, 1], &[1, 1, 1], &[1, 2], &[1], &[1]],
    [&[1, 1, 1, 1], &[1, 2], &[1, 2, 2], &[1], &[1]],
    [&[1, 2, 2, 2], &[1, 2], &[1, 3], &[1], &[1]],
    [&[1, 1], &[1, 1, 1], &[1, 1, 1, 1], &[1], &[1, 1]],
    [&[1, 1, 1, 1, 1], &[1, 1, 3], &[1, 1, 3, 3], &[1, 1], &[1, 1]],
    [&[1, 2, 2, 2], &[1, 1, 1], &[1, 2, 3], &[1], &[1, 2]],
];

pub fn spec() -> ChallengeSpec {
    ChallengeSpec {
        allowed_tools: &[Tool::Timeout],
        max_actions: 1,
        goal: vec![leader(3)],
        // A failure counts only if the goal is not reached.
        failures: vec![leader(ANY_NODE)],
        solution: &[ForceTimeout(3)],
        on_screen: "log",
        vary_case: Some(|spec, case| {
            // Some cases have entries of term 3, so all nodes start in that term, with index 1 committed.
            spec.clusters[0].starts = ELECTION_LOGS[case].map(|log| initial_state(log, 3, 1)).into();
        }),
        varies_log_length: false,
        ..defaults_for(raft_with_logs(&ELECTION_LOGS[0], 2))
    }
}
