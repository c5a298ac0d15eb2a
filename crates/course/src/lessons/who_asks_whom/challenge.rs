//! The final [challenge](ChallengeSpec) of the lesson “How does KRaft replicate its log?”
//!
//! All nodes but the KRaft leader are paused, and a record is waiting. The student must get it committed by resuming
//! one node. It has to be a controller, because the brokers, nodes 4 and 5, do not count.

use crate::challenges::prelude::*;

pub fn design() -> Design {
    Design {
        setup: &[Wait(3_000), Pause(3), Pause(4), Pause(5), Pause(2), Write(1, 1), Wait(300)],
        given: vec![leader(1)],
        tools: &[Tool::Resume],
        actions: 1,
        limit_ms: 20_000,
        turn_ms: 1_000,
        goal: vec![Is(committed(ANY_NODE, 1))],
        solution: &[Resume(2)],
        refers_to: "membership log",
        ..on(kafka(2, |_| ()))
    }
}
