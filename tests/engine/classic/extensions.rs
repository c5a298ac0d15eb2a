//! Snapshots, membership changes, leadership transfer, reads and client sessions, as scripted scenarios.
//!
//! Unless a test says otherwise, there are three nodes with empty disks. After `T1 *`, node 1 leads term 1, every log
//! is `[1]`, and the leader's commit index is 1. The followers learn that from the next message.

use raftwerk::raft::classic::Reads;
use raftwerk::raft::{ReplicaSet, RoleKind};
use raftwerk_course::play::{Play, in_both_modes, three_nodes, with_members};

fn every_form(plays: impl IntoIterator<Item = Play>, run: impl Fn(&mut Play)) {
    for mut play in plays {
        run(&mut play);
        assert_eq!((play.violated_properties(), &play.faults), (vec![], &vec![]), "\n#{}", play.link());
    }
}

fn chunks(chunks: u8) -> [Play; 2] {
    in_both_modes(3, |raft| raft.snapshot_chunks = chunks)
}

fn leases() -> [Play; 2] {
    in_both_modes(3, |raft| (raft.reads, raft.rules.check_quorum) = (Reads::Lease, true))
}

fn sessions(most: u8) -> [Play; 2] {
    in_both_modes(3, |raft| raft.sessions_max = most)
}

#[test]
fn a_snapshot_replaces_the_applied_entries() {
    every_form(three_nodes(), |it| {
        it.play("T1 * P1x2 * H1 * snap2");
        assert_eq!(
            (it.snapshot(2), it.x(2), it.log(2), it.replica(2).last_entry().into()),
            (Some((1, 3)), Some(2), vec![], (1, 3))
        );
        assert_eq!((it.log(1), it.log(3)), (vec![1; 3], vec![1; 3]));
    });
}

#[test]
fn snapshots_are_taken_at_the_configured_interval() {
    every_form(in_both_modes(3, |raft| raft.snapshot_every = 4), |it| {
        it.play("T1 * P1x4 * H1 *");
        (1..=3).for_each(|id| assert_eq!((it.snapshot(id), it.log(id)), (Some((1, 4)), vec![1])));
        it.play("P1x3 * H1 *");
        (1..=3).for_each(|id| assert_eq!((it.snapshot(id), it.log(id)), (Some((1, 8)), vec![])));
    });
}

#[test]
fn a_snapshot_leaves_uncommitted_entries_in_the_log() {
    every_form(three_nodes(), |it| {
        it.play("T1 * P1x2 1>2 1>2 snap2");
        assert_eq!((it.commit_index(2), it.snapshot(2), it.log(2)), (1, Some((1, 1)), vec![1, 1]));
    });
}

#[test]
fn the_configured_number_of_entries_is_kept_after_a_snapshot() {
    every_form(in_both_modes(3, |raft| raft.snapshot_keep = 2), |it| {
        it.play("T1 * P1x4 * snap1");
        assert_eq!((it.snapshot(1), it.log(1), it.log_start(1)), (Some((1, 5)), vec![1, 1], (1, 3)));
    });
}

#[test]
fn append_entries_can_start_directly_after_the_leaders_snapshot() {
    every_form(three_nodes(), |it| {
        it.play("T1 * P1x2 * H1 * snap1 P1 *");
        assert_eq!((it.commit_index(1), it.log(2).len(), it.log(3).len()), (4, 4, 4));
        assert!(it.chunks(2).is_empty() && it.chunks(3).is_empty());
    });
}

#[test]
fn fully_compacted_logs_are_compared_by_the_last_entry_of_their_snapshots() {
    every_form(three_nodes(), |it| {
        it.play("T1 * P1 * H1 * snap2 snap3 K1 T3 3>2 2>3");
        assert!(it.leads(3, 2));
        assert_eq!(it.replica(3).last_entry(), (2, 3).into());
    });
}

#[test]
fn an_empty_follower_receives_the_snapshot_in_chunks() {
    every_form(chunks(3), |it| {
        it.play("T1 *12 P1x2 *12 H1 *12 snap1 H1 *");
        assert_eq!(
            (it.chunks(3), it.snapshot(3), it.x(3), it.commit_index(3)),
            (vec![0, 1, 2], Some((1, 3)), Some(2), 3)
        );
    });
}

#[test]
fn a_follower_whose_log_ends_at_the_leaders_snapshot_needs_no_snapshot() {
    every_form(three_nodes(), |it| {
        it.play("T1 * P1 * H1 * snap1 cut3 P1 * heal H1 *");
        assert_eq!((it.chunks(3), it.log(3)), (vec![], vec![1; 3]));
    });
}

#[test]
fn a_lost_snapshot_chunk_is_resent_with_each_heartbeat() {
    every_form(chunks(3), |it| {
        it.play("T1 *12 P1 *12 H1 *12 snap1 H1 1>3 3>1 1>3 3>1 1>3x H1 H1 *");
        assert_eq!((it.chunks(3), it.snapshot(3)), (vec![0, 1, 1, 1, 2], Some((1, 2))));
    });
}

#[test]
fn a_new_leader_sends_its_own_snapshot_from_the_first_chunk() {
    every_form(chunks(3), |it| {
        it.play("T1 *12 P1 *12 H1 *12 snap1 snap2 H1 1>3 3>1 1>3 3>1 x K1 T2 *");
        assert!(it.leads(2, 2));
        assert_eq!((it.chunks(3), it.snapshot(3), it.log(3)), (vec![0, 1, 0, 1, 2], Some((1, 2)), vec![2]));
    });
}

#[test]
fn a_restart_discards_a_partially_received_snapshot() {
    every_form(chunks(3), |it| {
        it.play("T1 *12 P1 *12 H1 *12 snap1 H1 1>3 3>1 1>3 3>1 K3 U3 *");
        assert_eq!((it.chunks(3), it.snapshot(3)), (vec![0, 1, 0, 1, 2], Some((1, 2))));
    });
}

#[test]
fn an_installed_snapshot_replaces_conflicting_entries() {
    every_form(three_nodes(), |it| {
        it.play("T3 * P3x4 x K3 T1 *12 P1x2 *12 H1 *12 snap1 U3 H1 *");
        assert_eq!((it.snapshot(3), it.x(3), it.log(3)), (Some((2, 4)), Some(6), vec![]));
    });
}

#[test]
fn a_snapshot_of_entries_that_the_follower_already_has_is_not_installed() {
    every_form(three_nodes(), |it| {
        it.play("T1 * P1x2 1>3=a 1>3=b *12 H1 *12 snap1 H1 1>3 3>1 1>3=c ~a ~b ~c");
        for _ in 0..2 {
            assert_eq!((it.snapshot(3), it.log(3), it.commit_index(3)), (None, vec![1; 3], 3));
            it.play("~c");
        }
        it.play("*");
        assert_eq!(it.commit_index(1), 3);
    });
}

#[test]
fn a_node_restarts_from_its_snapshot() {
    every_form(three_nodes(), |it| {
        it.play("T1 * P1x2 * H1 * snap2 P1 * K2 U2");
        assert_eq!((it.commit_index(2), it.x(2), it.log(2)), (3, Some(2), vec![1]));
        it.play("H1 *");
        assert_eq!((it.commit_index(2), it.x(2)), (4, Some(3)));
    });
}

#[test]
fn a_late_append_entries_that_the_snapshot_covers_changes_nothing() {
    every_form(three_nodes(), |it| {
        it.play("T1 * P1 1>2=a ~a * P1 * H1 * snap2 ~a");
        assert_eq!((it.log_start(2), it.log(2), it.commit_index(2)), ((1, 3), vec![], 3));
        it.play("*");
        assert!(it.log(2).is_empty());
    });
}

#[test]
fn a_leader_finishes_sending_a_snapshot_before_it_sends_a_newer_one() {
    every_form(chunks(2), |it| {
        it.play("T1 *12 P1 *12 H1 *12 snap1 H1 1>3 3>1 1>3 3>1 P1 1>2 1>2 2>1 2>1 snap1 *");
        assert_eq!((it.log_start(1), it.chunks(3), it.snapshot(3)), ((1, 3), vec![0, 1, 0, 1], Some((1, 3))));
    });
}

#[test]
fn a_new_voter_catches_up_before_it_is_added() {
    every_form(with_members(3, 4), |it| {
        it.play("T1 * P1 * add4@1 *");
        assert_eq!(it.take_responses(), ["OK(3)"]);
        (1..=4).for_each(|id| assert_eq!((it.voters(id), it.log(id)), (vec![1, 2, 3, 4], vec![1; 3])));
    });
}

#[test]
fn a_configuration_takes_effect_before_it_is_committed() {
    every_form(with_members(3, 4), |it| {
        it.play("T1 * add4@1 *14");
        assert_eq!((it.members(1).0, it.voters(1), it.commit_index(1)), (2, vec![1, 2, 3, 4], 1));
        it.play("H1 *124");
        assert_eq!((it.commit_index(1), it.take_responses()), (2, vec!["OK(2)".to_owned()]));
    });
}

#[test]
fn a_leader_rejects_membership_changes_until_an_entry_of_its_term_is_committed() {
    every_form(three_nodes(), |it| {
        it.play("T1 * K1 T2 2>3 3>2 x rm1@2");
        assert_eq!(it.take_responses(), ["NOT_READY"]);
        it.play("H2 * rm1@2");
        assert_eq!((it.take_responses(), it.voters(2)), (vec![], vec![2, 3]));
    });
}

#[test]
fn a_membership_change_is_rejected_while_another_is_uncommitted() {
    every_form(three_nodes(), |it| {
        it.play("T1 * rm3@1 x rm2@1");
        assert_eq!(it.take_responses(), ["BUSY"]);
    });
}

#[test]
fn a_single_node_change_must_add_or_remove_exactly_one_voter() {
    every_form(with_members(3, 5), |it| {
        it.play("T1 * add2@1 rm4@1 add45@1");
        assert_eq!(it.take_responses(), ["INVALID"; 3]);
    });
}

#[test]
fn a_follower_uses_an_uncommitted_configuration() {
    every_form(three_nodes(), |it| {
        it.play("T1 * rm3@1 1>2 x K1 T2");
        assert_eq!(it.voters(2), [1, 2]);
        assert!(it.is_in_flight(2, 1) && !it.is_in_flight(2, 3));
    });
}

#[test]
fn a_configuration_is_reverted_when_its_entry_is_truncated() {
    every_form(three_nodes(), |it| {
        it.play("T1 * rm3@1 x K1 U1");
        assert_eq!(it.voters(1), [1, 2]);
        it.play("K1 T2 *23 U1 H2 *");
        assert_eq!((it.voters(1), it.log(1)), (vec![1, 2, 3], vec![1, 2]));
    });
}

#[test]
fn the_latest_configuration_also_decides_whether_earlier_entries_are_committed() {
    every_form(with_members(4, 4), |it| {
        it.play("T1 * P1 1>2 2>1 x");
        assert_eq!(it.commit_index(1), 1);
        it.play("rm4@1");
        assert_eq!((it.voters(1), it.commit_index(1)), (vec![1, 2, 3], 2));
    });
}

#[test]
fn adding_an_unresponsive_voter_times_out() {
    every_form(with_members(3, 4), |it| {
        it.play("T1 * K4 add4@1 +1000");
        assert_eq!((it.take_responses(), it.log(1)), (vec!["TIMEOUT".to_owned()], vec![1]));
    });
}

#[test]
fn a_slow_catch_up_round_is_followed_by_another() {
    every_form(with_members(3, 4), |it| {
        it.play("T1 * learn4@1 * P1x2 1>4=a 1>4=b x add4@1 +600 ~a 4>1");
        assert_eq!(it.log(1).len(), 4);
        it.play("+600 ~b 4>1");
        assert_eq!((it.members(1).0, it.voters(1)), (5, vec![1, 2, 3, 4]));
    });
}

#[test]
fn a_learner_neither_counts_towards_a_majority_nor_starts_an_election() {
    every_form(with_members(3, 4), |it| {
        it.play("T1 * learn4@1 * P1 1>4 4>1 T4");
        assert_eq!((it.commit_index(1), it.role(4)), (2, (RoleKind::Follower, 1)));
    });
}

#[test]
fn a_voter_can_become_a_learner() {
    every_form(three_nodes(), |it| {
        it.play("T1 * learn3@1 * P1 1>3 3>1");
        assert_eq!(it.commit_index(1), 2);
        it.play("1>2 2>1");
        assert_eq!(it.commit_index(1), 3);
    });
}

#[test]
fn a_removed_node_is_not_notified_of_its_removal() {
    every_form(three_nodes(), |it| {
        it.play("T1 * rm3@1 1>2 2>1 x H1");
        assert_eq!(
            (it.commit_index(1), it.take_responses(), it.voters(3)),
            (2, vec!["OK(2)".to_owned()], vec![1, 2, 3])
        );
        assert!(it.is_in_flight(1, 2) && !it.is_in_flight(1, 3));
    });
}

#[test]
fn a_leader_can_remove_itself() {
    every_form(with_members(4, 4), |it| {
        it.play("T1 * rm1@1 1>2 2>1");
        assert_eq!((it.commit_index(1), it.role(1)), (1, (RoleKind::Leader, 1)));
        it.play("1>3 3>1 T1");
        assert_eq!(
            (it.commit_index(1), it.take_responses(), it.role(1)),
            (2, vec!["OK(2)".to_owned()], (RoleKind::Follower, 1))
        );
    });
}

#[test]
fn a_node_can_start_an_election_until_it_knows_that_its_removal_is_committed() {
    every_form(with_members(2, 2), |it| {
        it.play("T1 * rm1@1 x K1 U1 T2 *");
        assert_eq!(it.leaders(), []);
        it.play("T1 *");
        assert_eq!((it.role(1), it.log(1)), ((RoleKind::Follower, 3), vec![1, 1, 3]));
        assert_eq!((it.voters(1), it.voters(2)), (vec![2], vec![2]));
        assert!(it.commit_index(1) >= 2);
    });
}

#[test]
fn a_change_of_several_voters_uses_joint_consensus() {
    every_form(with_members(3, 5), |it| {
        it.play("T1 * set145@1 *145");
        assert_eq!(it.members(1), (2, [vec![1, 4, 5], vec![1, 2, 3], vec![]]));
        assert_eq!(it.commit_index(1), 1);
        it.play("H1 *");
        assert_eq!((it.members(1).0, it.voters(1), it.commit_index(1)), (3, vec![1, 4, 5], 3));
        assert_eq!(it.take_responses(), ["OK(3)"]);
    });
}

#[test]
fn a_candidate_in_joint_consensus_needs_a_majority_of_both_configurations() {
    every_form(with_members(3, 5), |it| {
        it.play("T1 * set145@1 *145 K1 T4 4>5 5>4");
        assert_eq!(it.role(4), (RoleKind::Candidate, 2));
        it.play("4>2 2>4 4>3 3>4");
        assert!(it.leads(4, 2));
    });
}

#[test]
fn a_new_leader_completes_an_interrupted_joint_consensus() {
    every_form(with_members(3, 5), |it| {
        it.play("T1 * set145@1 *145 K1 T4 *2345");
        assert!(it.leads(4, 2));
        assert_eq!((it.members(4).0, it.voters(4), it.commit_index(4)), (4, vec![1, 4, 5], 4));
    });
}

#[test]
fn a_leader_outside_the_new_configuration_steps_down() {
    every_form(with_members(3, 5), |it| {
        it.play("T1 * set245@1 *");
        assert_eq!((it.take_responses(), it.role(1)), (vec!["OK(3)".to_owned()], (RoleKind::Follower, 1)));
    });
}

#[test]
fn a_cluster_can_grow_from_one_node() {
    every_form(with_members(1, 3), |it| {
        it.play("T1");
        assert!(it.leads(1, 1) && it.commit_index(1) == 1 && !it.is_in_flight(1, 2) && !it.is_in_flight(1, 3));
        it.play("add2@1 * add3@1 *");
        assert_eq!(it.take_responses(), ["OK(2)", "OK(3)"]);
        (1..=3).for_each(|id| assert_eq!(it.voters(id), [1, 2, 3]));
    });
}

#[test]
fn a_node_votes_for_a_candidate_outside_its_configuration() {
    every_form(with_members(3, 4), |it| {
        it.play("T1 * add4@1 *14 K1 T4 *234");
        assert!(it.leads(4, 2));
    });
}

#[test]
fn a_new_voter_can_catch_up_from_a_snapshot() {
    every_form(with_members(3, 4), |it| {
        it.play("T1 * P1 * H1 * snap1 add4@1 *");
        assert_eq!((it.snapshot(4), it.members(4).0, it.voters(4)), (Some((1, 2)), 3, vec![1, 2, 3, 4]));
        let snapshot = it.replica(4).snapshot().expect("it has one");
        assert_eq!(snapshot.members.1.voters, ReplicaSet::first(3));
    });
}

#[test]
fn a_removed_node_can_rejoin_with_an_empty_disk() {
    every_form(three_nodes(), |it| {
        it.play("T1 * P1 * rm3@1 * W3 add3@1 *");
        assert_eq!((it.voters(3), it.log(3)), (vec![1, 2, 3], vec![1; 4]));
    });
}

#[test]
fn a_transfer_target_wins_despite_pre_vote_and_check_quorum() {
    every_form(in_both_modes(5, |raft| (raft.rules.pre_vote, raft.rules.check_quorum) = (true, true)), |it| {
        it.play("T1 * H1 * to4@1 *");
        assert!(it.leads(4, 2));
    });
}

#[test]
fn a_transfer_target_catches_up_before_its_election() {
    every_form(three_nodes(), |it| {
        it.play("T1 * cut3 P1 * heal to3@1 *");
        assert!(it.leads(3, 2));
        assert_eq!(it.log(3), [1, 1, 2]);
    });
}

#[test]
fn a_leader_rejects_writes_and_serves_reads_during_a_transfer() {
    every_form(three_nodes(), |it| {
        it.play("T1 * P1 * cut3 to3@1 P1 R1 *12");
        assert_eq!((it.take_responses(), it.log(1).len()), (vec!["TRANSFERRING(3)".to_owned(), "1".to_owned()], 2));
    });
}

#[test]
fn a_transfer_to_an_unreachable_node_times_out() {
    every_form(three_nodes(), |it| {
        it.play("T1 * cut3 to3@1 x +999 P1");
        assert_eq!(it.take_responses(), ["TRANSFERRING(3)"]);
        it.play("+1 P1 *12");
        assert_eq!((it.take_responses(), it.commit_index(1)), (vec![], 2));
    });
}

#[test]
fn a_late_timeout_now_deposes_the_leader() {
    every_form(three_nodes(), |it| {
        it.play("T1 * to2@1 1>2=a x +1000 x P1 *13 ~a *");
        assert_eq!((it.leaders(), it.role(2).1, it.role(1).1), (vec![], 2, 2));
    });
}

#[test]
fn a_timeout_now_from_an_earlier_term_is_ignored() {
    every_form(three_nodes(), |it| {
        it.play("T1 * to2@1 1>2=a x K1 T3 *23 ~a");
        assert_eq!((it.leaders(), it.role(2)), (vec![(3, 2)], (RoleKind::Follower, 2)));
    });
}

#[test]
fn a_transfer_to_a_learner_is_rejected() {
    every_form(with_members(3, 4), |it| {
        it.play("T1 * learn4@1 *");
        assert_eq!(it.take_responses(), ["OK(2)"]);
        it.play("to4@1");
        assert_eq!(it.take_responses(), ["INVALID"]);
    });
}

#[test]
fn a_transfer_without_a_target_selects_the_most_up_to_date_follower() {
    every_form(three_nodes(), |it| {
        it.play("T1 * cut2 P1 * heal to@1 *");
        assert!(it.leads(3, 2));
    });
}

#[test]
fn a_follower_forwards_a_transfer_request_to_the_leader() {
    every_form(three_nodes(), |it| {
        it.play("T1 * to3@2 *");
        assert!(it.leads(3, 2));
    });
}

#[test]
fn removing_the_target_aborts_the_transfer() {
    every_form(three_nodes(), |it| {
        it.play("T1 * cut3 to3@1 rm3@1 *12");
        assert_eq!((it.take_responses(), it.leads(1, 1)), (vec!["OK(2)".to_owned()], true));
    });
}

#[test]
fn a_read_waits_for_heartbeat_responses_from_a_majority() {
    every_form(three_nodes(), |it| {
        it.play("T1 * P1 * R1");
        assert!(it.take_responses().is_empty() && it.is_in_flight(1, 2) && it.is_in_flight(1, 3));
        it.play("1>2 2>1");
        assert_eq!(it.take_responses(), ["1"]);
    });
}

#[test]
fn a_response_to_an_earlier_heartbeat_does_not_confirm_a_read() {
    every_form(three_nodes(), |it| {
        it.play("T1 * P1 * H1 1>2 R1 2>1");
        assert_eq!(it.take_responses(), [""; 0]);
        it.play("1>2 2>1");
        assert_eq!(it.take_responses(), ["1"]);
    });
}

#[test]
fn a_new_leader_delays_reads_until_an_entry_of_its_term_is_committed() {
    every_form(three_nodes(), |it| {
        it.play("T1 * P1 1>2 2>1 x K1 T2 2>3 3>2 x R2");
        assert!(it.take_responses().is_empty() && !it.is_in_flight(2, 3));
        it.play("H2 *");
        assert_eq!(it.take_responses(), ["1"]);
    });
}

#[test]
fn a_deposed_leader_does_not_serve_a_read() {
    every_form(in_both_modes(3, |raft| raft.rules.check_quorum = true), |it| {
        it.play("T1 * P1 * H1 * cut1 +1000 T2 *23 P2 *23 R1");
        assert_eq!((it.take_responses(), it.x(2)), (vec![], Some(2)));
        it.play("+1000");
        assert_eq!(it.take_responses(), ["NOT_LEADER"]);
    });
}

#[test]
fn a_failed_consistency_check_still_confirms_leadership_for_a_read() {
    every_form(three_nodes(), |it| {
        it.play("T1 * cut3 P1 * heal R1 1>3 3>1");
        assert_eq!(it.take_responses(), ["1"]);
    });
}

#[test]
fn a_read_is_served_immediately_until_the_lease_expires() {
    every_form(leases(), |it| {
        it.play("T1 * P1 * H1 * +908 x R1");
        assert!(it.take_responses() == ["1"] && !it.is_in_flight(1, 2));
        it.play("+1 x R1");
        assert!(it.take_responses().is_empty() && it.is_in_flight(1, 2) && it.is_in_flight(1, 3));
    });
}

#[test]
fn a_lease_starts_when_the_heartbeat_is_sent() {
    every_form(leases(), |it| {
        it.play("T1 * P1 * +500 1>2=a x +300 x ~a 2>1 +608 x R1");
        assert_eq!(it.take_responses(), ["1"]);
        it.play("+1 x R1");
        assert_eq!(it.take_responses(), [""; 0]);
    });
}

#[test]
fn a_leader_gives_up_its_lease_when_it_sends_timeout_now() {
    every_form(leases(), |it| {
        it.play("T1 * P1 * H1 * to2@1 x R1");
        assert_eq!(it.take_responses(), [""; 0]);
        it.play("x +1000 *");
        it.take_responses();
        it.play("H1 * R1");
        assert_eq!(it.take_responses(), [""; 0]);
        it.play("*");
        assert_eq!(it.take_responses(), ["1"]);
    });
}

#[test]
fn with_leases_a_restarted_node_ignores_vote_requests_for_an_election_timeout() {
    every_form(leases(), |it| {
        it.play("T1 * H1 * K2 U2 T3 3>2");
        assert!(!it.is_in_flight(2, 3));
        it.play("x +1000 T3 3>2");
        assert!(it.is_in_flight(2, 3));
        it.play("2>3");
        assert_eq!(it.role(3).0, RoleKind::Leader);
    });
}

#[test]
fn with_leases_a_higher_term_does_not_reset_the_last_contact_with_a_leader() {
    every_form(leases(), |it| {
        it.play("T2 2>3=a x T1 T1 * H1 * cut13 T3 x ~a 3>2 T3 3>2");
        assert!(it.leads(1, 2) && it.role(2).1 == 3 && !it.is_in_flight(2, 3));
    });
}

#[test]
fn a_follower_serves_a_read_after_obtaining_the_read_index_from_the_leader() {
    every_form(three_nodes(), |it| {
        it.play("T1 * P1 * P1 1>2 2>1 x R3");
        assert!(it.take_responses().is_empty() && it.is_in_flight(3, 1));
        it.play("*");
        assert_eq!((it.take_responses(), it.x(3)), (vec!["2".to_owned()], Some(2)));
    });
}

#[test]
fn a_follower_fails_its_pending_read_when_its_term_increases() {
    every_form(three_nodes(), |it| {
        it.play("T1 * cut13 R3 T2 *23");
        assert_eq!(it.take_responses(), ["NOT_LEADER"]);
    });
}

#[test]
fn a_follower_without_a_leader_rejects_a_read() {
    every_form(three_nodes(), |it| {
        it.play("R3");
        assert_eq!(it.take_responses(), ["NOT_LEADER"]);
    });
}

#[test]
fn a_read_can_be_replicated_as_a_log_entry() {
    every_form(in_both_modes(3, |raft| raft.reads = Reads::Log), |it| {
        it.play("T1 * P1 * R1 *");
        assert_eq!((it.take_responses(), it.log(1).len()), (vec!["1".to_owned()], 3));
    });
}

#[test]
fn a_single_node_cluster_serves_a_read_immediately() {
    every_form(with_members(1, 1), |it| {
        it.play("T1 P1 R1");
        assert_eq!(it.take_responses(), ["1"]);
    });
}

#[test]
fn a_session_id_is_the_index_of_its_registration_entry() {
    every_form(three_nodes(), |it| {
        it.play("T1 * reg@1 *");
        assert_eq!(it.take_responses(), ["2"]);
    });
}

#[test]
fn a_duplicate_command_is_applied_once() {
    every_form(three_nodes(), |it| {
        it.play("T1 * reg@1 *");
        it.take_responses();
        it.play("2#1@1 2#1@1 *");
        assert_eq!((it.take_responses(), it.x(1), it.log(1).len()), (vec!["1".to_owned(); 2], Some(1), 4));
    });
}

#[test]
fn a_command_with_an_outdated_sequence_number_is_not_applied() {
    every_form(three_nodes(), |it| {
        it.play("T1 * reg@1 *");
        it.take_responses();
        it.play("2#1@1 2#3@1 2#2@1 *");
        assert_eq!(
            (it.take_responses(), it.x(1)),
            (["1", "2", "SESSION_EXPIRED"].map(str::to_owned).to_vec(), Some(2))
        );
    });
}

#[test]
fn a_command_of_an_unknown_session_is_not_applied() {
    every_form(three_nodes(), |it| {
        it.play("T1 * 7#1@1 *");
        assert_eq!((it.take_responses(), it.log(1).len(), it.x(1)), (vec!["SESSION_EXPIRED".to_owned()], 2, None));
    });
}

fn open(it: &Play, shown: u8) -> Vec<u64> {
    use raftwerk::raft::Replica;
    it.replica(shown).listener().sessions().iter().map(|session| session.id).collect()
}

#[test]
fn exceeding_the_session_limit_evicts_the_oldest_session() {
    every_form(sessions(2), |it| {
        it.play("T1 * reg@1 reg@1 reg@1 * H1 *");
        (1..=3).for_each(|id| assert_eq!(open(it, id), [3, 4]));
    });
}

#[test]
fn a_recently_used_session_is_not_evicted() {
    every_form(sessions(2), |it| {
        it.play("T1 * reg@1 reg@1 * 2#1@1 * reg@1 * H1 *");
        (1..=3).for_each(|id| assert_eq!(open(it, id), [2, 5]));
    });
}

#[test]
fn a_snapshot_includes_the_client_sessions() {
    every_form(three_nodes(), |it| {
        it.play("T1 * reg@1 * 2#1@1 * H1 * snap3 K3 U3 T3 *");
        it.take_responses();
        it.play("2#1@3 *");
        assert!(it.leads(3, 2));
        assert_eq!((it.take_responses(), it.x(3)), (vec!["1".to_owned()], Some(1)));
    });
}

#[test]
fn a_command_accepted_by_a_deposed_leader_can_be_retried_and_is_applied_once() {
    every_form(three_nodes(), |it| {
        it.play("T1 * reg@1 * H1 * cut1");
        it.take_responses();
        it.play("2#1@1 T2 *23 2#1@2 *23");
        assert_eq!(it.take_responses(), ["1"]);
        it.play("heal H2 *");
        assert_eq!((it.take_responses(), it.x(1)), (vec!["UNKNOWN".to_owned()], Some(1)));
    });
}
