//! Reads log exports that are JSON documents indented over many lines. The lines are buffered until the document is
//! complete, and its records then become one line each.

use super::envelope::{Unwrapped, unwrap_export};
use serde_json::Value;

/// A larger document is read line by line.
const BYTES_MAX: usize = 16_000_000;

#[derive(Default)]
pub(super) struct DocumentReader {
    lines: Vec<String>,
    buffered_bytes: usize,
    /// Whether the file has had a line outside a document. No further document is then looked for.
    is_line_by_line: bool,
}

/// Splits a complete document into lines. It is either the export of a search tool, or pretty-printed events of
/// Raftwerk's own JSON-lines format, which are recognised by their `node` field.
fn split_into_records(text: &str) -> Option<Unwrapped<'static>> {
    unwrap_export(text).or_else(|| {
        let events = match serde_json::from_str(text).ok()? {
            Value::Array(events) => events,
            event => vec![event],
        };
        let lines = events.iter().map(|event| event.is_object().then(|| event.to_string()));
        let has_node_field = events.iter().any(|event| event.get("node").is_some());
        lines.collect::<Option<_>>().filter(|_| has_node_field).map(Unwrapped::Batch)
    })
}

impl DocumentReader {
    /// Buffers a line of a document, and returns `None` for any other line. A document starts and ends with a bracket
    /// that is alone on its line and not indented.
    pub(super) fn read(&mut self, line: &str) -> Option<Unwrapped<'static>> {
        if self.lines.is_empty() && (self.is_line_by_line || !matches!(line.trim_end(), "[" | "{")) {
            self.is_line_by_line |= !line.trim().is_empty();
            return None;
        }
        self.lines.push(line.to_owned());
        self.buffered_bytes += line.len() + 1;
        let is_closing_line = matches!(line.trim_end(), "]" | "}");
        if let Some(records) = is_closing_line.then(|| split_into_records(&self.lines.concat())).flatten()
            && !matches!(records, Unwrapped::Invalid(_))
        {
            *self = Self::default();
            return Some(records);
        }
        // An array with one record per line needs no collecting.
        let has_record_per_line = self.lines.len() == 2 && line.trim_start().starts_with("{\"");
        Some(if is_closing_line || has_record_per_line || self.buffered_bytes > BYTES_MAX {
            self.flush_as_lines()
        } else {
            Unwrapped::Incomplete
        })
    }

    /// Gives up on reading the buffer as one document, and returns its lines, each unwrapped on its own.
    pub(super) fn flush_as_lines(&mut self) -> Unwrapped<'static> {
        self.is_line_by_line = true;
        let unwrap = |line: String| match unwrap_export(line.trim_start()) {
            Some(Unwrapped::Line(log_line)) => log_line.into_owned(),
            _ => line,
        };
        Unwrapped::Batch(std::mem::take(&mut self.lines).into_iter().map(unwrap).collect())
    }
}
