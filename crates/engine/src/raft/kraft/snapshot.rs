//! KRaft's snapshots of the state machine, which replace a prefix of the log (KIP-630). `catch_up.rs` has the logic.
//!
//! A snapshot's id is the offset after its last record and that record's *epoch* (term). A follower downloads a
//! snapshot in chunks, with FetchSnapshot requests.

use super::voter_set::VoterSet;
use crate::raft::digest::Encoder;
use crate::raft::log::{EpochEnd, SnapshotContents};

/// The chunk size: the maximum number of [snapshot records](Snapshot::size) in one FetchSnapshot response.
pub const CHUNK_RECORDS: u32 = 16;

/// An immutable snapshot, shared between replicas and messages.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Snapshot {
    /// The snapshot's end offset and the epoch of its last record.
    pub id: EpochEnd,
    /// The contents of the state machine, sorted by key.
    pub map: Vec<(u16, u64)>,
    /// The voter set at the end offset; `None` if the voters are fixed in the configuration (a static quorum).
    pub voters: Option<VoterSet>,
}

impl Snapshot {
    pub(crate) fn contents(&self) -> SnapshotContents<'_> {
        (self.id, &self.map)
    }

    /// The size in snapshot records, the unit of a transfer: one header, and one record per key. These are not log
    /// records.
    #[must_use]
    pub fn size(&self) -> u32 {
        u32::try_from(self.map.len()).unwrap_or(u32::MAX).saturating_add(1)
    }

    pub(super) fn encode(&self, out: &mut Encoder) {
        out.u64(self.id.end_offset);
        out.u32(self.id.epoch);
        for &(key, value) in &self.map {
            out.u32(key.into());
            out.u64(value);
        }
        if let Some(voters) = &self.voters {
            voters.encode(out);
        }
    }
}

/// The progress of a follower's snapshot transfer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Download {
    /// The snapshot id.
    pub id: EpochEnd,
    /// The number of [snapshot records](Snapshot::size) received so far.
    pub position: u32,
}
