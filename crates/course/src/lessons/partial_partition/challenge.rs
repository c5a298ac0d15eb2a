//! The final [challenge](ChallengeSpec) of the lesson “How can one broken link disrupt a cluster?”
//!
//! One link to the leader, node 3, is broken. The student chooses a setting with which it leads for 15 seconds: no
//! change, faster heartbeats, PreVote or a longer election timeout. Only PreVote works.

use crate::challenges::prelude::*;

/// Node 1 cannot reach the leader, node 3, and misses a write.
pub const BROKEN_LINK_SETUP: &[Step] = &[ForceTimeout(3), WaitMs(1_500), Block(1, 3), Write(3, 1), WaitMs(300)];

pub fn spec() -> ChallengeSpec {
    ChallengeSpec {
        setup: BROKEN_LINK_SETUP,
        time_limit_ms: 16_000,
        goal: vec![Steady(15)],
        failures: vec![not(leader(3))],
        on_screen: "log",
        solution_setting: 2,
        ..choice_of_settings(vec![
            with_election_and_heartbeat_ms(1_500, 750),
            with_election_and_heartbeat_ms(1_500, 250),
            production_raft(|raft| raft.rules.pre_vote = true),
            with_election_and_heartbeat_ms(5_000, 750),
        ])
    }
}
