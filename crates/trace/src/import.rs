//! The result of reading a set of log files: an [`Import`], which has a [`Section`] for each test run or Raft group,
//! whose events form a [`Trace`].
//!
//! Lines are numbered consecutively across all files, from 1. [`Import::locate`] gives a line's file and its number
//! in that file.

use crate::calls::Calls;
use crate::clock::Clock;
use crate::error::ReadError;
use crate::format::Format;
use crate::line::Event;
use crate::print_mistakes::PrintMistake;
use crate::problem::ProblemReport;
use crate::silence::Silences;
use crate::test_outcome::{EmptyRun, TestOutcome};
use raftwerk_engine::raft::ReplicaSet;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::fmt;

/// A line that was not understood. If it looks like a trace line, `why` says what is wrong with it; otherwise `why` is
/// empty.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct UnreadLine {
    pub line: u32,
    pub why: String,
}

/// The events of one Raft group, in causal order.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Trace {
    pub format: Format,
    /// The names of the nodes, in the order of their numbers or names.
    pub names: Vec<String>,
    pub events: Vec<Event>,
    /// The number of events that were moved after their cause because the clocks disagree.
    pub moved: usize,
    pub silences: Silences,
}

/// Why a cluster started a new history, in which terms may repeat. The most specific reason comes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Restart {
    /// etcd members were restored from a snapshot.
    Snapshot,
    /// Kafka nodes have new directory IDs.
    Reformatted,
    /// The nodes started without data.
    Empty,
    /// The nodes started in earlier terms, as they do from a backup of their disks.
    OlderData,
}

impl Restart {
    /// A stable name for programs.
    #[must_use]
    pub const fn code(self) -> &'static str {
        match self {
            Self::Snapshot => "snapshot",
            Self::Reformatted => "reformatted",
            Self::Empty => "empty",
            Self::OlderData => "older",
        }
    }
}

/// One history of one Raft group in one test run. Sections are checked independently.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Section {
    /// The test header and the group; empty if the log has neither.
    pub title: String,
    pub trace: Trace,
    /// `None` if the log has no times; `Event::at_us` then only gives the order.
    pub clock: Option<Clock>,
    /// Observers that were left out to stay within the node limit.
    pub omitted_observers: usize,
    /// Why this history does not continue that of the previous section.
    pub restart: Option<Restart>,
    /// Nodes that got a new data directory while the cluster kept running.
    #[serde(serialize_with = "crate::line::members")]
    pub reformatted: ReplicaSet,
    /// Whether the test that printed these lines passed.
    pub test: TestOutcome,
    /// The problems that the servers logged without a change of leader.
    pub troubles: Vec<ProblemReport>,
    /// Links the lines that belong to one RPC, if the log gives them an id.
    pub calls: Calls,
    /// The mistakes in the checked program's print statements that the import has corrected.
    pub misprints: Vec<PrintMistake>,
}

/// A line in a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Location<'a> {
    /// Empty for text that did not come from a file.
    pub file: &'a str,
    pub line: u32,
}

impl fmt::Display for Location<'_> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.file {
            "" => write!(formatter, "line {}", self.line),
            file => write!(formatter, "{file}:{}", self.line),
        }
    }
}

/// A file that was left out, because another begins with all of its lines.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct FileCopy {
    pub copy: String,
    pub original: String,
}

/// The result of reading a set of files.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Import {
    /// Each file's name, and the number of lines before it.
    pub(crate) files: Vec<(String, u32)>,
    pub copies: Vec<FileCopy>,
    pub sections: Vec<Section>,
    /// The number of lines that are not blank.
    pub lines: usize,
    /// The number of lines from which something about Raft was read.
    pub understood: usize,
    /// Lines that look like trace lines but are invalid.
    pub rejected: usize,
    /// Trace lines after the end of one test and before the next header. They may belong to either, and are not
    /// checked.
    pub between_tests: usize,
    /// Lines about Raft that were left out because their node is unknown: their number, and the first one.
    pub unattributed: Option<(usize, u32)>,
    /// Lines with characters that could not be decoded: their number, and the first one.
    pub undecodable: Option<(usize, u32)>,
    /// The line numbers of the patterns that matched no line.
    pub unmatched_patterns: Vec<usize>,
    /// The first rejected lines and the first unrelated ones, in order.
    pub unread: Vec<UnreadLine>,
    /// The notes in which the [recorder](crate#terms) says that it omitted output, without duplicates.
    pub recorder_notes: Vec<String>,
    /// The first tests that failed without a line about Raft.
    pub empty_failures: Vec<EmptyRun>,
}

impl Import {
    /// Converts a line number that counts across all files to a file and a line within it.
    #[must_use]
    pub fn locate(&self, line: u32) -> Location<'_> {
        let started_files = &self.files[..self.files.partition_point(|&(_, lines_before)| lines_before < line)];
        started_files
            .last()
            .map_or(Location { file: "", line }, |(file, lines_before)| Location { file, line: line - lines_before })
    }

    pub(crate) fn mixed_servers(&self, line: u32) -> ReadError {
        let Location { file, line } = self.locate(line);
        ReadError::MixedServers { file: file.to_owned(), line }
    }

    /// The names of the nodes of all sections, each once.
    #[must_use]
    pub fn nodes(&self) -> Vec<String> {
        let mut seen_names = BTreeSet::new();
        let names = self.sections.iter().flat_map(|section| &section.trace.names);
        names.filter(|name| seen_names.insert(*name)).cloned().collect()
    }

    /// The first rejected lines, with reasons.
    pub fn rejections(&self) -> impl Iterator<Item = &UnreadLine> {
        self.unread.iter().filter(|unread| !unread.why.is_empty())
    }
}

/// The text of imported lines, for display and search.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Excerpts {
    text: String,
    /// The number of each retained line, and its end in `text`.
    ends: Vec<(u32, usize)>,
    /// The first line that was not retained.
    pub first_omitted: Option<u32>,
}

impl Excerpts {
    /// Retained bytes per line.
    const LINE_BYTES_MAX: usize = 1_000;
    /// Beyond this many retained bytes, only lines that were understood are added.
    const UNRELATED_BYTES_MAX: usize = 20_000_000;
    const TOTAL_BYTES_MAX: usize = 200_000_000;

    pub(crate) fn add(&mut self, line: u32, text: &str, is_understood: bool) {
        if self.text.len() < if is_understood { Self::TOTAL_BYTES_MAX } else { Self::UNRELATED_BYTES_MAX } {
            self.text.push_str(&text[..text.floor_char_boundary(Self::LINE_BYTES_MAX)]);
            self.ends.push((line, self.text.len()));
        } else {
            self.first_omitted.get_or_insert(line);
        }
    }

    /// The number and the text of the retained line with this index in `ends`.
    fn line_at(&self, index: usize) -> (u32, &str) {
        let (line, end) = self.ends[index];
        let start = self.ends[..index].last().map_or(0, |&(_, previous_end)| previous_end);
        (line, &self.text[start..end])
    }

    #[must_use]
    pub fn get(&self, line: u32) -> Option<&str> {
        let (_, text) = self.line_at(self.ends.binary_search_by_key(&line, |&(line, _)| line).ok()?);
        Some(text)
    }

    pub fn iter(&self) -> impl Iterator<Item = (u32, &str)> {
        (0..self.ends.len()).map(|index| self.line_at(index))
    }
}
