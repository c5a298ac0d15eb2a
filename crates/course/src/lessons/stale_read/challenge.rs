//! The final [challenge](ChallengeSpec) of the lesson “Why did a “consistent” read return stale data?”
//!
//! The client is about to read at a deposed leader. The student chooses a setting with which the read returns the
//! latest value, 2: no change, ReadIndex or faster heartbeats. Only ReadIndex works.

use crate::challenges::prelude::*;

/// The client is with the deposed leader, node 1. Node 2 has committed x = 2.
pub const DEPOSED: &[Step] = &[
    ForceTimeout(1),
    Wait(1_000),
    AddClient(Writes::Set, 1_500),
    ClientWrite(1),
    Wait(1_000),
    Partition(&[&[1, CLIENT], &[2, 3]]),
    ForceTimeout(2),
    Wait(1_000),
    Write(2, 2),
    Wait(1_000),
];

/// Three nodes. Unless `confirms_leadership` is set, a leader answers reads without contacting a majority.
pub fn reading(reads: Reads, confirms: bool, heartbeat_ms: u32) -> Run {
    let run = manual(3, |raft| (raft.reads, raft.rules.no_op, raft.heartbeat_ms) = (reads, true, heartbeat_ms));
    if confirms { run } else { without(run, "round_for_reads") }
}

pub fn design() -> Design {
    Design {
        setup: DEPOSED,
        events: &[Wait(200), ClientRead, Wait(2_000), Heal],
        limit_ms: 15_000,
        goal: vec![Returned(2)],
        failures: vec![Is(SAFETY_VIOLATED)],
        is_unsafe: true,
        refers_to: "machine",
        setting: 1,
        ..among(vec![
            reading(Reads::Index, false, 2_000),
            reading(Reads::Index, true, 2_000),
            reading(Reads::Index, false, 500),
        ])
    }
}
