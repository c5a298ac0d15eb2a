//! Snapshots, members, leadership transfer, reads and sessions, as scripted scenarios.
//!
//! Unless a row says otherwise there are three servers with empty disks, and after `T1 *` server 1 leads term 1, all logs are
//! [1], it knows commit 1, and the others learn that with the next message.

use raftwerk::raft::classic::Reads;
use raftwerk::raft::{ReplicaSet, RoleKind};
use raftwerk_course::play::{Play, both, of_which, three};

fn every_form(plays: impl IntoIterator<Item = Play>, run: impl Fn(&mut Play)) {
    for mut play in plays {
        run(&mut play);
        assert_eq!((play.broken(), &play.faults), (vec![], &vec![]), "\n#{}", play.link());
    }
}

fn chunks(chunks: u8) -> [Play; 2] {
    both(3, |raft| raft.snapshot_chunks = chunks)
}

fn leases() -> [Play; 2] {
    both(3, |raft| (raft.reads, raft.rules.check_quorum) = (Reads::Lease, true))
}

fn sessions(most: u8) -> [Play; 2] {
    both(3, |raft| raft.sessions_max = most)
}

#[test]
fn raft_s01_a_snapshot_stands_for_what_was_applied() {
    every_form(three(), |it| {
        it.play("T1 * P1x2 * H1 * snap2");
        assert_eq!((it.snapshot(2), it.x(2), it.log(2), it.at(2).last()), (Some((1, 3)), Some(2), vec![], (1, 3)));
        assert_eq!((it.log(1), it.log(3)), (vec![1; 3], vec![1; 3]));
    });
}

#[test]
fn raft_s02_snapshots_are_taken_every_so_many_entries() {
    every_form(both(3, |raft| raft.snapshot_every = 4), |it| {
        it.play("T1 * P1x4 * H1 *");
        (1..=3).for_each(|id| assert_eq!((it.snapshot(id), it.log(id)), (Some((1, 4)), vec![1])));
        it.play("P1x3 * H1 *");
        (1..=3).for_each(|id| assert_eq!((it.snapshot(id), it.log(id)), (Some((1, 8)), vec![])));
    });
}

#[test]
fn raft_s03_what_is_not_committed_stays() {
    every_form(three(), |it| {
        it.play("T1 * P1x2 1>2 1>2 snap2");
        assert_eq!((it.commit(2), it.snapshot(2), it.log(2)), (1, Some((1, 1)), vec![1, 1]));
    });
}

#[test]
fn raft_s04_some_entries_before_the_snapshot_can_be_kept() {
    every_form(both(3, |raft| raft.snapshot_keep = 2), |it| {
        it.play("T1 * P1x4 * snap1");
        assert_eq!((it.snapshot(1), it.log(1), it.base(1)), (Some((1, 5)), vec![1, 1], (1, 3)));
    });
}

#[test]
fn raft_s05_the_entry_before_the_new_ones_may_be_the_base() {
    every_form(three(), |it| {
        it.play("T1 * P1x2 * H1 * snap1 P1 *");
        assert_eq!((it.commit(1), it.log(2).len(), it.log(3).len()), (4, 4, 4));
        assert!(it.chunks(2).is_empty() && it.chunks(3).is_empty());
    });
}

#[test]
fn raft_s06_logs_without_entries_are_compared_by_their_bases() {
    every_form(three(), |it| {
        it.play("T1 * P1 * H1 * snap2 snap3 K1 T3 3>2 2>3");
        assert!(it.leads(3, 2));
        assert_eq!(it.at(3).last(), (2, 3));
    });
}

#[test]
fn raft_s07_a_follower_without_anything_gets_the_snapshot_in_chunks() {
    every_form(chunks(3), |it| {
        it.play("T1 *12 P1x2 *12 H1 *12 snap1 H1 *");
        assert_eq!((it.chunks(3), it.snapshot(3), it.x(3), it.commit(3)), (vec![0, 1, 2], Some((1, 3)), Some(2), 3));
    });
}

#[test]
fn raft_s08_a_follower_that_ends_at_the_base_needs_no_snapshot() {
    every_form(three(), |it| {
        it.play("T1 * P1 * H1 * snap1 cut3 P1 * heal H1 *");
        assert_eq!((it.chunks(3), it.log(3)), (vec![], vec![1; 3]));
    });
}

#[test]
fn raft_s09_a_lost_chunk_goes_again_with_each_heartbeat() {
    every_form(chunks(3), |it| {
        it.play("T1 *12 P1 *12 H1 *12 snap1 H1 1>3 3>1 1>3 3>1 1>3x H1 H1 *");
        assert_eq!((it.chunks(3), it.snapshot(3)), (vec![0, 1, 1, 1, 2], Some((1, 2))));
    });
}

#[test]
fn raft_s10_a_new_leader_sends_its_own_snapshot_from_the_start() {
    every_form(chunks(3), |it| {
        it.play("T1 *12 P1 *12 H1 *12 snap1 snap2 H1 1>3 3>1 1>3 3>1 x K1 T2 *");
        assert!(it.leads(2, 2));
        assert_eq!((it.chunks(3), it.snapshot(3), it.log(3)), (vec![0, 1, 0, 1, 2], Some((1, 2)), vec![2]));
    });
}

#[test]
fn raft_s11_a_restart_forgets_the_chunks_that_were_stored() {
    every_form(chunks(3), |it| {
        it.play("T1 *12 P1 *12 H1 *12 snap1 H1 1>3 3>1 1>3 3>1 K3 U3 *");
        assert_eq!((it.chunks(3), it.snapshot(3)), (vec![0, 1, 0, 1, 2], Some((1, 2))));
    });
}

#[test]
fn raft_s12_a_snapshot_takes_the_place_of_entries_that_nobody_else_has() {
    every_form(three(), |it| {
        it.play("T3 * P3x4 x K3 T1 *12 P1x2 *12 H1 *12 snap1 U3 H1 *");
        assert_eq!((it.snapshot(3), it.x(3), it.log(3)), (Some((2, 4)), Some(6), vec![]));
    });
}

#[test]
fn raft_s13_a_snapshot_that_brings_nothing_new_changes_nothing() {
    every_form(three(), |it| {
        it.play("T1 * P1x2 1>3=a 1>3=b *12 H1 *12 snap1 H1 1>3 3>1 1>3=c ~a ~b ~c");
        for _ in 0..2 {
            assert_eq!((it.snapshot(3), it.log(3), it.commit(3)), (None, vec![1; 3], 3));
            it.play("~c");
        }
        it.play("*");
        assert_eq!(it.commit(1), 3);
    });
}

#[test]
fn raft_s14_a_server_starts_from_its_snapshot() {
    every_form(three(), |it| {
        it.play("T1 * P1x2 * H1 * snap2 P1 * K2 U2");
        assert_eq!((it.commit(2), it.x(2), it.log(2)), (3, Some(2), vec![1]));
        it.play("H1 *");
        assert_eq!((it.commit(2), it.x(2)), (4, Some(3)));
    });
}

#[test]
fn raft_s15_what_is_below_the_base_agrees() {
    every_form(three(), |it| {
        it.play("T1 * P1 1>2=a ~a * P1 * H1 * snap2 ~a");
        assert_eq!((it.base(2), it.log(2), it.commit(2)), ((1, 3), vec![], 3));
        it.play("*");
        assert!(it.log(2).is_empty());
    });
}

#[test]
fn raft_s16_a_leader_ends_the_snapshot_it_began_and_then_sends_the_newer_one() {
    every_form(chunks(2), |it| {
        it.play("T1 *12 P1 *12 H1 *12 snap1 H1 1>3 3>1 1>3 3>1 P1 1>2 1>2 2>1 2>1 snap1 *");
        assert_eq!((it.base(1), it.chunks(3), it.snapshot(3)), ((1, 3), vec![0, 1, 0, 1], Some((1, 3))));
    });
}

#[test]
fn raft_m01_a_new_voter_gets_the_log_first() {
    every_form(of_which(3, 4), |it| {
        it.play("T1 * P1 * add4@1 *");
        assert_eq!(it.said(), ["OK(3)"]);
        (1..=4).for_each(|id| assert_eq!((it.voters(id), it.log(id)), (vec![1, 2, 3, 4], vec![1; 3])));
    });
}

#[test]
fn raft_m02_a_configuration_counts_before_it_is_committed() {
    every_form(of_which(3, 4), |it| {
        it.play("T1 * add4@1 *14");
        assert_eq!((it.members(1).0, it.voters(1), it.commit(1)), (2, vec![1, 2, 3, 4], 1));
        it.play("H1 *124");
        assert_eq!((it.commit(1), it.said()), (2, vec!["OK(2)".to_owned()]));
    });
}

#[test]
fn raft_m03_a_leader_changes_nothing_before_an_entry_of_its_term_is_committed() {
    every_form(three(), |it| {
        it.play("T1 * K1 T2 2>3 3>2 x rm1@2");
        assert_eq!(it.said(), ["NOT_READY"]);
        it.play("H2 * rm1@2");
        assert_eq!((it.said(), it.voters(2)), (vec![], vec![2, 3]));
    });
}

#[test]
fn raft_m04_one_change_at_a_time() {
    every_form(three(), |it| {
        it.play("T1 * rm3@1 x rm2@1");
        assert_eq!(it.said(), ["BUSY"]);
    });
}

#[test]
fn raft_m05_a_change_must_change_one_voter() {
    every_form(of_which(3, 5), |it| {
        it.play("T1 * add2@1 rm4@1 add45@1");
        assert_eq!(it.said(), ["INVALID"; 3]);
    });
}

#[test]
fn raft_m06_a_follower_goes_by_a_configuration_that_is_not_committed() {
    every_form(three(), |it| {
        it.play("T1 * rm3@1 1>2 x K1 T2");
        assert_eq!(it.voters(2), [1, 2]);
        assert!(it.flies(2, 1) && !it.flies(2, 3));
    });
}

#[test]
fn raft_m07_a_configuration_goes_with_its_entry() {
    every_form(three(), |it| {
        it.play("T1 * rm3@1 x K1 U1");
        assert_eq!(it.voters(1), [1, 2]);
        it.play("K1 T2 *23 U1 H2 *");
        assert_eq!((it.voters(1), it.log(1)), (vec![1, 2, 3], vec![1, 2]));
    });
}

#[test]
fn raft_m08_the_latest_configuration_judges_older_entries_too() {
    every_form(of_which(4, 4), |it| {
        it.play("T1 * P1 1>2 2>1 x");
        assert_eq!(it.commit(1), 1);
        it.play("rm4@1");
        assert_eq!((it.voters(1), it.commit(1)), (vec![1, 2, 3], 2));
    });
}

#[test]
fn raft_m09_a_new_voter_that_does_not_answer_is_given_up() {
    every_form(of_which(3, 4), |it| {
        it.play("T1 * K4 add4@1 +1000");
        assert_eq!((it.said(), it.log(1)), (vec!["TIMEOUT".to_owned()], vec![1]));
    });
}

#[test]
fn raft_m10_a_round_that_was_too_long_is_followed_by_another() {
    every_form(of_which(3, 4), |it| {
        it.play("T1 * learn4@1 * P1x2 1>4=a 1>4=b x add4@1 +600 ~a 4>1");
        assert_eq!(it.log(1).len(), 4);
        it.play("+600 ~b 4>1");
        assert_eq!((it.members(1).0, it.voters(1)), (5, vec![1, 2, 3, 4]));
    });
}

#[test]
fn raft_m11_a_learner_does_not_count_and_does_not_stand() {
    every_form(of_which(3, 4), |it| {
        it.play("T1 * learn4@1 * P1 1>4 4>1 T4");
        assert_eq!((it.commit(1), it.role(4)), (2, (RoleKind::Follower, 1)));
    });
}

#[test]
fn raft_m12_a_voter_can_become_a_learner() {
    every_form(three(), |it| {
        it.play("T1 * learn3@1 * P1 1>3 3>1");
        assert_eq!(it.commit(1), 2);
        it.play("1>2 2>1");
        assert_eq!(it.commit(1), 3);
    });
}

#[test]
fn raft_m13_a_removed_server_is_not_told() {
    every_form(three(), |it| {
        it.play("T1 * rm3@1 1>2 2>1 x H1");
        assert_eq!((it.commit(1), it.said(), it.voters(3)), (2, vec!["OK(2)".to_owned()], vec![1, 2, 3]));
        assert!(it.flies(1, 2) && !it.flies(1, 3));
    });
}

#[test]
fn raft_m14_a_leader_can_remove_itself() {
    every_form(of_which(4, 4), |it| {
        it.play("T1 * rm1@1 1>2 2>1");
        assert_eq!((it.commit(1), it.role(1)), (1, (RoleKind::Leader, 1)));
        it.play("1>3 3>1 T1");
        assert_eq!((it.commit(1), it.said(), it.role(1)), (2, vec!["OK(2)".to_owned()], (RoleKind::Follower, 1)));
    });
}

#[test]
fn raft_m15_whoever_knows_of_no_committed_removal_may_stand() {
    every_form(of_which(2, 2), |it| {
        it.play("T1 * rm1@1 x K1 U1 T2 *");
        assert_eq!(it.leaders(), []);
        it.play("T1 *");
        assert_eq!((it.role(1), it.log(1)), ((RoleKind::Follower, 3), vec![1, 1, 3]));
        assert_eq!((it.voters(1), it.voters(2)), (vec![2], vec![2]));
        assert!(it.commit(1) >= 2);
    });
}

#[test]
fn raft_m16_several_voters_change_through_a_joint_configuration() {
    every_form(of_which(3, 5), |it| {
        it.play("T1 * set145@1 *145");
        assert_eq!(it.members(1), (2, [vec![1, 4, 5], vec![1, 2, 3], vec![]]));
        assert_eq!(it.commit(1), 1);
        it.play("H1 *");
        assert_eq!((it.members(1).0, it.voters(1), it.commit(1)), (3, vec![1, 4, 5], 3));
        assert_eq!(it.said(), ["OK(3)"]);
    });
}

#[test]
fn raft_m17_a_candidate_needs_a_majority_of_both() {
    every_form(of_which(3, 5), |it| {
        it.play("T1 * set145@1 *145 K1 T4 4>5 5>4");
        assert_eq!(it.role(4), (RoleKind::Candidate, 2));
        it.play("4>2 2>4 4>3 3>4");
        assert!(it.leads(4, 2));
    });
}

#[test]
fn raft_m18_a_later_leader_ends_the_change() {
    every_form(of_which(3, 5), |it| {
        it.play("T1 * set145@1 *145 K1 T4 *2345");
        assert!(it.leads(4, 2));
        assert_eq!((it.members(4).0, it.voters(4), it.commit(4)), (4, vec![1, 4, 5], 4));
    });
}

#[test]
fn raft_m19_a_leader_that_is_not_in_the_new_set_steps_down() {
    every_form(of_which(3, 5), |it| {
        it.play("T1 * set245@1 *");
        assert_eq!((it.said(), it.role(1)), (vec!["OK(3)".to_owned()], (RoleKind::Follower, 1)));
    });
}

#[test]
fn raft_m20_a_cluster_begins_with_one_server() {
    every_form(of_which(1, 3), |it| {
        it.play("T1");
        assert!(it.leads(1, 1) && it.commit(1) == 1 && !it.flies(1, 2) && !it.flies(1, 3));
        it.play("add2@1 * add3@1 *");
        assert_eq!(it.said(), ["OK(2)", "OK(3)"]);
        (1..=3).for_each(|id| assert_eq!(it.voters(id), [1, 2, 3]));
    });
}

#[test]
fn raft_m21_a_server_answers_whoever_asks() {
    every_form(of_which(3, 4), |it| {
        it.play("T1 * add4@1 *14 K1 T4 *234");
        assert!(it.leads(4, 2));
    });
}

#[test]
fn raft_m22_a_new_voter_may_begin_with_a_snapshot() {
    every_form(of_which(3, 4), |it| {
        it.play("T1 * P1 * H1 * snap1 add4@1 *");
        assert_eq!((it.snapshot(4), it.members(4).0, it.voters(4)), (Some((1, 2)), 3, vec![1, 2, 3, 4]));
        let snapshot = it.at(4).snapshot().expect("it has one");
        assert_eq!(snapshot.members.1.voters, ReplicaSet::first(3));
    });
}

#[test]
fn raft_m23_a_server_with_a_new_disk_can_be_removed_and_added() {
    every_form(three(), |it| {
        it.play("T1 * P1 * rm3@1 * W3 add3@1 *");
        assert_eq!((it.voters(3), it.log(3)), (vec![1, 2, 3], vec![1; 4]));
    });
}

#[test]
fn raft_t01_the_target_asks_no_pre_vote_and_is_granted() {
    every_form(both(5, |raft| (raft.rules.pre_vote, raft.rules.check_quorum) = (true, true)), |it| {
        it.play("T1 * H1 * to4@1 *");
        assert!(it.leads(4, 2));
    });
}

#[test]
fn raft_t02_the_target_gets_the_log_first() {
    every_form(three(), |it| {
        it.play("T1 * cut3 P1 * heal to3@1 *");
        assert!(it.leads(3, 2));
        assert_eq!(it.log(3), [1, 1, 2]);
    });
}

#[test]
fn raft_t03_a_leader_that_hands_over_takes_no_writes_and_serves_reads() {
    every_form(three(), |it| {
        it.play("T1 * P1 * cut3 to3@1 P1 R1 *12");
        assert_eq!((it.said(), it.log(1).len()), (vec!["TRANSFERRING(3)".to_owned(), "1".to_owned()], 2));
    });
}

#[test]
fn raft_t04_a_transfer_is_given_up() {
    every_form(three(), |it| {
        it.play("T1 * cut3 to3@1 x +999 P1");
        assert_eq!(it.said(), ["TRANSFERRING(3)"]);
        it.play("+1 P1 *12");
        assert_eq!((it.said(), it.commit(1)), (vec![], 2));
    });
}

#[test]
fn raft_t05_a_late_timeout_now_costs_an_election() {
    every_form(three(), |it| {
        it.play("T1 * to2@1 1>2=a x +1000 x P1 *13 ~a *");
        assert_eq!((it.leaders(), it.role(2).1, it.role(1).1), (vec![], 2, 2));
    });
}

#[test]
fn raft_t06_an_older_timeout_now_is_ignored() {
    every_form(three(), |it| {
        it.play("T1 * to2@1 1>2=a x K1 T3 *23 ~a");
        assert_eq!((it.leaders(), it.role(2)), (vec![(3, 2)], (RoleKind::Follower, 2)));
    });
}

#[test]
fn raft_t07_a_learner_is_no_target() {
    every_form(of_which(3, 4), |it| {
        it.play("T1 * learn4@1 *");
        assert_eq!(it.said(), ["OK(2)"]);
        it.play("to4@1");
        assert_eq!(it.said(), ["INVALID"]);
    });
}

#[test]
fn raft_t08_without_a_name_the_best_placed_leads() {
    every_form(three(), |it| {
        it.play("T1 * cut2 P1 * heal to@1 *");
        assert!(it.leads(3, 2));
    });
}

#[test]
fn raft_t09_a_follower_passes_the_request_on() {
    every_form(three(), |it| {
        it.play("T1 * to3@2 *");
        assert!(it.leads(3, 2));
    });
}

#[test]
fn raft_t10_removing_the_target_ends_the_transfer() {
    every_form(three(), |it| {
        it.play("T1 * cut3 to3@1 rm3@1 *12");
        assert_eq!((it.said(), it.leads(1, 1)), (vec!["OK(2)".to_owned()], true));
    });
}

#[test]
fn raft_r01_a_read_waits_for_a_majority() {
    every_form(three(), |it| {
        it.play("T1 * P1 * R1");
        assert!(it.said().is_empty() && it.flies(1, 2) && it.flies(1, 3));
        it.play("1>2 2>1");
        assert_eq!(it.said(), ["1"]);
    });
}

#[test]
fn raft_r02_the_answer_to_an_earlier_heartbeat_proves_nothing() {
    every_form(three(), |it| {
        it.play("T1 * P1 * H1 1>2 R1 2>1");
        assert_eq!(it.said(), [""; 0]);
        it.play("1>2 2>1");
        assert_eq!(it.said(), ["1"]);
    });
}

#[test]
fn raft_r03_a_new_leader_does_not_know_what_is_committed() {
    every_form(three(), |it| {
        it.play("T1 * P1 1>2 2>1 x K1 T2 2>3 3>2 x R2");
        assert!(it.said().is_empty() && !it.flies(2, 3));
        it.play("H2 *");
        assert_eq!(it.said(), ["1"]);
    });
}

#[test]
fn raft_r04_a_deposed_leader_does_not_answer() {
    every_form(both(3, |raft| raft.rules.check_quorum = true), |it| {
        it.play("T1 * P1 * H1 * cut1 +1000 T2 *23 P2 *23 R1");
        assert_eq!((it.said(), it.x(2)), (vec![], Some(2)));
        it.play("+1000");
        assert_eq!(it.said(), ["NOT_LEADER"]);
    });
}

#[test]
fn raft_r05_a_refusal_counts_for_a_read() {
    every_form(three(), |it| {
        it.play("T1 * cut3 P1 * heal R1 1>3 3>1");
        assert_eq!(it.said(), ["1"]);
    });
}

#[test]
fn raft_r06_with_a_lease_a_read_is_answered_at_once() {
    every_form(leases(), |it| {
        it.play("T1 * P1 * H1 * +908 x R1");
        assert!(it.said() == ["1"] && !it.flies(1, 2));
        it.play("+1 x R1");
        assert!(it.said().is_empty() && it.flies(1, 2) && it.flies(1, 3));
    });
}

#[test]
fn raft_r07_a_lease_counts_from_when_the_heartbeat_was_sent() {
    every_form(leases(), |it| {
        it.play("T1 * P1 * +500 1>2=a x +300 x ~a 2>1 +608 x R1");
        assert_eq!(it.said(), ["1"]);
        it.play("+1 x R1");
        assert_eq!(it.said(), [""; 0]);
    });
}

#[test]
fn raft_r08_whoever_has_told_another_to_stand_has_no_lease() {
    every_form(leases(), |it| {
        it.play("T1 * P1 * H1 * to2@1 x R1");
        assert_eq!(it.said(), [""; 0]);
        it.play("x +1000 *");
        it.said();
        it.play("H1 * R1");
        assert_eq!(it.said(), [""; 0]);
        it.play("*");
        assert_eq!(it.said(), ["1"]);
    });
}

#[test]
fn raft_r09_a_server_that_starts_may_have_promised_to_wait() {
    every_form(leases(), |it| {
        it.play("T1 * H1 * K2 U2 T3 3>2");
        assert!(!it.flies(2, 3));
        it.play("x +1000 T3 3>2");
        assert!(it.flies(2, 3));
        it.play("2>3");
        assert_eq!(it.role(3).0, RoleKind::Leader);
    });
}

#[test]
fn raft_r10_a_later_term_does_not_make_a_server_forget_whom_it_heard() {
    every_form(leases(), |it| {
        it.play("T2 2>3=a x T1 T1 * H1 * cut13 T3 x ~a 3>2 T3 3>2");
        assert!(it.leads(1, 2) && it.role(2).1 == 3 && !it.flies(2, 3));
    });
}

#[test]
fn raft_r11_a_follower_asks_its_leader_and_answers_itself() {
    every_form(three(), |it| {
        it.play("T1 * P1 * P1 1>2 2>1 x R3");
        assert!(it.said().is_empty() && it.flies(3, 1));
        it.play("*");
        assert_eq!((it.said(), it.x(3)), (vec!["2".to_owned()], Some(2)));
    });
}

#[test]
fn raft_r12_a_follower_whose_term_rises_gives_up() {
    every_form(three(), |it| {
        it.play("T1 * cut13 R3 T2 *23");
        assert_eq!(it.said(), ["NOT_LEADER"]);
    });
}

#[test]
fn raft_r13_a_follower_without_a_leader_says_so() {
    every_form(three(), |it| {
        it.play("R3");
        assert_eq!(it.said(), ["NOT_LEADER"]);
    });
}

#[test]
fn raft_r14_a_read_can_go_through_the_log() {
    every_form(both(3, |raft| raft.reads = Reads::Log), |it| {
        it.play("T1 * P1 * R1 *");
        assert_eq!((it.said(), it.log(1).len()), (vec!["1".to_owned()], 3));
    });
}

#[test]
fn raft_r15_a_server_that_is_alone_answers_at_once() {
    every_form(of_which(1, 1), |it| {
        it.play("T1 P1 R1");
        assert_eq!(it.said(), ["1"]);
    });
}

#[test]
fn raft_c01_a_session_is_named_by_its_entry() {
    every_form(three(), |it| {
        it.play("T1 * reg@1 *");
        assert_eq!(it.said(), ["2"]);
    });
}

#[test]
fn raft_c02_a_command_that_is_sent_twice_runs_once() {
    every_form(three(), |it| {
        it.play("T1 * reg@1 *");
        it.said();
        it.play("2#1@1 2#1@1 *");
        assert_eq!((it.said(), it.x(1), it.log(1).len()), (vec!["1".to_owned(); 2], Some(1), 4));
    });
}

#[test]
fn raft_c03_a_number_that_comes_too_late_does_not_run() {
    every_form(three(), |it| {
        it.play("T1 * reg@1 *");
        it.said();
        it.play("2#1@1 2#3@1 2#2@1 *");
        assert_eq!((it.said(), it.x(1)), (["1", "2", "SESSION_EXPIRED"].map(str::to_owned).to_vec(), Some(2)));
    });
}

#[test]
fn raft_c04_a_session_that_nobody_knows() {
    every_form(three(), |it| {
        it.play("T1 * 7#1@1 *");
        assert_eq!((it.said(), it.log(1).len(), it.x(1)), (vec!["SESSION_EXPIRED".to_owned()], 2, None));
    });
}

fn open(it: &Play, shown: u8) -> Vec<u64> {
    use raftwerk::raft::Replica;
    it.at(shown).listener().sessions().iter().map(|session| session.id).collect()
}

#[test]
fn raft_c05_one_session_too_many_ends_the_oldest() {
    every_form(sessions(2), |it| {
        it.play("T1 * reg@1 reg@1 reg@1 * H1 *");
        (1..=3).for_each(|id| assert_eq!(open(it, id), [3, 4]));
    });
}

#[test]
fn raft_c06_a_session_that_was_used_lately_stays() {
    every_form(sessions(2), |it| {
        it.play("T1 * reg@1 reg@1 * 2#1@1 * reg@1 * H1 *");
        (1..=3).for_each(|id| assert_eq!(open(it, id), [2, 5]));
    });
}

#[test]
fn raft_c07_snapshots_hold_the_sessions() {
    every_form(three(), |it| {
        it.play("T1 * reg@1 * 2#1@1 * H1 * snap3 K3 U3 T3 *");
        it.said();
        it.play("2#1@3 *");
        assert!(it.leads(3, 2));
        assert_eq!((it.said(), it.x(3)), (vec!["1".to_owned()], Some(1)));
    });
}

#[test]
fn raft_c08_a_command_that_was_taken_by_a_deposed_leader_can_be_sent_again() {
    every_form(three(), |it| {
        it.play("T1 * reg@1 * H1 * cut1");
        it.said();
        it.play("2#1@1 T2 *23 2#1@2 *23");
        assert_eq!(it.said(), ["1"]);
        it.play("heal H2 *");
        assert_eq!((it.said(), it.x(1)), (vec!["UNKNOWN".to_owned()], Some(1)));
    });
}
