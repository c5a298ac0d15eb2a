//! The final [challenge](ChallengeSpec) of the lesson “What if two nodes start elections at once?”
//!
//! Nodes 1 and 2 are candidates, and each is closer to one of the other two voters. The student must prevent the split
//! vote by acting on the messages in flight.

use crate::challenges::prelude::*;

pub fn design() -> Design {
    Design {
        setup: &[
            SetLatency(1, 3, 300),
            SetLatency(2, 4, 300),
            SetLatency(1, 4, 600),
            SetLatency(2, 3, 600),
            ForceTimeout(1),
            ForceTimeout(2),
            Wait(40),
        ],
        tools: &[Tool::Messages],
        actions: 2,
        limit_ms: 10_000,
        goal: vec![leader(ANY_NODE)],
        solution: &[DropMessage(2, 4)],
        refers_to: "<RequestVote", // `<`: only at the start.
        ..on(manual(4, |_| ()))
    }
}
