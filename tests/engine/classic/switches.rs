//! Shows why each rule of Raft is needed. Each test plays the same events with and without a rule or a fault. Only
//! the run without the rule, or with the fault, goes wrong.

use raftwerk::raft::classic::{ClassicSettings, Reads};
use raftwerk::raft::{ExecutorMode, ProtocolSettings, RoleKind, Rule};
use raftwerk::sim::Property;
use raftwerk_course::demos::raft::{
    Cluster, LIVENESS_DEMOS, SAFETY_DEMOS, THREE_NODES, WITH_LEASE_READS, cluster_with_voters, settings,
};
use raftwerk_course::play::Play;

fn play(cluster: &Cluster, mode: ExecutorMode, off: Option<Rule>, events: &str) -> Play {
    let mut play = Play::with_protocol(cluster.node_count, mode, ProtocolSettings::Classic(settings(cluster, off)));
    play.play(events);
    play
}

const FORMS: [ExecutorMode; 2] = [ExecutorMode::SeparateEvents, ExecutorMode::OnePoll];

/// Without the rule the property is broken; with it none is.
fn breaks(rule: Rule) {
    let (_, cluster, events, property) =
        SAFETY_DEMOS.iter().find(|script| script.0 == rule).expect("the rule has a script");
    for mode in FORMS {
        let with = play(cluster, mode, None, events);
        assert_eq!((with.violated_properties(), &with.faults), (vec![], &vec![]), "with {rule:?}\n#{}", with.link());
        let without = play(cluster, mode, Some(rule), events);
        assert!(
            without.violated_properties().contains(property),
            "{:?} without {rule:?}\n#{}",
            without.violated_properties(),
            without.link()
        );
    }
}

/// What differs without the rule, where it is progress and no property.
fn hinders(rule: Rule, cluster: &Cluster, events: &str, is_well: impl Fn(&Play) -> bool) {
    for mode in FORMS {
        for off in [None, Some(rule)] {
            let play = play(cluster, mode, off, events);
            assert_eq!(play.violated_properties(), []);
            assert_eq!(is_well(&play), off.is_none(), "without {off:?}\n#{}", play.link());
        }
    }
}

macro_rules! switches {
    ($($name:ident: $rule:ident;)*) => {
        $(#[test] fn $name() { breaks(Rule::$rule); })*
    };
}

switches! {
    safety_requires_one_vote_per_term: OneVote;
    safety_requires_persisting_a_vote_before_sending_it: VoteOnDisk;
    safety_requires_persisting_entries_before_acknowledging_them: EntriesOnDisk;
    safety_requires_the_election_restriction: CompareLogs;
    safety_requires_counting_replicas_only_for_entries_of_the_current_term: CountOwnTerm;
    safety_requires_the_consistency_check: CheckPrev;
    safety_requires_truncating_only_at_a_conflict: CutAtConflict;
    safety_requires_rejecting_append_entries_from_an_earlier_term: RefuseOldTerm;
    safety_requires_ignoring_a_snapshot_of_known_entries: KeepKnown;
    safety_requires_client_sessions_in_snapshots: SessionsInSnapshot;
    safety_requires_using_the_latest_configuration_in_the_log: ConfigFromLog;
    safety_requires_reverting_a_truncated_configuration: ConfigRollsBack;
    safety_requires_one_membership_change_at_a_time: OneChange;
    safety_requires_a_commit_in_the_current_term_before_a_membership_change: ChangeAfterOwnEntry;
    safety_requires_joint_consensus_to_change_several_voters: Joint;
    safety_requires_both_majorities_in_joint_consensus: BothMajorities;
    safety_requires_that_a_removed_leader_does_not_count_itself: RemovedDoesNotCount;
    reads_require_a_round_of_heartbeats: RoundForReads;
    reads_require_a_commit_in_the_current_term: OwnEntryForReads;
    leases_require_ignoring_vote_requests_while_a_leader_is_active: LeaseNeedsVotes;
    leases_require_a_restarted_node_to_assume_an_active_leader: LeaseAndRestart;
    leases_require_remembering_leader_contact_across_terms: LeaseAndTerms;
    leases_must_end_with_a_leadership_transfer: LeaseAndTransfer;
    safety_requires_applying_a_duplicate_command_only_once: RunOnce;
}

#[test]
fn rejecting_pre_votes_while_a_leader_is_active_keeps_that_leader() {
    let (rule, cluster, events) = &LIVENESS_DEMOS[0];
    hinders(*rule, cluster, events, |it| it.leads(1, 1));
}

#[test]
fn catching_up_a_new_voter_first_keeps_the_cluster_committing() {
    let (rule, cluster, events) = &LIVENESS_DEMOS[1];
    hinders(*rule, cluster, events, |it| it.commit_index(1) == it.replica(1).last_index());
}

#[test]
fn a_transfer_succeeds_only_if_it_waits_for_the_target_to_catch_up() {
    let (rule, cluster, events) = &LIVENESS_DEMOS[2];
    hinders(*rule, cluster, events, |it| it.leads(3, 2));
}

/// A setting and what differs without it.
fn needs(setting: fn(&mut ClassicSettings, bool), events: &str, is_well: impl Fn(&mut Play) -> bool) {
    for mode in FORMS {
        for is_on in [true, false] {
            let mut it = Play::new(3, mode, |raft| setting(raft, is_on));
            it.play(events);
            assert_eq!(is_well(&mut it), is_on, "{is_on}\n#{}", it.link());
        }
    }
}

#[test]
fn pre_vote_stops_a_rejoining_node_from_deposing_the_leader() {
    let setting = |raft: &mut ClassicSettings, is_on| raft.rules.pre_vote = is_on;
    needs(setting, "T1 * cut3 T3 T3 T3 heal H1 *", |it| it.leads(1, 1));
}

#[test]
fn check_quorum_stops_a_removed_node_from_deposing_the_leader() {
    let setting = |raft: &mut ClassicSettings, is_on| raft.rules.check_quorum = is_on;
    needs(setting, "T1 * rm3@1 *12 H1 *12 T3 *", |it| it.leads(1, 1));
}

#[test]
fn check_quorum_makes_a_leader_without_a_majority_step_down() {
    let setting = |raft: &mut ClassicSettings, is_on| raft.rules.check_quorum = is_on;
    needs(setting, "T1 * cut1 P1 +1000 +1000", |it| it.role(1).0 == RoleKind::Follower);
}

#[test]
fn a_no_op_commits_entries_of_earlier_terms() {
    let setting = |raft: &mut ClassicSettings, is_on| raft.rules.no_op = is_on;
    needs(setting, "T1 * P1 * K1 T2 *23", |it| it.commit_index(2) == it.replica(2).last_index());
}

#[test]
fn simultaneous_timeouts_split_the_vote_repeatedly() {
    for mode in FORMS {
        let mut it = Play::new(3, mode, |_| ());
        it.play("T1 T2 T3 * T1 T2 T3 * T1 T2 T3 *");
        assert_eq!((it.leaders(), it.role(1).1), (vec![], 3));
    }
}

#[test]
fn a_slow_clock_makes_lease_reads_stale() {
    for (slow, broken) in [("", vec![]), ("clock1x50 ", vec![Property::LinearizableReads])] {
        for mode in FORMS {
            let it = play(&WITH_LEASE_READS, mode, None, &format!("{slow}T1 * P1 * H1 * cut1 +1000 T2 *23 P2 *23 R1"));
            assert_eq!(it.violated_properties(), broken, "\n#{}", it.link());
        }
    }
}

#[test]
fn local_reads_can_be_stale() {
    for (reads, broken) in [(Reads::Index, vec![]), (Reads::Local, vec![Property::LinearizableReads])] {
        for mode in FORMS {
            let mut it = Play::new(3, mode, |raft| raft.reads = reads);
            it.play("T1 * P1 * cut1 T2 *23 P2 *23 R1");
            assert_eq!(it.violated_properties(), broken, "\n#{}", it.link());
        }
    }
}

/// A restart from the disk, and one from an empty disk instead.
fn needs_its_disk(cluster: &Cluster, before: &str, server: u8, after: &str, property: Property) {
    for mode in FORMS {
        let kept = play(cluster, mode, None, &format!("{before} K{server} U{server} {after}"));
        assert_eq!(kept.violated_properties(), [], "\n#{}", kept.link());
        let lost = play(cluster, mode, None, &format!("{before} W{server} {after}"));
        assert!(lost.violated_properties().contains(&property), "{:?}\n#{}", lost.violated_properties(), lost.link());
    }
}

#[test]
fn losing_a_vote_with_its_disk_violates_election_safety() {
    needs_its_disk(&THREE_NODES, "T1 1>3", 3, "T2 2>3 *", Property::ElectionSafety);
}

#[test]
fn losing_an_acknowledged_entry_with_its_disk_violates_leader_completeness() {
    needs_its_disk(&THREE_NODES, "T1 * P1 *12 K1", 2, "T3 *23", Property::LeaderCompleteness);
}

#[test]
fn a_wiped_bootstrap_node_starts_a_second_cluster_and_violates_state_machine_safety() {
    needs_its_disk(&cluster_with_voters(1, 3), "T1 add2@1 * add3@1 *", 1, "T1 P1", Property::StateMachineSafety);
}
