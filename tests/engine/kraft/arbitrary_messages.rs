//! A replica accepts any message or responds with the protocol's error code, and never panics. A request that it
//! rejects as invalid, as fenced or as belonging to another cluster changes nothing.

use super::single_node::{FORMS, Given, SingleNode, answer};
use crate::seeds::cases;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use raftwerk::raft::kraft::{Address, Body, ClusterId, ErrorCode, FetchOutcome, ResponseHeader, Successors};
use raftwerk::raft::{EpochEnd, ExecutorMode, ReplicaId, RoleKind, UserRequest};

fn number() -> impl Strategy<Value = i32> {
    prop_oneof![-2..12_i32, Just(i32::MIN), Just(i32::MAX)]
}

fn offset() -> impl Strategy<Value = i64> {
    prop_oneof![-2..20_i64, Just(i64::MIN), Just(i64::MAX)]
}

fn any_id() -> impl Strategy<Value = ReplicaId> {
    (0..5_u8).prop_map(ReplicaId)
}

fn error() -> impl Strategy<Value = ErrorCode> {
    prop_oneof![
        4 => Just(ErrorCode::None),
        1 => Just(ErrorCode::FencedLeaderEpoch),
        1 => Just(ErrorCode::UnknownLeaderEpoch),
        1 => Just(ErrorCode::NotLeaderOrFollower),
        1 => Just(ErrorCode::BrokerNotAvailable),
        1 => Just(ErrorCode::InvalidVoterKey),
        1 => Just(ErrorCode::InconsistentClusterId),
        1 => Just(ErrorCode::UnsupportedVersion),
    ]
}

fn request() -> impl Strategy<Value = Body> {
    prop_oneof![
        (number(), number(), offset(), any::<bool>()).prop_map(|(epoch, last_epoch, last_offset, pre_vote)| {
            Body::VoteRequest { epoch, last_epoch, last_offset, pre_vote }
        }),
        (any_id(), number()).prop_map(|(leader, epoch)| Body::BeginQuorumEpochRequest { leader, epoch }),
        (any_id(), number(), prop::collection::vec(any_id(), 0..4)).prop_map(|(leader, epoch, ids)| {
            Body::EndQuorumEpochRequest { leader, epoch, successors: Successors::new(ids) }
        }),
        (number(), offset(), number(), offset(), -2..600_i32).prop_map(
            |(epoch, offset, last_epoch, high_watermark, max_wait_ms)| {
                Body::FetchRequest { epoch, offset, last_epoch, high_watermark, max_wait_ms }
            }
        ),
    ]
}

fn response() -> impl Strategy<Value = Body> {
    let common = (error(), prop::option::of(any_id()), number());
    let common = common.prop_map(|(error, leader, epoch)| ResponseHeader { error, leader, epoch });
    (common, 0..4_u8, any::<bool>(), offset(), 0..12_u32, 0..12_u64).prop_map(
        |(header, kind, granted, high_watermark, epoch, end_offset)| match kind {
            0 => Body::VoteResponse { header, granted },
            1 => Body::BeginQuorumEpochResponse { header },
            2 => Body::EndQuorumEpochResponse { header },
            _ if granted => Body::FetchResponse {
                header,
                high_watermark,
                outcome: FetchOutcome::Diverging(EpochEnd { epoch, end_offset }),
            },
            _ => Body::FetchResponse { header, high_watermark, outcome: FetchOutcome::Records(None) },
        },
    )
}

#[derive(Clone, Debug)]
enum Event {
    Asked(u8, ClusterId, Body),
    Answered(Body),
    Slept(u64),
    Did(UserRequest),
}

fn event() -> impl Strategy<Value = Event> {
    let cluster = prop_oneof![8 => Just(ClusterId::Ours), 1 => Just(ClusterId::Unnamed), 1 => Just(ClusterId::Other)];
    let did = prop_oneof![
        (0..12_u32).prop_map(|epoch| UserRequest::Resign { epoch }),
        (0..12_u32, 0..20_u8).prop_map(|(epoch, count)| UserRequest::Append { epoch, key: 1, value: 1, count }),
        Just(UserRequest::Shutdown { timeout_us: 5_000_000 }),
    ];
    prop_oneof![
        6 => (0..5_u8, cluster, request()).prop_map(|(from, cluster, body)| Event::Asked(from, cluster, body)),
        4 => response().prop_map(Event::Answered),
        3 => (0..30_000_u64).prop_map(Event::Slept),
        1 => did.prop_map(Event::Did),
    ]
}

fn start(state: u8, mode: ExecutorMode) -> SingleNode {
    let given = || Given::voter(3, mode).log(&[(2, 2), (4, 3)]);
    match state {
        0 => given().stored(5, None, None).start(),
        1 => given().stored(5, Some(1), None).start(),
        2 => given().stored(5, None, Some(0)).start(),
        3 => given().stored(5, Some(0), None).start(),
        4 => given().stored(5, None, None).lead(),
        _ => Given::observer(3, mode).stored(5, Some(1), None).start(),
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: cases(2_000), failure_persistence: None, rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn arbitrary_messages_cause_no_panic_and_rejected_requests_change_nothing(
        state in 0..6_u8,
        events in prop::collection::vec(event(), 1..40)
    ) {
        for mode in FORMS {
            let mut node = start(state, mode);
            node.run();
            let mut in_flight = Vec::new();
            for event in &events {
                let before = node.status();
                in_flight.extend(node.take_sent());
                match event {
                    Event::Asked(from, cluster, body) => {
                        let address = Address { cluster: *cluster, ..Address::default() };
                        let correlation = node.request_later_for(address, *from, body.clone());
                        node.run();
                        let Some(body) = node.answer_to(*from, correlation) else { continue };
                        let (error, ..) = answer(&body);
                        if matches!(
                            error,
                            ErrorCode::InvalidRequest | ErrorCode::FencedLeaderEpoch | ErrorCode::InconsistentClusterId
                        ) {
                            prop_assert_eq!(node.status(), before);
                        }
                    }
                    Event::Answered(body) => {
                        // To whatever was asked last, if anything was.
                        let Some((to, message)) = in_flight.pop() else { continue };
                        node.answer(to.0, &message, body.clone());
                    }
                    Event::Slept(ms) => node.sleep(*ms),
                    Event::Did(request) => {
                        if node.driver().is_running() {
                            let refused = node.ask_now(*request).is_err();
                            prop_assert!(!refused || node.status().epoch == before.epoch);
                        }
                    }
                }
                prop_assert!(node.status().epoch >= before.epoch, "an epoch never falls");
                if !node.driver().is_running() {
                    break;
                }
                let now = node.status();
                let is_same_epoch = now.epoch == before.epoch;
                // Within an epoch a vote stays, but for the leader's own, which is not stored.
                if is_same_epoch && before.voted.is_some() && !matches!(now.role, RoleKind::Leader | RoleKind::Resigned) {
                    prop_assert_eq!(now.voted, before.voted);
                }
            }
        }
    }
}

#[test]
fn a_candidate_that_wins_during_its_shutdown_resigns_and_grants_no_vote() {
    for mode in FORMS {
        let mut node = start(2, mode);
        node.run();
        let (voter, request) = node.take_sent().pop().unwrap();
        assert!(node.ask_now(UserRequest::Shutdown { timeout_us: 5_000_000 }).is_ok());
        let header = ResponseHeader { error: ErrorCode::None, leader: None, epoch: 5 };
        node.answer(voter.0, &request, Body::VoteResponse { header, granted: true });
        assert_eq!((node.status().role, node.status().epoch), (RoleKind::Resigned, 5));

        let rival = Body::VoteRequest { epoch: 5, last_epoch: 4, last_offset: 9, pre_vote: false };
        let correlation = node.request_later_for(Address::default(), 1, rival);
        node.run();
        assert!(matches!(node.answer_to(1, correlation), Some(Body::VoteResponse { granted: false, .. })));
    }
}
