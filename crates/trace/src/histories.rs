//! Finds where a cluster starts over, so that its terms repeat: after a restore, or with empty data directories. Each
//! of these *histories* is checked separately; otherwise a repeated term would seem to have two leaders.
//!
//! A node that restarts with less data than it had has been *reset*. Resets start a new history only if the log shows
//! that the old one ended. A node that is reset alone and rejoins the others has lost its data, which is a violation.
//!
//! Each [`Event`] is a line of an imported log: `what` happened, and the state that its node reports `now`.

use crate::format::Format;
use crate::import::Restart;
use crate::line::{Event, EventKind, Note, ReportedState};
use raftwerk_engine::raft::{ReplicaId, ReplicaSet, RoleKind};
use std::collections::BTreeMap;

/// The first election of a hashicorp/raft cluster is in this term.
const FIRST_TERM: u32 = 2;
/// Bounds the work for a log in which nodes are reset over and over. Later resets are reported as violations.
const RESETS_MAX: usize = 1_000;

/// The time of an event, and its line for a log without times.
pub(crate) type Moment = (u64, u32);

pub(crate) const fn moment(event: &Event) -> Moment {
    (event.at_us, event.line)
}

pub(crate) const fn distance((at_us, line): Moment, (other_us, other_line): Moment) -> Moment {
    (at_us.abs_diff(other_us), line.abs_diff(other_line))
}

/// A line that shows who leads a term.
#[derive(Clone, Copy)]
struct LeaderSighting {
    at: Moment,
    leader: ReplicaId,
    term: u32,
}

fn leader_sighting(event: &Event) -> Option<LeaderSighting> {
    let leader = if event.now.role == Some(RoleKind::Leader) { event.node } else { event.now.leader? };
    Some(LeaderSighting { at: moment(event), leader, term: event.now.term? })
}

/// A restart after which a node has less data than before.
#[derive(Clone, Copy)]
struct Reset {
    node: ReplicaId,
    /// The index of the restart in the node's sequence.
    offset: usize,
    at: Moment,
    reason: Restart,
    /// The highest term in which the node knew a leader before.
    old_term: u32,
    /// The first leader that it knows afterwards.
    next_leader: Option<LeaderSighting>,
    /// Whether a leader then expects entries that it no longer has.
    misses_entries: bool,
}

/// The events of each node in one history.
pub(crate) struct History {
    /// `None` for the first history.
    pub restart: Option<Restart>,
    pub sequences: Vec<Vec<usize>>,
    /// Nodes that were formatted again while the cluster kept running.
    pub reformatted_nodes: ReplicaSet,
}

/// Finds the resets in a cluster's events, and decides which of them start a history.
struct ResetFinder<'a> {
    events: &'a [Event],
    /// For each node, the indexes of its events, in order. An *offset* is an index into such a sequence.
    sequences: &'a [Vec<usize>],
    format: Format,
    /// The ID of the data directory, for the events that state it.
    directories: &'a BTreeMap<usize, String>,
    /// The victories of hashicorp/raft servers, in order. Their followers do not log terms.
    victories: Vec<LeaderSighting>,
}

pub(crate) fn is_start(event: &Event) -> bool {
    matches!(event.what, EventKind::Start | EventKind::Note(Note::NewServer))
}

/// Moves the offset of a start back over the lines that the process logs while it initializes.
pub(crate) fn preamble_start(events: &[Event], sequence: &[usize], mut offset: usize) -> usize {
    let start_us = events[sequence[offset]].at_us;
    while let Some(Event { what: event_kind, now: state, at_us, .. }) =
        offset.checked_sub(1).map(|previous_offset| &events[sequence[previous_offset]])
    {
        let is_configuration = *event_kind == EventKind::State && state.voters.is_some() && state.term.is_none();
        let is_within_a_second = start_us.abs_diff(*at_us) <= 1_000_000;
        if !(*event_kind == EventKind::Note(Note::Initializing) || is_configuration && is_within_a_second) {
            break;
        }
        offset -= 1;
    }
    offset
}

impl ResetFinder<'_> {
    /// The resets of one node: restarts without data, with a lower or repeated term, or with a new data directory.
    ///
    /// A restart is judged by the first term that the node states after it. Until then, `restart_offset` is set.
    fn resets(&self, sequence: &[usize]) -> Vec<Reset> {
        let (mut resets, mut restart_offset, mut directory) = (Vec::<Reset>::new(), None, None);
        // The highest terms since the last reset: of any line, and with a known leader.
        let (mut highest_term, mut highest_leader_term) = (0, 0);
        // The last start and the last reset since the directory was stated.
        let (mut last_start_offset, mut last_reset_index) = (None, None::<usize>);
        let first_victory_at =
            self.victories.iter().find(|sighting| sighting.term == FIRST_TERM).map(|sighting| sighting.at);
        for (offset, &event_index) in sequence.iter().enumerate() {
            let event = &self.events[event_index];
            if is_start(event) || event.what == EventKind::Note(Note::Gap) {
                restart_offset = Some(offset).filter(|&offset| offset > 0);
                last_start_offset = restart_offset.filter(|_| is_start(event)).or(last_start_offset);
            }
            let mut reason = match (event.now.term, restart_offset) {
                (_, Some(_)) if event.what == EventKind::Note(Note::NewServer) => Some(Restart::Empty),
                (Some(term), Some(start_offset)) => {
                    let is_candidate = event.now.role == Some(RoleKind::Candidate);
                    // It is behind a term whose leader it knew, campaigns in that term again, or is back at the
                    // beginning.
                    let has_term_decreased = term < highest_leader_term
                        || term == highest_leader_term && highest_leader_term > 0 && is_candidate
                        || term <= 1 && highest_term > 1;
                    let started_at = moment(&self.events[sequence[start_offset]]);
                    // It is in the term of the cluster's first election, which was won before this start. That is not a
                    // further reset if the node has had no leader since its last one.
                    let repeats_first_term = term == FIRST_TERM && first_victory_at.is_some_and(|at| at < started_at);
                    (has_term_decreased
                        || repeats_first_term && resets.last().is_none_or(|reset| reset.next_leader.is_some()))
                    .then(|| self.restart_reason(event))
                }
                _ => None,
            };
            // Kafka states its directory only in some lines. A new one explains the reset since the last such line, or
            // else shows that the last start was a reset.
            if let Some(directory_id) = self.directories.get(&event_index) {
                let is_new_directory = directory.replace(directory_id).is_some_and(|old_id| old_id != directory_id);
                match last_reset_index {
                    Some(reset_index) if is_new_directory => resets[reset_index].reason = Restart::Reformatted,
                    None if is_new_directory => {
                        (reason, restart_offset) = (Some(Restart::Reformatted), last_start_offset.or(Some(offset)));
                    }
                    _ => {}
                }
            }
            if let Some((reason, start_offset)) = reason.zip(restart_offset) {
                let (node, at, offset) = (
                    event.node,
                    moment(&self.events[sequence[start_offset]]),
                    preamble_start(self.events, sequence, start_offset),
                );
                let old_term = highest_leader_term;
                resets.push(Reset { node, offset, at, reason, old_term, next_leader: None, misses_entries: false });
                (highest_term, highest_leader_term, restart_offset, last_reset_index) =
                    (0, 0, None, Some(resets.len() - 1));
            }
            if self.directories.contains_key(&event_index) {
                (last_start_offset, last_reset_index) = (None, None);
            }
            if let Some(term) = event.now.term {
                (highest_term, restart_offset) = (highest_term.max(term), None);
            }
            highest_leader_term = highest_leader_term.max(leader_sighting(event).map_or(0, |sighting| sighting.term));
            if let Some(reset) = resets.last_mut() {
                reset.next_leader = reset.next_leader.or_else(|| leader_sighting(event));
                reset.misses_entries |= matches!(event.what, EventKind::Note(Note::LogLost { .. }));
            }
        }
        resets
    }

    /// Infers, from the first line with a term, which data its node started with.
    fn restart_reason(&self, event: &Event) -> Restart {
        match (self.format, event.now.term, event.now.last) {
            // A restored etcd member starts in term 1, but already has entries.
            (Format::Etcd, Some(1), Some(1..)) => Restart::Snapshot,
            (_, Some(0), _) | (Format::Kafka, Some(1), _) | (Format::Hashicorp, Some(FIRST_TERM), _) => Restart::Empty,
            _ => Restart::OlderData,
        }
    }

    /// Whether a reset starts a new history: a term is then won again, or a majority is reset together and does not
    /// rejoin an old leader. `reset_group` has the reset and its [`related_resets`]. The current history began at
    /// `history_start`.
    fn starts_new_history(&self, reset: &Reset, reset_group: &[Reset], history_start: Moment) -> bool {
        let has_lines = |node: ReplicaId| !self.sequences[node.index()].is_empty();
        let victories = &self.victories[self.victories.partition_point(|sighting| sighting.at < history_start)..];
        let old_terms = victories.iter().take_while(|sighting| sighting.at < reset.at).map(|sighting| sighting.term);
        let old_term = old_terms.fold(reset.old_term, u32::max);
        // A term that has had its leader can be won again only with the votes of a majority that forgot it.
        let repeats_term = reset.next_leader.is_some_and(|sighting| {
            if sighting.leader == reset.node {
                sighting.term <= old_term
            } else {
                sighting.term < old_term && !has_lines(sighting.leader)
            }
        });
        if repeats_term || self.format == Format::Hashicorp {
            return repeats_term;
        }
        let reset_nodes: ReplicaSet = reset_group.iter().map(|other| other.node).collect();
        let first_leader = reset_group.iter().filter_map(|other| other.next_leader).min_by_key(|sighting| sighting.at);
        let rejoins =
            first_leader.is_some_and(|sighting| has_lines(sighting.leader) && !reset_nodes.contains(sighting.leader));
        let reset_count =
            reset_group.iter().filter(|other| first_leader.is_none_or(|leader| other.at <= leader.at)).count();
        let logging_node_count = self.sequences.iter().filter(|sequence| !sequence.is_empty()).count();
        // The cluster's size is the last one that the node stated before the reset. The limit only bounds the search.
        let earlier_event_indexes = self.sequences[reset.node.index()][..reset.offset].iter().rev().take(RESETS_MAX);
        let voters = earlier_event_indexes
            .filter_map(|&event_index| self.events[event_index].now.voters)
            .find(|voters| !voters.is_empty());
        let voter_count = voters.map_or(self.sequences.len(), |voters| voters.len() as usize);
        let is_deliberate = matches!(reset.reason, Restart::Snapshot | Restart::Reformatted);
        let is_majority =
            reset_count > 1 && reset_count * 2 > voter_count || is_deliberate && reset_count == logging_node_count;
        is_majority && !rejoins && !reset_group.iter().any(|other| other.misses_entries)
    }

    /// The offset at which a node without a reset of its own enters the history that `reset` starts, searching from
    /// `from_offset`. A node that first appears after the reset belongs to it entirely. A hashicorp/raft server enters
    /// it with its next start, because its followers log no terms that would reveal a reset.
    fn join_offset(&self, sequence: &[usize], from_offset: usize, reset: &Reset) -> Option<usize> {
        let events = || sequence.iter().map(|&event_index| &self.events[event_index]).enumerate().skip(from_offset);
        let (_, first_event) = events().next()?;
        let first_leader_seen_at =
            || events().find_map(|(_, event)| leader_sighting(event)).map(|sighting| sighting.at);
        let is_newcomer = moment(first_event) >= reset.at
            || self.format != Format::Hashicorp && first_leader_seen_at() > Some(reset.at);
        if from_offset == 0 && is_newcomer {
            return Some(0);
        }
        let is_later_start = |(_, event): &(usize, &Event)| is_start(event) && moment(event) >= reset.at;
        (self.format == Format::Hashicorp).then(|| events().find(is_later_start)).flatten().map(|(offset, _)| offset)
    }
}

/// The resets that belong to the same operation as `first_reset`, such as one restore: for each node, the nearest in
/// time.
///
/// A reset is left out if its node found another leader before `first_reset`. If the node of `first_reset` is reset
/// again later, the resets that are nearer to that second time are left out too.
fn related_resets(first_reset: &Reset, pending_resets: &[Reset]) -> Vec<Reset> {
    let next_own_reset =
        pending_resets.iter().find(|reset| reset.node == first_reset.node && reset.offset > first_reset.offset);
    let mut nearest_by_node = BTreeMap::from([(first_reset.node, *first_reset)]);
    for reset in pending_resets {
        let has_rejoined = reset.next_leader.is_some_and(|sighting| {
            sighting.at < first_reset.at
                && first_reset.next_leader.is_none_or(|first_sighting| {
                    (first_sighting.leader, first_sighting.term) != (sighting.leader, sighting.term)
                })
        });
        let distance_to_first = distance(reset.at, first_reset.at);
        if !has_rejoined
            && next_own_reset.is_none_or(|next_own_reset| distance_to_first <= distance(reset.at, next_own_reset.at))
        {
            let nearest_reset = nearest_by_node.entry(reset.node).or_insert(*reset);
            *nearest_reset =
                if distance_to_first < distance(nearest_reset.at, first_reset.at) { *reset } else { *nearest_reset };
        }
    }
    nearest_by_node.into_values().collect()
}

/// The resets of each etcd or Kafka node, by their offset in its sequence.
pub(crate) fn resets(
    events: &[Event],
    sequences: &[Vec<usize>],
    format: Format,
    directories: &BTreeMap<usize, String>,
) -> Vec<BTreeMap<usize, Restart>> {
    let finder = ResetFinder { events, sequences, format, directories, victories: Vec::new() };
    let resets_by_node = sequences.iter().map(|sequence| finder.resets(sequence));
    resets_by_node.map(|resets| resets.iter().map(|reset| (reset.offset, reset.reason)).collect()).collect()
}

/// Splits the nodes' sequences into histories. A node that was formatted again while the cluster kept running is marked
/// as a new server, because Kafka identifies a voter by its ID and its directory.
pub(crate) fn split(
    events: &mut Vec<Event>,
    sequences: Vec<Vec<usize>>,
    format: Format,
    directories: &BTreeMap<usize, String>,
) -> Vec<History> {
    if !matches!(format, Format::Etcd | Format::Kafka | Format::Hashicorp) {
        return vec![History { restart: None, sequences, reformatted_nodes: ReplicaSet::default() }];
    }
    let hashicorp_events =
        sequences.iter().flatten().filter(|_| format == Format::Hashicorp).map(|&event_index| &events[event_index]);
    let mut victories: Vec<_> =
        hashicorp_events.filter(|event| event.now.role == Some(RoleKind::Leader)).filter_map(leader_sighting).collect();
    victories.sort_by_key(|sighting| sighting.at);
    let finder = ResetFinder { events, sequences: &sequences, format, directories, victories };
    let mut pending_resets: Vec<_> = sequences.iter().flat_map(|sequence| finder.resets(sequence)).collect();
    pending_resets.sort_by_key(|reset| reset.at);
    pending_resets.truncate(RESETS_MAX);

    // The reason for each history, and where it starts in each node's sequence.
    let mut history_starts = vec![(None, vec![Some(0); sequences.len()])];
    // Where each node's latest history starts in its sequence, and when the latest history began.
    let (mut latest_start_offsets, mut history_start) = (vec![0; sequences.len()], (0, 0));
    for reset in pending_resets.clone() {
        if reset.offset <= latest_start_offsets[reset.node.index()] {
            continue;
        }
        let reset_group = related_resets(&reset, &pending_resets);
        if !finder.starts_new_history(&reset, &reset_group, history_start) {
            continue;
        }
        let start_offset = |(node, sequence): (usize, &Vec<usize>)| {
            let reset_offset = reset_group.iter().find(|other| other.node.index() == node).map(|other| other.offset);
            reset_offset
                .or_else(|| finder.join_offset(sequence, latest_start_offsets[node], &reset))
                .filter(|&offset| offset >= latest_start_offsets[node])
        };
        let start_offsets: Vec<_> = sequences.iter().enumerate().map(start_offset).collect();
        for (offset, start_offset) in latest_start_offsets.iter_mut().zip(&start_offsets) {
            *offset = start_offset.unwrap_or(*offset);
        }
        pending_resets.retain(|other| start_offsets[other.node.index()] != Some(other.offset));
        history_starts.push((reset_group.iter().map(|other| other.reason).min(), start_offsets));
        history_start = reset.at;
    }

    // Distribute the events. The resets that are still pending have started no history.
    let empty_history = |restart| History {
        restart,
        sequences: vec![Vec::new(); sequences.len()],
        reformatted_nodes: ReplicaSet::default(),
    };
    let mut histories: Vec<_> = history_starts.iter().map(|&(restart, _)| empty_history(restart)).collect();
    for (node, sequence) in sequences.iter().enumerate() {
        let boundaries: Vec<_> = history_starts
            .iter()
            .enumerate()
            .filter_map(|(history_index, (_, start_offsets))| Some((start_offsets[node]?, history_index)))
            .collect();
        let reformats =
            pending_resets.iter().filter(|reset| reset.node.index() == node && reset.reason == Restart::Reformatted);
        let reformats: Vec<_> = reformats.map(|reset| reset.offset).collect();
        for (offset, &event_index) in sequence.iter().enumerate() {
            let (_, history_index) = boundaries[boundaries.partition_point(|&(start, _)| start <= offset) - 1];
            let history = &mut histories[history_index];
            if reformats.contains(&offset) {
                let Event { line, at_us, node, .. } = events[event_index];
                let state = ReportedState { voters: Some(ReplicaSet::default()), ..ReportedState::default() };
                history.reformatted_nodes.insert(node);
                history.sequences[node.index()].push(events.len());
                events.push(Event { line, at_us, node, what: EventKind::Note(Note::NewServer), now: state });
            }
            if history.sequences[node].is_empty() {
                // The voters are unknown until a line states them.
                events[event_index].now.voters.get_or_insert(ReplicaSet::default());
            }
            history.sequences[node].push(event_index);
        }
    }
    histories
}
