//! Runs files through the import pipeline.

use super::decode::{Line, Lines};
use super::error::{FileProblem, Limit, ReadError};
use super::import::{Excerpts, Import, Trace, Unread};
use super::merge::merge;
use super::process::{Entry, Processes};
use super::readers::Readers;
use super::split::{Record, Splitter};
use super::unwrap::{Unwrapped, Unwrapper, origin};
use super::verdict::{Verdict, main_section};
use std::io::Read;

/// The most rejected lines that are listed, and the most unrelated ones.
const UNREAD_MAX: usize = 100;
/// The most notes of the recorder that are kept, and the most characters of each.
const NOTES_MAX: usize = 20;
const NOTE_LENGTH_MAX: usize = 500;

/// Reads the log files of one cluster, in any order. Only lines about Raft are kept in memory.
#[derive(Debug)]
pub struct Importer {
    readers: Readers,
    processes: Processes,
    /// The entries that `processes` has released to the splitter.
    ready: Vec<Entry>,
    splitter: Splitter,
    has_patterns: bool,
    import: Import,
    line: u32,
    bytes: usize,
    events: usize,
    unrelated: usize,
    /// If set, receives the text of the lines.
    pub excerpts: Option<Excerpts>,
}

impl Importer {
    /// `patterns` describe lines of free text, one per line; see `docs/traces.md`.
    ///
    /// # Errors
    /// [`ReadError::Pattern`] if a pattern is invalid.
    pub fn new(patterns: &str) -> Result<Self, ReadError> {
        Ok(Self {
            readers: Readers::new(patterns)?,
            processes: Processes::default(),
            ready: Vec::new(),
            splitter: Splitter::new(patterns.trim().is_empty()),
            has_patterns: !patterns.trim().is_empty(),
            import: Import::default(),
            line: 0,
            bytes: 0,
            events: 0,
            unrelated: 0,
            excerpts: None,
        })
    }

    /// Reads one file to its end.
    ///
    /// # Errors
    /// [`ReadError::File`] if it is not text, cannot be read, or exceeds a [`Limit`].
    pub fn add(&mut self, name: &str, source: &mut dyn Read) -> Result<(), ReadError> {
        self.import.files.push((name.to_owned(), self.line));
        self.splitter.start_file(name);
        self.add_lines(source).map_err(|problem| ReadError::File { name: name.to_owned(), problem })?;
        if self.splitter.has_too_many_nodes { Err(ReadError::TooManyNodes) } else { Ok(()) }
    }

    fn add_lines(&mut self, source: &mut dyn Read) -> Result<(), FileProblem> {
        let (mut lines, first) = (Lines::new(source)?, self.line + 1);
        let (mut unwrapper, mut record_start) = (Unwrapper::new(!self.has_patterns), None);
        while !self.splitter.has_too_many_nodes
            && let Some(line) = lines.next()?
        {
            self.line += 1;
            let start = record_start.take().unwrap_or(self.line);
            match unwrapper.unwrap(&line.text) {
                Unwrapped::Line(text) => self.add_line(start, &Line { text, ..line }, start == first)?,
                Unwrapped::Batch(entries) => self.add_batch(start, entries)?,
                Unwrapped::Incomplete => record_start = Some(start),
                Unwrapped::Invalid(error) => {
                    let line = self.line + 1 - first;
                    return Err(FileProblem::Unreadable(format!("the export in line {line} is invalid JSON {error}")));
                }
            }
            Limit::Lines.check(self.line as usize)?;
            Limit::Bytes.check(self.bytes + lines.bytes)?;
        }
        self.bytes += lines.bytes;
        if let (Some(start), Unwrapped::Batch(entries)) = (record_start, unwrapper.finish()) {
            self.add_batch(start, entries)?;
        }
        self.processes.finish(&mut self.ready);
        self.split_ready()
    }

    /// Each entry counts as a line, so that it can be cited.
    fn add_batch(&mut self, start: u32, entries: Vec<String>) -> Result<(), FileProblem> {
        for (entry, number) in entries.into_iter().zip(start..) {
            self.line = self.line.max(number);
            self.add_line(number, &Line { text: entry.into(), is_terminated: true }, false)?;
        }
        Ok(())
    }

    fn split_ready(&mut self) -> Result<(), FileProblem> {
        self.events += self.ready.len();
        Limit::Events.check(self.events)?;
        for Entry { line, origin, may_lack_start, may_lack_end, reading } in self.ready.drain(..) {
            let record = Record { line, origin: &origin, may_lack_start, may_lack_end, draft: reading.draft };
            self.splitter.add(reading.format, reading.group, &record)?;
        }
        Ok(())
    }

    fn read_recorder_note(&mut self, text: &str) {
        let notes = &mut self.import.recorder_notes;
        let note = text.trim_start().strip_prefix("raftwerk recorder: ").filter(|_| notes.len() < NOTES_MAX);
        let note = note.map(|note| note.chars().take(NOTE_LENGTH_MAX).collect()).filter(|note| !notes.contains(note));
        notes.extend(note);
    }

    fn add_line(&mut self, number: u32, line: &Line<'_>, is_first: bool) -> Result<(), FileProblem> {
        if line.text.trim_start().is_empty() {
            return Ok(());
        }
        self.import.lines += 1;
        let text = &*line.text;
        let readings = self.readers.read(text);
        if let Some(excerpts) = &mut self.excerpts {
            excerpts.add(number, text, readings.as_ref().is_ok_and(|readings| !readings.is_empty()));
        }
        let readings = match readings {
            Ok(readings) if !readings.is_empty() => readings,
            unread => {
                self.splitter.read_header(text);
                self.read_recorder_note(text);
                let count = if unread.is_ok() { &mut self.unrelated } else { &mut self.import.rejected };
                *count += 1;
                if *count <= UNREAD_MAX {
                    self.import.unread.push(Unread { line: number, why: unread.err().unwrap_or_default() });
                }
                if self.processes.is_following() {
                    self.processes.add_unrelated(number, text, origin(text), &mut self.ready);
                }
                return self.split_ready();
            }
        };
        if self.splitter.is_between_tests() {
            self.import.between_tests += 1;
            return Ok(());
        }
        self.import.understood += usize::from(readings.iter().any(|reading| reading.draft.is_counted()));
        for reading in readings {
            let is_known_system = reading.format.is_known_system();
            let entry = Entry {
                line: number,
                origin: if is_known_system { origin(text).to_owned() } else { String::new() },
                may_lack_start: is_first && is_known_system && text.starts_with(&reading.draft.node),
                may_lack_end: !line.is_terminated && text.ends_with(|letter: char| letter.is_ascii_digit()),
                reading,
            };
            self.processes.add(entry, text, &mut self.ready);
        }
        self.split_ready()
    }

    /// Merges the files. The result has at least one section.
    ///
    /// # Errors
    /// [`ReadError`] if no line was understood, or a group has too many nodes.
    pub fn finish(self) -> Result<Import, ReadError> {
        let mut import = self.import;
        for parts in self.splitter.finish() {
            merge(parts, &mut import)?;
        }
        if !import.sections.is_empty() {
            return Ok(import);
        }
        Err(match (import.rejections().next(), import.files.first()) {
            (Some(first), _) => {
                ReadError::Rejected { location: import.locate(first.line).to_string(), why: first.why.clone() }
            }
            (None, Some((name, _))) if import.lines == 0 && !name.is_empty() => {
                ReadError::File { name: name.clone(), problem: FileProblem::Empty }
            }
            _ => ReadError::Nothing,
        })
    }
}

impl Import {
    /// The section to show first: the first with a finding or a failed test, or else the longest.
    #[must_use]
    pub fn main_section(&self) -> usize {
        if self.sections.len() == 1 {
            return 0;
        }
        main_section(&self.sections, &self.sections.iter().map(Verdict::of).collect::<Vec<_>>())
    }
}

/// Reads one text and returns its [main section](Import::main_section). Use an [`Importer`] to get all sections.
///
/// # Errors
/// [`ReadError`] if nothing in it can be read, or a pattern is invalid.
pub fn read(text: &str, patterns: &str) -> Result<Trace, ReadError> {
    let mut importer = Importer::new(patterns)?;
    importer.add("", &mut text.as_bytes())?;
    let mut import = importer.finish()?;
    let section = import.sections.swap_remove(import.main_section());
    Ok(Trace { unread: (import.lines - import.understood, import.unread), ..section.trace })
}
