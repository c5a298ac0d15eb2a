//! The term and the index that identify a log entry.

use crate::raft::digest::Encoder;
use crate::raft::projection::LogEnd;
use serde::Serialize;

/// Identifies an entry (§5.3). Ids are ordered by term and then by index, so the log with the greater last id is more
/// up-to-date (§5.4.1).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
// The npm package reports an id as `[term, index]`.
#[serde(into = "(u32, u64)")]
// Without padding, a message fits in 64 bytes.
#[repr(Rust, packed(4))]
pub struct EntryId {
    pub term: u32,
    pub index: u64,
}

impl EntryId {
    pub(super) fn encode(self, out: &mut Encoder) {
        out.u32(self.term);
        out.u64(self.index);
    }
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
    /// Converts the id of a log's last entry. Indexes start at 1 and offsets at 0, so the last index equals the offset
    /// after the last entry.
    fn from(last: EntryId) -> Self {
        Self { epoch: last.term, end: last.index }
    }
}
