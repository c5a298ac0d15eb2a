//! Snapshots, which replace a prefix of the log with the state that results from it (§7).

use super::entry_id::EntryId;
use super::members::IndexedConfiguration;
use crate::raft::digest::Encoder;
use crate::raft::ids::ReplicaId;
use crate::raft::listener::{Session, encode_sessions};
use crate::raft::log::{EpochEnd, SnapshotContents};
use std::sync::Arc;

/// An immutable snapshot, which nodes and messages share.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Snapshot {
    /// lastIncludedTerm and lastIncludedIndex.
    pub last_included: EntryId,
    /// The latest configuration as of lastIncludedIndex.
    pub members: IndexedConfiguration,
    /// The contents of the state machine, sorted by key.
    pub map: Vec<(u16, u64)>,
    /// The client sessions.
    pub sessions: Vec<Session>,
}

impl Snapshot {
    pub(crate) fn contents(&self) -> SnapshotContents<'_> {
        let EntryId { term, index } = self.last_included;
        (EpochEnd { epoch: term, end_offset: index }, &self.map)
    }

    pub(super) fn encode(&self, out: &mut Encoder) {
        let (members_index, configuration) = self.members;
        self.last_included.encode(out);
        out.u64(members_index);
        configuration.encode(out);
        for &(key, value) in &self.map {
            out.u32(key.into());
            out.u64(value);
        }
        encode_sessions(&self.sessions, out);
    }
}

/// A snapshot that a leader is sending to a follower.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SnapshotTransfer {
    pub snapshot: Arc<Snapshot>,
    /// The most recently sent chunk, counted from 0.
    pub chunk: u8,
}

/// A snapshot of which a follower has received some chunks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct IncomingSnapshot {
    pub from: ReplicaId,
    /// lastIncludedTerm and lastIncludedIndex.
    pub last: EntryId,
    /// The number of stored chunks.
    pub stored: u8,
}
