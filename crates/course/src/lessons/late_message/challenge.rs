//! The final [challenge](ChallengeSpec) of the lesson “What harm can a late message do?”
//!
//! These followers delete everything after the entries of each request. The student must make node 2 delete a committed
//! entry, by holding one request until the next has been committed.

use crate::challenges::prelude::*;
use raftwerk::raft::Rule;

pub fn spec() -> ChallengeSpec {
    ChallengeSpec {
        setup: &[ForceTimeout(1), WaitMs(1_000), Crash(3), Write(1, 1), WaitMs(20)],
        allowed_tools: &[Tool::Messages, Tool::Write],
        play_after_action_ms: 1_000,
        goal: vec![Is(SAFETY_VIOLATED)],
        allows_violation: true,
        // Hold node 1's request to node 2, which carries x = 1. Write x = 2 at node 1, then release the old request.
        solution: &[Hold(1, 2), Write(1, 2), Release(1, 2)],
        // `<` means that the page must show this request only at the start.
        on_screen: "log <AppendEntries",
        ..defaults_for(without_rule(
            raft_with_manual_elections(3, |raft| {
                // No heartbeat interferes, and the leader sends the second request without waiting for a response.
                raft.heartbeat_ms = 30_000;
                raft.options.set_pipelining(true);
            }),
            Rule::CutAtConflict,
        ))
    }
}
