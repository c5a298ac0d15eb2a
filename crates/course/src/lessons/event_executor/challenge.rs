//! The final [challenge](ChallengeSpec) of the lesson “How can an event executor replace Kafka’s poll loop?”
//!
//! The KRaft leader has crashed, and the followers' fetch timeouts are ten seconds away. The student must get a leader
//! elected by running timeouts early. It takes both, because a follower rejects pre-votes until its own has run.

use crate::challenges::prelude::*;

pub fn design() -> Design {
    Design {
        setup: &[Wait(3_000), Crash(1), Wait(200)],
        given: vec![not(leader(ANY_NODE))],
        tools: &[Tool::Timeout],
        actions: 3,
        limit_ms: 5_000,
        turn_ms: 400,
        goal: vec![leader(ANY_NODE)],
        solution: &[ForceTimeout(2), ForceTimeout(3)],
        refers_to: "executor",
        ..on(kafka(0, |kraft| kraft.fetch_timeout_ms = 10_000))
    }
}
