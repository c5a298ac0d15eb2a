//! The term and the index that identify a log entry.

use crate::raft::projection::LogEnd;

/// Identifies an entry (§5.3). The order is that of §5.4.1: by term, and then by index.
///
/// The released messages and notes carry it as a [`Place`](super::Place).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct EntryId {
    pub term: u32,
    pub index: u64,
}

impl From<(u32, u64)> for EntryId {
    fn from((term, index): (u32, u64)) -> Self {
        Self { term, index }
    }
}

impl From<EntryId> for (u32, u64) {
    fn from(entry: EntryId) -> Self {
        (entry.term, entry.index)
    }
}

impl From<EntryId> for LogEnd {
    /// A last index, counted from 1, is an end offset, counted from 0.
    fn from(last: EntryId) -> Self {
        Self { epoch: last.term, end: last.index }
    }
}
