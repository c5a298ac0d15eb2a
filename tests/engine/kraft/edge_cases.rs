//! KRaft edge cases from other test suites and from Kafka's bug reports.

use super::single_node::{
    ET, FORMS, Given, SingleNode, answer, end_quorum, fetch, fetched, fine, granted, pre_vote, vote,
};
use raftwerk::raft::kraft::{Address, Body, ErrorCode, FetchOutcome};
use raftwerk::raft::{
    AppendError, EpochEnd, ExecutorMode, Replica, ReplicaId, RequestError, RoleKind, TaskError, TimerKind, UserRequest,
};

fn at(node: &SingleNode) -> (RoleKind, u32) {
    (node.role(), node.status().epoch)
}

fn started(given: Given) -> SingleNode {
    let mut node = given.start();
    node.run();
    node
}

#[test]
fn a_restarted_leader_starts_resigned() {
    for mode in FORMS {
        let start = || started(Given::voter(2, mode).stored(2, Some(0), None));
        let mut node = start();
        assert_eq!(at(&node), (RoleKind::Resigned, 2));
        let refused = node.ask_now(UserRequest::Append { epoch: 2, key: 0, value: 0, count: 1 });
        let error = RequestError::Append(AppendError::NotLeader { epoch: 2 });
        assert_eq!(refused, Err(TaskError::Refused(error)));
        let told = node.take_sent();
        assert!(matches!(told[0].1.body, Body::EndQuorumEpochRequest { epoch: 2, .. }));
        node.reply(1, told[0].1.clone(), |header| Body::EndQuorumEpochResponse { header });
        node.sleep(6_000);
        assert_eq!(node.take_sent().len(), 0, "not again once it is acknowledged");
        let body = node.request(1, vote(2, (0, 0)));
        assert_eq!((answer(&body), granted(&body)), ((ErrorCode::None, 2, Some(0)), false));
        let body = node.request(1, vote(3, (0, 0)));
        assert_eq!((answer(&body), granted(&body)), ((ErrorCode::None, 3, None), true));
        assert_eq!((at(&node), node.status().voted), ((RoleKind::Unattached, 3), Some(ReplicaId(1))));

        let mut node = start();
        let body = node.request(1, pre_vote(2, (0, 0)));
        assert_eq!((answer(&body), granted(&body)), ((ErrorCode::None, 2, Some(0)), true));
        node.sleep_only(ET);
        assert!(node.poll());
        assert_eq!((at(&node), node.left_ms(TimerKind::Election)), ((RoleKind::Unattached, 3), Some(0)));
        assert!(node.poll());
        assert_eq!(at(&node), (RoleKind::Prospective, 3));
    }
}

#[test]
fn successors_back_off_according_to_their_rank() {
    for mode in FORMS {
        let follower = || started(Given::voter(4, mode).stored(2, Some(1), None));
        // The first successor does not wait.
        let mut node = follower();
        assert_eq!(answer(&node.request(1, end_quorum(2, 1, &[0]))), (ErrorCode::None, 2, Some(1)));
        assert_eq!((at(&node), node.replica().stored().leader), ((RoleKind::Prospective, 2), Some(ReplicaId(1))));
        // The backoff is 50 ms for the second of two, 25 and 50 ms for the second and third of three.
        for (successors, wait_ms) in [(&[2, 0][..], 50), (&[2, 0, 3][..], 25), (&[2, 3, 0][..], 50), (&[2, 3][..], 100)]
        {
            let mut node = follower();
            node.request(1, end_quorum(2, 1, successors));
            node.sleep(wait_ms - 1);
            assert_eq!(at(&node), (RoleKind::Follower, 2), "{successors:?}");
            node.take_sent();
            node.sleep(1);
            assert_eq!(at(&node), (RoleKind::Prospective, 2), "{successors:?}");
            let asked = node.take_sent();
            assert_eq!(asked.len(), 3);
            assert!(asked.iter().all(|(_, message)| matches!(
                message.body,
                Body::VoteRequest { epoch: 2, last_epoch: 0, last_offset: 0, pre_vote: true }
            )));
        }
        // After the request timeout, EndQuorumEpoch is resent only to the voter that did not respond.
        let mut node = started(Given::voter(3, mode).stored(2, Some(0), None));
        let told = node.take_sent();
        node.reply(1, told[0].1.clone(), |header| Body::EndQuorumEpochResponse { header });
        node.sleep(5_000);
        assert_eq!(node.asked(|body| matches!(body, Body::EndQuorumEpochRequest { .. })), [2]);
        // A leader and a candidate fence an EndQuorumEpoch from an earlier epoch.
        let mut leader = SingleNode::leader(3, mode, 7);
        assert_eq!(answer(&leader.request(1, end_quorum(5, 1, &[0]))), (ErrorCode::FencedLeaderEpoch, 7, Some(0)));
        assert_eq!(at(&leader), (RoleKind::Leader, 7));
        let mut candidate = started(Given::voter(3, mode).stored(7, None, Some(0)));
        assert_eq!(answer(&candidate.request(1, end_quorum(5, 1, &[0]))), (ErrorCode::FencedLeaderEpoch, 7, None));
        assert_eq!(at(&candidate), (RoleKind::Candidate, 7));
    }
}

/// Each state in epoch 2, with its response to a PreVote of that epoch: whether it grants, and which leader it names.
fn states(mode: ExecutorMode) -> Vec<(&'static str, SingleNode, bool, Option<u8>)> {
    let voter = || Given::voter(3, mode);
    let mut fetched_once = started(voter().stored(2, Some(2), None));
    let sent = fetched_once.take_sent();
    fetched_once.answer(2, &sent[0].1, fetched(fine(2, Some(2)), 0, None));
    let mut prospective = started(voter().stored(2, None, None));
    prospective.sleep(ET);
    let mut resigned = SingleNode::leader(3, mode, 2);
    resigned.ask_now(UserRequest::Resign { epoch: 2 }).expect("it leads");
    vec![
        ("follower that has not fetched", started(voter().stored(2, Some(2), None)), true, Some(2)),
        ("follower that has fetched", fetched_once, false, Some(2)),
        ("candidate", started(voter().stored(2, None, Some(0))), true, None),
        ("prospective", prospective, true, None),
        ("unattached", started(voter().stored(2, None, None)), true, None),
        ("unattached that has voted", started(voter().stored(2, None, Some(2))), true, None),
        ("leader", SingleNode::leader(3, mode, 2), false, Some(0)),
        ("resigned", resigned, true, Some(0)),
    ]
}

#[test]
fn only_the_leader_and_a_follower_that_has_fetched_reject_an_up_to_date_pre_vote() {
    for mode in FORMS {
        for (name, mut node, is_granted, leader) in states(mode) {
            let before = node.status();
            let body = node.request(1, pre_vote(1, (9, 1)));
            assert_eq!((answer(&body).0, granted(&body)), (ErrorCode::FencedLeaderEpoch, false), "{name}");
            for last in [(-1, 0), (0, -1), (0, 3)] {
                let body = node.request(1, pre_vote(2, last));
                assert_eq!(answer(&body), (ErrorCode::InvalidRequest, 2, leader), "{name} {last:?}");
            }
            let body = node.request(1, pre_vote(2, (9, 2)));
            assert_eq!((granted(&body), answer(&body).2), (is_granted, leader), "{name}");
            if is_granted {
                for asker in [1, 2] {
                    assert!(granted(&node.request(asker, pre_vote(2, (9, 2)))), "{name}, again");
                }
            }
            assert_eq!(node.status(), before, "{name}");
            let body = node.request(1, pre_vote(3, (9, 2)));
            assert_eq!((granted(&body), answer(&body)), (true, (ErrorCode::None, 3, None)), "{name}");
            assert_eq!((at(&node), node.status().voted), ((RoleKind::Unattached, 3), None), "{name}");
        }
        let mut node = started(Given::voter(3, mode).log(&[(2, 3)]).stored(2, None, None));
        assert!(!granted(&node.request(1, pre_vote(2, (1, 2)))), "its log is behind");
        // A voter key that is not ours: the epoch is taken over first.
        let body = node.request_for(Address::of(ReplicaId(9)), 1, pre_vote(3, (9, 2)));
        assert_eq!(answer(&body), (ErrorCode::InvalidVoterKey, 3, None));
    }
}

#[test]
fn the_high_watermark_needs_the_leaders_first_record() {
    for mode in FORMS {
        let mut node = Given::voter(2, mode).log(&[(4, 10)]).stored(4, None, None).lead();
        node.ask_now(UserRequest::Append { epoch: 5, key: 0, value: 0, count: 2 }).expect("it leads");
        assert_eq!(node.status().end_offset, 13);
        for (offset, last_epoch, known) in [(10, 4, None), (11, 5, Some(11)), (13, 5, Some(13)), (11, 5, Some(13))] {
            node.request(1, fetch(5, offset, last_epoch));
            assert_eq!(node.status().committed, known, "fetched at {offset}");
        }
    }
}

#[test]
fn diverging_logs_are_truncated_at_the_end_of_the_common_epoch() {
    for mode in FORMS {
        // The leader names its largest epoch that is not above the follower's.
        let mut leader = Given::voter(2, mode).log(&[(1, 3), (3, 3), (5, 3)]).stored(5, None, None).lead();
        let asked =
            Body::FetchRequest { epoch: 6, offset: 6, last_epoch: 2, high_watermark: i64::MAX, max_wait_ms: 500 };
        let body = leader.request(1, asked);
        let known = EpochEnd { epoch: 1, end_offset: 3 };
        assert!(matches!(body, Body::FetchResponse { outcome: FetchOutcome::Diverging(it), .. } if it == known));
        // The follower truncates its log, and fetches from the new end.
        let mut node = started(Given::voter(2, mode).batches(3, &[2, 1]).stored(5, Some(1), None));
        let sent = node.take_sent();
        let outcome = FetchOutcome::Diverging(EpochEnd { epoch: 3, end_offset: 2 });
        node.answer(1, &sent[0].1, Body::FetchResponse { header: fine(5, Some(1)), high_watermark: -1, outcome });
        assert_eq!(node.replica().log().end_offset(), 2);
        let sent = node.take_sent();
        assert!(matches!(sent[0].1.body, Body::FetchRequest { offset: 2, last_epoch: 3, .. }), "{sent:?}");
    }
}
