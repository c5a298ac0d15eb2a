//! Resignation, heartbeats, check-quorum and graceful shutdown, in both executor modes. The scenarios follow the
//! behaviour that Kafka checks in `KafkaRaftClientTest`.
//!
//! Listener callbacks and observers without an id are not covered here.

use super::single_node::{ET, FORMS, Given, SingleNode, answer, begin_quorum, disk, end_quorum, fetch};
use raftwerk::raft::kraft::{Body, Disk, ErrorCode, Role};
use raftwerk::raft::{
    DriverState, Fault, Payload, Replica, ReplicaId, RequestError, RoleKind, ShutdownOutcome, TASKS_AT_ONCE_MAX,
    TaskError, TaskKind, TimerKind, UserRequest,
};

const BEGIN: fn(&Body) -> bool = |body| matches!(body, Body::BeginQuorumEpochRequest { .. });
const END: fn(&Body) -> bool = |body| matches!(body, Body::EndQuorumEpochRequest { .. });
const PRE_VOTE: fn(&Body) -> bool = |body| matches!(body, Body::VoteRequest { pre_vote: true, .. });
const FETCH: fn(&Body) -> bool = |body| matches!(body, Body::FetchRequest { .. });

#[test]
fn voters_that_do_not_fetch_receive_two_heartbeats_per_fetch_timeout() {
    for mode in FORMS {
        let mut leader = SingleNode::leader(3, mode, 1);
        leader.sleep(25_000);
        assert_eq!(leader.asked(BEGIN), [1, 2]);
        leader.sleep(12_500);
        assert_eq!(leader.asked(BEGIN), [0; 0]);
        leader.sleep(12_500);
        assert_eq!(leader.asked(BEGIN), [1, 2]);
    }
}

#[test]
fn a_voter_that_fetched_gets_no_heartbeat() {
    for mode in FORMS {
        let mut leader = SingleNode::leader(3, mode, 1);
        leader.sleep(25_000);
        assert_eq!(leader.asked(BEGIN), [1, 2]);
        leader.sleep(8_333);
        leader.request(1, fetch(1, 0, 0));
        leader.sleep(16_667);
        assert_eq!(leader.asked(BEGIN), [2]);
        leader.request(1, fetch(1, 0, 0));
        leader.sleep(25_000);
        assert_eq!(leader.asked(BEGIN), [1, 2]);
    }
}

#[test]
fn a_leader_stays_as_long_as_a_majority_fetches_and_observers_do_not_count() {
    for mode in FORMS {
        let mut leader = Given::voter(3, mode).beside_an_observer().lead();
        for fetcher in [1, 2, 3] {
            leader.sleep(37_500);
            leader.request(fetcher, fetch(1, 0, 0));
            assert_eq!(leader.role(), RoleKind::Leader, "before the fetch of {fetcher} is forgotten");
        }
        leader.sleep(37_499);
        assert_eq!(leader.role(), RoleKind::Leader);
        leader.sleep(1);
        assert_eq!(leader.role(), RoleKind::Resigned);
    }
}

#[test]
fn a_single_voter_stays_leader_without_fetches() {
    for mode in FORMS {
        let mut leader = SingleNode::leader(1, mode, 1);
        leader.sleep(75_000);
        assert_eq!(leader.role(), RoleKind::Leader);
    }
}

#[test]
fn resigning_from_an_earlier_epoch_is_ignored() {
    for mode in FORMS {
        let mut leader = SingleNode::leader(3, mode, 2);
        assert_eq!(leader.ask_now(UserRequest::Resign { epoch: 1 }), Ok(()));
        leader.sleep(2 * ET);
        assert_eq!((leader.role(), leader.status().epoch), (RoleKind::Leader, 2));
    }
}

#[test]
fn only_the_leader_of_an_epoch_can_resign_from_it() {
    for mode in FORMS {
        let mut leader = SingleNode::leader(3, mode, 2);
        let ahead = RequestError::ResignAhead { epoch: 3, current: 2 };
        assert_eq!(leader.ask_now(UserRequest::Resign { epoch: 3 }), Err(TaskError::Refused(ahead)));
        assert_eq!(leader.role(), RoleKind::Leader);

        let mut follower = SingleNode::new(3, mode, 0, disk(2, Some(1), None));
        follower.run();
        let not_leader = RequestError::NotLeader { epoch: 2 };
        assert_eq!(follower.ask_now(UserRequest::Resign { epoch: 2 }), Err(TaskError::Refused(not_leader)));
        assert_eq!(follower.role(), RoleKind::Follower);
        assert!(follower.driver().is_running(), "a refusal is no fault");
    }
}

#[test]
fn a_resigned_leader_sends_end_quorum_epoch_once_and_moves_to_the_next_epoch() {
    for mode in FORMS {
        let mut leader = SingleNode::leader(2, mode, 1);
        assert_eq!(leader.ask_now(UserRequest::Resign { epoch: 1 }), Ok(()));
        assert_eq!(leader.role(), RoleKind::Resigned);
        let told = leader.take_sent();
        assert!(told.len() == 1 && END(&told[0].1.body), "{told:?}");
        leader.reply(1, told[0].1.clone(), |header| Body::EndQuorumEpochResponse { header });
        leader.sleep(50);
        assert_eq!(leader.asked(END), [0; 0]);
        let refused = leader.request(1, fetch(1, 0, 0));
        assert_eq!(answer(&refused), (ErrorCode::NotLeaderOrFollower, 1, Some(0)));
        // Unattached in epoch 2 with no time left; Prospective at the next look.
        leader.sleep_only(2 * ET);
        assert!(leader.poll());
        assert_eq!((leader.role(), leader.status().epoch), (RoleKind::Unattached, 2));
        assert_eq!(leader.left_ms(TimerKind::Election), Some(0));
        assert!(leader.poll());
        assert_eq!((leader.role(), leader.status().epoch), (RoleKind::Prospective, 2));
        leader.run();
        assert_eq!(leader.replica().listener().heard(), Some((2, None)));
    }
}

#[test]
fn a_resigned_leader_follows_the_next_one() {
    for mode in FORMS {
        let mut leader = SingleNode::leader(3, mode, 1);
        leader.ask_now(UserRequest::Resign { epoch: 1 }).expect("it leads");
        assert_eq!(leader.role(), RoleKind::Resigned);
        let told = leader.request(1, begin_quorum(2, 1));
        assert_eq!(answer(&told), (ErrorCode::None, 2, Some(1)));
        assert_eq!((leader.role(), leader.status().leader), (RoleKind::Follower, Some(ReplicaId(1))));
        assert_eq!(leader.replica().listener().heard(), Some((2, Some(ReplicaId(1)))));
    }
}

#[test]
fn a_leader_that_shuts_down_fails_its_parked_fetches() {
    for mode in FORMS {
        let mut leader = SingleNode::leader(2, mode, 1);
        let parked = leader.request_later(
            1,
            Body::FetchRequest { epoch: 1, offset: 1, last_epoch: 1, high_watermark: i64::MAX, max_wait_ms: 1_000 },
        );
        leader.run();
        assert!(leader.answer_to(1, parked).is_none(), "it is parked");
        leader.ask_now(UserRequest::Shutdown { timeout_us: 1_000_000 }).expect("anyone may ask");
        let failed = leader.answer_to(1, parked).expect("it is answered");
        assert_eq!(answer(&failed), (ErrorCode::NotLeaderOrFollower, 1, Some(0)));
        assert_eq!(leader.role(), RoleKind::Resigned);
        leader.sleep(999);
        assert!(leader.driver().is_running());
        leader.sleep(1);
        assert!(!leader.driver().is_running());
    }
}

#[test]
fn a_leader_completes_its_shutdown_once_a_new_leader_is_elected() {
    for mode in FORMS {
        let mut leader = SingleNode::leader(2, mode, 1);
        leader.ask(UserRequest::Shutdown { timeout_us: 5_000_000 });
        while leader.role() == RoleKind::Leader {
            assert!(leader.poll());
        }
        assert_eq!(leader.role(), RoleKind::Resigned);
        leader.run();
        let told = leader.take_sent();
        assert!(
            matches!(told[..], [(ReplicaId(1), ref message)]
                if matches!(message.body, Body::EndQuorumEpochRequest { epoch: 1, .. })),
            "{told:?}"
        );
        let vote = Body::VoteRequest { epoch: 2, last_epoch: 1, last_offset: 1, pre_vote: false };
        let voted = leader.request(1, vote);
        assert!(matches!(voted, Body::VoteResponse { granted: true, .. }), "it votes while shutting down");
        assert!(leader.driver().is_running());
        leader.request(1, begin_quorum(2, 1));
        assert_eq!(leader.driver().state(), DriverState::Ended(ShutdownOutcome::Completed));
        assert_eq!(leader.failure(), None);
    }
}

#[test]
fn a_shutdown_ends_when_its_timeout_expires() {
    for mode in FORMS {
        let mut leader = SingleNode::leader(2, mode, 1);
        leader.ask_now(UserRequest::Shutdown { timeout_us: 5_000_000 }).expect("anyone may ask");
        leader.sleep(4_999);
        assert!(leader.driver().is_running());
        leader.sleep(1);
        assert_eq!(leader.driver().state(), DriverState::Ended(ShutdownOutcome::TimedOut));
    }
}

#[test]
fn a_follower_an_observer_and_a_single_voter_shut_down_immediately() {
    for mode in FORMS {
        let follower = SingleNode::new(3, mode, 0, disk(2, Some(1), None));
        let observer = Given::observer(3, mode).stored(2, None, None).start();
        for mut node in [follower, observer, SingleNode::leader(1, mode, 1)] {
            node.run();
            node.ask_now(UserRequest::Shutdown { timeout_us: 5_000_000 }).expect("anyone may ask");
            assert_eq!(node.driver().state(), DriverState::Ended(ShutdownOutcome::Completed));
        }
    }
}

#[test]
fn a_leader_that_shuts_down_orders_its_successors_by_their_fetch_offset() {
    for mode in FORMS {
        // Two records of epoch 1, then the leader's own: end offset 3.
        let mut on_disk: Disk = disk(1, None, None);
        for key in 0..2 {
            on_disk.log.append_batch(1, &[Payload::Set { key, value: 7 }]);
        }
        let mut leader = Given::voter(3, mode).disk(on_disk).lead();
        assert_eq!(leader.status().end_offset, 3);
        leader.request(1, fetch(2, 1, 1));
        leader.request(2, fetch(2, 3, 2));
        leader.take_sent();
        leader.ask_now(UserRequest::Shutdown { timeout_us: 5_000_000 }).expect("anyone may ask");
        let told = leader.take_sent();
        assert_eq!(told.len(), 2);
        for (_, message) in told {
            let Body::EndQuorumEpochRequest { successors, .. } = message.body else {
                panic!("{message:?}");
            };
            assert_eq!(successors.iter().collect::<Vec<_>>(), [ReplicaId(2), ReplicaId(1)]);
        }
    }
}

#[test]
fn the_first_successor_does_not_wait() {
    for mode in FORMS {
        let mut follower = SingleNode::new(2, mode, 0, disk(2, Some(1), None));
        follower.run();
        let ended = follower.request(1, end_quorum(2, 1, &[0]));
        assert_eq!(answer(&ended), (ErrorCode::None, 2, Some(1)));
        assert_eq!(follower.role(), RoleKind::Prospective);
        assert_eq!(follower.replica().stored().leader, Some(ReplicaId(1)), "in memory only");
    }
}

#[test]
fn the_second_successor_backs_off() {
    for mode in FORMS {
        let mut follower = SingleNode::new(3, mode, 0, disk(2, Some(1), None));
        follower.run();
        let ended = follower.request(1, end_quorum(2, 1, &[2, 0]));
        assert_eq!(answer(&ended), (ErrorCode::None, 2, Some(1)));
        let fetch_timer = raftwerk::raft::Timer::new(TimerKind::Fetch);
        // 50 ms, counted from the start.
        assert_eq!(follower.replica().timers().deadline_us(fetch_timer), 50_000);
        follower.sleep(1);
        assert_eq!(follower.role(), RoleKind::Follower);
        let sent = follower.take_sent();
        assert_eq!(sent.iter().filter(|(_, message)| FETCH(&message.body)).count(), 1);
        follower.sleep(100);
        assert_eq!((follower.role(), follower.status().epoch), (RoleKind::Prospective, 2));
        assert_eq!(follower.asked(PRE_VOTE), [1, 2]);
    }
}

#[test]
fn a_node_without_a_leader_follows_the_resigning_one_first() {
    for mode in FORMS {
        let mut node = SingleNode::new(3, mode, 0, disk(2, None, None));
        node.run();
        let ended = node.request(1, end_quorum(2, 1, &[0, 2]));
        assert_eq!(answer(&ended), (ErrorCode::None, 2, Some(1)));
        assert_eq!(node.role(), RoleKind::Prospective);
        assert!(matches!(node.replica().role(), Role::Prospective { leader: Some(ReplicaId(1)), .. }));
    }
}

#[test]
fn a_candidate_fences_the_leader_of_an_earlier_epoch() {
    for mode in FORMS {
        let mut candidate = SingleNode::new(3, mode, 85, disk(5, None, Some(0)));
        candidate.run();
        let fenced = candidate.request(1, end_quorum(3, 1, &[0]));
        assert_eq!(answer(&fenced), (ErrorCode::FencedLeaderEpoch, 5, None));
        candidate.sleep(10_084);
        assert_eq!(candidate.role(), RoleKind::Candidate);
        candidate.sleep(1);
        assert_eq!(candidate.role(), RoleKind::Prospective);
    }
}

#[test]
fn a_leader_fences_the_leader_of_an_earlier_epoch() {
    for mode in FORMS {
        let mut leader = SingleNode::leader(3, mode, 7);
        let fenced = leader.request(1, end_quorum(5, 1, &[0]));
        assert_eq!(answer(&fenced), (ErrorCode::FencedLeaderEpoch, 7, Some(0)));
        leader.sleep(49_999);
        assert_eq!(leader.role(), RoleKind::Leader);
    }
}

/// The scenarios of `KafkaRaftClientDriverTest`, and cases that it does not cover.
mod raft_client_driver_test {
    use super::*;
    use raftwerk::executor::{EventExecutor, MockEventExecutor, Phase};
    use raftwerk::raft::ExecutorMode;

    /// Upstream's `testShutdown`.
    #[test]
    fn a_shutdown_stops_the_driver_and_finishes_its_executor() {
        for mode in FORMS {
            let mut node = SingleNode::new(3, mode, 0, disk(2, Some(1), None));
            assert!(node.poll(), "the driver asked for the first poll");
            node.run();
            node.ask_now(UserRequest::Shutdown { timeout_us: 5_000_000 }).expect("anyone may ask");
            assert!(!node.driver().is_running());
            assert_eq!(node.driver().client().executor().phase(), Phase::Finished);
            node.sleep(100_000);
            assert!(!node.poll(), "nothing comes again");
            assert_eq!(node.failure(), None);
        }
    }

    /// Node 2 calls itself leader of the epoch in which node 1 leads.
    fn contradict(node: &mut SingleNode) {
        node.request_later(2, begin_quorum(2, 2));
        node.run();
    }

    /// Upstream's `testUncaughtException`.
    #[test]
    fn a_fatal_fault_stops_the_driver_and_is_reported_once() {
        for mode in FORMS {
            let mut node = SingleNode::new(3, mode, 0, disk(2, Some(1), None));
            node.run();
            contradict(&mut node);
            let failure = node.failure().expect("the handler was told");
            assert_eq!((failure.replica, failure.fault), (ReplicaId(0), Fault::ContradictoryLeader { epoch: 2 }));
            assert!(matches!(failure.task, TaskKind::Message(ReplicaId(2)) | TaskKind::Poll));
            assert!(!node.driver().is_running());
            assert!(!node.poll(), "it is not submitted again");
            // Told once: what comes later ends with its own error.
            contradict(&mut node);
            assert_eq!(node.failure(), Some(failure));
        }
    }

    #[test]
    fn a_rejected_resubmission_stops_polling_without_a_fault() {
        for mode in FORMS {
            let mut node = SingleNode::new(3, mode, 0, disk(2, Some(1), None));
            node.shut_executor_down();
            node.run();
            node.sleep(100_000);
            assert_eq!(node.failure(), None);
            assert_eq!(node.role(), RoleKind::Follower, "its timers never ran");
        }
    }

    #[test]
    fn a_full_executor_is_a_fault() {
        for mode in FORMS {
            let mut node =
                Given::voter(3, mode).stored(2, None, None).on(MockEventExecutor::with_capacity_limit(1)).start();
            node.sleep(ET);
            assert_eq!(
                node.failure().map(|failure| failure.fault),
                match mode {
                    // The election timer has taken the only place, so the first look at the state finds none.
                    ExecutorMode::SeparateEvents => Some(Fault::ExecutorFull),
                    // One poll is all it needs.
                    ExecutorMode::OnePoll => None,
                }
            );
        }
    }

    #[test]
    fn too_many_tasks_at_one_instant_are_a_fault_with_replica_and_task() {
        for mode in FORMS {
            let mut node = SingleNode::new(3, mode, 0, disk(2, Some(1), None));
            node.run();
            for _ in 0..TASKS_AT_ONCE_MAX {
                node.ask(UserRequest::Resign { epoch: 1 });
            }
            node.run();
            let failure = node.failure().expect("that is a loop");
            assert_eq!((failure.replica, failure.fault), (ReplicaId(0), Fault::TaskLoop));
            assert!(matches!(failure.task, TaskKind::Request | TaskKind::PollState | TaskKind::Poll), "{failure:?}");

            // The same number, one after the other, is not.
            let mut node = SingleNode::new(3, mode, 0, disk(2, Some(1), None));
            node.run();
            for _ in 0..TASKS_AT_ONCE_MAX {
                node.ask_now(UserRequest::Resign { epoch: 1 }).expect("that epoch is over");
                node.sleep(1);
                if node.role() != RoleKind::Follower {
                    break;
                }
            }
            assert_eq!(node.failure(), None);
        }
    }

    #[test]
    fn the_executor_stays_open_until_the_leader_has_sent_end_quorum_epoch() {
        // Shut down right after the request, as in Kafka's proposal, it could not even resign and tell.
        for mode in FORMS {
            let mut leader = SingleNode::leader(3, mode, 1);
            leader.ask(UserRequest::Shutdown { timeout_us: 5_000_000 });
            leader.shut_executor_down();
            leader.run();
            assert_eq!(leader.asked(END), [0; 0], "as proposed");

            let mut leader = SingleNode::leader(3, mode, 1);
            leader.ask_now(UserRequest::Shutdown { timeout_us: 5_000_000 }).expect("anyone may ask");
            assert_eq!(leader.asked(END), [1, 2]);
            assert_eq!(leader.driver().client().executor().phase(), Phase::Open);
            leader.sleep(5_000);
            assert_eq!(leader.driver().client().executor().phase(), Phase::Finished);
        }
    }
}
