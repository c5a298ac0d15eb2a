//! The final [challenge](ChallengeSpec) of the lesson “Why does a rejoining node disrupt a healthy leader?”
//!
//! PreVote is enabled, and the student must start term 2 by isolating one node. It has to be the leader, because
//! followers that still hear from it reject pre-votes.

use crate::challenges::prelude::*;

pub fn design() -> Design {
    Design {
        setup: &[ForceTimeout(1), Wait(1_500)],
        given: vec![leader(1)],
        tools: &[Tool::Partition],
        actions: 1,
        limit_ms: 20_000,
        turn_ms: 5_000,
        goal: vec![Is(Term { node: ANY_NODE, from: 2 })],
        solution: &[Partition(&[&[2, 3], &[1]])],
        ..on(live(3, |raft| raft.rules.pre_vote = true))
    }
}
