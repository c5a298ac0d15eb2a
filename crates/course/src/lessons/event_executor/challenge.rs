//! The challenge.

use crate::challenges::prelude::*;

pub fn design() -> Design {
    Design {
        setup: &[Wait(3_000), Crash(1), Wait(200)],
        given: vec![not(leader(0))],
        tools: &[Tool::Timeout],
        actions: 3,
        limit_ms: 5_000,
        turn_ms: 400,
        goal: vec![leader(0)],
        solution: &[ForceTimeout(2), ForceTimeout(3)],
        refers_to: "executor",
        ..on(kafka(0, |kraft| kraft.fetch_timeout_ms = 10_000))
    }
}
