//! The safety checks' own record of every entry that has been committed on any replica.
//!
//! The [State Machine Safety](super::state_machine_safety) check appends to it. The
//! [Leader Completeness](super::leader_completeness) and [Linearizable Reads](super::linearizable_reads) checks compare
//! against it.

use crate::raft::{Entry, Log};

/// Whether both entries exist and have the same epoch (term) and payload.
pub(super) fn is_same_entry(one: Option<Entry>, other: Option<Entry>) -> bool {
    match (one, other) {
        (Some(one), Some(other)) => one.epoch == other.epoch && one.payload == other.payload,
        _ => false,
    }
}

/// All entries that were ever committed, in order.
#[derive(Clone, Debug, Default)]
pub(super) struct Committed {
    pub log: Log,
}
