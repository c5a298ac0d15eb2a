//! The challenge.

use crate::challenges::prelude::*;

pub fn design() -> Design {
    Design {
        setup: &[Wait(3_000)],
        given: vec![leader(1)],
        tools: &[Tool::Crash, Tool::Shutdown],
        actions: 1,
        limit_ms: 15_000,
        turn_ms: 5_000,
        goal: vec![Is(Elected(1)), not(Is(Gap { from_ms: 1_201 }))],
        failures: vec![Is(Gap { from_ms: 1_201 })],
        solution: &[ShutDown(1)],
        ..on(kafka(0, |_| ()))
    }
}
