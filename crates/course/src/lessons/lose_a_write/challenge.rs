//! The final [challenge](ChallengeSpec) of the lesson “Can you lose a committed write?”
//!
//! Nodes 1 and 2 have committed x = 1. The student must elect a leader that lacks it, which is possible here because
//! disks may be erased.

use crate::challenges::prelude::*;

pub fn spec() -> ChallengeSpec {
    ChallengeSpec {
        setup: &[ForceTimeout(1), WaitMs(1_000), Crash(3), Write(1, 1), WaitMs(2_500)],
        allowed_tools: &[Tool::Crash, Tool::Restart, Tool::Wipe, Tool::Timeout],
        goal: vec![Is(SAFETY_VIOLATED)],
        allows_violation: true,
        solution: &[Crash(1), Crash(2), RestartWiped(2), Restart(3), ForceTimeout(3)],
        on_screen: "log",
        ..defaults_for(raft_with_manual_elections(3, |_| ()))
    }
}
