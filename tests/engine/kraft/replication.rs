//! Replication and listeners.

use super::single_node::{
    FORMS, Given, SingleNode, answer, begin_quorum, end_quorum, fetch, fetched, fine, granted, records, vote,
};
use raftwerk::raft::kraft::{
    Address, Body, Bootstrap, ClusterId, ErrorCode, FetchOutcome, KRaftMessage, ResponseHeader,
};
use raftwerk::raft::{EpochEnd, ExecutorMode, Fault, Replica, ReplicaId, RoleKind, TimerKind, UserRequest};

const FT: u64 = 50_000;
const RT: u64 = 5_000;

fn append(node: &mut SingleNode, count: u8) {
    let epoch = node.status().epoch;
    node.ask_now(UserRequest::Append { epoch, key: 1, value: 1, count }).expect("it leads");
}

/// Fetch with a wait, and the high watermark the sender knows.
fn parkable(epoch: i32, offset: i64, last_epoch: i32, high_watermark: i64, max_wait_ms: i32) -> Body {
    Body::FetchRequest { epoch, offset, last_epoch, high_watermark, max_wait_ms }
}

/// How many records an answer brings.
fn brought(body: &Body) -> usize {
    match body {
        Body::FetchResponse { outcome: FetchOutcome::Records(records), .. } => {
            records.as_ref().map_or(0, |records| records.entries().len())
        }
        other => panic!("{other:?}"),
    }
}

fn high_watermark(node: &SingleNode) -> Option<u64> {
    node.status().committed
}

fn follower_of_1(mode: ExecutorMode, epoch: u32) -> SingleNode {
    let mut node = Given::voter(2, mode).stored(epoch, Some(1), None).start();
    node.run();
    node
}

/// The fetch that is in flight.
fn fetch_in_flight(node: &mut SingleNode) -> (u8, KRaftMessage) {
    let sent = node.take_sent();
    let found = sent.iter().rfind(|(_, message)| matches!(message.body, Body::FetchRequest { .. }));
    let (to, message) = found.unwrap_or_else(|| panic!("no fetch in {sent:?}"));
    (to.0, message.clone())
}

#[test]
fn records_are_committed_when_a_majority_has_fetched_them() {
    for mode in FORMS {
        let mut leader = SingleNode::leader(2, mode, 5);
        assert_eq!(high_watermark(&leader), None);
        leader.request(1, fetch(5, 1, 5));
        assert_eq!(high_watermark(&leader), Some(1));
        assert_eq!(leader.replica().listener().next_offset(), 1);
        append(&mut leader, 3);
        let body = leader.request(1, fetch(5, 1, 5));
        assert_eq!((brought(&body), high_watermark(&leader)), (3, Some(1)));
        leader.request(1, fetch(5, 4, 5));
        assert_eq!(high_watermark(&leader), Some(4));
        assert_eq!(leader.replica().listener().next_offset(), 4);
        assert_eq!(leader.replica().listener().map(), [(1, 3)]);
    }
}

#[test]
fn a_diverging_fetch_is_not_parked() {
    for mode in FORMS {
        let mut leader = Given::voter(2, mode).log(&[(1, 3), (3, 3), (5, 3)]).stored(5, None, None).lead();
        let body = leader.request(1, parkable(6, 6, 2, -1, 500));
        assert_eq!(answer(&body), (ErrorCode::None, 6, Some(0)));
        let known = EpochEnd { epoch: 1, end_offset: 3 };
        assert!(matches!(body, Body::FetchResponse { outcome: FetchOutcome::Diverging(it), .. } if it == known));
    }
}

#[test]
fn invalid_fetch_requests_are_rejected() {
    for mode in FORMS {
        let mut leader = SingleNode::leader(2, mode, 5);
        for (body, error) in [
            (fetch(5, -5, 0), ErrorCode::InvalidRequest),
            (fetch(5, 0, -1), ErrorCode::InvalidRequest),
            (fetch(5, 0, 6), ErrorCode::InvalidRequest),
            (fetch(6, 0, 0), ErrorCode::UnknownLeaderEpoch),
            (parkable(5, 0, 0, -1, -1), ErrorCode::InvalidRequest),
        ] {
            assert_eq!(answer(&leader.request(1, body)), (error, 5, Some(0)));
        }
    }
}

fn parked_at_a_leader(mode: ExecutorMode) -> (SingleNode, u32) {
    let mut leader = SingleNode::leader(2, mode, 5);
    let parked = leader.request_later(1, parkable(5, 1, 5, i64::MAX, 500));
    leader.run();
    assert!(leader.answer_to(1, parked).is_none());
    (leader, parked)
}

#[test]
fn a_parked_fetch_returns_no_records_when_it_expires() {
    for mode in FORMS {
        let (mut leader, parked) = parked_at_a_leader(mode);
        leader.sleep(499);
        assert!(leader.answer_to(1, parked).is_none());
        leader.sleep(1);
        let body = leader.answer_to(1, parked).expect("its wait is over");
        assert_eq!((answer(&body).0, brought(&body)), (ErrorCode::None, 0));
    }
}

#[test]
fn a_parked_fetch_returns_newly_appended_records() {
    for mode in FORMS {
        let (mut leader, parked) = parked_at_a_leader(mode);
        append(&mut leader, 3);
        assert_eq!(brought(&leader.answer_to(1, parked).expect("at once")), 3);
    }
}

#[test]
fn a_parked_fetch_fails_when_the_leader_changes() {
    for mode in FORMS {
        let mut leader = SingleNode::leader(3, mode, 5);
        let parked = leader.request_later(1, parkable(5, 1, 5, i64::MAX, 500));
        leader.run();
        leader.request(2, begin_quorum(6, 2));
        let body = leader.answer_to(1, parked).expect("it failed");
        assert_eq!((answer(&body), brought(&body)), ((ErrorCode::NotLeaderOrFollower, 6, Some(2)), 0));
    }
}

#[test]
fn a_fetch_response_after_the_fetch_timeout_is_ignored() {
    for mode in FORMS {
        let mut node = follower_of_1(mode, 5);
        node.sleep(FT - 1);
        let (_, fetch) = fetch_in_flight(&mut node);
        node.sleep(1);
        assert_eq!(node.role(), RoleKind::Prospective);
        node.answer(1, &fetch, fetched(fine(5, Some(1)), 0, records((5, 0), &[(5, 3)])));
        assert_eq!((node.role(), node.status().end_offset), (RoleKind::Prospective, 0));
    }
}

#[test]
fn a_fetch_response_from_the_previous_leader_is_ignored() {
    for mode in FORMS {
        let mut node = Given::voter(3, mode).stored(5, Some(1), None).start();
        node.run();
        let (_, fetch) = fetch_in_flight(&mut node);
        node.request(2, begin_quorum(6, 2));
        node.answer(1, &fetch, fetched(fine(5, Some(1)), 0, records((5, 0), &[(5, 3)])));
        assert_eq!(node.status().leader, Some(ReplicaId(2)));
        assert_eq!(node.status().end_offset, 0);
    }
}

#[test]
fn a_follower_with_an_unreachable_leader_fetches_from_a_bootstrap_server() {
    for mode in FORMS {
        for times_out in [false, true] {
            let mut node = Given::voter(3, mode)
                .stored(5, Some(1), None)
                .set(|settings| settings.bootstrap = Bootstrap::Voters)
                .start();
            node.run();
            let (to, fetch) = fetch_in_flight(&mut node);
            assert_eq!(to, 1);
            if times_out {
                node.sleep(RT);
            } else {
                let error = ResponseHeader { error: ErrorCode::BrokerNotAvailable, ..fine(5, Some(1)) };
                node.answer(1, &fetch, fetched(error, -1, None));
            }
            // Bootstrap servers are the voters under their own ids; the draw of 0 asks the local node.
            let (to, fetch) = fetch_in_flight(&mut node);
            assert_eq!(to, 0, "times out: {times_out}");
            assert!(matches!(fetch.body, Body::FetchRequest { epoch: 5, .. }));
        }
    }
}

#[test]
fn only_one_fetch_is_in_flight_at_a_time() {
    for mode in FORMS {
        let mut node = Given::observer(2, mode)
            .stored(5, Some(1), None)
            .set(|settings| settings.bootstrap = Bootstrap::Voters)
            .start();
        node.run();
        let fetches = |body: &Body| matches!(body, Body::FetchRequest { .. });
        assert_eq!(node.asked(fetches), [1], "the leader");
        node.sleep(RT);
        assert_eq!(node.asked(fetches), [0], "a bootstrap server: the draw of 0 is the first");
        node.sleep(RT - 1);
        assert_eq!(node.asked(fetches), [0; 0]);
        node.sleep(1);
        assert_eq!(node.asked(fetches), [1], "the leader again");
    }
}

#[test]
fn a_voter_flushes_fetched_records_and_a_permanent_observer_does_not() {
    for mode in FORMS {
        let observer = Given::observer(2, mode).stored(5, Some(1), None).start();
        for (mut node, flushed) in [(follower_of_1(mode, 5), 2), (observer, 0)] {
            node.run();
            let (_, fetch) = fetch_in_flight(&mut node);
            node.answer(1, &fetch, fetched(fine(5, Some(1)), 0, records((5, 0), &[(5, 2)])));
            assert_eq!((node.status().end_offset, node.replica().flushed()), (2, flushed));
        }
    }
}

#[test]
fn a_follower_learns_the_high_watermark_from_fetch_responses() {
    for mode in FORMS {
        let mut node = follower_of_1(mode, 5);
        let mut carried = Vec::new();
        for (told, runs, known) in [(0, &[][..], 0), (0, &[(5, 2)][..], 0), (2, &[][..], 2)] {
            let (_, fetch) = fetch_in_flight(&mut node);
            if let Body::FetchRequest { high_watermark, .. } = fetch.body {
                carried.push(high_watermark);
            }
            node.answer(1, &fetch, fetched(fine(5, Some(1)), told, records((5, 0), runs)));
            assert_eq!(high_watermark(&node), Some(known));
        }
        assert_eq!(carried, [-1, 0, 0]);
        assert_eq!(node.status().end_offset, 2);
    }
}

#[test]
fn a_diverging_follower_truncates_its_log_and_fetches_again() {
    for mode in FORMS {
        let mut node = Given::voter(2, mode).stored(5, Some(1), None).batches(3, &[2, 1]).start();
        node.run();
        let (_, fetch) = fetch_in_flight(&mut node);
        assert!(matches!(fetch.body, Body::FetchRequest { epoch: 5, offset: 3, last_epoch: 3, .. }));
        let outcome = FetchOutcome::Diverging(EpochEnd { epoch: 3, end_offset: 2 });
        node.answer(1, &fetch, Body::FetchResponse { header: fine(5, Some(1)), high_watermark: 1, outcome });
        assert_eq!(node.status().end_offset, 2);
        let (_, fetch) = fetch_in_flight(&mut node);
        assert!(matches!(fetch.body, Body::FetchRequest { epoch: 5, offset: 2, last_epoch: 3, .. }));
    }
}

#[test]
fn a_single_voter_commits_records_as_it_writes_them() {
    for mode in FORMS {
        let mut node = SingleNode::leader(1, mode, 1);
        assert_eq!(high_watermark(&node), Some(1));
        append(&mut node, 3);
        assert_eq!(high_watermark(&node), Some(4));
    }
}

#[test]
fn a_new_leader_notifies_its_listener_once_its_first_record_is_committed() {
    for mode in FORMS {
        let given = Given::voter(2, mode).log(&[(1, 3), (1, 3), (2, 3)]).stored(4, None, None);
        let mut node = given.lead();
        assert_eq!(node.status().end_offset, 10);
        node.request(1, fetch(5, 3, 1));
        assert_eq!(node.replica().listener().heard(), Some((5, None)));
        assert_eq!(node.replica().listener().next_offset(), 0);
        node.request(1, fetch(5, 10, 5));
        assert_eq!(high_watermark(&node), Some(10));
        assert_eq!(node.replica().listener().next_offset(), 10);
        assert_eq!(node.replica().listener().heard(), Some((5, Some(ReplicaId(0)))));
    }
}

#[test]
fn the_first_leader_notifies_its_listener_only_after_offset_0_is_committed() {
    for mode in FORMS {
        let mut node = SingleNode::leader(2, mode, 1);
        node.request(1, fetch(1, 0, 0));
        assert_eq!((node.replica().listener().next_offset(), node.replica().listener().heard()), (0, Some((1, None))));
        node.request(1, fetch(1, 1, 1));
        assert_eq!(node.replica().listener().next_offset(), 1);
        assert_eq!(node.replica().listener().heard(), Some((1, Some(ReplicaId(0)))));
    }
}

#[test]
fn a_deposed_leader_keeps_its_high_watermark_and_notifies_its_listener() {
    for mode in FORMS {
        let mut node = Given::voter(2, mode).log(&[(6, 9)]).stored(6, None, None).lead();
        node.request(1, fetch(7, 10, 7));
        assert_eq!(high_watermark(&node), Some(10));
        assert!(granted(&node.request(1, vote(8, (10, 7)))));
        assert_eq!((node.role(), high_watermark(&node)), (RoleKind::Unattached, Some(10)));
        assert_eq!(node.replica().listener().next_offset(), 10);
        assert_eq!(node.replica().listener().heard(), Some((8, None)));
    }
}

#[test]
fn a_resigned_node_does_not_notify_its_listener() {
    for mode in FORMS {
        let mut node = Given::voter(2, mode).stored(7, Some(0), None).start();
        node.run();
        assert_eq!((node.role(), node.replica().listener().heard()), (RoleKind::Resigned, None));
        // A leader that has not been fed its own first record was told only that nobody led.
        let mut node = SingleNode::leader(2, mode, 4);
        node.ask_now(UserRequest::Resign { epoch: 4 }).expect("it leads");
        assert_eq!((node.role(), node.replica().listener().heard()), (RoleKind::Resigned, Some((4, None))));
    }
}

#[test]
fn appended_records_are_written_after_the_linger_time() {
    for mode in FORMS {
        let mut node = Given::voter(2, mode).set(|settings| settings.linger_ms = 50).lead();
        append(&mut node, 1);
        assert_eq!(node.left_ms(TimerKind::Linger), Some(50));
        node.sleep(20);
        assert_eq!(node.left_ms(TimerKind::Linger), Some(30));
        assert_eq!(node.status().end_offset, 1);
        node.sleep(30);
        assert_eq!(node.status().end_offset, 2);
    }
}

#[test]
fn lingering_records_are_discarded_when_leadership_is_lost() {
    for mode in FORMS {
        let up_to_date = (vote(2, (1, 1)), RoleKind::Unattached, Some(ReplicaId(1)));
        let behind = (vote(2, (0, 0)), RoleKind::Unattached, None);
        for (body, role, voted) in [(begin_quorum(2, 1), RoleKind::Follower, None), up_to_date, behind] {
            let mut node = Given::voter(2, mode).set(|settings| settings.linger_ms = 50).lead();
            append(&mut node, 1);
            assert_eq!(node.replica().waiting_records(), 1);
            node.request(1, body);
            assert_eq!((node.role(), node.status().voted), (role, voted));
            assert_eq!(node.replica().waiting_records(), 0);
            node.sleep(100);
            assert_eq!(node.status().end_offset, 1, "never written");
        }
    }
}

#[test]
fn begin_quorum_epoch_is_not_resent_to_a_voter_that_has_fetched() {
    for mode in FORMS {
        let mut node = Given::voter(2, mode).start();
        node.run();
        node.win();
        let told = node.take_sent();
        assert!(matches!(told[..], [(ReplicaId(1), KRaftMessage { body: Body::BeginQuorumEpochRequest { .. }, .. })]));
        node.reply(1, told[0].1.clone(), |header| Body::BeginQuorumEpochResponse { header });
        node.sleep(20_000);
        node.request(1, fetch(1, 0, 0));
        node.sleep(5_000);
        assert_eq!(node.left_ms(TimerKind::BeginQuorumEpoch), Some(25_000), "a round was due");
        assert_eq!(node.asked(|body| matches!(body, Body::BeginQuorumEpochRequest { .. })), [0; 0]);
    }
}

#[test]
fn a_follower_that_fetches_a_lower_offset_is_described_by_the_start_of_that_batch() {
    for mode in FORMS {
        let mut node = SingleNode::leader(2, mode, 1);
        append(&mut node, 2);
        node.request(1, fetch(1, 3, 1));
        assert_eq!(high_watermark(&node), Some(3));
        node.request(1, fetch(1, 2, 1));
        assert_eq!(high_watermark(&node), Some(3));
        let described = node.describe_quorum().expect("it leads");
        assert_eq!(described.voters[1].log_end_offset, Some(1), "the batch [1, 2] begins there");
        assert_eq!((described.high_watermark, described.epoch, described.leader), (Some(3), 1, ReplicaId(0)));
    }
}

#[test]
fn an_observer_that_does_not_fetch_is_forgotten() {
    for mode in FORMS {
        let mut node = Given::voter(2, mode).beside_an_observer().lead();
        node.request(2, fetch(1, 0, 0));
        for _ in 0..11 {
            node.sleep(25_000);
            node.request(1, fetch(1, 1, 1));
        }
        node.sleep(24_999);
        assert_eq!(node.describe_quorum().expect("it leads").observers.len(), 1);
        node.sleep(1);
        let described = node.describe_quorum().expect("it leads");
        assert!(described.observers.is_empty());
        assert_eq!(described.voters.len(), 2);
        // An id that is no replica's is served and kept nowhere.
        node.request(9, fetch(1, 0, 0));
        assert!(node.describe_quorum().expect("it leads").observers.is_empty());
    }
}

#[test]
fn only_a_leader_describes_the_quorum() {
    for mode in FORMS {
        let mut node = Given::voter(2, mode).stored(2, None, None).start();
        node.run();
        assert_eq!(node.describe_quorum(), Err(ErrorCode::NotLeaderOrFollower));
    }
}

#[test]
fn requests_from_another_cluster_are_rejected() {
    for mode in FORMS {
        for (cluster, error) in [
            (ClusterId::Other, ErrorCode::InconsistentClusterId),
            (ClusterId::Unnamed, ErrorCode::None),
            (ClusterId::Ours, ErrorCode::None),
        ] {
            let address = Address { cluster, ..Address::default() };
            let mut leader = SingleNode::leader(2, mode, 1);
            for body in [fetch(1, 0, 0), vote(1, (0, 0)), begin_quorum(2, 1), end_quorum(2, 1, &[])] {
                assert_eq!(answer(&leader.request_for(address, 1, body)).0, error, "{cluster:?}");
            }
            let moved = leader.status().epoch == 2;
            assert_eq!(moved, cluster != ClusterId::Other, "a request of another cluster moves nothing");
        }
    }
}

#[test]
fn a_decreasing_high_watermark_is_a_fault() {
    for mode in FORMS {
        let mut node = follower_of_1(mode, 5);
        let (_, fetch) = fetch_in_flight(&mut node);
        node.answer(1, &fetch, fetched(fine(5, Some(1)), 2, records((5, 0), &[(5, 2)])));
        let (_, fetch) = fetch_in_flight(&mut node);
        node.answer(1, &fetch, fetched(fine(5, Some(1)), 1, None));
        let fault = node.failure().map(|failure| failure.fault);
        assert_eq!(fault, Some(Fault::HighWatermarkDecrease { from: 2, to: 1 }));
    }
}
