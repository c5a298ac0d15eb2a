//! The final [challenge](ChallengeSpec) and the exercise of the lesson “Can the leader serve a read on its own?”
//!
//! Node 1 is isolated with the client, and answers reads without confirming that it still leads. The student must cause
//! a stale read, by committing a newer value on the other side.

use crate::challenges::prelude::*;

pub fn design() -> Design {
    Design {
        setup: &[
            ForceTimeout(1),
            Wait(1_000),
            AddClient(Writes::Set, 1_500),
            ClientWrite(1),
            Wait(2_500),
            Partition(&[&[1, CLIENT], &[2, 3]]),
        ],
        tools: &[Tool::Timeout, Tool::Write, Tool::Read],
        actions: 4,
        goal: vec![Is(SAFETY_VIOLATED)],
        is_unsafe: true,
        solution: &[ForceTimeout(2), Write(2, 2), ClientRead],
        refers_to: "machine receipts partition",
        ..on(without(manual(3, |raft| raft.rules.no_op = true), "round_for_reads"))
    }
}

/// An exercise with ReadIndex: get the client's read answered. The deposed leader cannot answer it, so the partition
/// must heal.
pub fn blocked_read() -> Design {
    Design {
        setup: &[
            ForceTimeout(1),
            Wait(1_000),
            AddClient(Writes::Set, 1_500),
            ClientWrite(1),
            Wait(2_500),
            Partition(&[&[1, CLIENT], &[2, 3]]),
            ForceTimeout(2),
            Wait(1_000),
            Write(2, 2),
            Wait(1_000),
        ],
        tools: &[Tool::Read, Tool::Partition],
        goal: vec![Returned(2)],
        solution: &[ClientRead, Heal],
        refers_to: "receipts machine",
        ..on(manual(3, |_| ()))
    }
}
