//! The state trace of etcd's Raft library (`state_trace.go`), which it writes when built for trace validation.

use super::statement;
use crate::line::{EventKind, Kind, Message};
use crate::parsed_line::ParsedLine;
use crate::timestamp::{self, Stamp};
use serde::Deserialize;

#[derive(Deserialize)]
struct Line {
    ts: Option<Time>,
    event: Event,
}

/// Seconds or a date, depending on how the program configures its logger.
#[derive(Deserialize)]
#[serde(untagged)]
enum Time {
    Seconds(f64),
    Date(String),
}

#[derive(Deserialize)]
struct Event {
    name: String,
    /// The node's ID.
    nid: String,
    state: State,
    role: String,
    /// The index of its last entry.
    log: u64,
    /// Two sets of voters: the current one, and the outgoing one during joint consensus.
    #[serde(default)]
    conf: Vec<Vec<String>>,
    msg: Option<Msg>,
}

#[derive(Deserialize)]
struct State {
    term: u32,
    vote: String,
    commit: u64,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Msg {
    r#type: String,
    term: u32,
    from: String,
    to: String,
    entries: u32,
    log_term: u32,
    index: u64,
    commit: u64,
    reject: bool,
}

/// Reads a line. Returns `Ok(None)` if the line is not part of an etcd state trace.
pub(super) fn read(text: &str) -> Result<Option<ParsedLine>, String> {
    if !text.contains("\"tag\":\"trace\"") {
        return Ok(None);
    }
    let text = &text[text.find('{').unwrap_or(0)..];
    let Line { ts, event } =
        serde_json::from_str(text).map_err(|error| format!("invalid etcd trace event: {error}"))?;
    let Event { name, nid, state, role, log, conf, msg } = event;
    let is_sent = name.starts_with("Send");
    let event_kind = match msg.and_then(convert_message) {
        _ if name == "InitState" => EventKind::Start,
        Some(message) if is_sent => EventKind::Send(message),
        Some(message) if name.starts_with("Receive") => EventKind::Receive(message),
        _ => EventKind::State,
    };
    // An empty list means that the voters are unknown. That applies during joint consensus, because a majority of one
    // set alone proves nothing.
    let voters = match conf.as_slice() {
        [voters, outgoing_voters] if outgoing_voters.is_empty() && !voters.is_empty() => Some(voters.clone()),
        _ => Some(Vec::new()),
    };
    Ok(Some(ParsedLine {
        time: ts.and_then(|ts| match ts {
            // A second has 1e6 microseconds.
            Time::Seconds(seconds) => Stamp::from_number(seconds, 1e6),
            Time::Date(date) => timestamp::find(&date),
        }),
        event_kind,
        role: statement::parse_role(&role),
        term: Some(state.term),
        // etcd sends its response before it records the vote, so the vote in a sending line may be stale.
        vote: (!is_sent).then(|| Some(state.vote).filter(|vote| vote != "0")),
        commit: Some(state.commit),
        last: Some(log),
        voters,
        node: nid,
        ..ParsedLine::default()
    }))
}

/// Converts a message. etcd prints every field, so only those that have a meaning for its type are kept.
fn convert_message(msg: Msg) -> Option<Message<String>> {
    let (kind, is_answer) = match msg.r#type.as_str() {
        "MsgVote" => (Kind::Vote, false),
        "MsgVoteResp" => (Kind::Vote, true),
        "MsgApp" => (Kind::Append, false),
        "MsgAppResp" => (Kind::Append, true),
        "MsgHeartbeat" => (Kind::Heartbeat, false),
        "MsgHeartbeatResp" => (Kind::Heartbeat, true),
        "MsgSnap" => (Kind::Snapshot, false),
        _ => return None,
    };
    // A stale leader receives a response with the new term and index 0, which is neither a success nor a rejection.
    let has_no_result = kind == Kind::Append && msg.index == 0 && !msg.reject;
    let names_entry = !is_answer && kind != Kind::Heartbeat;
    Some(Message {
        kind,
        is_answer,
        from: msg.from,
        to: msg.to,
        term: Some(msg.term),
        index: (names_entry || kind == Kind::Append).then_some(msg.index),
        log_term: names_entry.then_some(msg.log_term),
        entries: (kind == Kind::Append && !is_answer).then_some(msg.entries),
        terms: Vec::new(),
        commit: (!is_answer && kind != Kind::Vote).then_some(msg.commit),
        ok: (is_answer && !has_no_result).then_some(!msg.reject),
    })
}
