//! The final [challenge](ChallengeSpec) of the lesson “Why does a slow disk depose a healthy leader?”
//!
//! Despite slow disks, the student must get two writes committed and keep node 1 leading for 18 seconds. They can speed
//! up the disks, or choose a setting: no change, faster heartbeats, or a longer election timeout, which works.

use crate::challenges::prelude::*;

/// Node 1 leads, each sync blocks its node for 3 s, and the client waits up to 10 s for a response.
pub const SLOW_DISKS: &[Step] = &[
    ForceTimeout(1),
    WaitMs(1_500),
    SetSyncTime(1, 3_000, Blocking),
    SetSyncTime(2, 3_000, Blocking),
    SetSyncTime(3, 3_000, Blocking),
    AddClient(Writes::Set, 10_000),
];

pub fn spec() -> ChallengeSpec {
    ChallengeSpec {
        setup: SLOW_DISKS,
        scheduled_steps: &[WaitMs(3_000), ClientWrite(1), ClientWrite(2)],
        allowed_tools: &[Tool::Durations],
        time_limit_ms: 30_000,
        play_after_action_ms: 500,
        // The leader has led for 18 s, and node 1 has committed the entry at offset 2.
        goal: vec![Steady(18), Is(committed_offset(1, 2))],
        failures: vec![not(leader(1))],
        on_screen: "log",
        solution_setting: 2,
        ..choice_of_settings(vec![
            with_election_and_heartbeat_ms(1_500, 750),
            with_election_and_heartbeat_ms(1_500, 250),
            with_election_and_heartbeat_ms(10_000, 750),
        ])
    }
}
