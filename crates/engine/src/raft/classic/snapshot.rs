//! What the state machine held at some entry, in the place of the entries that led there (§7).

use super::entry_id::EntryId;
use super::members::Placed;
use crate::raft::digest::Encoder;
use crate::raft::ids::ReplicaId;
use crate::raft::listener::{Session, encode_sessions};
use crate::raft::log::{EpochEnd, SnapshotContents};
use std::sync::Arc;

/// Where a log ends, or an entry stands: (term, index).
pub type LogPosition = (u32, u64);

/// A snapshot. It is shared and never changed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Snapshot {
    /// The last entry that it stands for.
    pub last: LogPosition,
    /// The configuration as of there.
    pub members: Placed,
    /// What the state machine held, rising by key.
    pub map: Vec<(u16, u64)>,
    /// The sessions of clients.
    pub sessions: Vec<Session>,
}

impl Snapshot {
    /// lastIncludedTerm and lastIncludedIndex.
    pub(super) fn last_included(&self) -> EntryId {
        self.last.into()
    }

    pub(crate) fn contents(&self) -> SnapshotContents<'_> {
        let EntryId { term, index } = self.last_included();
        (EpochEnd { epoch: term, end_offset: index }, &self.map)
    }

    pub(super) fn encode(&self, out: &mut Encoder) {
        let (last, (members_index, configuration)) = (self.last_included(), self.members);
        out.u32(last.term);
        out.u64(last.index);
        out.u64(members_index);
        configuration.encode(out);
        for &(key, value) in &self.map {
            out.u32(key.into());
            out.u64(value);
        }
        encode_sessions(&self.sessions, out);
    }
}

/// A snapshot that is on its way to a server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SnapshotTransfer {
    pub snapshot: Arc<Snapshot>,
    /// The chunk that was sent last, from 0.
    pub chunk: u8,
}

/// A snapshot that is coming in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Partial {
    pub from: ReplicaId,
    /// The last entry that it includes.
    pub last: EntryId,
    /// How many of its chunks are stored.
    pub stored: u8,
}
