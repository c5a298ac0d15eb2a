//! Collects the problems that a server logs without a change of leader, such as "failed to heartbeat to" a peer.
//!
//! Such a line may repeat thousands of times, so the repetitions are counted in one [`ProblemReport`]. After all files
//! are read, each report gets the final names of its nodes, and is attached to a [`Section`].

use super::authors::Authors;
use super::draft::Draft;
use super::elections::elections;
use super::error::ReadError;
use super::expression::Expression;
use super::import::{Format, Import, Section};
use super::problem::{Problem, ProblemReport};
use super::sources;
use super::split::{Part, Record, Splitter};
use super::tester::shortened;
use super::timestamp;
use super::unwrap::origin;
use crate::raft::REPLICAS_MAX;
use std::collections::BTreeMap;

#[derive(Debug, Default)]
pub(super) struct ProblemReports {
    /// Each report, with the source of its first line until its node has the name that the election table uses.
    all: Vec<(ProblemReport, Option<Place>)>,
    /// The addresses of hashicorp/raft servers by ID, since statements name a peer by either.
    addresses: BTreeMap<String, String>,
}

/// The file of a line, and the host or pod in its prefix.
#[derive(Debug)]
struct Place {
    file: String,
    origin: String,
}

impl Place {
    fn source(&self) -> &str {
        sources::key(&self.origin, &self.file)
    }
}

/// The maximum number of problems that are kept. Each may name another node.
const TROUBLES_MAX: usize = REPLICAS_MAX as usize;
/// In a log with several elections, a problem is reported only if it has this many lines.
const LASTING_MIN: u32 = 50;

const fn format(trouble: &ProblemReport) -> Format {
    if matches!(trouble.problem, Problem::WrongVoterKey) { Format::Kafka } else { Format::Hashicorp }
}

fn product(line: &str) -> Option<&'static str> {
    let markers =
        [("storage.raft", "Vault"), ("nomad", "Nomad"), ("agent.server", "Consul"), ("raft", "hashicorp/raft")];
    markers.into_iter().find(|(marker, _)| line.contains(marker)).map(|(_, product)| product)
}

/// A provisional name for the node that wrote a line: its prefix, or else its file.
fn source<'a>(file: &'a str, line: &'a str) -> &'a str {
    let name = file.rsplit(['/', '\\']).next().map(|name| name.split_once(".log").map_or(name, |(stem, _)| stem));
    [origin(line), name.unwrap_or_default()].into_iter().find(|name| !name.is_empty()).unwrap_or("?")
}

impl ProblemReports {
    /// Counts the problem that a line states. Returns whether there is one.
    pub(super) fn read(&mut self, file: &str, number: u32, line: &str) -> bool {
        // The first letter of "failed" and "rejecting" is left out, since it may be a capital.
        static STATEMENT: Expression = Expression::new(
            "ailed to (?:contact|heartbeat to|[Aa]ppendEntries to|make [Rr]equestVote RPC)|ejecting (?:pre-)?vote request|sent a voter key",
        );
        let Some(statement) = STATEMENT.find(line) else { return false };
        let rest = &line[statement.end()..];
        let found = match statement.as_str() {
            text if text.starts_with("ailed") => self.unreachable_peer(rest),
            text if text.starts_with("ejecting") => rejected_candidate(rest),
            _ => wrong_voter_key(rest),
        };
        let Some((problem, subject, detail)) = found else { return false };
        let speaker = match problem {
            Problem::WrongVoterKey => kafka_node(line).map(|node| ("Kafka", node)),
            _ => product(line).map(|system| (system, source(file, line))),
        };
        let Some((system, node)) = speaker else { return false };
        let [system, node, subject, detail] = [system, node, subject, detail].map(shortened);
        let time = timestamp::of_line(line, statement.start());
        let trouble = ProblemReport { problem, system, node, subject, detail, count: 1, lines: [number; 2], time };
        let place = Place { file: file.to_owned(), origin: origin(line).to_owned() };
        self.add(trouble, Some(place).filter(|_| problem != Problem::WrongVoterKey));
        true
    }

    /// Parses the peer and the error from the text after "failed to contact" or the like, and records the peer's
    /// address.
    fn unreachable_peer<'a>(&mut self, rest: &'a str) -> Option<(Problem, &'a str, &'a str)> {
        static SERVER: Expression = Expression::new(
            r#"\{(?:Voter|Nonvoter|Staging) (\S+) ([^\s}]+)\}|"ID": ?"([^"]+)", ?"Address": ?"([^"]+)""#,
        );
        static PEER: Expression =
            Expression::new(r#"(?:server-id|peer)(?:=|": ?")([^\s"]+)|^ (\S+) in \d|^ (?:to )?(\S+:\d+): "#);
        static ERROR: Expression =
            Expression::new(r#"error(?:="|": ?")((?:[^"\\]|\\.)*)|error=(\S+)|(?:\}|:\d+): (.+)"#);
        let peer = match SERVER.captures(rest) {
            Some(server) => {
                let mut groups = server.iter().skip(1).flatten().map(|group| group.as_str());
                let (id, address) = groups.next().zip(groups.next())?;
                if self.addresses.len() < TROUBLES_MAX {
                    self.addresses.insert(shortened(id), shortened(address));
                }
                address
            }
            None => PEER.group(rest)?,
        };
        Some((Problem::UnreachablePeer, peer, ERROR.group(rest).unwrap_or_default()))
    }

    fn add(&mut self, new: ProblemReport, place: Option<Place>) {
        let source = place.as_ref().map(Place::source);
        let mut same_source = self.all.iter_mut().filter(|(_, place)| place.as_ref().map(Place::source) == source);
        if let Some((known, _)) = same_source.find(|(known, _)| known.is_same(&new)) {
            known.count += new.count;
            known.lines = [known.lines[0].min(new.lines[0]), known.lines[1].max(new.lines[1])];
            if !new.detail.is_empty() {
                known.detail = new.detail;
            }
        } else if self.all.len() < TROUBLES_MAX {
            self.all.push((new, place));
        }
    }

    /// Replaces the IDs of peers with their addresses.
    pub(super) fn use_addresses(&mut self) {
        for (trouble, place) in std::mem::take(&mut self.all) {
            let subject = self.addresses.get(&trouble.subject).unwrap_or(&trouble.subject).clone();
            self.add(ProblemReport { subject, ..trouble }, place);
        }
    }

    /// Gives the servers of one hashicorp/raft section their names in its election table.
    pub(super) fn name_servers<'a>(
        &mut self,
        title: &str,
        authors: &Authors<'_>,
        name: impl Fn(&str) -> Option<&'a String>,
    ) {
        for (trouble, place) in &mut self.all {
            // Several products may share a host and its journal.
            let is_same_product = ["Vault", "Nomad"].iter().all(|&it| title.ends_with(it) == (trouble.system == it));
            let Some(Place { file, origin }) = place.as_ref().filter(|_| is_same_product) else { continue };
            let [first, last] = trouble.lines.map(|line| authors.of_line(file, origin, line));
            let Some(node) = name(first).filter(|_| first == last) else { continue };
            trouble.node.clone_from(node);
            if let Some(subject) = name(authors.servers.name(&trouble.subject, trouble.time)) {
                trouble.subject.clone_from(subject);
            }
            *place = None;
        }
    }

    /// The parts of a new section for each system that has problems but no section. Their first lines are its events.
    pub(super) fn missing_sections(&mut self, import: &Import) -> Result<Vec<Vec<Part>>, ReadError> {
        for (trouble, _) in std::mem::take(&mut self.all) {
            self.add(trouble, None);
        }
        let mut splitter = Splitter::new(true);
        for (trouble, _) in self.all.iter().filter(|(trouble, _)| section_of(import, trouble).is_none()) {
            let draft = Draft { node: trouble.node.clone(), time: trouble.time, ..Draft::default() };
            let record =
                Record { line: trouble.lines[0], origin: "", may_lack_start: false, may_lack_end: false, draft };
            let added = splitter.add(format(trouble), String::new(), &record);
            added.map_err(|problem| ReadError::File { name: String::new(), problem })?;
        }
        Ok(splitter.finish())
    }

    /// Gives each problem to its section.
    pub(super) fn finish(self, import: &mut Import) {
        let all = self.all.into_iter().map(|(trouble, _)| trouble);
        // Single rejections are part of any election.
        for trouble in all.filter(|it| it.problem != Problem::RejectedCandidate || it.count > 1) {
            if let Some(section) = section_of(import, &trouble) {
                import.sections[section].troubles.push(trouble);
            }
        }
        // A change of leader causes such lines, and the election table already explains it.
        for section in import.sections.iter_mut().filter(|it| !it.troubles.is_empty()) {
            if elections(&section.trace).len() > 1 {
                section.troubles.retain(|trouble| trouble.count >= LASTING_MIN);
            }
        }
    }
}

/// The section of the same system with the nearest line.
fn section_of(import: &Import, trouble: &ProblemReport) -> Option<usize> {
    let distance = |it: &Section| it.trace.events.iter().map(|event| event.line.abs_diff(trouble.lines[0])).min();
    let sections = import.sections.iter().enumerate().filter(|(_, it)| it.trace.format == format(trouble));
    sections.min_by_key(|(_, section)| distance(section)).map(|(place, _)| place)
}

fn rejected_candidate(rest: &str) -> Option<(Problem, &str, &str)> {
    static CANDIDATE: Expression = Expression::new(r#"^ from (\S+) since|(?:from|candidate)(?:=|": ?")([^\s"]+)"#);
    static REASON: Expression = Expression::new(r" since ([a-z ]*[a-z])");
    Some((Problem::RejectedCandidate, CANDIDATE.group(rest)?, REASON.group(rest)?))
}

fn wrong_voter_key(rest: &str) -> Option<(Problem, &str, &str)> {
    static KEYS: Expression = Expression::new(r"ReplicaKey\((.*?)\)\]?\) in .* local key \((.*?)\);");
    let keys = KEYS.captures(rest)?;
    Some((Problem::WrongVoterKey, keys.get(1)?.as_str(), keys.get(2)?.as_str()))
}

fn kafka_node(line: &str) -> Option<&str> {
    static NODE: Expression = Expression::new(r"\[RaftManager (?:id|nodeId)=(\d+)\]");
    NODE.group(line)
}
