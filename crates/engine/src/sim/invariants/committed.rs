//! The log of all entries that any replica has committed.
//!
//! The State Machine Safety check fills it. The Leader Completeness and Linearizable Reads checks read it.

use crate::raft::{Entry, Log};

/// Whether both entries exist and have the same epoch and payload.
pub(super) fn is_same(one: Option<Entry>, other: Option<Entry>) -> bool {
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
