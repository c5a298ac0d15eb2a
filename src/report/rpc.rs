//! How a message is named on arrows, in lists and in the sequence diagram.

use super::wording::{self, language};
use crate::label;
use crate::raft::{AnyKind, MessageSummary, Records, ReplicaId, Rpc, Traffic, Value, Verdict};
use crate::session::Session;
use crate::sim::{ClientOperation, NetworkMessage, ReplyStatus, TraceEvent, TraceEventKind, client_id};
use std::collections::BTreeMap;
use std::fmt;

/// How many of a client's requests can still have a response in flight.
const RECENT_REQUESTS: usize = 8;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sign {
    Yes,
    No,
    Unknown,
}

/// What a reply says. It is displayed as `✓ granted` or `✓ [3–4]`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReplyOutcome {
    pub sign: Sign,
    pub words: String,
    /// Whether the words are the range of the entries that it carries.
    pub is_range: bool,
}

impl ReplyOutcome {
    pub const fn new(sign: Sign, words: String) -> Self {
        Self { sign, words, is_range: false }
    }
}

impl fmt::Display for ReplyOutcome {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let sign = match self.sign {
            Sign::Yes => '✓',
            Sign::No => '✗',
            Sign::Unknown => '?',
        };
        write!(formatter, "{sign} {}", self.words)
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MessageName {
    /// The RPC of the request, or of the request that a reply answers. `None` for a client's message.
    pub rpc: Option<Rpc>,
    /// The name of the RPC, or of a client's request.
    pub name: String,
    /// The name with the term and the range of entries, if the message has them: `AppendEntries t2 [3–4]`.
    pub title: String,
    /// Whether the title has the term.
    pub has_term: bool,
    /// `None` for a request.
    pub outcome: Option<ReplyOutcome>,
}

impl MessageName {
    /// `RequestVote t2`, or `RequestVote t2 reply: ✓ granted`.
    #[must_use]
    pub fn line(&self) -> String {
        match &self.outcome {
            Some(outcome) => label!("rpc-reply", rpc = self.title.as_str(), outcome = outcome.to_string()),
            None => self.title.clone(),
        }
    }
}

/// Names the messages of a run.
pub(crate) struct MessageNamer {
    /// `t` for a term, or `e` for an epoch.
    term_prefix: char,
    /// The replies to PreVote and InstallSnapshot, which share their format with replies to other RPCs.
    reply_rpcs: BTreeMap<MessageId, Rpc>,
    /// The number of the first entry of a log: 1 in Raft, and 0 in KRaft.
    first_entry_number: u64,
    /// The key of each client's read or increment, by client and request number.
    request_keys: BTreeMap<(ReplicaId, u32), u16>,
    /// Whether nodes go by their numbers. Only then does a redirect name the leader, since a custom name is too long.
    has_numbered_nodes: bool,
}

/// The entries that a message carries.
pub(crate) fn carried_entries(network_message: &NetworkMessage, from: ReplicaId) -> Option<Records> {
    let NetworkMessage::Peer(message) = network_message else { return None };
    let mut carried_records = None;
    message.fields(from, &mut |_, value| {
        if let Value::Records(records) = value {
            carried_records = records;
        }
    });
    carried_records
}

/// The offset of the entry that an AppendEntries or a Fetch asks its receiver to compare.
pub(crate) fn checked_offset(network_message: &NetworkMessage, from: ReplicaId) -> Option<u64> {
    let NetworkMessage::Peer(message) = network_message else { return None };
    let mut end_offset = None;
    message.fields(from, &mut |name, value| match (name, value) {
        ("prevLogIndex", Value::Number(index)) => end_offset = Some(index),
        ("fetchOffset", Value::Signed(offset)) => end_offset = u64::try_from(offset).ok(),
        _ => {}
    });
    end_offset?.checked_sub(1)
}

/// How many steps are searched for the request of a reply that was delayed because its sender was busy.
const REQUEST_SEARCH_STEPS: usize = 600;

/// The RPC of the request that `event` shows on a link, if `reply` can answer it. A vote goes by the voter's own note,
/// because the request that was delivered last may still be in the queue.
fn answered_request(event: &TraceEvent, link: (ReplicaId, ReplicaId), reply: &MessageSummary<AnyKind>) -> Option<Rpc> {
    let is_vote = |summary: &MessageSummary<AnyKind>| summary.traffic() == Traffic::Votes;
    let (from, rpc) = match event.kind {
        TraceEventKind::Note(note) if is_vote(reply) && note.ballot().is_some() => {
            let (candidate, _) = note.vote()?;
            (candidate, if note.is_pre_vote() { Some(Rpc::PreVote) } else { reply.kind.rpc() })
        }
        TraceEventKind::Delivered { from, summary, .. }
            if summary.verdict == Verdict::Request && !is_vote(&summary) && !is_vote(reply) =>
        {
            (from, summary.kind.rpc())
        }
        _ => return None,
    };
    rpc.filter(|_| (from, event.replica) == link)
}

impl MessageNamer {
    /// Prepares to name the messages that were sent at or after a time. It scans the traces for the request of each
    /// reply.
    pub(crate) fn since(session: &Session, since_us: u64) -> Self {
        let mut reply_rpcs = BTreeMap::new();
        let traces = session.traces().rev();
        for (step, trace) in traces.take_while(|(_, trace)| trace.first().is_none_or(|event| event.at_us >= since_us)) {
            for (index, event) in trace.iter().enumerate() {
                if let TraceEventKind::Sent { to, number, summary, .. } = event.kind
                    && summary.verdict != Verdict::Request
                    && matches!(summary.kind.rpc(), Some(Rpc::Vote | Rpc::RequestVote | Rpc::AppendEntries))
                {
                    let earlier_steps = session.traces().rev().skip_while(|&(earlier, _)| earlier >= step);
                    let earlier_events =
                        earlier_steps.take(REQUEST_SEARCH_STEPS).flat_map(|(_, trace)| trace.iter().rev());
                    let rpc = (trace[..index].iter().rev().chain(earlier_events))
                        .find_map(|earlier| answered_request(earlier, (to, event.replica), &summary))
                        .filter(|rpc| matches!(rpc, Rpc::PreVote | Rpc::InstallSnapshot));
                    reply_rpcs.extend(rpc.map(|rpc| ((event.replica, to, number), rpc)));
                }
            }
        }
        let mut request_keys = BTreeMap::new();
        for (client, state) in (0..).map(client_id).zip(session.sim().clients()) {
            let recent_requests = state.requests().rev().take(RECENT_REQUESTS);
            let reads_and_increments = recent_requests
                .filter(|request| matches!(request.operation, ClientOperation::Read | ClientOperation::Add { .. }));
            request_keys.extend(reads_and_increments.map(|request| ((client, request.number), request.key)));
        }
        Self { reply_rpcs, request_keys, ..Self::without_history(session) }
    }

    /// A namer that does not look up requests. It cannot tell the reply to a PreVote from that to a RequestVote.
    pub(crate) fn without_history(session: &Session) -> Self {
        let terminology = wording::words(session);
        Self {
            term_prefix: wording::term_prefix(terminology),
            reply_rpcs: BTreeMap::new(),
            first_entry_number: terminology.first,
            request_keys: BTreeMap::new(),
            has_numbered_nodes: session.names().is_empty(),
        }
    }

    /// For the messages that are in flight or were just lost.
    pub(crate) fn in_flight(session: &Session) -> Self {
        let send_times_us = session.sim().flights().map(|(_, flight)| flight.sent_us);
        Self::since(session, send_times_us.chain(session.lost().iter().map(|lost| lost.sent.at_us)).min().unwrap_or(0))
    }

    /// Names a message of which only the summary is known.
    pub(crate) fn name_summary(&self, id: MessageId, summary: &MessageSummary<AnyKind>) -> MessageName {
        let rpc = self.reply_rpcs.get(&id).copied().or(summary.kind.rpc());
        let name = rpc.map_or_else(|| label!("rpc-client"), |rpc| rpc.name().to_owned());
        let title = if summary.kind.has_term() {
            format!("{name} {}{}", self.term_prefix, summary.epoch)
        } else {
            name.clone()
        };
        let outcome = match summary.verdict {
            Verdict::Request => None,
            Verdict::Refused => Some(ReplyOutcome::new(Sign::No, label!("rpc-rejected"))),
            Verdict::Granted if summary.traffic() == Traffic::Votes => {
                Some(ReplyOutcome::new(Sign::Yes, label!("rpc-granted")))
            }
            Verdict::Granted | Verdict::Acknowledged => Some(ReplyOutcome::new(Sign::Yes, label!("rpc-success"))),
        };
        MessageName { rpc, name, title, has_term: summary.kind.has_term(), outcome }
    }

    /// Names a message by its content, which adds its entries, Kafka's error code, and a client's command or result.
    pub(crate) fn name_message(&self, id: MessageId, network_message: &NetworkMessage) -> MessageName {
        let (from, to, _) = id;
        let mut message_name = self.name_summary(id, &network_message.summary());
        match network_message {
            NetworkMessage::Peer(message) if network_message.summary().verdict == Verdict::Refused => {
                message.fields(from, &mut |name, value| match (name, value) {
                    ("errorCode", Value::Word(code)) if code != "NONE" => {
                        message_name.outcome = Some(ReplyOutcome::new(Sign::No, code.to_owned()));
                    }
                    ("divergingEpoch", Value::EpochEnd(end)) => {
                        message_name.outcome = Some(ReplyOutcome::new(
                            Sign::No,
                            label!("rpc-diverging", epoch = end.epoch, end = end.end_offset),
                        ));
                    }
                    ("snapshotId", _) => message_name.outcome = Some(ReplyOutcome::new(Sign::No, name.to_owned())),
                    _ => {}
                });
            }
            NetworkMessage::Peer(_) => {
                if let Some(records) = carried_entries(network_message, from) {
                    let first_index = records.base() + self.first_entry_number;
                    let last_index = first_index + records.entries().len() as u64 - 1;
                    let range = if first_index == last_index {
                        format!("[{first_index}]")
                    } else {
                        format!("[{first_index}–{last_index}]")
                    };
                    match &mut message_name.outcome {
                        Some(outcome) => *outcome = ReplyOutcome { sign: Sign::Yes, words: range, is_range: true },
                        None => message_name.title = format!("{} {range}", message_name.title),
                    }
                }
            }
            NetworkMessage::Request(request) => {
                message_name.title = request_name(request.operation, request.key, request.value);
                if request.attempt > 0 {
                    message_name.title = label!("rpc-retry", request = message_name.title.as_str());
                }
                message_name.name.clone_from(&message_name.title);
            }
            NetworkMessage::Reply(reply) => match reply.status {
                ReplyStatus::Committed { .. } => {
                    message_name.outcome = Some(ReplyOutcome::new(Sign::Yes, label!("rpc-committed")));
                }
                ReplyStatus::Declined { leader: Some(leader) } if self.has_numbered_nodes => {
                    message_name.outcome =
                        Some(ReplyOutcome::new(Sign::No, label!("rpc-redirect", node = leader.0 + 1)));
                }
                ReplyStatus::Declined { .. } => {
                    message_name.outcome = Some(ReplyOutcome::new(Sign::No, label!("rpc-not-leader")));
                }
                ReplyStatus::Answered { value, .. } if let Some(&key) = self.request_keys.get(&(to, reply.number)) => {
                    let result = value.map_or_else(|| label!("rpc-no-value"), |value| language().write(key, value));
                    message_name.outcome = Some(ReplyOutcome::new(Sign::Yes, result));
                }
                ReplyStatus::OutcomeUnknown => {
                    message_name.outcome = Some(ReplyOutcome::new(Sign::Unknown, label!("rpc-unknown")));
                }
                _ => {}
            },
        }
        message_name
    }
}

/// The name of a client's request.
pub(crate) fn request_name(operation: ClientOperation, key: u16, value: u64) -> String {
    match operation {
        ClientOperation::Set => language().write(key, value),
        ClientOperation::Add { .. } => label!("rpc-increment"),
        ClientOperation::Read => label!("rpc-read"),
        ClientOperation::Register => "RegisterClient".to_owned(),
    }
}

/// The accessible name of a message.
pub(crate) fn accessible_name(session: &Session, message_name: &MessageName, from: ReplicaId, to: ReplicaId) -> String {
    let (from, to) = (language().who(from), language().who(to));
    wording::plain(session, &crate::tr!("rpc-from-to", rpc = message_name.line(), from = from, to = to))
}

/// Identifies a message by its sender, its receiver and its sequence number on that link.
pub type MessageId = (ReplicaId, ReplicaId, u32);
