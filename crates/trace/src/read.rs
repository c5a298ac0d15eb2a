//! The entry point of the log checker. An [`Importer`] passes each line of each file through the [stages](crate#stages)
//! of the import, and finally merges the files into an [`Import`].
//!
//! A `Reading` is one event parsed from a line. The *recorder* is a Go file that makes the MIT Raft lab print its RPCs,
//! which are also referred to as *calls*.

use crate::decode::{Line, Lines};
use crate::error::{FileProblem, Limit, ReadError};
use crate::format::Format;
use crate::import::{Excerpts, Import, UnreadLine};
use crate::merge::merge;
use crate::problem_reports::ProblemReports;
use crate::process::{LocatedReading, Processes};
use crate::readers::{Readers, Reading, recorded};
use crate::recording::{Opening, is_recordable};
use crate::silence::Aftermaths;
use crate::sources::Files;
use crate::split::{Record, Splitter};
use crate::test_outcome::{EmptyRun, Ending, shortened};
use crate::unwrap::{Unwrapped, Unwrapper, origin};
use flate2::Crc;
use std::io::Read;

/// The maximum number of rejected lines that are listed, and likewise of unrelated lines.
const UNREAD_MAX: usize = 100;
/// The maximum number of diagnostics from the [recorder](crate#terms) that are kept.
const NOTES_MAX: usize = 20;
/// The most lines in `Importer::preamble`. It is enough for the starts of all nodes.
const PREAMBLE_MAX: usize = 1_000;

/// The counts of an import when a test run began.
#[derive(Clone, Copy, Debug, Default)]
struct LineCounts {
    understood: usize,
    rejected: usize,
    unread: usize,
}

/// Reads the log files of one cluster, in any order. Only lines about Raft are kept in memory.
#[derive(Debug)]
pub struct Importer {
    readers: Readers,
    files: Files,
    /// The name of the current file, and the checksum of each of its lines.
    file_name: String,
    line_checksums: Vec<u32>,
    processes: Processes,
    aftermaths: Aftermaths,
    /// The parsed lines that `processes` has finished with, and that go to `splitter` next.
    ready_readings: Vec<LocatedReading>,
    splitter: Splitter,
    problem_reports: ProblemReports,
    counts_before_run: LineCounts,
    /// The number and text of the lines that may be the recorder's, but precede its first RPC in the current test
    /// run. They are read again if that RPC appears.
    preamble: Vec<(u32, String)>,
    /// The opening of the run among all recordable lines, and among those with the recorder's layout.
    openings: [Opening; 2],
    /// Whether the current recording still has the recorder's layout, which the program's own lines then lack.
    has_recorder_layout: bool,
    has_patterns: bool,
    import: Import,
    /// The number of the current line, counted across all files.
    line: u32,
    byte_count: usize,
    event_count: usize,
    unrelated_count: usize,
    /// If set, receives the text of the lines.
    pub excerpts: Option<Excerpts>,
}

impl Importer {
    /// `patterns` describe lines of free text, one per line; see `docs/reference/traces.md`.
    ///
    /// # Errors
    /// [`ReadError::Pattern`] if a pattern is invalid.
    pub fn new(patterns: &str) -> Result<Self, ReadError> {
        Ok(Self {
            readers: Readers::new(patterns)?,
            files: Files::default(),
            file_name: String::new(),
            line_checksums: Vec::new(),
            processes: Processes::default(),
            aftermaths: Aftermaths::new(),
            ready_readings: Vec::new(),
            splitter: Splitter::new(patterns.trim().is_empty()),
            problem_reports: ProblemReports::default(),
            counts_before_run: LineCounts::default(),
            preamble: Vec::new(),
            openings: Default::default(),
            has_recorder_layout: false,
            has_patterns: !patterns.trim().is_empty(),
            import: Import::default(),
            line: 0,
            byte_count: 0,
            event_count: 0,
            unrelated_count: 0,
            excerpts: None,
        })
    }

    /// Reads one file to its end. It may be compressed with gzip, and is UTF-8 unless a byte order mark declares
    /// UTF-16. [`Import::undecodable`] counts the lines with invalid bytes. If another file had the same name,
    /// this one gets a number, as in `raft (2).log`. [`Import::copies`] lists the files that are left out as copies.
    ///
    /// # Errors
    /// [`ReadError::File`] if it cannot be read, or exceeds a [`Limit`].
    pub fn add(&mut self, name: &str, source: &mut dyn Read) -> Result<(), ReadError> {
        let lines = Lines::new(source).map_err(|problem| ReadError::File { name: name.to_owned(), problem })?;
        let name = self.files.distinct_name(name);
        self.import.files.push((name.clone(), self.line));
        self.file_name.clone_from(&name);
        self.splitter.start_file(&name);
        self.problem_reports.start_file();
        self.start_run();
        self.add_lines(lines).map_err(|problem| ReadError::File { name: name.clone(), problem })?;
        if let Some(file_copy) = self.files.add(name, std::mem::take(&mut self.line_checksums)) {
            self.splitter.remove_file(&file_copy.copy);
            self.problem_reports.remove_file(&file_copy.copy);
            self.import.copies.push(file_copy);
        }
        if self.splitter.has_too_many_nodes { Err(ReadError::TooManyNodes) } else { Ok(()) }
    }

    fn add_lines(&mut self, mut lines: Lines<'_>) -> Result<(), FileProblem> {
        let first_line_number = self.line + 1;
        // The unwrapper removes a log collector's envelope, such as Docker's JSON. One record may span several lines;
        // `record_start` then holds the number of the first.
        let (mut unwrapper, mut record_start) = (Unwrapper::new(!self.has_patterns), None);
        while !self.splitter.has_too_many_nodes
            && let Some(line) = lines.next()?
        {
            self.line += 1;
            if line.has_unreadable_characters() {
                let (line_count, _) = self.import.undecodable.get_or_insert((0, self.line));
                *line_count += 1;
            }
            let start_line = record_start.take().unwrap_or(self.line);
            match unwrapper.unwrap(&line.text) {
                Unwrapped::Line(text) => {
                    self.add_line(start_line, &Line { text, ..line }, start_line == first_line_number)?;
                }
                Unwrapped::Batch(entries) => self.add_batch(start_line, entries)?,
                Unwrapped::Incomplete => record_start = Some(start_line),
                Unwrapped::Invalid(error) => {
                    let line = self.line + 1 - first_line_number;
                    return Err(FileProblem::Unreadable(format!("the export in line {line} is invalid JSON {error}")));
                }
            }
            Limit::Lines.check(self.line as usize)?;
            Limit::Bytes.check(self.byte_count + lines.bytes_read)?;
        }
        self.byte_count += lines.bytes_read;
        if let (Some(start_line), Unwrapped::Batch(entries)) = (record_start, unwrapper.finish()) {
            self.add_batch(start_line, entries)?;
        }
        self.processes.finish(&mut self.ready_readings, &mut self.aftermaths);
        self.split_ready_readings()?;
        self.splitter.end_file();
        Ok(())
    }

    /// Adds the entries of a log search tool's export. Each counts as a line, so that it can be cited.
    fn add_batch(&mut self, start_line: u32, entries: Vec<String>) -> Result<(), FileProblem> {
        for (entry, line_number) in entries.into_iter().zip(start_line..) {
            self.line = self.line.max(line_number);
            self.add_line(
                line_number,
                &Line { text: entry.into(), is_terminated: true, has_invalid_bytes: false },
                false,
            )?;
        }
        Ok(())
    }

    /// Passes `ready_readings` to the splitter, which assigns them to test runs and Raft groups.
    fn split_ready_readings(&mut self) -> Result<(), FileProblem> {
        self.event_count += self.ready_readings.len();
        Limit::Events.check(self.event_count)?;
        for LocatedReading { line, origin, may_lack_start, may_lack_end, reading } in self.ready_readings.drain(..) {
            let record =
                Record { line, origin: &origin, may_lack_start, may_lack_end, parsed_line: reading.parsed_line };
            self.splitter.add(reading.format, reading.group, &record)?;
        }
        Ok(())
    }

    fn start_run(&mut self) {
        let Import { understood, rejected, ref unread, .. } = self.import;
        self.counts_before_run = LineCounts { understood, rejected, unread: unread.len() };
        self.preamble.clear();
        self.openings = Default::default();
    }

    /// Parses the events in a line. Once the recorder's first call appears in a test run, only its lines count, and the
    /// tested program's own output is ignored.
    fn read(&mut self, line_number: u32, text: &str) -> Result<Vec<Reading>, String> {
        let readings = self.readers.read(text);
        let first_reading = readings.iter().flatten().next();
        if !self.splitter.is_recording() {
            let recordable = first_reading.filter(|reading| is_recordable(reading) && !self.has_patterns);
            let is_fragment = first_reading.is_none() && self.splitter.is_in_test() && recorded::is_fragment(text);
            if self.preamble.len() < PREAMBLE_MAX {
                if recordable.is_some_and(|reading| self.opens_recording(reading, text)) {
                    self.start_recording();
                } else if recordable.is_some() || is_fragment {
                    self.preamble.push((line_number, text.to_owned()));
                }
            }
            if readings.is_err() {
                self.splitter.record_lost_line(line_number);
            }
            return readings;
        }
        if first_reading.is_some_and(|reading| self.is_from_recorder(reading, text)) {
            return readings;
        }
        // An unreadable piece of a recorder line means that an event is lost. Anything else is the program's own
        // output.
        if first_reading.is_none() && recorded::is_fragment(text) {
            self.splitter.record_lost_line(line_number);
            return readings;
        }
        Ok(Vec::new())
    }

    /// Whether a recordable line is the first request of a recording.
    fn opens_recording(&mut self, reading: &Reading, text: &str) -> bool {
        let [in_any_layout, in_recorder_layout] = &mut self.openings;
        self.has_recorder_layout = recorded::has_recorder_layout(text) && in_recorder_layout.is_completed_by(reading);
        self.has_recorder_layout || in_any_layout.is_completed_by(reading)
    }

    /// Whether a line within a recording is part of it, and not the program's own output.
    fn is_from_recorder(&self, reading: &Reading, text: &str) -> bool {
        is_recordable(reading)
            && (reading.parsed_line.call.is_some() || !self.has_recorder_layout || recorded::has_recorder_layout(text))
    }

    /// Reads the current run again, without the program's own lines.
    fn start_recording(&mut self) {
        let LineCounts { understood, rejected, unread } = self.counts_before_run;
        (self.import.understood, self.import.rejected) = (understood, rejected);
        // Without a reason, the lines that were rejected in this run count as unrelated.
        self.import.unread[unread..].iter_mut().for_each(|line| line.why.clear());
        self.processes = Processes::default();
        self.splitter.start_recording();
        for (line, text) in std::mem::take(&mut self.preamble) {
            let locate = |reading| LocatedReading::intact(line, "", reading);
            match self.readers.read(&text) {
                Ok(readings) if !readings.is_empty() => {
                    if self.is_from_recorder(&readings[0], &text) {
                        self.ready_readings.extend(readings.into_iter().map(locate));
                        self.import.understood += 1;
                    }
                }
                _ => self.splitter.record_lost_line(line),
            }
        }
    }

    /// Handles a line without events. With a `rejection_reason`, it is invalid. Otherwise it is unrelated to Raft, and
    /// may be a test's header or a diagnostic from the recorder.
    fn add_unread_line(&mut self, line_number: u32, text: &str, rejection_reason: Option<String>) {
        let count = if rejection_reason.is_none() { &mut self.unrelated_count } else { &mut self.import.rejected };
        *count += 1;
        if *count <= UNREAD_MAX {
            self.import.unread.push(UnreadLine { line: line_number, why: rejection_reason.unwrap_or_default() });
        }
        if self.splitter.read_non_raft_line(text) {
            self.start_run();
        }
        let Some(note) = text.trim_start().strip_prefix("raftwerk recorder: ") else { return };
        if let Some(reason) = note.strip_prefix("the rest of this run is not recorded: ") {
            return self.splitter.record_halt(line_number, reason);
        }
        if note.starts_with("recording ends") {
            self.splitter.record_halt(line_number, note);
        }
        let (notes, note) = (&mut self.import.recorder_notes, shortened(note));
        if notes.len() < NOTES_MAX && !notes.contains(&note) {
            notes.push(note);
        }
    }

    /// Parses and counts one line, and passes on its events.
    fn add_line(&mut self, line_number: u32, line: &Line<'_>, is_first_line: bool) -> Result<(), FileProblem> {
        if line.text.trim_start().is_empty() {
            return Ok(());
        }
        self.import.lines += 1;
        let text = &*line.text;
        let readings = self.read(line_number, text);
        let is_trace_line = readings.iter().flatten().any(|reading| reading.format == Format::Lines);
        let is_problem = !is_trace_line
            && !self.splitter.is_recording()
            && self.problem_reports.read(&self.file_name, line_number, text);
        let is_understood = is_problem || readings.as_ref().is_ok_and(|readings| !readings.is_empty());
        if let Some(excerpts) = &mut self.excerpts {
            excerpts.add(line_number, text, is_understood);
        }
        // A copy of a growing file may end in the middle of a line.
        if line.is_terminated || is_understood {
            let mut checksum = Crc::new();
            checksum.update(text.as_bytes());
            self.line_checksums.push(checksum.sum());
        }
        let readings = match readings {
            Ok(readings) if !readings.is_empty() => readings,
            unread => {
                if is_problem {
                    self.import.understood += 1;
                } else {
                    self.add_unread_line(line_number, text, unread.err());
                }
                if self.processes.has_any() {
                    self.processes.add_unrelated(line_number, text, origin(text), &mut self.ready_readings);
                }
                return self.split_ready_readings();
            }
        };
        if self.splitter.is_between_tests() {
            self.import.between_tests += 1;
            return Ok(());
        }
        self.import.understood +=
            usize::from(readings.iter().any(|reading| reading.parsed_line.counts_as_understood()));
        for reading in readings {
            let is_known_system = reading.format.is_known_system();
            let located_reading = LocatedReading {
                line: line_number,
                origin: if is_known_system { origin(text).to_owned() } else { String::new() },
                // An excerpt may begin in the middle of a node's ID, or end in the middle of a number.
                may_lack_start: is_first_line && is_known_system && text.starts_with(&reading.parsed_line.node),
                may_lack_end: !line.is_terminated && text.ends_with(|character: char| character.is_ascii_digit()),
                reading,
            };
            let LocatedReading { origin, reading: Reading { format, parsed_line, .. }, .. } = &located_reading;
            if *format == Format::Hashicorp && origin.is_empty() && !parsed_line.node.is_empty() {
                self.problem_reports.record_author(&parsed_line.node);
            }
            self.processes.add(located_reading, text, &mut self.ready_readings);
        }
        self.split_ready_readings()
    }

    /// Whether the files are the output of tests, and no patterns describe its lines.
    pub const fn is_test_output(&self) -> bool {
        self.splitter.has_tests && !self.has_patterns
    }

    /// Merges the files. The result has at least one section.
    ///
    /// # Errors
    /// [`ReadError`] if no line was understood, a pattern is misspelled, a group has too many nodes, or the lines of
    /// several servers are mixed.
    pub fn finish(mut self) -> Result<Import, ReadError> {
        let is_test_output = self.is_test_output();
        let mut import = self.import;
        import.unmatched_patterns = self.readers.patterns.unmatched()?;
        import.empty_failures = std::mem::take(&mut self.splitter.empty_failures);
        import.understood = import.understood.saturating_sub(self.splitter.late_line_count);
        import.between_tests += self.splitter.late_line_count;
        self.problem_reports.replace_ids_with_addresses();
        for section_parts in self.splitter.finish() {
            merge(section_parts, &mut import, &mut self.problem_reports, &self.aftermaths)?;
        }
        // Without Raft events, no line names a server, and the problems of several would be added up.
        if import.sections.is_empty()
            && let Some(line) = self.problem_reports.first_mixed_line()
        {
            return Err(import.mixed_servers(line));
        }
        for section_parts in self.problem_reports.missing_sections(&import)? {
            merge(section_parts, &mut import, &mut self.problem_reports, &self.aftermaths)?;
        }
        self.problem_reports.attach_to_sections(&mut import);
        if !import.sections.is_empty() {
            return Ok(import);
        }
        Err(match (import.rejections().next(), import.files.first()) {
            (Some(first_rejection), _) => ReadError::Rejected {
                location: import.locate(first_rejection.line).to_string(),
                why: first_rejection.why.clone(),
            },
            (None, Some((name, _))) if import.lines == 0 && !name.is_empty() => {
                ReadError::File { name: name.clone(), problem: FileProblem::Empty }
            }
            (None, Some((name, _))) if is_test_output => {
                let location = if name.is_empty() { "the text".to_owned() } else { name.clone() };
                ReadError::Rejected { location, why: no_calls_reason(&import) }
            }
            _ => match import.undecodable {
                Some((_, line)) => ReadError::NothingReadable { file: import.locate(line).file.to_owned() },
                None => ReadError::Nothing,
            },
        })
    }
}

/// Explains why test output contains nothing to check.
fn no_calls_reason(import: &Import) -> String {
    let advice = match import.recorder_notes.first() {
        Some(note) => format!("the recorder reports: {note}"),
        None => "either no node sent an RPC, or the recorder is not set up; your own lines need patterns".to_owned(),
    };
    let Some(EmptyRun { title, test }) = import.empty_failures.first() else {
        return format!("this is the output of a test, but no call was recorded; {advice}");
    };
    let name = if title.is_empty() { "a test" } else { title };
    let advice = test.halt.as_ref().map_or(advice, |reason| format!("the recorder stopped: {reason}"));
    match &test.failure {
        Some(failure) if failure.ending == Ending::Build => {
            format!("the build failed ({}), so no call was recorded", failure.message)
        }
        Some(failure) => format!("{name} failed ({}), and no call was recorded; {advice}", failure.message),
        None => format!("{name} failed, and no call was recorded; {advice}"),
    }
}
