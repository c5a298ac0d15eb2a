//! Merges the lines that several files have about one test run and Raft group into ordered events.
//!
//! The result is usually one [`Section`]. There are more if the files are from separate [clusters](crate::clusters), or
//! if a cluster started over and so has several [histories].

use crate::authors::Authors;
use crate::calls::{CallTag, Calls};
use crate::clock::{Clock, align};
use crate::cluster_ids::{self, ClusterLines};
use crate::clusters::Clusters;
use crate::error::{Limit, ReadError};
use crate::format::Format;
use crate::histories::{self, History};
use crate::import::{Import, Restart, Section, Trace};
use crate::line::{Event, EventKind, Note, ReportedState};
use crate::nodes::Nodes;
use crate::parsed_line::{Identity, ParsedLine};
use crate::problem_reports::ProblemReports;
use crate::silence::{Aftermaths, Silences};
use crate::split::{Record, SectionPart};
use crate::test_outcome::TestOutcome;
use crate::timestamp::Stamp;
use crate::{infer, order, print_mistakes, rotation};
use raftwerk_engine::raft::{REPLICAS_MAX, RoleKind};
use std::collections::{BTreeMap, BTreeSet};

/// The spacing of events without a time, in microseconds.
const UNTIMED_SPACING_US: u64 = 20_000;
/// Each cluster ID takes another pass over the lines. With more, only [histories] tell the clusters apart.
const CLUSTER_IDS_MAX: usize = 100;

/// The events of one cluster, in the order of their files and lines.
struct Cluster {
    title: String,
    /// The cluster IDs that its lines state.
    ids: BTreeSet<String>,
    /// How the nodes that came from another cluster were reset.
    restart: Option<Restart>,
    nodes: Nodes,
    events: Vec<Event>,
    /// The times of the events, by file.
    timestamps: Vec<Vec<Option<Stamp>>>,
    /// For each event that states the id of its RPC: the event's index, and that id.
    call_tags: Vec<(u32, CallTag)>,
    test_outcome: TestOutcome,
    /// Whether the [recorder](crate#terms) printed all files.
    is_recorded: bool,
    /// The first line that is damaged or missing. With several files it is 0, which means anywhere.
    lost_line: Option<u32>,
    /// The ID of the data directory, for the events that state it.
    directory_by_event: BTreeMap<usize, String>,
    /// The quorum size, for the lines that state it.
    quorum_by_line: BTreeMap<u32, u32>,
    /// The number of understood lines that were attributed to this cluster's nodes.
    used_line_count: usize,
}

/// Adds the sections to the import, and corrects its counts for the lines that belong to no node.
///
/// A server's file without timestamps cannot be placed among files that have them, so it is checked separately. The
/// exception is a term that is won in both kinds of file, which may be a violation.
pub(crate) fn merge(
    parts: Vec<SectionPart>,
    import: &mut Import,
    problem_reports: &mut ProblemReports,
    aftermaths: &Aftermaths,
) -> Result<(), ReadError> {
    let is_untimed = |part: &SectionPart| {
        let events = || part.serialized_records().filter(|record| record.parsed_line.is_event());
        part.format.is_known_system()
            && events().next().is_some()
            && events().all(|record| record.parsed_line.time.is_none())
    };
    let (mut untimed_parts, mut timed_parts): (Vec<_>, Vec<_>) = parts.into_iter().partition(is_untimed);
    let is_timed_event = |record: Record<'_>| record.parsed_line.is_event() && record.parsed_line.time.is_some();
    let has_times = || timed_parts.iter().flat_map(SectionPart::serialized_records).any(is_timed_event);
    if !untimed_parts.is_empty() && (!has_times() || !won_terms(&untimed_parts).is_disjoint(&won_terms(&timed_parts))) {
        timed_parts.append(&mut untimed_parts);
    }
    let mut groups = [timed_parts, untimed_parts].into_iter().filter(|parts| !parts.is_empty());
    groups.try_for_each(|parts| merge_parts(parts, import, problem_reports, aftermaths))
}

fn won_terms(parts: &[SectionPart]) -> BTreeSet<u32> {
    // hashicorp/raft states the term of a victory only in "election won", which is read as a tally of votes.
    let is_victory = |parsed_line: &ParsedLine, format| {
        parsed_line.role == Some(RoleKind::Leader)
            || format == Format::Hashicorp && matches!(parsed_line.event_kind, EventKind::Note(Note::Tally(_)))
    };
    let victories = parts
        .iter()
        .flat_map(|part| part.serialized_records().filter(move |record| is_victory(&record.parsed_line, part.format)));
    victories.filter_map(|record| record.parsed_line.term).collect()
}

/// Attributes the lines to nodes, separates the clusters, and adds their sections to the import.
fn merge_parts(
    mut parts: Vec<SectionPart>,
    import: &mut Import,
    problem_reports: &mut ProblemReports,
    aftermaths: &Aftermaths,
) -> Result<(), ReadError> {
    // Ties are broken by position, which must not depend on the order in which the files were given.
    parts.sort_by(|one, other| one.file_name.cmp(&other.file_name));
    let (format, authors) = (parts[0].format, Authors::new(&parts, problem_reports.timelines(&parts[0]))?);
    if let Some(line) = authors.first_mixed_line() {
        return Err(import.mixed_servers(line));
    }
    let parsed_lines = || (0..parts.len()).flat_map(|file| authors.records(file)).map(|record| record.parsed_line);
    let may_mix_clusters = matches!(format, Format::Etcd | Format::Hashicorp);
    let clusters = if may_mix_clusters { Clusters::new(parsed_lines(), &authors.servers) } else { Clusters::default() };
    if clusters.count() > usize::from(REPLICAS_MAX) {
        return Err(ReadError::TooManyNodes);
    }
    let collect = |index| {
        let includes = |record: &Record<'_>| clusters.cluster_of(&record.parsed_line.node) == index;
        Cluster::collect(&parts, &authors, clusters.title(index), clusters.count(), &includes)
    };
    let clusters: Vec<_> = (0..clusters.count()).map(collect).collect::<Result<_, _>>()?;
    let unattributed_problems = problem_reports.name_servers(format, &parts[0].title, &authors, |id| {
        clusters.iter().find_map(|cluster| cluster.nodes.name(id))
    });

    let unused_line_count = parts.iter().map(|part| part.understood_count).sum::<usize>()
        - clusters.iter().map(|cluster| cluster.used_line_count).sum::<usize>();
    import.understood = import.understood.saturating_sub(unused_line_count);
    let unattributed =
        (unused_line_count > 0).then(|| authors.unattributed_lines()).flatten().into_iter().chain(import.unattributed);
    import.unattributed = unattributed
        .chain(unattributed_problems)
        .reduce(|(total, first), (count, line)| (total + count, first.min(line)));
    let clusters: Vec<_> =
        clusters.into_iter().map(|cluster| cluster.split_by_id(&parts, &authors)).collect::<Result<_, _>>()?;
    // Free the parsed lines before the sections take more memory.
    drop(authors);
    drop(parts);
    let sections = clusters.into_iter().flatten().flat_map(|cluster| cluster.sections(format, aftermaths));
    import.sections.extend(sections.filter(|section| !section.trace.events.is_empty()));
    Limit::Sections.check(import.sections.len()).map_err(|problem| ReadError::File { name: String::new(), problem })
}

impl Cluster {
    /// Numbers the nodes in the lines that the cluster `includes`, and converts these lines to events.
    fn collect(
        parts: &[SectionPart],
        authors: &Authors<'_>,
        title: Option<String>,
        cluster_count: usize,
        includes: &dyn Fn(&Record<'_>) -> bool,
    ) -> Result<Self, ReadError> {
        let records = |file| authors.records(file).filter(|record| includes(record));
        let (file_count, servers) = (parts.len(), &authors.servers);
        // For JSON lines, the few that first mention a node are enough to find all nodes.
        let nodes = match parts.iter().map(|part| part.first_mentions.clone()).collect::<Option<Vec<_>>>() {
            Some(first_mentions) => Nodes::new(Format::Lines, first_mentions.into_iter().flatten(), servers)?,
            None => Nodes::new(
                parts[0].format,
                (0..file_count).flat_map(records).map(|record| record.parsed_line),
                servers,
            )?,
        };
        // The estimate assumes that all clusters have equally many lines, and that each node has one gap per file.
        let capacity = parts.iter().map(|part| part.understood_count).sum::<usize>() / cluster_count
            + file_count * nodes.names.len();
        let titles = Some(parts[0].title.clone()).filter(|title| !title.is_empty()).into_iter().chain(title);
        let outcomes = parts.iter().map(|part| &part.test_outcome);
        let first_lost_line = parts.iter().filter_map(|part| part.lost_line).min();
        let mut cluster = Self {
            title: titles.collect::<Vec<_>>().join(", "),
            ids: BTreeSet::new(),
            restart: None,
            events: Vec::with_capacity(capacity),
            timestamps: vec![Vec::new(); file_count],
            call_tags: Vec::new(),
            // If the files disagree, a failure takes precedence over a pass, and a pass over no result.
            test_outcome: outcomes
                .min_by_key(|test_outcome| (test_outcome.has_passed.is_none(), test_outcome.has_passed))
                .cloned()
                .unwrap_or_default(),
            is_recorded: parts.iter().all(|part| part.is_recorded),
            lost_line: first_lost_line.map(|line| if file_count > 1 { 0 } else { line }),
            directory_by_event: BTreeMap::new(),
            quorum_by_line: BTreeMap::new(),
            used_line_count: 0,
            nodes,
        };
        let Self {
            ids, nodes, events, timestamps, call_tags, directory_by_event, quorum_by_line, used_line_count, ..
        } = &mut cluster;
        for file in 0..file_count {
            for record in records(file) {
                let (stamp, tag, may_lack_end) =
                    (record.parsed_line.time, record.parsed_line.call, record.may_lack_end);
                let directory = match &record.parsed_line.identity {
                    Some(Identity::Directory(id)) => Some((events.len(), id.clone())),
                    _ => None,
                };
                if let Some(Identity::Cluster(id) | Identity::ClusterOfVote(id)) = &record.parsed_line.identity {
                    ids.insert(id.clone());
                }
                quorum_by_line.extend(record.parsed_line.quorum.map(|votes| (record.line, votes)));
                *used_line_count += usize::from(record.parsed_line.counts_as_understood());
                let Some(event) = nodes.event(record.line, record.parsed_line, servers) else { continue };
                if may_lack_end && has_truncated_term(&event, &events[events.len() - timestamps[file].len()..]) {
                    *used_line_count -= 1;
                    continue;
                }
                directory_by_event.extend(directory);
                timestamps[file].push(stamp);
                call_tags.extend(u32::try_from(events.len()).ok().zip(tag));
                events.push(event);
            }
        }
        Ok(cluster)
    }

    /// Divides the cluster if its nodes log several cluster IDs.
    fn split_by_id(mut self, parts: &[SectionPart], authors: &Authors<'_>) -> Result<Vec<Self>, ReadError> {
        if !(2..=CLUSTER_IDS_MAX).contains(&self.ids.len()) {
            return Ok(vec![self]);
        }
        let format = parts[0].format;
        let (_, sequences) = self.sequences(format);
        let id_by_line = cluster_ids::by_line(|| (0..parts.len()).flat_map(|file| authors.records(file)), &self.ids);
        let resets = histories::resets(&self.events, &sequences, format, &self.directory_by_event);
        let clusters = cluster_ids::split(&self.events, &sequences, &resets, &id_by_line);
        // The lines of each cluster are collected again, so that it lists only its own nodes.
        let collect = |title, includes: &dyn Fn(u32) -> bool| {
            let includes = |record: &Record<'_>| includes(record.line) || record.parsed_line.alias.is_some();
            Self::collect(parts, authors, title, self.ids.len(), &includes)
        };
        // An ID may have no events, as when the log ends at the startup line.
        if clusters.len() < 2 {
            let lines: BTreeSet<_> = self.events.iter().map(|event| event.line).collect();
            return Ok(vec![Self { title: self.title.clone(), ..collect(None, &|line| lines.contains(&line))? }]);
        }
        let collect_cluster = |ClusterLines { id, lines, restart }| {
            Ok(Self { restart, ..collect(Some(format!("cluster {id}")), &|line| lines.contains(&line))? })
        };
        clusters.into_iter().map(collect_cluster).collect()
    }

    /// Aligns the clocks, and joins each node's files into its sequence. This uses up the timestamps.
    fn sequences(&mut self, format: Format) -> (Option<Clock>, Vec<Vec<usize>>) {
        let (nodes, events, timestamps) = (&self.nodes, &mut self.events, std::mem::take(&mut self.timestamps));
        let clock = align(&timestamps).map(|(clock, times)| {
            events.iter_mut().zip(times).for_each(|(event, at_us)| event.at_us = at_us);
            clock
        });
        let file_count = timestamps.len();
        let event_counts: Vec<usize> = timestamps.into_iter().map(|file| file.len()).collect();
        let mut by_node_and_file = vec![vec![Vec::new(); file_count]; nodes.names.len()];
        let file_of_each_event =
            event_counts.into_iter().enumerate().flat_map(|(file, length)| std::iter::repeat_n(file, length));
        for (position, (event, file)) in events.iter().zip(file_of_each_event).enumerate() {
            by_node_and_file[event.node.index()][file].push(position);
        }
        let mut sequences = Vec::new();
        for mut positions_by_file in by_node_and_file {
            if format == Format::Kafka {
                infer::drop_announcements(events, &mut positions_by_file);
            }
            let mut sequence = rotation::join_files(events, positions_by_file, clock, format);
            infer::drop_closed_connections(events, &mut sequence);
            infer::infer_missing_values(events, &sequence, format);
            sequences.push(sequence);
        }
        (clock, sequences)
    }

    /// Interleaves the nodes' events into one section per history.
    fn sections(mut self, format: Format, aftermaths: &Aftermaths) -> Vec<Section> {
        let file_count = self.timestamps.len();
        let (clock, sequences) = self.sequences(format);
        let Self {
            title,
            nodes,
            mut events,
            mut call_tags,
            test_outcome,
            is_recorded,
            lost_line,
            directory_by_event,
            quorum_by_line,
            ..
        } = self;
        let histories = histories::split(&mut events, sequences, format, &directory_by_event);
        let is_single_history = histories.len() == 1;
        let section = |History { restart, mut sequences, reformatted_nodes: reformatted }| {
            let (mut events, clock) = if is_single_history {
                (std::mem::take(&mut events), clock)
            } else {
                extract_history(&events, &mut sequences, clock)
            };
            if clock.is_none() && file_count > 1 {
                sequences.iter().for_each(|sequence| use_terms_as_time(&mut events, sequence));
            }
            // Only known systems such as etcd have several histories, and their logs have no RPC ids.
            let call_tags = if is_single_history { std::mem::take(&mut call_tags) } else { Vec::new() };
            let mut calls = Calls::new(&events, call_tags, is_recorded, lost_line);
            calls.silence_us = test_outcome.silence_us;
            let mut moved_count =
                order::interleave(&mut events, &mut calls, &sequences, format, clock.is_some_and(Clock::is_coarse));
            if clock.is_none() {
                events.iter_mut().zip(0..).for_each(|(event, position)| event.at_us = position * UNTIMED_SPACING_US);
                moved_count = 0;
            }
            add_quorum_sizes(&mut events, &quorum_by_line);
            let print_mistakes =
                if format.is_known_system() { Vec::new() } else { print_mistakes::correct_mistakes(&mut events) };
            let silences = Silences::new(format, nodes.names.len(), &events, aftermaths);
            if format == Format::Kafka {
                infer::settle_returns(&mut events, &silences);
            }
            let trace = Trace { format, names: nodes.names.clone(), events, moved: moved_count, silences };
            Section {
                title: title.clone(),
                trace,
                clock,
                omitted_observers: nodes.omitted_observers,
                restart: restart.or(self.restart),
                reformatted,
                test: test_outcome.clone(),
                troubles: Vec::new(),
                calls,
                misprints: print_mistakes,
            }
        };
        histories.into_iter().map(section).collect()
    }
}

/// Adds a [`Note::QuorumSize`] after each tally whose line states a size that the earlier events do not show. The
/// systems that log one have no RPC ids, so no position in [`Calls`] is affected.
fn add_quorum_sizes(events: &mut Vec<Event>, quorum_by_line: &BTreeMap<u32, u32>) {
    if quorum_by_line.is_empty() {
        return;
    }
    let mut known_size = 0;
    for event in std::mem::take(events) {
        let mut size_event = None;
        if let EventKind::Note(Note::Tally(votes) | Note::PreVoteTally(votes)) = event.what {
            known_size = votes.max(known_size);
            if let Some(&size) = quorum_by_line.get(&event.line).filter(|&&size| size != known_size) {
                known_size = size;
                size_event = Some(Event {
                    what: EventKind::Note(Note::QuorumSize(size)),
                    now: ReportedState::default(),
                    ..event
                });
            }
        }
        events.push(event);
        events.extend(size_event);
    }
}

/// Copies the events of one history, and rewrites `sequences` to index the copies. The times and the returned clock
/// count from the history's first event, rounded down to a whole second.
fn extract_history(
    events: &[Event],
    sequences: &mut [Vec<usize>],
    clock: Option<Clock>,
) -> (Vec<Event>, Option<Clock>) {
    let mut positions = sequences.concat();
    positions.sort_unstable();
    sequences.iter_mut().flatten().for_each(|position| *position = positions.partition_point(|other| other < position));
    let start_us = positions.iter().map(|&position| events[position].at_us).min().unwrap_or(0) / 1_000_000 * 1_000_000;
    let copy = |&position: &usize| Event { at_us: events[position].at_us - start_us, ..events[position].clone() };
    (positions.iter().map(copy).collect(), clock.map(|clock| clock.starting_at(start_us)))
}

/// Whether a file seems to be cut off within the term of its last line, as in "at term 1" after "at term 12". The term
/// then falls, and has fewer digits than the node's next term would have.
fn has_truncated_term(event: &Event, earlier_events: &[Event]) -> bool {
    let previous_term =
        earlier_events.iter().rev().filter(|other| other.node == event.node).find_map(|other| other.now.term);
    let is_cut = |(term, previous_term): (u32, u32)| {
        term < previous_term && term.checked_ilog10() < previous_term.saturating_add(1).checked_ilog10()
    };
    event.now.term.zip(previous_term).is_some_and(is_cut)
}

/// Sets the time of each event to its node's term. Without times, terms are the only clock that separate files share.
fn use_terms_as_time(events: &mut [Event], sequence: &[usize]) {
    let mut term = 0;
    for &position in sequence {
        term = events[position].now.term.unwrap_or(term);
        events[position].at_us = term.into();
    }
}
