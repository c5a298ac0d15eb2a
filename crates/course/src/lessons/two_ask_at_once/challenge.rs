//! The final [challenge](ChallengeSpec) of the lesson “What if two nodes start elections at once?”
//!
//! Nodes 1 and 2 are candidates, and each is closer to one of the other two voters. The student must prevent the split
//! vote by acting on the messages in flight.

use crate::challenges::prelude::*;

pub fn spec() -> ChallengeSpec {
    ChallengeSpec {
        setup: &[
            // The sender, the receiver, and the latency in milliseconds.
            SetLatency(1, 3, 300),
            SetLatency(2, 4, 300),
            SetLatency(1, 4, 600),
            SetLatency(2, 3, 600),
            ForceTimeout(1),
            ForceTimeout(2),
            WaitMs(40),
        ],
        allowed_tools: &[Tool::Messages],
        max_actions: 2,
        time_limit_ms: 10_000,
        goal: vec![leader(ANY_NODE)],
        solution: &[DropMessage(2, 4)],
        // `<` means that the page must show this request only at the start.
        on_screen: "<RequestVote",
        ..defaults_for(raft_with_manual_elections(4, |_| ()))
    }
}
