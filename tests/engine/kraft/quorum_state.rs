//! The persistent state and the role transitions, with an election timeout of 5,000 ms and a fetch timeout of 10,000
//! ms.
//!
//! No message can cause a forbidden transition, so `raft/kraft/transition_tests.rs` tries those directly.

use super::single_node::{FORMS, Given, SingleNode, begin_quorum, fetch, fine, granted, pre_vote, vote};
use raftwerk::raft::kraft::{Body, ErrorCode, ResponseHeader, Role};
use raftwerk::raft::{ExecutorMode, Fault, Replica, ReplicaId, RoleKind, TimerKind};

const ET: u64 = 5_000;
const FT: u64 = 10_000;

fn given(voters: u8, mode: ExecutorMode) -> Given {
    Given::voter(voters, mode).set(|settings| {
        settings.election_timeout_ms = 5_000;
        settings.fetch_timeout_ms = 10_000;
    })
}

/// Kafka rejects a stored vote only on a node without an id. Every node here has an id, so even an observer keeps its vote.
#[test]
fn an_observer_starts_with_its_stored_vote() {
    for mode in FORMS {
        let mut node = started(Given::observer(3, mode).stored(5, None, Some(1)));
        assert_eq!((at(&node), stored(&node), node.failure()), ((RoleKind::Unattached, 5), (None, Some(1), 5), None));
        assert!(!granted(&node.request(2, vote(5, (0, 0)))));
        assert!(granted(&node.request(1, vote(5, (0, 0)))));
    }
}

fn at(node: &SingleNode) -> (RoleKind, u32) {
    (node.role(), node.status().epoch)
}

/// (leader, vote, epoch) as stored.
fn stored(node: &SingleNode) -> (Option<u8>, Option<u8>, u32) {
    let record = node.replica().stored();
    (record.leader.map(|id| id.0), record.voted.map(|id| id.0), record.epoch)
}

fn started(given: Given) -> SingleNode {
    let mut node = given.start();
    node.run();
    node
}

#[test]
fn a_node_without_a_stored_leader_starts_unattached() {
    for mode in FORMS {
        for voted in [None, Some(1)] {
            let node = started(given(3, mode).part(2_500).stored(5, None, voted));
            assert_eq!((at(&node), stored(&node)), ((RoleKind::Unattached, 5), (None, voted, 5)));
            assert_eq!(node.left_ms(TimerKind::Election), Some(7_500));
        }
    }
}

#[test]
fn a_node_with_a_stored_leader_starts_as_a_follower() {
    for mode in FORMS {
        for voted in [None, Some(2)] {
            let node = started(given(3, mode).stored(5, Some(1), voted));
            assert_eq!((at(&node), stored(&node)), ((RoleKind::Follower, 5), (Some(1), voted, 5)));
            assert_eq!(node.left_ms(TimerKind::Fetch), Some(10_000));
        }
    }
}

#[test]
fn a_stored_leader_that_is_unknown_is_kept() {
    for mode in FORMS {
        let node = started(given(3, mode).stored(5, Some(3), None));
        assert_eq!((at(&node), stored(&node)), ((RoleKind::Unattached, 5), (Some(3), None, 5)));
    }
}

#[test]
fn a_node_with_a_stored_vote_for_itself_starts_as_a_candidate() {
    for mode in FORMS {
        let node = started(given(3, mode).part(2_500).stored(5, None, Some(0)));
        assert_eq!(at(&node), (RoleKind::Candidate, 5));
        let summary = node.replica().votes();
        assert_eq!((summary.granted.iter().collect::<Vec<_>>(), summary.refused.len()), (vec![ReplicaId(0)], 0));
        assert_eq!(node.left_ms(TimerKind::Election), Some(7_500));
    }
}

#[test]
fn a_node_stored_as_leader_starts_resigned() {
    for mode in FORMS {
        let node = started(given(3, mode).part(2_500).stored(5, Some(0), None));
        assert_eq!(at(&node), (RoleKind::Resigned, 5));
        let Role::Resigned { unacked, .. } = node.replica().role() else { panic!("it is resigned") };
        assert_eq!(unacked.iter().map(|id| id.0).collect::<Vec<_>>(), [1, 2]);
        assert_eq!(node.left_ms(TimerKind::Election), Some(7_500));
    }
}

#[test]
fn a_node_starts_in_the_epoch_of_its_log_if_the_stored_epoch_is_lower() {
    for mode in FORMS {
        let node = started(given(3, mode).log(&[(4, 1)]).stored(0, None, None));
        assert_eq!((at(&node), stored(&node)), ((RoleKind::Unattached, 4), (None, None, 4)));
    }
}

#[test]
fn a_higher_epoch_does_not_reset_the_election_timer() {
    for mode in FORMS {
        let mut node = started(given(3, mode).part(2_500).stored(5, None, None));
        node.sleep(1_000);
        // Behind, so that it gets no vote, and with it no new timer.
        let mut lone_with_log = started(given(3, mode).part(2_500).log(&[(5, 2)]).stored(5, None, None));
        lone_with_log.sleep(1_000);
        assert!(!granted(&lone_with_log.request(1, vote(6, (1, 5)))));
        assert_eq!(at(&lone_with_log), (RoleKind::Unattached, 6));
        assert_eq!(lone_with_log.left_ms(TimerKind::Election), Some(6_500));
        assert!(granted(&node.request(1, pre_vote(6, (1, 5)))), "a PreVote takes no vote");
        assert_eq!((at(&node), node.left_ms(TimerKind::Election)), ((RoleKind::Unattached, 6), Some(6_500)));
    }
}

#[test]
fn granting_a_vote_resets_the_election_timer() {
    for mode in FORMS {
        let mut node = started(given(3, mode).part(2_500).stored(5, None, None));
        node.sleep(1_000);
        assert!(granted(&node.request(1, vote(5, (1, 1)))));
        assert_eq!(stored(&node), (None, Some(1), 5));
        assert_eq!(node.left_ms(TimerKind::Election), Some(7_500));
    }
}

#[test]
fn an_unattached_node_becomes_prospective_and_then_a_candidate() {
    for mode in FORMS {
        let mut node = started(given(2, mode).part(2_500));
        node.sleep(7_500);
        assert_eq!((at(&node), stored(&node)), ((RoleKind::Prospective, 0), (None, None, 0)));
        assert_eq!(node.left_ms(TimerKind::Election), Some(7_500));
        node.set_part(3_000);
        let asked = node.take_sent();
        node.grant(1, &asked);
        assert_eq!((at(&node), stored(&node)), ((RoleKind::Candidate, 1), (None, Some(0), 1)));
        assert_eq!(node.left_ms(TimerKind::Election), Some(8_000));
    }
}

#[test]
fn a_vote_survives_role_changes_within_its_epoch() {
    for mode in FORMS {
        let mut node = started(given(3, mode).stored(0, None, Some(1)));
        node.sleep(ET);
        assert_eq!(at(&node), (RoleKind::Prospective, 0));
        node.request(2, begin_quorum(0, 2));
        assert_eq!((at(&node), stored(&node)), ((RoleKind::Follower, 0), (Some(2), Some(1), 0)));
        node.sleep(FT);
        assert_eq!((at(&node), stored(&node)), ((RoleKind::Prospective, 0), (Some(2), Some(1), 0)));

        let mut node = started(given(3, mode).stored(0, None, Some(1)));
        node.sleep(ET);
        node.sleep_only(ET);
        assert!(node.poll());
        assert_eq!((at(&node), stored(&node)), ((RoleKind::Unattached, 0), (None, Some(1), 0)));
    }
}

#[test]
fn a_candidate_can_become_unattached_a_follower_or_prospective() {
    for mode in FORMS {
        let start = || started(given(3, mode).part(3_000).stored(1, None, Some(0)));
        let mut node = start();
        node.request(1, pre_vote(5, (0, 0)));
        assert_eq!((at(&node), stored(&node)), ((RoleKind::Unattached, 5), (None, None, 5)));
        let mut node = start();
        node.request(1, begin_quorum(1, 1));
        assert_eq!(stored(&node), (Some(1), Some(0), 1));
        let mut node = start();
        node.request(1, begin_quorum(5, 1));
        assert_eq!(stored(&node), (Some(1), None, 5));
        let mut node = start();
        node.sleep(8_000);
        assert_eq!((at(&node), stored(&node)), ((RoleKind::Prospective, 1), (None, Some(0), 1)));
        assert_eq!(node.left_ms(TimerKind::Election), Some(8_000));
    }
}

#[test]
fn a_new_leader_starts_without_a_high_watermark() {
    for mode in FORMS {
        let mut node = started(given(2, mode).stored(1, None, Some(0)));
        assert_eq!(at(&node), (RoleKind::Candidate, 1));
        let asked = node.take_sent();
        node.grant(1, &asked);
        assert_eq!((at(&node), node.status().committed), ((RoleKind::Leader, 1), None));
    }
}

#[test]
fn a_leader_adopts_a_higher_epoch() {
    for mode in FORMS {
        let mut node = given(2, mode).lead();
        node.request(1, pre_vote(5, (9, 1)));
        assert_eq!((at(&node), stored(&node)), ((RoleKind::Unattached, 5), (None, None, 5)));
        let mut node = given(2, mode).lead();
        node.request(1, begin_quorum(5, 1));
        assert_eq!((at(&node), stored(&node)), ((RoleKind::Follower, 5), (Some(1), None, 5)));
    }
}

#[test]
fn a_second_leader_in_a_followers_epoch_is_a_fault() {
    for mode in FORMS {
        let mut node = started(given(3, mode).stored(8, Some(2), None));
        node.request(2, begin_quorum(8, 2));
        assert_eq!((at(&node), node.failure()), ((RoleKind::Follower, 8), None));
        assert!(!granted(&node.request(1, vote(8, (9, 1)))), "no vote in an epoch that has a leader");
        node.request_later(1, begin_quorum(8, 1));
        node.run();
        let fault = node.failure().map(|failure| failure.fault);
        assert_eq!(fault, Some(Fault::ContradictoryLeader { epoch: 8 }));
    }
}

#[test]
fn the_high_watermark_survives_role_changes_until_the_node_becomes_leader() {
    for mode in FORMS {
        let mut disk = Given::voter(2, mode).log(&[(5, 10)]).taken_disk();
        disk.high_watermark = Some(10);
        let mut node = started(given(2, mode).disk(disk).stored(5, Some(1), None));
        let known = |node: &SingleNode| node.status().committed;
        assert_eq!((node.role(), known(&node)), (RoleKind::Follower, Some(10)));
        assert!(granted(&node.request(1, vote(6, (10, 5)))));
        assert_eq!((node.role(), known(&node)), (RoleKind::Unattached, Some(10)));
        node.sleep(ET);
        assert_eq!((node.role(), known(&node)), (RoleKind::Prospective, Some(10)));
        let asked = node.take_sent();
        node.grant(1, &asked);
        assert_eq!((node.role(), known(&node)), (RoleKind::Candidate, Some(10)));
        let asked = node.take_sent();
        node.grant(1, &asked);
        assert_eq!((node.role(), known(&node)), (RoleKind::Leader, None));
    }
}

#[test]
fn a_request_that_names_its_receiver_as_the_new_leader_is_a_fault() {
    for mode in FORMS {
        let mut node = started(given(3, mode).stored(5, None, None));
        node.request_later(1, begin_quorum(6, 0));
        node.run();
        let fault = node.failure().map(|failure| failure.fault);
        assert_eq!(fault, Some(Fault::ContradictoryLeader { epoch: 6 }));
    }
}

#[test]
fn an_observer_that_loses_its_leader_has_no_election_timer() {
    for mode in FORMS {
        let mut node = started(Given::observer(3, mode).stored(5, Some(1), None));
        node.request(2, pre_vote(6, (0, 0)));
        assert_eq!((at(&node), node.left_ms(TimerKind::Election)), ((RoleKind::Unattached, 6), None));
        assert!(granted(&node.request(2, vote(6, (0, 0)))));
        node.request(1, begin_quorum(6, 1));
        assert_eq!(at(&node), (RoleKind::Follower, 6));
    }
}

#[test]
fn a_resigned_node_adopts_a_higher_epoch_and_fails_on_another_leader_of_its_epoch() {
    for mode in FORMS {
        let start = || started(given(3, mode).stored(5, Some(0), None));
        let mut node = start();
        node.request(1, pre_vote(6, (0, 0)));
        assert_eq!(at(&node), (RoleKind::Unattached, 6));
        // A fetch answer that calls it leader changes nothing; another leader of its epoch is a fault (KAFKA-18379).
        let mut node = start();
        node.request(1, fetch(5, 0, 0));
        assert_eq!(at(&node), (RoleKind::Resigned, 5));
        let told = node.take_sent();
        let other = ResponseHeader { error: ErrorCode::None, ..fine(5, Some(0)) };
        node.answer(1, &told[0].1, Body::EndQuorumEpochResponse { header: other });
        assert_eq!((at(&node), node.failure()), ((RoleKind::Resigned, 5), None));
        node.request_later(1, begin_quorum(5, 1));
        node.run();
        assert_eq!(node.failure().map(|failure| failure.fault), Some(Fault::ContradictoryLeader { epoch: 5 }));
    }
}
