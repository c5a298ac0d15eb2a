//! The messages that Raft nodes exchange, and their encoding and display.
//!
//! Indexes are those of the paper: the first entry has index 1, and 0 precedes it.

use super::arguments::{
    AppendEntries, AppendEntriesResponse, AppendOutcome, InstallSnapshot, InstallSnapshotResponse, Phase, RequestVote,
    RequestVoteResponse,
};
use super::entry_id::EntryId;
use crate::raft::digest::Encoder;
use crate::raft::ids::ReplicaId;
use crate::raft::log::{Entry, Payload, Records, encode_entry};
use crate::raft::probe::Probe;
use crate::raft::projection::{Fields, Traffic, Value};
use crate::raft::projection::{MessageSummary, Verdict};

/// A request or response between the nodes of the paper's Raft.
#[derive(Clone, Debug)]
pub enum ClassicMessage {
    RequestVote(RequestVote),
    RequestVoteResponse(RequestVoteResponse),
    AppendEntries(AppendEntries),
    AppendEntriesResponse(AppendEntriesResponse),
    InstallSnapshot(InstallSnapshot),
    InstallSnapshotResponse(InstallSnapshotResponse),
    /// Tells the target of a leadership transfer to start an election immediately (dissertation §3.10).
    TimeoutNow {
        term: u32,
    },
    /// A request for a leadership transfer, which a follower forwards to the leader.
    Transfer {
        /// The target; `None` for the voter with the highest matchIndex.
        to: Option<ReplicaId>,
    },
    /// Asks the leader for a read index, so that a follower can serve a read (dissertation §6.4).
    ReadIndex {
        /// Identifies the read. The response repeats it.
        ticket: u32,
    },
    ReadIndexResponse {
        ticket: u32,
        /// The index that the follower must apply before it serves the read; `None` if the responder is not the leader.
        index: Option<u64>,
    },
}

/// The type of a message, as it is displayed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageKind {
    /// RequestVote in the PreVote phase.
    PreVote,
    RequestVote,
    /// The response to RequestVote or PreVote.
    RequestVoteResponse,
    /// AppendEntries with entries.
    AppendEntries,
    /// AppendEntries without entries.
    Heartbeat,
    /// The response to AppendEntries.
    AppendEntriesResponse,
    InstallSnapshot,
    /// The response to InstallSnapshot while chunks are missing.
    InstallSnapshotResponse,
    TimeoutNow,
    /// A request for a leadership transfer, which a follower forwards to the leader.
    Transfer,
    ReadIndex,
    /// The response to ReadIndex.
    ReadIndexResponse,
    /// A client request or its response, which is not part of the Raft protocol.
    Client,
}

impl MessageSummary<MessageKind> {
    /// The traffic category of the message.
    #[must_use]
    pub fn traffic(&self) -> Traffic {
        match self.kind {
            MessageKind::PreVote
            | MessageKind::RequestVote
            | MessageKind::RequestVoteResponse
            | MessageKind::TimeoutNow
            | MessageKind::Transfer => Traffic::Votes,
            MessageKind::AppendEntriesResponse if self.entries == 0 && self.verdict == Verdict::Acknowledged => {
                Traffic::Heartbeats
            }
            MessageKind::AppendEntries
            | MessageKind::AppendEntriesResponse
            | MessageKind::InstallSnapshot
            | MessageKind::InstallSnapshotResponse => Traffic::Entries,
            MessageKind::Heartbeat => Traffic::Heartbeats,
            MessageKind::Client | MessageKind::ReadIndex | MessageKind::ReadIndexResponse => Traffic::Clients,
        }
    }
}

impl ClassicMessage {
    /// Builds the hypothetical message that a [`Probe`] describes, which is unrelated to the probing of a follower's
    /// log. Returns `None` for Fetch, which only KRaft has.
    pub fn probe(probe: &Probe) -> Option<Self> {
        match *probe {
            Probe::Vote { epoch: term, last_epoch, last, is_pre_vote } => {
                let last_log = EntryId { term: last_epoch, index: last };
                let phase = if is_pre_vote { Phase::PreVote } else { Phase::Vote };
                Some(Self::RequestVote(RequestVote { term, last_log, phase, is_transfer: false }))
            }
            Probe::Append { epoch: term, prev_epoch, prev, ref entries, commit } => {
                let entry = |&epoch: &u32| Entry { epoch, starts_batch: true, payload: Payload::NoOp };
                Some(Self::AppendEntries(AppendEntries {
                    term,
                    prev_log: EntryId { term: prev_epoch, index: prev },
                    entries: Records::new(prev, entries.iter().map(entry)),
                    leader_commit: commit,
                    round: 0,
                    is_prev_acknowledged: false,
                }))
            }
            Probe::Fetch { .. } => None,
        }
    }

    /// Encodes the message for a [digest](Encoder). Stored links contain digests, so this layout must not change.
    pub fn encode(&self, out: &mut Encoder) {
        match self {
            Self::RequestVote(request) => {
                out.u8(0);
                out.u32(request.term);
                request.last_log.encode(out);
                out.bool(request.phase == Phase::PreVote);
                if request.is_transfer {
                    out.u8(1);
                }
            }
            Self::RequestVoteResponse(response) => {
                out.u8(1);
                out.u32(response.term);
                if !out.is_preview {
                    out.u32(response.requested_term);
                }
                out.bool(response.vote_granted);
                out.bool(response.phase == Phase::PreVote);
            }
            Self::AppendEntries(request) => {
                out.u8(2);
                out.u32(request.term);
                request.prev_log.encode(out);
                out.u64(request.leader_commit);
                out.u64(request.entries().len() as u64);
                for &entry in request.entries() {
                    encode_entry(entry, out);
                }
                encode_round(request.round, out);
            }
            Self::AppendEntriesResponse(response) => {
                out.u8(3);
                out.u32(response.term);
                out.u8(response.entry_count);
                match response.outcome {
                    AppendOutcome::Matches { index } => {
                        out.u8(0);
                        out.u64(index);
                    }
                    AppendOutcome::Refused { prev_log_index, hint } => {
                        out.u8(1);
                        out.u64(prev_log_index);
                        hint.encode(out);
                    }
                    AppendOutcome::Stale => out.u8(2),
                }
                encode_round(response.round, out);
            }
            Self::InstallSnapshot(request) => {
                out.u8(4);
                out.u32(request.term);
                out.u32(request.round);
                request.snapshot.encode(out);
                out.u8(request.chunk);
                out.u8(request.chunks);
            }
            Self::InstallSnapshotResponse(response) => {
                out.u8(5);
                out.u32(response.term);
                out.u32(response.round);
                response.last_included.encode(out);
                out.u8(response.chunk);
                out.u8(response.stored);
            }
            Self::TimeoutNow { term } => {
                out.u8(6);
                out.u32(*term);
            }
            Self::Transfer { to } => {
                out.u8(7);
                out.u8(to.map_or(u8::MAX, |id| id.0));
            }
            Self::ReadIndex { ticket } => {
                out.u8(8);
                out.u32(*ticket);
            }
            Self::ReadIndexResponse { ticket, index } => {
                out.u8(9);
                out.u32(*ticket);
                out.option(*index);
            }
        }
    }

    /// The properties that are needed to draw the message.
    #[must_use]
    pub fn summary(&self) -> MessageSummary<MessageKind> {
        let summary = |kind, epoch: u32, verdict| MessageSummary { kind, epoch, verdict, entries: 0 };
        match self {
            Self::RequestVote(request) => match request.phase {
                Phase::PreVote => summary(MessageKind::PreVote, request.term, Verdict::Request),
                Phase::Vote => summary(MessageKind::RequestVote, request.term, Verdict::Request),
            },
            Self::RequestVoteResponse(response) => {
                let verdict = if response.vote_granted { Verdict::Granted } else { Verdict::Refused };
                summary(MessageKind::RequestVoteResponse, response.term, verdict)
            }
            Self::AppendEntries(AppendEntries { term, entries: None, .. }) => {
                summary(MessageKind::Heartbeat, *term, Verdict::Request)
            }
            Self::AppendEntries(request) => {
                let entries = u8::try_from(request.entries().len()).unwrap_or(u8::MAX);
                MessageSummary { entries, ..summary(MessageKind::AppendEntries, request.term, Verdict::Request) }
            }
            Self::AppendEntriesResponse(response) => {
                let verdict = match response.outcome {
                    AppendOutcome::Matches { .. } => Verdict::Acknowledged,
                    AppendOutcome::Refused { .. } | AppendOutcome::Stale => Verdict::Refused,
                };
                MessageSummary {
                    entries: response.entry_count,
                    ..summary(MessageKind::AppendEntriesResponse, response.term, verdict)
                }
            }
            Self::InstallSnapshot(request) => summary(MessageKind::InstallSnapshot, request.term, Verdict::Request),
            Self::InstallSnapshotResponse(response) => {
                summary(MessageKind::InstallSnapshotResponse, response.term, Verdict::Acknowledged)
            }
            Self::TimeoutNow { term } => summary(MessageKind::TimeoutNow, *term, Verdict::Request),
            Self::Transfer { .. } => summary(MessageKind::Transfer, 0, Verdict::Request),
            Self::ReadIndex { .. } => summary(MessageKind::ReadIndex, 0, Verdict::Request),
            Self::ReadIndexResponse { index, .. } => {
                let verdict = if index.is_some() { Verdict::Granted } else { Verdict::Refused };
                summary(MessageKind::ReadIndexResponse, 0, verdict)
            }
        }
    }

    /// Calls `put` with the name and value of each field, for display. The fields of Figures 2 and 13 have the paper's
    /// names.
    pub fn fields(&self, put: &mut Fields<'_>) {
        match self {
            Self::RequestVote(request) => {
                put("term", Value::Number(request.term.into()));
                put("lastLogTerm", Value::Number(request.last_log.term.into()));
                put("lastLogIndex", Value::Number(request.last_log.index));
                if request.phase == Phase::PreVote {
                    put("preVote", Value::Bool(true));
                }
                if request.is_transfer {
                    put("leadershipTransfer", Value::Bool(true));
                }
            }
            Self::RequestVoteResponse(response) => {
                put("term", Value::Number(response.term.into()));
                put("voteGranted", Value::Bool(response.vote_granted));
            }
            Self::AppendEntries(request) => {
                put("term", Value::Number(request.term.into()));
                put("prevLogTerm", Value::Number(request.prev_log.term.into()));
                put("prevLogIndex", Value::Number(request.prev_log.index));
                put("entries[]", Value::Records(request.entries.clone()));
                put("leaderCommit", Value::Number(request.leader_commit));
                put_round(request.round, put);
            }
            Self::AppendEntriesResponse(response) => {
                put("term", Value::Number(response.term.into()));
                put("success", Value::Bool(matches!(response.outcome, AppendOutcome::Matches { .. })));
                match response.outcome {
                    AppendOutcome::Matches { index } => put("matches up to", Value::Number(index)),
                    AppendOutcome::Refused { prev_log_index, hint } => {
                        put("of prevLogIndex", Value::Number(prev_log_index));
                        put("hint: term", Value::Number(hint.term.into()));
                        put("hint: index", Value::Number(hint.index));
                    }
                    AppendOutcome::Stale => {}
                }
                put_round(response.round, put);
            }
            Self::InstallSnapshot(InstallSnapshot { term, snapshot, chunk, chunks, round }) => {
                put("term", Value::Number((*term).into()));
                put("lastIncludedTerm", Value::Number(snapshot.last_included.term.into()));
                put("lastIncludedIndex", Value::Number(snapshot.last_included.index));
                put("offset", Value::Number((*chunk).into()));
                put("done", Value::Bool(chunk + 1 == *chunks));
                put("data[]", Value::Map(snapshot.map.clone()));
                put_round(*round, put);
            }
            Self::InstallSnapshotResponse(response) => {
                put("term", Value::Number(response.term.into()));
                put("lastIncludedIndex", Value::Number(response.last_included.index));
                put("of offset", Value::Number(response.chunk.into()));
                put("stored", Value::Number(response.stored.into()));
                put_round(response.round, put);
            }
            Self::TimeoutNow { term } => put("term", Value::Number((*term).into())),
            Self::Transfer { to } => put("to", Value::Node(*to)),
            Self::ReadIndex { .. } => {}
            Self::ReadIndexResponse { index, .. } => match index {
                Some(index) => put("readIndex", Value::Number(*index)),
                None => put("leads", Value::Bool(false)),
            },
        }
    }
}

/// Encodes the heartbeat round, unless it is 0.
fn encode_round(round: u32, out: &mut Encoder) {
    if round > 0 {
        out.u32(round);
    }
}

/// Lists the heartbeat round, unless it is 0.
fn put_round(round: u32, put: &mut Fields<'_>) {
    if round > 0 {
        put("round", Value::Number(round.into()));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_message_is_at_most_64_bytes() {
        assert!(size_of::<ClassicMessage>() <= 64, "{}", size_of::<ClassicMessage>());
    }
}
