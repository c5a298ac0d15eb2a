//! The final [challenge](ChallengeSpec) of the lesson “How long should the election timeout be?”
//!
//! Three nodes have a latency of 200 to 250 ms. The student chooses one of four ranges for the election timeout, to get
//! a leader that lasts three seconds. Two are shorter than a round trip, and one exceeds the time limit.

use crate::challenges::prelude::*;

pub fn spec() -> ChallengeSpec {
    ChallengeSpec {
        time_limit_ms: 10_000,
        goal: vec![Steady(3)],
        // The page shows the sequence diagram.
        on_screen: "sequence",
        // The index of the correct range in the list below.
        solution_setting: 2,
        ..choice_of_settings(
            [(150, 300), (200, 350), (2_000, 4_000), (15_000, 30_000)]
                .map(|timeout_ms| raft_with_timing(3, timeout_ms, (200, 250)))
                .into(),
        )
    }
}
