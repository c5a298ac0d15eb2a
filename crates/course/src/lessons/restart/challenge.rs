//! The final [challenge](ChallengeSpec) of the lesson “Does a restart have to cause an outage?”
//!
//! The student must stop the KRaft leader so that one election replaces it within 1.2 seconds. A graceful shutdown
//! achieves that; after a crash, the followers wait for their fetch timeouts.

use crate::challenges::prelude::*;

pub fn spec() -> ChallengeSpec {
    ChallengeSpec {
        setup: &[WaitMs(3_000)],
        true_at_start: vec![leader(1)],
        allowed_tools: &[Tool::Crash, Tool::Shutdown],
        max_actions: 1,
        time_limit_ms: 15_000,
        play_after_action_ms: 5_000,
        // Exactly one election, after an outage of at most 1,200 ms.
        goal: vec![Is(Elected(1)), not(Is(leaderless_for_ms(1_201)))],
        failures: vec![Is(leaderless_for_ms(1_201))],
        solution: &[ShutDown(1)],
        ..defaults_for(kraft_with_brokers(0, |_| ()))
    }
}
