//! Removes what log collectors add to a line: Docker, journald, kubectl, Compose and syslog.
//!
//! Readers search within a line, so a text prefix stays in place and only identifies the process. A JSON envelope
//! escapes the line, so it is rewritten as such a prefix.

use super::decode::clean;
use super::expression::Expression;
use serde_json::Value;
use std::borrow::Cow;

/// Rewrites a line of Docker's `json-file` driver or of `journalctl -o json` as `host | time message`.
pub(super) fn unwrap(line: &str) -> Cow<'_, str> {
    let is_envelope = line.starts_with("{\"log\":") || line.starts_with('{') && line.contains("\"MESSAGE\"");
    is_envelope.then(|| open_envelope(line)).flatten().map_or(line.into(), Cow::Owned)
}

fn open_envelope(line: &str) -> Option<String> {
    let envelope: Value = serde_json::from_str(line).ok()?;
    if envelope.get("node").is_some() {
        return None;
    }
    let message = match envelope.get("MESSAGE").or_else(|| envelope.get("log").filter(|log| log.is_string()))? {
        // journald exports a message with control characters as bytes.
        Value::Array(bytes) => {
            String::from_utf8(bytes.iter().filter_map(|byte| u8::try_from(byte.as_u64()?).ok()).collect()).ok()?
        }
        message => message.as_str()?.to_owned(),
    };
    let journal_time = || {
        let us = envelope["__REALTIME_TIMESTAMP"].as_str()?.parse().ok()?;
        Some(format!("{:.6}", jiff::Timestamp::from_microsecond(us).ok()?))
    };
    let time = envelope["time"].as_str().map(str::to_owned).or_else(journal_time).unwrap_or_default();
    let host = envelope["_HOSTNAME"].as_str().map(|host| format!("{host} | ")).unwrap_or_default();
    Some(format!("{host}{time} {}", clean(message.trim_end())))
}

/// The pod, container, host or file that the line's prefix names; empty if there is none.
pub(super) fn origin(line: &str) -> &str {
    static ORIGIN: Expression = Expression::new(
        r"(?x)^(?:
            \[pod/([^/\]]+)                                          # kubectl logs --prefix
          | ([A-Za-z][\w.-]*)\s+\|\s                                 # docker compose logs
          | ([\w./-]+\.log)[\w.-]*:                                  # grep
          | <\d+>1\s\S+\s(\S+)                                       # RFC 5424
          | (?:<\d+>)?[A-Z][a-z]{2}\s+\d+\s[\d:.]+\s([a-z\d]\S*)\s\S+:\s  # RFC 3164, journalctl
          | [\d-]+T\S+\s(\S+)\s[\w./-]+\[\d+\]:\s                    # rsyslog, journalctl -o short-iso
        )",
    );
    ORIGIN.group(line).unwrap_or_default()
}
