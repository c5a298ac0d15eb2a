//! The challenge.

use crate::challenges::prelude::*;

pub fn design() -> Design {
    Design {
        setup: &[
            ForceTimeout(3),
            Wait(1_000),
            Block(3, 1),
            Block(3, 5),
            Write(3, 1),
            Wait(500),
            Crash(3),
            Block(2, 4),
            Block(2, 5),
        ],
        tools: &[Tool::Timeout],
        actions: 1,
        goal: vec![leader(0)],
        solution: &[ForceTimeout(4)],
        refers_to: "log",
        ..on(manual(5, |_| ()))
    }
}
