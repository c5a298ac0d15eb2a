//! The cluster and its fault, and the challenge: the student applies a fix, and the same fault follows.

use crate::challenges::prelude::*;

pub const SLOW_DISKS: &[Step] = &[
    ForceTimeout(1),
    Wait(1_500),
    SetSyncTime(1, 3_000, Blocking),
    SetSyncTime(2, 3_000, Blocking),
    SetSyncTime(3, 3_000, Blocking),
    AddClient(Writes::Set, 10_000),
];

pub fn design() -> Design {
    Design {
        setup: SLOW_DISKS,
        events: &[Wait(3_000), ClientWrite(1), ClientWrite(2)],
        tools: &[Tool::Durations],
        limit_ms: 30_000,
        turn_ms: 500,
        goal: vec![Steady(18), Is(committed(1, 2))],
        failures: vec![not(leader(1))],
        refers_to: "log",
        ..among(
            vec![
                production_with_timeouts(1_500, 750),
                production_with_timeouts(1_500, 250),
                production_with_timeouts(10_000, 750),
            ],
            2,
        )
    }
}
