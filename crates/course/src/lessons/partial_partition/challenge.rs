//! The final [challenge](ChallengeSpec) of the lesson “How can one broken link disrupt a cluster?”
//!
//! One link to the leader, node 3, is broken. The student chooses a setting with which it leads for 15 seconds: no
//! change, faster heartbeats, PreVote or a longer election timeout. Only PreVote works.

use crate::challenges::prelude::*;

/// Node 1 cannot reach the leader, node 3, and misses a write.
pub const BROKEN_LINK: &[Step] = &[ForceTimeout(3), Wait(1_500), Block(1, 3), Write(3, 1), Wait(300)];

pub fn design() -> Design {
    Design {
        setup: BROKEN_LINK,
        limit_ms: 16_000,
        goal: vec![Steady(15)],
        failures: vec![not(leader(3))],
        refers_to: "log",
        setting: 2,
        ..among(vec![
            production_with_timeouts(1_500, 750),
            production_with_timeouts(1_500, 250),
            production(|raft| raft.rules.pre_vote = true),
            production_with_timeouts(5_000, 750),
        ])
    }
}
