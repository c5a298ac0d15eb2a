//! Names the log entries, the values and the messages that the steps and the narration mention.

use super::wording::{self, language};
use crate::label;
use crate::milestone::LogEntry;
use crate::raft::{AnyKind, MessageSummary, Payload, Traffic, Verdict};
use crate::session::Session;
use crate::text::key_name;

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

/// The name of a write within a list, which marks a retry.
pub fn listed_name(write: &LogEntry) -> Option<String> {
    let text = write_text(write.entry.payload)?;
    Some(if write.is_retry { label!("rpc-retry", request = text) } else { text })
}

/// [Lists](list) the writes among some entries. `None` if there are none.
pub fn list_writes(entries: &[LogEntry]) -> Option<String> {
    let mut writes = entries.iter().filter(|entry| entry.is_write());
    match writes.clone().count() {
        ..=2 => list(&writes.filter_map(listed_name).collect::<Vec<_>>()),
        count => Some(label!("step-many-writes", count = count, last = listed_name(writes.next_back()?)?)),
    }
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
