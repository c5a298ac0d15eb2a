//! The cluster and its fault, and the challenge: the student applies a fix, and the same fault follows.

use crate::challenges::prelude::*;

pub const LAGGING: &[Step] =
    &[ForceTimeout(1), Wait(1_000), Crash(3), AddClient(Writes::Set, 1_500), WriteEvery(500), Wait(9_000), Restart(3)];

/// Snapshots take 16 round trips to send.
pub fn compacting(every: u32, trailing: u32) -> Run {
    production(|raft| {
        (raft.snapshot_every, raft.snapshot_keep, raft.snapshot_chunks) = (every, trailing, 16);
        raft.rules.pre_vote = true;
    })
}

pub fn design() -> Design {
    Design {
        setup: LAGGING,
        given: vec![leader(1)],
        limit_ms: 15_000,
        goal: vec![CaughtUp(3)],
        refers_to: "snapshot log",
        ..among(vec![compacting(4, 1), compacting(2, 1), compacting(4, 12)], 2)
    }
}
