//! The messages that Raft nodes exchange (Figures 2 and 13 of the paper), and their encoding and display.
//!
//! Indexes are those of the paper: the first entry has index 1, and 0 precedes it. A response repeats the values that
//! identify its request, such as prevLogIndex, so that a node does not have to remember the requests that it sent.

use super::snapshot::{LogPosition, Snapshot};
use crate::raft::digest::Encoder;
use crate::raft::ids::ReplicaId;
use crate::raft::log::{Entry, Payload, Records, encode_entry};
use crate::raft::probe::Probe;
use crate::raft::projection::{Fields, Traffic, Value};
use crate::raft::projection::{MessageSummary, Verdict};
use std::sync::Arc;

/// A request or response between the nodes of the paper's Raft.
#[derive(Clone, Debug)]
pub enum ClassicMessage {
    /// RequestVote (§5.2).
    RequestVote {
        /// The candidate's term. In a PreVote, the term that the sender would start.
        term: u32,
        /// lastLogTerm and lastLogIndex.
        last: LogPosition,
        /// Whether this is a PreVote (dissertation §9.6).
        pre_vote: bool,
        /// Whether the election is part of a leadership transfer (dissertation §4.2.3).
        transfer: bool,
    },
    /// The response to RequestVote or PreVote.
    Vote {
        /// The voter's term. In a granted pre-vote, the requested term.
        term: u32,
        /// The term of the request.
        asked: u32,
        /// voteGranted.
        granted: bool,
        /// Whether the request was a PreVote.
        pre_vote: bool,
    },
    /// AppendEntries (§5.3). Without entries, it is a heartbeat.
    AppendEntries {
        /// The leader's term.
        term: u32,
        /// prevLogTerm and prevLogIndex: the entry before the new ones.
        prev_term: u32,
        prev_index: u64,
        /// entries[]; `None` in a heartbeat.
        records: Option<Records>,
        /// leaderCommit.
        commit: u64,
        /// The *heartbeat round*: the number of the latest heartbeat that was sent to confirm leadership for reads
        /// (dissertation §6.4), or 0 before the first. The highest bit is not part of the number. It is set if the
        /// follower has already acknowledged `prev_index`, which lets the leader detect lost entries.
        /// [`Revision::Original`](super::Revision::Original) never sets it.
        round: u32,
    },
    /// The response to AppendEntries.
    Appended {
        /// The follower's term.
        term: u32,
        /// The number of entries in the request.
        count: u8,
        outcome: AppendOutcome,
        /// The `round` field of the request, unchanged.
        round: u32,
    },
    /// InstallSnapshot (§7), with one chunk. The data is not really split: each message points to the whole snapshot,
    /// and the chunk numbers simulate the progress of the transfer.
    InstallSnapshot {
        term: u32,
        /// The heartbeat round, as in AppendEntries.
        round: u32,
        snapshot: Arc<Snapshot>,
        /// The number of this chunk, from 0.
        chunk: u8,
        /// The total number of chunks.
        chunks: u8,
    },
    /// The response to InstallSnapshot while chunks are missing. Once the follower needs no further chunk, it responds
    /// with [`Self::Appended`] instead.
    Stored {
        term: u32,
        /// The `round` field of the request.
        round: u32,
        /// lastIncludedTerm and lastIncludedIndex.
        last: LogPosition,
        /// The chunk of the request.
        chunk: u8,
        /// The number of chunks that the follower has stored.
        stored: u8,
    },
    /// Tells the target of a leadership transfer to start an election immediately (dissertation §3.10).
    TimeoutNow { term: u32 },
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
    /// The response to ReadIndex.
    ReadIndexAnswer {
        ticket: u32,
        /// The index that the follower must apply before it serves the read; `None` if the responder is not the leader.
        index: Option<u64>,
    },
}

/// The two values that are packed into the `round` field of AppendEntries, which the response repeats.
///
/// A rejection can be late, or it can come from a follower that has lost entries. To tell these apart, the leader must
/// know whether the follower had acknowledged prevLogIndex when the request was sent. The leader does not remember its
/// requests, so this flag travels with the request and returns in the response.
///
/// The public message type cannot gain a field without breaking compatibility, so the flag is the highest bit of
/// `round`. Only `number` is displayed and hashed into digests.
#[derive(Clone, Copy)]
pub(super) struct Round {
    /// The heartbeat number that confirms leadership for reads.
    pub number: u32,
    /// Whether the follower had already acknowledged prevLogIndex. If so, a rejection proves that it has lost entries.
    pub is_acknowledged: bool,
}

impl Round {
    /// The bit that holds `is_acknowledged`. No simulation is long enough for `number` to reach it.
    const ACKNOWLEDGED: u32 = 1 << 31;
}

impl From<u32> for Round {
    fn from(field: u32) -> Self {
        Self { number: field & !Self::ACKNOWLEDGED, is_acknowledged: field & Self::ACKNOWLEDGED != 0 }
    }
}

impl From<Round> for u32 {
    fn from(round: Round) -> Self {
        if round.is_acknowledged { round.number | Round::ACKNOWLEDGED } else { round.number }
    }
}

fn encode_round(round: u32, out: &mut Encoder) {
    let Round { number, .. } = round.into();
    if number > 0 {
        out.u32(number);
    }
}

/// The result of AppendEntries.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AppendOutcome {
    /// Success: the follower's log matches the leader's up to `index`.
    Matches { index: u64 },
    /// The consistency check failed: the follower has no entry with prevLogTerm at prevLogIndex.
    Refused {
        /// prevLogIndex of the request.
        prev: u64,
        /// The term and index from which the leader chooses its next attempt. [`Backtracking`](super::Backtracking)
        /// describes which entry the follower returns under each setting.
        hint: LogPosition,
    },
    /// The request's term is stale, or the receiver is itself the leader of that term.
    Stale,
}

/// The type of a message, as it is displayed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageKind {
    /// RequestVote in the PreVote phase.
    PreVote,
    RequestVote,
    /// The response to RequestVote or PreVote.
    Vote,
    /// AppendEntries with entries.
    AppendEntries,
    /// AppendEntries without entries.
    Heartbeat,
    /// The response to AppendEntries.
    Appended,
    InstallSnapshot,
    /// The response to InstallSnapshot while chunks are missing.
    Stored,
    TimeoutNow,
    /// A request for a leadership transfer, which a follower forwards to the leader.
    Transfer,
    ReadIndex,
    /// The response to ReadIndex.
    ReadIndexAnswer,
    /// A client request or its response, which is not part of the Raft protocol.
    Client,
}

fn encode_position((term, index): LogPosition, out: &mut Encoder) {
    out.u32(term);
    out.u64(index);
}

impl MessageSummary<MessageKind> {
    /// The traffic category of the message.
    #[must_use]
    pub fn traffic(&self) -> Traffic {
        match self.kind {
            MessageKind::PreVote
            | MessageKind::RequestVote
            | MessageKind::Vote
            | MessageKind::TimeoutNow
            | MessageKind::Transfer => Traffic::Votes,
            MessageKind::Appended if self.entries == 0 && self.verdict == Verdict::ACKNOWLEDGED => Traffic::HEARTBEATS,
            MessageKind::AppendEntries | MessageKind::Appended | MessageKind::InstallSnapshot | MessageKind::Stored => {
                Traffic::Entries
            }
            MessageKind::Heartbeat => Traffic::HEARTBEATS,
            MessageKind::Client | MessageKind::ReadIndex | MessageKind::ReadIndexAnswer => Traffic::Clients,
        }
    }
}

impl ClassicMessage {
    /// Builds the hypothetical message that a [`Probe`] describes, which is unrelated to the probing of a follower's
    /// log. Returns `None` for Fetch, which only KRaft has.
    pub fn probe(probe: &Probe) -> Option<Self> {
        match *probe {
            Probe::Vote { epoch: term, last_epoch, last, is_pre_vote: pre_vote } => {
                Some(Self::RequestVote { term, last: (last_epoch, last), pre_vote, transfer: false })
            }
            Probe::Append { epoch: term, prev_epoch: prev_term, prev: prev_index, ref entries, commit } => {
                let entry = |&epoch: &u32| Entry { epoch, starts_batch: true, payload: Payload::NoOp };
                let records = Records::new(prev_index, entries.iter().map(entry));
                Some(Self::AppendEntries { term, prev_term, prev_index, records, commit, round: 0 })
            }
            Probe::Fetch { .. } => None,
        }
    }

    /// Encodes the message for a [digest](Encoder). Fields that older releases lacked
    /// are written only if they are set, so that stored digests stay valid.
    pub fn encode(&self, out: &mut Encoder) {
        match self {
            Self::RequestVote { term, last, pre_vote, transfer } => {
                out.u8(0);
                out.u32(*term);
                encode_position(*last, out);
                out.bool(*pre_vote);
                if *transfer {
                    out.u8(1);
                }
            }
            Self::Vote { term, asked, granted, pre_vote } => {
                out.u8(1);
                out.u32(*term);
                if !out.is_preview {
                    out.u32(*asked);
                }
                out.bool(*granted);
                out.bool(*pre_vote);
            }
            Self::AppendEntries { term, prev_term, prev_index, records, commit, round } => {
                out.u8(2);
                out.u32(*term);
                encode_position((*prev_term, *prev_index), out);
                out.u64(*commit);
                out.u64(records.as_ref().map_or(0, |records| records.entries().len() as u64));
                for &entry in records.iter().flat_map(Records::entries) {
                    encode_entry(entry, out);
                }
                encode_round(*round, out);
            }
            Self::Appended { term, count, outcome, round } => {
                out.u8(3);
                out.u32(*term);
                out.u8(*count);
                match *outcome {
                    AppendOutcome::Matches { index } => {
                        out.u8(0);
                        out.u64(index);
                    }
                    AppendOutcome::Refused { prev, hint } => {
                        out.u8(1);
                        out.u64(prev);
                        encode_position(hint, out);
                    }
                    AppendOutcome::Stale => out.u8(2),
                }
                encode_round(*round, out);
            }
            Self::InstallSnapshot { term, round, snapshot, chunk, chunks } => {
                out.u8(4);
                out.u32(*term);
                out.u32(*round);
                snapshot.encode(out);
                out.u8(*chunk);
                out.u8(*chunks);
            }
            Self::Stored { term, round, last, chunk, stored } => {
                out.u8(5);
                out.u32(*term);
                out.u32(*round);
                encode_position(*last, out);
                out.u8(*chunk);
                out.u8(*stored);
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
            Self::ReadIndexAnswer { ticket, index } => {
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
            Self::RequestVote { term, pre_vote: true, .. } => summary(MessageKind::PreVote, *term, Verdict::REQUEST),
            Self::RequestVote { term, .. } => summary(MessageKind::RequestVote, *term, Verdict::REQUEST),
            Self::Vote { term, granted, .. } => {
                summary(MessageKind::Vote, *term, if *granted { Verdict::Granted } else { Verdict::Refused })
            }
            Self::AppendEntries { term, records: None, .. } => summary(MessageKind::Heartbeat, *term, Verdict::REQUEST),
            Self::AppendEntries { term, records: Some(records), .. } => {
                let entries = u8::try_from(records.entries().len()).unwrap_or(u8::MAX);
                MessageSummary { entries, ..summary(MessageKind::AppendEntries, *term, Verdict::REQUEST) }
            }
            Self::Appended { term, count, outcome, .. } => {
                let verdict = match outcome {
                    AppendOutcome::Matches { .. } => Verdict::ACKNOWLEDGED,
                    AppendOutcome::Refused { .. } | AppendOutcome::Stale => Verdict::Refused,
                };
                MessageSummary { entries: *count, ..summary(MessageKind::Appended, *term, verdict) }
            }
            Self::InstallSnapshot { term, .. } => summary(MessageKind::InstallSnapshot, *term, Verdict::REQUEST),
            Self::Stored { term, .. } => summary(MessageKind::Stored, *term, Verdict::ACKNOWLEDGED),
            Self::TimeoutNow { term } => summary(MessageKind::TimeoutNow, *term, Verdict::REQUEST),
            Self::Transfer { .. } => summary(MessageKind::Transfer, 0, Verdict::REQUEST),
            Self::ReadIndex { .. } => summary(MessageKind::ReadIndex, 0, Verdict::REQUEST),
            Self::ReadIndexAnswer { index, .. } => {
                let verdict = if index.is_some() { Verdict::Granted } else { Verdict::Refused };
                summary(MessageKind::ReadIndexAnswer, 0, verdict)
            }
        }
    }

    /// Calls `put` with the name and value of each field, for display. The fields of Figures 2 and 13 have the paper's
    /// names.
    pub fn fields(&self, put: &mut Fields<'_>) {
        match self {
            Self::RequestVote { term, last: (last_term, last_index), pre_vote, transfer } => {
                put("term", Value::Number((*term).into()));
                put("lastLogTerm", Value::Number((*last_term).into()));
                put("lastLogIndex", Value::Number(*last_index));
                if *pre_vote {
                    put("preVote", Value::Yes(true));
                }
                if *transfer {
                    put("leadershipTransfer", Value::Yes(true));
                }
            }
            Self::Vote { term, granted, .. } => {
                put("term", Value::Number((*term).into()));
                put("voteGranted", Value::Yes(*granted));
            }
            Self::AppendEntries { term, prev_term, prev_index, records, commit, round } => {
                put("term", Value::Number((*term).into()));
                put("prevLogTerm", Value::Number((*prev_term).into()));
                put("prevLogIndex", Value::Number(*prev_index));
                put("entries[]", Value::Records(records.clone()));
                put("leaderCommit", Value::Number(*commit));
                put_round(*round, put);
            }
            Self::Appended { term, outcome, round, .. } => {
                put("term", Value::Number((*term).into()));
                put("success", Value::Yes(matches!(outcome, AppendOutcome::Matches { .. })));
                match *outcome {
                    AppendOutcome::Matches { index } => put("matches up to", Value::Number(index)),
                    AppendOutcome::Refused { prev, hint: (hint_term, hint_index) } => {
                        put("of prevLogIndex", Value::Number(prev));
                        put("hint: term", Value::Number(hint_term.into()));
                        put("hint: index", Value::Number(hint_index));
                    }
                    AppendOutcome::Stale => {}
                }
                put_round(*round, put);
            }
            Self::InstallSnapshot { term, round, snapshot, chunk, chunks } => {
                put("term", Value::Number((*term).into()));
                put("lastIncludedTerm", Value::Number(snapshot.last_included().term.into()));
                put("lastIncludedIndex", Value::Number(snapshot.last_included().index));
                put("offset", Value::Number((*chunk).into()));
                put("done", Value::Yes(chunk + 1 == *chunks));
                put("data[]", Value::Map(snapshot.map.clone()));
                put_round(*round, put);
            }
            Self::Stored { term, round, last: (_, last_index), chunk, stored } => {
                put("term", Value::Number((*term).into()));
                put("lastIncludedIndex", Value::Number(*last_index));
                put("of offset", Value::Number((*chunk).into()));
                put("stored", Value::Number((*stored).into()));
                put_round(*round, put);
            }
            Self::TimeoutNow { term } => put("term", Value::Number((*term).into())),
            Self::Transfer { to } => put("to", Value::Node(*to)),
            Self::ReadIndex { .. } => {}
            Self::ReadIndexAnswer { index, .. } => match index {
                Some(index) => put("readIndex", Value::Number(*index)),
                None => put("leads", Value::Yes(false)),
            },
        }
    }
}

/// Lists the heartbeat round, unless it is 0.
fn put_round(round: u32, put: &mut Fields<'_>) {
    let Round { number, .. } = round.into();
    if number > 0 {
        put("round", Value::Number(number.into()));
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
