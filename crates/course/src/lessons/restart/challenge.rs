//! The final [challenge](ChallengeSpec) of the lesson “Does a restart have to cause an outage?”
//!
//! The student must stop the KRaft leader so that one election replaces it within 1.2 seconds. A graceful shutdown
//! does; after a crash, the followers wait for their fetch timeouts.

use crate::challenges::prelude::*;

pub fn design() -> Design {
    Design {
        setup: &[Wait(3_000)],
        given: vec![leader(1)],
        tools: &[Tool::Crash, Tool::Shutdown],
        actions: 1,
        limit_ms: 15_000,
        turn_ms: 5_000,
        goal: vec![Is(Elected(1)), not(Is(leaderless_for_ms(1_201)))],
        failures: vec![Is(leaderless_for_ms(1_201))],
        solution: &[ShutDown(1)],
        ..on(kafka(0, |_| ()))
    }
}
