//! Finds the times in which a node had no leader, although the [election table](super) shows no outage. The node may
//! have been cut off or removed, so each is only a [`Hint`] about it.

use super::election::Election;
use super::trace_index::{TraceIndex, had_leader, is_campaigning, is_start};
use crate::import::Trace;
use crate::leaderless::IDLE_MIN_US;
use crate::line::{EventKind, Note};
use crate::violation::{Hint, Stall};
use raftwerk_engine::order::Order;
use raftwerk_engine::raft::{ReplicaId, RoleKind};

/// The most hints. The longest searches are kept.
const HINTS_MAX: usize = 25;

/// The events in which a node gives up on a leader or an election, and the last one that shows it without a leader.
struct Search {
    complaints: Vec<usize>,
    end: usize,
}

fn searches(trace_index: &TraceIndex<'_>, node: ReplicaId) -> Vec<Search> {
    let (mut searches, mut current_search) = (Vec::new(), None::<Search>);
    for (position, event) in trace_index.events_from(node, 0) {
        let becomes_quiet = !trace_index.followers_log_leaders && event.now.role == Some(RoleKind::Follower);
        if had_leader(event) || becomes_quiet || event.now.role == Some(RoleKind::Leader) {
            // A line with a term or a role is logged at once, so the search lasted until then.
            let is_prompt = event.what == EventKind::State;
            searches.extend(
                current_search
                    .take()
                    .map(|search| Search { end: if is_prompt { position } else { search.end }, ..search }),
            );
        } else if is_start(event) || event.what == EventKind::Note(Note::Gap) {
            searches.extend(current_search.take());
        }
        if matches!(event.what, EventKind::Note(Note::Timeout { .. } | Note::QuorumLost))
            || is_campaigning(event.now.role)
        {
            let search = current_search.get_or_insert(Search { complaints: Vec::new(), end: position });
            search.complaints.push(position);
            search.end = position;
        }
    }
    searches.extend(current_search);
    searches
}

pub(crate) fn search_hints(trace: &Trace, elections: &[Election]) -> Vec<Hint> {
    let trace_index = TraceIndex::new(trace);
    let rows_around = |position: usize| {
        let (earlier_rows, later_rows) = elections.split_at(elections.partition_point(|row| row.event < position));
        (earlier_rows.last(), later_rows.first())
    };
    let is_unlisted = |&position: &usize| {
        let (_, next_row) = rows_around(position);
        next_row.is_none_or(|row| Some(position) < row.cause_event)
    };
    // The leader according to the table, and the start of the gap in its log.
    let silent_leader = |position: usize| {
        let (last_row, _) = rows_around(position);
        let leader = last_row.filter(|row| row.unknown_from.is_none_or(|event| position < event))?.leader?;
        Some((leader, trace.silences.gap_start_us(leader, trace.events[position].at_us)?))
    };
    let length_us = |&[first, last]: &[usize; 2]| trace_index.elapsed_us(first, last);
    let hints_about = |node: ReplicaId, search: Search| {
        let unlisted: Vec<usize> = search.complaints.iter().copied().filter(is_unlisted).collect();
        // If a frozen leader resumes before it can be replaced, that outage has no election, and therefore no row.
        let during_gaps = unlisted.chunk_by(|&earlier, &later| silent_leader(earlier) == silent_leader(later));
        let during_gaps = during_gaps.filter_map(|chunk| Some((silent_leader(chunk[0])?, [chunk[0], *chunk.last()?])));
        let events = [search.complaints[0], search.end];
        let longest_gap = during_gaps.max_by_key(|(_, span)| length_us(span));
        let unheard = longest_gap.filter(|(_, span)| length_us(span) >= IDLE_MIN_US).map(|((leader, _), events)| {
            Hint { node: leader, events, stall: Stall::UnheardLeader { candidate: node } }
        });
        let own_view = (!unlisted.is_empty()).then_some(Hint { node, events, stall: Stall::Leaderless });
        own_view.into_iter().chain(unheard)
    };
    let mut hints = Vec::new();
    for node in trace_index.nodes.iter() {
        hints.extend(searches(&trace_index, node).into_iter().flat_map(|search| hints_about(node, search)));
    }
    hints.order_by_key(|hint| std::cmp::Reverse(length_us(&hint.events)));
    hints.truncate(HINTS_MAX);
    hints
}
