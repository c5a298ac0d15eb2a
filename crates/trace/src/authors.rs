//! Determines the *author* of each log line: the node that wrote it.
//!
//! Many lines, such as "shutting down", do not name their node. Such a line is attributed to the node that names itself
//! in the surrounding lines of the same [`Stream`], or else to its [source](crate::sources), such as its pod or file.
//! Nothing is guessed: where a stream has the lines of several servers, a line goes to one of them only if the times show
//! where its log begins or ends. If that would distort the account, [`Authors::first_mixed_line`] ends the import.

use crate::error::ReadError;
use crate::format::Format;
use crate::line::{EventKind, Note};
use crate::parsed_line::ParsedLine;
use crate::servers::Servers;
use crate::sources::{Sources, UNNAMED_SOURCE};
use crate::split::{Record, SectionPart};
use crate::timeline::{Claim, TimedLine, Timeline, Timelines};
use raftwerk_engine::raft::RoleKind;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

/// The most nodes in one stream, before clusters are separated and Kafka's observers are left out.
const STREAM_NODES_MAX: usize = 250;

/// The lines of one file that have the same [prefix](crate::unwrap::origin), such as `etcd-1 |`.
#[derive(Default)]
struct Stream {
    /// The first and last line in which each node names itself.
    line_spans: BTreeMap<String, (u32, u32)>,
    /// Whether some line is certainly about Raft. A shutdown message, for example, could be from any program.
    is_raft: bool,
    /// The lines that have a role. A start counts as unattached, and a timeout as prospective.
    role_changes: Vec<RoleChange>,
    timeline: Timeline,
    /// The [jumps](Timeline::jumps) of `timeline`.
    jumps: Vec<RangeInclusive<u32>>,
    /// The lines in which a server starts, in order.
    start_lines: Vec<u32>,
}

#[derive(Clone, Copy)]
struct RoleChange {
    line_number: u32,
    local_us: Option<i64>,
    role: RoleKind,
}

impl Stream {
    fn track_role(&mut self, line_number: u32, parsed_line: &ParsedLine) {
        let role = match (&parsed_line.event_kind, parsed_line.role) {
            (EventKind::Start | EventKind::Note(Note::NewServer), _) => RoleKind::Unattached,
            (EventKind::Note(Note::Timeout { .. }), _) => RoleKind::Prospective,
            (_, Some(role)) => role,
            _ => return,
        };
        self.role_changes.push(RoleChange { line_number, local_us: parsed_line.time.map(|time| time.local_us), role });
    }

    /// The first line that cannot be from the same hashicorp/raft server as the one before, read in either order.
    fn impossible_transition(&self) -> Option<u32> {
        use RoleKind::{Leader, Prospective};
        // A leader does not time out, and a timeout does not lead straight to leadership. Nor does a server enter the
        // same role twice in a row, although it may time out repeatedly.
        let first_in = |changes: &[RoleChange]| {
            changes.array_windows().find_map(|[previous, next]| match (previous.role, next.role) {
                (Prospective, Leader) | (Leader, Prospective) => Some(next.line_number),
                (previous_role, role) => (previous_role == role && role != Prospective).then_some(next.line_number),
            })
        };
        let line_number = first_in(&self.role_changes)?;
        // An export that is sorted newest first may keep the order of the lines within each millisecond.
        let mut changes = self.role_changes.clone();
        let is_newest_first = changes.iter().rev().is_sorted_by_key(|change| change.local_us.map(|us| us / 1_000));
        changes.sort_by_key(|change| change.local_us);
        (!is_newest_first || first_in(&changes).is_some()).then_some(line_number)
    }

    /// Whether time jumps back between these two lines.
    fn has_jump(&self, from_line: u32, to_line: u32) -> bool {
        let first_jump = self.jumps.get(self.jumps.partition_point(|jump| *jump.start() < from_line));
        first_jump.is_some_and(|jump| *jump.end() <= to_line)
    }

    /// Whether a server starts after the one line, and by the other.
    fn has_start(&self, after_line: u32, to_line: u32) -> bool {
        let first_start = self.start_lines.get(self.start_lines.partition_point(|&line| line <= after_line));
        first_start.is_some_and(|&line| line <= to_line)
    }

    /// The author of a line that names none, unless the lines of several nodes are interleaved around it. Between the
    /// lines of two nodes, it is the node from which no jump of the time separates it. Without any jump, a startup
    /// message belongs to the next node, and a line before that node's start to the previous one.
    fn author(&self, line_number: u32, is_startup: bool) -> Option<&String> {
        let mut enclosing_spans = self
            .line_spans
            .iter()
            .filter(|(_, (first_line, last_line))| (first_line..=last_line).contains(&&line_number));
        if let Some((node, _)) = enclosing_spans.next() {
            return enclosing_spans.next().is_none().then_some(node);
        }
        let previous_span = self
            .line_spans
            .iter()
            .filter(|(_, (_, last_line))| *last_line < line_number)
            .max_by_key(|(_, (_, last_line))| *last_line);
        let next_span = self
            .line_spans
            .iter()
            .filter(|(_, (first_line, _))| *first_line > line_number)
            .min_by_key(|(_, (first_line, _))| *first_line);
        let overlaps_other_span = |(node, (start, end)): (&String, &(u32, u32))| {
            self.line_spans.iter().any(|(other_node, (first_line, last_line))| {
                other_node != node && first_line < end && start < last_line
            })
        };
        let is_joined_to_previous =
            previous_span.is_some_and(|(_, &(_, last_line))| !self.has_jump(last_line, line_number));
        let is_joined_to_next = next_span.is_some_and(|(_, &(first_line, _))| !self.has_jump(line_number, first_line));
        // etcd names its node one line before they log its start.
        let precedes_start =
            || next_span.is_some_and(|(_, &(first_line, _))| self.has_start(line_number, first_line + 1));
        let nearest_span = match (is_joined_to_previous, is_joined_to_next) {
            // The line may be from an older file of the only node.
            _ if self.line_spans.len() == 1 => previous_span.or(next_span),
            (true, false) => previous_span,
            (false, true) => next_span,
            (true, true) if is_startup => next_span,
            (true, true) if precedes_start() => previous_span,
            _ => None,
        };
        nearest_span.filter(|&nearest_span| !overlaps_other_span(nearest_span)).map(|(node, _)| node)
    }
}

fn claim(parsed_line: &ParsedLine) -> Claim {
    match parsed_line.event_kind {
        _ if parsed_line.alias.as_ref().is_some_and(|alias| alias.is_banner) => Claim::Starts,
        EventKind::Start | EventKind::Note(Note::NewServer) => Claim::Starts,
        EventKind::Stop => Claim::Stops,
        _ => parsed_line.role.map_or(Claim::None, Claim::Role),
    }
}

/// Whether a server logs this line shortly before it names itself.
fn is_startup(parsed_line: &ParsedLine) -> bool {
    claim(parsed_line) == Claim::Starts || matches!(parsed_line.event_kind, EventKind::Note(Note::Timeout { .. }))
}

/// Whether the account loses something without this line. Any program may log that it shuts down, periodic errors
/// repeat what other lines say, and a new configuration explains no election.
const fn is_about_raft(parsed_line: &ParsedLine) -> bool {
    match parsed_line.event_kind {
        EventKind::Stop | EventKind::Note(Note::ShuttingDown | Note::Pause { .. }) => false,
        EventKind::Note(Note::ProbeFailed(_) | Note::NoLeader) => false,
        EventKind::State if parsed_line.voters.is_some() => false,
        _ => parsed_line.is_event(),
    }
}

/// The peer that a line's author answers or tries to reach. It is never the author itself.
fn contacted_peer(parsed_line: &ParsedLine) -> Option<&String> {
    match &parsed_line.event_kind {
        EventKind::Send(message) => Some(&message.to),
        EventKind::Note(
            Note::RequestFailed(peer, _) | Note::Unreachable(peer) | Note::Reachable(peer) | Note::ProbeFailed(peer),
        ) => Some(peer),
        _ => None,
    }
}

/// Attributes log lines to nodes. The lines of one section of the input come in *parts*, one for each file, and a
/// *record* is a line that a parser has recognised. A record's `origin` is its prefix.
pub(crate) struct Authors<'a> {
    section_parts: &'a [SectionPart],
    /// The streams of each part, by prefix.
    streams_by_part: Vec<BTreeMap<&'a str, Stream>>,
    sources: Sources,
    /// The nodes that name themselves in each source, in any file.
    nodes_by_source: BTreeMap<String, BTreeSet<String>>,
    pub servers: Servers,
}

impl<'a> Authors<'a> {
    /// `problem_timelines` has the times of the [problems](crate::problem_reports), whose lines are no records.
    pub(crate) fn new(
        section_parts: &'a [SectionPart],
        problem_timelines: Option<&Timelines>,
    ) -> Result<Self, ReadError> {
        let sources = Sources::new(section_parts);
        let servers = Servers::new(section_parts, &sources);
        let (mut streams_by_part, mut nodes_by_source) = (Vec::new(), BTreeMap::<_, BTreeSet<_>>::new());
        // JSON lines always name their author. If the input has no others, the streams are not needed and stay empty.
        let names_all_authors = section_parts.iter().all(|part| part.first_mentions.is_some());
        for part in section_parts {
            let mut streams = BTreeMap::<_, Stream>::new();
            for Record { line: line_number, origin, parsed_line, may_lack_start, .. } in
                part.serialized_records().take_while(|_| !names_all_authors)
            {
                let stream = streams.entry(origin).or_insert_with(|| {
                    let key = (part.file_name.clone(), origin.to_owned());
                    let timeline = problem_timelines.and_then(|timelines| timelines.get(&key)).cloned();
                    Stream { timeline: timeline.unwrap_or_default(), ..Stream::default() }
                });
                stream.is_raft |=
                    parsed_line.role.is_some() || matches!(parsed_line.event_kind, EventKind::Note(Note::Tally(_)));
                if part.format == Format::Hashicorp {
                    stream.track_role(line_number, &parsed_line);
                }
                if claim(&parsed_line) == Claim::Starts {
                    stream.start_lines.push(line_number);
                }
                // A pause is recorded only at the restart that ends it, so its time may be out of order.
                if matches!(part.format, Format::Etcd | Format::Hashicorp)
                    && !parsed_line.event_kind.is_pause()
                    && let Some(stamp) = parsed_line.time
                {
                    let claim = claim(&parsed_line);
                    let is_named = !parsed_line.node.is_empty();
                    stream.timeline.add(TimedLine { number: line_number, stamp, is_named, claim });
                }
                // If the start of the line may be cut off, its node's name may be incomplete.
                if !parsed_line.node.is_empty() && !may_lack_start {
                    let node = servers.server_name(&parsed_line.node, parsed_line.time).to_owned();
                    let (_, last_line) = stream.line_spans.entry(node).or_insert((line_number, line_number));
                    *last_line = line_number;
                }
                if stream.line_spans.len() > STREAM_NODES_MAX && part.format != Format::Kafka {
                    return Err(ReadError::TooManyNodes);
                }
            }
            for stream in streams.values_mut() {
                stream.timeline.sort();
                stream.jumps = stream.timeline.jumps();
            }
            for (origin, stream) in streams.iter().filter(|(_, stream)| !stream.line_spans.is_empty()) {
                let source = sources.name(origin, &part.file_name).to_owned();
                nodes_by_source.entry(source).or_default().extend(stream.line_spans.keys().cloned());
            }
            streams_by_part.push(streams);
        }
        Ok(Self { section_parts, streams_by_part, sources, nodes_by_source, servers })
    }

    fn streams_by_part(&self) -> impl Iterator<Item = &Stream> {
        self.streams_by_part.iter().flat_map(BTreeMap::values)
    }

    /// A line that shows that a stream has the lines of several servers, which cannot be told apart.
    pub(crate) fn first_mixed_line(&self) -> Option<u32> {
        let format = self.section_parts[0].format;
        if !matches!(format, Format::Etcd | Format::Hashicorp) {
            return None;
        }
        let in_stream = |stream: &Stream| {
            let is_anonymous = format == Format::Hashicorp && stream.line_spans.is_empty();
            let author_of = |line_number| stream.author(line_number, false);
            (is_anonymous.then(|| stream.impossible_transition()).flatten())
                .or_else(|| stream.timeline.second_account())
                .or_else(|| stream.timeline.stop_of_running_server(author_of))
                .or_else(|| stream.timeline.replication_by_follower(author_of))
        };
        let in_part = |part_index: usize| {
            let records = self.section_parts[part_index].serialized_records();
            records.filter(|record| record.parsed_line.node.is_empty()).find_map(
                |Record { line, origin, parsed_line, .. }| {
                    let stream = self.streams_by_part[part_index].get(origin)?;
                    let is_mixed = match stream.author(line, is_startup(&parsed_line)) {
                        Some(author) => contacted_peer(&parsed_line)
                            .is_some_and(|peer| self.servers.server_name(peer, parsed_line.time) == author),
                        // hashicorp/raft names its server in so few lines that the rest would suggest false causes.
                        None => {
                            format == Format::Hashicorp && stream.line_spans.len() > 1 && is_about_raft(&parsed_line)
                        }
                    };
                    is_mixed.then_some(line)
                },
            )
        };
        self.streams_by_part().find_map(in_stream).or_else(|| (0..self.section_parts.len()).find_map(in_part))
    }

    /// The number of lines about Raft whose author is unknown, and the first of them.
    pub(crate) fn unattributed_lines(&self) -> Option<(usize, u32)> {
        let part_indexes =
            (0..self.section_parts.len()).filter(|&part_index| self.section_parts[part_index].format.is_known_system());
        let records = part_indexes
            .flat_map(|part_index| self.attributed_records(part_index))
            .filter(|record| record.parsed_line.node.is_empty());
        let lines = records.filter(|record| is_about_raft(&record.parsed_line)).map(|record| (1, record.line));
        lines.reduce(|(total, first_line), (count, line_number)| (total + count, first_line.min(line_number)))
    }

    /// The only node of a source, unless the source itself is unknown. This attributes a rotated file, which may have
    /// no line in which its node names itself.
    fn only_node(&self, source: &str) -> Option<&String> {
        self.nodes_by_source.get(source).filter(|nodes| nodes.len() == 1 && source != UNNAMED_SOURCE)?.first()
    }

    /// The node that wrote a line which is not a record, or else the name of its source. `None` if it may be any of
    /// several nodes in its stream.
    pub(crate) fn author_of_line(&self, file: &str, origin: &str, line_number: u32) -> Option<&str> {
        let source = self.sources.name(origin, file);
        let streams_by_part =
            self.section_parts.iter().zip(&self.streams_by_part).find(|(part, _)| part.file_name == file);
        let stream = streams_by_part.and_then(|(_, streams_by_part)| streams_by_part.get(origin));
        match stream.and_then(|stream| stream.author(line_number, false)).or_else(|| self.only_node(source)) {
            Some(author) => Some(author),
            None => stream.is_none_or(|stream| stream.line_spans.is_empty()).then_some(source),
        }
    }

    /// The records of a part whose author is known, with `node` filled in.
    pub(crate) fn records(&self, part_index: usize) -> impl Iterator<Item = Record<'a>> {
        self.attributed_records(part_index).filter(|record| !record.parsed_line.node.is_empty())
    }

    /// The records of a part, with `node` filled in if the author is known, and empty otherwise. Omits records with a
    /// truncated node name, or with an announced leader that cannot be identified.
    fn attributed_records(&self, part_index: usize) -> impl Iterator<Item = Record<'a>> {
        // If no node names itself anywhere, the input is taken to be a short excerpt.
        let (part, is_excerpt) = (&self.section_parts[part_index], self.nodes_by_source.is_empty());
        part.serialized_records().filter_map(move |mut record| {
            let parsed_line = &mut record.parsed_line;
            if parsed_line.announced_leader().is_some_and(|name| self.servers.is_ambiguous(name)) {
                return None;
            }
            if !parsed_line.node.is_empty() {
                // A name is truncated if it is the end of a longer ID. That holds only for long IDs, such as etcd's
                // with about 16 digits: short names, such as `1` and `11`, may really end in one another.
                let is_full_form =
                    |id: &String| id.len() > parsed_line.node.len().max(12) && id.ends_with(&parsed_line.node);
                let is_truncated = record.may_lack_start && self.nodes_by_source.values().flatten().any(is_full_form);
                if part.format == Format::Hashicorp {
                    parsed_line.node = self.servers.server_name(&parsed_line.node, parsed_line.time).to_owned();
                }
                return (!is_truncated).then_some(record);
            }
            let stream = &self.streams_by_part[part_index][record.origin];
            // Whether this line alone is reason enough to count its source as a node.
            let implies_raft_node = match parsed_line.event_kind {
                EventKind::Note(Note::LogLost { .. }) => true,
                EventKind::Note(Note::Timeout { .. } | Note::QuorumLost | Note::Tally(_) | Note::Announced)
                | EventKind::Note(Note::NoLeader | Note::ElectionAborted { .. } | Note::Follows | Note::SteppedDown)
                | EventKind::Note(Note::NewerTerm(_))
                | EventKind::Send(_) => is_excerpt,
                _ => false,
            };
            let source = self.sources.name(record.origin, &part.file_name);
            parsed_line.node =
                match stream.author(record.line, is_startup(parsed_line)).or_else(|| self.only_node(source)) {
                    Some(node) => node.clone(),
                    None if implies_raft_node || stream.is_raft && stream.line_spans.is_empty() => {
                        // The node is named after its source, but its peers know it by an address. Lists of voters, and
                        // with several streams any mention of a peer, could therefore make one node appear as two.
                        parsed_line.voters = None;
                        if !is_excerpt || self.streams_by_part().nth(1).is_some() {
                            if parsed_line.announced_leader().is_some() {
                                return None;
                            }
                            parsed_line.forget_peers();
                        }
                        source.to_owned()
                    }
                    None => String::new(),
                };
            Some(record)
        })
    }
}
