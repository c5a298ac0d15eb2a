//! The leader's record of its followers. The fetch timeout is 2,000 ms, so the check-quorum timeout is 3,000 ms, and
//! BeginQuorumEpoch is repeated every 1,000 ms.

use super::single_node::{FORMS, Given, SingleNode, answer, fetch, granted, pre_vote, vote};
use raftwerk::raft::kraft::{Body, ErrorCode};
use raftwerk::raft::{ExecutorMode, RoleKind, TimerKind, UserRequest};

fn leader(voters: u8, epoch_start: u8, mode: ExecutorMode) -> SingleNode {
    leader_of(Given::voter(voters, mode), epoch_start)
}

fn leader_of(given: Given, epoch_start: u8) -> SingleNode {
    let given = given.set(|settings| settings.fetch_timeout_ms = 2_000).log(&[(4, epoch_start)]);
    let node = given.stored(4, None, None).lead();
    assert_eq!(node.status().epoch, 5);
    node
}

/// Lets the leader's end offset be `end`.
fn local(node: &mut SingleNode, end: u64) -> Option<u64> {
    let count = u8::try_from(end - node.status().end_offset).expect("it grows a little");
    if count > 0 {
        node.ask_now(UserRequest::Append { epoch: 5, key: 1, value: 1, count }).expect("it leads");
    }
    assert_eq!(node.status().end_offset, end);
    node.status().committed
}

/// A fetch of `from` at `offset`; the epoch before it is that of the record there.
fn fetches(node: &mut SingleNode, from: u8, offset: u64) -> Option<u64> {
    use raftwerk::raft::Replica;
    let before = offset.checked_sub(1).and_then(|last| node.replica().log().get(last));
    let last_epoch = before.map_or(0, |entry| entry.epoch);
    let signed = |value: u64| i64::try_from(value).expect("small");
    let body = node.request(from, fetch(5, signed(offset), i32::try_from(last_epoch).expect("small")));
    assert_eq!(answer(&body).0, ErrorCode::None);
    node.status().committed
}

#[test]
fn a_single_voter_commits_its_own_first_record() {
    for mode in FORMS {
        // Before its first poll: nothing of its epoch is in the log, and so nothing is committed.
        let given = Given::voter(1, mode).log(&[(4, 15)]).stored(4, None, None);
        let mut node = given.start();
        assert_eq!((node.status().end_offset, node.status().committed), (15, None));
        node.run();
        assert_eq!((node.status().end_offset, node.status().committed), (16, Some(16)));
        assert_eq!(local(&mut node, 20), Some(20));
        assert_eq!(local(&mut node, 20), Some(20), "the same end again changes nothing");
    }
}

#[test]
fn the_high_watermark_of_two_voters_follows_the_follower_once_it_passes_the_epoch_start() {
    for mode in FORMS {
        let mut node = leader(2, 10, mode);
        assert_eq!(local(&mut node, 13), None);
        assert_eq!(fetches(&mut node, 1, 10), None);
        assert_eq!(fetches(&mut node, 1, 11), Some(11));
        assert_eq!(fetches(&mut node, 1, 13), Some(13));
    }
}

#[test]
fn the_high_watermark_of_three_voters_follows_the_majority() {
    for mode in FORMS {
        let mut node = leader(3, 10, mode);
        assert_eq!(local(&mut node, 15), None);
        assert_eq!(fetches(&mut node, 1, 10), None);
        assert_eq!(fetches(&mut node, 2, 10), None);
        assert_eq!(fetches(&mut node, 2, 15), Some(15));
        assert_eq!(local(&mut node, 20), Some(15));
        assert_eq!(fetches(&mut node, 1, 20), Some(20));
        assert_eq!(fetches(&mut node, 2, 20), Some(20));
    }
}

#[test]
fn a_fetch_at_a_lower_offset_does_not_lower_the_high_watermark() {
    for mode in FORMS {
        let mut node = leader(2, 0, mode);
        local(&mut node, 10);
        assert_eq!(fetches(&mut node, 1, 10), Some(10));
        // Offset 5 is inside a batch of nine records, so it counts as the start of that batch.
        assert_eq!(fetches(&mut node, 1, 5), Some(10));
    }
}

#[test]
fn successors_are_ordered_by_their_fetch_offset() {
    for mode in FORMS {
        let mut node = leader(3, 10, mode);
        local(&mut node, 15);
        fetches(&mut node, 1, 10);
        fetches(&mut node, 2, 15);
        node.take_sent();
        node.ask_now(UserRequest::Resign { epoch: 5 }).expect("it leads");
        let told = node.take_sent();
        assert_eq!(told.len(), 2);
        for (_, message) in told {
            let Body::EndQuorumEpochRequest { successors, .. } = message.body else { panic!("{message:?}") };
            assert_eq!(successors.iter().map(|id| id.0).collect::<Vec<_>>(), [2, 1]);
        }
    }
}

#[test]
fn the_check_quorum_timer_resets_when_a_majority_has_fetched() {
    for mode in FORMS {
        let mut node = leader_of(Given::voter(5, mode).beside_an_observer(), 0);
        node.sleep(1_500);
        fetches(&mut node, 1, 0);
        fetches(&mut node, 2, 0);
        assert_eq!(node.left_ms(TimerKind::CheckQuorum), Some(3_000));
        node.sleep(1_500);
        fetches(&mut node, 3, 0);
        fetches(&mut node, 5, 0);
        assert_eq!(node.left_ms(TimerKind::CheckQuorum), Some(1_500), "an observer does not count");
        node.sleep(1_500);
        assert_eq!(node.role(), RoleKind::Resigned);
    }
}

#[test]
fn check_quorum_counts_each_voter_once() {
    for mode in FORMS {
        let mut node = leader(5, 0, mode);
        node.sleep(1_500);
        fetches(&mut node, 1, 0);
        fetches(&mut node, 1, 0);
        assert_eq!(node.left_ms(TimerKind::CheckQuorum), Some(1_500));
        fetches(&mut node, 2, 0);
        assert_eq!(node.left_ms(TimerKind::CheckQuorum), Some(3_000));
    }
}

#[test]
fn a_single_voter_has_no_check_quorum_timer() {
    for mode in FORMS {
        assert_eq!(leader(1, 0, mode).left_ms(TimerKind::CheckQuorum), None);
    }
}

#[test]
fn begin_quorum_epoch_is_resent_periodically() {
    for mode in FORMS {
        let mut node = leader(2, 0, mode);
        assert_eq!(node.left_ms(TimerKind::BeginQuorumEpoch), Some(1_000));
        node.sleep(5);
        assert_eq!(node.left_ms(TimerKind::BeginQuorumEpoch), Some(995));
        node.sleep(995);
        assert_eq!(node.asked(|body| matches!(body, Body::BeginQuorumEpochRequest { .. })), [1]);
        assert_eq!(node.left_ms(TimerKind::BeginQuorumEpoch), Some(1_000));
    }
}

#[test]
fn a_leader_rejects_every_vote_and_pre_vote_in_its_epoch() {
    for mode in FORMS {
        let mut node = leader(3, 0, mode);
        for last in [(0, 0), (99, 4), (99, 5)] {
            for asker in [1, 2] {
                assert!(!granted(&node.request(asker, vote(5, last))));
                assert!(!granted(&node.request(asker, pre_vote(5, last))));
            }
        }
        assert_eq!(node.role(), RoleKind::Leader);
    }
}
