//! Remembers which nodes have ever stored each entry. "Has replicated" stays true after a node loses its copy.

use super::facts::{Nodes, log, those};
use raftwerk::sim::Sim;
use std::collections::{BTreeMap, BTreeSet};

#[derive(Default)]
pub struct Replicas {
    /// Each node, offset and term.
    stored: BTreeSet<(u8, u64, u32)>,
    /// The end of the entries that each node has replaced with a snapshot.
    compacted: BTreeMap<u8, u64>,
}

impl Replicas {
    pub fn observe(&mut self, sim: &Sim) {
        for node in 1..=sim.replicas() {
            let log = log(sim, node);
            let compacted = self.compacted.entry(node).or_default();
            *compacted = log.start().end_offset.max(*compacted);
            let entries = (log.start().end_offset..log.end_offset()).filter_map(|at| Some((at, log.get(at)?.epoch)));
            self.stored.extend(entries.map(|(offset, term)| (node, offset, term)));
        }
    }

    /// The nodes that have stored the entry that `owner` has at an offset.
    pub fn of(&self, sim: &Sim, owner: u8, offset: u64) -> Nodes {
        let term = log(sim, owner).get(offset).map(|entry| entry.epoch);
        those(sim, |node| {
            let mut stored = self.stored.range((node, offset, 0)..=(node, offset, u32::MAX));
            offset < self.compacted[&node] || stored.any(|it| term.is_none_or(|term| it.2 == term))
        })
    }
}
