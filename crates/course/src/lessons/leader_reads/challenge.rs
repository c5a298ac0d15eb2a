//! The final [challenge](ChallengeSpec) and the exercise of the lesson “Can the leader serve a read on its own?”
//!
//! Node 1 is isolated with the client, and answers reads without confirming that it still leads. The student must cause
//! a stale read, by committing a newer value on the other side.

use crate::challenges::prelude::*;
use raftwerk::raft::Rule;

pub fn spec() -> ChallengeSpec {
    ChallengeSpec {
        setup: &[
            ForceTimeout(1),
            WaitMs(1_000),
            // The client waits up to 1.5 s for a response, and writes x = 1.
            AddClient(Writes::Set, 1_500),
            ClientWrite(1),
            WaitMs(2_500),
            Partition(&[&[1, CLIENT], &[2, 3]]),
        ],
        allowed_tools: &[Tool::Timeout, Tool::Write, Tool::Read],
        max_actions: 4,
        goal: vec![Is(SAFETY_VIOLATED)],
        allows_violation: true,
        // Node 2 is elected and writes x = 2. The client then reads from node 1.
        solution: &[ForceTimeout(2), Write(2, 2), ClientRead],
        // The page shows the state machines, the results of the client's requests, and the partition.
        on_screen: "machine receipts partition",
        ..defaults_for(without_rule(raft_with_manual_elections(3, |raft| raft.rules.no_op = true), Rule::RoundForReads))
    }
}

/// An exercise with ReadIndex: get the client's read answered. The deposed leader cannot answer it, so the partition
/// must heal.
pub fn blocked_read() -> ChallengeSpec {
    ChallengeSpec {
        setup: &[
            ForceTimeout(1),
            WaitMs(1_000),
            AddClient(Writes::Set, 1_500),
            ClientWrite(1),
            WaitMs(2_500),
            Partition(&[&[1, CLIENT], &[2, 3]]),
            ForceTimeout(2),
            WaitMs(1_000),
            Write(2, 2),
            WaitMs(1_000),
        ],
        allowed_tools: &[Tool::Read, Tool::Partition],
        // The read returns x = 2.
        goal: vec![Returned(2)],
        solution: &[ClientRead, Heal],
        on_screen: "receipts machine",
        ..defaults_for(raft_with_manual_elections(3, |_| ()))
    }
}
