//! Adds two things to the [`Scene`] of the cluster view: a strip with the last log entries under each node, and the old
//! and new voters of a joint configuration. This is [kept for compatibility](super); the page shows both in the node
//! table.

use crate::app::common::view::wording::language;
use crate::app::places::check_logs::view::replay;
use crate::app::stage::cluster::view::scene::{self as current, LOG_ENTRIES_MAX, List, LogCell, LogStrip, Scene};
use crate::app::stage::narration::view::brief::is_lost;
use crate::explain::stored_log;
use crate::raft::{Log, Payload, ReplicaId, ReplicaSet, Voters};
use crate::session::Session;
use crate::sim::Sim;
use crate::trace::{InferredNode, Replay};
use std::rc::Rc;

/// A node's entries just before the end of the longest log. A cell `is_cut` if its entry will be truncated, and
/// `is_folded` if a snapshot has replaced it.
fn log_strip(sim: &Sim, id: ReplicaId, longest_log_end: u64) -> LogStrip {
    let Some(log) = stored_log(sim, id) else { return LogStrip::default() };
    let first_offset = longest_log_end.saturating_sub(LOG_ENTRIES_MAX as u64);
    let committed_end = sim.status(id).and_then(|status| status.committed).unwrap_or(0);
    let cell = |offset: u64| {
        if offset < log.start().end_offset {
            return Some(LogCell { term: log.start().epoch, is_done: true, is_cut: false, is_folded: true });
        }
        let entry = log.get(offset)?;
        let is_committed = offset < committed_end;
        Some(LogCell {
            term: entry.epoch,
            is_done: is_committed,
            is_cut: !is_committed && is_lost(sim, offset, entry),
            is_folded: false,
        })
    };
    let latest_write =
        longest_log_end.checked_sub(1).and_then(|last| log.get(last)).and_then(|entry| match entry.payload {
            Payload::Set { key, value } => Some(language().write(key, value)),
            _ => None,
        });
    LogStrip {
        places: (first_offset..longest_log_end).map(cell).collect(),
        first: first_offset,
        behind: longest_log_end.saturating_sub(log.end_offset()),
        news: latest_write,
    }
}

/// The nodes, messages and logs of a run at its current moment.
#[must_use]
pub fn scene(session: &Session) -> Scene {
    let (mut scene, sim) = (current::scene(session), session.sim());
    let longest_log_end = sim.ids().filter_map(|id| stored_log(sim, id)).map(Log::end_offset).max().unwrap_or(0);
    for node in &mut scene.nodes {
        Rc::make_mut(node).log = log_strip(sim, node.id, longest_log_end);
    }
    // During joint consensus, `both` returns the old and the new voters. Each set gets a caption with its majority,
    // such as "old voters: 2 of 3".
    let voter_list = |(is_new, voters): (bool, ReplicaSet)| List {
        nodes: (0..scene.nodes.len()).filter(|&index| voters.contains(scene.nodes[index].id)).collect(),
        says: language().must_agree(is_new, Voters::new(voters).majority(), voters.len()),
    };
    scene.lists =
        sim.voters().both().map_or_else(Vec::new, |[old, new]| [(false, old), (true, new)].map(voter_list).into());
    scene
}

/// Like [`log_strip`], for a node of an imported log. Here a cell `is_folded` if the log does not reveal its term.
fn imported_log_strip(inferred_node: &InferredNode, last_index: u64, longest_log_end: u64) -> LogStrip {
    let first_offset = longest_log_end.saturating_sub(LOG_ENTRIES_MAX as u64);
    let cell = |index: u64| {
        let term = inferred_node.log.get(&index).copied();
        let is_committed = inferred_node.commit.is_some_and(|commit| index <= commit);
        (index <= last_index).then_some(LogCell {
            term: term.unwrap_or(0),
            is_done: is_committed,
            is_cut: false,
            is_folded: term.is_none(),
        })
    };
    LogStrip {
        places: (first_offset + 1..=longest_log_end).map(cell).collect(),
        first: first_offset,
        behind: longest_log_end.saturating_sub(last_index),
        news: None,
    }
}

/// The nodes, messages and logs of an imported log at the replay's position.
#[must_use]
pub fn imported_scene(replay: &Replay) -> Scene {
    let mut scene = replay::scene(replay);
    // `minds` returns each node's state, as far as the lines up to this position reveal it.
    let inferred_nodes = replay.minds();
    let last_index = |id: ReplicaId| inferred_nodes[id.index()].last.filter(|_| replay.knows_log(id));
    let longest_log_end = scene.nodes.iter().filter_map(|node| last_index(node.id)).max().unwrap_or(0);
    for node in &mut scene.nodes {
        if let Some(last) = last_index(node.id) {
            Rc::make_mut(node).log = imported_log_strip(&inferred_nodes[node.id.index()], last, longest_log_end);
        }
    }
    scene
}

impl Scene {
    /// Removes the strike-through from entries that will be truncated. While a lesson's question is open, it would
    /// reveal the answer.
    #[must_use]
    pub fn without_strikes(mut self) -> Self {
        for node in &mut self.nodes {
            if node.log.places.iter().flatten().any(|entry| entry.is_cut) {
                Rc::make_mut(node).log.places.iter_mut().flatten().for_each(|entry| entry.is_cut = false);
            }
        }
        self
    }
}
