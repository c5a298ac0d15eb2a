//! The final [challenge](ChallengeSpec) of the lesson “How many nodes can fail?”
//!
//! The student must crash as many followers as six nodes tolerate, and then commit a write (`Progress`). The answer is
//! two, as for five nodes.

use crate::challenges::prelude::*;

pub fn spec() -> ChallengeSpec {
    ChallengeSpec {
        setup: &[ForceTimeout(1), WaitMs(1_000)],
        allowed_tools: &[Tool::Crash, Tool::Write],
        goal: vec![Is(spare_voters_exactly(0)), Progress, not(Is(NoMajority))],
        failures: vec![Is(NoMajority), not(leader(1))],
        solution: &[Crash(5), Crash(6), Write(1, 1)],
        on_screen: "log",
        ..defaults_for(raft_with_manual_elections(6, |_| ()))
    }
}
