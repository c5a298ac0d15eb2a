//! The final [challenge](ChallengeSpec) of the lesson “Why does a slow disk depose a healthy leader?”
//!
//! Despite slow disks, the student must get two writes committed and keep node 1 leading for 18 seconds. They can speed
//! up the disks, or choose a setting: no change, faster heartbeats, or a longer election timeout, which works.

use crate::challenges::prelude::*;

/// Node 1 leads, each sync blocks its node for 3 s, and the client waits up to 10 s for a response.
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
        setting: 2,
        ..among(vec![
            production_with_timeouts(1_500, 750),
            production_with_timeouts(1_500, 250),
            production_with_timeouts(10_000, 750),
        ])
    }
}
