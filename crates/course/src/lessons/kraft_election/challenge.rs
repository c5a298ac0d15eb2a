//! The final [challenge](ChallengeSpec) of the lesson “How does a KRaft election work?”
//!
//! The leader has crashed, and the student must elect node 2 by forcing timeouts. Node 3 has to time out first, because
//! it rejects pre-votes until then.

use crate::challenges::prelude::*;

pub fn design() -> Design {
    Design {
        setup: &[Wait(3_000), Crash(1), Wait(500)],
        given: vec![Is(Role { node: 2, role: Follower }), Is(Role { node: 3, role: Follower })],
        tools: &[Tool::Timeout],
        actions: 2,
        limit_ms: 15_000,
        turn_ms: 1_000,
        goal: vec![leader(2)],
        failures: vec![leader(3)],
        solution: &[ForceTimeout(3), ForceTimeout(2)],
        refers_to: "states",
        ..on(with_long_timeouts())
    }
}
