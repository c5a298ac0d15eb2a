//! Separates clusters whose logs were imported together.
//!
//! Nodes that mention each other, or that log the same cluster ID, are in one cluster. Unrelated nodes count as another
//! cluster only if they log an ID or a configuration, since an excerpt need not show that two members are related.

use crate::disjoint_sets::DisjointSets;
use crate::parsed_line::{Identity, ParsedLine};
use crate::servers::Servers;
use std::collections::BTreeMap;

#[derive(Default)]
pub(crate) struct Clusters {
    /// The groups of related nodes.
    node_sets: DisjointSets,
    /// For each cluster, its number in `node_sets` and its label: its ID, or else the name of a member. Empty if there
    /// is only one cluster.
    clusters: Vec<(usize, String)>,
    /// Whether some nodes are in none of these clusters. They form one more, the last, which is titled `cluster ?`.
    has_unassigned_nodes: bool,
}

impl Clusters {
    pub(crate) fn new(parsed_lines: impl Iterator<Item = ParsedLine>, servers: &Servers) -> Self {
        // The map has each node that logs a configuration or a cluster ID, with that ID if there is one.
        let (mut node_sets, mut cluster_ids_by_node) =
            (DisjointSets::default(), BTreeMap::<String, Option<String>>::new());
        let mut logging_nodes = Vec::new();
        for parsed_line in parsed_lines {
            if node_sets.find(&parsed_line.node).is_none() {
                node_sets.find_or_add(&parsed_line.node);
                logging_nodes.push(parsed_line.node.clone());
            }
            let peers = parsed_line.peers().chain(&parsed_line.leader).chain(parsed_line.vote.iter().flatten());
            peers.for_each(|peer| node_sets.join(&parsed_line.node, servers.server_name(peer, parsed_line.time)));
            if let Some(Identity::Cluster(cluster_id)) = parsed_line.identity {
                // The ID is treated like a node, which joins all nodes that log it.
                node_sets.join(&parsed_line.node, &format!("cluster {cluster_id}"));
                cluster_ids_by_node.insert(parsed_line.node, Some(cluster_id));
            } else if parsed_line.voters.is_some_and(|voters| !voters.is_empty()) {
                cluster_ids_by_node.entry(parsed_line.node).or_default();
            }
        }
        let mut clusters = BTreeMap::<usize, String>::new();
        for (node, cluster_id) in cluster_ids_by_node {
            // For a known node, `add` only looks up its set.
            let label = clusters.entry(node_sets.find_or_add(&node)).or_insert(node);
            if let Some(cluster_id) = cluster_id {
                *label = cluster_id;
            }
        }
        if clusters.len() < 2 {
            return Self::default();
        }
        let has_unassigned_nodes =
            logging_nodes.iter().any(|node| !clusters.contains_key(&node_sets.find_or_add(node)));
        let mut clusters: Vec<_> = clusters.into_iter().collect();
        clusters.sort_by(|(_, label), (_, other_label)| label.cmp(other_label));
        Self { node_sets, clusters, has_unassigned_nodes }
    }

    pub(crate) fn count(&self) -> usize {
        self.clusters.len().max(1) + usize::from(self.has_unassigned_nodes)
    }

    /// The number of a node's cluster.
    pub(crate) fn cluster_of(&self, node: &str) -> usize {
        let set_index = self.node_sets.find(node);
        self.clusters.iter().position(|&(cluster_set, _)| Some(cluster_set) == set_index).unwrap_or(self.clusters.len())
    }

    /// `None` if there is only one cluster.
    pub(crate) fn title(&self, cluster_index: usize) -> Option<String> {
        (self.count() > 1)
            .then(|| format!("cluster {}", self.clusters.get(cluster_index).map_or("?", |(_, label)| label)))
    }
}
