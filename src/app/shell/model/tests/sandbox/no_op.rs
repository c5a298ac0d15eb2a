//! In a new sandbox, a leader appends a no-op entry when a read or a membership change needs an entry from its term.

use super::*;
use crate::app::panels::new_cluster::model::form::NewClusterMsg;
use crate::app::stage::run::model::view_state::Overlay;
use crate::raft::{ClientResponse, MemberChange, Replica, ReplicaSet};
use crate::sim::Command;

fn no_op_count(sandbox: &Sandbox, node_number: u8) -> usize {
    let log = sandbox.sim().log(ReplicaId(node_number - 1)).unwrap();
    (0..log.end_offset()).filter(|&offset| log.get(offset).unwrap().payload == Payload::NoOp).count()
}

fn is_read_answered(sandbox: &Sandbox) -> bool {
    matches!(sandbox.sim().reads().last().unwrap().response, Some(ClientResponse::Done { .. }))
}

fn has_step(sandbox: &Sandbox, text: &str) -> bool {
    format!("{:?}", sandbox.visit.page.source().steps().unwrap()).contains(text)
}

#[test]
fn a_read_in_a_healthy_cluster_returns_and_the_steps_explain_the_no_op() {
    for node in [1, 3] {
        let mut sandbox = Sandbox::elected(Family::Classic);
        assert_eq!(no_op_count(&sandbox, 1), 0);
        sandbox.click(&format!("Read, {node}, Cancel, Deliver all"));
        assert!(is_read_answered(&sandbox), "at node {node}");
        assert!(has_step(&sandbox, "appends a no-op: a read needs"), "{:?}", sandbox.step_names());
        sandbox.click("Read, 1, Cancel, Deliver all");
        assert_eq!((is_read_answered(&sandbox), no_op_count(&sandbox, 1)), (true, 1));
    }
}

#[test]
fn a_leader_with_a_write_of_its_own_appends_no_no_op() {
    let mut sandbox = Sandbox::elected(Family::Classic);
    sandbox.click("Write, Read, 1, Cancel, Deliver all");
    assert_eq!((is_read_answered(&sandbox), no_op_count(&sandbox, 1)), (true, 0));
}

#[test]
fn a_node_can_be_added_or_removed_before_any_write() {
    let voters = |sandbox: &Sandbox| sandbox.sim().replica(ReplicaId(0)).unwrap().votes().voters.all().len();
    let mut sandbox = Sandbox::elected(Family::Classic);
    sandbox.click("Add node, Deliver all");
    assert_eq!((voters(&sandbox), no_op_count(&sandbox, 1)), (6, 1));
    assert!(has_step(&sandbox, "appends a no-op: a membership change needs"), "{:?}", sandbox.step_names());

    let mut sandbox = Sandbox::elected(Family::Classic);
    let nodes = ReplicaSet::only(ReplicaId(4));
    sandbox.visit.send(Effect::perform([Command::ChangeMembers {
        replica: ReplicaId(0),
        change: MemberChange::Remove,
        nodes,
    }]));
    assert_eq!(voters(&sandbox), 5, "the change waits for the no-op's commit");
    sandbox.click("Deliver all");
    assert_eq!(voters(&sandbox), 4);
}

#[test]
fn every_way_to_a_new_sandbox_turns_the_no_op_on_and_a_stored_run_keeps_its_rules() {
    let mut sandbox = Sandbox::new(Family::KRaft);
    sandbox.visit.send(PageMsg::SwitchProtocol(Family::Classic));
    assert!(sandbox.session().base().protocol.has_no_op_on_demand());

    let mut stored = Sandbox::without_no_ops();
    stored.click("Force timeout, 1, Deliver all, Read, 1, Cancel, Deliver all");
    assert_eq!((is_read_answered(&stored), no_op_count(&stored, 1)), (false, 0));
    stored.visit.send(Effect::Show(Overlay::NewCluster));
    stored.visit.send(PageMsg::NewCluster(NewClusterMsg::Start));
    assert!(stored.session().base().protocol.has_no_op_on_demand());
}

#[test]
fn the_manual_gives_the_scenario_of_a_new_sandbox() {
    let manual = std::fs::read_to_string("docs/reference/api.md").unwrap();
    let section = manual.split_once("### The page's cluster").unwrap().1;
    let (scenario, _) = section.split_once("```json").unwrap().1.split_once("```").unwrap();
    assert_eq!(&Run::from_json(scenario).unwrap(), Sandbox::new(Family::Classic).session().base());
}

#[test]
fn only_a_new_scenario_gets_the_no_op_on_demand() {
    let has_it =
        |fields: &str| Run::from_json(&format!(r#"{{"format": 1, {fields}}}"#)).unwrap().protocol.has_no_op_on_demand();
    assert!(has_it(r#""protocol": {"classic": {}}"#));
    assert!(!has_it(r#""protocol": {"classic": {"rules": {"no_op_on_demand": false}}}"#));
    assert!(!has_it(r#""protocol": {"classic": {}}, "behaviour": 3"#));
    assert!(!has_it(r#""protocol": {"classic": {}}, "view": {"position": "5"}"#));
}

#[test]
fn a_new_leader_answers_a_read_in_a_new_scenario() {
    let run = Run::from_json(r#"{"format": 1, "replicas": 3, "protocol": {"classic": {}}}"#).unwrap();
    let mut sandbox = Sandbox::linked(&run);
    sandbox.click("Force timeout, 1, Deliver all, Write, Deliver all, Crash, 1, Force timeout, 2, Deliver all");
    sandbox.click("Read, Deliver all");
    let response = sandbox.sim().reads().last().unwrap().response;
    assert!(matches!(response, Some(ClientResponse::Done { value: Some(1), .. })), "{response:?}");
}
