//! The challenge.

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
        goal: vec![leader(0)],
        solution: &[DropMessage(2, 4)],
        refers_to: "<RequestVote",
        ..on(manual(4, |_| ()))
    }
}
