//! The final [challenge](ChallengeSpec) of the lesson “Why must a vote be persisted?”
//!
//! These nodes do not persist the votes that they grant. The student must elect a second leader in the same term, by
//! restarting a node that has voted.

use crate::challenges::prelude::*;
use raftwerk::raft::Rule;

/// Adds two elections before the setup of each [case](crate::challenges::cases), so that every node has granted a vote.
/// After that, a node does not persist its vote for itself either, so restarting the leader is a solution too.
fn hold_earlier_elections(spec: &mut ChallengeSpec, _case: usize) {
    spec.setup = concat_steps(&[&[ForceTimeout(3), WaitMs(500), ForceTimeout(2), WaitMs(500)], spec.setup]);
}

pub fn spec() -> ChallengeSpec {
    ChallengeSpec {
        setup: &[Partition(&[&[1, 2], &[3]]), ForceTimeout(1), WaitMs(1_000)],
        allowed_tools: &[Tool::Crash, Tool::Restart, Tool::Partition, Tool::Timeout],
        goal: vec![Is(SAFETY_VIOLATED)],
        allows_violation: true,
        solution: &[Partition(&[&[2, 3], &[1]]), Crash(2), Restart(2), ForceTimeout(3)],
        on_screen: "votedFor",
        vary_case: Some(hold_earlier_elections),
        ..defaults_for(without_rule(raft_with_manual_elections(3, |_| ()), Rule::VoteOnDisk))
    }
}
