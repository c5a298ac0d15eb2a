//! The final [challenge](ChallengeSpec) of the lesson “How does KRaft replicate its log?”
//!
//! All nodes but the KRaft leader are paused, and a record is waiting. The student must get it committed by resuming
//! one node. It has to be a controller, because the brokers, nodes 4 and 5, do not count.

use crate::challenges::prelude::*;

pub fn spec() -> ChallengeSpec {
    ChallengeSpec {
        // Nodes 2 to 5 are paused, and then node 1 is asked to write x = 1.
        setup: &[WaitMs(3_000), Pause(3), Pause(4), Pause(5), Pause(2), Write(1, 1), WaitMs(300)],
        true_at_start: vec![leader(1)],
        allowed_tools: &[Tool::Resume],
        max_actions: 1,
        time_limit_ms: 20_000,
        play_after_action_ms: 1_000,
        // The waiting record has offset 1, after the record with which the leader began its epoch.
        goal: vec![Is(committed_offset(ANY_NODE, 1))],
        solution: &[Resume(2)],
        on_screen: "membership log",
        ..defaults_for(kraft_with_brokers(2, |_| ()))
    }
}
