//! The arguments and results of the RPCs as their receivers see them, with the names of Figures 2 and 13.

use super::entry_id::EntryId;
use super::snapshot::Snapshot;
use crate::raft::ids::ReplicaId;
use crate::raft::log::Entry;
use std::sync::Arc;

/// Also the arguments of PreVote, whose term is the one that the sender would start.
#[derive(Clone, Copy)]
pub(super) struct RequestVote {
    pub term: u32,
    pub candidate_id: ReplicaId,
    /// lastLogTerm and lastLogIndex.
    pub last_log: EntryId,
    /// Whether the leader has sent the candidate TimeoutNow (dissertation §4.2.3).
    pub is_transfer: bool,
}

/// The result of RequestVote or PreVote.
#[derive(Clone, Copy)]
pub(super) struct VoteResponse {
    pub term: u32,
    pub vote_granted: bool,
    pub voter_id: ReplicaId,
    /// The term of the request.
    pub requested_term: u32,
}

#[derive(Clone, Copy)]
pub(super) struct AppendEntries<'a> {
    pub term: u32,
    pub leader_id: ReplicaId,
    /// prevLogTerm and prevLogIndex.
    pub prev_log: EntryId,
    pub entries: &'a [Entry],
    pub leader_commit: u64,
    /// Repeated in the response; see `message::Round`.
    pub round: u32,
}

#[derive(Clone, Copy)]
pub(super) struct InstallSnapshot<'a> {
    pub term: u32,
    pub leader_id: ReplicaId,
    pub snapshot: &'a Arc<Snapshot>,
    /// The number of this chunk, from 0, and the number of all chunks.
    pub chunk: u8,
    pub chunks: u8,
    pub round: u32,
}
