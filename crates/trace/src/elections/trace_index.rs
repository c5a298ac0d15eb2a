//! Indexes the events of a trace by node, and tells which periods each node's log covers. The [election table](super)
//! needs that to decide whether the absence of a line proves anything.

use crate::format::Format;
use crate::import::Trace;
use crate::line::{Event, EventKind, Note};
use crate::silence::Silences;
use raftwerk_engine::raft::{ReplicaId, ReplicaSet, RoleKind};

/// Events that are further apart than this belong to different incidents.
pub(super) const INCIDENT_GAP_US: u64 = 10_000_000;
/// How many of a node's next events are searched for its start. A starting process may log other things first.
const START_LOOKAHEAD_EVENTS: usize = 6;

/// The voters during one election.
#[derive(Clone, Copy, Default)]
pub(super) struct Electorate {
    /// The voters that the log names. There may be more.
    pub voters: ReplicaSet,
    /// The smallest number of voters that can block a majority: every majority includes one of them.
    pub blocking_size: usize,
}

impl Electorate {
    /// Whether the log names enough voters to account for `blocking_size`, so that none seems to be missing. For
    /// example, if it takes 3 voters to block a majority, the cluster has at least 5.
    pub(super) fn is_fully_named(self) -> bool {
        self.voters.len() as usize + 1 >= 2 * self.blocking_size
    }
}

/// How many voters must fail for the others to lose their majority.
pub(super) const fn blocking_size(voters: ReplicaSet) -> usize {
    voters.len().div_ceil(2) as usize
}

pub(super) const fn is_start(event: &Event) -> bool {
    matches!(
        event.what,
        EventKind::Start | EventKind::Note(Note::Initializing | Note::NewServer | Note::ForcedNewCluster)
    )
}

pub(crate) const fn is_campaigning(role: Option<RoleKind>) -> bool {
    matches!(role, Some(RoleKind::Prospective | RoleKind::Candidate))
}

/// Whether the line shows that its node has a leader, or had one until then.
pub(super) const fn had_leader(event: &Event) -> bool {
    event.now.leader.is_some() && !is_campaigning(event.now.role)
        || matches!(event.what, EventKind::Note(Note::Follows | Note::Timeout { leader: Some(_) }))
}

/// A trace with lookups by node. Each `usize` is an index into `events`.
pub(super) struct TraceIndex<'a> {
    pub events: &'a [Event],
    pub format: Format,
    pub nodes: ReplicaSet,
    /// Whether a follower logs each leader that it accepts. Otherwise a quiet follower may have any leader, or none.
    pub followers_log_leaders: bool,
    silences: &'a Silences,
    /// For each node, the indexes of all its events, and of its [`Note::Gap`] events, which mark missing lines.
    events_by_node: Vec<(Vec<usize>, Vec<usize>)>,
}

impl<'a> TraceIndex<'a> {
    pub(super) fn new(trace: &'a Trace) -> Self {
        let (events, format) = (trace.events.as_slice(), trace.format);
        let mut events_by_node = vec![(Vec::new(), Vec::new()); trace.names.len()];
        for (position, event) in events.iter().enumerate() {
            let (positions, gap_positions) = &mut events_by_node[event.node.index()];
            positions.push(position);
            gap_positions.extend((event.what == EventKind::Note(Note::Gap)).then_some(position));
        }
        Self {
            events,
            format,
            nodes: (0..).map(ReplicaId).take(events_by_node.len()).collect(),
            followers_log_leaders: matches!(format, Format::Etcd | Format::Kafka)
                && events.iter().any(|event| event.now.leader.is_some()),
            silences: &trace.silences,
            events_by_node,
        }
    }

    pub(super) fn elapsed_us(&self, earlier: usize, later: usize) -> u64 {
        self.events[later].at_us.saturating_sub(self.events[earlier].at_us)
    }

    pub(super) fn is_same_incident(&self, earlier: usize, later: usize) -> bool {
        self.elapsed_us(earlier, later) <= INCIDENT_GAP_US
    }

    /// Whether the node's lines, about Raft or not, show it running after this event and until the trace ends.
    pub(super) fn is_heard_to_end(&self, node: ReplicaId, position: usize) -> bool {
        let trace_end_us = self.events[self.events.len() - 1].at_us;
        self.silences.log_end_us(node).is_some_and(|log_end_us| {
            log_end_us > self.events[position].at_us && trace_end_us.saturating_sub(log_end_us) <= INCIDENT_GAP_US
        })
    }

    /// The node's events from `position` on.
    pub(super) fn events_from(&self, node: ReplicaId, position: usize) -> impl Iterator<Item = (usize, &Event)> {
        let (positions, _) = &self.events_by_node[node.index()];
        positions[positions.partition_point(|&event_index| event_index < position)..]
            .iter()
            .map(|&event_index| (event_index, &self.events[event_index]))
    }

    /// Whether the trace has every line that the node logged between two events: its log begins by `from`, and
    /// continues without a gap until `to` or later.
    pub(super) fn covers(&self, node: ReplicaId, from: usize, to: usize) -> bool {
        let (positions, gap_positions) = &self.events_by_node[node.index()];
        let next_gap = gap_positions.get(gap_positions.partition_point(|&gap| gap <= from));
        let next_event = self.events_from(node, to).next();
        positions.first().is_some_and(|&first| first <= from)
            && next_event.is_some_and(|(next_event, _)| next_gap.is_none_or(|&gap| gap > next_event))
    }

    /// Whether the next thing that the node does from `position` on is to start. Lines that a stopping or starting
    /// process may log, such as failed connections, are skipped.
    pub(super) fn starts_next(&self, node: ReplicaId, position: usize) -> bool {
        let is_preliminary = |event: &Event| match event.what {
            EventKind::State => event.now.role.is_none() && event.now.term.is_none(),
            _ => matches!(
                event.what,
                EventKind::Stop | EventKind::Note(Note::Pause { .. } | Note::Unreachable(_) | Note::ProbeFailed(_))
            ),
        };
        let mut next_events = self.events_from(node, position).take(START_LOOKAHEAD_EVENTS);
        next_events.find(|(_, event)| !is_preliminary(event)).is_some_and(|(_, event)| is_start(event))
    }
}
