//! Restores the output of a test from the records of `go test -json`.

use super::envelope::Unwrapped;
use crate::decode::strip_escapes;
use crate::error::Limit;
use serde::Deserialize;

#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct Record {
    /// Required, so that other JSON fails to parse as a record.
    #[serde(rename = "Action")]
    _action: serde::de::IgnoredAny,
    #[serde(default)]
    output: String,
}

/// Buffers the current line of output, since Go divides a long one among several records.
#[derive(Default)]
pub(super) struct GoTestReader(String);

impl GoTestReader {
    /// Adds the output in a record. Returns `None` if the line is not from `go test -json`.
    pub(super) fn read(&mut self, line: &str) -> Option<Unwrapped<'static>> {
        let is_record =
            ["{\"Time\":", "{\"Action\":", "{\"ImportPath\":"].iter().any(|prefix| line.starts_with(prefix));
        let Record { output, .. } = is_record.then(|| serde_json::from_str(line).ok())??;
        self.0.push_str(&output);
        let is_line_complete = self.0.is_empty() || self.0.ends_with('\n') || self.0.len() > Limit::LineLength.max();
        Some(if is_line_complete { Unwrapped::Line(self.take_line().into()) } else { Unwrapped::Incomplete })
    }

    /// Empties the buffer, and returns its line.
    pub(super) fn take_line(&mut self) -> String {
        strip_escapes(std::mem::take(&mut self.0).trim_end()).into_owned()
    }
}
