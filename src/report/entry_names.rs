//! Names the log entries, the values and the messages that the steps and the narration mention.

use super::wording::{self, language};
use crate::milestone::LogEntry;
use crate::raft::{AnyKind, MessageSummary, Payload, Traffic, Verdict};
use crate::session::Session;
use crate::text::{Sentence, capital, key_name};
use crate::{label, tr};

/// `x = 3` or `x + 1`; `None` for an entry that is not a write.
pub fn write_text(payload: Payload) -> Option<String> {
    matches!(payload, Payload::Set { .. } | Payload::Add { .. }).then(|| language().payload(payload).plain(&[]))
}

/// A noun phrase for any entry, such as "a no-op entry".
pub fn control_entry_name(payload: Payload) -> String {
    label!(match payload {
        Payload::Set { .. } | Payload::Add { .. } => return write_text(payload).unwrap_or_default(),
        Payload::NoOp => "entry-no-op",
        Payload::LeaderChange { .. } => "entry-leader-change",
        Payload::Upgraded => "entry-upgrade",
        Payload::Voters { .. } => "entry-voters",
        Payload::Members { .. } => "entry-configuration",
        Payload::Register => "entry-session",
        Payload::Read { .. } => "entry-read",
    })
}

/// Names one or two writes, and counts more.
pub fn list(writes: &[String]) -> Option<String> {
    Some(match writes {
        [] => return None,
        [write] => write.clone(),
        [first, last] => label!("step-two-writes", first = first.as_str(), last = last.as_str()),
        [.., last] => label!("step-many-writes", count = writes.len(), last = last.as_str()),
    })
}

/// The name of an entry whose [value is invented](Session::has_invented_value), such as "entry 8 of term 3".
pub fn initial_entry_name(session: &Session, offset: u64, term: u32) -> Option<Sentence> {
    let phrases = wording::phrases(session);
    let name = || tr!("cause-entry-of", entry = phrases.entry(offset), term = phrases.term(term));
    session.has_invented_value(offset, term).then(name)
}

fn is_initial(session: &Session, write: &LogEntry) -> bool {
    session.has_invented_value(write.offset, write.entry.epoch)
}

/// The name of a write within a list, which marks a retry.
fn listed_name(session: &Session, write: &LogEntry) -> Option<String> {
    if let Some(name) = initial_entry_name(session, write.offset, write.entry.epoch) {
        return Some(name.plain(&[]));
    }
    let text = write_text(write.entry.payload)?;
    Some(if write.is_retry { label!("rpc-retry", request = text) } else { text })
}

/// Names several adjacent entries of the initial logs by their indexes and terms. `None` for any other entries.
fn initial_range_name(session: &Session, entries: &[LogEntry]) -> Option<String> {
    let [first, .., last] = entries else { return None };
    let are_adjacent = entries.array_windows().all(|[entry, next]| next.offset == entry.offset + 1);
    if !are_adjacent || !entries.iter().all(|entry| is_initial(session, entry)) {
        return None;
    }
    let (phrases, terminology) = (wording::phrases(session), wording::words(session));
    let [first_number, last_number] = [first, last].map(|entry| terminology.number(entry.offset));
    let range_id = if entries.len() == 2 { "entries-two" } else { "entries-range" };
    let range = label!(range_id, entries_word = terminology.entries, first = first_number, last = last_number);
    let term = phrases.term(last.entry.epoch);
    Some(if first.entry.epoch == last.entry.epoch {
        label!("cause-entry-of", entry = range, term = term)
    } else {
        label!("entries-up-to-term", entries = range, term = term)
    })
}

/// [Lists](list) the writes among some entries. `None` if there are none.
pub fn list_writes(session: &Session, entries: &[LogEntry]) -> Option<String> {
    if let Some(name) = initial_range_name(session, entries) {
        return Some(name);
    }
    let mut writes = entries.iter().filter(|entry| entry.is_write());
    let count = writes.clone().count();
    if count <= 2 {
        return list(&writes.filter_map(|write| listed_name(session, write)).collect::<Vec<_>>());
    }
    let has_initial_entry = writes.clone().any(|write| is_initial(session, write));
    let last = listed_name(session, writes.next_back()?)?;
    Some(if has_initial_entry {
        label!("step-many-entries", count = count, entries_word = wording::words(session).entries, last = last)
    } else {
        label!("step-many-writes", count = count, last = last)
    })
}

/// The same list at the start of a sentence, where a key such as x stays in lower case.
pub fn list_writes_as_subject(session: &Session, entries: &[LogEntry]) -> Option<String> {
    let text = list_writes(session, entries)?;
    let first_write = entries.iter().find(|entry| entry.is_write())?;
    Some(if is_initial(session, first_write) { capital(&text) } else { text })
}

/// A name such as "heartbeat" or "Fetch response".
pub fn message_name(session: &Session, message: MessageSummary<AnyKind>) -> String {
    let is_heartbeat = message.traffic() == Traffic::Heartbeats && !wording::words(session).pulls;
    let name = match message.kind.rpc() {
        _ if is_heartbeat => label!("step-heartbeat"),
        Some(rpc) => rpc.name().to_owned(),
        None => return label!("inspector-response"),
    };
    if message.verdict == Verdict::Request { name } else { label!("step-response", rpc = name) }
}

/// The result of a read, such as `x = 3`.
pub fn read_result(key: u16, value: Option<u64>) -> String {
    value.map_or_else(|| label!("read-no-value", key = key_name(key)), |value| language().write(key, value))
}
