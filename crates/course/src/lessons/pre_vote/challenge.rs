//! The challenge.

use crate::challenges::prelude::*;

pub fn design() -> Design {
    Design {
        setup: &[ForceTimeout(1), Wait(1_500)],
        given: vec![leader(1)],
        tools: &[Tool::Partition],
        actions: 1,
        limit_ms: 20_000,
        turn_ms: 5_000,
        goal: vec![Is(Term { node: 0, from: 2 })],
        solution: &[Partition(&[&[2, 3], &[1]])],
        ..on(live(3, |raft| raft.rules.pre_vote = true))
    }
}
