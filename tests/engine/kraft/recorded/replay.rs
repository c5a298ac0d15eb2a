//! Replays a recording and compares every step with what Kafka did.

use super::cluster::{Cluster, Reaction};
use super::recording::{NodeState, Recording, Step};
use raftwerk::raft::ExecutorMode;
use raftwerk::raft::kraft::Behaviour;
use serde_json::Value;
use std::collections::BTreeMap;

/// The first step at which the simulation differs from the recording.
#[derive(Debug, PartialEq, Eq)]
pub struct Mismatch {
    /// The step's index, from 0.
    pub step: usize,
    pub differences: Vec<String>,
}

pub fn replay(recording: &Recording, behaviour: Behaviour, mode: ExecutorMode) -> Option<Mismatch> {
    let mut cluster = Cluster::new(recording, behaviour, mode);
    let mut kafka: BTreeMap<u8, NodeState> = BTreeMap::new();
    for (index, step) in recording.steps.iter().enumerate() {
        let mut differences = compare_reaction(step, &cluster.perform(&step.action));
        for (&node, changes) in &step.state {
            let state = kafka.entry(node).or_default();
            if changes.get("role").is_some_and(|role| role == "down") {
                state.clear();
            }
            state.extend(changes.clone());
        }
        for node in 1..=recording.nodes {
            differences.extend(compare_state(node, &kafka[&node], &cluster.state(node)));
        }
        if !differences.is_empty() {
            return Some(Mismatch { step: index, differences });
        }
        step.lose.iter().for_each(|message| cluster.lose(message));
    }
    None
}

fn compare_reaction(step: &Step, ours: &Reaction) -> Vec<String> {
    let only = |who: &str, sent: &[String], other: &[String]| -> Vec<String> {
        sent.iter().filter(|it| !other.contains(it)).map(|it| format!("only {who} sent {it}")).collect()
    };
    let mut differences = [only("Kafka", &step.sent, &ours.sent), only("Raftwerk", &ours.sent, &step.sent)].concat();
    if step.ok.unwrap_or(true) == ours.is_refused {
        let who = if ours.is_refused { "Kafka" } else { "Raftwerk" };
        differences.push(format!("only {who} accepted {:?}", step.action));
    }
    differences
}

fn compare_state(node: u8, kafka: &NodeState, ours: &NodeState) -> Vec<String> {
    // If only one of them is down, their other fields cannot be compared.
    let shared = kafka.iter().filter(|(field, _)| kafka.len() == ours.len() || *field == "role");
    let ours_of = |field: &String| ours.get(field).unwrap_or(&Value::Null);
    let differing = shared.filter(|&(field, value)| ours_of(field) != value);
    let differences: Vec<_> = differing
        .map(|(field, value)| format!("node {node} {field}: Kafka {value}, Raftwerk {}", ours_of(field)))
        .collect();
    assert_eq!(differences.is_empty(), kafka == ours, "{kafka:?} and {ours:?} have different fields");
    differences
}
