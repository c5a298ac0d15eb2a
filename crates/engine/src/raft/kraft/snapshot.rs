//! What a state machine held at some offset, in the place of the records that led there (spec 2.5 and 3.5).

use super::voter_set::VoterSet;
use crate::raft::digest::Encoder;
use crate::raft::log::{EpochEnd, SnapshotContents};

/// How many records one answer to FetchSnapshot brings at most.
pub const PIECE: u32 = 16;

/// A snapshot. It is shared and never changed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Snapshot {
    /// Where it ends, and the epoch of the last record in it.
    pub id: EpochEnd,
    /// What the state machine held, rising by key.
    pub map: Vec<(u16, u64)>,
    /// Who the voters were, if they stand in the log.
    pub voters: Option<VoterSet>,
}

impl Snapshot {
    pub(crate) fn contents(&self) -> SnapshotContents<'_> {
        (self.id, &self.map)
    }

    /// Its size in records: a header, and one for each key.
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

/// A snapshot on its way from the leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Download {
    /// Which snapshot.
    pub id: EpochEnd,
    /// How many of its records have come.
    pub position: u32,
}
