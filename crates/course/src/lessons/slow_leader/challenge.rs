//! The final [challenge](ChallengeSpec) of the lesson “Why is a stable cluster so slow?”
//!
//! The leader's slow disk delays every commit. The student must reach four commits within five seconds, by making
//! another node the leader.

use crate::challenges::prelude::*;

/// Node 1 leads, and its syncs take 2 s in the background. The client waits up to 10 s for a response.
pub const SLOW_LEADER: &[Step] =
    &[ForceTimeout(1), WaitMs(1_500), SetSyncTime(1, 2_000, Background), AddClient(Writes::Set, 10_000)];

pub fn spec() -> ChallengeSpec {
    ChallengeSpec {
        setup: SLOW_LEADER,
        scheduled_steps: &[WaitMs(100), WriteEveryMs(1_000)],
        allowed_tools: &[Tool::Crash, Tool::Transfer],
        max_actions: 2,
        time_limit_ms: 30_000,
        // This check counts the commits of the last five seconds.
        goal: vec![Commits(4)],
        // Node 1 transfers its leadership to node 2.
        solution: &[Transfer(1, 2)],
        on_screen: "log",
        ..defaults_for(production_raft(|_| ()))
    }
}
