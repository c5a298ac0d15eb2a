//! Builds the table of logs for a practice problem. It reuses the simulator's [`NodeTable`], but a row can also be the
//! entries of a request, or the resulting log. Clicking an entry can [`Edit`] the student's answer.

use super::draft::{Draft, Edit};
use crate::app::stage::node_table::view::columns::{Logs, Slot, SlotState};
use crate::app::stage::node_table::view::table::{NodeTable, TableSpec};
use crate::app::stage::node_table::view::variables::{ABSENT, StateCell, Variable};
use crate::label;
use crate::practice::{Delivery, Election, Field, Message, NodeState};
use crate::raft::{Family, PeerView, Replica, ReplicaId};
use crate::report::wording::language;
use crate::sim::Sim;
use std::rc::Rc;

/// What selecting the entry at an offset does.
pub type EntryAction = fn(u64) -> Edit;

struct LogRow {
    name: String,
    slots: Vec<Slot>,
    action: Option<EntryAction>,
}

/// The table is laid out for a width so large that no entries are folded.
const WIDTH_REM: f64 = 100.0;
const EMPTY: Slot = Slot { state: SlotState::Empty, term: None };

const fn entry_state(offset: u64, commit_index: u64) -> SlotState {
    if offset < commit_index { SlotState::Committed } else { SlotState::Unconfirmed }
}

impl LogRow {
    /// A row whose entries have these terms, and begin at `first_offset`.
    fn new(name: String, first_offset: u64, terms: &[u32], state_at: impl Fn(u64) -> SlotState) -> Self {
        let entries =
            (first_offset..).zip(terms).map(|(offset, &term)| Slot { state: state_at(offset), term: Some(term) });
        Self { name, slots: (0..first_offset).map(|_| EMPTY).chain(entries).collect(), action: None }
    }

    /// A whole log, whose entries up to `commit_index` are drawn as committed.
    fn whole_log(name: String, terms: &[u32], commit_index: u64) -> Self {
        Self::new(name, 0, terms, |offset| entry_state(offset, commit_index))
    }
}

struct Rows {
    rows: Vec<LogRow>,
    columns_min: u64,
}

impl Logs for Rows {
    fn row_count(&self) -> usize {
        self.rows.len()
    }

    fn end(&self) -> u64 {
        self.rows.iter().map(|row| row.slots.len() as u64).fold(self.columns_min, u64::max)
    }

    fn slot(&self, row: usize, offset: u64) -> Slot {
        usize::try_from(offset).ok().and_then(|offset| self.rows[row].slots.get(offset)).copied().unwrap_or(EMPTY)
    }
}

#[derive(Clone, Debug)]
pub struct LogTable {
    pub table: Rc<NodeTable>,
    /// What clicking an entry does, for each row.
    pub actions: Vec<Option<EntryAction>>,
}

/// Builds a table with at least `columns_min` columns for entries. `trailing` has the columns to the right of the logs.
fn log_table(rows: Vec<LogRow>, columns_min: u64, trailing: Vec<(&'static str, Variable)>) -> LogTable {
    // The table identifies its rows by node ids, so each row gets its index as an id.
    let nodes = (0..).map(ReplicaId).zip(rows.iter().map(|row| row.name.clone())).collect();
    let actions = rows.iter().map(|row| row.action).collect();
    let spec = TableSpec { nodes, trailing, ..TableSpec::default() };
    let table =
        NodeTable::new(language().terminology_of(Family::Classic), spec, &Rows { rows, columns_min }, WIDTH_REM);
    LogTable { table: Rc::new(NodeTable { spare_columns: 0, ..table }), actions }
}

pub fn election_logs(election: &Election) -> LogTable {
    let row = |node: &NodeState| LogRow::new(node.id.to_string(), 0, &node.log, |_| SlotState::Stored);
    log_table(election.nodes.iter().map(row).collect(), 0, Vec::new())
}

/// The deciding node's log. A leader also gets a row for each follower, with the entries that it has acknowledged.
pub fn deciding_node_logs(sim: &Sim, node: &NodeState, action: Option<EntryAction>) -> LogTable {
    let own_row = LogRow { action, ..LogRow::whole_log(label!("practice-your-log"), &node.log, node.commit_index) };
    let mut peers = sim.replica(node.id).and_then(Replica::peers).unwrap_or_default();
    peers.retain(|peer| peer.id != node.id);
    let follower_row = |peer: &PeerView| {
        let slot = |(offset, &term)| {
            if peer.matched.is_some_and(|match_index| offset < match_index) {
                Slot { state: entry_state(offset, node.commit_index), term: Some(term) }
            } else {
                Slot { state: SlotState::Unknown, term: None }
            }
        };
        LogRow { name: peer.id.to_string(), slots: (0..).zip(&node.log).map(slot).collect(), action: None }
    };
    let column = |name: &'static str, read_index: fn(&PeerView) -> Option<u64>| {
        // The first row is the leader's own, which has no such value.
        let values = [None].into_iter().chain(peers.iter().map(read_index));
        let texts = values.map(|index| index.map_or_else(|| ABSENT.to_owned(), |index| index.to_string()));
        let cells = texts.map(|value| StateCell { value, old: None });
        (!peers.is_empty()).then(|| (name, Variable { name: name.to_owned(), cells: cells.collect() }))
    };
    // `next` is an offset from 0, whereas nextIndex counts from 1.
    let variables = [column("matchIndex", |peer| peer.matched), column("nextIndex", |peer| Some(peer.next? + 1))];
    log_table(
        [own_row].into_iter().chain(peers.iter().map(follower_row)).collect(),
        0,
        variables.into_iter().flatten().collect(),
    )
}

/// For an AppendEntries request: the log before it, its entries, and the log after it. With a draft, the entries that
/// answer its current field can be selected.
pub fn append_logs(
    Delivery { before, message, .. }: &Delivery,
    state_after: Option<&NodeState>,
    editing: Option<(&Draft, Field)>,
) -> Option<LogTable> {
    let Message::AppendEntries { prev_index, entries, .. } = message else { return None };
    let mut own_row = LogRow::whole_log(label!("practice-your-log"), &before.log, before.commit_index);
    let truncated_from = editing.and_then(|(draft, _)| draft.truncated_from).unwrap_or(u64::MAX);
    for (_, slot) in (0..).zip(&mut own_row.slots).filter(|&(offset, _)| offset >= truncated_from) {
        slot.state = SlotState::Omitted;
    }
    let request_row = LogRow::new(label!("practice-entries"), *prev_index, entries, |_| SlotState::Stored);
    let result_row =
        state_after.map(|state| LogRow::whole_log(label!("practice-result"), &state.log, state.commit_index));
    let actions: [Option<EntryAction>; 3] = match editing {
        Some((_, Field::Log)) => [Some(Edit::Truncate), Some(Edit::Append), None],
        Some((_, Field::CommitIndex)) => [None, None, Some(Edit::Commit)],
        _ => [None; 3],
    };
    let rows =
        [own_row, request_row].into_iter().chain(result_row).zip(actions).map(|(row, action)| LogRow { action, ..row });
    // There is room for any answer, so that no entry moves while the student edits.
    Some(log_table(rows.collect(), (before.log.len() + entries.len()) as u64, Vec::new()))
}
