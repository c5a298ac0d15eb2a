//! The final [challenge](ChallengeSpec) of the lesson “Can a controller safely restart with an empty disk?”
//!
//! A committed record survives only on controller 1, because controller 2 has lost its disk. The student must restart
//! controllers 1 and 3 without losing it, which works only if controller 1 returns first.

use crate::challenges::prelude::*;

pub fn spec() -> ChallengeSpec {
    ChallengeSpec {
        setup: &[
            WaitMs(3_000),
            Crash(3),
            // Controller 1, the leader, appends x = 7.
            Write(1, 7),
            WaitMs(1_500),
            Crash(1),
            Crash(2),
            WaitMs(200),
            RestartWiped(2),
            WaitMs(200),
        ],
        // Only one log still has the record x = 7, at offset 1.
        true_at_start: vec![Is(Copies { offset: 1, count: 1 })],
        allowed_tools: &[Tool::Restart],
        max_actions: 2,
        play_after_action_ms: 8_000,
        time_limit_ms: 30_000,
        // Controller 3 knows that this record is committed, and controller 1 is running.
        goal: vec![Is(committed_offset(3, 1)), not(Down(1))],
        solution: &[Restart(1), Restart(3)],
        on_screen: "log",
        ..defaults_for(kraft_with_brokers(0, |_| ()))
    }
}
