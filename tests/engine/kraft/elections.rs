//! Startup and elections.

use super::single_node::{
    ET, FORMS, Given, SingleNode, answer, begin_quorum, fetch, fetched, fine, granted, records, vote,
};
use raftwerk::executor::EventExecutor;
use raftwerk::raft::kraft::{Address, Body, Bootstrap, ErrorCode, KRaftMessage, ResponseHeader};
use raftwerk::raft::{
    AppendError, Entry, Payload, Replica, ReplicaId, RequestError, RoleKind, TaskError, TimerKind, UserRequest,
};

const FT: u64 = 50_000;
const RT: u64 = 5_000;

fn at(node: &SingleNode) -> (RoleKind, u32) {
    (node.role(), node.status().epoch)
}

/// (leader, vote, epoch) as stored.
fn stored(node: &SingleNode) -> (Option<u8>, Option<u8>, u32) {
    let record = node.replica().stored();
    (record.leader.map(|id| id.0), record.voted.map(|id| id.0), record.epoch)
}

fn is_vote(body: &Body) -> bool {
    matches!(body, Body::VoteRequest { pre_vote: false, .. })
}

fn is_pre_vote(body: &Body) -> bool {
    matches!(body, Body::VoteRequest { pre_vote: true, .. })
}

#[test]
fn a_single_voter_becomes_leader_immediately() {
    for mode in FORMS {
        let node = Given::voter(1, mode).start();
        assert_eq!(at(&node), (RoleKind::Leader, 1));
        assert_eq!(node.status().end_offset, 0, "its first record is not written yet");
    }
}

#[test]
fn a_single_voter_that_was_leader_starts_a_new_epoch() {
    for mode in FORMS {
        let mut node = Given::voter(1, mode).stored(2, Some(0), None).start();
        node.run();
        assert_eq!(at(&node), (RoleKind::Leader, 3));
        assert_eq!((node.status().end_offset, node.replica().log().last_epoch()), (1, 3));
    }
}

#[test]
fn a_single_voter_that_was_a_follower_starts_a_new_epoch() {
    for mode in FORMS {
        assert_eq!(at(&Given::voter(1, mode).stored(2, Some(1), None).start()), (RoleKind::Leader, 3));
    }
}

#[test]
fn a_single_voter_that_was_a_candidate_wins_the_same_epoch() {
    for mode in FORMS {
        assert_eq!(at(&Given::voter(1, mode).stored(2, None, Some(0)).start()), (RoleKind::Leader, 2));
    }
}

fn former_leader(mode: raftwerk::raft::ExecutorMode) -> SingleNode {
    let mut node = Given::voter(2, mode).stored(2, Some(0), None).start();
    node.run();
    node
}

#[test]
fn a_former_leader_starts_resigned_and_rejects_votes_in_its_epoch() {
    for mode in FORMS {
        let mut node = former_leader(mode);
        assert_eq!(at(&node), (RoleKind::Resigned, 2));
        let body = node.request(1, vote(2, (0, 0)));
        assert_eq!(answer(&body), (ErrorCode::None, 2, Some(0)));
        assert!(!granted(&body));
    }
}

#[test]
fn a_former_leader_votes_in_the_next_epoch() {
    for mode in FORMS {
        let mut node = former_leader(mode);
        let body = node.request(1, vote(3, (0, 0)));
        assert_eq!(answer(&body), (ErrorCode::None, 3, None));
        assert!(granted(&body));
        assert_eq!(at(&node), (RoleKind::Unattached, 3));
        assert_eq!(stored(&node), (None, Some(1), 3));
    }
}

#[test]
fn a_former_candidate_restarts_as_a_candidate() {
    for mode in FORMS {
        let mut node = Given::voter(2, mode).stored(2, None, Some(0)).start();
        node.run();
        let body = node.request(1, vote(2, (0, 0)));
        assert_eq!((answer(&body), granted(&body)), ((ErrorCode::None, 2, None), false));
        assert_eq!(at(&node), (RoleKind::Candidate, 2));
        assert!(granted(&node.request(1, vote(3, (0, 0)))));
        assert_eq!(stored(&node), (None, Some(1), 3));
    }
}

#[test]
fn a_former_leader_without_responses_times_out_into_the_next_epoch() {
    for mode in FORMS {
        let mut node = former_leader(mode);
        node.sleep_only(ET);
        assert!(node.poll());
        assert_eq!(at(&node), (RoleKind::Unattached, 3));
        assert!(node.poll());
        assert_eq!(at(&node), (RoleKind::Prospective, 3));
        node.run();
        node.sleep_only(2 * ET);
        assert!(node.poll());
        assert_eq!(at(&node), (RoleKind::Unattached, 3));
    }
}

#[test]
fn a_former_leader_rejects_appends_and_sends_end_quorum_epoch() {
    for mode in FORMS {
        let mut node = former_leader(mode);
        let refused = node.ask_now(UserRequest::Append { epoch: 2, key: 1, value: 1, count: 1 });
        let error = RequestError::Append(AppendError::NotLeader { epoch: 2 });
        assert_eq!(refused, Err(TaskError::Refused(error)));
        let told = node.take_sent();
        assert!(
            matches!(
                told[..],
                [(ReplicaId(1), KRaftMessage { body: Body::EndQuorumEpochRequest { epoch: 2, .. }, .. })]
            ),
            "{told:?}"
        );
        node.reply(1, told[0].1.clone(), |header| Body::EndQuorumEpochResponse { header });
        node.sleep_only(ET);
        assert!(node.poll());
        assert_eq!(at(&node), (RoleKind::Unattached, 3));
        assert_eq!(node.left_ms(TimerKind::Election), Some(0));
    }
}

#[test]
fn end_quorum_epoch_is_resent_only_to_a_voter_that_did_not_respond() {
    for mode in FORMS {
        let mut node = Given::voter(3, mode).stored(19, Some(0), None).start();
        node.run();
        let told = node.take_sent();
        assert_eq!(told.len(), 2);
        node.reply(1, told[0].1.clone(), |header| Body::EndQuorumEpochResponse { header });
        node.sleep(6_000);
        let again = node.take_sent();
        assert!(
            matches!(
                again[..],
                [(ReplicaId(2), KRaftMessage { body: Body::EndQuorumEpochRequest { epoch: 19, .. }, .. })]
            ),
            "{again:?}"
        );
    }
}

#[test]
fn a_former_candidate_resends_its_vote_requests() {
    for mode in FORMS {
        let mut node = Given::voter(3, mode).stored(2, None, Some(0)).start();
        node.run();
        let asked = node.take_sent();
        assert_eq!(asked.len(), 2);
        for (_, message) in asked {
            assert!(matches!(
                message.body,
                Body::VoteRequest { epoch: 2, last_epoch: 0, last_offset: 0, pre_vote: false }
            ));
        }
    }
}

#[test]
fn a_voter_with_an_empty_store_becomes_leader_through_pre_vote_and_vote() {
    for mode in FORMS {
        let mut node = Given::voter(2, mode).set(|settings| settings.bootstrap = Bootstrap::Voters).start();
        node.run();
        // The local node is on the list of bootstrap servers too; the draw of 0 asks it first.
        let sent = node.take_sent();
        assert!(
            matches!(
                sent[0].1.body,
                Body::FetchRequest { epoch: 0, offset: 0, last_epoch: 0, high_watermark: -1, max_wait_ms: 0 }
            ),
            "{sent:?}"
        );
        let error = ResponseHeader { error: ErrorCode::NotLeaderOrFollower, leader: None, epoch: 0 };
        node.answer(sent[0].0.0, &sent[0].1, fetched(error, -1, None));
        assert_eq!(at(&node), (RoleKind::Unattached, 0));
        node.take_sent();
        node.sleep(ET);
        assert_eq!(at(&node), (RoleKind::Prospective, 0));
        let asked = node.take_sent();
        node.grant(1, &asked);
        assert_eq!(at(&node), (RoleKind::Candidate, 1));
        assert_eq!(stored(&node), (None, Some(0), 1));
        let asked = node.take_sent();
        node.grant(1, &asked);
        assert_eq!(at(&node), (RoleKind::Leader, 1));
        assert_eq!((node.status().end_offset, node.replica().flushed()), (1, 1));
        assert_eq!(node.asked(|body| matches!(body, Body::BeginQuorumEpochRequest { epoch: 1, .. })), [1]);
        let granting = raftwerk::raft::ReplicaSet::first(2);
        let payload = Payload::LeaderChange { leader: ReplicaId(0), granting };
        assert_eq!(node.replica().log().get(0), Some(Entry { epoch: 1, starts_batch: true, payload }));
        assert_eq!(node.replica().voters().all(), granting);
    }
}

#[test]
fn a_first_vote_is_granted_and_stored() {
    for mode in FORMS {
        let mut node = Given::voter(2, mode).stored(2, None, None).start();
        node.run();
        assert!(granted(&node.request(1, vote(2, (1, 1)))));
        assert_eq!(stored(&node), (None, Some(1), 2));
    }
}

#[test]
fn a_follower_does_not_vote_in_its_leaders_epoch() {
    for mode in FORMS {
        let mut node = Given::voter(3, mode).stored(2, Some(2), None).start();
        node.run();
        let body = node.request(1, vote(2, (1, 1)));
        assert_eq!((answer(&body), granted(&body)), ((ErrorCode::None, 2, Some(2)), false));
    }
}

#[test]
fn a_node_votes_only_once_per_epoch() {
    for mode in FORMS {
        let mut node = Given::voter(3, mode).stored(2, None, Some(2)).start();
        node.run();
        let body = node.request(1, vote(2, (1, 1)));
        assert_eq!((answer(&body), granted(&body)), ((ErrorCode::None, 2, None), false));
    }
}

#[test]
fn a_prospective_node_votes_in_the_next_epoch() {
    for mode in FORMS {
        let mut node = Given::voter(3, mode).stored(2, Some(2), None).start();
        node.run();
        node.sleep(FT);
        assert_eq!(at(&node), (RoleKind::Prospective, 2));
        let body = node.request(1, vote(3, (1, 2)));
        assert_eq!((answer(&body), granted(&body)), ((ErrorCode::None, 3, None), true));
        assert_eq!(at(&node), (RoleKind::Unattached, 3));
        assert_eq!(node.status().voted, Some(ReplicaId(1)));
    }
}

#[test]
fn a_vote_is_kept_while_prospective() {
    for mode in FORMS {
        let mut node = Given::voter(3, mode).stored(2, None, Some(2)).start();
        node.run();
        node.sleep(ET);
        assert_eq!(at(&node), (RoleKind::Prospective, 2));
        assert_eq!(stored(&node), (None, Some(2), 2));
        assert!(granted(&node.request(1, vote(3, (1, 2)))));
        assert_eq!(stored(&node), (None, Some(1), 3));
    }
}

#[test]
fn a_request_of_an_old_epoch_is_fenced() {
    for mode in FORMS {
        let mut node = Given::voter(2, mode).stored(2, None, None).start();
        node.run();
        let body = node.request(1, vote(1, (0, 0)));
        assert_eq!(answer(&body), (ErrorCode::FencedLeaderEpoch, 2, None));
        assert_eq!(stored(&node), (None, None, 2));
    }
}

#[test]
fn an_observer_grants_a_vote() {
    for mode in FORMS {
        let mut node = Given::observer(2, mode).stored(2, None, None).start();
        node.run();
        assert!(granted(&node.request(1, vote(3, (1, 2)))));
        assert_eq!(stored(&node), (None, Some(1), 3));
    }
}

#[test]
fn a_leader_does_not_vote_in_its_epoch() {
    for mode in FORMS {
        let mut node = SingleNode::leader(2, mode, 1);
        let body = node.request(1, vote(1, (5, 0)));
        assert_eq!((answer(&body), granted(&body)), ((ErrorCode::None, 1, Some(0)), false));
    }
}

#[test]
fn an_invalid_vote_request_changes_neither_epoch_nor_leader() {
    for mode in FORMS {
        let mut node = Given::voter(2, mode).stored(5, Some(1), None).start();
        node.run();
        for last in [(-5, 0), (0, -1), (0, 6)] {
            let body = node.request(1, vote(6, last));
            assert_eq!(answer(&body), (ErrorCode::InvalidRequest, 5, Some(1)), "{last:?}");
        }
    }
}

#[test]
fn a_vote_request_with_the_wrong_voter_key_is_rejected_after_its_epoch_is_adopted() {
    for mode in FORMS {
        let mut node = SingleNode::leader(2, mode, 1);
        let other = Address::of(ReplicaId(10));
        assert_eq!(answer(&node.request_for(other, 1, vote(2, (1, 1)))), (ErrorCode::InvalidVoterKey, 2, None));
        let elsewhere = Address { directory: 77, ..Address::of(ReplicaId(0)) };
        assert_eq!(answer(&node.request_for(elsewhere, 1, vote(3, (1, 1)))), (ErrorCode::InvalidVoterKey, 3, None));
    }
}

#[test]
fn begin_quorum_epoch_with_the_wrong_voter_key_is_rejected_after_its_leader_is_adopted() {
    for mode in FORMS {
        let mut node = Given::voter(3, mode).stored(4, None, None).start();
        node.run();
        let other = Address::of(ReplicaId(10));
        let body = node.request_for(other, 2, begin_quorum(5, 2));
        assert_eq!(answer(&body), (ErrorCode::InvalidVoterKey, 5, Some(2)));
        assert_eq!(at(&node), (RoleKind::Follower, 5));
        let body = node.request_for(Address::of(ReplicaId(0)), 2, begin_quorum(5, 2));
        assert_eq!(answer(&body), (ErrorCode::None, 5, Some(2)));
    }
}

#[test]
fn a_vote_is_kept_when_a_leader_is_found() {
    for mode in FORMS {
        let mut node = Given::voter(2, mode).stored(2, None, Some(1)).start();
        node.run();
        let body = node.request(1, begin_quorum(2, 1));
        assert_eq!(answer(&body), (ErrorCode::None, 2, Some(1)));
        assert_eq!(stored(&node), (Some(1), Some(1), 2));
    }
}

fn candidate(mode: raftwerk::raft::ExecutorMode, part: u32) -> SingleNode {
    let mut node = Given::voter(2, mode).part(part).stored(1, None, Some(0)).start();
    node.run();
    assert_eq!(at(&node), (RoleKind::Candidate, 1));
    node
}

#[test]
fn a_candidate_that_lost_waits_for_its_timeout() {
    for mode in FORMS {
        let mut node = candidate(mode, 85);
        let asked = node.take_sent();
        node.answer_votes(&asked, false);
        node.sleep(10_084);
        assert_eq!(at(&node), (RoleKind::Candidate, 1));
        assert_eq!(stored(&node), (None, Some(0), 1));
        assert_eq!(node.take_sent().len(), 0, "it does not ask again");
        node.sleep(1);
        assert_eq!(at(&node), (RoleKind::Prospective, 1));
        assert_eq!(node.left_ms(TimerKind::Election), Some(10_085));
        let asked = node.take_sent();
        assert!(
            matches!(asked[0].1.body, Body::VoteRequest { epoch: 1, last_epoch: 0, last_offset: 0, pre_vote: true }),
            "{asked:?}"
        );
    }
}

#[test]
fn a_candidate_without_responses_times_out_and_becomes_prospective() {
    for mode in FORMS {
        let mut node = candidate(mode, 100);
        node.sleep(10_100);
        assert_eq!(at(&node), (RoleKind::Prospective, 1));
        assert_eq!(node.left_ms(TimerKind::Election), Some(10_100));
    }
}

#[test]
fn a_vote_response_after_the_request_timeout_is_ignored() {
    for mode in FORMS {
        let mut node = candidate(mode, 85);
        let first = node.take_sent();
        node.sleep(RT);
        let second = node.take_sent();
        assert!(second.len() == 1 && is_vote(&second[0].1.body), "{second:?}");
        node.grant(1, &first);
        assert_eq!(at(&node), (RoleKind::Candidate, 1));
        node.grant(1, &second);
        assert_eq!(at(&node), (RoleKind::Leader, 1));
    }
}

#[test]
fn a_candidate_that_finds_a_leader_ignores_the_votes() {
    for mode in FORMS {
        let mut node = Given::voter(3, mode).stored(6, None, Some(0)).start();
        node.run();
        let asked = node.take_sent();
        assert_eq!(asked.len(), 2);
        node.request(2, begin_quorum(6, 2));
        assert_eq!(stored(&node), (Some(2), Some(0), 6));
        node.answer_votes(&asked, true);
        assert_eq!(at(&node), (RoleKind::Follower, 6));
    }
}

#[test]
fn a_follower_whose_fetch_timeout_expires_sends_pre_votes_with_its_log_end() {
    for mode in FORMS {
        let mut node = Given::voter(2, mode).log(&[(3, 1)]).stored(5, Some(1), None).start();
        node.run();
        let sent = node.take_sent();
        assert!(matches!(sent[0].1.body, Body::FetchRequest { epoch: 5, offset: 1, last_epoch: 3, .. }), "{sent:?}");
        node.sleep(FT);
        assert_eq!(at(&node), (RoleKind::Prospective, 5));
        let asked = node.take_sent();
        let last = asked.iter().rfind(|(_, message)| is_pre_vote(&message.body)).expect("it asks");
        assert!(
            matches!(last.1.body, Body::VoteRequest { epoch: 5, last_epoch: 3, last_offset: 1, pre_vote: true }),
            "{last:?}"
        );
    }
}

#[test]
fn an_observer_has_no_fetch_timeout() {
    for mode in FORMS {
        let mut node = Given::observer(2, mode).stored(5, Some(1), None).start();
        node.run();
        node.sleep(FT);
        assert_eq!(at(&node), (RoleKind::Follower, 5));
        // And it does not wake without a reason from then on.
        node.take_sent();
        node.sleep(RT);
        assert!(node.take_sent().len() <= 2);
        assert!(node.driver().client().executor().pending() > 0);
    }
}

#[test]
fn an_observer_never_requests_votes() {
    for mode in FORMS {
        let mut node = Given::observer(2, mode)
            .stored(5, None, None)
            .set(|settings| settings.bootstrap = Bootstrap::Voters)
            .start();
        node.run();
        node.sleep(2 * ET);
        assert_eq!(at(&node), (RoleKind::Unattached, 5));
        assert!(node.take_sent().iter().all(|(_, message)| matches!(message.body, Body::FetchRequest { .. })));
        assert!(granted(&node.request(1, vote(6, (0, 0)))));
        node.sleep(2 * ET);
        assert_eq!(at(&node), (RoleKind::Unattached, 6));
        let sent = node.take_sent();
        assert!(!sent.is_empty());
        assert!(
            sent.iter().all(|(_, message)| matches!(message.body, Body::FetchRequest { epoch: 6, .. })),
            "{sent:?}"
        );
    }
}

#[test]
fn a_node_discovers_the_leader_from_a_fetch_response() {
    for mode in FORMS {
        for error in [ErrorCode::None, ErrorCode::NotLeaderOrFollower] {
            let mut node = Given::voter(3, mode)
                .stored(5, None, None)
                .set(|settings| settings.bootstrap = Bootstrap::Voters)
                .start();
            node.run();
            let sent = node.take_sent();
            let body = fetched(ResponseHeader { error, ..fine(5, Some(2)) }, -1, records((5, 0), &[]));
            node.answer(sent[0].0.0, &sent[0].1, body);
            assert_eq!((at(&node), node.status().leader), ((RoleKind::Follower, 5), Some(ReplicaId(2))));
        }
    }
}

#[test]
fn a_fetch_with_a_higher_epoch_does_not_change_the_leaders_epoch() {
    for mode in FORMS {
        let mut node = SingleNode::leader(2, mode, 5);
        assert_eq!(answer(&node.request(1, fetch(6, 0, 0))), (ErrorCode::UnknownLeaderEpoch, 5, Some(0)));
    }
}
