//! Conditions on the state of a cluster, which decide the answers to questions and the goals of challenges.

use raftwerk::raft::RoleKind;
use raftwerk::session::Condition;

/// A safety property has been violated.
pub const SAFETY_VIOLATED: Condition = Condition::Broken;

/// Exactly this many more voters could fail, and a majority would still be running.
pub const fn spare_voters_exactly(count: u32) -> Condition {
    Condition::Spare(count)
}

/// The node has reached this term or a later one.
pub const fn term_at_least(node: u8, term: u32) -> Condition {
    Condition::Term { node, from: term }
}

/// Before the last election, the cluster had no leader for at least this long.
pub const fn leaderless_for_ms(min_ms: u64) -> Condition {
    Condition::Gap { from_ms: min_ms }
}

/// The node is a leader.
pub const fn leads(node: u8) -> Condition {
    Condition::Role { node, role: RoleKind::Leader }
}

/// The node knows that the entry at an offset is committed. Offsets count from 0, so offset 0 is index 1.
pub const fn committed_offset(node: u8, offset: u64) -> Condition {
    Condition::Committed { node, offset }
}
