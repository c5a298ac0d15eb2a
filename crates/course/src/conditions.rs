//! Conditions on the state of a cluster, which decide the answers to questions and the goals of challenges.

use raftwerk::raft::RoleKind;
use raftwerk::session::Condition;

/// A node is the leader; 0 is any node.
pub const fn leads(node: u8) -> Condition {
    Condition::Role { node, role: RoleKind::Leader }
}

/// A node knows that the entry at an offset is committed; 0 is any node.
pub const fn committed(node: u8, offset: u64) -> Condition {
    Condition::Committed { node, offset }
}
