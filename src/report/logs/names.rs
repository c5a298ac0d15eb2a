//! Chooses how a log's nodes are named on screen, and shortens their names where space is limited.

use crate::label;
use crate::raft::{Family, ReplicaId};
use crate::report::rpc::{ReplyOutcome, Sign};
use crate::report::wording::language;
use crate::text::{Sentence, Terminology, capital};
use crate::trace::{Format, Kind, Message, Trace, UNNAMED_SOURCE};

/// Enough for any IPv4 address with a port.
const HEADING_CHARS_MAX: usize = 21;
/// The number of characters that fit inside a node.
const LABEL_CHARS_MAX: usize = 4;

/// A node's name in full. Pasted lines may not say which server wrote them.
pub(crate) fn full_name(name: &str) -> String {
    if name == UNNAMED_SOURCE { label!("trace-this-server") } else { name.to_owned() }
}

/// The number of leading characters that a name shares with all others.
fn common_prefix_length(names: &[String], name: &str) -> usize {
    let prefix_length_with = |other_name: &String| {
        name.chars()
            .zip(other_name.chars())
            .take_while(|(character, other_character)| character == other_character)
            .count()
    };
    names.iter().filter(|other_name| *other_name != name).map(prefix_length_with).min().unwrap_or(0)
}

/// A name as the heading of a column or lifeline. A long name is shortened to the part that differs from the others.
pub(crate) fn heading(names: &[String], name: &str) -> String {
    let shorten = |name: &str| {
        let length = name.chars().count();
        // Centre the kept characters on the first one that differs, as far as the name's ends allow.
        let start = common_prefix_length(names, name)
            .saturating_sub(HEADING_CHARS_MAX / 2)
            .min(length.saturating_sub(HEADING_CHARS_MAX));
        let ellipsis = |is_cut| if is_cut { "…" } else { "" };
        let kept_text: String = name.chars().skip(start).take(HEADING_CHARS_MAX).collect();
        format!("{}{kept_text}{}", ellipsis(start > 0), ellipsis(start + HEADING_CHARS_MAX < length))
    };
    let short_name = shorten(name);
    // Keep the full name if two nodes would get the same heading.
    if short_name == name || names.iter().any(|other_name| other_name != name && shorten(other_name) == short_name) {
        full_name(name)
    } else {
        short_name
    }
}

/// The text inside a node in the cluster view, beside its name: `1` for `etcd-1.example.org:2380`.
pub(crate) fn label(names: &[String], name: &str) -> String {
    if names.iter().all(|name| name.chars().count() <= LABEL_CHARS_MAX) {
        return name.to_owned();
    }
    let distinguishing_chars =
        name.chars().skip(common_prefix_length(names, name)).take_while(|character| character.is_alphanumeric());
    let short_label: String = distinguishing_chars.take(LABEL_CHARS_MAX).collect();
    if short_label.is_empty() { name.chars().take(LABEL_CHARS_MAX).collect() } else { short_label }
}

pub fn trace_terminology(trace: &Trace) -> &'static Terminology {
    language().terminology_of(trace_family(trace))
}

pub fn trace_family(trace: &Trace) -> Family {
    if trace.format == Format::Kafka { Family::KRaft } else { Family::Classic }
}

/// A node's name in a sentence: `node 4` if the log only has a number.
pub fn node_name(trace: &Trace, id: ReplicaId) -> String {
    let name = &trace.names[id.index()];
    if name.parse::<u64>().is_ok() { format!("{} {name}", label!("details-node")) } else { full_name(name) }
}

fn names(trace: &Trace) -> Vec<String> {
    (0..).map(ReplicaId).take(trace.names.len()).map(|id| node_name(trace, id)).collect()
}

/// A sentence about a trace as plain text.
#[must_use]
pub fn plain(trace: &Trace, sentence: &Sentence) -> String {
    let text = sentence.plain(&names(trace));
    // A custom node name keeps its case.
    let starts_with_words = ["details-node", "trace-this-server"].iter().any(|&id| text.starts_with(&label!(id)));
    if starts_with_words { capital(&text) } else { text }
}

pub fn response_outcome(response: &Message) -> ReplyOutcome {
    match (response.ok, response.kind) {
        (None, _) => ReplyOutcome::new(Sign::Unknown, label!("rpc-unknown")),
        (Some(false), _) => ReplyOutcome::new(Sign::No, label!("rpc-rejected")),
        (Some(true), Kind::Vote | Kind::PreVote) => ReplyOutcome::new(Sign::Yes, label!("rpc-granted")),
        (Some(true), _) => ReplyOutcome::new(Sign::Yes, label!("rpc-success")),
    }
}
