//! The final [challenge](ChallengeSpec) and the exercise of the lesson “How does a leader repair a follower’s log?”
//!
//! Node 2's entries conflict with the other logs. The student chooses a kind of backtracking and a leader, and must
//! repair the log within 12 messages. Node 3 succeeds, because its short log ends near the conflict.

use crate::challenges::prelude::*;

/// Three nodes in term 4. Each log is given as the terms of its entries, and the first entry is committed.
fn with_conflicting_logs(backtracking: Backtracking) -> Run {
    let mut run = raft_with_manual_elections(3, |raft| raft.backtracking = backtracking);
    run.starts = [&[1, 4, 4, 4, 4][..], &[1, 2, 2, 2, 2], &[1, 4]].map(|log| initial_state(log, 4, 1)).into();
    run
}

pub fn spec() -> ChallengeSpec {
    ChallengeSpec {
        allowed_tools: &[Tool::Timeout],
        max_actions: 1,
        goal: vec![Is(EntryTerm { node: 2, offset: 1, term: 4 })],
        failures: vec![Sent(12)],
        solution: &[ForceTimeout(3)],
        // What the page must show: the logs, and at the end (`>`) also nextIndex.
        on_screen: "log >nextIndex",
        ..choice_of_settings([Backtracking::OneByOne, Backtracking::TermHint].map(with_conflicting_logs).into())
    }
}

/// An exercise: node 1 is isolated with two uncommitted entries, and the student must make it delete them.
pub fn conflicting_entries() -> ChallengeSpec {
    let has_old_entry = |node| Is(EntryTerm { node, offset: 1, term: 1 });
    ChallengeSpec {
        setup: &[
            ForceTimeout(1),
            WaitMs(1_000),
            // `Write(node, value)` appends x = value at that node.
            Write(1, 1),
            WaitMs(2_500),
            Partition(&[&[2, 3], &[1]]),
            Write(1, 2),
            Write(1, 3),
            WaitMs(500),
        ],
        allowed_tools: &[Tool::Timeout, Tool::Write, Tool::Partition],
        goal: vec![not(has_old_entry(1))],
        failures: vec![has_old_entry(2), has_old_entry(3)],
        solution: &[ForceTimeout(2), Write(2, 4), Heal],
        // The page must show the entries at index 2, which is offset 1.
        on_screen: "entry-2",
        ..defaults_for(raft_with_manual_elections(3, |_| ()))
    }
}
