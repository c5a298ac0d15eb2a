//! The final [challenge](ChallengeSpec) of the lesson “Why does a follower never catch up?”
//!
//! Node 3 needs one snapshot after another. The student chooses a setting with which it catches up: no change, more
//! snapshots, or more entries kept after compaction, which works.

use crate::challenges::prelude::*;

/// Node 3 is down for nine seconds, during which the client writes twice a second.
pub const LAGGING: &[Step] =
    &[ForceTimeout(1), Wait(1_000), Crash(3), AddClient(Writes::Set, 1_500), WriteEvery(500), Wait(9_000), Restart(3)];

/// A cluster that takes a snapshot after `every` entries, and keeps the last `trailing` of them in its log. A snapshot
/// takes 16 round trips to send.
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
        setting: 2,
        ..among(vec![compacting(4, 1), compacting(2, 1), compacting(4, 12)])
    }
}
