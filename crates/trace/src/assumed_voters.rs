//! The voters of a log that lists none: all of its nodes, except those that have not started yet.

use crate::line::{Event, EventKind};
use raftwerk_engine::raft::{ReplicaId, ReplicaSet};

#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct AssumedVoters {
    pub nodes: ReplicaSet,
}

impl AssumedVoters {
    /// The voters before the first event. A node whose first line is its start may have been added only then.
    pub(crate) fn new(node_count: usize, events: &[Event]) -> Self {
        let (mut nodes, mut seen_nodes): (ReplicaSet, _) =
            ((0..).map(ReplicaId).take(node_count).collect(), ReplicaSet::default());
        for event in events {
            if event.what == EventKind::Start && !seen_nodes.contains(event.node) {
                nodes.remove(event.node);
            }
            seen_nodes.insert(event.node);
        }
        Self { nodes }
    }

    /// A node counts from its start, or from when another node first names it.
    pub(crate) fn observe(&mut self, event: &Event) {
        self.nodes = self.nodes.union(event.what.peer().copied().into_iter().chain([event.node]).collect());
    }
}
