//! The arguments and results of Raft's RPCs, with the names of Figures 2 and 13 of the paper.
//!
//! The network delivers each message together with its sender, so candidateId and leaderId are not fields here. A
//! response repeats the values that identify its request, such as prevLogIndex, so that a node does not have to
//! remember the requests that it sent.

use super::entry_id::EntryId;
use super::snapshot::Snapshot;
use crate::raft::log::{Entry, Records};
use std::sync::Arc;

/// The kind of vote that a node is collecting.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Phase {
    /// The node asks whether it could win, before it increments its term (dissertation §9.6).
    PreVote,
    Vote,
}

/// The arguments of RequestVote (§5.2) and PreVote.
#[derive(Clone, Copy, Debug)]
pub struct RequestVote {
    /// The candidate's term. In a PreVote, the term that the sender would start.
    pub term: u32,
    /// lastLogTerm and lastLogIndex.
    pub last_log: EntryId,
    pub phase: Phase,
    /// Whether the election is part of a leadership transfer. Voters then consider the request although they have
    /// recently heard from a leader (dissertation §4.2.3).
    pub is_transfer: bool,
}

/// The result of RequestVote or PreVote.
#[derive(Clone, Copy, Debug)]
pub struct RequestVoteResponse {
    /// The voter's term. In a granted pre-vote, the requested term.
    pub term: u32,
    pub vote_granted: bool,
    /// The term of the request.
    pub requested_term: u32,
    pub phase: Phase,
}

/// The arguments of AppendEntries (§5.3).
#[derive(Clone, Debug)]
pub struct AppendEntries {
    pub term: u32,
    /// prevLogTerm and prevLogIndex: the entry before the new ones.
    pub prev_log: EntryId,
    /// `None` in a heartbeat.
    pub entries: Option<Records>,
    pub leader_commit: u64,
    /// The *heartbeat round*: the number of the latest heartbeat that was sent to confirm leadership for reads
    /// (dissertation §6.4), or 0 before the first.
    pub round: u32,
    /// Whether the follower had already acknowledged prevLogIndex when the request was sent. If so, a rejection is not
    /// merely late, but proves that the follower has lost entries. It is neither displayed nor part of a digest.
    pub is_prev_acknowledged: bool,
}

impl AppendEntries {
    /// The entries as a slice, which is empty in a heartbeat.
    #[must_use]
    #[inline]
    pub fn entries(&self) -> &[Entry] {
        self.entries.as_ref().map_or(&[], Records::entries)
    }
}

/// The result of AppendEntries, and of an InstallSnapshot after which the follower needs no further chunk.
#[derive(Clone, Copy, Debug)]
pub struct AppendEntriesResponse {
    /// The follower's term.
    pub term: u32,
    pub outcome: AppendOutcome,
    /// The number of entries in the request.
    pub entry_count: u8,
    /// The request's [`round`](AppendEntries::round).
    pub round: u32,
    /// The request's [`is_prev_acknowledged`](AppendEntries::is_prev_acknowledged).
    pub is_prev_acknowledged: bool,
}

/// The paper's `success`, with the index that was acknowledged or rejected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AppendOutcome {
    /// Success: the follower's log matches the leader's up to `index`.
    Matches { index: u64 },
    /// The consistency check failed: the follower has no entry with prevLogTerm at prevLogIndex.
    Refused {
        prev_log_index: u64,
        /// The term and index from which the leader chooses its next attempt. [`Backtracking`](super::Backtracking)
        /// describes which entry the follower returns under each setting.
        hint: EntryId,
    },
    /// The request's term is stale, or the receiver is itself the leader of that term.
    Stale,
}

/// The arguments of InstallSnapshot (§7), for one chunk. The chunk numbers replace the paper's `offset` and `done`.
#[derive(Clone, Debug)]
pub struct InstallSnapshot {
    pub term: u32,
    /// The whole snapshot. The data is not really split, and the chunk numbers simulate the progress of the transfer.
    pub snapshot: Arc<Snapshot>,
    /// The position of this chunk among all `chunks`, from 0.
    pub chunk: u8,
    pub chunks: u8,
    /// The heartbeat round, as in [`AppendEntries`].
    pub round: u32,
}

/// The result of InstallSnapshot while the follower lacks chunks.
#[derive(Clone, Copy, Debug)]
pub struct InstallSnapshotResponse {
    pub term: u32,
    /// lastIncludedTerm and lastIncludedIndex of the request.
    pub last_included: EntryId,
    /// The chunk of the request.
    pub chunk: u8,
    /// The number of chunks that the follower has stored, which is also the next chunk to send.
    pub stored: u8,
    /// The heartbeat round of the request.
    pub round: u32,
}
