//! Describes the log lines that prove a violation. The page draws each as an arrow in a small sequence diagram, and
//! `raftwerk trace` prints it as text, with fields such as `term=3 prevLogIndex=7`.

use super::names::{plain, response_outcome, trace_terminology};
use crate::label;
use crate::raft::ReplicaId;
use crate::report::wording::language;
use crate::text::log_event::{self, rpc_name};
use crate::trace::{Calls, Event, EventKind, FaultKind, Format, Kind, Message, ReportedState, Trace, Violation};

/// Of a longer list of entries, only the terms of this many at its end are shown.
const TERMS_MAX: usize = 8;

/// One line of the evidence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ProofStep {
    pub event_index: usize,
    /// The sender and the receiver of a message, or else the event's node twice.
    pub endpoints: [ReplicaId; 2],
    pub is_response: bool,
    /// The message's name and outcome, or else `sentence`.
    pub title: String,
    pub sentence: String,
    /// The message's fields or the node's variables, under the names of Figure 2.
    pub fields: String,
}

/// The terms of some entries as `[1,1,2]`, starting with `…` if earlier ones are left out.
fn format_terms(terms: &[u32]) -> String {
    let (omitted_terms, shown_terms) = terms.split_at(terms.len().saturating_sub(TERMS_MAX));
    let shown_terms = shown_terms.iter().map(u32::to_string);
    format!(
        "[{}]",
        omitted_terms.first().map(|_| "…".to_owned()).into_iter().chain(shown_terms).collect::<Vec<_>>().join(",")
    )
}

fn format_field(name: &str, value: Option<impl ToString>) -> Option<String> {
    Some(format!("{name}={}", value?.to_string()))
}

/// A message's fields as `name=value`, with `None` for those that the log lacks. For a response, `request` is the
/// request that it answers.
fn message_fields(term_name: &str, message: &Message, request: Option<&Message>) -> Vec<Option<String>> {
    // The term in a response may be unset, or the one from before the handler adopted the request's.
    let term_field =
        format_field(term_name, message.term.filter(|&term| term > 0).max(request.and_then(|request| request.term)));
    let [index_name, log_term_name] = match message.kind {
        Kind::Vote | Kind::PreVote => ["lastLogIndex", "lastLogTerm"],
        Kind::Append | Kind::Heartbeat => ["prevLogIndex", "prevLogTerm"],
        Kind::Snapshot => ["lastIncludedIndex", "lastIncludedTerm"],
    };
    if message.is_answer && message.kind == Kind::Append {
        // If a successful response names no index, it acknowledges everything up to the request's last entry.
        let last_sent_index = request.and_then(|request| Some(request.index? + u64::from(request.entries?)));
        let match_index = message.index.or(last_sent_index).filter(|_| message.ok == Some(true));
        return vec![term_field, match_index.map(|index| label!("trace-field-matched", index = index))];
    }
    let entries_field = message.entries.map(|count| match message.terms.len() {
        0 if count > 0 => label!("trace-field-entries", count = count),
        _ => format!("entries={}", format_terms(&message.terms)),
    });
    vec![
        term_field,
        format_field(index_name, message.index),
        format_field(log_term_name, message.log_term),
        entries_field,
        format_field("leaderCommit", message.commit),
    ]
}

fn state_fields(term_name: &str, state: &ReportedState) -> Vec<Option<String>> {
    let log_field = format_field("log", state.log.as_deref().map(format_terms));
    vec![
        format_field(term_name, state.term),
        format_field("lastLogIndex", state.last),
        log_field,
        format_field("commitIndex", state.commit),
    ]
}

fn title(message: &Message) -> String {
    match message.kind {
        kind if message.is_answer => {
            label!("rpc-reply", rpc = rpc_name(kind), outcome = response_outcome(message).to_string())
        }
        Kind::Append if message.entries == Some(0) => label!("trace-field-heartbeat"),
        kind => rpc_name(kind).to_owned(),
    }
}

/// One step for each line of the evidence.
pub fn proof_steps(trace: &Trace, calls: &Calls, violation: &Violation) -> Vec<ProofStep> {
    let shows_votes = matches!(violation.fault.wrong, FaultKind::VotedTwice { .. } | FaultKind::ForgotVote { .. });
    violation.evidence.iter().map(|&event_index| ProofStep::new(trace, calls, event_index, shows_votes)).collect()
}

impl ProofStep {
    /// Describes an event. `shows_vote` adds `votedFor`, which matters only for violations about votes.
    pub(super) fn new(trace: &Trace, calls: &Calls, event_index: usize, shows_vote: bool) -> Self {
        let line @ Event { node, what: event_kind, now: state, .. } = &trace.events[event_index];
        let mut sentence = plain(trace, &log_event::describe(language(), trace_terminology(trace).epoch, line));
        if let EventKind::Receive(response @ Message { is_answer: true, .. }) = event_kind {
            sentence = format!("{sentence} {}", response_outcome(response));
        }
        let term_name = if trace.format == Format::Kafka { "epoch" } else { "term" };
        let (endpoints, is_response, title, mut fields) = match event_kind {
            EventKind::Send(message) | EventKind::Receive(message) if message.from != message.to => {
                let request = calls.request(&trace.events, event_index).map(|(_, request)| request);
                let fields = message_fields(term_name, message, request);
                ([message.from, message.to], message.is_answer, title(message), fields)
            }
            _ => ([*node; 2], false, sentence.clone(), state_fields(term_name, state)),
        };
        fields.push(format_field(
            "votedFor",
            state.vote.flatten().filter(|_| shows_vote).map(|id| &trace.names[id.index()]),
        ));
        fields.push(calls.is_cut(event_index).then(|| label!("trace-field-disconnected")));
        let fields = fields.into_iter().flatten().collect::<Vec<_>>().join(" ");
        Self { event_index, endpoints, is_response, title, sentence, fields }
    }

    /// The step as text.
    pub fn to_text(&self) -> String {
        format!("{} {}", self.sentence, self.fields).trim_end().to_owned()
    }
}
