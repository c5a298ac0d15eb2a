//! The final [challenge](ChallengeSpec) of the lesson “Why did a “consistent” read return stale data?”
//!
//! The client is about to read at a deposed leader. The student chooses a setting with which the read returns the
//! latest value, 2: no change, ReadIndex or faster heartbeats. Only ReadIndex works.

use crate::challenges::prelude::*;
use raftwerk::raft::Rule;

/// A partition leaves the client alone with the deposed leader, node 1. Node 2 has committed x = 2.
pub const DEPOSED_LEADER_SETUP: &[Step] = &[
    ForceTimeout(1),
    WaitMs(1_000),
    // The client's requests time out after 1,500 ms.
    AddClient(Writes::Set, 1_500),
    ClientWrite(1),
    WaitMs(1_000),
    Partition(&[&[1, CLIENT], &[2, 3]]),
    ForceTimeout(2),
    WaitMs(1_000),
    Write(2, 2),
    WaitMs(1_000),
];

/// Three nodes. Unless `confirms_leadership` is set, a leader answers reads without contacting a majority.
pub fn cluster(confirms_leadership: bool, heartbeat_ms: u32) -> Run {
    let run = raft_with_manual_elections(3, |raft| {
        (raft.reads, raft.rules.no_op, raft.heartbeat_ms) = (Reads::Index, true, heartbeat_ms);
    });
    if confirms_leadership { run } else { without_rule(run, Rule::RoundForReads) }
}

pub fn spec() -> ChallengeSpec {
    ChallengeSpec {
        setup: DEPOSED_LEADER_SETUP,
        scheduled_steps: &[WaitMs(200), ClientRead, WaitMs(2_000), Heal],
        time_limit_ms: 15_000,
        goal: vec![Returned(2)],
        failures: vec![Is(SAFETY_VIOLATED)],
        allows_violation: true,
        // Each node's state machine.
        on_screen: "machine",
        solution_setting: 1,
        ..choice_of_settings(vec![cluster(false, 2_000), cluster(true, 2_000), cluster(false, 500)])
    }
}
