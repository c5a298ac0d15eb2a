//! Voter changes (KIP-853), and their effect on the leader's record of each replica.
//!
//! Unless a test says otherwise, the log lists the voters 0 and 1, and node 0 leads epoch 4 with three records: the
//! leader change, kraft.version 1, and the voter set.

use super::single_node::{FORMS, Given, SingleNode, answer, fetch, fetched, fine, granted};
use raftwerk::raft::kraft::{
    Address, Body, Change, ChangeKind, ClusterId, ErrorCode, FetchOutcome, KRaftMessage, ResponseHeader, VoterSource,
};
use raftwerk::raft::{
    ChangeError, EpochEnd, ExecutorMode, Log, Payload, Replica, ReplicaId, ReplicaSet, RequestError, RoleKind,
    TaskError, UserRequest,
};

/// The disk that everybody has at first.
const FIRST: u16 = 1;

fn set(ids: &[u8]) -> ReplicaSet {
    ids.iter().copied().map(ReplicaId).collect()
}

/// So many voters in the log, and observers beside them.
fn bootstrapped(voters: u8, observers: u8, mode: ExecutorMode) -> Given {
    let mut given = Given::voter(voters, mode);
    for _ in 0..observers {
        given = given.beside_an_observer();
    }
    given.set(|settings| settings.voters_from = VoterSource::Log)
}

/// Node 0 as their leader in epoch 4, with end offset 3.
fn leader(voters: u8, observers: u8, mode: ExecutorMode) -> SingleNode {
    let node = bootstrapped(voters, observers, mode).stored(3, None, None).lead();
    assert_eq!((node.status().epoch, node.status().end_offset), (4, 3));
    node
}

/// The same after node 1 has fetched the three records, so that they are committed.
fn committed(voters: u8, observers: u8, mode: ExecutorMode) -> SingleNode {
    let mut node = leader(voters, observers, mode);
    fetches(&mut node, 1, 3);
    if voters > 3 {
        fetches(&mut node, 2, 3);
    }
    assert_eq!(node.status().committed, Some(3));
    node
}

/// From a node with its first disk.
fn from_first() -> Address {
    Address { sender: FIRST, ..Address::default() }
}

/// A fetch at `offset` in epoch 4; gives what is committed then.
fn fetches(node: &mut SingleNode, from: u8, offset: i64) -> Option<u64> {
    let body = node.request_for(from_first(), from, fetch(4, offset, if offset == 0 { 0 } else { 4 }));
    assert_eq!(answer(&body).0, ErrorCode::None);
    node.status().committed
}

fn add(voter: u8) -> Change {
    Change::Add { voter: ReplicaId(voter), directory: FIRST, has_listener: true, acks_when_committed: true }
}

fn remove(voter: u8) -> Change {
    Change::Remove { voter: ReplicaId(voter), directory: FIRST }
}

fn update(epoch: i32, voter: u8, listeners: u8) -> Change {
    let (voter, listeners) = (ReplicaId(voter), Some(listeners));
    Change::Update { epoch, voter, directory: FIRST, listeners, supports: 1 }
}

/// A request that is answered at once; gives the error.
fn asked(node: &mut SingleNode, change: Change) -> ErrorCode {
    answer(&node.request_for(from_first(), 1, Body::ChangeRequest(change))).0
}

/// A request that is answered later; gives its correlation id.
fn begun(node: &mut SingleNode, change: Change) -> u32 {
    let correlation = node.request_later_for(from_first(), 1, Body::ChangeRequest(change));
    node.run();
    correlation
}

/// The error with which it was answered by now.
fn ended(node: &mut SingleNode, correlation: u32) -> Option<ErrorCode> {
    node.answer_to(1, correlation).map(|body| answer(&body).0)
}

/// The new voter says that it supports kraft.version 1.
fn supports(node: &mut SingleNode, voter: u8, supports: u8) {
    let sent = node.take_sent();
    let question = sent.into_iter().find(|(_, message)| matches!(message.body, Body::ApiVersionsRequest));
    let (to, question) = question.expect("it asks the new voter");
    assert_eq!(to, ReplicaId(voter));
    node.answer(voter, &question, Body::ApiVersionsResponse { error: ErrorCode::None, supports });
}

fn voters(node: &SingleNode) -> ReplicaSet {
    node.replica().voters().all()
}

fn payloads(log: &Log) -> Vec<Payload> {
    (0..log.end_offset()).filter_map(|offset| log.get(offset)).map(|entry| entry.payload).collect()
}

#[test]
fn the_first_leader_writes_the_voters_into_the_log() {
    for mode in FORMS {
        let node = leader(2, 0, mode);
        let log = node.replica().log();
        assert!(matches!(
            payloads(log)[..],
            [Payload::LeaderChange { .. }, Payload::Upgraded, Payload::Voters { members, .. }] if members == set(&[0, 1])
        ));
        assert_eq!(log.batch_start(2), 0, "it is one batch");
        let fixed = Given::voter(2, mode).stored(3, None, None).lead();
        assert!(matches!(payloads(fixed.replica().log())[..], [Payload::LeaderChange { .. }]));
    }
}

#[test]
fn a_first_fetch_gets_records_and_no_snapshot() {
    for mode in FORMS {
        let mut node = leader(2, 0, mode);
        let body = node.request_for(from_first(), 1, fetch(4, 0, 0));
        assert!(matches!(body, Body::FetchResponse { outcome: FetchOutcome::Records(Some(_)), .. }), "{body:?}");
    }
}

/// Node 0 as a follower of node 1, and its fetch.
fn follower(given: Given, epoch: u32) -> (SingleNode, KRaftMessage) {
    let mut node = given.stored(epoch, Some(1), None).start();
    node.run();
    let (_, asked) = node.take_sent().pop().expect("it fetches");
    (node, asked)
}

#[test]
fn the_bootstrap_snapshot_is_not_fetched() {
    for mode in FORMS {
        let (mut node, asked) = follower(bootstrapped(2, 0, mode), 1);
        let outcome = FetchOutcome::Snapshot(EpochEnd::default());
        node.answer(1, &asked, Body::FetchResponse { header: fine(1, Some(1)), high_watermark: -1, outcome });
        assert!(matches!(node.take_sent()[..], [(_, KRaftMessage { body: Body::FetchRequest { .. }, .. })]));
    }
}

/// Records of epoch 4 as a leader's log gives them, from `base` on.
fn said(base: u64, payloads: &[Payload]) -> Body {
    let mut log = Log::default();
    for _ in 0..base {
        log.append_batch(4, &[Payload::Set { key: 1, value: 1 }]);
    }
    log.append_batch(4, payloads);
    fetched(fine(4, Some(1)), 0, log.read(base))
}

fn voters_record(members: &[u8], changed: u8, directory: u16) -> Payload {
    Payload::Voters { members: set(members), changed: ReplicaId(changed), directory, listeners: 0 }
}

#[test]
fn an_uncommitted_voter_set_takes_effect_immediately() {
    for mode in FORMS {
        let (mut node, asked) = follower(bootstrapped(2, 1, mode), 4);
        assert_eq!(voters(&node), set(&[0, 1]));
        node.answer(1, &asked, said(0, &[voters_record(&[0, 1, 2], 2, 1)]));
        assert_eq!((voters(&node), node.status().committed), (set(&[0, 1, 2]), Some(0)));
    }
}

/// A leader that is adding node 2, which has caught up and supports dynamic quorums.
fn adding(mode: ExecutorMode, change: Change) -> (SingleNode, u32) {
    let mut node = committed(2, 1, mode);
    fetches(&mut node, 2, 3);
    let correlation = begun(&mut node, change);
    assert_eq!(ended(&mut node, correlation), None, "the new voter is asked first");
    supports(&mut node, 2, 1);
    assert_eq!((voters(&node), node.status().end_offset), (set(&[0, 1, 2]), 4));
    (node, correlation)
}

#[test]
fn adding_a_voter_responds_after_the_commit() {
    for mode in FORMS {
        let (mut node, correlation) = adding(mode, add(2));
        assert_eq!(ended(&mut node, correlation), None);
        assert_eq!(fetches(&mut node, 1, 4), Some(4));
        assert_eq!(ended(&mut node, correlation), Some(ErrorCode::None));
    }
}

#[test]
fn adding_a_voter_responds_before_the_commit_if_requested() {
    for mode in FORMS {
        let voter = ReplicaId(2);
        let change = Change::Add { voter, directory: FIRST, has_listener: true, acks_when_committed: false };
        let (mut node, correlation) = adding(mode, change);
        assert_eq!(ended(&mut node, correlation), Some(ErrorCode::None));
        assert_eq!(asked(&mut node, remove(1)), ErrorCode::RequestTimedOut, "it is under way until it is committed");
        fetches(&mut node, 1, 4);
        let next = begun(&mut node, remove(1));
        assert_eq!((ended(&mut node, next), voters(&node)), (None, set(&[0, 2])));
    }
}

#[test]
fn a_change_is_rejected_before_the_first_commit_during_another_change_or_in_a_static_quorum() {
    for mode in FORMS {
        let mut node = leader(2, 2, mode);
        assert_eq!(asked(&mut node, add(2)), ErrorCode::RequestTimedOut, "nothing is committed");
        let (mut node, _) = adding(mode, add(2));
        for change in [add(2), remove(1), update(4, 1, 1)] {
            assert_eq!(asked(&mut node, change), ErrorCode::RequestTimedOut, "{change:?}");
        }
        let mut fixed = Given::voter(2, mode).beside_an_observer().stored(3, None, None).lead();
        fixed.request(1, fetch(4, 1, 4));
        assert_eq!(fixed.status().committed, Some(1));
        for change in [add(2), remove(1)] {
            assert_eq!(asked(&mut fixed, change), ErrorCode::UnsupportedVersion, "{change:?}");
        }
    }
}

#[test]
fn adding_an_existing_voter_with_another_directory_is_rejected() {
    for mode in FORMS {
        let mut node = committed(2, 0, mode);
        let again = Change::Add { voter: ReplicaId(1), directory: 7, has_listener: true, acks_when_committed: true };
        assert_eq!(asked(&mut node, again), ErrorCode::DuplicateVoter);
    }
}

#[test]
fn a_node_that_has_not_caught_up_is_not_added() {
    for mode in FORMS {
        let mut node = committed(2, 1, mode);
        let correlation = begun(&mut node, add(2));
        supports(&mut node, 2, 1);
        assert_eq!(ended(&mut node, correlation), Some(ErrorCode::RequestTimedOut));
        assert_eq!(voters(&node), set(&[0, 1]));
    }
}

#[test]
fn a_node_that_does_not_support_dynamic_quorums_is_not_added() {
    for mode in FORMS {
        let mut node = committed(2, 1, mode);
        fetches(&mut node, 2, 3);
        let correlation = begun(&mut node, add(2));
        supports(&mut node, 2, 0);
        assert_eq!((ended(&mut node, correlation), voters(&node)), (Some(ErrorCode::InvalidRequest), set(&[0, 1])));
    }
}

#[test]
fn a_change_that_times_out_stays_in_the_log() {
    for mode in FORMS {
        let (mut node, correlation) = adding(mode, add(2));
        node.sleep(5_000);
        assert_eq!(ended(&mut node, correlation), Some(ErrorCode::RequestTimedOut));
        assert_eq!(voters(&node), set(&[0, 1, 2]));
    }
}

#[test]
fn a_leader_that_resigns_fails_the_pending_change() {
    for mode in FORMS {
        let (mut node, adds) = adding(mode, add(2));
        node.ask_now(UserRequest::Resign { epoch: 4 }).expect("it leads");
        assert_eq!(ended(&mut node, adds), Some(ErrorCode::NotLeaderOrFollower));
        let mut node = committed(3, 0, mode);
        let removes = begun(&mut node, remove(2));
        node.ask_now(UserRequest::Resign { epoch: 4 }).expect("it leads");
        assert_eq!(ended(&mut node, removes), Some(ErrorCode::NotLeaderOrFollower));
    }
}

#[test]
fn an_incomplete_or_misdirected_request_to_add_a_voter_is_rejected() {
    for mode in FORMS {
        let mut node = committed(2, 1, mode);
        let given = |directory, has_listener| {
            let voter = ReplicaId(2);
            Change::Add { voter, directory, has_listener, acks_when_committed: true }
        };
        assert_eq!(asked(&mut node, given(FIRST, false)), ErrorCode::InvalidRequest);
        assert_eq!(asked(&mut node, given(0, true)), ErrorCode::InvalidRequest);
        let foreign = Address { cluster: ClusterId::Other, ..from_first() };
        let body = node.request_for(foreign, 1, Body::ChangeRequest(add(2)));
        assert_eq!(answer(&body).0, ErrorCode::InconsistentClusterId);
        let (mut other, _) = follower(bootstrapped(2, 1, mode), 4);
        assert_eq!(asked(&mut other, add(2)), ErrorCode::NotLeaderOrFollower);
    }
}

#[test]
fn removing_a_voter_takes_effect_immediately_and_responds_after_the_commit() {
    for mode in FORMS {
        let mut node = committed(3, 0, mode);
        let correlation = begun(&mut node, remove(2));
        assert_eq!((voters(&node), node.status().end_offset), (set(&[0, 1]), 4));
        assert_eq!(ended(&mut node, correlation), None);
        assert_eq!(fetches(&mut node, 1, 4), Some(4));
        assert_eq!(ended(&mut node, correlation), Some(ErrorCode::None));
    }
}

#[test]
fn a_leader_that_removes_itself_leads_until_that_is_committed() {
    for mode in FORMS {
        let mut node = committed(3, 0, mode);
        let correlation = begun(&mut node, remove(0));
        assert_eq!((voters(&node), node.role()), (set(&[1, 2]), RoleKind::Leader));
        assert_eq!(fetches(&mut node, 1, 4), Some(3), "it does not count itself");
        assert_eq!(ended(&mut node, correlation), None);
        node.take_sent();
        assert_eq!(
            node.ask(UserRequest::Resign { epoch: 4 }).number,
            node.driver().client().executor().counters().0 - 1
        );
        node.run();
        let mut node = committed(3, 0, mode);
        let correlation = begun(&mut node, remove(0));
        fetches(&mut node, 1, 4);
        let body = node.request_for(from_first(), 2, fetch(4, 4, 4));
        assert_eq!(answer(&body).0, ErrorCode::None);
        assert_eq!(ended(&mut node, correlation), Some(ErrorCode::None));
        assert_eq!(node.role(), RoleKind::Resigned);
        assert_eq!(node.asked(|body| matches!(body, Body::EndQuorumEpochRequest { .. })), [1, 2]);
        node.sleep(20_000);
        assert_eq!(node.role(), RoleKind::Unattached);
        node.sleep(100_000);
        assert_eq!(node.role(), RoleKind::Unattached, "an observer never campaigns");
    }
}

#[test]
fn removing_the_last_voter_or_an_unknown_voter_is_rejected() {
    for mode in FORMS {
        let mut only = leader(1, 0, mode);
        assert_eq!(asked(&mut only, remove(0)), ErrorCode::VoterNotFound);
        let mut node = committed(3, 1, mode);
        let other_disk = Change::Remove { voter: ReplicaId(2), directory: 7 };
        assert_eq!(asked(&mut node, other_disk), ErrorCode::VoterNotFound);
        assert_eq!(asked(&mut node, remove(3)), ErrorCode::VoterNotFound);
    }
}

#[test]
fn a_voter_update_responds_before_the_commit() {
    for mode in FORMS {
        let mut node = committed(2, 0, mode);
        assert_eq!(asked(&mut node, update(4, 1, 1)), ErrorCode::None);
        assert_eq!((node.status().end_offset, node.status().committed), (4, Some(3)));
        let last = payloads(node.replica().log()).pop();
        assert!(matches!(last, Some(Payload::Voters { changed: ReplicaId(1), listeners: 1, .. })), "{last:?}");
    }
}

#[test]
fn a_voter_update_is_accepted_only_by_the_leader_of_its_epoch() {
    for mode in FORMS {
        let mut node = committed(2, 0, mode);
        assert_eq!(asked(&mut node, update(3, 1, 1)), ErrorCode::FencedLeaderEpoch);
        assert_eq!(asked(&mut node, update(5, 1, 1)), ErrorCode::UnknownLeaderEpoch);
        let (mut other, _) = follower(bootstrapped(2, 0, mode), 4);
        assert_eq!(asked(&mut other, update(4, 1, 1)), ErrorCode::NotLeaderOrFollower);
    }
}

/// Lets time pass while the leader answers each fetch with nothing; gives every other request, unanswered.
fn follow(node: &mut SingleNode, ms: u64) -> Vec<(ReplicaId, KRaftMessage)> {
    let mut others = Vec::new();
    for _ in 0..ms / 1_000 {
        node.sleep(1_000);
        for (to, message) in node.take_sent() {
            if let Body::FetchRequest { epoch, .. } = message.body {
                node.answer(to.0, &message, fetched(fine(epoch, Some(to.0)), 0, None));
            } else {
                others.push((to, message));
            }
        }
    }
    // The answers above have made it fetch again.
    others
}

#[test]
fn a_follower_with_new_listeners_sends_its_leader_an_update() {
    for mode in FORMS {
        let given = bootstrapped(3, 0, mode).set(|settings| settings.moved.insert(ReplicaId(0)));
        let (mut node, asked) = follower(given, 4);
        node.answer(1, &asked, fetched(fine(4, Some(1)), 0, None));
        let others = follow(&mut node, 52_000);
        let [(ReplicaId(1), update)] = &others[..] else { panic!("{others:?}") };
        assert!(matches!(
            update.body,
            Body::ChangeRequest(Change::Update { epoch: 4, voter: ReplicaId(0), listeners: Some(1), .. })
        ));
        // An answer of a later epoch is taken over like any other.
        node.take_sent();
        let header = ResponseHeader { error: ErrorCode::NotLeaderOrFollower, ..fine(5, Some(2)) };
        let (mut node, asked) = follower(
            bootstrapped(3, 0, mode).set(|settings| {
                settings.moved.insert(ReplicaId(0));
                settings.fetch_timeout_ms = 1_000;
            }),
            4,
        );
        node.sleep(999);
        node.answer(1, &asked, fetched(fine(4, Some(1)), 0, None));
        node.sleep(1);
        let (_, fetch) = node.take_sent().pop().expect("it fetches");
        node.answer(1, &fetch, fetched(fine(4, Some(1)), 0, None));
        let (_, update) = node.take_sent().pop().expect("it says that it has moved");
        assert!(matches!(update.body, Body::ChangeRequest(_)), "{update:?}");
        node.answer(1, &update, Body::ChangeResponse { kind: ChangeKind::Update, header });
        assert_eq!((node.status().leader, node.status().epoch), (Some(ReplicaId(2)), 5));
        let next = node.take_sent();
        assert!(matches!(next[..], [(ReplicaId(2), KRaftMessage { body: Body::FetchRequest { epoch: 5, .. }, .. })]));
    }
}

#[test]
fn a_follower_with_unchanged_listeners_sends_no_update_and_does_not_spin() {
    for mode in FORMS {
        let (mut node, asked) = follower(bootstrapped(3, 0, mode), 4);
        node.answer(1, &asked, fetched(fine(4, Some(1)), 0, None));
        assert_eq!(follow(&mut node, 150_000).len(), 0);
        node.run();
        assert_ne!(node.left_ms(raftwerk::raft::TimerKind::UpdateVoter), Some(0));
    }
}

#[test]
fn a_static_voter_sends_one_update_per_epoch() {
    for mode in FORMS {
        for error in [ErrorCode::None, ErrorCode::UnsupportedVersion] {
            let given = Given::voter(3, mode).set(|settings| settings.voters_from = VoterSource::Upgradable);
            let (mut node, asked) = follower(given, 4);
            node.answer(1, &asked, fetched(fine(4, Some(1)), 0, None));
            let updates = follow(&mut node, 52_000);
            let [(ReplicaId(1), update)] = &updates[..] else { panic!("{updates:?}") };
            let header = ResponseHeader { error, ..fine(4, Some(1)) };
            node.answer(1, update, Body::ChangeResponse { kind: ChangeKind::Update, header });
            assert_eq!(follow(&mut node, 500_000).len(), 0, "not in this epoch");
            node.request_for(from_first(), 1, super::single_node::begin_quorum(5, 1));
            assert_eq!(follow(&mut node, 52_000).len(), 1, "the same leader in another epoch");
        }
    }
}

#[test]
fn a_new_leader_writes_its_changed_listeners_to_the_log() {
    for mode in FORMS {
        let given = bootstrapped(2, 0, mode).set(|settings| settings.moved.insert(ReplicaId(0)));
        let mut node = given.stored(3, None, None).lead();
        let last = payloads(node.replica().log()).pop();
        assert!(matches!(last, Some(Payload::Voters { changed: ReplicaId(0), listeners: 1, .. })), "{last:?}");
        assert_eq!(fetches(&mut node, 1, 3), Some(3));
    }
}

#[test]
fn an_observer_joins_automatically_only_if_the_settings_allow_it() {
    for mode in FORMS {
        for (joins, flushes, source) in [
            (true, true, VoterSource::Log),
            (false, true, VoterSource::Log),
            (true, false, VoterSource::Log),
            (true, true, VoterSource::Upgradable),
        ] {
            // It was a voter with another disk.
            let mut disk = Given::voter(3, mode).stored(4, Some(1), None).taken_disk();
            disk.directory = 2;
            let is_in_log = source == VoterSource::Log;
            if is_in_log {
                disk.log.append_batch(4, &[voters_record(&[0, 1, 2], 1, 1)]);
            }
            let given = Given::voter(3, mode).disk(disk).set(|settings| {
                (settings.auto_join, settings.observers_flush, settings.voters_from) = (joins, flushes, source);
                if !is_in_log {
                    settings.observers.insert(ReplicaId(0));
                }
            });
            let mut node = given.start();
            node.run();
            let (_, asked) = node.take_sent().pop().expect("it fetches");
            node.answer(1, &asked, fetched(fine(4, Some(1)), 0, None));
            let others = follow(&mut node, 52_000);
            if !(joins && flushes && is_in_log) {
                assert!(others.is_empty(), "{others:?}");
                continue;
            }
            let [(ReplicaId(1), leaves)] = &others[..] else { panic!("{others:?}") };
            assert!(matches!(leaves.body, Body::ChangeRequest(Change::Remove { voter: ReplicaId(0), directory: 1 })));
            let done = |kind| Body::ChangeResponse { kind, header: fine(4, Some(1)) };
            node.answer(1, leaves, done(ChangeKind::Remove));
            let (_, fetch) = node.take_sent().pop().expect("it fetches");
            node.answer(1, &fetch, said(1, &[voters_record(&[1, 2], 0, 1)]));
            let others = follow(&mut node, 52_000);
            let [(ReplicaId(1), joins)] = &others[..] else { panic!("{others:?}") };
            assert!(matches!(
                joins.body,
                Body::ChangeRequest(Change::Add { voter: ReplicaId(0), directory: 2, acks_when_committed: false, .. })
            ));
            node.answer(1, joins, done(ChangeKind::Add));
            let (_, fetch) = node.take_sent().pop().expect("it fetches");
            node.answer(1, &fetch, said(2, &[voters_record(&[0, 1, 2], 0, 2)]));
            node.sleep(55_000);
            assert_eq!(node.role(), RoleKind::Prospective, "it votes now, and so it campaigns");
        }
    }
}

#[test]
fn a_voter_update_resets_the_check_quorum_timer() {
    for mode in FORMS {
        let mut node = committed(3, 0, mode);
        node.sleep(37_500);
        let body = node.request_for(from_first(), 2, Body::ChangeRequest(update(4, 2, 1)));
        assert_eq!(answer(&body).0, ErrorCode::None);
        node.sleep(37_502);
        assert_eq!(node.role(), RoleKind::Leader);
        // 75,000 after the update.
        node.sleep(37_499);
        assert_eq!(node.role(), RoleKind::Resigned);
    }
}

/// A leader of epoch 5 whose epoch starts at `start`, with its end offset at 15.
fn measured(voters: u8, observers: u8, start: u8, mode: ExecutorMode) -> SingleNode {
    let mut node = bootstrapped(voters, observers, mode).log(&[(4, start)]).stored(4, None, None).lead();
    let missing = u8::try_from(15 - node.status().end_offset).expect("it is small");
    for value in 0..missing {
        let value = value.into();
        node.ask_now(UserRequest::Append { epoch: 5, key: 1, value, count: 1 }).expect("it leads");
    }
    assert_eq!(node.status().end_offset, 15);
    node
}

/// A fetch at `offset` in epoch 5; gives what is committed then.
fn reaches(node: &mut SingleNode, from: u8, offset: u64) -> Option<u64> {
    let last = offset.checked_sub(1).and_then(|last| node.replica().log().get(last)).map_or(0, |entry| entry.epoch);
    let offset = i64::try_from(offset).expect("small");
    let body = node.request_for(from_first(), from, fetch(5, offset, i32::try_from(last).expect("small")));
    assert_eq!(answer(&body).0, ErrorCode::None);
    node.status().committed
}

#[test]
fn a_new_voter_counts_towards_the_high_watermark_once_its_record_is_appended() {
    for mode in FORMS {
        let mut node = measured(2, 1, 5, mode);
        assert_eq!(reaches(&mut node, 1, 10), Some(10));
        assert_eq!(reaches(&mut node, 2, 15), Some(10), "an observer does not count");
        begun(&mut node, add(2));
        supports(&mut node, 2, 1);
        assert_eq!((node.status().end_offset, node.status().committed), (16, Some(15)));
        assert_eq!(reaches(&mut node, 2, 16), Some(16));
    }
}

#[test]
fn adding_a_fourth_voter_raises_the_majority_to_three() {
    for mode in FORMS {
        let mut node = measured(3, 1, 5, mode);
        assert_eq!(reaches(&mut node, 3, 15), None);
        assert_eq!(reaches(&mut node, 1, 15), Some(15));
        reaches(&mut node, 2, 10);
        reaches(&mut node, 3, 10);
        begun(&mut node, add(3));
        supports(&mut node, 3, 1);
        assert_eq!((node.status().end_offset, node.status().committed), (16, Some(15)));
        reaches(&mut node, 2, 13);
        reaches(&mut node, 3, 13);
        assert_eq!(reaches(&mut node, 1, 16), Some(15));
        assert_eq!(reaches(&mut node, 3, 16), Some(16));
    }
}

#[test]
fn removing_a_voter_does_not_lower_the_high_watermark() {
    for mode in FORMS {
        for gone in [1, 0] {
            let mut node = measured(3, 0, 10, mode);
            assert_eq!(reaches(&mut node, 1, 15), Some(15));
            reaches(&mut node, 2, 10);
            begun(&mut node, remove(gone));
            node.ask_now(UserRequest::Append { epoch: 5, key: 1, value: 1, count: 1 }).expect("it leads");
            assert_eq!((node.status().end_offset, node.status().committed), (17, Some(15)));
            if gone == 0 {
                assert_eq!(reaches(&mut node, 1, 16), Some(15));
            } else {
                assert_eq!(reaches(&mut node, 2, 14), Some(15));
            }
            assert_eq!(reaches(&mut node, 2, 15), Some(15));
            let body = node.request_for(from_first(), 2, fetch(5, 16, 5));
            assert!(matches!(body, Body::FetchResponse { high_watermark: 16, .. }), "{body:?}");
            assert_eq!(node.role(), if gone == 0 { RoleKind::Resigned } else { RoleKind::Leader });
        }
    }
}

#[test]
fn a_cluster_is_upgraded_once_every_voter_is_known_to_support_it() {
    for mode in FORMS {
        let given = Given::voter(3, mode).set(|settings| settings.voters_from = VoterSource::Upgradable);
        let mut node = given.stored(4, None, None).lead();
        node.request_for(from_first(), 1, fetch(5, 1, 5));
        let upgrade = |node: &mut SingleNode, epoch| node.ask_now(UserRequest::Upgrade { epoch });
        let refused = |error| Err(TaskError::Refused(RequestError::Change(error)));
        assert_eq!(upgrade(&mut node, 5), refused(ChangeError::NotSupported));
        assert_eq!(upgrade(&mut node, 4), refused(ChangeError::NotLeader));
        assert_eq!(upgrade(&mut node, 6), refused(ChangeError::Invalid));
        for voter in [1, 2] {
            assert_eq!(asked(&mut node, update(5, voter, 0)), ErrorCode::None);
        }
        let end = node.status().end_offset;
        assert_eq!(upgrade(&mut node, 5), Ok(()));
        assert_eq!(node.status().end_offset, end + 2);
        assert_eq!(upgrade(&mut node, 5), Ok(()));
        assert_eq!(node.status().end_offset, end + 2, "there is nothing left to do");
        // From now on voters can be changed.
        node.request_for(from_first(), 1, fetch(5, 3, 5));
        begun(&mut node, remove(2));
        assert_eq!(voters(&node), set(&[0, 1]));
    }
}

#[test]
fn a_vote_is_bound_to_the_candidates_directory_id() {
    for mode in FORMS {
        let mut node = bootstrapped(3, 0, mode).stored(4, None, None).start();
        node.run();
        let ask = |node: &mut SingleNode, sender| {
            let address = Address { sender, ..Address::default() };
            granted(&node.request_for(address, 1, super::single_node::vote(5, (9, 4))))
        };
        assert!(ask(&mut node, 1) && ask(&mut node, 1), "the same again");
        assert!(!ask(&mut node, 2), "what it asks for with a new disk is another vote");
    }
}
