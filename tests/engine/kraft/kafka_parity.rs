//! Edge cases in which the engine must behave as the source code of Kafka 4.2 does.

use super::single_node::{ET, FORMS, Given, SingleNode, answer, begin_quorum, end_quorum, fetch, fine, vote};
use raftwerk::raft::kraft::{Body, ErrorCode, FetchOutcome, Note, Role};
use raftwerk::raft::{
    AppendError, Either, EpochEnd, ExecutorMode, Family, Fault, Log, Payload, Replica, ReplicaId, RequestError,
    RoleKind, TaskError, UserRequest,
};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::{Command, TraceEventKind};

const RT: u64 = 5_000;
const SET: Payload = Payload::Set { key: 1, value: 1 };

fn log(runs: &[(u32, u8)]) -> Log {
    Given::voter(1, ExecutorMode::OnePoll).log(runs).taken_disk().log
}

/// Candidate of epoch 4 among three voters, with five records of epoch 3; the votes it has asked for.
fn candidate_4(mode: ExecutorMode) -> (SingleNode, Vec<(ReplicaId, raftwerk::raft::kraft::KRaftMessage)>) {
    let mut node = Given::voter(3, mode).log(&[(3, 5)]).stored(3, None, None).start();
    node.run();
    node.sleep(ET);
    let asked = node.take_sent();
    node.grant(1, &asked);
    assert_eq!((node.role(), node.status().epoch), (RoleKind::Candidate, 4));
    let asked = node.take_sent();
    (node, asked)
}

fn granted(epoch: i32) -> Body {
    Body::VoteResponse { header: fine(epoch, None), granted: true }
}

fn append(node: &mut SingleNode, epoch: u32, count: u8) -> Result<(), TaskError> {
    node.ask_now(UserRequest::Append { epoch, key: 1, value: 1, count })
}

#[test]
fn an_epoch_without_records_is_removed_from_the_log() {
    let mut begun = log(&[(3, 5)]);
    begun.start_epoch(4);
    begun.truncate(5);
    assert_eq!(begun.last_epoch(), 3);
    let mut empty = Log::default();
    empty.start_epoch(2);
    empty.append_batch(1, &[SET]);
    assert_eq!((empty.last_epoch(), empty.end_offset_for_epoch(1)), (1, EpochEnd { epoch: 1, end_offset: 1 }));
    for mode in FORMS {
        let (mut node, asked) = candidate_4(mode);
        node.answer_only(1, &asked[0].1, granted(4));
        assert_eq!((node.role(), node.status().end_offset), (RoleKind::Leader, 5), "it has not written yet");
        let disk = node.crash();
        assert_eq!(disk.log.last_epoch(), 3);
        let mut again = Given::voter(3, mode).disk(disk).start();
        again.run();
        let status = again.status();
        assert_eq!((status.role, status.epoch, status.end_offset), (RoleKind::Resigned, 4, 5));
        again.take_sent();
        again.request(2, begin_quorum(5, 2));
        let asks = again.take_sent().into_iter().find_map(|(_, message)| match message.body {
            Body::FetchRequest { epoch, offset, last_epoch, .. } => Some((epoch, offset, last_epoch)),
            _ => None,
        });
        assert_eq!(asks, Some((5, 5, 3)));
    }
}

#[test]
fn the_state_is_polled_between_two_messages() {
    for mode in FORMS {
        let (mut node, asked) = candidate_4(mode);
        node.answer_later(1, &asked[0].1, granted(4));
        node.request_later(2, begin_quorum(5, 2));
        node.run();
        let status = node.status();
        assert_eq!((status.end_offset, status.role, status.epoch), (6, RoleKind::Follower, 5));
        assert_eq!(node.asked(|body| matches!(body, Body::BeginQuorumEpochRequest { epoch: 4, .. })), [1, 2]);
    }
}

#[test]
fn an_expired_parked_fetch_returns_the_epoch_and_leader_from_when_it_arrived() {
    for mode in FORMS {
        let mut leader = Given::voter(3, mode).stored(4, None, None).lead();
        let parked = leader.request_later(
            1,
            Body::FetchRequest { epoch: 5, offset: 1, last_epoch: 5, high_watermark: i64::MAX, max_wait_ms: 500 },
        );
        leader.run();
        leader.request(2, vote(6, (1, 5)));
        assert_eq!((leader.role(), leader.status().epoch), (RoleKind::Unattached, 6));
        leader.sleep(500);
        let body = leader.answer_to(1, parked).expect("its wait is over");
        assert_eq!(answer(&body), (ErrorCode::None, 5, Some(0)));
    }
}

#[test]
fn truncating_committed_records_is_a_fault_even_after_a_role_change() {
    for mode in FORMS {
        let mut node = Given::voter(3, mode).log(&[(1, 3)]).stored(1, None, None).lead();
        node.request(1, fetch(2, 4, 2));
        assert_eq!(node.status().committed, Some(4));
        node.ask_now(UserRequest::Resign { epoch: 2 }).expect("it leads");
        node.take_sent();
        node.request(2, begin_quorum(3, 2));
        let sent = node.take_sent();
        let (_, asks) = sent.iter().find(|(_, it)| matches!(it.body, Body::FetchRequest { .. })).expect("it fetches");
        let known = FetchOutcome::Diverging(EpochEnd { epoch: 1, end_offset: 1 });
        node.answer(2, asks, Body::FetchResponse { header: fine(3, Some(2)), high_watermark: -1, outcome: known });
        let fault = Fault::TruncationBelowHighWatermark { offset: 1, high_watermark: 4 };
        assert_eq!(node.failure().map(|failure| failure.fault), Some(fault));
        assert_eq!(node.status().end_offset, 4);
    }
}

#[test]
fn the_listener_is_notified_of_the_stored_leader_at_startup() {
    for mode in FORMS {
        let heard = |node: &SingleNode| node.replica().listener().heard();
        let mut follower = Given::voter(2, mode).stored(7, Some(1), None).start();
        follower.run();
        assert_eq!(heard(&follower), Some((7, Some(ReplicaId(1)))));
        let mut free = Given::voter(2, mode).stored(7, None, None).start();
        free.run();
        assert_eq!(heard(&free), Some((7, None)));
        free.request(1, begin_quorum(7, 1));
        assert_eq!(heard(&free), Some((7, Some(ReplicaId(1)))));
        let mut resigned = Given::voter(2, mode).stored(7, Some(0), None).start();
        resigned.run();
        assert_eq!(heard(&resigned), None);
    }
}

#[test]
fn the_listener_is_not_notified_of_epoch_0_without_a_leader() {
    for mode in FORMS {
        let mut node = Given::voter(2, mode).start();
        node.run();
        node.sleep(ET);
        let asked = node.take_sent();
        node.answer_votes(&asked, false);
        assert_eq!((node.role(), node.status().epoch), (RoleKind::Unattached, 0));
        assert_eq!(node.replica().listener().heard(), None);
    }
}

#[test]
fn a_request_that_causes_a_fatal_fault_gets_no_response() {
    for mode in FORMS {
        for body in [begin_quorum(2, 2), end_quorum(2, 2, &[])] {
            let mut node = Given::voter(3, mode).stored(2, Some(1), None).start();
            node.run();
            let asked = node.request_later(2, body);
            node.run();
            assert!(node.failure().is_some());
            assert!(node.answer_to(2, asked).is_none());
        }
    }
}

#[test]
fn a_second_shutdown_request_replaces_the_timeout_of_the_first() {
    for mode in FORMS {
        let mut leader = SingleNode::leader(2, mode, 1);
        leader.ask_now(UserRequest::Shutdown { timeout_us: 5_000_000 }).expect("anyone may ask");
        leader.sleep(1_000);
        leader.ask_now(UserRequest::Shutdown { timeout_us: 1_000_000 }).expect("anyone may ask");
        leader.sleep(999);
        assert!(leader.driver().is_running());
        leader.sleep(1);
        assert!(!leader.driver().is_running());
    }
}

#[test]
fn a_leader_and_a_defeated_candidate_adopt_the_epoch_of_a_late_response() {
    for mode in FORMS {
        let fenced =
            |epoch| raftwerk::raft::kraft::ResponseHeader { error: ErrorCode::FencedLeaderEpoch, ..fine(epoch, None) };
        let mut leader = SingleNode::leader(3, mode, 1);
        leader.sleep(25_000);
        let told = leader.take_sent();
        let (_, begin) = told.iter().find(|(to, _)| to.0 == 1).expect("it is told");
        leader.sleep(RT + 1);
        leader.answer(1, begin, Body::BeginQuorumEpochResponse { header: fenced(2) });
        assert_eq!((leader.role(), leader.status().epoch), (RoleKind::Unattached, 2));

        let mut lost = Given::voter(5, mode).part(9_999).stored(6, None, None).start();
        lost.run();
        lost.sleep(2 * ET - 1);
        let asked = lost.take_sent();
        lost.grant(1, &asked);
        lost.grant(2, &asked);
        let asked = lost.take_sent();
        for (to, message) in asked.iter().filter(|(to, _)| to.0 <= 3) {
            lost.reply(to.0, message.clone(), |header| Body::VoteResponse { header, granted: false });
        }
        assert!(matches!(lost.replica().role(), Role::Candidate { is_lost: true, .. }));
        lost.sleep(RT + 1);
        let (_, last) = asked.iter().find(|(to, _)| to.0 == 4).expect("it was asked");
        lost.answer(4, last, Body::VoteResponse { header: fenced(9), granted: false });
        assert_eq!((lost.role(), lost.status().epoch), (RoleKind::Unattached, 9));
    }
}

#[test]
fn a_leader_reports_no_vote_before_or_after_resigning() {
    for mode in FORMS {
        let mut leader = SingleNode::leader(3, mode, 1);
        assert_eq!(leader.status().voted, None);
        leader.ask_now(UserRequest::Resign { epoch: 1 }).expect("it leads");
        assert_eq!(leader.status().voted, None);
    }
}

#[test]
fn a_resigned_node_resends_end_quorum_epoch_when_its_election_timeout_expires() {
    for mode in FORMS {
        let mut node =
            Given::voter(2, mode).set(|settings| settings.request_timeout_ms = 10_000).stored(2, Some(0), None).start();
        node.run();
        assert_eq!(node.take_sent().len(), 1);
        node.sleep(ET);
        assert_eq!(node.asked(|body| matches!(body, Body::EndQuorumEpochRequest { epoch: 2, .. })), [1]);
        assert_eq!(node.status().epoch, 3);
    }
}

#[test]
fn the_first_record_of_an_epoch_is_written_in_its_own_batch() {
    for mode in FORMS {
        let mut node = Given::voter(2, mode).set(|settings| settings.linger_ms = 50).start();
        node.run();
        node.sleep(ET);
        let asked = node.take_sent();
        node.grant(1, &asked);
        let asked = node.take_sent();
        node.answer_later(1, &asked[0].1, granted(1));
        node.ask(UserRequest::Append { epoch: 1, key: 1, value: 1, count: 1 });
        node.run();
        assert_eq!(node.status().end_offset, 1);
        node.sleep(50);
        assert_eq!(node.status().end_offset, 2);
    }
}

#[test]
fn an_append_is_rejected_while_ten_completed_batches_are_waiting() {
    for mode in FORMS {
        let mut node = Given::voter(2, mode).set(|settings| settings.linger_ms = 50).lead();
        let taken = |count: u8| UserRequest::Append { epoch: 1, key: 1, value: 1, count };
        let asked: Vec<_> = std::iter::repeat_n(16, 10).chain([1, 1]).map(|count| node.ask(taken(count))).collect();
        let results = node.results(&asked);
        let full = TaskError::Refused(RequestError::Append(AppendError::Full));
        assert!(results[..11].iter().all(Result::is_ok), "{results:?}");
        assert_eq!(results[11], Err(full));
    }
}

#[test]
fn an_empty_append_with_an_old_epoch_is_rejected_as_empty() {
    for mode in FORMS {
        let mut node = SingleNode::leader(2, mode, 3);
        let nothing = TaskError::Refused(RequestError::Append(AppendError::Nothing));
        assert_eq!(append(&mut node, 2, 0), Err(nothing));
    }
}

#[test]
fn a_fetch_below_the_followers_previous_offset_is_reported() {
    let mut session = Session::from_run(Run::of(Family::KRaft).resized(3)).expect("it opens");
    let until = |session: &mut Session, is_so: &dyn Fn(&Session) -> bool| {
        while !is_so(session) {
            assert!(session.step());
        }
    };
    until(&mut session, &|session| {
        session.sim().ids().all(|id| session.sim().log(id).is_some_and(|log| log.end_offset() == 1))
    });
    until(&mut session, &|session| {
        session.leader().is_some_and(|(id, _)| session.sim().status(id).is_some_and(|it| it.committed == Some(1)))
    });
    let (leader, _) = session.leader().expect("just seen");
    let replica = session.sim().ids().find(|&id| id != leader).expect("two others");
    session.act(Command::Crash { replica, keep_unflushed: true }).expect("it runs");
    session.act(Command::Restart { replica, is_wiped: true }).expect("it is down");
    let tells = |session: &Session| {
        let fell = |kind: TraceEventKind| matches!(kind, TraceEventKind::Note(Either::KRaft(Note::FellBack { from, .. })) if from == replica);
        session.last_step().iter().any(|event| fell(event.kind))
    };
    until(&mut session, &tells);
}
