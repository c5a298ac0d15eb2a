//! KRaft rules that differ between behaviours, in whole clusters. Each test also checks the older rule, which stored
//! runs keep.

use crate::properties::script::{Script, id, kraft, open, open_link};
use raftwerk::internal::report::wording::phrases;
use raftwerk::raft::kraft::{Behaviour, Note};
use raftwerk::raft::{ChangeError, Either, ProtocolSettings, RequestError, RoleKind, Timer, TimerKind, Traffic};
use raftwerk::scenario::run_to_wire;
use raftwerk::session::Session;
use raftwerk::sim::{TraceEvent, TraceEventKind};
use serde_json::{Value, json};

fn both<T>(replicas: u8, settings: Value, run: impl Fn(&mut Session) -> T) -> [T; 2] {
    [1, 2].map(|behaviour| run(&mut kraft(behaviour, replicas, settings.clone())))
}

#[test]
fn the_behaviour_defaults_to_the_latest_and_survives_sharing() {
    let shared = |session: &mut Session| run_to_wire(&open_link(&session.run().to_link()).run()).behaviour;
    assert_eq!(both(3, json!({}), shared), [1, 2]);
    assert_eq!(shared(&mut open(json!({"format": 1, "protocol": {"kraft": {}}}))), 4);
    assert_eq!([3, 4].map(|behaviour| shared(&mut kraft(behaviour, 3, json!({})))), [2, 4]);
}

#[test]
fn an_observer_that_does_not_flush_restarts_from_its_snapshot() {
    let ends = both(2, json!({"observers": [2], "observers_flush": false}), |session| {
        session.apply(json!({"take_snapshot": {"replica": 2}}));
        session.reboot(2, false);
        let restarted = session.status(2).end_offset;
        session.append(1, 2);
        session.run_ms(3_000);
        (restarted, session.status(2).committed)
    });
    assert_eq!(ends, [(3, Some(5)); 2]);
    let mut shared = open_link("1.AAEBAAIHAQIIAAACAQIGAoCJesCEPQIdAgACAAgAAAAB1_fRpAUwtQbJA");
    shared.run_ms(3_000);
    assert_eq!(shared.sim().disk_log(id(2)).map(|log| log.end_offset()), Some(1));
}

#[test]
fn an_unattached_node_follows_the_leader_that_it_already_knows() {
    let roles = both(4, json!({"observers": [4], "observers_flush": false}), |session| {
        session.reboot(4, false);
        session.run_ms(10_000);
        (session.status(4).role, session.status(4).end_offset)
    });
    assert_eq!(roles, [(RoleKind::Unattached, 0), (RoleKind::Follower, 3)]);
}

#[test]
fn a_prospective_returns_to_a_leader_that_its_log_does_not_list() {
    let shared = "1.AAEBAAIHAQQKAgAEAQIFB6MBAR4BcgRHB8CWsQIAgIl6AIvwtwKZpwaAm-4CBwADABwCAAEECAIDBAEACgEDABcBAQMYAAAAB7BUeSJ2_x4Inw8A5N-lJQHhxOfiBAuZ-eLQ";
    let mut old = open_link(shared);
    assert_eq!(old.difference(), None);
    old.run_ms(60_000);
    assert!(old.status(3).end_offset < old.status(4).end_offset);

    // The runs are equal up to the partition; the last command heals it.
    let mut run = old.run().rewound();
    run.commands.pop();
    let ProtocolSettings::KRaft(settings) = &mut run.protocol else { panic!("a KRaft run") };
    settings.behaviour = Behaviour::V2;
    let mut new = Session::from_run(run).expect("it opens");
    new.seek(new.length());
    new.run_ms(6_000);
    new.apply(json!("heal"));
    new.run_ms(10_000);
    assert_eq!(new.status(3).end_offset, new.status(4).end_offset);
}

#[test]
fn check_quorum_follows_the_number_of_voters() {
    let keeps_leading = both(2, json!({}), |session| {
        let before = session.leader();
        session.change(2, "remove", &[1]);
        session.run_ms(20_000);
        session.leader() == before
    });
    assert_eq!(keeps_leading, [false, true]);
    let roles = both(2, json!({"observers": [2]}), |session| {
        session.change(1, "add", &[2]);
        while session.status(1).end_offset < 4 {
            session.step();
        }
        session.crash(2);
        session.run_ms(3_000);
        session.status(1).role
    });
    assert_eq!(roles, [RoleKind::Leader, RoleKind::Resigned]);
}

#[test]
fn an_observer_that_does_not_flush_cannot_become_a_voter() {
    let outcomes = both(3, json!({"observers": [3], "observers_flush": false}), |session| {
        session.change(2, "add", &[3]);
        let refuses = |it: &TraceEvent| {
            matches!(it.kind, TraceEventKind::Refused(RequestError::Change(ChangeError::DoesNotFlush)))
        };
        let is_refused = session.last_step().iter().any(refuses);
        session.run_ms(2_000);
        (is_refused, session.sim().voters().contains(id(3)))
    });
    assert_eq!(outcomes, [(false, true), (true, false)]);
}

#[test]
fn the_old_key_of_a_wiped_voter_gets_begin_quorum_epoch() {
    let sent = both(3, json!({}), |session| {
        session.reboot(3, true);
        session.run_ms(3_000);
        let announces = |it: &&TraceEvent| matches!(it.kind, TraceEventKind::Sent { to, summary, .. } if to == id(3) && summary.traffic() == Traffic::QuorumControl);
        session.run_ms(10_000).iter().filter(announces).count()
    });
    assert_eq!(sent, [0, 10]);
}

#[test]
fn the_response_restarts_the_auto_join_period() {
    let [old, new] = both(3, json!({"auto_join": true}), |session| {
        session.reboot(3, true);
        let is_response =
            |it: &TraceEvent| matches!(it.kind, TraceEventKind::Note(Either::KRaft(Note::ChangeAnswered { .. })));
        while !session.last_step().iter().any(is_response) {
            session.step();
        }
        let (timers, _) = session.sim().timers(id(3)).expect("it is running");
        timers.deadline_us(Timer::new(TimerKind::UpdateVoter)) - session.playhead_us()
    });
    assert!(old < new);
    assert_eq!(new, 2_000_000);
}

#[test]
fn a_new_voter_must_have_caught_up_once_and_fetched_within_an_hour() {
    let is_added = both(4, json!({"observers": [4]}), |session| {
        session.apply(json!({"set_cut": {"from": 2, "to": 4, "is_cut": true}}));
        session.append(2, 1);
        session.run_ms(3_700_000);
        session.apply(json!("heal"));
        session.change(2, "add", &[4]);
        session.run_ms(1_000);
        session.sim().voters().contains(id(4))
    });
    assert_eq!(is_added, [false, true]);
}

#[test]
fn a_failed_voter_can_be_added_again() {
    let is_added = [2, 4].map(|behaviour| {
        let mut session = kraft(behaviour, 3, json!({}));
        session.crash(1);
        session.run_ms(3_000);
        session.change(2, "remove", &[1]);
        session.run_ms(1_000);
        session.apply(json!({"restart": {"replica": 1, "is_wiped": true}}));
        session.run_ms(6_000);
        session.change(2, "add", &[1]);
        session.run_ms(2_000);
        session.sim().is_voter(id(1))
    });
    assert_eq!(is_added, [false, true]);
}

#[test]
fn a_change_that_timed_out_is_reported_as_in_force() {
    let mut session = kraft(2, 3, json!({}));
    session.crash(1);
    session.crash(3);
    session.change(2, "remove", &[1]);
    let note = session.run_ms(2_500).into_iter().find_map(|event| match event.kind {
        TraceEventKind::Note(note) if json!(note) == json!({"change_refused": {"why": "timed_out"}}) => Some(note),
        _ => None,
    });
    let text = phrases(&session).note(id(2), &note.expect("the change times out")).plain(&[]);
    assert!(text.contains("in effect but not committed"), "{text}");
}
