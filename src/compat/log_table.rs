//! The log table, [kept for compatibility](super): nodes as rows, offsets as columns, so that logs can be compared at a
//! glance.
//!
//! The table shows only a window of offsets, however long the logs are.

use crate::app::common::view::answers::Answerer;
use crate::app::common::view::wording::language;
use crate::explain::{entry_on, is_same_entry, is_superseded, stored_log};
use crate::raft::{Entry, Log, PeerView, Replica, ReplicaId};
use crate::sim::Sim;
use crate::text::Sentence;
use std::collections::BTreeMap;

/// The state of an entry on its node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CellState {
    /// The node does not know yet that the entry is committed.
    Uncommitted,
    /// The node knows that it is committed.
    Committed,
    /// The node's state machine has applied the entry.
    Applied,
    /// The entry conflicts with the committed log, so it can never be committed.
    WillGo,
    /// The leader's log has another entry at this offset, or none. A later leader may still commit this one.
    Differs,
}

/// An entry in the table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cell {
    pub epoch: u32,
    /// Its content in a few characters: the write, `LC` for a change of leader, or `nop`.
    pub label: String,
    /// Its content, its epoch, its state, and why it is or is not committed.
    pub says: Sentence,
    pub state: CellState,
}

/// The row of a node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogRow {
    pub id: ReplicaId,
    /// Whether the node is running. If it is not, the row shows the log on its disk.
    pub is_up: bool,
    /// Its entries in the window; `None` where it has none.
    pub cells: Vec<Option<Cell>>,
    /// Its end offset.
    pub end: u64,
    /// The high watermark that the node knows.
    pub high_watermark: Option<u64>,
    /// The exclusive offset up to which the leader knows that this log matches its own.
    pub matched: Option<u64>,
    /// The offset of the next entry that the leader sends to this node. It is `None` if followers fetch entries
    /// themselves.
    pub next: Option<u64>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogTable {
    /// The first offset of the window.
    pub first: u64,
    /// The number of offsets in the window.
    pub width: u64,
    /// One past the last offset that any node has.
    pub end: u64,
    /// Whether the leader sends entries, and therefore knows the next entry for each follower.
    pub pushes: bool,
    /// One row for each node.
    pub rows: Vec<LogRow>,
}

/// The table for `width` offsets. They begin at `first`, or are the last ones if `first` is `None`.
#[must_use]
pub fn log_table(sim: &Sim, first: Option<u64>, width: u64) -> LogTable {
    let logs: Vec<Option<&Log>> = sim.ids().map(|id| stored_log(sim, id)).collect();
    let end = logs.iter().flatten().map(|log| log.end_offset()).max().unwrap_or(0);
    let latest_start = end.saturating_sub(width);
    let first = first.unwrap_or(latest_start).min(latest_start);
    let leader_id = sim.leader().map(|(id, _)| id);
    let terminology = language().words_of(sim);
    let peers: Option<Vec<PeerView>> = leader_id.and_then(|id| sim.replica(id)?.peers());
    let answerer = Answerer::new(language(), sim, sim.now_us());
    // Most nodes hold the same entry at an offset, so each distinct entry is explained once.
    let mut explanations_by_offset: BTreeMap<u64, Vec<(Entry, Sentence)>> = BTreeMap::new();
    let mut explain = |offset: u64, entry: Entry| {
        let explanations = explanations_by_offset.entry(offset).or_default();
        let index = explanations.iter().position(|(other, _)| is_same_entry(*other, entry)).unwrap_or_else(|| {
            explanations.push((entry, answerer.describe_entry(offset, entry, /* chance */ None)));
            explanations.len() - 1
        });
        explanations[index].1.clone()
    };
    let rows = sim.ids().zip(&logs).map(|(id, log)| {
        let running_replica = sim.replica(id);
        let high_watermark = running_replica.and_then(|replica| replica.status().committed);
        let applied_end = running_replica.map_or(0, |replica| replica.listener().next_offset());
        let cell = |offset: u64| {
            let entry = log.and_then(|log| log.get(offset))?;
            let is_committed = high_watermark.is_some_and(|committed| offset < committed);
            let state = match leader_id {
                _ if is_committed && offset < applied_end => CellState::Applied,
                _ if is_committed => CellState::Committed,
                _ if is_superseded(sim, offset, entry) => CellState::WillGo,
                Some(leader) if entry_on(sim, leader, offset).is_none_or(|other| !is_same_entry(other, entry)) => {
                    CellState::Differs
                }
                _ => CellState::Uncommitted,
            };
            let description =
                language().record(terminology, entry.payload, entry.epoch, state as usize, explain(offset, entry));
            Some(Cell { epoch: entry.epoch, label: language().short_payload(entry.payload), says: description, state })
        };
        let progress =
            peers.as_ref().and_then(|peers| peers.iter().find(|peer| peer.id == id)).filter(|_| leader_id != Some(id));
        LogRow {
            id,
            is_up: sim.replica(id).is_some(),
            cells: (first..first + width).map(cell).collect(),
            end: log.map_or(0, Log::end_offset),
            high_watermark,
            matched: progress.and_then(|peer| peer.matched),
            next: progress.and_then(|peer| peer.next),
        }
    });
    let pushes = peers.as_ref().is_some_and(|peers| peers.iter().any(|peer| peer.next.is_some()));
    LogTable { first, width, end, pushes, rows: rows.collect() }
}
