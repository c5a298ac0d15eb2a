//! For each rule of KRaft that can be disabled, a sequence of events that violates a safety property without it.
//! `tests/engine/kraft/switches.rs` plays each sequence with and without its rule.
//!
//! The events are in the [short notation](crate::play):
//!
//! - `T1`, `K1`, `U1`: node 1 times out, crashes, or restarts. `+1000` waits for 1,000 ms.
//! - `P1` writes a record at node 1, and `P1x70` writes 70. `rm5@1` asks node 1 to remove voter 5.
//! - `1>3` delivers one message from node 1 to node 3, `*12` all between nodes 1 and 2, and `*` all messages.
//! - `x` drops all messages, `cut2` isolates node 2, and `heal` restores the network.

use raftwerk::raft::kraft::{Bootstrap, KRaftSettings, Rules, VoterSource};
use raftwerk::raft::{ProtocolSettings, ReplicaSet, Rule};
use raftwerk::sim::Property;

/// The rule, the number of nodes, how many of them are observers, the events, and the violated property.
pub type Demo = (Rule, u8, u8, &'static str, Property);

pub const DEMOS: [Demo; 6] = [
    (Rule::OneVote, 3, 0, "T1 T2 1>3 2>3 *", Property::ElectionSafety),
    (Rule::VoteOnDisk, 3, 0, "T1 1>3 K3 U3 T2 2>3 *", Property::ElectionSafety),
    (Rule::CompareLogs, 3, 0, "T1 * P1 *12 K1 T3 *23", Property::LeaderCompleteness),
    // The 70 records exceed one Fetch response, so the first responses have no record of the new epoch.
    (Rule::OwnEpoch, 3, 0, "T1 * P1x70 x K1 T3 3>2 2>3 x K3 U1 T1 *12 K1 U3 T3 *23", Property::LeaderHighWatermark),
    (Rule::OnlyVoters, 5, 2, "T1 *123 +1000 * cut2 cut3 P1 *145 K1 heal T2 *23", Property::LeaderCompleteness),
    (Rule::OneChange, 5, 0, "T1 * cut1 rm5@1 rm4@1 rm3@1 rm2@1 P1 T2 *2345", Property::LeaderCompleteness),
];

/// The settings of a demo, with its rule on or off.
pub fn settings((rule, node_count, observer_count, ..): &Demo, is_rule_on: bool) -> ProtocolSettings {
    let mut settings = ProtocolSettings::KRaft(KRaftSettings {
        // No election starts by itself.
        election_timeout_ms: 1_800_000,
        fetch_timeout_ms: 3_600_000,
        fetch_max_wait_ms: 3_600_000,
        request_timeout_ms: 1_000,
        linger_ms: 0,
        // Observers must find the leader.
        bootstrap: if *observer_count > 0 { Bootstrap::Voters } else { Bootstrap::Nobody },
        observers: ReplicaSet::first(*node_count).without(ReplicaSet::first(node_count - observer_count)),
        voters_from: VoterSource::Log,
        rules: Rules { pre_vote: false, ..Rules::ON },
        ..KRaftSettings::default()
    });
    settings.switch(*rule, is_rule_on);
    settings
}

/// For each demo: its rule, the settings without that rule, the number of nodes, and the events.
pub(super) fn demos() -> Vec<(Rule, ProtocolSettings, u8, &'static str)> {
    DEMOS
        .iter()
        .map(|demo @ &(rule, node_count, _, events, _)| (rule, settings(demo, false), node_count, events))
        .collect()
}
