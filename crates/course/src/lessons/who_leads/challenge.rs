//! The final [challenge](ChallengeSpec) and the exercise of the lesson “How is a leader elected?”
//!
//! Four of five nodes are down. The student must elect node 4 with three actions: two restarts for a majority, and one
//! timeout.

use crate::challenges::prelude::*;

pub fn spec() -> ChallengeSpec {
    ChallengeSpec {
        setup: &[Crash(2), Crash(3), Crash(4), Crash(5)],
        allowed_tools: &[Tool::Restart, Tool::Timeout],
        max_actions: 3,
        goal: vec![leader(4)],
        solution: &[Restart(4), Restart(2), ForceTimeout(4)],
        on_screen: "currentTerm votedFor",
        // This challenge does not display logs, so varying them would be pointless.
        varies_log_length: false,
        ..defaults_for(raft_with_manual_elections(5, |_| ()))
    }
}

/// An exercise: the vote requests of two candidates are held. The student elects node 2 by releasing its request first.
pub fn two_candidates() -> ChallengeSpec {
    ChallengeSpec {
        // `Hold` and `Release` name a message by its sender and its receiver.
        setup: &[ForceTimeout(1), ForceTimeout(2), WaitMs(1), Hold(1, 2), Hold(1, 3), Hold(2, 1), Hold(2, 3)],
        allowed_tools: &[Tool::Messages],
        goal: vec![leader(2)],
        failures: vec![leader(1)],
        solution: &[Release(2, 3)],
        on_screen: "currentTerm votedFor",
        ..defaults_for(raft_with_manual_elections(3, |_| ()))
    }
}
