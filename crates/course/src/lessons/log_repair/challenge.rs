//! The final [challenge](ChallengeSpec) and the exercise of the lesson “How does a leader repair a follower’s log?”
//!
//! Node 2's entries conflict with the other logs. The student chooses a kind of backtracking and a leader, and must
//! repair the log within 12 messages. Node 3 succeeds, because its short log ends near the conflict.

use crate::challenges::prelude::*;

/// Three nodes in term 4. Each log is given as the terms of its entries, and the first entry is committed.
fn conflicting(backtracking: Backtracking) -> Run {
    let mut run = manual(3, |raft| raft.backtracking = backtracking);
    run.starts = [&[1, 4, 4, 4, 4][..], &[1, 2, 2, 2, 2], &[1, 4]].map(|log| initial_state(log, 4, 1)).into();
    run
}

pub fn design() -> Design {
    Design {
        tools: &[Tool::Timeout],
        actions: 1,
        goal: vec![Is(EntryTerm { node: 2, offset: 1, term: 4 })],
        failures: vec![Sent(12)],
        solution: &[ForceTimeout(3)],
        refers_to: "log >nextIndex", // `>`: only at the end.
        ..among([Backtracking::OneByOne, Backtracking::TermHint].map(conflicting).into())
    }
}

/// An exercise: node 1 is isolated with two uncommitted entries, and the student must make it delete them.
pub fn conflicting_entries() -> Design {
    let old_entry = |node| Is(EntryTerm { node, offset: 1, term: 1 });
    Design {
        setup: &[
            ForceTimeout(1),
            Wait(1_000),
            Write(1, 1),
            Wait(2_500),
            Partition(&[&[2, 3], &[1]]),
            Write(1, 2),
            Write(1, 3),
            Wait(500),
        ],
        tools: &[Tool::Timeout, Tool::Write, Tool::Partition],
        goal: vec![not(old_entry(1))],
        failures: vec![old_entry(2), old_entry(3)],
        solution: &[ForceTimeout(2), Write(2, 4), Heal],
        refers_to: "entry-2",
        ..on(manual(3, |_| ()))
    }
}
