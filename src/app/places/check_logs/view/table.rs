//! Builds the table of the nodes' Raft logs and variables for imported log files. It appears in the replay, and beside
//! the proof of a violation. It shows only what the lines establish.

use super::replay::{joined_nodes, role_and_term, words};
use crate::app::stage::node_table::view::columns::{LogSpace, Logs, Slot, SlotState};
use crate::app::stage::node_table::view::table::{NodeTable, TableSpec};
use crate::app::stage::node_table::view::variables::StateTable;
use crate::label;
use crate::raft::{ReplicaId, RoleKind};
use crate::trace::{InferredNode, Replay};

/// The width of the table in the report. On a narrower screen it scrolls.
const PROOF_WIDTH_REM: f64 = 36.0;

/// Supplies the table's cells from the entries that are known, and compares them with the leader's.
struct InferredLogs<'a> {
    /// `None` for a node whose log is unknown.
    nodes: Vec<Option<&'a InferredNode>>,
    leader: Option<&'a InferredNode>,
}

impl Logs for InferredLogs<'_> {
    fn row_count(&self) -> usize {
        self.nodes.len()
    }

    fn end(&self) -> u64 {
        self.nodes.iter().flatten().filter_map(|inferred_node| inferred_node.last).max().unwrap_or(0)
    }

    fn slot(&self, row: usize, offset: u64) -> Slot {
        let Some(inferred_node) = self.nodes[row] else { return Slot { state: SlotState::Empty, term: None } };
        let index = offset + 1;
        // `last` is the last index of the log, and `log` has the terms of those entries that the lines reveal.
        let has_entry = |inferred_node: &InferredNode| inferred_node.last.is_some_and(|last_index| index <= last_index);
        let term = inferred_node.log.get(&index).copied().filter(|_| has_entry(inferred_node));
        let leader = self.leader.filter(|leader| has_entry(leader));
        let leader_term = leader.and_then(|leader| leader.log.get(&index).copied());
        let state = if !has_entry(inferred_node) {
            // An entry counts as missing only if the leader has it, and this node certainly lacks it.
            if leader.is_some() && !inferred_node.may_have_more { SlotState::Missing } else { SlotState::Empty }
        } else if inferred_node.commit.is_some_and(|commit_index| index <= commit_index) {
            SlotState::Committed
        } else if term.is_some() && leader_term.is_some() && term != leader_term {
            SlotState::Conflicting
        } else {
            SlotState::Stored
        };
        Slot { state, term }
    }
}

/// Whether the lines so far show the log of any node.
pub fn has_logs(replay: &Replay) -> bool {
    joined_nodes(replay)
        .any(|(id, inferred_node)| replay.knows_log(id) && inferred_node.last.is_some_and(|last_index| last_index > 0))
}

/// The table in the replay. The first variable of `state_table` is the role, which is always shown. With
/// `shows_variables`, the others follow the log. `scroll_offset` is the entry to which the user has scrolled, if any.
pub fn log_table(
    replay: &Replay,
    state_table: &StateTable,
    shows_variables: bool,
    scroll_offset: Option<u64>,
    space: LogSpace,
) -> NodeTable {
    let other_variables = state_table.variables.iter().skip(1).filter(|_| shows_variables);
    let spec = TableSpec {
        trailing: other_variables.map(|variable| ("", variable.clone())).collect(),
        focus_offsets: scroll_offset.into_iter().collect(),
        is_browsing: scroll_offset.is_some(),
        is_large: space.is_large,
        ..TableSpec::default()
    };
    build_table(replay, state_table, spec, space.width_rem)
}

/// The table beside a proof: each node's term, its log around the `index` that the violation concerns, and its last
/// index. For a violation that concerns no index, the last column shows the vote instead.
pub fn proof_table(replay: &Replay, state_table: &StateTable, index: Option<u64>) -> NodeTable {
    // These are indexes into the variables of `state_table`.
    let (term_variable, vote_variable, last_index_variable) = (1, 2, 4);
    let column = |variable_index: usize| vec![("", state_table.variables[variable_index].clone())];
    let focus_offsets: Vec<u64> = index.and_then(|index| index.checked_sub(1)).into_iter().collect();
    let trailing_columns = column(if focus_offsets.is_empty() { vote_variable } else { last_index_variable });
    let spec = TableSpec {
        leading: column(term_variable),
        trailing: trailing_columns,
        is_browsing: !focus_offsets.is_empty(),
        focus_offsets,
        ..TableSpec::default()
    };
    NodeTable { active_node: None, ..build_table(replay, state_table, spec, PROOF_WIDTH_REM) }
}

/// Completes a [`TableSpec`], which selects the columns, with the nodes, their roles and their logs.
fn build_table(replay: &Replay, state_table: &StateTable, spec: TableSpec, width_rem: f64) -> NodeTable {
    // `minds()` holds each node's state as inferred from the lines so far, which may not show its log.
    let node_with_log = |id: ReplicaId| replay.knows_log(id).then(|| &replay.minds()[id.index()]);
    let leaders = joined_nodes(replay)
        .map(|(id, _)| (role_and_term(replay, id), id))
        .filter(|((role, _), _)| *role == Some(RoleKind::Leader));
    let leader = leaders.max_by_key(|&((_, term), _)| term).and_then(|(_, id)| node_with_log(id));
    let logs = InferredLogs { nodes: state_table.nodes.iter().map(|&(id, _)| node_with_log(id)).collect(), leader };
    let spec = TableSpec {
        nodes: state_table.nodes.clone(),
        roles: state_table.variables.first().cloned(),
        may_scroll: true,
        ..spec
    };
    NodeTable {
        active_node: replay.last().map(|event| event.node),
        // Empty cells would imply that the logs end here.
        spare_columns: 0,
        notes: vec![label!(if replay.calls().has_only_messages() {
            "trace-recorded-legend"
        } else {
            "trace-unknown-legend"
        })],
        ..NodeTable::new(words(replay), spec, &logs, width_rem)
    }
}
