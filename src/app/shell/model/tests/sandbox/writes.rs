use super::*;
use crate::app::stage::cluster::view::request_receipt::RequestStatus;
use crate::app::stage::cluster::view::requests::{has_waiting_write, recent_receipts};
use crate::app::stage::run::model::comparison::{ComparedRun, ComparisonTarget};
use crate::explain::leaders;
use crate::lesson::story::is_saved;
use crate::session::{Condition, Jump};
use crate::sim::Command;
use std::collections::BTreeSet;

#[test]
fn each_write_is_a_new_value_that_does_not_wait_for_the_last() {
    for family in Family::ALL {
        let mut sandbox = Sandbox::elected(family);
        sandbox.click("Write, Write, Partition, 5, Split, Write");
        assert_eq!(sandbox.values(1), [1, 2, 3]);
        assert_eq!(sandbox.receipt(), "x = 3: waiting");
        sandbox.click("Deliver all");
        assert_eq!(sandbox.receipt(), "x = 3: saved");
    }
}

#[test]
fn a_value_that_has_left_every_log_is_not_used_again() {
    let mut sandbox = Sandbox::elected(Family::Classic);
    sandbox.click("Write, Drop all, Crash, 1");
    sandbox.use_card(Selected::Node(ReplicaId(0)), "Restart with an empty disk");
    sandbox.click("Force timeout, 2, Deliver all, Write");
    assert_eq!(sandbox.values(2), [2]);
}

#[test]
fn a_write_asks_which_of_two_leaders_and_is_never_retried() {
    let mut sandbox = Sandbox::elected(Family::Classic);
    sandbox.click("Partition, 1, 2, Split, Force timeout, 3, Deliver all, Write");
    assert_eq!(sandbox.visit.page.context().toolbar_hint().unwrap(), "Select the leader to write to.");
    sandbox.click("1, Deliver all, Step, Step");
    assert_eq!(sandbox.receipt(), "x = 1: no answer");
    let sides = &sandbox.visit.page.scene.as_ref().unwrap().groups;
    assert_eq!(sides.iter().find(|side| side.has_client).unwrap().nodes, [0, 1]);
    sandbox.click("Write, 3, Heal");
    sandbox.click(&["Step"; 20].join(", "));
    assert!((1..=5).all(|node| sandbox.values(node) == [2]));
}

#[test]
fn a_retry_is_called_one_on_its_arrow_at_the_client_and_in_the_steps() {
    let mut sandbox = Sandbox::elected(Family::Classic);
    sandbox.use_card(Selected::Client(0), "Write with retries");
    sandbox.click("Step, Drop all, Crash, 1, Force timeout, 2, Deliver all");
    let has_retry_arrow = (0..200).any(|_| {
        sandbox.visit.send(Effect::Playback(PlaybackMsg::Step { is_event: true }));
        sandbox.visit.page.scene.as_ref().unwrap().flights.iter().any(|flight| flight.text.name == "x = 1 (retry)")
    });
    assert!(has_retry_arrow);
    assert_eq!(sandbox.receipt(), "x = 1: retrying");
    sandbox.click("Step");
    let names = sandbox.step_names();
    assert_eq!(names[names.len() - 2..], ["The client retried x = 1 at node 2", "Node 2 appended x = 1 (retry)"]);
}

#[test]
fn the_skip_to_a_commit_is_offered_while_a_write_waits() {
    for family in Family::ALL {
        let mut sandbox = Sandbox::elected(family);
        sandbox.click("Write");
        assert!(has_waiting_write(sandbox.session()));
        sandbox.visit.send(Effect::Playback(PlaybackMsg::Until(Condition::Next(Jump::Commit))));
        sandbox.watch();
        assert_eq!(sandbox.receipt(), "x = 1: saved");
        assert!(!has_waiting_write(sandbox.session()));
    }
}

#[test]
fn a_write_reaches_the_other_protocols_leader_in_a_comparison() {
    for leader in 1..=5 {
        let mut sandbox = Sandbox::new(Family::Classic);
        sandbox.click(&format!("Force timeout, {leader}, Deliver all, Step, Step, Write, Deliver all, Step, Step"));
        let other = ComparedRun::new(sandbox.session(), ComparisonTarget::Protocol).unwrap();
        assert!(is_saved(other.session().sim(), 1), "leader {leader}");
    }
}

/// Follows the state of the node that took the last write.
fn expected_status(session: &Session) -> Option<RequestStatus> {
    let mut actions = session.commands().iter();
    let write = actions.rfind(|placed| matches!(placed.command, Command::Append { .. }))?;
    let node = write.command.place();
    let before = session.after_step(write.step)?.status(node)?;
    let mut result = None;
    session.visit_states(write.step + 1, session.position(), &mut |sim| {
        if !leaders(sim).any(|leader| leader == (node, before.epoch)) {
            result.get_or_insert(RequestStatus::NoAnswer);
        } else if sim.status(node).unwrap().committed > Some(before.end_offset) {
            result.get_or_insert(RequestStatus::Saved);
        }
    });
    let has_timed_out = session.playhead_us() - write.at_us >= 1_500_000;
    result.or(Some(if has_timed_out { RequestStatus::NoAnswer } else { RequestStatus::Waiting }))
}

#[test]
fn in_random_runs_the_client_knows_what_its_leader_could_tell_it() {
    let mut seen_statuses = BTreeSet::new();
    for seed in 0..30 {
        let random = &mut Random::new(seed);
        let mut sandbox = Sandbox::elected(random.pick(&Family::ALL));
        for _ in 0..25 {
            sandbox.click_at_random(random);
            let status = recent_receipts(sandbox.session(), 0).next().map(|receipt| receipt.status);
            assert_eq!(status, expected_status(sandbox.session()), "#{}", sandbox.session().run().to_link());
            assert_eq!(sandbox.crossing_count(), 0, "seed {seed}");
            seen_statuses.extend(status.map(RequestStatus::text));
        }
    }
    assert_eq!(Vec::from_iter(seen_statuses), ["no answer", "saved", "waiting"]);
}

#[test]
fn successive_writes_at_a_node_have_the_values_1_and_2() {
    let mut sandbox = Sandbox::elected(Family::Classic);
    for _ in 0..2 {
        sandbox.use_card(Selected::Node(ReplicaId(0)), "Write here");
    }
    assert_eq!(sandbox.values(1), [1, 2]);
}
