//! Separates test runs, Raft groups and systems, each of which has its own terms and must be checked on its own.
//!
//! The [`Splitter`] receives the lines of each file in order, and watches for headers such as `=== RUN`. It collects
//! the lines of each future [section](crate::Section) in one [`SectionPart`] per file.

use crate::error::{FileProblem, Limit};
use crate::format::Format;
use crate::lazy_regex::LazyRegex;
use crate::line::EventKind;
use crate::parsed_line::ParsedLine;
use crate::test_outcome::{EmptyRun, OutcomeReader, TestOutcome};
use raftwerk_engine::raft::REPLICAS_MAX;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// A line that a reader understood.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct Record<'a> {
    pub line: u32,
    /// The process that the line's prefix names.
    pub origin: &'a str,
    /// Whether the file may have been truncated within the node's name, or within the line's last number.
    pub may_lack_start: bool,
    pub may_lack_end: bool,
    pub parsed_line: ParsedLine,
}

/// The lines of one section that are in one file.
#[derive(Debug)]
pub(crate) struct SectionPart {
    pub file_name: String,
    pub title: String,
    pub format: Format,
    /// The number of earlier runs with the same title in the file.
    repetition: usize,
    pub is_test_output: bool,
    pub test_outcome: TestOutcome,
    /// Whether the [recorder](crate#terms) has printed its lines.
    pub is_recorded: bool,
    /// The first line of its run that is damaged, or at which the recorder stopped.
    pub lost_line: Option<u32>,
    /// The time of its last record that has one.
    latest_us: i64,
    /// The nodes that wrote its lines.
    nodes: BTreeSet<String>,
    /// The lines that mention some node for the first time, which are enough to list all nodes. It is `None` unless all
    /// records are JSON trace lines, since other formats do not always name their own node.
    pub first_mentions: Option<Vec<ParsedLine>>,
    mentioned_nodes: BTreeSet<String>,
    /// Serialized, because most fields of a record are absent: this takes about a seventh of the memory.
    serialized_records: Vec<u8>,
    record_count: usize,
    /// The number of records that represent an understood line.
    pub understood_count: usize,
}

impl SectionPart {
    /// Adds a line to `first_mentions` if it names a new node. This saves two passes over the records, which take most
    /// of the time of a long recording.
    fn record_first_mentions(&mut self, format: Format, parsed_line: &ParsedLine) {
        self.first_mentions
            .take_if(|_| format != Format::Lines || self.mentioned_nodes.len() > usize::from(REPLICAS_MAX));
        let Some(first_mentions) = &mut self.first_mentions else { return };
        // Many programs print 0 for "no leader" or "no vote".
        let leader_and_vote =
            parsed_line.leader.iter().chain(parsed_line.vote.iter().flatten()).filter(|name| *name != "0");
        let names = parsed_line.peers().chain([&parsed_line.node]).chain(leader_and_vote);
        let new_names: Vec<String> = names.filter(|&name| !self.mentioned_nodes.contains(name)).cloned().collect();
        first_mentions.extend((!new_names.is_empty()).then(|| parsed_line.clone()));
        self.mentioned_nodes.extend(new_names);
    }

    pub(crate) fn serialized_records(&self) -> impl Iterator<Item = Record<'_>> {
        let mut unread_bytes = self.serialized_records.as_slice();
        (0..self.record_count).map(move |_| {
            let record;
            (record, unread_bytes) = postcard::take_from_bytes(unread_bytes).expect("the splitter wrote these records");
            record
        })
    }
}

/// How far the output of the current test has got.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Phase {
    #[default]
    NoHeader,
    /// After `=== RUN`. The MIT lab's own header may follow, within the same run.
    Setup,
    Running,
    Passed,
}

/// The state of the current test run.
#[derive(Debug, Default)]
struct TestRun {
    outcome_reader: OutcomeReader,
    /// Whether the test framework's own header began it.
    has_framework_header: bool,
    is_recorded: bool,
    lost_line: Option<u32>,
    /// Whether the recorder has printed the start of a node.
    has_node_start: bool,
    /// Whether the same test has already used another simulated network. Each network counts as a run.
    has_earlier_network: bool,
}

#[derive(Debug, Default)]
struct CurrentFile {
    run: TestRun,
    name: String,
    phase: Phase,
    title: String,
    /// The number of finished runs with each title.
    repetitions: BTreeMap<String, usize>,
    /// The parts of the current run, by system and group, as indexes into `Splitter::parts`.
    open_parts: BTreeMap<(Option<Format>, String), usize>,
}

#[derive(Debug)]
pub(crate) struct Splitter {
    parts: Vec<SectionPart>,
    file: CurrentFile,
    /// Whether each log format gets its own section. It is false if the user gave patterns, since they may describe
    /// further lines of a built-in system.
    separates_systems: bool,
    pub has_too_many_nodes: bool,
    /// The first runs without lines that failed, and whether any input was a test's output.
    pub empty_failures: Vec<EmptyRun>,
    pub has_tests: bool,
    /// The lines that a test's network printed after the next test's header.
    pub late_line_count: usize,
}

const EMPTY_FAILURES_MAX: usize = 10;
/// More lines than the calls that are in progress at the end of a test can print.
const LATE_LINES_MAX: usize = 500;

impl Splitter {
    pub(crate) fn new(separates_systems: bool) -> Self {
        Self {
            parts: Vec::new(),
            file: CurrentFile::default(),
            separates_systems,
            has_too_many_nodes: false,
            empty_failures: Vec::new(),
            has_tests: false,
            late_line_count: 0,
        }
    }

    pub(crate) fn start_file(&mut self, name: &str) {
        self.file = CurrentFile { name: name.to_owned(), ..CurrentFile::default() };
    }

    /// Forgets a file that has ended.
    pub(crate) fn remove_file(&mut self, name: &str) {
        self.parts.retain(|part| part.file_name != name);
    }

    pub(crate) fn end_file(&mut self) {
        self.close_run(false);
    }

    /// Ends the current run, and copies its outcome to its parts. `is_test_output` is true if a test's header or result
    /// ended the run, and false at the end of the file.
    fn close_run(&mut self, is_test_output: bool) {
        let TestRun { outcome_reader, is_recorded, lost_line, has_earlier_network, .. } =
            std::mem::take(&mut self.file.run);
        // The recorder's clock starts with each simulated network. Its times can therefore be compared with the test's
        // duration only if the test had a single network.
        let duration_us = outcome_reader
            .duration_us
            .filter(|_| is_recorded && !has_earlier_network && self.file.open_parts.len() == 1);
        let (test_outcome, open_parts) = (outcome_reader.finish(), std::mem::take(&mut self.file.open_parts));
        self.has_tests |= test_outcome.has_passed.is_some() || self.file.phase != Phase::NoHeader;
        if open_parts.is_empty()
            && test_outcome.has_passed == Some(false)
            && self.empty_failures.len() < EMPTY_FAILURES_MAX
        {
            self.empty_failures.push(EmptyRun { title: self.file.title.clone(), test: test_outcome.clone() });
        }
        for part_index in open_parts.into_values() {
            let part = &mut self.parts[part_index];
            (part.test_outcome, part.is_recorded, part.lost_line) = (test_outcome.clone(), is_recorded, lost_line);
            part.test_outcome.silence_us = duration_us.map_or(0, |us| us.saturating_sub(part.latest_us.unsigned_abs()));
            part.is_test_output |= is_test_output;
        }
    }

    fn end_run(&mut self) {
        if !self.file.open_parts.is_empty() {
            *self.file.repetitions.entry(self.file.title.clone()).or_default() += 1;
        }
        self.close_run(true);
    }

    /// Reads a line that is not about Raft. Returns whether it is a header of `go test -v`, the MIT labs' tester or
    /// GoogleTest that starts a run, or a line that ends one.
    pub(crate) fn read_non_raft_line(&mut self, line: &str) -> bool {
        // After an optional timestamp: the framework's `=== RUN Name` or `[ RUN ] Name` (group `run`), the lab's `Test
        // (3A): initial election ...` (group `test`), or the lab's `... Passed`.
        static HEADER: LazyRegex = LazyRegex::new(concat!(
            r"^(?:[\d:./TZ -]+ )?\s*",
            r"(?:(?:=== RUN|\[ RUN +\])\s+(?<run>\S+)|(?<test>Test(?: \(\w+\))?: .*)|\.\.\. Passed)",
        ));
        let CurrentFile { run, phase, .. } = &mut self.file;
        run.outcome_reader.read(line, *phase != Phase::NoHeader || run.is_recorded);
        let Some(captures) = HEADER.is_match(line).then(|| HEADER.captures(line)).flatten() else { return false };
        let (next_phase, title) = match (captures.name("run"), captures.name("test"), *phase) {
            (Some(title), ..) => (Phase::Setup, Some(title)),
            (_, Some(_), Phase::Setup) => (Phase::Running, None),
            // The tested program may print a line that looks like the lab's header.
            (_, Some(_), Phase::Running)
                if (run.has_framework_header || run.is_recorded) && !run.outcome_reader.has_result() =>
            {
                return false;
            }
            (_, Some(_), _) if run.has_framework_header && !line.trim_end().ends_with("...") => return false,
            (_, Some(title), _) => (Phase::Running, Some(title)),
            _ => (Phase::Passed, None),
        };
        // Without any header, the end of a test is the only separator.
        let next_phase =
            if (*phase, next_phase) == (Phase::NoHeader, Phase::Passed) { Phase::NoHeader } else { next_phase };
        let is_boundary = title.is_some() || next_phase == Phase::NoHeader;
        if is_boundary {
            self.end_run();
            self.file.run.has_framework_header = next_phase == Phase::Setup;
            // The title loses its trailing dots, and is cut to 200 characters.
            self.file.title = title
                .map_or("", |title_match| title_match.as_str().trim_end_matches([' ', '.']))
                .chars()
                .take(200)
                .collect();
        }
        self.file.phase = next_phase;
        is_boundary
    }

    pub(crate) fn is_in_test(&self) -> bool {
        self.file.phase != Phase::NoHeader
    }

    pub(crate) const fn is_recording(&self) -> bool {
        self.file.run.is_recorded
    }

    /// Marks the current run as the recorder's. Its earlier records may be the program's own output, and are dropped.
    pub(crate) fn start_recording(&mut self) {
        self.drop_open_parts();
        (self.file.run.is_recorded, self.file.run.lost_line) = (true, None);
    }

    fn drop_open_parts(&mut self) {
        for part_index in std::mem::take(&mut self.file.open_parts).into_values() {
            (self.parts[part_index].record_count, self.parts[part_index].serialized_records) = (0, Vec::new());
        }
    }

    /// Drops the lines before a test's first start if they have later times: the previous test's network printed them.
    fn drop_late_lines(&mut self, start_us: Option<i64>) {
        let parts = || self.file.open_parts.values().map(|&part_index| &self.parts[part_index]);
        let line_count: usize = parts().map(|part| part.understood_count).sum();
        let is_late = start_us.is_some_and(|us| parts().all(|part| part.latest_us > us));
        if is_late && line_count <= LATE_LINES_MAX && self.is_in_test() && !self.file.run.outcome_reader.has_result() {
            self.late_line_count += line_count;
            self.drop_open_parts();
        }
    }

    /// Notes that a line of the current run is damaged.
    pub(crate) fn record_lost_line(&mut self, line: u32) {
        self.file.run.lost_line.get_or_insert(line);
    }

    /// Notes that the recorder leaves out the rest of the current run.
    pub(crate) fn record_halt(&mut self, line: u32, reason: &str) {
        self.record_lost_line(line);
        self.file.run.outcome_reader.halt(reason);
    }

    pub(crate) fn is_between_tests(&self) -> bool {
        self.file.phase == Phase::Passed
    }

    /// Appends a record to the part for its run, system and group, which is created if necessary.
    pub(crate) fn add(&mut self, format: Format, group: String, record: &Record<'_>) -> Result<(), FileProblem> {
        let key = (self.separates_systems.then_some(format), group);
        let at_us = record.parsed_line.time.map(|time| time.local_us);
        if self.is_recording() && record.parsed_line.event_kind == EventKind::Start && !self.file.run.has_node_start {
            self.file.run.has_node_start = true;
            self.drop_late_lines(at_us);
        }
        let mut open_part_index = self.file.open_parts.get(&key).copied();
        // The recorder's clock starts again with each network, whether or not a header says so.
        let may_restart = record.parsed_line.event_kind == EventKind::Start || self.file.phase != Phase::NoHeader;
        let is_clock_reset =
            open_part_index.zip(at_us).is_some_and(|(part_index, us)| us < self.parts[part_index].latest_us);
        if self.is_recording() && may_restart && is_clock_reset {
            let has_framework_header = self.file.run.has_framework_header;
            self.end_run();
            self.file.run = TestRun {
                has_framework_header,
                is_recorded: true,
                has_node_start: true,
                has_earlier_network: true,
                ..TestRun::default()
            };
            open_part_index = None;
        }
        let file = &mut self.file;
        let part_index = open_part_index.unwrap_or_else(|| {
            *file.open_parts.entry(key).or_insert_with_key(|(_, group)| {
                let separator = if file.title.is_empty() || group.is_empty() { "" } else { ", " };
                self.parts.push(SectionPart {
                    file_name: file.name.clone(),
                    title: format!("{}{separator}{group}", file.title),
                    format,
                    repetition: file.repetitions.get(&file.title).copied().unwrap_or(0),
                    is_test_output: file.phase != Phase::NoHeader,
                    test_outcome: TestOutcome::default(),
                    is_recorded: false,
                    lost_line: None,
                    latest_us: i64::MIN,
                    nodes: BTreeSet::new(),
                    first_mentions: Some(Vec::new()),
                    mentioned_nodes: BTreeSet::new(),
                    serialized_records: Vec::new(),
                    record_count: 0,
                    understood_count: 0,
                });
                self.parts.len() - 1
            })
        });
        self.parts[part_index].latest_us = at_us.unwrap_or(self.parts[part_index].latest_us);
        let (part, node) = (&mut self.parts[part_index], &record.parsed_line.node);
        if !node.is_empty() && !part.nodes.contains(node) {
            part.nodes.insert(node.clone());
            // Kafka's brokers are observers, which can be left out, and a hashicorp/raft server may have many
            // addresses.
            self.has_too_many_nodes |=
                !matches!(format, Format::Kafka | Format::Hashicorp) && part.nodes.len() > usize::from(REPLICAS_MAX);
        }
        part.record_first_mentions(format, &record.parsed_line);
        postcard::to_extend(record, &mut part.serialized_records).expect("records are plain data");
        part.record_count += 1;
        part.understood_count += usize::from(record.parsed_line.counts_as_understood());
        Limit::Sections.check(self.parts.len())
    }

    /// The parts of each section.
    pub(crate) fn finish(self) -> Vec<Vec<SectionPart>> {
        let (mut sections, mut section_indexes) = (Vec::<Vec<SectionPart>>::new(), BTreeMap::new());
        for mut part in self.parts.into_iter().filter(|part| part.record_count > 0) {
            part.serialized_records.shrink_to_fit();
            let key = (part.title.clone(), part.repetition, self.separates_systems.then_some(part.format));
            // Two test outputs with lines of the same node are two executions, not one rotated log.
            let is_other_execution = |other: &SectionPart| {
                (part.is_test_output || other.is_test_output) && !part.nodes.is_disjoint(&other.nodes)
            };
            match section_indexes.get(&key).map(|&index: &usize| &mut sections[index]) {
                Some(section) if !section.iter().any(is_other_execution) => section.push(part),
                _ => {
                    section_indexes.insert(key, sections.len());
                    sections.push(vec![part]);
                }
            }
        }
        sections
    }
}
