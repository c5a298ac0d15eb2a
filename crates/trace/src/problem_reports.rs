//! Collects the problems that a server logs without a change of leader, such as "failed to heartbeat to" a peer.
//!
//! Such a line may repeat thousands of times, so the repetitions are counted in one [`ProblemReport`]. After all files
//! are read, each report gets the final names of its nodes, and is attached to a [`Section`].

use crate::authors::Authors;
use crate::elections::elections;
use crate::error::ReadError;
use crate::format::Format;
use crate::import::{Import, Section};
use crate::lazy_regex::LazyRegex;
use crate::parsed_line::ParsedLine;
use crate::problem::{Problem, ProblemReport, SlowWrite};
use crate::sources;
use crate::split::{Record, SectionPart, Splitter};
use crate::test_outcome::shortened;
use crate::timeline::{Claim, TimedLine, Timeline, Timelines};
use crate::timestamp::{self, Stamp};
use crate::unwrap::origin;
use raftwerk_engine::raft::REPLICAS_MAX;
use regex::Captures;
use std::collections::BTreeMap;

#[derive(Debug, Default)]
pub(crate) struct ProblemReports {
    /// Each report, with the source of its first line. The source is needed to find the node's final name, and is
    /// `None` once the node has that name.
    reports: Vec<(ProblemReport, Option<LineSource>)>,
    /// The addresses of hashicorp/raft servers by ID, since statements name a peer by either.
    addresses: BTreeMap<String, String>,
    /// The times of the lines that do not name their node.
    timelines: BTreeMap<Product, Timelines>,
    /// The server that last named itself in a line of the current file without a prefix.
    last_author: Option<String>,
    /// How often that server has changed in the current file.
    author_changes: usize,
}

/// A log format, and for hashicorp/raft the Raft group. Several products may share a host and its journal.
type Product = (Format, Option<&'static str>);

/// `title` is a system's name or a section's title. That of a section from Vault or Nomad ends with the product's name.
fn product(format: Format, title: &str) -> Product {
    (format, ["Vault", "Nomad"].into_iter().find(|name| title.ends_with(name)))
}

/// The file of a line, and the host or pod in its prefix.
#[derive(Debug)]
struct LineSource {
    file: String,
    origin: String,
    /// Keeps the problems of each server apart in a file that joins their logs.
    author_changes: usize,
    /// Whether the line is about a non-voter, as which a new server joins.
    names_nonvoter: bool,
}

impl LineSource {
    fn source(&self) -> (&str, &str, usize) {
        (&self.file, &self.origin, self.author_changes)
    }
}

/// The maximum number of problems that are kept, of each file and in all. Each may name another node.
const REPORTS_MAX: usize = REPLICAS_MAX as usize;
/// In a log with several elections, a problem is reported only if it has this many lines.
const PERSISTENT_LINES_MIN: u32 = 50;
/// etcd warns of a write that takes this long. TiKV also warns if it spent the time on something other than the disk.
const SLOW_WRITE_MIN_US: u64 = 1_000_000;

/// hashicorp/raft logs this once a peer accepts its entries.
const RECOVERY: &str = "pipelining replication";

fn product_name(line: &str) -> Option<&'static str> {
    let markers =
        [("storage.raft", "Vault"), ("nomad", "Nomad"), ("agent.server", "Consul"), ("raft", "hashicorp/raft")];
    markers.into_iter().find(|(marker, _)| line.contains(marker)).map(|(_, product)| product)
}

/// A provisional name for the node that wrote a line: its prefix, or else its file.
fn source<'a>(file: &'a str, line: &'a str) -> &'a str {
    let name = sources::source_key("", file).rsplit(['/', '\\']).next();
    [origin(line), name.unwrap_or_default()]
        .into_iter()
        .find(|name| !name.is_empty())
        .unwrap_or(sources::UNNAMED_SOURCE)
}

impl ProblemReports {
    pub(crate) fn start_file(&mut self) {
        (self.last_author, self.author_changes) = (None, 0);
    }

    pub(crate) fn remove_file(&mut self, name: &str) {
        self.reports.retain(|(_, line_source)| line_source.as_ref().is_none_or(|line_source| line_source.file != name));
        self.timelines.values_mut().for_each(|timelines| timelines.retain(|(file, _), _| file != name));
    }

    /// Records that a hashicorp/raft server names itself in a line without a prefix.
    pub(crate) fn record_author(&mut self, node: &str) {
        let previous_author = self.last_author.replace(node.to_owned());
        self.author_changes += usize::from(previous_author.is_some_and(|author| author != node));
    }

    /// Counts the problem that a line states. Returns whether there is one.
    pub(crate) fn read(&mut self, file: &str, line_number: u32, line: &str) -> bool {
        // The first letter of "failed" and "rejecting" is left out, since it may be a capital.
        static STATEMENT: LazyRegex = LazyRegex::new(concat!(
            "ailed to (?:contact|heartbeat to|[Aa]ppendEntries to|make [Rr]equestVote RPC)",
            "|ejecting (?:pre-)?vote request|sent a voter key|pipelining replication",
            "|sync duration of|slow fdatasync|async write too slow|send out heartbeat on time",
        ));
        let Some(statement) = STATEMENT.find(line) else { return false };
        let after_statement = &line[statement.end()..];
        let time = timestamp::of_line(line, statement.start());
        let mut slowest_write = None;
        let parsed_problem = match statement.as_str() {
            text if text.starts_with("ailed") || text == RECOVERY => self.parse_unreachable_peer(after_statement),
            text if text.starts_with("ejecting") => parse_rejected_candidate(after_statement),
            "sent a voter key" => parse_wrong_voter_key(after_statement),
            "send out heartbeat on time" => Some((Problem::LateHeartbeat, "", "")),
            _ => {
                slowest_write = parse_slow_write(after_statement, line_number, time);
                slowest_write.map(|_| (Problem::SlowDisk, "", ""))
            }
        };
        let Some((problem, subject, detail)) = parsed_problem else { return false };
        let author = match problem {
            Problem::WrongVoterKey => kafka_node(line).map(|node_name| (Format::Kafka, "Kafka", node_name)),
            Problem::SlowDisk | Problem::LateHeartbeat => Some(match tikv_store(line) {
                Some(store) => (Format::RaftRs, "TiKV", store),
                None => (Format::Etcd, "etcd", source(file, line)),
            }),
            _ => product_name(line).map(|system| (Format::Hashicorp, system, source(file, line))),
        };
        let Some((format, system, node_name)) = author else { return false };
        let [system, node_name, subject, detail] = [system, node_name, subject, detail].map(shortened);
        let report = ProblemReport {
            problem,
            system,
            node: node_name,
            subject,
            detail,
            count: 1,
            lines: [line_number; 2],
            slowest_write,
            format,
            time,
        };
        let line_source = LineSource {
            file: file.to_owned(),
            origin: origin(line).to_owned(),
            author_changes: self.author_changes,
            names_nonvoter: line.contains("{Nonvoter "),
        };
        if statement.as_str() == RECOVERY {
            self.forget_failures_of_join(&report, &line_source);
            return false;
        }
        if let (Format::Etcd | Format::Hashicorp, Some(stamp)) = (format, time) {
            let is_replication = problem == Problem::UnreachablePeer && !statement.as_str().ends_with("RPC");
            let claim = if is_replication { Claim::Replicates } else { Claim::None };
            let timelines = self.timelines.entry(product(format, &report.system)).or_default();
            let timeline = timelines.entry((line_source.file.clone(), line_source.origin.clone())).or_default();
            timeline.add(TimedLine { number: line_number, stamp, is_named: false, claim });
        }
        self.add(report, Some(line_source));
        true
    }

    /// Forgets the failures to reach a new server that precede its `recovery`. It was still starting then.
    fn forget_failures_of_join(&mut self, recovery: &ProblemReport, recovery_source: &LineSource) {
        let local_us = |report: &ProblemReport| report.time.map(|time| time.local_us);
        self.reports.retain(|(report, line_source)| {
            let is_join = |source: &LineSource| source.names_nonvoter && source.source() == recovery_source.source();
            !(line_source.as_ref().is_some_and(is_join)
                && report.is_same_problem(recovery)
                && local_us(report) <= local_us(recovery))
        });
    }

    /// A line that shows that the problems of several servers have the same file and prefix.
    pub(crate) fn first_mixed_line(&self) -> Option<u32> {
        self.timelines.values().flat_map(Timelines::values).find_map(Timeline::second_account)
    }

    /// The times of the problems that belong with a section's lines. In a test's output, they may be from another run.
    pub(crate) fn timelines(&self, part: &SectionPart) -> Option<&Timelines> {
        self.timelines.get(&product(part.format, &part.title)).filter(|_| !part.is_test_output)
    }

    /// Parses the peer and the error from the text after "failed to contact" or the like, and records the peer's
    /// address.
    fn parse_unreachable_peer<'a>(&mut self, after_statement: &'a str) -> Option<(Problem, &'a str, &'a str)> {
        // `{Voter n2 10.0.0.2:8300}`, or the same ID and address as JSON.
        static SERVER: LazyRegex = LazyRegex::new(
            r#"\{(?:Voter|Nonvoter|Staging) (\S+) ([^\s}]+)\}|"ID": ?"([^"]+)", ?"Address": ?"([^"]+)""#,
        );
        // `server-id=n2`, `peer=n2`, or the older sentences ` n2 in 500ms` and ` 10.0.0.2:8300: `.
        static PEER: LazyRegex =
            LazyRegex::new(r#"(?:server-id|peer)(?:=|": ?")([^\s"]+)|^ (\S+) in \d|^ (?:to )?(\S+:\d+): "#);
        // `error="connection refused"`, `error=EOF`, or the text after the peer and a colon.
        static ERROR: LazyRegex = LazyRegex::new(r#"error(?:="|": ?")((?:[^"\\]|\\.)*)|error=(\S+)|(?:\}|:\d+): (.+)"#);
        let peer = match SERVER.captures(after_statement) {
            Some(server_captures) => {
                let mut groups = server_captures.iter().skip(1).flatten().map(|group| group.as_str());
                let (id, address) = groups.next().zip(groups.next())?;
                if self.addresses.len() < REPORTS_MAX {
                    self.addresses.insert(shortened(id), shortened(address));
                }
                address
            }
            None => PEER.first_group(after_statement)?,
        };
        Some((Problem::UnreachablePeer, peer, ERROR.first_group(after_statement).unwrap_or_default()))
    }

    /// Adds a report, or merges it into an earlier one about the same problem from the same source.
    fn add(&mut self, new_report: ProblemReport, line_source: Option<LineSource>) {
        let source = line_source.as_ref().map(LineSource::source);
        let file = source.map(|(file, ..)| file);
        let is_same_file = |other: &Option<LineSource>| other.as_ref().map(|other| other.file.as_str()) == file;
        let file_report_count = self.reports.iter().filter(|(_, other)| is_same_file(other)).count();
        let mut same_source_reports =
            self.reports.iter_mut().filter(|(_, line_source)| line_source.as_ref().map(LineSource::source) == source);
        if let Some((existing_report, _)) =
            same_source_reports.find(|(existing_report, _)| existing_report.is_same_problem(&new_report))
        {
            existing_report.count += new_report.count;
            existing_report.lines =
                [existing_report.lines[0].min(new_report.lines[0]), existing_report.lines[1].max(new_report.lines[1])];
            let longest_us = |report: &ProblemReport| report.slowest_write.map(|write| write.duration_us);
            if longest_us(&new_report) > longest_us(existing_report) {
                existing_report.slowest_write = new_report.slowest_write;
            }
            if !new_report.detail.is_empty() {
                existing_report.detail = new_report.detail;
            }
        } else if file_report_count < REPORTS_MAX {
            self.reports.push((new_report, line_source));
        }
    }

    /// Replaces the IDs of peers with their addresses.
    pub(crate) fn replace_ids_with_addresses(&mut self) {
        for (report, line_source) in std::mem::take(&mut self.reports) {
            let subject = self.addresses.get(&report.subject).unwrap_or(&report.subject).clone();
            self.add(ProblemReport { subject, ..report }, line_source);
        }
    }

    /// Gives the servers of one section their names in its election table. A report that may add up the lines of
    /// several servers is dropped; the result has the number of lines and the first line of each such report.
    pub(crate) fn name_servers<'a>(
        &mut self,
        format: Format,
        section_title: &str,
        authors: &Authors<'_>,
        display_name: impl Fn(&str) -> Option<&'a String>,
    ) -> Vec<(usize, u32)> {
        let mut dropped_lines = Vec::new();
        self.reports.retain_mut(|(report, line_source)| {
            let is_same_product = product(report.format, &report.system) == product(format, section_title)
                && matches!(format, Format::Etcd | Format::Hashicorp);
            let Some(LineSource { file, origin, .. }) = line_source.as_ref().filter(|_| is_same_product) else {
                return true;
            };
            let [first_author, last_author] = report.lines.map(|line| authors.author_of_line(file, origin, line));
            let Some(author) = first_author.filter(|_| first_author == last_author) else {
                dropped_lines.push((report.count as usize, report.lines[0]));
                return false;
            };
            if let Some(node_name) = display_name(author) {
                report.node.clone_from(node_name);
                if let Some(subject) = display_name(authors.servers.server_name(&report.subject, report.time)) {
                    report.subject.clone_from(subject);
                }
                *line_source = None;
            }
            true
        });
        dropped_lines
    }

    /// Creates the parts of a section for each system whose log has only problems and no Raft events, so that the
    /// problems can be shown. The first line of each report becomes an event.
    pub(crate) fn missing_sections(&mut self, import: &Import) -> Result<Vec<Vec<SectionPart>>, ReadError> {
        // Merge the reports from different sources that now have the same node name.
        for (report, _) in std::mem::take(&mut self.reports) {
            self.add(report, None);
        }
        // With `true`, each system gets a section of its own.
        let mut splitter = Splitter::new(true);
        for (report, _) in self.reports.iter().filter(|(report, _)| nearest_section_index(import, report).is_none()) {
            let parsed_line = ParsedLine { node: report.node.clone(), time: report.time, ..ParsedLine::default() };
            let record =
                Record { line: report.lines[0], origin: "", may_lack_start: false, may_lack_end: false, parsed_line };
            let add_result = splitter.add(report.format, String::new(), &record);
            add_result.map_err(|problem| ReadError::File { name: String::new(), problem })?;
        }
        Ok(splitter.finish())
    }

    /// Gives each problem to its section.
    pub(crate) fn attach_to_sections(self, import: &mut Import) {
        let reports = self.reports.into_iter().map(|(report, _)| report);
        // Single rejections are part of any election.
        for report in reports.filter(|report| report.problem != Problem::RejectedCandidate || report.count > 1) {
            if let Some(section_index) = nearest_section_index(import, &report) {
                import.sections[section_index].troubles.push(report);
            }
        }
        // A change of leader causes such lines, and the election table already explains it. It does not cause a
        // slow disk or a late heartbeat, but may be the result of one.
        for section in import.sections.iter_mut().filter(|section| !section.troubles.is_empty()) {
            if elections(&section.trace, &section.calls).len() > 1 {
                section.troubles.retain(|report| {
                    report.count >= PERSISTENT_LINES_MIN
                        || matches!(report.problem, Problem::SlowDisk | Problem::LateHeartbeat)
                });
            }
        }
    }
}

/// The section of the same system with the nearest line.
fn nearest_section_index(import: &Import, report: &ProblemReport) -> Option<usize> {
    let line_distance =
        |section: &Section| section.trace.events.iter().map(|event| event.line.abs_diff(report.lines[0])).min();
    let sections = import.sections.iter().enumerate().filter(|(_, section)| section.trace.format == report.format);
    sections.min_by_key(|(_, section)| line_distance(section)).map(|(index, _)| index)
}

/// Parses the candidate and the reason from the text after "rejecting vote request", such as ` since we have a leader:
/// from=10.0.0.2:8300`.
fn parse_rejected_candidate(after_statement: &str) -> Option<(Problem, &str, &str)> {
    static CANDIDATE: LazyRegex = LazyRegex::new(r#"^ from (\S+) since|(?:from|candidate)(?:=|": ?")([^\s"]+)"#);
    static REASON: LazyRegex = LazyRegex::new(r" since ([a-z ]*[a-z])");
    Some((Problem::RejectedCandidate, CANDIDATE.first_group(after_statement)?, REASON.first_group(after_statement)?))
}

/// Parses the key that a request was addressed to, and the node's own key, from the text after Kafka's "sent a voter
/// key".
fn parse_wrong_voter_key(after_statement: &str) -> Option<(Problem, &str, &str)> {
    static KEYS: LazyRegex = LazyRegex::new(r"ReplicaKey\((.*?)\)\]?\) in .* local key \((.*?)\);");
    let keys = KEYS.captures(after_statement)?;
    Some((Problem::WrongVoterKey, keys.get(1)?.as_str(), keys.get(2)?.as_str()))
}

/// Parses the longest write from the text after a warning about the disk, unless it is too short to report. etcd prints
/// ` 6.5s` or `"took":"1m6.5s"`. TiKV prints its phases in order: `write_kv: 0s, write_raft: 6.5s, send: 0s, callback: 0s`.
fn parse_slow_write(after_statement: &str, line: u32, logged_at: Option<Stamp>) -> Option<SlowWrite> {
    static PHASE: LazyRegex = LazyRegex::new(concat!(
        r#"(?:^|took|write_kv|write_raft|(?<after_disk>send|callback))[":= ]+"#,
        r"(?:(?<hours>\d{1,6})h)?(?:(?<minutes>\d\d?)m)?(?<seconds>\d{1,9})(?:\.(?<fraction>\d+))?s",
    ));
    let phases: Vec<_> = PHASE.captures_iter(after_statement).collect();
    let writes = phases.iter().enumerate().filter(|(_, phase)| phase.name("after_disk").is_none());
    let (position, longest_write) = writes.max_by_key(|(_, phase)| duration_us(phase))?;
    // The warning is logged when the last phase has ended.
    let age_us = phases[position..].iter().map(duration_us).fold(0, u64::saturating_add);
    let start = logged_at.map(|stamp| Stamp { local_us: stamp.local_us.saturating_sub_unsigned(age_us), ..stamp });
    let write = SlowWrite { duration_us: duration_us(longest_write), line, start };
    (write.duration_us >= SLOW_WRITE_MIN_US).then_some(write)
}

fn duration_us(phase: &Captures<'_>) -> u64 {
    let digits = |group| phase.name(group).map_or("", |capture| capture.as_str());
    let number = |group| digits(group).parse::<u64>().unwrap_or(0);
    let seconds = (number("hours") * 60 + number("minutes")) * 60 + number("seconds");
    let fraction_us = format!("{:0<6.6}", digits("fraction")).parse::<u64>().unwrap_or(0);
    seconds * 1_000_000 + fraction_us
}

fn tikv_store(line: &str) -> Option<&str> {
    static STORE: LazyRegex = LazyRegex::new(r"\[(store \d+)\]");
    STORE.first_group(line)
}

fn kafka_node(line: &str) -> Option<&str> {
    static NODE: LazyRegex = LazyRegex::new(r"\[RaftManager (?:id|nodeId)=(\d+)\]");
    NODE.first_group(line)
}
