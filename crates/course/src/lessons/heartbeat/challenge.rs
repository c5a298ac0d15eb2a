//! The challenge.

use crate::challenges::prelude::*;

pub fn design() -> Design {
    Design {
        tools: &[Tool::Timeout, Tool::Write],
        actions: 2,
        goal: vec![Is(committed(0, 2)), Is(Copies { offset: 2, count: 1 })],
        is_unsafe: true,
        solution: &[ForceTimeout(3), Write(3, 3)],
        refers_to: "log",
        ..on(without(with_logs(&[&[1], &[1], &[1, 1]], 1), "check_prev"))
    }
}
