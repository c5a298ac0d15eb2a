//! The final [challenge](ChallengeSpec) of the lesson “How can an event executor replace Kafka’s poll loop?”
//!
//! The KRaft leader has crashed, and the followers' fetch timeouts are ten seconds away. The student must get a leader
//! elected by running timeouts early. Both followers must time out, because a follower rejects pre-votes until its own
//! fetch timeout has expired.

use crate::challenges::prelude::*;

pub fn spec() -> ChallengeSpec {
    ChallengeSpec {
        setup: &[WaitMs(3_000), Crash(1), WaitMs(200)],
        true_at_start: vec![not(leader(ANY_NODE))],
        allowed_tools: &[Tool::Timeout],
        max_actions: 3,
        time_limit_ms: 5_000,
        play_after_action_ms: 400,
        goal: vec![leader(ANY_NODE)],
        solution: &[ForceTimeout(2), ForceTimeout(3)],
        on_screen: "executor",
        ..defaults_for(kraft_with_brokers(0, |kraft| kraft.fetch_timeout_ms = 10_000))
    }
}
