//! What servers say to each other (figure 2).
//!
//! Indexes are the paper's: the first entry has index 1, and 0 is before it. Answers carry what their request asked
//! about, so that nobody needs to remember requests.

use super::snapshot::{LogPosition, Snapshot};
use crate::raft::digest::Encoder;
use crate::raft::ids::ReplicaId;
use crate::raft::log::{Entry, Payload, Records, encode_entry};
use crate::raft::probe::Probe;
use crate::raft::projection::{Fields, Traffic, Value};
use crate::raft::projection::{MessageSummary, Verdict};
use std::sync::Arc;

#[derive(Clone, Debug)]
pub enum ClassicMessage {
    /// RequestVote (§5.2).
    RequestVote {
        /// The candidate's term; of a pre-vote the one to which it would raise.
        term: u32,
        /// Where its log ends.
        last: LogPosition,
        /// Whether it only asks whether it could win (dissertation §9.6).
        pre_vote: bool,
        /// Whether the leader told it to stand (dissertation §4.2.3).
        transfer: bool,
    },
    /// The answer to RequestVote.
    Vote {
        /// The voter's term; of a pre-vote that is granted the term that was asked for.
        term: u32,
        /// The term of the request that this answers.
        asked: u32,
        /// Whether it grants.
        granted: bool,
        /// Which kind of request this answers.
        pre_vote: bool,
    },
    /// AppendEntries (§5.3); without entries a heartbeat.
    AppendEntries {
        /// The leader's term.
        term: u32,
        /// prevLogTerm and prevLogIndex: the entry before the new ones.
        prev_term: u32,
        prev_index: u64,
        records: Option<Records>,
        /// The leader's commit index.
        commit: u64,
        /// The number of the latest heartbeat that has to prove something (dissertation §6.4); 0 before the first. From
        /// behaviour 3 on, the highest bit says that the follower has acknowledged `prev_index`.
        round: u32,
    },
    /// The answer to AppendEntries.
    Appended {
        /// The follower's term.
        term: u32,
        /// How many entries the request carried.
        count: u8,
        /// What came of it.
        outcome: AppendOutcome,
        /// The round of the request.
        round: u32,
    },
    /// InstallSnapshot (§7): a chunk of a snapshot. The snapshot itself is shared; the numbers say how much of it has come.
    InstallSnapshot {
        term: u32,
        round: u32,
        snapshot: Arc<Snapshot>,
        /// Which chunk, from 0.
        chunk: u8,
        /// How many there are.
        chunks: u8,
    },
    /// The answer to InstallSnapshot while chunks are missing; after the last one it is that to AppendEntries.
    Stored {
        term: u32,
        round: u32,
        /// The last entry that the snapshot stands for.
        last: LogPosition,
        /// Which chunk it answers.
        chunk: u8,
        /// How many chunks the follower has.
        stored: u8,
    },
    /// The leader hands over: the receiver stands at once (dissertation §3.10).
    TimeoutNow { term: u32 },
    /// Somebody wants the leader to hand over.
    Transfer {
        /// To whom; to the best placed without one.
        to: Option<ReplicaId>,
    },
    /// A server that is to answer a read asks the leader what is committed (dissertation §6.4).
    ReadIndex {
        /// By which it knows the answer.
        ticket: u32,
    },
    /// The answer to ReadIndex.
    ReadIndexAnswer {
        ticket: u32,
        /// Up to where the server must have applied its log; nothing if the asked one does not lead.
        index: Option<u64>,
    },
}

/// The content of the `round` field of AppendEntries, which the response repeats.
///
/// In the paper, a leader knows which request a response belongs to. Here `round` is the only field that returns
/// unchanged, and the released message type cannot gain another. Only `number` is displayed and part of digests.
#[derive(Clone, Copy)]
pub(super) struct Round {
    pub number: u32,
    /// Whether the follower had already acknowledged prevLogIndex. If so, a rejection proves that it has lost entries.
    pub is_acknowledged: bool,
}

impl Round {
    /// A run is too short for this many rounds.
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

/// What came of an AppendEntries.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AppendOutcome {
    /// Everything up to there agrees with the leader's log.
    Matches {
        /// The last index that is known to agree.
        index: u64,
    },
    /// The entry before the new ones is missing, or another.
    Refused {
        /// The index that was asked for.
        prev: u64,
        /// The term and index that the follower names instead, by the backtracking that is set.
        hint: LogPosition,
    },
    /// The sender's term is over, or it does not lead it.
    Stale,
}

/// Which message, for the catalogue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageKind {
    /// RequestVote that only asks.
    PreVote,
    /// RequestVote.
    RequestVote,
    /// The answer to either.
    Vote,
    /// AppendEntries with entries.
    AppendEntries,
    /// AppendEntries without.
    Heartbeat,
    /// The answer to either.
    Appended,
    /// InstallSnapshot.
    InstallSnapshot,
    /// The answer while chunks are missing.
    Stored,
    /// TimeoutNow.
    TimeoutNow,
    /// Somebody wants the leader to hand over.
    Transfer,
    /// ReadIndex.
    ReadIndex,
    /// The answer to it.
    ReadIndexAnswer,
    /// What clients of the cluster ask, and the answer: not a message of the protocol.
    Client,
}

fn place((term, index): LogPosition, out: &mut Encoder) {
    out.u32(term);
    out.u64(index);
}

impl MessageSummary<MessageKind> {
    /// Which part of the traffic it belongs to.
    #[must_use]
    pub fn traffic(&self) -> Traffic {
        match self.kind {
            MessageKind::PreVote
            | MessageKind::RequestVote
            | MessageKind::Vote
            | MessageKind::TimeoutNow
            | MessageKind::Transfer => Traffic::Votes,
            MessageKind::Appended if self.entries == 0 && self.verdict == Verdict::Plain => Traffic::Quiet,
            MessageKind::AppendEntries | MessageKind::Appended | MessageKind::InstallSnapshot | MessageKind::Stored => {
                Traffic::Entries
            }
            MessageKind::Heartbeat => Traffic::Quiet,
            MessageKind::Client | MessageKind::ReadIndex | MessageKind::ReadIndexAnswer => Traffic::Clients,
        }
    }
}

impl ClassicMessage {
    /// A message that nobody has sent; the paper has no fetch.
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

    /// Writes it for a digest. Links keep that: what came later is written only where it is there.
    pub fn encode(&self, out: &mut Encoder) {
        match self {
            Self::RequestVote { term, last, pre_vote, transfer } => {
                out.u8(0);
                out.u32(*term);
                place(*last, out);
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
                place((*prev_term, *prev_index), out);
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
                        place(hint, out);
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
                place(*last, out);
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

    /// What is drawn of it.
    #[must_use]
    pub fn summary(&self) -> MessageSummary<MessageKind> {
        let summary = |kind, epoch: u32, verdict| MessageSummary { kind, epoch, verdict, entries: 0 };
        match self {
            Self::RequestVote { term, pre_vote: true, .. } => summary(MessageKind::PreVote, *term, Verdict::Asks),
            Self::RequestVote { term, .. } => summary(MessageKind::RequestVote, *term, Verdict::Asks),
            Self::Vote { term, granted, .. } => {
                summary(MessageKind::Vote, *term, if *granted { Verdict::Granted } else { Verdict::Refused })
            }
            Self::AppendEntries { term, records: None, .. } => summary(MessageKind::Heartbeat, *term, Verdict::Asks),
            Self::AppendEntries { term, records: Some(records), .. } => {
                let entries = u8::try_from(records.entries().len()).unwrap_or(u8::MAX);
                MessageSummary { entries, ..summary(MessageKind::AppendEntries, *term, Verdict::Asks) }
            }
            Self::Appended { term, count, outcome, .. } => {
                let verdict = match outcome {
                    AppendOutcome::Matches { .. } => Verdict::Plain,
                    AppendOutcome::Refused { .. } | AppendOutcome::Stale => Verdict::Refused,
                };
                MessageSummary { entries: *count, ..summary(MessageKind::Appended, *term, verdict) }
            }
            Self::InstallSnapshot { term, .. } => summary(MessageKind::InstallSnapshot, *term, Verdict::Asks),
            Self::Stored { term, .. } => summary(MessageKind::Stored, *term, Verdict::Plain),
            Self::TimeoutNow { term } => summary(MessageKind::TimeoutNow, *term, Verdict::Asks),
            Self::Transfer { .. } => summary(MessageKind::Transfer, 0, Verdict::Asks),
            Self::ReadIndex { .. } => summary(MessageKind::ReadIndex, 0, Verdict::Asks),
            Self::ReadIndexAnswer { index, .. } => {
                let verdict = if index.is_some() { Verdict::Granted } else { Verdict::Refused };
                summary(MessageKind::ReadIndexAnswer, 0, verdict)
            }
        }
    }

    /// Its fields, by the paper's names; answers also carry what is beyond figure 2.
    pub fn fields(&self, put: &mut Fields<'_>) {
        match self {
            Self::RequestVote { term, last, pre_vote, transfer } => {
                put("term", Value::Number((*term).into()));
                put("lastLogTerm", Value::Number(last.0.into()));
                put("lastLogIndex", Value::Number(last.1));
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
                    AppendOutcome::Refused { prev, hint } => {
                        put("of prevLogIndex", Value::Number(prev));
                        put("hint: term", Value::Number(hint.0.into()));
                        put("hint: index", Value::Number(hint.1));
                    }
                    AppendOutcome::Stale => {}
                }
                put_round(*round, put);
            }
            Self::InstallSnapshot { term, round, snapshot, chunk, chunks } => {
                put("term", Value::Number((*term).into()));
                put("lastIncludedTerm", Value::Number(snapshot.last.0.into()));
                put("lastIncludedIndex", Value::Number(snapshot.last.1));
                put("offset", Value::Number((*chunk).into()));
                put("done", Value::Yes(chunk + 1 == *chunks));
                put("data[]", Value::Map(snapshot.map.clone()));
                put_round(*round, put);
            }
            Self::Stored { term, round, last, chunk, stored } => {
                put("term", Value::Number((*term).into()));
                put("lastIncludedIndex", Value::Number(last.1));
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

/// The round of a heartbeat, where there are any.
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
