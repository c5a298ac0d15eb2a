//! The arguments and results of Raft's RPCs, with the names of Figures 2 and 13 of the paper.
//!
//! The handlers use these private types. The network carries the same data as a [`ClassicMessage`], whose public names
//! differ from the paper's and must stay for compatibility.

use super::entry_id::EntryId;
use super::message::{AppendOutcome, ClassicMessage, Round};
use super::snapshot::Snapshot;
use crate::raft::ids::ReplicaId;
use crate::raft::log::{Entry, Records};
use std::sync::Arc;

/// The kind of vote that a node is collecting.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Phase {
    PreVote,
    Vote,
}

/// The arguments of RequestVote. PreVote has the same ones, but its term is the one that the sender would start.
#[derive(Clone, Copy)]
pub(super) struct RequestVote {
    pub term: u32,
    pub candidate_id: ReplicaId,
    /// lastLogTerm and lastLogIndex.
    pub last_log: EntryId,
    /// Whether the election is part of a leadership transfer. Voters then consider the request although they have
    /// recently heard from a leader (dissertation §4.2.3).
    pub is_transfer: bool,
}

impl RequestVote {
    pub fn into_message(self, phase: Phase) -> ClassicMessage {
        let Self { term, last_log, is_transfer: transfer, .. } = self;
        ClassicMessage::RequestVote { term, last: last_log.into(), pre_vote: phase == Phase::PreVote, transfer }
    }
}

/// The result of RequestVote or PreVote.
#[derive(Clone, Copy)]
pub(super) struct RequestVoteResponse {
    pub term: u32,
    pub vote_granted: bool,
    pub voter_id: ReplicaId,
    /// The term of the request.
    pub requested_term: u32,
}

/// The arguments of AppendEntries, as the follower receives them.
#[derive(Clone, Copy)]
pub(super) struct AppendEntries<'a> {
    pub term: u32,
    pub leader_id: ReplicaId,
    /// prevLogTerm and prevLogIndex.
    pub prev_log: EntryId,
    pub entries: &'a [Entry],
    pub leader_commit: u64,
    /// The encoded [`Round`]: a heartbeat number that the response repeats, which confirms leadership for reads.
    pub round: u32,
}

/// [`AppendEntries`] as the leader sends it, which owns its entries.
pub(super) struct OutgoingAppendEntries {
    pub term: u32,
    pub prev_log: EntryId,
    /// `None` in a heartbeat.
    pub entries: Option<Records>,
    pub leader_commit: u64,
    pub round: Round,
}

impl From<OutgoingAppendEntries> for ClassicMessage {
    #[inline]
    fn from(request: OutgoingAppendEntries) -> Self {
        Self::AppendEntries {
            term: request.term,
            prev_term: request.prev_log.term,
            prev_index: request.prev_log.index,
            records: request.entries,
            commit: request.leader_commit,
            round: request.round.into(),
        }
    }
}

/// The result of AppendEntries, and of an InstallSnapshot after which the follower needs no further chunk.
#[derive(Clone, Copy)]
pub(super) struct AppendEntriesResponse {
    pub term: u32,
    /// The paper's `success`, with the index that was acknowledged or rejected. The leader needs that index, because it
    /// does not remember its requests.
    pub outcome: AppendOutcome,
    pub follower_id: ReplicaId,
    pub round: Round,
}

/// The arguments of InstallSnapshot. The chunk numbers replace the paper's `offset` and `done`.
#[derive(Clone, Copy)]
pub(super) struct InstallSnapshot<'a> {
    pub term: u32,
    pub leader_id: ReplicaId,
    pub snapshot: &'a Arc<Snapshot>,
    /// The position of this chunk among all `chunks`, from 0.
    pub chunk: u8,
    pub chunks: u8,
    /// The heartbeat number that the response repeats, as in [`AppendEntries`].
    pub round: u32,
}

/// The result of InstallSnapshot while the follower lacks chunks.
#[derive(Clone, Copy)]
pub(super) struct InstallSnapshotResponse {
    pub term: u32,
    pub follower_id: ReplicaId,
    /// lastIncludedTerm and lastIncludedIndex of the request.
    pub last_included: EntryId,
    /// The chunk of the request.
    pub chunk: u8,
    /// The number of chunks that the follower has stored, which is also the next chunk to send.
    pub stored: u8,
    pub round: u32,
}
