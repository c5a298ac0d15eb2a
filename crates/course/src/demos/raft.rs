//! For each rule of Raft that can be disabled, a sequence of events that goes wrong without it.
//! `tests/engine/classic/switches.rs` plays each sequence with and without its rule.
//!
//! The events are in the [short notation](crate::play), in which digits are nodes:
//!
//! - `T1`, `H1`, `K1`, `U1`, `snap1`: node 1 times out, sends a heartbeat, crashes, restarts, or takes a snapshot.
//! - `P1`, `R1`: a client writes or reads at node 1. `reg@1` registers a session; `2#1@1` is command 1 of session 2.
//! - `1>3` delivers the oldest message from 1 to 3, and `1>3x` drops it. `1>3=a` holds it, and `~a` delivers a copy.
//! - `*` delivers all messages, `*23` only those between nodes 2 and 3, and `x` drops all that are in flight.
//! - `cut3` isolates node 3, `cut13` blocks the link between nodes 1 and 3, and `heal` restores all links.
//! - `add4@1`, `rm4@1`, `set145@1` ask node 1 to change the voters, and `to2@1` to transfer leadership to node 2.

use crate::play::default_settings;
use raftwerk::raft::classic::{Backtracking, ClassicSettings, Reads, WhenRefused};
use raftwerk::raft::{ProtocolSettings, ReplicaSet, Rule, Variant};
use raftwerk::sim::Property;

/// The cluster on which a sequence is played.
pub struct Cluster {
    pub node_count: u8,
    /// How many nodes are voters at the start.
    voter_count: u8,
    /// Adjusts the default settings.
    configure: fn(&mut ClassicSettings),
}

pub const THREE_NODES: Cluster = Cluster { node_count: 3, voter_count: 3, configure: |_| () };

/// A cluster whose first `voter_count` nodes are voters. The others are running too, and can be added later.
pub const fn cluster_with_voters(voter_count: u8, node_count: u8) -> Cluster {
    Cluster { node_count, voter_count, configure: |_| () }
}

pub const WITH_LEASE_READS: Cluster =
    Cluster { configure: |raft| (raft.reads, raft.rules.check_quorum) = (Reads::Lease, true), ..THREE_NODES };

pub fn settings(cluster: &Cluster, disabled_rule: Option<Rule>) -> ClassicSettings {
    let mut raft = default_settings();
    raft.newcomers = ReplicaSet::first(cluster.node_count).without(ReplicaSet::first(cluster.voter_count));
    (cluster.configure)(&mut raft);
    if let Some(rule) = disabled_rule {
        raft.options.set(rule, true);
    }
    raft
}

/// The sequences that violate a safety property without their rule.
pub const SAFETY_DEMOS: &[(Rule, Cluster, &str, Property)] = &[
    (Rule::OneVote, THREE_NODES, "T1 T2 1>3 2>3 *", Property::ElectionSafety),
    (Rule::VoteOnDisk, THREE_NODES, "T1 1>3 K3 U3 T2 2>3 *", Property::ElectionSafety),
    (Rule::EntriesOnDisk, THREE_NODES, "T1 * P1 1>2 2>1 x K2 U2 K1 T3 *23", Property::LeaderCompleteness),
    (Rule::CompareLogs, THREE_NODES, "T1 * P1 *12 K1 T3 *23", Property::LeaderCompleteness),
    (
        Rule::CountOwnTerm,
        Cluster { configure: |raft| raft.rules.no_op = false, ..THREE_NODES },
        "T1 * P1 x K1 T3 *23 P3 x K3 U1 T1 *12 T1 *12 K1 U3 T3 *23 T3 *23",
        Property::LeaderCompleteness,
    ),
    (Rule::CheckPrev, THREE_NODES, "T1 * P1 1>2x P1 1>2", Property::LogMatching),
    (Rule::CutAtConflict, THREE_NODES, "T1 * H1 1>2=a x P1 1>2 2>1 ~a x K1 T3 *23", Property::LeaderCompleteness),
    (
        Rule::RefuseOldTerm,
        THREE_NODES,
        "T1 * P1 1>3=a x K1 T2 2>3 3>2 2>3 3>2 ~a K2 U1 T1 *13 T1 *13",
        Property::LeaderCompleteness,
    ),
    (
        Rule::KeepKnown,
        THREE_NODES,
        "T1 *12 P1 *12 H1 *12 snap1 H1 1>3 3>1 1>3=a ~a 3>1 P1 1>3 3>1 ~a x K1 T3 *23",
        Property::LeaderCompleteness,
    ),
    (Rule::SessionsInSnapshot, THREE_NODES, "T1 * reg@1 * H1 * snap3 K3 U3 2#1@1 * H1 *", Property::StateMachineSafety),
    (
        Rule::ConfigFromLog,
        cluster_with_voters(3, 5),
        "T1 * cut3 add4@1 * add5@1 * cut2 P1 * K2 U2 heal T2 *23",
        Property::LeaderCompleteness,
    ),
    (
        Rule::ConfigRollsBack,
        cluster_with_voters(4, 5),
        "T1 * rm4@1 x T2 *1234 add5@2 *25 H2 *245 T1 *13 T1 *13",
        Property::LeaderCompleteness,
    ),
    (Rule::OneChange, cluster_with_voters(3, 5), "T1 * add4@1 *14 add5@1 *145 T2 *23", Property::LeaderCompleteness),
    (
        Rule::ChangeAfterOwnEntry,
        cluster_with_voters(4, 5),
        "T1 * rm4@1 x T2 2>3 3>2 2>4 4>2 x add5@2 *25 H2 *245 K1 U1 T1 *13 T1 *13",
        Property::LeaderCompleteness,
    ),
    (Rule::Joint, cluster_with_voters(3, 5), "T3 * set12345@3 *345 T4 *345 T1 *12", Property::ElectionSafety),
    (Rule::BothMajorities, cluster_with_voters(3, 5), "T1 * set145@1 *145 T2 *23", Property::LeaderCompleteness),
    (
        Rule::RemovedDoesNotCount,
        cluster_with_voters(4, 4),
        "T1 * rm1@1 P1 1>3 1>4 1>2 1>2 2>1x 2>1 x K1 T3 *34",
        Property::LeaderCompleteness,
    ),
    (Rule::RoundForReads, THREE_NODES, "T1 * P1 * cut1 T2 *23 P2 *23 R1", Property::LinearizableReads),
    (Rule::OwnEntryForReads, THREE_NODES, "T1 * P1 1>2 2>1 x K1 T2 2>3 3>2 x R2 2>3 3>2", Property::LinearizableReads),
    (Rule::LeaseNeedsVotes, WITH_LEASE_READS, "T1 * P1 * H1 * cut13 T3 *23 P3 *23 R1", Property::LinearizableReads),
    (
        Rule::LeaseAndRestart,
        WITH_LEASE_READS,
        "T1 * P1 * H1 * cut13 K2 U2 T3 *23 P3 *23 R1",
        Property::LinearizableReads,
    ),
    (
        Rule::LeaseAndTerms,
        WITH_LEASE_READS,
        "T2 2>3=a x T1 T1 * P1 * H1 * cut13 T3 x ~a 3>2 T3 *23 P3 *23 R1",
        Property::LinearizableReads,
    ),
    (
        Rule::LeaseAndTransfer,
        WITH_LEASE_READS,
        "T1 * P1 * H1 * to2@1 1>2 cut1 *23 P2 *23 R1",
        Property::LinearizableReads,
    ),
    (Rule::RunOnce, THREE_NODES, "T1 * reg@1 * 2#1@1 2#1@1 *", Property::ExactlyOnce),
];

/// The sequences that stay safe without their rule, but make less progress.
pub const LIVENESS_DEMOS: [(Rule, Cluster, &str); 3] = [
    (
        Rule::PreVoteLease,
        Cluster { configure: |raft| raft.rules.pre_vote = true, ..THREE_NODES },
        "T1 * H1 * cut13 T3 *23 H1 *12",
    ),
    (Rule::CatchUp, Cluster { node_count: 4, ..THREE_NODES }, "T1 * K3 add4@1 *12 P1 *12"),
    (Rule::TransferWhenCaughtUp, THREE_NODES, "T1 * P1 *12 to3@1 *"),
];

/// For each demo: its rule, the settings without that rule, the number of nodes, and the events.
pub(super) fn demos() -> Vec<(Rule, ProtocolSettings, u8, &'static str)> {
    let demo = |rule: Rule, cluster: &Cluster, events| {
        (rule, ProtocolSettings::Classic(settings(cluster, Some(rule))), cluster.node_count, events)
    };
    let safety_demos = SAFETY_DEMOS.iter().map(|(rule, cluster, events, _)| demo(*rule, cluster, *events));
    safety_demos.chain(LIVENESS_DEMOS.iter().map(|(rule, cluster, events)| demo(*rule, cluster, *events))).collect()
}

/// The Raft of Figure 2, on three nodes.
const FIGURE_2_RAFT: Cluster =
    Cluster { configure: |raft| (raft.rules.no_op, raft.refused) = (false, WhenRefused::Waits), ..THREE_NODES };

/// A sequence for each unsafe [`Variant`], a typical bug in an implementation. It uses only the features and the faults
/// that the bug needs.
pub const VARIANT_DEMOS: [(Variant, Cluster, &str); 12] = [
    (Variant::VolatileTerm, FIGURE_2_RAFT, "T1 1>3 3>1 x K3 U3 T2 2>3 3>2"),
    (Variant::VolatileVote, FIGURE_2_RAFT, "T1 1>3 3>1 x K3 U3 T2 2>3 3>2"),
    (Variant::VolatileLog, FIGURE_2_RAFT, "T1 * P1 1>2 2>1 x K2 U2 T3 3>2 2>3"),
    (Variant::LongestLogWins, FIGURE_2_RAFT, "T1 * P1 P1 x T2 *23 P2 *23 H1 1>3 3>1 x T1 1>3 3>1"),
    (Variant::LastTermOnly, FIGURE_2_RAFT, "T1 * P1 * P1 *12 T3 3>2 2>3"),
    (Variant::ClearVoteOnAppend, FIGURE_2_RAFT, "T1 T2 1>3 3>1 1>3 2>3 3>2"),
    // A request must end before the follower's conflicting entry, which needs a term hint and a small batch.
    (
        Variant::CommitToLogEnd,
        Cluster {
            configure: |raft| {
                (FIGURE_2_RAFT.configure)(raft);
                (raft.backtracking, raft.batch) = (Backtracking::TermHint, 1);
            },
            ..THREE_NODES
        },
        "T1 * P1 * P1 x T2 *23 P2 *23 H2 *23 T3 *23 H3 3>1 1>3 3>1",
    ),
    (Variant::CommitBeforeCheck, FIGURE_2_RAFT, "T1 * P1 x T2 *23 P2 *23 H2 *23 T3 *23 H3 3>1"),
    (Variant::MatchFromLogEnd, FIGURE_2_RAFT, "T1 * P1 1>2 P1 2>1"),
    (Variant::CountStaleVotes, FIGURE_2_RAFT, "T1 1>2 1>3 3>1x T1 1>2x 1>3x T3 3>2 2>3 2>1"),
    // Node 2 acknowledges index 3 in term 1. The response arrives in term 3, when node 1 has another entry there.
    (
        Variant::UseStaleResponses,
        cluster_with_voters(5, 5),
        "T1 * P1 P1 1>2 1>2 2>1x 2>1=a T3 *345 H3 *1345 T1 1>3 3>1 1>4 4>1 1>3 3>1 ~a K1 K3 T4 *245",
    ),
    // Figure 8 with node 2 as S1. S5 is node 4, whose addition node 2 never learns of.
    (
        Variant::CommitIfOnAll,
        Cluster { configure: |raft| raft.rules.no_op = false, ..cluster_with_voters(3, 4) },
        "T1 * P1 * add4@1 *14 K1 U1 T2 *23 P2 x K2 T4 x T4 4>1 4>3 1>4 3>4 x P4 x K4 \
         U2 T2 x T2 *123 K2 U4 T4 x T4 *134",
    ),
];
