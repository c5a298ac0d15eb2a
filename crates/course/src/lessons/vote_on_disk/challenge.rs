//! The final [challenge](ChallengeSpec) of the lesson “Why must a vote be persisted?”
//!
//! These nodes do not persist the votes that they grant. The student must elect a second leader in the same term, by
//! restarting a node that has voted.

use crate::challenges::prelude::*;

/// Adds two elections before the setup of each [case](crate::challenges::cases), so that every node has granted a vote.
/// After that, a node does not persist its vote for itself either, so restarting the leader is a solution too.
fn hold_earlier_elections(design: &mut Design, _case: usize) {
    design.setup = joined(&[&[ForceTimeout(3), Wait(500), ForceTimeout(2), Wait(500)], design.setup]);
}

pub fn design() -> Design {
    Design {
        setup: &[Partition(&[&[1, 2], &[3]]), ForceTimeout(1), Wait(1_000)],
        tools: &[Tool::Crash, Tool::Restart, Tool::Partition, Tool::Timeout],
        goal: vec![Is(SAFETY_VIOLATED)],
        is_unsafe: true,
        solution: &[Partition(&[&[2, 3], &[1]]), Crash(2), Restart(2), ForceTimeout(3)],
        refers_to: "votedFor",
        vary: Some(hold_earlier_elections),
        ..on(without(manual(3, |_| ()), "vote_on_disk"))
    }
}
