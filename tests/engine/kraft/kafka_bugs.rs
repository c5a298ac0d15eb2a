//! Regression tests for bugs in Kafka's Raft, named after their Jira keys. Where Kafka's current rule is the bug, a
//! rule flag selects either behaviour. Bugs that need snapshots, voter changes or unreachable listeners are tested with
//! those features.

use super::single_node::{ET, FORMS, Given, SingleNode, answer, fetch, fetched, fine, granted, records, vote};
use crate::seeds::seeds;
use raftwerk::raft::kraft::{Body, Bootstrap, ErrorCode, FetchOutcome, KRaftSettings, Rules};
use raftwerk::raft::{EpochEnd, Fault, Replica, ReplicaId, RoleKind, TimerKind, UserRequest};
use raftwerk::raft::{Family, ProtocolSettings};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::{Command, LinkConditions};

fn started(given: Given) -> SingleNode {
    let mut node = given.start();
    node.run();
    node
}

/// A cluster with even links, so that a test knows what comes when.
fn cluster(replicas: u8, change: impl FnOnce(&mut KRaftSettings)) -> Session {
    let mut kraft = KRaftSettings::default();
    change(&mut kraft);
    let links = LinkConditions { latency_min_us: 10_000, latency_max_us: 11_000, ..LinkConditions::default() };
    let mut run = Run::of(Family::KRaft).resized(replicas);
    run.links = links;
    run.protocol = ProtocolSettings::KRaft(kraft);
    Session::from_run(run).expect("a valid run")
}

fn until(session: &mut Session, what: &str, is_so: impl Fn(&Session) -> bool) {
    for _ in 0..200_000 {
        if is_so(session) {
            return;
        }
        assert!(session.step(), "nothing is left to do before {what}");
    }
    panic!("not within 200,000 events: {what}");
}

fn pass(session: &mut Session, us: u64) {
    let until_us = session.sim().now_us() + us;
    until(session, "some time has passed", |session| session.next_due_us() > until_us);
}

#[test]
fn kafka_10527_a_restarted_leader_does_not_resume_its_epoch() {
    let mut session = cluster(3, |_| {});
    until(&mut session, "a leader", |session| session.leader().is_some());
    pass(&mut session, 1_000_000);
    let (leader, epoch) = session.leader().expect("just seen");
    for other in session.sim().ids().filter(|&id| id != leader).collect::<Vec<_>>() {
        session.act(Command::SetCut { from: leader, to: other, is_cut: true }).expect("it can be cut");
    }
    session.act(Command::Append { replica: leader, key: 1, value: 1, count: 2 }).expect("it leads");
    pass(&mut session, 100_000);
    session.act(Command::Crash { replica: leader, keep_unflushed: false }).expect("it runs");
    session.act(Command::Restart { replica: leader, is_wiped: false }).expect("it is down");
    let status = session.sim().status(leader).expect("it is there");
    assert_eq!((status.role, status.epoch), (RoleKind::Resigned, epoch));
    // Whatever it writes later is of another epoch.
    pass(&mut session, 20_000_000);
    assert!(session.leader().is_some_and(|(_, now)| now > epoch));
    assert!(session.sim().violations().is_empty());
}

#[test]
fn kafka_12619_the_high_watermark_waits_for_the_first_record_of_the_epoch() {
    for mode in FORMS {
        let mut leader = Given::voter(2, mode).log(&[(3, 10)]).stored(3, None, None).lead();
        assert_eq!((leader.status().epoch, leader.status().end_offset), (4, 11));
        leader.request(1, fetch(4, 10, 3));
        assert_eq!(leader.status().committed, None);
        leader.request(1, fetch(4, 11, 4));
        assert_eq!(leader.status().committed, Some(11));
    }
}

#[test]
fn kafka_10842_a_late_fetch_response_is_not_appended_twice() {
    for mode in FORMS {
        let mut node = started(Given::voter(2, mode).stored(5, Some(1), None));
        let first = node.take_sent();
        node.sleep(5_000);
        let second = node.take_sent();
        assert_eq!((first.len(), second.len()), (1, 1));
        for sent in [&first[0], &second[0]] {
            node.answer(1, &sent.1, fetched(fine(5, Some(1)), 0, records((5, 0), &[(5, 2)])));
        }
        assert_eq!(node.status().end_offset, 2);
    }
}

#[test]
fn kafka_12181_a_voter_that_lost_its_disk_can_fetch_from_offset_0() {
    for mode in FORMS {
        let mut leader = Given::voter(2, mode).log(&[(3, 9)]).stored(3, None, None).lead();
        leader.request(1, fetch(4, 10, 4));
        assert_eq!(leader.status().committed, Some(10));
        let body = leader.request(1, fetch(4, 0, 0));
        assert!(matches!(&body, Body::FetchResponse { outcome: FetchOutcome::Records(Some(records)), .. }
            if records.base() == 0));
        assert_eq!((leader.status().committed, leader.failure()), (Some(10), None));
    }
}

#[test]
fn kafka_10677_parked_fetches_do_not_delay_the_next_election() {
    for mode in FORMS {
        let mut leader = SingleNode::leader(2, mode, 1);
        let parked = leader.request_later(
            1,
            Body::FetchRequest { epoch: 1, offset: 1, last_epoch: 1, high_watermark: i64::MAX, max_wait_ms: 60_000 },
        );
        leader.run();
        leader.ask_now(UserRequest::Shutdown { timeout_us: 5_000_000 }).expect("anyone may ask");
        let body = leader.answer_to(1, parked).expect("it fails at once");
        assert_eq!(answer(&body).0, ErrorCode::NotLeaderOrFollower);
    }
}

#[test]
fn kafka_15100_an_expired_parked_fetch_returns_the_response_built_on_arrival() {
    for mode in FORMS {
        let mut leader = Given::voter(3, mode).set(|settings| settings.linger_ms = 500).lead();
        leader.request(1, fetch(1, 1, 1));
        let parked = leader.request_later(
            2,
            Body::FetchRequest { epoch: 1, offset: 1, last_epoch: 1, high_watermark: 1, max_wait_ms: 400 },
        );
        leader.run();
        // In the middle of an append that has not been written.
        leader.ask_now(UserRequest::Append { epoch: 1, key: 1, value: 1, count: 3 }).expect("it leads");
        leader.sleep(400);
        let body = leader.answer_to(2, parked).expect("its wait is over");
        assert!(
            matches!(body, Body::FetchResponse { high_watermark: 1, outcome: FetchOutcome::Records(None), .. }),
            "{body:?}"
        );
        assert_eq!(answer(&body), (ErrorCode::None, 1, Some(0)));
        // A diverging answer does not wait at all.
        let body = leader.request(
            2,
            Body::FetchRequest { epoch: 1, offset: 9, last_epoch: 0, high_watermark: i64::MAX, max_wait_ms: 60_000 },
        );
        assert!(matches!(body, Body::FetchResponse { outcome: FetchOutcome::Diverging(EpochEnd { .. }), .. }));
    }
}

/// The leader of a cluster of five is cut from all others in both directions; how long it leads on, in microseconds.
fn cut_off_leader(check_quorum: bool) -> Option<u64> {
    let mut session = cluster(5, |kraft| kraft.rules = Rules { check_quorum, ..Rules::default() });
    until(&mut session, "a leader", |session| session.leader().is_some());
    pass(&mut session, 2_000_000);
    let (leader, _) = session.leader().expect("it stays");
    for other in session.sim().ids().filter(|&id| id != leader).collect::<Vec<_>>() {
        for (from, to) in [(leader, other), (other, leader)] {
            session.act(Command::SetCut { from, to, is_cut: true }).expect("it can be cut");
        }
    }
    let cut_us = session.sim().now_us();
    let leads = |session: &Session| session.sim().status(leader).is_some_and(|it| it.role == RoleKind::Leader);
    while leads(&session) {
        if session.sim().now_us() > cut_us + 60_000_000 {
            return None;
        }
        session.step();
    }
    Some(session.sim().now_us() - cut_us)
}

#[test]
fn kafka_15489_an_isolated_leader_resigns() {
    let led_us = cut_off_leader(true).expect("it resigns");
    assert!(led_us <= 3_000_000, "1.5 fetch timeouts: {led_us}");
    assert_eq!(cut_off_leader(false), None, "without the rule it leads for ever");
}

#[test]
fn kafka_16144_a_single_voter_never_loses_its_quorum() {
    for mode in FORMS {
        let mut leader = SingleNode::leader(1, mode, 1);
        leader.sleep(1_000_000);
        assert_eq!(leader.role(), RoleKind::Leader);
    }
}

#[test]
fn kafka_17067_an_observer_that_voted_does_not_start_an_election() {
    for mode in FORMS {
        let mut node = started(Given::observer(2, mode).stored(2, None, None));
        assert!(granted(&node.request(1, vote(3, (0, 0)))));
        node.sleep(3 * ET);
        assert_eq!((node.role(), node.status().epoch), (RoleKind::Unattached, 3));
    }
}

#[test]
fn kafka_17333_a_resigned_node_is_not_reported_to_its_listener_as_leader() {
    for mode in FORMS {
        let mut node = SingleNode::leader(3, mode, 7);
        node.ask_now(UserRequest::Resign { epoch: 7 }).expect("it leads");
        // A change that calls the listeners once more.
        node.request(1, fetch(7, 1, 7));
        assert_eq!((node.role(), node.replica().listener().heard()), (RoleKind::Resigned, Some((7, None))));
    }
}

#[test]
fn kafka_17751_and_19605_an_expired_timer_does_not_keep_an_observer_polling() {
    for mode in FORMS {
        // An observer without a leader, after its timer and after its vote.
        let mut node = started(Given::observer(2, mode).stored(2, None, None));
        node.sleep(3 * ET);
        node.request(1, vote(3, (0, 0)));
        node.sleep(3 * ET);
        assert_eq!(node.left_ms(TimerKind::Election), None);
        // An observer whose fetch timeout is over.
        let mut node = started(Given::observer(2, mode).stored(2, Some(1), None));
        node.sleep(60_000);
        assert_eq!(node.left_ms(TimerKind::Fetch), None);
        assert_eq!(node.failure(), None);
    }
}

#[test]
fn kafka_18345_a_leader_is_elected_over_slow_links() {
    // Five voters with equal logs and links as slow as half an election timeout.
    for seed in seeds(50) {
        let links = LinkConditions { latency_min_us: 200_000, latency_max_us: 500_000, ..LinkConditions::default() };
        let mut run = Run::of(Family::KRaft).at_start(seed);
        run.links = links;
        let mut session = Session::from_run(run).expect("a valid run");
        until(&mut session, "a leader", |session| session.leader().is_some());
        assert!(session.sim().now_us() < 60_000_000, "seed {seed}: {} µs", session.sim().now_us());
    }
}

#[test]
fn kafka_18723_records_of_a_later_epoch_are_not_stored_under_an_old_leader() {
    for mode in FORMS {
        let mut node = started(Given::voter(2, mode).stored(2, Some(1), None));
        let sent = node.take_sent();
        node.answer(1, &sent[0].1, fetched(fine(2, Some(1)), 0, records((2, 0), &[(2, 1), (3, 1)])));
        assert_eq!((node.status().end_offset, node.replica().log().last_epoch()), (1, 2));
    }
}

#[test]
fn kafka_14145_followers_learn_a_commit_within_a_round_trip() {
    let mut session = cluster(3, |kraft| kraft.linger_ms = 0);
    until(&mut session, "a leader", |session| session.leader().is_some());
    pass(&mut session, 5_000_000);
    let (leader, _) = session.leader().expect("it stays");
    let before = session.sim().status(leader).and_then(|it| it.committed).expect("it is known");
    let start_us = session.sim().now_us();
    session.act(Command::Append { replica: leader, key: 1, value: 1, count: 1 }).expect("it leads");
    until(&mut session, "all know it", |session| {
        session.sim().ids().all(|id| session.sim().status(id).and_then(|it| it.committed) > Some(before))
    });
    // Answer, fetch, answer: three flights, not half a second more.
    let took_us = session.sim().now_us() - start_us;
    assert!(took_us < 40_000, "{took_us} µs");
}

/// Which successor wins after the leader of five shuts down; their places in its list.
fn successor_that_wins(fetched_refuses: bool) -> usize {
    let mut session = cluster(5, |kraft| {
        kraft.rules = Rules { fetched_refuses_pre_vote: fetched_refuses, ..Rules::default() };
    });
    until(&mut session, "a leader", |session| session.leader().is_some());
    pass(&mut session, 5_000_000);
    let (leader, epoch) = session.leader().expect("it stays");
    session.act(Command::Shutdown { replica: leader, timeout_ms: 5_000 }).expect("it runs");
    until(&mut session, "another leader", |session| session.leader().is_some_and(|(_, now)| now > epoch));
    let (next, _) = session.leader().expect("just seen");
    // With equal logs the successors stand in the order of their ids.
    session.sim().ids().filter(|&id| id != leader).position(|id| id == next).expect("it is one of them")
}

#[test]
fn kafka_20895_the_first_successor_loses_if_followers_that_have_fetched_reject_pre_votes() {
    assert_eq!(successor_that_wins(true), 1, "Kafka's rule: the second successor wins");
    assert_eq!(successor_that_wins(false), 0, "without it the first one does");
}

#[test]
fn kafka_18389_a_leader_does_not_persist_its_own_vote() {
    // Kafka's behaviour, harmless while the leader's id protects the epoch.
    for mode in FORMS {
        let leader = SingleNode::leader(3, mode, 1);
        let stored = leader.replica().stored();
        assert_eq!((stored.leader, stored.voted), (Some(ReplicaId(0)), None));
    }
}

#[test]
fn kafka_17030_an_unattached_voter_discovers_the_leader_by_fetching() {
    for mode in FORMS {
        let mut node =
            started(Given::voter(3, mode).stored(5, None, None).set(|settings| settings.bootstrap = Bootstrap::Voters));
        let sent = node.take_sent();
        assert!(matches!(sent[0].1.body, Body::FetchRequest { epoch: 5, .. }));
        node.answer(sent[0].0.0, &sent[0].1, fetched(fine(6, Some(2)), -1, None));
        assert_eq!((node.role(), node.status().leader), (RoleKind::Follower, Some(ReplicaId(2))));
    }
}

#[test]
fn kafka_19354_an_observer_resumes_fetching_from_its_leader_after_a_response() {
    for mode in FORMS {
        let mut node = started(
            Given::observer(2, mode).stored(5, Some(1), None).set(|settings| settings.bootstrap = Bootstrap::Voters),
        );
        assert_eq!(node.asked(|body| matches!(body, Body::FetchRequest { .. })), [1]);
        node.sleep(60_000);
        let sent = node.take_sent();
        let (to, last) = sent.last().expect("it goes on asking").clone();
        node.answer(to.0, &last, fetched(fine(5, Some(1)), 0, None));
        assert_eq!(node.asked(|body| matches!(body, Body::FetchRequest { .. })), [1], "back to the leader");
    }
}

#[test]
fn a_truncation_below_the_high_watermark_is_a_fault() {
    for mode in FORMS {
        let mut node = started(Given::voter(2, mode).log(&[(3, 4)]).stored(5, Some(1), None));
        let sent = node.take_sent();
        node.answer(1, &sent[0].1, fetched(fine(5, Some(1)), 4, None));
        let sent = node.take_sent();
        let outcome = FetchOutcome::Diverging(EpochEnd { epoch: 3, end_offset: 2 });
        node.answer(1, &sent[0].1, Body::FetchResponse { header: fine(5, Some(1)), high_watermark: 4, outcome });
        let fault = node.failure().map(|failure| failure.fault);
        assert!(matches!(fault, Some(Fault::TruncationBelowHighWatermark { high_watermark: 4, .. })), "{fault:?}");
        assert!(!node.driver().is_running());
    }
}
