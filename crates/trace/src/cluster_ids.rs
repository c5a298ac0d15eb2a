//! Separates the events of related nodes that log different cluster IDs, as when a member is set up again in a new
//! cluster. [`clusters`](crate::clusters) cannot do that, because it assigns each node as a whole.
//!
//! Only some lines state an ID. Each node's events are therefore divided into [`Period`]s, and a period without an ID
//! gets that of the nodes with which it shared an election.

use crate::histories::{self, Moment, distance, is_start, moment};
use crate::import::Restart;
use crate::line::{Event, EventKind, Kind, Note};
use crate::parsed_line::Identity;
use crate::split::Record;
use crate::timestamp::SECOND_US;
use raftwerk_engine::raft::{ReplicaId, RoleKind};
use std::collections::{BTreeMap, BTreeSet};

/// Terms repeat in a new cluster, so lines that are further apart than this are about different elections.
const ELECTION_MAX_US: u64 = 120_000_000;

/// The events of one node during which it kept its data and its cluster.
struct Period<'a> {
    positions: &'a [usize],
    cluster_id: Option<&'a str>,
    /// The reset with which it begins.
    restart: Option<Restart>,
}

/// The part of the log that has one cluster ID.
pub(crate) struct ClusterLines<'a> {
    pub id: &'a str,
    pub lines: BTreeSet<u32>,
    /// How the nodes that came from another cluster were reset.
    pub restart: Option<Restart>,
}

/// The cluster ID of each line for which its node's log states one.
pub(crate) fn by_line<'a, 'b, Records: Iterator<Item = Record<'b>>>(
    records: impl Fn() -> Records,
    ids: &'a BTreeSet<String>,
) -> BTreeMap<u32, &'a str> {
    // Files may be in any order, so lines are compared by time. etcd's Raft library may log whole seconds only.
    let place = |record: &Record<'_>| match record.parsed_line.time {
        Some(time) => (Some(time.local_us / SECOND_US), 0),
        None => (None, record.line),
    };
    let mut startups_by_node = BTreeMap::<_, BTreeMap<_, _>>::new();
    for record in records() {
        if let Some(Identity::Cluster(id)) = &record.parsed_line.identity {
            startups_by_node.entry(record.parsed_line.node.clone()).or_default().insert(place(&record), id.clone());
        }
    }
    let line_and_id = |record: Record<'_>| {
        let id = if let Some(Identity::ClusterOfVote(id)) = &record.parsed_line.identity {
            id
        } else {
            let startups = startups_by_node.get(&record.parsed_line.node)?;
            let (&startup, id) = startups.range(..=place(&record)).next_back()?;
            // A line of the same second may still be from the previous process. A new cluster starts in term 0 or 1.
            let is_starting =
                record.parsed_line.event_kind == EventKind::Start || matches!(record.parsed_line.term, Some(0 | 1));
            (is_starting || startup < place(&record)).then_some(id)?
        };
        Some((record.line, ids.get(id)?.as_str()))
    };
    records().filter_map(line_and_id).collect()
}

/// Divides a node's events at its `resets`, and wherever else its cluster ID changes.
fn periods<'a>(
    events: &[Event],
    sequence: &'a [usize],
    resets: &BTreeMap<usize, Restart>,
    id_by_line: &BTreeMap<u32, &'a str>,
) -> Vec<Period<'a>> {
    let mut periods = Vec::new();
    let mut add = |start: usize, end: usize, cluster_id| {
        periods.push(Period { positions: &sequence[start..end], cluster_id, restart: resets.get(&start).copied() });
    };
    // `startup` is where the node last started, if no line has stated an ID since.
    let (mut start, mut cluster_id, mut startup) = (0, None, None);
    for (offset, event) in sequence.iter().map(|&position| &events[position]).enumerate() {
        if resets.contains_key(&offset) {
            add(start, offset, cluster_id.take());
            start = offset;
        }
        if is_start(event) {
            startup = Some(histories::preamble_start(events, sequence, offset));
        }
        // A gap has the line of the next event, which may be in the next period.
        let Some(&id) = id_by_line.get(&event.line).filter(|_| !is_gap(event)) else { continue };
        let boundary = startup.take().unwrap_or(offset).max(start);
        if let Some(old_id) = cluster_id.replace(id).filter(|&old_id| old_id != id) {
            add(start, boundary, Some(old_id));
            start = boundary;
        }
    }
    add(start, sequence.len(), cluster_id);
    periods
}

fn is_gap(event: &Event) -> bool {
    event.what == EventKind::Note(Note::Gap)
}

/// The term and the candidate or winner of the election that an event is about.
fn election(event: &Event) -> Option<(u32, ReplicaId)> {
    match (&event.what, event.now.role) {
        (EventKind::Send(vote), _) if vote.kind == Kind::Vote && vote.is_answer => Some((vote.term?, vote.to)),
        (_, Some(RoleKind::Candidate | RoleKind::Leader)) => Some((event.now.term?, event.node)),
        _ => event.now.term.zip(event.now.leader),
    }
}

/// The lines of each cluster, oldest cluster first. `resets` has each node's resets by their offset in its sequence.
pub(crate) fn split<'a>(
    events: &[Event],
    sequences: &'a [Vec<usize>],
    resets: &[BTreeMap<usize, Restart>],
    id_by_line: &BTreeMap<u32, &'a str>,
) -> Vec<ClusterLines<'a>> {
    let periods_by_node: Vec<_> =
        sequences.iter().zip(resets).map(|(sequence, resets)| periods(events, sequence, resets, id_by_line)).collect();
    let events_of =
        |period: &Period<'a>| period.positions.iter().map(|&position| &events[position]).filter(|event| !is_gap(event));
    // When each cluster first appears, and when it first mentions each election.
    let (mut beginnings, mut elections) = (BTreeMap::<&str, Moment>::new(), BTreeMap::<_, BTreeMap<_, _>>::new());
    for period in periods_by_node.iter().flatten() {
        let Some(id) = period.cluster_id else { continue };
        for event in events_of(period) {
            let at = moment(event);
            beginnings.entry(id).and_modify(|first| *first = at.min(*first)).or_insert(at);
            if let Some(election) = election(event) {
                elections.entry(election).or_default().entry(id).or_insert(at);
            }
        }
    }
    let id_by_election = |event: &Event| {
        let distances = elections.get(&election(event)?)?.iter().map(|(&id, &at)| (distance(at, moment(event)), id));
        distances.min().filter(|&((distance_us, _), _)| distance_us <= ELECTION_MAX_US)
    };
    let mut clusters: Vec<_> =
        beginnings.keys().map(|&id| ClusterLines { id, lines: BTreeSet::new(), restart: None }).collect();
    clusters.sort_by_key(|cluster| beginnings[cluster.id]);
    for periods in &periods_by_node {
        let mut previous_index = None;
        for period in periods {
            let index = match period.cluster_id.or_else(|| Some(events_of(period).filter_map(id_by_election).min()?.1))
            {
                Some(id) => clusters.iter().position(|cluster| cluster.id == id),
                None => {
                    // It is taken to be in the newest cluster of its time. A node that was reset may be the first of
                    // a new cluster to start, so its last line counts.
                    let mut moments = events_of(period).map(moment);
                    let at = if period.restart.is_some() { moments.next_back() } else { moments.next() };
                    clusters.iter().rposition(|cluster| Some(beginnings[cluster.id]) <= at)
                }
            };
            let index = index.unwrap_or(0);
            let Some(cluster) = clusters.get_mut(index) else { continue };
            cluster.lines.extend(events_of(period).map(|event| event.line));
            if previous_index.replace(index).is_some_and(|previous_index| previous_index < index) {
                cluster.restart = cluster.restart.into_iter().chain(period.restart).min();
            }
        }
    }
    clusters
}
