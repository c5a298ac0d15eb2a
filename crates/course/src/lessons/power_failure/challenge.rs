//! The final [challenge](ChallengeSpec) of the lesson “How can a power failure lose acknowledged writes?”
//!
//! Node 1 will write x = 7, and then all nodes will lose power. The student must make the write survive the next
//! election. With a sync interval of 0, a node syncs before it acknowledges.

use crate::challenges::prelude::*;

/// Node 1 leads, and each node syncs its disk only every two minutes.
pub const RARE_SYNCS: &[Step] = &[
    ForceTimeout(1),
    Wait(1_500),
    SetSyncInterval(1, 120_000),
    SetSyncInterval(2, 120_000),
    SetSyncInterval(3, 120_000),
];

pub fn design() -> Design {
    Design {
        setup: RARE_SYNCS,
        events: &[
            Wait(4_000),
            Write(1, 7),
            Wait(1_000),
            Crash(1),
            Crash(2),
            Crash(3),
            Wait(500),
            Restart(1),
            Restart(2),
            Restart(3),
        ],
        tools: &[Tool::SyncInterval],
        limit_ms: 15_000,
        turn_ms: 500,
        goal: vec![Is(Elected(1)), Is(Value { node: ANY_NODE, x: 7 })],
        solution: &[SetSyncInterval(1, 0), SetSyncInterval(2, 0), SetSyncInterval(3, 0)],
        refers_to: "log",
        ..on(production(|_| ()))
    }
}
