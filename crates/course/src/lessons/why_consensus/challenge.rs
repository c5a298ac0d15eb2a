//! The final [challenge](ChallengeSpec) of the lesson “Why do replicas need consensus?”
//!
//! Node 3 has missed two committed entries, and the leader has crashed. The student must get node 3 to apply them, by
//! restarting it and electing node 2.

use crate::challenges::prelude::*;

pub fn spec() -> ChallengeSpec {
    ChallengeSpec {
        // Node 1 is elected, and writes x = 1 and then x = 2 while node 3 is down.
        setup: &[ForceTimeout(1), WaitMs(1_000), Crash(3), Write(1, 1), Write(1, 2), WaitMs(2_500), Crash(1)],
        allowed_tools: &[Tool::Restart, Tool::Timeout],
        max_actions: 2,
        goal: vec![Is(Value { node: 3, x: 2 })],
        solution: &[Restart(3), ForceTimeout(2)],
        // The page displays the logs and the state machines.
        on_screen: "log machine",
        // The new leader's no-op entry commits the earlier ones, so the student needs no write.
        ..defaults_for(raft_with_manual_elections(3, |raft| raft.rules.no_op = true))
    }
}
