//! The elections of a trace that has messages but no roles. A leader shows itself by its first request in a term.

use super::election::{Cause, Election, Interval};
use crate::raft::ReplicaId;
use crate::trace::calls::{Stage, stage};
use crate::trace::import::{Format, Trace};
use crate::trace::line::{Event, Kind, What};
use std::collections::BTreeSet;
use std::ops::Range;

pub(super) fn applies(trace: &Trace) -> bool {
    trace.format == Format::Lines && trace.events.iter().all(|it| it.now.role.is_none() && it.now.leader.is_none())
}

/// The term of a request that the event sends as a leader, or as a candidate.
fn sends(event: &Event, is_leader: bool) -> Option<u32> {
    let (Stage::Request, request) = stage(event)? else { return None };
    request.term.filter(|_| request.kind != Kind::PreVote && is_leader == (request.kind != Kind::Vote))
}

/// The last event at which a majority still followed a leader: the start of a handler that accepted its request.
fn last_followed(trace: &Trace, leader: ReplicaId, term: u32, window: Range<usize>) -> usize {
    let nodes = trace.names.len();
    let (mut unanswered, mut followed) = (vec![None; nodes], vec![window.start; nodes]);
    for position in window {
        match stage(&trace.events[position]) {
            Some((Stage::HandlerStart, request)) if request.from == leader && request.term == Some(term) => {
                unanswered[request.to.index()].get_or_insert(position);
            }
            Some((Stage::HandlerEnd, response)) if response.to == leader && response.kind == Kind::Append => {
                let (node, is_success) = (response.from.index(), response.ok == Some(true));
                followed[node] = unanswered[node].take().filter(|_| is_success).unwrap_or(followed[node]);
            }
            _ => {}
        }
    }
    followed.sort();
    followed[nodes - (nodes / 2).max(1)]
}

/// The row that ends at `event`. Without a winner, the log ends there.
fn row(trace: &Trace, previous: Option<&Election>, winner: Option<(ReplicaId, u32)>, event: usize) -> Election {
    let (events, term) = (&trace.events, winner.map(|(_, term)| term));
    let window = previous.map_or(0, |it| it.event)..event + usize::from(winner.is_none());
    let find = |filter: &dyn Fn(&Event) -> bool| window.clone().find(|&position| filter(&events[position]));
    let row = Election {
        leader: winner.map(|(leader, _)| leader),
        term,
        event,
        previous: None,
        cause: Cause::Unknown,
        cause_event: None,
        detection_event: None,
        missing_quorum: None,
        shortest: None,
        longest: None,
        on_one_node: None,
        since_step_down: None,
        may_follow_unlisted: false,
        unknown_from: None,
        is_sign_stale: false,
    };
    let Some((old_leader, old_term)) = previous.and_then(|it| it.leader.zip(it.term)) else {
        return Election {
            cause: find(&|it| it.what == What::Start).map_or(Cause::Unknown, |_| Cause::Startup),
            ..row
        };
    };
    if term.is_some_and(|term| term <= old_term) {
        return row;
    }
    let stop = find(&|it| it.node == old_leader && it.what == What::Stop);
    let campaign = find(&|it| row.leader == Some(it.node) && sends(it, false) == term);
    let detection = find(&|it| row.leader == Some(it.node) && sends(it, false) > Some(old_term));
    let first = [stop.map(|it| (it, Cause::Shutdown)), detection.map(|it| (it, Cause::Timeout))];
    let first = first.into_iter().flatten().min_by_key(|&(position, _)| position);
    // The winner is elected after its first vote request, and before its first request as leader.
    let shortest = stop.zip(if winner.is_some() { campaign } else { Some(event) }).filter(|(from, to)| from < to);
    let from = last_followed(trace, old_leader, old_term, window.start..stop.unwrap_or(event));
    Election {
        previous: Some(old_leader),
        cause: first.map_or(Cause::Unknown, |(_, cause)| cause),
        cause_event: first.map(|(position, _)| position),
        detection_event: detection,
        shortest: shortest.map(|(from, to)| Interval { from, to }),
        longest: winner.map(|_| Interval { from, to: event }),
        ..row
    }
}

pub(super) fn elections(trace: &Trace) -> Vec<Election> {
    let (mut rows, mut seen) = (Vec::<Election>::new(), BTreeSet::new());
    for (position, event) in trace.events.iter().enumerate() {
        if let Some(term) = sends(event, true).filter(|&term| seen.insert((term, event.node))) {
            rows.push(row(trace, rows.last(), Some((event.node, term)), position));
        }
    }
    let end = rows.last().map(|last| row(trace, Some(last), None, trace.events.len() - 1));
    rows.extend(end.filter(|row| row.shortest.is_some()));
    rows
}
