//! KRaft rules that differ between behaviours, in whole clusters. Each test also checks the older rule, which stored
//! runs keep.

use crate::properties::script::{Script, id, kraft, open, open_link};
use raftwerk::raft::kraft::{Behaviour, Note};
use raftwerk::raft::{ChangeError, Either, ProtocolSettings, RequestError, RoleKind, Timer, TimerKind, Traffic};
use raftwerk::reports::wording::phrases;
use raftwerk::scenario::to_current;
use raftwerk::session::Session;
use raftwerk::sim::{TraceEvent, TraceEventKind};
use serde_json::{Value, json};

fn both<T>(replicas: u8, settings: Value, run: impl Fn(&mut Session) -> T) -> [T; 2] {
    [1, 2].map(|behaviour| run(&mut kraft(behaviour, replicas, settings.clone())))
}

#[test]
fn the_behaviour_defaults_to_the_latest_and_survives_sharing() {
    let shared = |run: &mut Session| to_current(&open_link(&run.run().to_link()).run()).behaviour;
    assert_eq!(both(3, json!({}), shared), [1, 2]);
    assert_eq!(shared(&mut open(json!({"format": 1, "protocol": {"kraft": {}}}))), 4);
    assert_eq!([3, 4].map(|behaviour| shared(&mut kraft(behaviour, 3, json!({})))), [2, 4]);
}

#[test]
fn an_observer_that_does_not_flush_restarts_from_its_snapshot() {
    let ends = both(2, json!({"observers": [2], "observers_flush": false}), |run| {
        run.apply(json!({"take_snapshot": {"replica": 2}}));
        run.reboot(2, false);
        let restarted = run.status(2).end_offset;
        run.append(1, 2);
        run.run_ms(3_000);
        (restarted, run.status(2).committed)
    });
    assert_eq!(ends, [(3, Some(5)); 2]);
    let mut shared = open_link("1.AAEBAAIHAQIIAAACAQIGAoCJesCEPQIdAgACAAgAAAAB1_fRpAUwtQbJA");
    shared.run_ms(3_000);
    assert_eq!(shared.sim().disk_log(id(2)).map(|log| log.end_offset()), Some(1));
}

#[test]
fn an_unattached_node_follows_the_leader_that_it_already_knows() {
    let roles = both(4, json!({"observers": [4], "observers_flush": false}), |run| {
        run.reboot(4, false);
        run.run_ms(10_000);
        (run.status(4).role, run.status(4).end_offset)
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
    let keeps_leading = both(2, json!({}), |run| {
        let before = run.leader();
        run.change(2, "remove", &[1]);
        run.run_ms(20_000);
        run.leader() == before
    });
    assert_eq!(keeps_leading, [false, true]);
    let roles = both(2, json!({"observers": [2]}), |run| {
        run.change(1, "add", &[2]);
        while run.status(1).end_offset < 4 {
            run.step();
        }
        run.crash(2);
        run.run_ms(3_000);
        run.status(1).role
    });
    assert_eq!(roles, [RoleKind::Leader, RoleKind::Resigned]);
}

#[test]
fn an_observer_that_does_not_flush_cannot_become_a_voter() {
    let outcomes = both(3, json!({"observers": [3], "observers_flush": false}), |run| {
        run.change(2, "add", &[3]);
        let refuses = |it: &TraceEvent| {
            matches!(it.what, TraceEventKind::Refused(RequestError::Change(ChangeError::DoesNotFlush)))
        };
        let is_refused = run.last_step().iter().any(refuses);
        run.run_ms(2_000);
        (is_refused, run.sim().voters().contains(id(3)))
    });
    assert_eq!(outcomes, [(false, true), (true, false)]);
}

#[test]
fn the_old_key_of_a_wiped_voter_gets_begin_quorum_epoch() {
    let sent = both(3, json!({}), |run| {
        run.reboot(3, true);
        run.run_ms(3_000);
        let announces = |it: &&TraceEvent| matches!(it.what, TraceEventKind::Sent { to, summary, .. } if to == id(3) && summary.traffic() == Traffic::QUORUM_CONTROL);
        run.run_ms(10_000).iter().filter(announces).count()
    });
    assert_eq!(sent, [0, 10]);
}

#[test]
fn the_response_restarts_the_auto_join_period() {
    let [old, new] = both(3, json!({"auto_join": true}), |run| {
        run.reboot(3, true);
        let is_response =
            |it: &TraceEvent| matches!(it.what, TraceEventKind::Note(Either::KRaft(Note::ChangeAnswered { .. })));
        while !run.last_step().iter().any(is_response) {
            run.step();
        }
        let (timers, _) = run.sim().timers(id(3)).expect("it is running");
        timers.deadline_us(Timer::new(TimerKind::UpdateVoter)) - run.playhead_us()
    });
    assert!(old < new);
    assert_eq!(new, 2_000_000);
}

#[test]
fn a_new_voter_must_have_caught_up_once_and_fetched_within_an_hour() {
    let is_added = both(4, json!({"observers": [4]}), |run| {
        run.apply(json!({"set_cut": {"from": 2, "to": 4, "is_cut": true}}));
        run.append(2, 1);
        run.run_ms(3_700_000);
        run.apply(json!("heal"));
        run.change(2, "add", &[4]);
        run.run_ms(1_000);
        run.sim().voters().contains(id(4))
    });
    assert_eq!(is_added, [false, true]);
}

#[test]
fn a_failed_voter_can_be_added_again() {
    let is_added = [2, 4].map(|behaviour| {
        let mut run = kraft(behaviour, 3, json!({}));
        run.crash(1);
        run.run_ms(3_000);
        run.change(2, "remove", &[1]);
        run.run_ms(1_000);
        run.apply(json!({"restart": {"replica": 1, "is_wiped": true}}));
        run.run_ms(6_000);
        run.change(2, "add", &[1]);
        run.run_ms(2_000);
        run.sim().is_voter(id(1))
    });
    assert_eq!(is_added, [false, true]);
}

#[test]
fn a_change_that_timed_out_is_reported_as_in_force() {
    let mut run = kraft(2, 3, json!({}));
    run.crash(1);
    run.crash(3);
    run.change(2, "remove", &[1]);
    let note = run.run_ms(2_500).into_iter().find_map(|event| match event.what {
        TraceEventKind::Note(note) if json!(note) == json!({"change_refused": {"why": "timed_out"}}) => Some(note),
        _ => None,
    });
    let text = phrases(&run).note(id(2), &note.expect("the change times out")).plain(&[]);
    assert!(text.contains("in effect but not committed"), "{text}");
}
