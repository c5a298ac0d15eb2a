//! The final [challenge](ChallengeSpec) of the lesson “How can a power failure lose acknowledged writes?”
//!
//! Node 1 will write x = 7, and then all nodes will lose power. The student must make the write survive the next
//! election. With a sync interval of 0, a node syncs before it acknowledges.

use crate::challenges::prelude::*;

/// Node 1 leads, and each node syncs its disk only every two minutes.
pub const RARE_SYNCS: &[Step] = &[
    ForceTimeout(1),
    WaitMs(1_500),
    SetSyncInterval(1, 120_000),
    SetSyncInterval(2, 120_000),
    SetSyncInterval(3, 120_000),
];

pub fn spec() -> ChallengeSpec {
    ChallengeSpec {
        setup: RARE_SYNCS,
        scheduled_steps: &[
            WaitMs(4_000),
            Write(1, 7),
            WaitMs(1_000),
            Crash(1),
            Crash(2),
            Crash(3),
            WaitMs(500),
            Restart(1),
            Restart(2),
            Restart(3),
        ],
        allowed_tools: &[Tool::SyncInterval],
        time_limit_ms: 15_000,
        play_after_action_ms: 500,
        // One election has taken place since the start, and some node has applied x = 7.
        goal: vec![Is(Elected(1)), Is(Value { node: ANY_NODE, x: 7 })],
        solution: &[SetSyncInterval(1, 0), SetSyncInterval(2, 0), SetSyncInterval(3, 0)],
        on_screen: "log",
        ..defaults_for(production_raft(|_| ()))
    }
}
