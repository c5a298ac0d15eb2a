//! Removes what log collectors, such as Docker or Loki, wrap around a log line.
//!
//! The parsers of the log formats search within a line, so a text prefix such as `etcd-1 | ` can stay in place, where
//! it identifies the process. JSON and CSV escape the line, so their records are rewritten with such a prefix, as `host
//! | time message`.

mod csv;
mod document;
mod envelope;
mod go_test;
mod prefix;

pub(super) use envelope::Unwrapped;
pub(super) use prefix::origin;

/// Unwraps the lines of one file.
#[derive(Default)]
pub(super) struct Unwrapper {
    /// Whether the exports of log search tools are unwrapped. The user's own line patterns disable this, since they may
    /// describe the very fields of an export.
    reads_exports: bool,
    document_reader: document::DocumentReader,
    csv_reader: csv::CsvReader,
    go_test_reader: go_test::GoTestReader,
}

impl Unwrapper {
    pub(super) fn new(reads_exports: bool) -> Self {
        Self { reads_exports, ..Self::default() }
    }

    pub(super) fn unwrap<'a>(&mut self, line: &'a str) -> Unwrapped<'a> {
        if let Some(output) = self.go_test_reader.read(line) {
            return output;
        }
        let unwrapped = if self.reads_exports {
            self.document_reader
                .read(line)
                .or_else(|| self.csv_reader.read_row(line))
                .or_else(|| envelope::unwrap_export(line.trim_start()))
        } else {
            envelope::unwrap_runtime_record(line)
        };
        unwrapped.unwrap_or(Unwrapped::Line(line.into()))
    }

    /// Returns the lines that are still buffered when the file ends.
    pub(super) fn finish(mut self) -> Unwrapped<'static> {
        let buffered_output = self.go_test_reader.take_line();
        if buffered_output.is_empty() {
            self.document_reader.flush_as_lines()
        } else {
            Unwrapped::Batch(vec![buffered_output])
        }
    }
}
