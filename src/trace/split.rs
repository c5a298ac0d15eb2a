//! Separates test runs, Raft groups and systems, each of which has its own terms and must be checked on its own.

use super::draft::Draft;
use super::error::{FileProblem, Limit};
use super::expression::Expression;
use super::import::Format;
use crate::raft::REPLICAS_MAX;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// A line that a reader understood.
#[derive(Debug, Serialize, Deserialize)]
pub(super) struct Record<'a> {
    pub line: u32,
    /// The process that the line's prefix names.
    pub origin: &'a str,
    /// The file may have been cut within the node's name, or within the line's last number.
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
    pub has_passed: Option<bool>,
    nodes: BTreeSet<String>,
    /// If all records are JSON lines, which name their own node: those that name any node for the first time.
    pub introductions: Option<Vec<Draft>>,
    named: BTreeSet<String>,
    /// Serialized, because most fields of a record are absent: this takes about a seventh of the memory.
    records: Vec<u8>,
    length: usize,
    /// The records that stand for an understood line.
    pub statements: usize,
}

impl Part {
    /// Saves two passes over the records, which take most of the time of a long recording.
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

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Phase {
    #[default]
    NoHeader,
    /// After `=== RUN`. The course's own header may follow, within the same run.
    Setup,
    Running,
    Passed,
}

#[derive(Debug, Default)]
struct File {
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
}

impl Splitter {
    pub(super) fn new(separates_systems: bool) -> Self {
        Self { parts: Vec::new(), file: File::default(), separates_systems, has_too_many_nodes: false }
    }

    pub(super) fn start_file(&mut self, name: &str) {
        self.file = File { name: name.to_owned(), ..File::default() };
    }

    /// Starts or ends a run if the line is from `go test -v`, the MIT labs' tester or GoogleTest.
    pub(super) fn read_header(&mut self, line: &str) {
        static HEADER: Expression = Expression::new(
            r"^(?:[\d:./TZ -]+ )?\s*(?:(?:=== RUN|\[ RUN +\])\s+(?<run>\S+)|(?<test>Test(?: \(\w+\))?: .*)|\.\.\. Passed)",
        );
        self.read_outcome(line);
        let Some(found) = HEADER.is_match(line).then(|| HEADER.captures(line)).flatten() else { return };
        let file = &mut self.file;
        let (phase, title) = match (found.name("run"), found.name("test"), file.phase) {
            (Some(title), ..) => (Phase::Setup, Some(title)),
            (_, Some(_), Phase::Setup) => (Phase::Running, None),
            (_, Some(title), _) => (Phase::Running, Some(title)),
            _ => (Phase::Passed, None),
        };
        // Without any header, the end of a test is the only separator.
        file.phase = if (file.phase, phase) == (Phase::NoHeader, Phase::Passed) { Phase::NoHeader } else { phase };
        if title.is_some() || file.phase == Phase::NoHeader {
            if !file.open.is_empty() {
                *file.repetitions.entry(file.title.clone()).or_default() += 1;
            }
            std::mem::take(&mut file.open).into_values().for_each(|part| self.parts[part].is_test_output = true);
            file.title = title.map_or("", |it| it.as_str().trim_end_matches([' ', '.'])).chars().take(200).collect();
        }
    }

    fn read_outcome(&mut self, line: &str) {
        static OUTCOME: Expression = Expression::new(
            r"^(?:[\d:./TZ -]+ )?\s*(--- (?:PASS|FAIL):|\.\.\. Passed|\[ +(?:OK|FAILED) +\]|panic: test timed out)",
        );
        let Some(outcome) = OUTCOME.is_match(line).then(|| OUTCOME.group(line)).flatten() else { return };
        let has_passed = ["PASS", "Passed", "OK"].iter().any(|word| outcome.contains(word));
        for &part in self.file.open.values() {
            let known = &mut self.parts[part].has_passed;
            // Go's race detector can fail a test that has passed. GoogleTest repeats earlier failures at the end.
            *known = known.filter(|_| outcome != "--- FAIL:").or(Some(has_passed));
        }
    }

    pub(super) fn is_between_tests(&self) -> bool {
        self.file.phase == Phase::Passed
    }

    pub(super) fn add(&mut self, format: Format, group: String, record: &Record<'_>) -> Result<(), FileProblem> {
        let file = &mut self.file;
        let system = self.separates_systems.then_some(format);
        let place = *file.open.entry((system, group)).or_insert_with_key(|(_, group)| {
            let separator = if file.title.is_empty() || group.is_empty() { "" } else { ", " };
            self.parts.push(Part {
                file: file.name.clone(),
                title: format!("{}{separator}{group}", file.title),
                format,
                repetition: file.repetitions.get(&file.title).copied().unwrap_or(0),
                is_test_output: file.phase != Phase::NoHeader,
                has_passed: None,
                nodes: BTreeSet::new(),
                introductions: Some(Vec::new()),
                named: BTreeSet::new(),
                records: Vec::new(),
                length: 0,
                statements: 0,
            });
            self.parts.len() - 1
        });
        let (part, node) = (&mut self.parts[place], &record.draft.node);
        if !node.is_empty() && !part.nodes.contains(node) {
            part.nodes.insert(node.clone());
            // Kafka's brokers are observers, which can be left out, and a hashicorp/raft server may have many addresses.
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
        for mut part in self.parts {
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
