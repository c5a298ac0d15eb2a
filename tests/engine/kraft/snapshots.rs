//! The leader's response to a Fetch below its log start, and the transfer of a snapshot.

use super::single_node::{FORMS, Given, SingleNode, answer, fetch, fine, records};
use raftwerk::raft::kraft::{Body, ErrorCode, FetchOutcome, KRaftMessage, Snapshot};
use raftwerk::raft::{EpochEnd, ExecutorMode, Replica, ReplicaId, UserRequest};
use std::sync::Arc;

const fn id(end_offset: u64, epoch: u32) -> EpochEnd {
    EpochEnd { epoch, end_offset }
}

fn outcome(body: &Body) -> &FetchOutcome {
    match body {
        Body::FetchResponse { outcome, .. } => outcome,
        other => panic!("not the answer to a fetch: {other:?}"),
    }
}

/// The snapshot that an answer names, if it names one.
fn named(body: &Body) -> Option<EpochEnd> {
    if let FetchOutcome::Snapshot(id) = outcome(body) { Some(*id) } else { None }
}

/// A leader of two voters in epoch 5 whose disk held `log` and a snapshot, with the log deleted before that or not.
fn leader(mode: ExecutorMode, log: &[(u32, u8)], snapshot: EpochEnd, is_deleted: bool) -> SingleNode {
    let mut disk = Given::voter(2, mode).log(log).stored(4, None, None).taken_disk();
    if is_deleted {
        disk.log.drop_before(snapshot.end_offset);
    }
    disk.snapshots = vec![Arc::new(Snapshot { id: snapshot, map: vec![(1, 0)], voters: None })];
    let mut node = Given::voter(2, mode).disk(disk).lead();
    assert_eq!(node.status().epoch, 5);
    node.take_sent();
    node
}

/// Epoch 1, end offset 4, all committed, and a snapshot of it.
fn leader_with_all_in_a_snapshot(mode: ExecutorMode) -> SingleNode {
    let mut node = SingleNode::leader(2, mode, 1);
    node.ask_now(UserRequest::Append { epoch: 1, key: 1, value: 7, count: 3 }).expect("it leads");
    node.request(1, fetch(1, 4, 1));
    assert_eq!((node.status().end_offset, node.status().committed), (4, Some(4)));
    node.ask_now(UserRequest::TakeSnapshot).expect("there is something new");
    assert_eq!(node.replica().log().start(), id(4, 1));
    node
}

#[test]
fn a_fetch_below_the_log_start_returns_the_snapshot_id() {
    for mode in FORMS {
        let mut node = leader_with_all_in_a_snapshot(mode);
        let body = node.request(1, fetch(1, 2, 1));
        assert_eq!((answer(&body), named(&body)), ((ErrorCode::None, 1, Some(0)), Some(id(4, 1))));
    }
}

#[test]
fn an_empty_follower_gets_the_snapshot_even_if_the_log_starts_at_0() {
    for mode in FORMS {
        let mut node = leader(mode, &[(1, 4)], id(4, 1), false);
        assert_eq!(node.replica().log().start(), id(0, 0));
        let body = node.request(1, fetch(5, 0, 0));
        assert_eq!(named(&body), Some(id(4, 1)));
    }
}

#[test]
fn a_log_that_differs_after_the_snapshot_diverges() {
    for mode in FORMS {
        let mut node = leader(mode, &[(2, 3), (4, 3)], id(3, 2), false);
        let body = node.request(1, fetch(5, 4, 3));
        assert!(matches!(outcome(&body), FetchOutcome::Diverging(known) if *known == id(3, 2)), "{body:?}");
    }
}

#[test]
fn a_fetch_that_matches_the_snapshot_end_gets_records_and_a_mismatch_gets_the_snapshot() {
    for mode in FORMS {
        let mut node = leader(mode, &[(2, 6), (4, 3)], id(3, 2), true);
        let body = node.request(1, fetch(5, 3, 2));
        assert!(matches!(outcome(&body), FetchOutcome::Records(Some(found)) if found.base() == 3), "{body:?}");
        assert_eq!(named(&node.request(1, fetch(5, 3, 3))), Some(id(3, 2)));
        assert_eq!(named(&node.request(1, fetch(5, 10, 1))), Some(id(3, 2)));
    }
}

#[test]
fn an_invalid_fetch_snapshot_request_returns_its_error_code() {
    for mode in FORMS {
        let mut node = leader_with_all_in_a_snapshot(mode);
        let size = 2;
        let mut ask = |epoch, id, position| {
            let body = node.request(1, Body::FetchSnapshotRequest { epoch, id, position });
            answer(&body).0
        };
        assert_eq!(ask(1, id(3, 1), 0), ErrorCode::SnapshotNotFound);
        assert_eq!(
            ask(1, id(0, 0), 0),
            ErrorCode::SnapshotNotFound,
            "the one that a disk is formatted with is not sent"
        );
        assert_eq!(ask(1, id(4, 1), -1), ErrorCode::PositionOutOfRange);
        assert_eq!(ask(1, id(4, 1), size), ErrorCode::PositionOutOfRange);
        assert_eq!(ask(0, id(4, 1), 0), ErrorCode::FencedLeaderEpoch);
        assert_eq!(ask(2, id(4, 1), 0), ErrorCode::UnknownLeaderEpoch);
        assert_eq!(ask(1, id(4, 1), 0), ErrorCode::None);
    }
}

/// A follower of node 1 in epoch 1 that was told that it needs the snapshot (100, 1), and its request for that.
fn downloading(mode: ExecutorMode) -> (SingleNode, KRaftMessage) {
    let mut node = Given::voter(3, mode).stored(1, Some(1), None).start();
    node.run();
    let (_, asked) = node.take_sent().pop().expect("it fetches");
    assert!(matches!(asked.body, Body::FetchRequest { .. }));
    let outcome = FetchOutcome::Snapshot(id(100, 1));
    node.answer(1, &asked, Body::FetchResponse { header: fine(1, Some(1)), high_watermark: 200, outcome });
    let (to, asked) = node.take_sent().pop().expect("it asks for the snapshot");
    assert_eq!(to, ReplicaId(1));
    assert!(
        matches!(asked.body, Body::FetchSnapshotRequest { epoch: 1, id: wanted, position: 0 } if wanted == id(100, 1))
    );
    (node, asked)
}

#[test]
fn a_follower_returns_to_fetching_when_its_snapshot_is_not_found() {
    for mode in FORMS {
        let (mut node, asked) = downloading(mode);
        node.sleep(2_000);
        let mut gone = fine(1, Some(1));
        gone.error = ErrorCode::SnapshotNotFound;
        node.answer(1, &asked, Body::FetchSnapshotResponse { header: gone, position: 0, snapshot: None });
        assert_eq!(node.left_ms(raftwerk::raft::TimerKind::Fetch), Some(50_000), "the fetch timer begins anew");
        assert!(matches!(node.take_sent()[..], [(ReplicaId(1), KRaftMessage { body: Body::FetchRequest { .. }, .. })]));
    }
}

#[test]
fn a_snapshot_arrives_in_chunks_and_fetching_resumes_after_it() {
    for mode in FORMS {
        let (mut node, mut asked) = downloading(mode);
        let map: Vec<(u16, u64)> = (0..20).map(|key| (key, u64::from(key) + 100)).collect();
        let snapshot = Arc::new(Snapshot { id: id(100, 1), map: map.clone(), voters: None });
        for wanted in [0, 16] {
            let Body::FetchSnapshotRequest { position, .. } = asked.body else { panic!("not a request for a piece") };
            assert_eq!(position, wanted);
            let piece = Some(Arc::clone(&snapshot));
            node.answer(1, &asked, Body::FetchSnapshotResponse { header: fine(1, Some(1)), position, snapshot: piece });
            asked = node.take_sent().pop().expect("it asks on").1;
        }
        assert!(matches!(asked.body, Body::FetchRequest { offset: 100, last_epoch: 1, high_watermark: 100, .. }));
        assert_eq!((node.status().end_offset, node.status().committed), (100, Some(100)));
        assert_eq!(node.replica().listener().map(), map);
        // It keeps that over a crash.
        let disk = node.crash();
        assert_eq!((disk.log.start(), disk.log.end_offset()), (id(100, 1), 100));
        let mut node = Given::voter(3, mode).disk(disk).start();
        node.run();
        let (_, asked) = node.take_sent().pop().expect("it fetches");
        let more = records((1, 0), &[(1, 1)]);
        assert!(matches!(asked.body, Body::FetchRequest { offset: 100, last_epoch: 1, .. }));
        node.answer(1, &asked, super::single_node::fetched(fine(1, Some(1)), 100, more));
        assert_eq!(node.replica().listener().map(), map);
    }
}

#[test]
fn a_leader_takes_periodic_snapshots_and_keeps_the_log_since_the_previous_one() {
    for mode in FORMS {
        let mut node = Given::voter(1, mode).set(|settings| settings.snapshot_every = 10).lead();
        let mut starts = Vec::new();
        for value in 0..30 {
            node.ask_now(UserRequest::Append { epoch: 1, key: 1, value, count: 1 }).expect("it leads");
            starts.push(node.replica().log().start().end_offset);
        }
        starts.dedup();
        assert_eq!(starts, [0, 10, 20]);
    }
}
