//! The rules that differ between behaviours 2 and 4. Each test checks both, because stored runs keep the older rules.

use super::single_node::{Given, SingleNode, begin_quorum, disk, fetch, fetched, fine};
use raftwerk::raft::kraft::{
    Address, Behaviour, Body, Bootstrap, Change, ChangeKind, ErrorCode, FetchOutcome, KRaftMessage, MessageKind,
    ResponseHeader, Role, VoterSource,
};
use raftwerk::raft::{
    ChangeError, ExecutorMode, MemberChange, Payload, Replica, ReplicaId, ReplicaSet, RoleKind, TaskError, TimerKind,
    UserRequest,
};

const EPOCH: u32 = 4;
const FETCH: MessageKind = MessageKind::Fetch;
const JOIN: MessageKind = MessageKind::ChangeVoters(ChangeKind::Add);
const UPDATE: MessageKind = MessageKind::ChangeVoters(ChangeKind::Update);

/// Runs a test under the old and the new behaviour.
fn both<T>(source: VoterSource, given: Given, run: impl Fn(Given) -> T) -> [T; 2] {
    [Behaviour::V2, Behaviour::V4].map(|behaviour| {
        run(given.clone().set(|it| (it.behaviour, it.voters_from, it.observers_flush) = (behaviour, source, true)))
    })
}

fn voters(count: u8) -> Given {
    Given::voter(count, ExecutorMode::SeparateEvents)
}

/// Node 0 as the leader, after a majority has fetched its first records.
fn leader(given: Given) -> SingleNode {
    let mut local = given.stored(EPOCH - 1, None, None).lead();
    let end = local.status().end_offset;
    for voter in local.replica().voters().all().iter().skip(1).take(local.replica().voters().majority() as usize - 1) {
        fetch_from(&mut local, voter.0, 1, end);
    }
    assert_eq!(local.status().committed, Some(end));
    local
}

/// A Fetch from the disk `directory` of a node.
fn fetch_from(local: &mut SingleNode, node: u8, directory: u16, offset: u64) {
    let request = fetch(4, offset.cast_signed(), if offset == 0 { 0 } else { 4 });
    local.request_for(Address { sender: directory, ..Address::default() }, node, request);
}

fn update_from(local: &mut SingleNode, node: u8) {
    let update = Change::Update { epoch: 4, voter: ReplicaId(node), directory: 1, listeners: Some(0), supports: 1 };
    local.request(node, Body::ChangeRequest(update));
}

fn append(local: &mut SingleNode) {
    local.ask_now(UserRequest::Append { epoch: EPOCH, key: 0, value: 1, count: 1 }).expect("it is the leader");
}

fn change(local: &mut SingleNode, change: MemberChange, node: u8) -> Result<(), TaskError> {
    local.ask_now(UserRequest::ChangeMembers { change, nodes: ReplicaSet::only(ReplicaId(node)) })
}

/// Adds an observer that has caught up.
fn add(local: &mut SingleNode, node: u8) {
    change(local, MemberChange::Add, node).expect("the leader accepts the request");
    let request = last_request(local);
    local.answer(node, &request, Body::ApiVersionsResponse { error: ErrorCode::None, supports: 1 });
}

fn last_request(local: &mut SingleNode) -> KRaftMessage {
    local.take_sent().pop().expect("a request was sent").1
}

fn sent(local: &mut SingleNode) -> Vec<(u8, MessageKind)> {
    local.take_sent().iter().map(|(to, message)| (to.0, message.summary().kind)).collect()
}

/// Answers the outstanding Fetch to node 1 without records.
fn answer_fetch(local: &mut SingleNode) {
    let request = last_request(local);
    local.answer(1, &request, fetched(fine(4, Some(1)), -1, None));
}

/// A follower of node 1 at 8 s, when its update period ends. Its outstanding Fetch times out at 9 s.
fn follower_at_end_of_period(given: Given) -> SingleNode {
    let mut local = given.set(|it| (it.fetch_timeout_ms, it.bootstrap) = (8_000, Bootstrap::Voters)).start();
    local.request(1, begin_quorum(4, 1));
    local.sleep(4_000);
    answer_fetch(&mut local);
    local.sleep(4_000);
    local
}

#[test]
fn a_request_that_timed_out_does_not_block_adding_the_node() {
    let results = both(VoterSource::Log, voters(2).beside_an_observer(), |given| {
        let mut local = leader(given);
        change(&mut local, MemberChange::Add, 2).expect("the connection is free");
        local.sleep(5_000);
        local.take_sent();
        (change(&mut local, MemberChange::Add, 2), sent(&mut local))
    });
    let refused = Err(TaskError::Refused(ChangeError::Unreachable.into()));
    assert_eq!(results, [(refused, vec![]), (Ok(()), vec![(2, MessageKind::ApiVersions)])]);
}

#[test]
fn a_new_disk_does_not_erase_the_acknowledgement_of_the_old_one() {
    let results = both(VoterSource::Log, voters(5), |given| {
        let mut local = leader(given);
        append(&mut local);
        fetch_from(&mut local, 1, 1, 4);
        fetch_from(&mut local, 1, 2, 0);
        fetch_from(&mut local, 2, 1, 4);
        let quorum = local.describe_quorum().expect("it is the leader");
        let observers: Vec<_> = quorum.observers.iter().map(|it| (it.id.0, it.log_end_offset)).collect();
        (quorum.high_watermark, quorum.voters[1].log_end_offset, observers)
    });
    assert_eq!(results, [(Some(3), Some(0), vec![]), (Some(4), Some(4), vec![(1, Some(0))])]);
}

#[test]
fn a_new_disk_does_not_rank_the_old_voter_as_a_successor() {
    let successors = both(VoterSource::Log, voters(3), |given| {
        let mut local = leader(given);
        append(&mut local);
        fetch_from(&mut local, 2, 2, 4);
        local.ask_now(UserRequest::Resign { epoch: EPOCH }).expect("it is the leader");
        let Role::Resigned { successors, .. } = local.replica().role() else { panic!("it has resigned") };
        successors.iter().map(|id| id.0).collect::<Vec<_>>()
    });
    assert_eq!(successors, [[2, 1], [1, 2]]);
}

#[test]
fn a_new_disk_does_not_cause_an_early_begin_quorum_epoch() {
    let notified = both(VoterSource::Log, voters(3), |given| {
        let mut local = leader(given);
        local.sleep(10_000);
        fetch_from(&mut local, 1, 1, 3);
        fetch_from(&mut local, 1, 2, 0);
        local.sleep(15_000);
        local.asked(|body| matches!(body, Body::BeginQuorumEpochRequest { .. }))
    });
    assert_eq!(notified, [vec![1, 2], vec![2]]);
}

#[test]
fn a_new_disk_keeps_its_progress_when_it_replaces_the_old_voter() {
    let results = both(VoterSource::Log, voters(3), |given| {
        let mut local = leader(given);
        fetch_from(&mut local, 2, 2, 3);
        change(&mut local, MemberChange::Remove, 2).expect("it is a voter");
        fetch_from(&mut local, 1, 1, 4);
        // A delayed Fetch from the old disk.
        fetch_from(&mut local, 2, 1, 0);
        add(&mut local, 2);
        (local.replica().counts_as_voter(ReplicaId(2), 2), local.replica().peers().expect("it leads")[2].matched)
    });
    assert_eq!(results, [(false, Some(0)), (true, Some(3))]);
}

#[test]
fn any_disk_of_a_static_voter_counts_even_after_it_reported_its_key() {
    let committed = both(VoterSource::Upgradable, voters(3), |given| {
        let mut local = leader(given);
        update_from(&mut local, 1);
        append(&mut local);
        fetch_from(&mut local, 1, 2, 2);
        local.status().committed
    });
    assert_eq!(committed, [Some(1), Some(2)]);
}

#[test]
fn a_removed_leader_applies_its_last_commit() {
    let results = both(VoterSource::Log, voters(3), |given| {
        let mut local = leader(given);
        append(&mut local);
        change(&mut local, MemberChange::Remove, 0).expect("it is a voter");
        fetch_from(&mut local, 1, 1, 5);
        fetch_from(&mut local, 2, 1, 5);
        (local.role(), local.replica().listener().next_offset())
    });
    assert_eq!(results, [(RoleKind::Resigned, 3), (RoleKind::Resigned, 5)]);
}

#[test]
fn an_update_takes_priority_over_a_bootstrap_fetch() {
    let requests = both(VoterSource::Upgradable, voters(3), |given| {
        let mut local = follower_at_end_of_period(given);
        local.take_sent();
        local.sleep(1_000);
        sent(&mut local)
    });
    assert_eq!(requests, [[(0, FETCH)], [(1, UPDATE)]]);
}

#[test]
fn an_observer_does_not_join_before_it_has_read_the_version() {
    let observer = Given::observer(2, ExecutorMode::SeparateEvents).set(|it| it.auto_join = true);
    let requests = both(VoterSource::Log, observer, |given| {
        let mut local = follower_at_end_of_period(given);
        answer_fetch(&mut local);
        sent(&mut local)
    });
    assert_eq!(requests, [[(1, JOIN)], [(1, FETCH)]]);
}

#[test]
fn a_joining_observer_keeps_asking_a_silent_leader() {
    let mut disk = disk(EPOCH, Some(1), None);
    let (members, changed) = (ReplicaSet::first(2), ReplicaId(1));
    disk.log.append_batch(EPOCH, &[Payload::Voters { members, changed, directory: 1, listeners: 0 }]);
    let observer = Given::observer(2, ExecutorMode::SeparateEvents)
        .disk(disk)
        .set(|it| (it.auto_join, it.fetch_timeout_ms, it.bootstrap) = (true, 5_000, Bootstrap::Voters));
    let [old, new] = both(VoterSource::Log, observer, |given| {
        let mut local = given.start();
        local.sleep(10_000);
        sent(&mut local)
    });
    assert_eq!(old, [(1, FETCH), (0, FETCH), (1, JOIN)]);
    assert_eq!(new, [(1, FETCH), (1, JOIN), (1, JOIN)]);
}

#[test]
fn a_new_leader_starts_a_new_period() {
    let requests = both(VoterSource::Upgradable, voters(3), |given| {
        let mut local = follower_at_end_of_period(given);
        local.take_sent();
        local.request(2, begin_quorum(5, 2));
        sent(&mut local)
    });
    assert_eq!(requests, [[(2, UPDATE)], [(2, FETCH)]]);
}

#[test]
fn a_failed_update_is_followed_by_a_bootstrap_fetch() {
    let after_failure = |given| {
        let mut local = follower_at_end_of_period(given);
        answer_fetch(&mut local);
        let update = last_request(&mut local);
        assert_eq!(update.summary().kind, UPDATE);
        let header = ResponseHeader { error: ErrorCode::RequestTimedOut, ..fine(4, Some(1)) };
        local.answer(1, &update, Body::ChangeResponse { kind: ChangeKind::Update, header });
        sent(&mut local)
    };
    assert_eq!(both(VoterSource::Upgradable, voters(3), after_failure), [[(1, FETCH)], [(0, FETCH)]]);
    // In a dynamic quorum, the leader is still available as a bootstrap server.
    let moved = voters(3).set(|it| it.moved.insert(ReplicaId(0)));
    assert_eq!(both(VoterSource::Log, moved, after_failure), [[(1, FETCH)]; 2]);
}

#[test]
fn a_follower_notices_the_end_of_the_period_at_its_next_message() {
    let remaining = both(VoterSource::Log, voters(3), |given| {
        let mut local = follower_at_end_of_period(given);
        local.sleep(300);
        let before = local.left_ms(TimerKind::UpdateVoter);
        local.request(1, begin_quorum(4, 1));
        (before, local.left_ms(TimerKind::UpdateVoter))
    });
    assert_eq!(remaining, [(None, None), (None, Some(8_000))]);
}

#[test]
fn an_update_counts_as_contact_in_a_static_quorum() {
    let remaining = both(VoterSource::Upgradable, voters(3), |given| {
        let mut local = leader(given);
        local.sleep(1_000);
        update_from(&mut local, 1);
        local.left_ms(TimerKind::CheckQuorum)
    });
    assert_eq!(remaining, [Some(74_000), Some(75_000)]);
}

#[test]
fn a_second_voter_inherits_the_deadline_of_the_last_fetch() {
    let remaining = both(VoterSource::Log, voters(1).beside_an_observer(), |given| {
        let mut local = leader(given);
        local.sleep(5_000);
        fetch_from(&mut local, 1, 1, 3);
        local.sleep(1_000);
        add(&mut local, 1);
        local.left_ms(TimerKind::CheckQuorum)
    });
    assert_eq!(remaining, [Some(75_000), Some(74_000)]);
}

#[test]
fn a_fetch_still_counts_after_its_sender_was_removed() {
    let remaining = both(VoterSource::Log, voters(5), |given| {
        let mut local = leader(given);
        fetch_from(&mut local, 4, 1, 3);
        change(&mut local, MemberChange::Remove, 4).expect("it is a voter");
        local.sleep(1_000);
        fetch_from(&mut local, 1, 1, 3);
        local.left_ms(TimerKind::CheckQuorum)
    });
    assert_eq!(remaining, [Some(74_000), Some(75_000)]);
}

#[test]
fn the_bootstrap_checkpoint_is_the_oldest_snapshot() {
    let with_history = voters(3).log(&[(3, 2)]).set(|it| it.snapshot_every = 3);
    let offers_snapshot = |given| {
        let response = leader(given).request(2, fetch(4, 2, 3));
        matches!(response, Body::FetchResponse { outcome: FetchOutcome::Snapshot(_), .. })
    };
    assert_eq!(both(VoterSource::Log, with_history.clone(), offers_snapshot), [true, false]);
    // A static quorum has no bootstrap checkpoint.
    assert_eq!(both(VoterSource::Configured, with_history, offers_snapshot), [true, true]);
}

#[test]
fn only_a_committed_removal_makes_a_removed_leader_resign() {
    let roles = both(VoterSource::Log, voters(2).beside_an_observer(), |given| {
        let mut local = leader(given);
        change(&mut local, MemberChange::Remove, 0).expect("it is a voter");
        local.sleep(5_000);
        fetch_from(&mut local, 1, 1, 4);
        fetch_from(&mut local, 2, 1, 4);
        add(&mut local, 2);
        fetch_from(&mut local, 1, 1, 5);
        fetch_from(&mut local, 2, 1, 5);
        local.role()
    });
    assert_eq!(roles, [RoleKind::Resigned, RoleKind::Leader]);
}
