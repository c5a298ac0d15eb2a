//! The final [challenge](ChallengeSpec) of the lesson “Can a deposed leader still commit an entry?”
//!
//! Node 1 still leads term 1, although node 2 leads term 2. The student must get node 1 to commit its entry, by
//! connecting it to node 3, which has not seen term 2.

use crate::challenges::prelude::*;

pub fn spec() -> ChallengeSpec {
    ChallengeSpec {
        setup: &[
            ForceTimeout(1),
            WaitMs(1_000),
            // The write of x = 1 at node 1 reaches only node 2, which leaves it one copy short of a majority.
            Partition(&[&[1, 2], &[3], &[4, 5]]),
            Write(1, 1),
            WaitMs(500),
            Partition(&[&[2, 4, 5], &[1], &[3]]),
            ForceTimeout(2),
            WaitMs(1_000),
        ],
        true_at_start: vec![leader(1), leader(2)],
        allowed_tools: &[Tool::Partition],
        max_actions: 2,
        // Node 1 has committed its first entry (offset 0), while both leaders are still in office.
        goal: vec![Is(committed_offset(1, 0)), leader(1), Is(Leaders(2))],
        failures: vec![not(leader(1))],
        solution: &[Partition(&[&[2, 4, 5], &[1, 3]])],
        // The page displays which nodes have the entry at index 1, and the sides of the partition.
        on_screen: "entry-1 partition",
        ..defaults_for(raft_with_manual_elections(5, |_| ()))
    }
}
