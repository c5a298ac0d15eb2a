//! Separates test runs, Raft groups and systems, each of which has its own terms and must be checked on its own.
//!
//! The [`Splitter`] receives the lines of each file in order, and watches for headers such as `=== RUN`. It collects
//! the lines of each future [section](crate::trace::Section) in one [`SectionPart`] per file.

use super::draft::Draft;
use super::error::{FileProblem, Limit};
use super::expression::Expression;
use super::import::Format;
use super::line::EventKind;
use super::tester::{EmptyRun, Outcome, Tester};
use crate::raft::REPLICAS_MAX;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// A line that a reader understood.
#[derive(Debug, Serialize, Deserialize)]
pub(super) struct Record<'a> {
    pub line: u32,
    /// The process that the line's prefix names.
    pub origin: &'a str,
    /// Whether the file may have been truncated within the node's name, or within the line's last number.
    pub may_lack_start: bool,
    pub may_lack_end: bool,
    pub draft: Draft,
}

/// The lines of one section that are in one file.
#[derive(Debug)]
pub(super) struct Part {
    pub file: String,
    pub title: String,
    pub format: Format,
    /// The number of earlier runs with the same title in the file.
    repetition: usize,
    is_test_output: bool,
    pub test: Outcome,
    /// Whether the [recorder](crate::trace#terms) has printed it, and the first line of its run that is damaged or
    /// marks a loss.
    pub is_recorded: bool,
    pub lost_line: Option<u32>,
    latest_us: i64,
    /// The nodes that wrote its lines.
    nodes: BTreeSet<String>,
    /// If all records are JSON lines, which name their own node: those that name any node for the first time.
    pub introductions: Option<Vec<Draft>>,
    named: BTreeSet<String>,
    /// Serialized, because most fields of a record are absent: this takes about a seventh of the memory.
    records: Vec<u8>,
    length: usize,
    /// The number of records that represent an understood line.
    pub statements: usize,
}

impl Part {
    /// Adds a line to `first_mentions` if it names a new node. This saves two passes over the records, which take most
    /// of the time of a long recording.
    fn note_names(&mut self, format: Format, draft: &Draft) {
        self.introductions.take_if(|_| format != Format::Lines || self.named.len() > usize::from(REPLICAS_MAX));
        let Some(introductions) = &mut self.introductions else { return };
        // In these two fields, 0 may mean "none".
        let chosen = draft.leader.iter().chain(draft.vote.iter().flatten()).filter(|name| *name != "0");
        let names = draft.peers().chain([&draft.node]).chain(chosen);
        let new: Vec<String> = names.filter(|&name| !self.named.contains(name)).cloned().collect();
        introductions.extend((!new.is_empty()).then(|| draft.clone()));
        self.named.extend(new);
    }

    pub(super) fn records(&self) -> impl Iterator<Item = Record<'_>> {
        let mut rest = self.records.as_slice();
        (0..self.length).map(move |_| {
            let record;
            (record, rest) = postcard::take_from_bytes(rest).expect("the splitter wrote these records");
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
struct Run {
    tester: Tester,
    /// Whether the test framework's own header began it.
    is_announced: bool,
    is_recorded: bool,
    lost_line: Option<u32>,
    /// Whether the recorder has printed the start of a node.
    has_start: bool,
    /// Whether the same test has already used another simulated network. Each network counts as a run.
    follows_network: bool,
}

#[derive(Debug, Default)]
struct File {
    run: Run,
    name: String,
    phase: Phase,
    title: String,
    repetitions: BTreeMap<String, usize>,
    /// The parts of the current run, by system and group.
    open: BTreeMap<(Option<Format>, String), usize>,
}

#[derive(Debug)]
pub(super) struct Splitter {
    parts: Vec<Part>,
    file: File,
    /// False if there are patterns, which may add to what a built-in reader understands.
    separates_systems: bool,
    pub has_too_many_nodes: bool,
    /// The first runs without lines that failed, and whether any input was a test's output.
    pub empty_failures: Vec<EmptyRun>,
    pub has_tests: bool,
    /// The lines that a test's network printed after the next test's header.
    pub late_lines: usize,
}

const EMPTY_FAILURES_MAX: usize = 10;
/// More lines than the calls that are in progress at the end of a test can print.
const LATE_LINES_MAX: usize = 500;

impl Splitter {
    pub(super) fn new(separates_systems: bool) -> Self {
        Self {
            parts: Vec::new(),
            file: File::default(),
            separates_systems,
            has_too_many_nodes: false,
            empty_failures: Vec::new(),
            has_tests: false,
            late_lines: 0,
        }
    }

    pub(super) fn start_file(&mut self, name: &str) {
        self.file = File { name: name.to_owned(), ..File::default() };
    }

    pub(super) fn end_file(&mut self) {
        self.close(false);
    }

    /// Gives the parts of the current run its outcome.
    fn close(&mut self, is_test_output: bool) {
        let Run { tester, is_recorded, lost_line, follows_network, .. } = std::mem::take(&mut self.file.run);
        // Only the clock of a test's single network starts with the test.
        let duration_us = tester.duration_us.filter(|_| is_recorded && !follows_network && self.file.open.len() == 1);
        let (test, open) = (tester.finish(), std::mem::take(&mut self.file.open));
        self.has_tests |= test.has_passed.is_some() || self.file.phase != Phase::NoHeader;
        if open.is_empty() && test.has_passed == Some(false) && self.empty_failures.len() < EMPTY_FAILURES_MAX {
            self.empty_failures.push(EmptyRun { title: self.file.title.clone(), test: test.clone() });
        }
        for part in open.into_values() {
            let part = &mut self.parts[part];
            (part.test, part.is_recorded, part.lost_line) = (test.clone(), is_recorded, lost_line);
            part.test.silence_us = duration_us.map_or(0, |us| us.saturating_sub(part.latest_us.unsigned_abs()));
            part.is_test_output |= is_test_output;
        }
    }

    fn end_run(&mut self) {
        if !self.file.open.is_empty() {
            *self.file.repetitions.entry(self.file.title.clone()).or_default() += 1;
        }
        self.close(true);
    }

    /// Reads a line that is not about Raft. Returns whether it is a header of `go test -v`, the MIT labs' tester or
    /// GoogleTest that starts a run, or a line that ends one.
    pub(super) fn read_other(&mut self, line: &str) -> bool {
        static HEADER: Expression = Expression::new(
            r"^(?:[\d:./TZ -]+ )?\s*(?:(?:=== RUN|\[ RUN +\])\s+(?<run>\S+)|(?<test>Test(?: \(\w+\))?: .*)|\.\.\. Passed)",
        );
        let File { run, phase, .. } = &mut self.file;
        run.tester.read(line, *phase != Phase::NoHeader || run.is_recorded);
        let Some(found) = HEADER.is_match(line).then(|| HEADER.captures(line)).flatten() else { return false };
        let (next, title) = match (found.name("run"), found.name("test"), *phase) {
            (Some(title), ..) => (Phase::Setup, Some(title)),
            (_, Some(_), Phase::Setup) => (Phase::Running, None),
            // The tested program may print a line that looks like the lab's header.
            (_, Some(_), Phase::Running) if (run.is_announced || run.is_recorded) && !run.tester.has_result() => {
                return false;
            }
            (_, Some(_), _) if run.is_announced && !line.trim_end().ends_with("...") => return false,
            (_, Some(title), _) => (Phase::Running, Some(title)),
            _ => (Phase::Passed, None),
        };
        // Without any header, the end of a test is the only separator.
        let next = if (*phase, next) == (Phase::NoHeader, Phase::Passed) { Phase::NoHeader } else { next };
        let is_boundary = title.is_some() || next == Phase::NoHeader;
        if is_boundary {
            self.end_run();
            self.file.run.is_announced = next == Phase::Setup;
            self.file.title =
                title.map_or("", |it| it.as_str().trim_end_matches([' ', '.'])).chars().take(200).collect();
        }
        self.file.phase = next;
        is_boundary
    }

    pub(super) fn is_in_test(&self) -> bool {
        self.file.phase != Phase::NoHeader
    }

    pub(super) const fn is_recording(&self) -> bool {
        self.file.run.is_recorded
    }

    /// Marks the current run as the recorder's. Its earlier records may be the program's own output, and are dropped.
    pub(super) fn start_recording(&mut self) {
        self.drop_open_parts();
        (self.file.run.is_recorded, self.file.run.lost_line) = (true, None);
    }

    fn drop_open_parts(&mut self) {
        for part in std::mem::take(&mut self.file.open).into_values() {
            (self.parts[part].length, self.parts[part].records) = (0, Vec::new());
        }
    }

    /// Drops the lines before a test's first start if they have later times: the previous test's network printed them.
    fn drop_late_lines(&mut self, start_us: Option<i64>) {
        let parts = || self.file.open.values().map(|&part| &self.parts[part]);
        let lines: usize = parts().map(|part| part.statements).sum();
        let is_late = start_us.is_some_and(|us| parts().all(|part| part.latest_us > us));
        if is_late && lines <= LATE_LINES_MAX && self.is_in_test() && !self.file.run.tester.has_result() {
            self.late_lines += lines;
            self.drop_open_parts();
        }
    }

    /// Notes that a line of the current run is damaged.
    pub(super) fn record_lost_line(&mut self, line: u32) {
        self.file.run.lost_line.get_or_insert(line);
    }

    /// Notes that the recorder leaves out the rest of the current run.
    pub(super) fn halt(&mut self, line: u32, reason: &str) {
        self.record_lost_line(line);
        self.file.run.tester.halt(reason);
    }

    pub(super) fn is_between_tests(&self) -> bool {
        self.file.phase == Phase::Passed
    }

    /// Appends a record to the part for its run, system and group, which is created if necessary.
    pub(super) fn add(&mut self, format: Format, group: String, record: &Record<'_>) -> Result<(), FileProblem> {
        let key = (self.separates_systems.then_some(format), group);
        let at_us = record.draft.time.map(|time| time.local_us);
        if self.is_recording() && record.draft.what == EventKind::Start && !self.file.run.has_start {
            self.file.run.has_start = true;
            self.drop_late_lines(at_us);
        }
        let mut known = self.file.open.get(&key).copied();
        // The recorder's clock starts again with each network, whether or not a header says so.
        let may_restart = record.draft.what == EventKind::Start || self.file.phase != Phase::NoHeader;
        if self.is_recording() && may_restart && known.zip(at_us).is_some_and(|(it, us)| us < self.parts[it].latest_us)
        {
            let is_announced = self.file.run.is_announced;
            self.end_run();
            self.file.run =
                Run { is_announced, is_recorded: true, has_start: true, follows_network: true, ..Run::default() };
            known = None;
        }
        let file = &mut self.file;
        let place = known.unwrap_or_else(|| {
            *file.open.entry(key).or_insert_with_key(|(_, group)| {
                let separator = if file.title.is_empty() || group.is_empty() { "" } else { ", " };
                self.parts.push(Part {
                    file: file.name.clone(),
                    title: format!("{}{separator}{group}", file.title),
                    format,
                    repetition: file.repetitions.get(&file.title).copied().unwrap_or(0),
                    is_test_output: file.phase != Phase::NoHeader,
                    test: Outcome::default(),
                    is_recorded: false,
                    lost_line: None,
                    latest_us: i64::MIN,
                    nodes: BTreeSet::new(),
                    introductions: Some(Vec::new()),
                    named: BTreeSet::new(),
                    records: Vec::new(),
                    length: 0,
                    statements: 0,
                });
                self.parts.len() - 1
            })
        });
        self.parts[place].latest_us = at_us.unwrap_or(self.parts[place].latest_us);
        let (part, node) = (&mut self.parts[place], &record.draft.node);
        if !node.is_empty() && !part.nodes.contains(node) {
            part.nodes.insert(node.clone());
            // Kafka's brokers are observers, which can be left out, and a hashicorp/raft server may have many
            // addresses.
            self.has_too_many_nodes |=
                !matches!(format, Format::Kafka | Format::Hashicorp) && part.nodes.len() > usize::from(REPLICAS_MAX);
        }
        part.note_names(format, &record.draft);
        part.records = postcard::to_extend(record, std::mem::take(&mut part.records)).expect("records are plain data");
        part.length += 1;
        part.statements += usize::from(record.draft.is_counted());
        Limit::Sections.check(self.parts.len())
    }

    /// The parts of each section.
    pub(super) fn finish(self) -> Vec<Vec<Part>> {
        let (mut sections, mut places) = (Vec::<Vec<Part>>::new(), BTreeMap::new());
        for mut part in self.parts.into_iter().filter(|part| part.length > 0) {
            part.records.shrink_to_fit();
            let key = (part.title.clone(), part.repetition, self.separates_systems.then_some(part.format));
            // Two test outputs with lines of the same node are two executions, not one rotated log.
            let conflicts =
                |other: &Part| (part.is_test_output || other.is_test_output) && !part.nodes.is_disjoint(&other.nodes);
            match places.get(&key).map(|&place: &usize| &mut sections[place]) {
                Some(section) if !section.iter().any(conflicts) => section.push(part),
                _ => {
                    places.insert(key, sections.len());
                    sections.push(vec![part]);
                }
            }
        }
        sections
    }
}
