//! The final [challenge](ChallengeSpec) of the lesson “Why does a rejoining node disrupt a healthy leader?”
//!
//! PreVote is enabled, and the student must start term 2 by isolating one node. It has to be the leader, because
//! followers that still hear from it reject pre-votes.

use crate::challenges::prelude::*;

pub fn spec() -> ChallengeSpec {
    ChallengeSpec {
        setup: &[ForceTimeout(1), WaitMs(1_500)],
        true_at_start: vec![leader(1)],
        allowed_tools: &[Tool::Partition],
        max_actions: 1,
        time_limit_ms: 20_000,
        play_after_action_ms: 5_000,
        goal: vec![Is(Term { node: ANY_NODE, from: 2 })],
        solution: &[Partition(&[&[2, 3], &[1]])],
        ..defaults_for(raft_with_timeouts(3, |raft| raft.rules.pre_vote = true))
    }
}
