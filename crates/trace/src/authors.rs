//! Determines the *author* of each log line: the node that wrote it.
//!
//! Many lines, such as "shutting down", do not name their node. Such a line is attributed to the node that names itself
//! in the surrounding lines of the same [`Stream`], or else to its [source](crate::sources), such as its pod or file.

use crate::error::ReadError;
use crate::format::Format;
use crate::line::{EventKind, Note};
use crate::parsed_line::ParsedLine;
use crate::servers::Servers;
use crate::sources::{Sources, UNNAMED_SOURCE};
use crate::split::{Record, SectionPart};
use crate::timeline::Timeline;
use raftwerk_engine::raft::RoleKind;
use std::collections::{BTreeMap, BTreeSet};

/// The most nodes in one stream, before clusters are separated and Kafka's observers are left out.
const STREAM_NODES_MAX: usize = 250;

/// The lines of one file that have the same [prefix](crate::unwrap::origin), such as `etcd-1 |`.
#[derive(Default)]
struct Stream {
    /// The first and last line in which each node names itself.
    line_spans: BTreeMap<String, (u32, u32)>,
    /// Whether some line is certainly about Raft. A shutdown message, for example, could be from any program.
    is_raft: bool,
    /// The role in the last line that has one. A start counts as unattached, and a timeout as prospective.
    last_role: Option<RoleKind>,
    /// Whether two successive lines, read in either order, cannot be from one hashicorp/raft server.
    mixes_servers: bool,
    timeline: Timeline,
}

impl Stream {
    /// Records the line's role, and sets `mixes_servers` if one server cannot have made that transition.
    fn track_role(&mut self, parsed_line: &ParsedLine) {
        use RoleKind::{Leader, Prospective, Unattached};
        let last_role = match (&parsed_line.event_kind, parsed_line.role) {
            (EventKind::Start | EventKind::Note(Note::NewServer), _) => Unattached,
            (EventKind::Note(Note::Timeout { .. }), _) => Prospective,
            (_, Some(last_role)) => last_role,
            _ => return,
        };
        // A leader does not time out, and a timeout does not lead straight to leadership. Nor does a server enter the
        // same role twice in a row, although it may time out repeatedly.
        self.mixes_servers |= match (self.last_role.replace(last_role), last_role) {
            (Some(Prospective), Leader) | (Some(Leader), Prospective) => true,
            (previous_role, _) => previous_role == Some(last_role) && last_role != Prospective,
        };
    }

    /// The author of a line that names none, unless the lines of several nodes are interleaved around it. Between the
    /// lines of two nodes, a startup message belongs to the next node, and any other to the previous one.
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
        let nearest_span = if is_startup { next_span.or(previous_span) } else { previous_span.or(next_span) };
        nearest_span.filter(|&nearest_span| !overlaps_other_span(nearest_span)).map(|(node, _)| node)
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
    pub(crate) fn new(section_parts: &'a [SectionPart]) -> Result<Self, ReadError> {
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
                let stream = streams.entry(origin).or_default();
                stream.is_raft |= parsed_line.role.is_some();
                stream.track_role(&parsed_line);
                // A pause is recorded only at the restart that ends it, so its time may be out of order.
                if matches!(part.format, Format::Etcd | Format::Hashicorp) && !parsed_line.event_kind.is_pause() {
                    stream.timeline.add(parsed_line.time, !parsed_line.node.is_empty());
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

    /// Whether lines that name no server were attributed to one server, although they must be from several.
    pub(crate) fn has_mixed_stream(&self) -> bool {
        let is_hashicorp = self.section_parts[0].format == Format::Hashicorp;
        self.streams_by_part().any(|stream| {
            is_hashicorp && stream.mixes_servers && stream.line_spans.is_empty() || stream.timeline.mixes_servers()
        })
    }

    /// The number of lines about Raft whose author is unknown, and the first of them.
    pub(crate) fn unattributed_lines(&self) -> Option<(usize, u32)> {
        let part_indexes =
            (0..self.section_parts.len()).filter(|&part_index| self.section_parts[part_index].format.is_known_system());
        let records = part_indexes
            .flat_map(|part_index| self.attributed_records(part_index))
            .filter(|record| record.parsed_line.node.is_empty());
        // Any program may log that it shuts down, and periodic errors repeat what other lines say.
        let is_raft = |parsed_line: &ParsedLine| match parsed_line.event_kind {
            EventKind::Stop | EventKind::Note(Note::ShuttingDown | Note::Pause { .. }) => false,
            EventKind::Note(Note::ProbeFailed(_) | Note::NoLeader) => false,
            _ => parsed_line.is_event(),
        };
        let lines = records.filter(|record| is_raft(&record.parsed_line)).map(|record| (1, record.line));
        lines.reduce(|(total, first_line), (count, line_number)| (total + count, first_line.min(line_number)))
    }

    /// The only node of a source, unless the source itself is unknown. This attributes a rotated file, which may have
    /// no line in which its node names itself.
    fn only_node(&self, source: &str) -> Option<&String> {
        self.nodes_by_source.get(source).filter(|nodes| nodes.len() == 1 && source != UNNAMED_SOURCE)?.first()
    }

    /// The node that wrote a line which is not a record, or else the name of its source.
    pub(crate) fn author_of_line(&self, file: &str, origin: &str, line_number: u32) -> &str {
        let source = self.sources.name(origin, file);
        let streams_by_part =
            self.section_parts.iter().zip(&self.streams_by_part).find(|(part, _)| part.file_name == file);
        let author =
            streams_by_part.and_then(|(_, streams_by_part)| streams_by_part.get(origin)?.author(line_number, false));
        author.or_else(|| self.only_node(source)).map_or(source, String::as_str)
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
            let is_startup = parsed_line.alias.as_ref().is_some_and(|alias| alias.is_banner)
                || matches!(
                    parsed_line.event_kind,
                    EventKind::Start | EventKind::Note(Note::NewServer | Note::Timeout { .. })
                );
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
            parsed_line.node = match stream.author(record.line, is_startup).or_else(|| self.only_node(source)) {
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
