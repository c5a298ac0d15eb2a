//! Node numbers. Scripts count nodes from 1, as the page does, but the engine's [`ReplicaId`] counts from 0.

use raftwerk::raft::ReplicaId;

/// In place of a node number, matches any node.
pub const ANY_NODE: u8 = 0;

/// Stands for the first client where a node number is expected, such as on one side of a partition. The network numbers
/// the clients after the 32 places that it reserves for nodes.
pub const CLIENT: u8 = 33;

pub const fn id(node: u8) -> ReplicaId {
    ReplicaId(node - 1)
}

pub fn ids(nodes: &[u8]) -> impl Iterator<Item = ReplicaId> {
    nodes.iter().copied().map(id)
}
