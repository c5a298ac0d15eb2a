//! Three analyses of the JavaScript package: the events that caused the current state (`causes`), the ways in which an
//! election can end (`outcomes`), and a run that leads to given logs and terms (`history`).
//!
//! This file only validates the arguments. The results come from [`crate::report`], so the `raftwerk` command produces
//! the same JSON.

use super::{Simulation, error, from_js, to_js};
use crate::cause::Topic;
use crate::raft::Family;
use crate::scenario::{Code, Run};
use crate::setup::{Column, Role, Row, Table};
use serde::Deserialize;
use wasm_bindgen::prelude::*;

const RUNS_MAX: u32 = 10_000;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(typescript_type = "Topic")]
    pub type TopicValue;
    #[wasm_bindgen(typescript_type = "Causes | null")]
    pub type CausesValue;
    #[wasm_bindgen(typescript_type = "Outcomes")]
    pub type OutcomesValue;
    #[wasm_bindgen(typescript_type = "NodeState[]")]
    pub type NodeStatesValue;
    #[wasm_bindgen(typescript_type = "History")]
    pub type HistoryValue;
}

#[wasm_bindgen]
impl Simulation {
    /// Returns the chain of events that explains a topic, such as `"leader"` for the last election. The default is the
    /// most important topic of the current state. Returns `null` if there is nothing to explain.
    ///
    /// Throws a `RaftwerkError` if `about` is not the name of a topic.
    pub fn causes(&self, about: Option<TopicValue>) -> Result<CausesValue, JsValue> {
        let topic_name = about.map(|about| from_js::<String>("about", &about)).transpose()?;
        let unknown_topic_error =
            |name: &str| error(Code::NoSuch.name(), "about", &format!("there is no topic “{name}”"));
        let topic = topic_name.map(|name| Topic::named(&name).ok_or_else(|| unknown_topic_error(&name))).transpose()?;
        to_js(&crate::report::stable_causes(&self.session, topic))
    }

    /// Lists the ways in which the current or next election can end. To estimate how likely each is, it continues the
    /// run `runs` times with different random numbers: 1,000 times by default, or 0 for no estimate.
    ///
    /// Throws a `RaftwerkError` unless `runs` is an integer from 0 to 10,000.
    pub fn outcomes(&self, runs: Option<f64>) -> Result<OutcomesValue, JsValue> {
        let run_count: u32 = runs.map_or(Ok(crate::outcome::RUNS), |runs| from_js("runs", &runs.into()))?;
        if run_count > RUNS_MAX {
            return Err(error(Code::Range.name(), "runs", &format!("{run_count} is not between 0 and {RUNS_MAX}")));
        }
        to_js(&crate::report::outcomes(&self.session, run_count))
    }
}

/// One row of a state table. A vote of 0 is no vote.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct NodeState {
    log: Vec<u32>,
    term: Option<u32>,
    vote: Option<u32>,
    commit: Option<u32>,
    role: Option<Role>,
}

/// Searches for a Raft run that leaves the nodes with the given logs and, if you specify them, the given terms, votes,
/// commit indexes and roles. The result's `code` says whether it found one.
///
/// Throws a `RaftwerkError` if a field is missing, unknown or of the wrong type, or unless there are 1 to 25 nodes.
#[wasm_bindgen]
pub fn history(nodes: NodeStatesValue) -> Result<HistoryValue, JsValue> {
    let nodes: Vec<NodeState> = from_js("nodes", &nodes)?;
    if !(1..=crate::raft::REPLICAS_MAX.into()).contains(&nodes.len()) {
        return Err(error(Code::Range.name(), "nodes", "expected 1 to 25 nodes"));
    }
    // The search takes the table of the state editor, whose cells are text. `-` stands for no vote.
    let row = |node: NodeState| {
        let mut row = Row::default();
        row.choose_role(node.role);
        row.set(Column::Log, node.log.iter().map(u32::to_string).collect::<Vec<_>>().join(" "));
        for (column, value) in [(Column::Term, node.term), (Column::Vote, node.vote), (Column::Commit, node.commit)] {
            match (column, value) {
                (Column::Vote, Some(0)) => row.set(column, "-".to_owned()),
                _ => row.set(column, value.map(|number| number.to_string()).unwrap_or_default()),
            }
        }
        row
    };
    let mut table = Table::empty(&Run::of(Family::Classic));
    table.rows = nodes.into_iter().map(row).collect();
    to_js(&crate::report::history(&table, &mut |_| ()))
}
