//! The final [challenge](ChallengeSpec) of the lesson “Can there be two leaders?”
//!
//! The student must make three of five nodes act as leader at once, by isolating each leader before electing the next.

use crate::challenges::prelude::*;

pub fn spec() -> ChallengeSpec {
    ChallengeSpec {
        setup: &[ForceTimeout(1), WaitMs(1_000)],
        allowed_tools: &[Tool::Partition, Tool::Timeout],
        max_actions: 6,
        goal: vec![Is(Leaders(3))],
        solution: &[
            Partition(&[&[2, 3, 4, 5], &[1]]),
            ForceTimeout(2),
            Partition(&[&[3, 4, 5], &[1], &[2]]),
            ForceTimeout(3),
        ],
        // The page must show the nodes' logs.
        on_screen: "log",
        ..defaults_for(raft_with_manual_elections(5, |_| ()))
    }
}
