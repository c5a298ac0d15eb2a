//! Separates clusters whose logs were imported together.
//!
//! Nodes that mention each other, or that log the same cluster ID, are in one cluster. Unrelated nodes count as another
//! cluster only if they log an ID or a configuration, since an excerpt need not show that two members are related.

use super::draft::{Draft, Identity};
use super::partition::Partition;
use super::servers::Servers;
use std::collections::BTreeMap;

#[derive(Default)]
pub(super) struct Clusters {
    sets: Partition,
    /// The set of each cluster, and its ID or else one of its members. Empty if there is only one cluster.
    found: Vec<(usize, String)>,
    /// Whether some nodes are in none of them. They come last.
    has_rest: bool,
}

impl Clusters {
    pub(super) fn new(drafts: impl Iterator<Item = Draft>, servers: &Servers) -> Self {
        let (mut sets, mut labels) = (Partition::default(), BTreeMap::<String, Option<String>>::new());
        let mut authors = Vec::new();
        for draft in drafts {
            if sets.set(&draft.node).is_none() {
                sets.add(&draft.node);
                authors.push(draft.node.clone());
            }
            let peers = draft.peers().chain(&draft.leader).chain(draft.vote.iter().flatten());
            peers.for_each(|peer| sets.join(&draft.node, servers.name(peer, draft.time)));
            if let Some(Identity::Cluster(id)) = draft.identity {
                sets.join(&draft.node, &format!("cluster {id}"));
                labels.insert(draft.node, Some(id));
            } else if draft.voters.is_some_and(|voters| !voters.is_empty()) {
                labels.entry(draft.node).or_default();
            }
        }
        let mut found = BTreeMap::<usize, String>::new();
        for (node, id) in labels {
            let label = found.entry(sets.add(&node)).or_insert(node);
            *label = id.unwrap_or_else(|| std::mem::take(label));
        }
        if found.len() < 2 {
            return Self::default();
        }
        let has_rest = authors.iter().any(|node| !found.contains_key(&sets.add(node)));
        let mut found: Vec<_> = found.into_iter().collect();
        found.sort_by(|(_, one), (_, other)| one.cmp(other));
        Self { sets, found, has_rest }
    }

    pub(super) fn count(&self) -> usize {
        self.found.len().max(1) + usize::from(self.has_rest)
    }

    /// The number of a node's cluster.
    pub(super) fn of(&self, node: &str) -> usize {
        let set = self.sets.set(node);
        self.found.iter().position(|&(cluster_set, _)| Some(cluster_set) == set).unwrap_or(self.found.len())
    }

    /// `None` if there is only one cluster.
    pub(super) fn title(&self, cluster: usize) -> Option<String> {
        (self.count() > 1).then(|| format!("cluster {}", self.found.get(cluster).map_or("?", |(_, label)| label)))
    }
}
