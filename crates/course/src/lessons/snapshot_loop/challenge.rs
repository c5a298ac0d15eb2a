//! The final [challenge](ChallengeSpec) of the lesson “Why does a follower never catch up?”
//!
//! Node 3 needs one snapshot after another. The student chooses a setting with which it catches up: no change, more
//! snapshots, or more entries kept after compaction, which works.

use crate::challenges::prelude::*;

/// Node 3 is down for nine seconds, during which the client writes twice a second.
const LAGGING_FOLLOWER: &[Step] = &[
    ForceTimeout(1),
    WaitMs(1_000),
    Crash(3),
    // The client waits up to 1.5 s for a response.
    AddClient(Writes::Set, 1_500),
    WriteEveryMs(500),
    WaitMs(9_000),
    Restart(3),
];

/// A cluster that takes a snapshot every `snapshot_interval` entries, and keeps the last `kept_entries` that it covers
/// in the log. A snapshot has 16 chunks, so it takes 16 round trips to send.
pub fn compacting_cluster(snapshot_interval: u32, kept_entries: u32) -> Run {
    production_raft(|raft| {
        (raft.snapshot_every, raft.snapshot_keep, raft.snapshot_chunks) = (snapshot_interval, kept_entries, 16);
        raft.rules.pre_vote = true;
    })
}

pub fn spec() -> ChallengeSpec {
    ChallengeSpec {
        setup: LAGGING_FOLLOWER,
        true_at_start: vec![leader(1)],
        time_limit_ms: 15_000,
        goal: vec![CaughtUp(3)],
        on_screen: "snapshot log",
        solution_setting: 2,
        ..choice_of_settings(vec![compacting_cluster(4, 1), compacting_cluster(2, 1), compacting_cluster(4, 12)])
    }
}
