//! The cluster and its fault, and the challenge: the student applies a fix, and the same fault follows.

use crate::challenges::prelude::*;

pub const SLOW_LEADER: &[Step] =
    &[ForceTimeout(1), Wait(1_500), SetSyncTime(1, 2_000, Background), AddClient(Writes::Set, 10_000)];

pub fn design() -> Design {
    Design {
        setup: SLOW_LEADER,
        events: &[Wait(100), WriteEvery(1_000)],
        tools: &[Tool::Crash, Tool::Transfer],
        actions: 2,
        limit_ms: 30_000,
        goal: vec![Commits(4)],
        solution: &[Transfer(1, 2)],
        refers_to: "log",
        ..on(production(|_| ()))
    }
}
