//! The final [challenge](ChallengeSpec) of the lesson “How random must election timeouts be?”
//!
//! Five nodes with a latency of 7 to 8 ms start at the same instant. The student chooses one of four ranges for the
//! election timeout, to elect a leader within two seconds. Only the short, random one does.

use crate::challenges::prelude::*;

pub fn spec() -> ChallengeSpec {
    ChallengeSpec {
        time_limit_ms: 2_000,
        goal: vec![leader(ANY_NODE)],
        // The page shows the sequence diagram.
        on_screen: "sequence",
        // The index of the correct range in the list below.
        solution_setting: 3,
        ..choice_of_settings(
            [(150, 150), (600, 600), (3_000, 6_000), (150, 300)]
                .map(|timeout_ms| raft_with_timing(5, timeout_ms, (7, 8)))
                .into(),
        )
    }
}
