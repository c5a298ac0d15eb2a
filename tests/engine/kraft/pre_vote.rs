//! PreVote, and which records a follower appends.

use super::single_node::{
    ET, FORMS, Given, SingleNode, answer, begin_quorum, fetched, fine, granted, pre_vote, records,
};
use raftwerk::raft::kraft::{Body, ErrorCode, KRaftMessage, ResponseHeader};
use raftwerk::raft::{ExecutorMode, ReplicaId, RoleKind, TimerKind};

const FT: u64 = 50_000;

fn at(node: &SingleNode) -> (RoleKind, u32) {
    (node.role(), node.status().epoch)
}

fn follower_of_2(mode: ExecutorMode) -> SingleNode {
    let mut node = Given::voter(3, mode).stored(2, Some(2), None).start();
    node.run();
    node
}

fn having_fetched(mode: ExecutorMode) -> SingleNode {
    let mut node = follower_of_2(mode);
    let sent = node.take_sent();
    node.answer(2, &sent[0].1, fetched(fine(2, Some(2)), 0, None));
    node
}

#[test]
fn a_follower_that_has_not_fetched_grants_a_pre_vote() {
    for mode in FORMS {
        let mut node = follower_of_2(mode);
        let before = node.replica().stored();
        let body = node.request(1, pre_vote(2, (1, 2)));
        assert_eq!((answer(&body), granted(&body)), ((ErrorCode::None, 2, Some(2)), true));
        assert_eq!((node.replica().stored(), at(&node)), (before, (RoleKind::Follower, 2)));
    }
}

#[test]
fn a_follower_that_has_fetched_rejects_a_pre_vote() {
    for mode in FORMS {
        for asker in [1, 3] {
            let mut node = having_fetched(mode);
            assert!(!granted(&node.request(asker, pre_vote(2, (1, 2)))));
        }
    }
}

#[test]
fn a_node_adopts_the_higher_epoch_of_a_pre_vote() {
    for mode in FORMS {
        let mut node = having_fetched(mode);
        let body = node.request(1, pre_vote(3, (1, 3)));
        assert_eq!((answer(&body), granted(&body)), ((ErrorCode::None, 3, None), true));
        assert_eq!((at(&node), node.status().voted), ((RoleKind::Unattached, 3), None));
    }
}

#[test]
fn a_candidate_grants_pre_votes() {
    for mode in FORMS {
        let mut node = Given::voter(3, mode).stored(2, None, Some(0)).start();
        node.run();
        assert!(granted(&node.request(1, pre_vote(2, (1, 2)))));
        assert_eq!((at(&node), node.status().voted), ((RoleKind::Candidate, 2), Some(ReplicaId(0))));
        assert!(granted(&node.request(1, pre_vote(3, (1, 2)))));
        assert_eq!(at(&node), (RoleKind::Unattached, 3));
    }
}

#[test]
fn a_node_that_has_voted_grants_pre_votes_to_any_node() {
    for mode in FORMS {
        let mut node = Given::voter(3, mode).stored(2, None, Some(2)).start();
        node.run();
        for asker in [1, 1, 2, 3] {
            assert!(granted(&node.request(asker, pre_vote(2, (1, 2)))));
        }
        assert_eq!(node.replica().stored().voted, Some(ReplicaId(2)));
    }
}

#[test]
fn a_leader_rejects_a_pre_vote() {
    for mode in FORMS {
        let mut node = SingleNode::leader(2, mode, 1);
        let body = node.request(1, pre_vote(1, (9, 1)));
        assert_eq!((answer(&body), granted(&body)), ((ErrorCode::None, 1, Some(0)), false));
    }
}

#[test]
fn a_resigned_leader_grants_a_pre_vote() {
    for mode in FORMS {
        let mut node = Given::voter(2, mode).stored(2, Some(0), None).start();
        node.run();
        let body = node.request(1, pre_vote(2, (0, 0)));
        assert_eq!((answer(&body), granted(&body)), ((ErrorCode::None, 2, Some(0)), true));
        assert!(granted(&node.request(1, pre_vote(3, (0, 0)))));
        assert_eq!(at(&node), (RoleKind::Unattached, 3));
    }
}

#[test]
fn a_pre_vote_is_fenced_for_an_old_epoch_and_rejected_for_a_stale_log() {
    for mode in FORMS {
        let mut node = Given::voter(2, mode).log(&[(2, 3)]).stored(2, None, None).start();
        node.run();
        assert_eq!(answer(&node.request(1, pre_vote(1, (3, 1)))).0, ErrorCode::FencedLeaderEpoch);
        let body = node.request(1, pre_vote(2, (2, 1)));
        assert_eq!((answer(&body).0, granted(&body)), (ErrorCode::None, false));
    }
}

fn prospective(voters: u8, mode: ExecutorMode) -> SingleNode {
    let mut node = Given::voter(voters, mode).stored(5, None, None).start();
    node.run();
    node.sleep(ET);
    assert_eq!(at(&node), (RoleKind::Prospective, 5));
    node
}

#[test]
fn a_prospective_node_becomes_a_candidate_if_a_voter_does_not_support_pre_vote() {
    for mode in FORMS {
        let mut node = prospective(3, mode);
        let asked = node.take_sent();
        assert_eq!(asked.len(), 2);
        let unsupported = ResponseHeader { error: ErrorCode::UnsupportedVersion, ..fine(0, None) };
        node.answer(1, &asked[0].1, Body::VoteResponse { header: unsupported, granted: false });
        assert_eq!(at(&node), (RoleKind::Candidate, 6));
        node.answer(2, &asked[1].1, Body::VoteResponse { header: fine(5, None), granted: true });
        assert_eq!(at(&node), (RoleKind::Candidate, 6));
    }
}

#[test]
fn a_node_that_loses_a_pre_vote_without_a_known_leader_becomes_unattached() {
    for mode in FORMS {
        for is_refused in [false, true] {
            let mut node = prospective(2, mode);
            let asked = node.take_sent();
            if is_refused {
                node.answer_votes(&asked, false);
            } else {
                node.sleep_only(ET);
                assert!(node.poll());
            }
            assert_eq!(at(&node), (RoleKind::Unattached, 5));
            node.sleep(ET);
            assert_eq!(at(&node), (RoleKind::Prospective, 5));
        }
    }
}

#[test]
fn a_node_that_loses_a_pre_vote_with_a_known_leader_becomes_a_follower() {
    for mode in FORMS {
        let start = || {
            let mut node = Given::voter(3, mode).stored(5, Some(1), None).start();
            node.run();
            node.sleep(FT);
            assert_eq!(at(&node), (RoleKind::Prospective, 5));
            let sent = node.take_sent();
            let is_asked = |sent: &&(ReplicaId, KRaftMessage)| matches!(sent.1.body, Body::VoteRequest { .. });
            let asked: Vec<_> = sent.iter().filter(is_asked).cloned().collect();
            (node, asked)
        };
        let (mut node, _) = start();
        node.sleep(ET);
        assert_eq!((at(&node), node.status().leader), ((RoleKind::Follower, 5), Some(ReplicaId(1))));
        assert_eq!(node.asked(|body| matches!(body, Body::FetchRequest { .. })), [1]);

        let (mut node, asked) = start();
        node.answer_votes(&asked, false);
        assert_eq!((at(&node), node.status().leader), ((RoleKind::Follower, 5), Some(ReplicaId(1))));

        let (mut node, asked) = start();
        let fenced = ResponseHeader { error: ErrorCode::FencedLeaderEpoch, ..fine(6, Some(2)) };
        node.answer(2, &asked[1].1, Body::VoteResponse { header: fenced, granted: false });
        assert_eq!((at(&node), node.status().leader), ((RoleKind::Follower, 6), Some(ReplicaId(2))));
    }
}

#[test]
fn a_stored_leader_outside_the_voter_set_is_not_followed() {
    for mode in FORMS {
        let mut node = Given::voter(2, mode).stored(2, Some(3), None).start();
        node.run();
        let leader = Some(ReplicaId(3));
        assert_eq!((at(&node), node.status().leader), ((RoleKind::Unattached, 2), leader));
        node.sleep_only(ET);
        assert!(node.poll());
        assert_eq!(at(&node), (RoleKind::Prospective, 2));
        node.run();
        node.sleep_only(ET);
        assert!(node.poll());
        assert_eq!((at(&node), node.status().leader), ((RoleKind::Unattached, 2), leader));
        node.run();
        node.sleep(ET);
        assert_eq!(at(&node), (RoleKind::Prospective, 2));
    }
}

#[test]
fn a_node_follows_the_leader_named_in_a_granted_pre_vote() {
    for mode in FORMS {
        let mut node = prospective(2, mode);
        let asked = node.take_sent();
        node.answer(1, &asked[0].1, Body::VoteResponse { header: fine(5, Some(1)), granted: true });
        assert_eq!((at(&node), node.status().leader), ((RoleKind::Follower, 5), Some(ReplicaId(1))));
    }
}

#[test]
fn a_prospective_node_follows_only_a_leader_that_it_did_not_know() {
    for mode in FORMS {
        let mut node = prospective(2, mode);
        node.request(1, begin_quorum(5, 1));
        assert_eq!(at(&node), (RoleKind::Follower, 5));

        let mut node = Given::voter(2, mode).stored(5, Some(1), None).start();
        node.run();
        node.sleep(FT);
        let body = node.request(1, begin_quorum(5, 1));
        assert_eq!(answer(&body), (ErrorCode::None, 5, Some(1)));
        assert_eq!(at(&node), (RoleKind::Prospective, 5), "it knows that leader and stays");
    }
}

#[test]
fn an_invalid_pre_vote_request_is_rejected() {
    for mode in FORMS {
        let mut node = Given::voter(2, mode).stored(5, Some(1), None).start();
        node.run();
        for last in [(-5, 0), (0, -1), (0, 6)] {
            assert_eq!(answer(&node.request(1, pre_vote(5, last))), (ErrorCode::InvalidRequest, 5, Some(1)));
        }
        assert!(granted(&node.request(1, pre_vote(5, (0, 5)))), "the last epoch may be the request's");
        assert_eq!((at(&node), node.status().leader), ((RoleKind::Follower, 5), Some(ReplicaId(1))));
    }
}

#[test]
fn records_of_a_later_epoch_are_not_appended() {
    for mode in FORMS {
        let mut node = Given::voter(2, mode).stored(2, Some(1), None).start();
        node.run();
        let sent = node.take_sent();
        node.answer(1, &sent[0].1, fetched(fine(2, Some(1)), 0, records((2, 0), &[(2, 10), (3, 10)])));
        assert_eq!(node.status().end_offset, 10);
        assert_eq!(node.failure(), None);
    }
}

/// A fetch of observer 2 at a leader of {0, 1}; whether it was parked.
fn is_parked(leader: &mut SingleNode, high_watermark: i64) -> Option<u32> {
    let offset = i64::try_from(leader.status().end_offset).expect("small");
    let body = Body::FetchRequest { epoch: 1, offset, last_epoch: 1, high_watermark, max_wait_ms: 500 };
    let correlation = leader.request_later(2, body);
    leader.run();
    leader.answer_to(2, correlation).is_none().then_some(correlation)
}

#[test]
fn a_fetch_with_an_outdated_high_watermark_is_not_parked() {
    for mode in FORMS {
        let mut leader = Given::voter(2, mode).beside_an_observer().lead();
        leader.request(1, super::single_node::fetch(1, 1, 1));
        assert_eq!(leader.status().committed, Some(1));
        for (known, parks) in [(i64::MAX, true), (-1, false), (0, false), (1, true)] {
            assert_eq!(is_parked(&mut leader, known).is_some(), parks, "high watermark {known}");
        }
    }
}

#[test]
fn a_fetch_waits_for_the_first_high_watermark() {
    for mode in FORMS {
        let mut leader = Given::voter(2, mode).beside_an_observer().lead();
        assert_eq!(leader.status().committed, None);
        let parked = is_parked(&mut leader, -1).expect("nothing to learn yet");
        leader.request(1, super::single_node::fetch(1, 1, 1));
        let body = leader.answer_to(2, parked).expect("now there is");
        assert!(matches!(body, Body::FetchResponse { high_watermark: 1, .. }), "{body:?}");
        assert_eq!(leader.left_ms(TimerKind::LongPoll), None);
    }
}
