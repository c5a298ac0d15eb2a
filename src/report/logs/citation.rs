//! References to lines of the imported log files, such as `n2.log:69`, with which the report backs its statements.

use crate::report::wording::language;
use crate::trace::{Import, Trace};
use serde::Serialize;
use std::fmt;

/// A line in a file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Citation {
    /// Empty for text that did not come from a file.
    pub file: String,
    pub line: u32,
    /// The index of the line's event in its section, or 0 if the line is not an event.
    #[serde(skip)]
    pub event: usize,
}

impl Citation {
    pub(super) fn new(import: &Import, trace: &Trace, event_index: usize) -> Self {
        Self::of_line(import, trace.events[event_index].line, event_index)
    }

    /// Cites a line by its number across all imported files.
    pub(super) fn of_line(import: &Import, line: u32, event_index: usize) -> Self {
        let location = import.locate(line);
        Self { file: location.file.to_owned(), line: location.line, event: event_index }
    }
}

impl fmt::Display for Citation {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&place(&self.file, self.line))
    }
}

/// `n2.log:69`, or `Line 69` without a file.
#[must_use]
pub fn place(file: &str, line: u32) -> String {
    if file.is_empty() { language().line_name(line) } else { format!("{file}:{line}") }
}
