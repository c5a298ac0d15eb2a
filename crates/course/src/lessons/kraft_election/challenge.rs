//! The final [challenge](ChallengeSpec) of the lesson “How does a KRaft election work?”
//!
//! The leader has crashed, and the student must elect node 2 by forcing timeouts. Node 3 has to time out first, because
//! it rejects pre-votes until then.

use crate::challenges::prelude::*;

pub fn spec() -> ChallengeSpec {
    ChallengeSpec {
        setup: &[WaitMs(3_000), Crash(1), WaitMs(500)],
        true_at_start: vec![Is(Role { node: 2, role: Follower }), Is(Role { node: 3, role: Follower })],
        allowed_tools: &[Tool::Timeout],
        max_actions: 2,
        time_limit_ms: 15_000,
        play_after_action_ms: 1_000,
        goal: vec![leader(2)],
        failures: vec![leader(3)],
        solution: &[ForceTimeout(3), ForceTimeout(2)],
        // The page shows the state diagram of the roles.
        on_screen: "states",
        ..defaults_for(kraft_with_manual_elections())
    }
}
