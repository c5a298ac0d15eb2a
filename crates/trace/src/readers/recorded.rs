//! Parses the lines that the [recorder](crate#terms) prints for the RPCs of the MIT Raft lab. A long test has a
//! million of them, so they are decoded directly into their fields. Any other line, however similar, is left to the
//! tolerant reader in `json`.

use crate::calls::CallTag;
use crate::lazy_regex::LazyRegex;
use crate::line::{self, EventKind, Kind};
use crate::parsed_line::ParsedLine;
use crate::timestamp::Stamp;
use crate::wire;
use serde::Deserialize;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Line<'a> {
    time: f64,
    node: u64,
    group: Option<&'a str>,
    event: wire::Event,
    message: Message,
    /// Whether the request is sent on a disabled network link.
    #[serde(default)]
    cut: bool,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Message {
    id: u64,
    #[serde(rename = "type")]
    kind: wire::Kind,
    from: Option<u64>,
    to: Option<u64>,
    term: Option<u32>,
    index: Option<u64>,
    log_term: Option<u32>,
    entries: Option<Vec<u32>>,
    commit: Option<u64>,
    ok: Option<bool>,
}

/// Whether a line begins as the recorder's do: `{"time":0.1234,"node":1,…`, with exactly four decimals. Any program can
/// print that, so it only tells the two apart [within a recording](crate::recording).
pub(crate) fn has_recorder_layout(text: &str) -> bool {
    static LAYOUT: LazyRegex = LazyRegex::new(r#"\{"time":\d+\.\d{4},"node":\d"#);
    LAYOUT.is_match(text)
}

/// Whether a line that could not be parsed looks like a piece of a recorder line, so that an event may be lost.
pub(crate) fn is_fragment(text: &str) -> bool {
    static FRAGMENT: LazyRegex =
        LazyRegex::new(r#""message":\{"|"event":"(?:start|stop)"|"(?:id|to|from)":\d+,"(?:to|from|term)":\d"#);
    has_recorder_layout(text) || FRAGMENT.is_match(text)
}

/// The Raft group and the content of a line; `None` unless it is a message in exactly the recorder's format.
pub(super) fn read(text: &str) -> Option<(String, ParsedLine)> {
    // A cheap test that spares most other lines the parser. The last field is `message`, `cut` or a string.
    let may_be_recorded =
        text.starts_with("{\"time\":") && ["}}", "true}", "\"}"].iter().any(|suffix| text.ends_with(suffix));
    if !may_be_recorded {
        return None;
    }
    let Line { time, node, group, event, message, cut } = serde_json::from_str(text).ok()?;
    let Message { id, kind, from, to, term, index, log_term, entries, commit, ok } = message;
    let (kind, is_answer) = match kind {
        wire::Kind::PreVote => (Kind::PreVote, false),
        wire::Kind::PreVoteAnswer => (Kind::PreVote, true),
        wire::Kind::Vote => (Kind::Vote, false),
        wire::Kind::VoteAnswer => (Kind::Vote, true),
        wire::Kind::Append => (Kind::Append, false),
        wire::Kind::AppendAnswer => (Kind::Append, true),
        wire::Kind::Snapshot => (Kind::Snapshot, false),
        wire::Kind::SnapshotAnswer => (Kind::Snapshot, true),
    };
    let message = |from: u64, to: u64| line::Message {
        kind,
        is_answer,
        from: from.to_string(),
        to: to.to_string(),
        term,
        index,
        log_term,
        entries: entries.as_ref().and_then(|terms| terms.len().try_into().ok()),
        terms: entries.unwrap_or_default(),
        commit,
        ok,
    };
    let event_kind = match event {
        wire::Event::Send => EventKind::Send(message(node, to?)),
        wire::Event::Receive => EventKind::Receive(message(from?, node)),
        _ => return None,
    };
    // The time is in seconds, a unit of 1e6 microseconds.
    let (time, call) = (Some(Stamp::from_number(time, 1e6)?), Some(CallTag::new(id, cut)));
    let parsed_line = ParsedLine { node: node.to_string(), time, event_kind, call, ..ParsedLine::default() };
    Some((group.map(|group| format!("group {}", group.trim())).unwrap_or_default(), parsed_line))
}
