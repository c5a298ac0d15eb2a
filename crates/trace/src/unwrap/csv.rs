//! Reads the CSV exports of Kibana, Grafana and other search tools, also after a spreadsheet has saved them.

use super::envelope::{HOST_FIELDS, MESSAGE_FIELDS, TIME_FIELDS, Unwrapped, extract_line};
use serde_json::{Map, Value};

/// The header must be among this many first lines.
const HEADER_SEARCH_LINES: usize = 10;
/// A longer line cannot be the header, and its row cannot continue in the next line.
const LINE_BYTES_MAX: usize = 20_000;
/// A quote that is still open after this many lines was cut off.
const RECORD_LINES_MAX: usize = 200;

#[derive(Default)]
pub(super) struct CsvReader {
    lines_before_header: usize,
    /// The delimiter and the names of the columns.
    header: Option<(char, Vec<String>)>,
    record: Record,
}

/// The row that is being read. A quoted cell can make it span several lines.
#[derive(Default)]
struct Record {
    cells: Vec<String>,
    unfinished_cell: String,
    is_in_quotes: bool,
    line_count: usize,
}

impl Record {
    /// Adds a line, and returns the cells unless a quoted one continues in the next line.
    fn add_line(&mut self, line: &str, delimiter: char) -> Option<Vec<String>> {
        let mut characters = line.chars().peekable();
        while let Some(character) = characters.next() {
            match character {
                // Inside quotes, `""` stands for one quote. A quote opens only at the start of a cell.
                '"' if self.is_in_quotes && characters.next_if_eq(&'"').is_some() => self.unfinished_cell.push('"'),
                '"' if self.is_in_quotes || self.unfinished_cell.trim_start().is_empty() => {
                    self.is_in_quotes = !self.is_in_quotes;
                }
                _ if character == delimiter && !self.is_in_quotes => {
                    self.cells.push(std::mem::take(&mut self.unfinished_cell));
                }
                _ => self.unfinished_cell.push(character),
            }
        }
        self.line_count += 1;
        if self.is_in_quotes && self.line_count < RECORD_LINES_MAX && line.len() < LINE_BYTES_MAX {
            self.unfinished_cell.push(' ');
            return None;
        }
        let Self { mut cells, unfinished_cell, .. } = std::mem::take(self);
        cells.push(unfinished_cell);
        Some(cells)
    }
}

/// Reads a line as a header, and returns the delimiter and the column names. It counts as a header only if one column
/// is for the message and another for its host or time, as in `@timestamp,host.name,message`.
fn parse_header(line: &str, delimiter: char) -> Option<(char, Vec<String>)> {
    let name = |cell: &String| match cell.trim().to_ascii_lowercase().replace(' ', "_") {
        // `extract_line` would mistake a record with a `node` field for Raftwerk's own JSON-lines format.
        name if name == "node" => "node_name".to_owned(),
        name => name,
    };
    let column_names: Vec<_> = Record::default().add_line(line, delimiter)?.iter().map(name).collect();
    let has_column = |fields: &[&str]| {
        column_names.iter().any(|name| fields.iter().any(|field| name == field || name.ends_with(&format!(".{field}"))))
    };
    let has_message = has_column(&MESSAGE_FIELDS) || has_column(&["log", "msg", "@message"]);
    let is_header =
        has_message && (has_column(&HOST_FIELDS) || has_column(&TIME_FIELDS)) && !line.starts_with(['{', '[']);
    is_header.then_some((delimiter, column_names))
}

impl CsvReader {
    /// Converts a row to a log line. Returns `None` until a header has been found, and for a row with too many cells.
    pub(super) fn read_row(&mut self, line: &str) -> Option<Unwrapped<'static>> {
        let Some((delimiter, column_names)) = &self.header else {
            self.lines_before_header += 1;
            if self.lines_before_header <= HEADER_SEARCH_LINES && line.len() <= LINE_BYTES_MAX {
                self.header = [',', ';', '\t', '|'].into_iter().find_map(|delimiter| parse_header(line, delimiter));
            }
            return None;
        };
        let Some(cells) = self.record.add_line(line, *delimiter) else { return Some(Unwrapped::Incomplete) };
        // An unquoted message may contain the delimiter. The row is then passed on unchanged, as plain text.
        if cells.iter().skip(column_names.len()).any(|cell| !cell.is_empty()) {
            return None;
        }
        let cell = |(name, cell): (&String, String)| {
            // Grafana exports all labels as one JSON object.
            let labels = (name == "labels").then(|| serde_json::from_str(&cell).ok()).flatten();
            (name.clone(), labels.unwrap_or_else(|| cell.trim().into()))
        };
        let record: Map<String, Value> = column_names.iter().zip(cells).map(cell).collect();
        extract_line(&record.into(), None).map(|line| Unwrapped::Line(line.into()))
    }
}
