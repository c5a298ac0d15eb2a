//! Reads the CSV exports of Kibana, Grafana and other search tools, also after a spreadsheet has saved them.

use super::envelope::{HOST_FIELDS, MESSAGE_FIELDS, TIME_FIELDS, Unwrapped, extract_line};
use csv_core::{ReadFieldResult, Reader, ReaderBuilder};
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
    /// The names of the columns, and the parser for the header's delimiter.
    header: Option<(Vec<String>, RowParser)>,
}

/// Splits lines into cells. A quoted cell can make a row span several lines.
struct RowParser {
    reader: Reader,
    cells: Vec<String>,
    unfinished_cell: Vec<u8>,
    line_count: usize,
}

impl RowParser {
    fn new(delimiter: u8) -> Self {
        let reader = ReaderBuilder::new().delimiter(delimiter).build();
        Self { reader, cells: Vec::new(), unfinished_cell: Vec::new(), line_count: 0 }
    }

    /// Adds a line, and returns the cells unless a quoted one continues in the next line.
    fn add_line(&mut self, line: &str) -> Option<Vec<String>> {
        self.line_count += 1;
        // The reader skips empty lines between rows.
        if self.line_count == 1 && line.trim().is_empty() {
            return Some(self.finish_row());
        }
        let line_with_end = [line.as_bytes(), b"\n"].concat();
        let (mut input, mut output) = (line_with_end.as_slice(), vec![0; line_with_end.len()]);
        while !input.is_empty() {
            // Allow spaces between a delimiter and an opening quote.
            while let ([b' ', rest @ ..], []) = (input, self.unfinished_cell.as_slice()) {
                input = rest;
            }
            let (result, read_count, written_count) = self.reader.read_field(input, &mut output);
            input = &input[read_count..];
            self.unfinished_cell.extend_from_slice(&output[..written_count]);
            if let ReadFieldResult::Field { record_end } = result {
                self.finish_cell();
                if record_end {
                    return Some(self.finish_row());
                }
            }
        }
        if self.line_count < RECORD_LINES_MAX && line.len() < LINE_BYTES_MAX {
            return None;
        }
        self.finish_cell();
        Some(self.finish_row())
    }

    fn finish_cell(&mut self) {
        let cell = String::from_utf8(std::mem::take(&mut self.unfinished_cell)).expect("text is split only at ASCII");
        self.cells.push(cell.replace('\n', " "));
    }

    fn finish_row(&mut self) -> Vec<String> {
        self.reader.reset();
        self.line_count = 0;
        std::mem::take(&mut self.cells)
    }
}

/// Reads a line as a header, and returns the column names and the parser. It counts as a header only if one column is
/// for the message and another for its host or time, as in `@timestamp,host.name,message`.
fn parse_header(line: &str, delimiter: u8) -> Option<(Vec<String>, RowParser)> {
    if !line.as_bytes().contains(&delimiter) || line.starts_with(['{', '[']) {
        return None;
    }
    let name = |cell: &String| match cell.trim().to_ascii_lowercase().replace(' ', "_") {
        // `extract_line` would mistake a record with a `node` field for Raftwerk's own JSON-lines format.
        name if name == "node" => "node_name".to_owned(),
        name => name,
    };
    let mut parser = RowParser::new(delimiter);
    let column_names: Vec<_> = parser.add_line(line)?.iter().map(name).collect();
    let has_column = |fields: &[&str]| {
        column_names.iter().any(|name| fields.iter().any(|field| name == field || name.ends_with(&format!(".{field}"))))
    };
    let has_message = has_column(&MESSAGE_FIELDS) || has_column(&["log", "msg", "@message"]);
    let is_header = has_message && (has_column(&HOST_FIELDS) || has_column(&TIME_FIELDS));
    is_header.then_some((column_names, parser))
}

impl CsvReader {
    /// Converts a row to a log line. Returns `None` until a header has been found, and for a row with too many cells.
    pub(super) fn read_row(&mut self, line: &str) -> Option<Unwrapped<'static>> {
        let Some((column_names, parser)) = &mut self.header else {
            self.lines_before_header += 1;
            if self.lines_before_header <= HEADER_SEARCH_LINES && line.len() <= LINE_BYTES_MAX {
                self.header = b",;\t|".iter().find_map(|&delimiter| parse_header(line, delimiter));
            }
            return None;
        };
        let Some(cells) = parser.add_line(line) else { return Some(Unwrapped::Incomplete) };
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
