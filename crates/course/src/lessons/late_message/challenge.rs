//! The final [challenge](ChallengeSpec) of the lesson “What harm can a late message do?”
//!
//! These followers delete everything after the entries of each request. The student must make node 2 delete a committed
//! entry, by holding one request until the next has been committed.

use crate::challenges::prelude::*;

pub fn design() -> Design {
    Design {
        setup: &[ForceTimeout(1), Wait(1_000), Crash(3), Write(1, 1), Wait(20)],
        tools: &[Tool::Messages, Tool::Write],
        turn_ms: 1_000,
        goal: vec![Is(SAFETY_VIOLATED)],
        is_unsafe: true,
        solution: &[Hold(1, 2), Write(1, 2), Release(1, 2)],
        refers_to: "log <AppendEntries", // `<`: only at the start.
        ..on(without(
            manual(3, |raft| {
                raft.heartbeat_ms = 30_000;
                raft.off.set_pipelining(true);
            }),
            "cut_at_conflict",
        ))
    }
}
