//! The challenge.

use crate::challenges::prelude::*;

/// Once a node has granted a vote, it does not persist its vote for itself either, so the leader can forget too.
fn hold_earlier_elections(design: &mut Design, _case: usize) {
    design.setup = joined(&[&[ForceTimeout(3), Wait(500), ForceTimeout(2), Wait(500)], design.setup]);
}

pub fn design() -> Design {
    Design {
        setup: &[Partition(&[&[1, 2], &[3]]), ForceTimeout(1), Wait(1_000)],
        tools: &[Tool::Crash, Tool::Restart, Tool::Partition, Tool::Timeout],
        goal: vec![Is(Broken)],
        is_unsafe: true,
        solution: &[Partition(&[&[2, 3], &[1]]), Crash(2), Restart(2), ForceTimeout(3)],
        refers_to: "votedFor",
        vary: Some(hold_earlier_elections),
        ..on(without(manual(3, |_| ()), "vote_on_disk"))
    }
}
