//! The final [challenge](ChallengeSpec) of the lesson “Is a heartbeat just a ping?”
//!
//! The followers skip the consistency check. The student must get index 3 (offset 2) committed while only one log
//! reaches it, by electing the node with the longest log and writing to it.

use crate::challenges::prelude::*;

pub fn design() -> Design {
    Design {
        tools: &[Tool::Timeout, Tool::Write],
        actions: 2,
        goal: vec![Is(committed(ANY_NODE, 2)), Is(Copies { offset: 2, count: 1 })],
        is_unsafe: true,
        solution: &[ForceTimeout(3), Write(3, 3)],
        refers_to: "log",
        ..on(without(with_logs(&[&[1], &[1], &[1, 1]], 1), "check_prev"))
    }
}
