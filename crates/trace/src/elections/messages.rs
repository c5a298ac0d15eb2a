//! Finds the elections of a trace that has messages but no roles. A leader is identified by its first request in a
//! term. Each [`Election`] is a row of the [election table](super).

use super::election::{Cause, Election, Interval, Standing};
use super::leadership_end;
use crate::calls::{CallStage, Calls, stage_and_message};
use crate::format::Format;
use crate::import::Trace;
use crate::line::{Event, EventKind, Kind};
use raftwerk_engine::order::Order;
use raftwerk_engine::raft::{ReplicaId, RoleKind};
use std::collections::BTreeSet;
use std::ops::Range;

/// Whether this module must find the elections: the trace has JSON lines, none of which states a role or a leader.
pub(super) fn lacks_roles(trace: &Trace) -> bool {
    trace.format == Format::Lines
        && trace.events.iter().all(|event| event.now.role.is_none() && event.now.leader.is_none())
}

/// The term of the request that the event sends, if it is a kind of request that a node in `role` sends.
fn request_term(event: &Event, role: RoleKind) -> Option<u32> {
    let (CallStage::Request, request) = stage_and_message(event)? else { return None };
    let sender_role = match request.kind {
        Kind::PreVote => return None,
        Kind::Vote => RoleKind::Candidate,
        Kind::Append | Kind::Heartbeat | Kind::Snapshot => RoleKind::Leader,
    };
    request.term.filter(|_| sender_role == role)
}

/// The last event at which a majority still followed a leader: the start of a handler that accepted its request.
fn last_majority_contact(trace: &Trace, leader: ReplicaId, term: u32, window: Range<usize>) -> usize {
    let node_count = trace.names.len();
    // For each node: the arrival of its oldest unanswered request, and that of the last request that it accepted.
    let (mut oldest_unanswered, mut last_accepted) = (vec![None; node_count], vec![window.start; node_count]);
    for position in window {
        match stage_and_message(&trace.events[position]) {
            Some((CallStage::HandlerStart, request)) if request.from == leader && request.term == Some(term) => {
                oldest_unanswered[request.to.index()].get_or_insert(position);
            }
            Some((CallStage::HandlerEnd, response)) if response.to == leader && response.kind == Kind::Append => {
                let (node, is_success) = (response.from.index(), response.ok == Some(true));
                last_accepted[node] =
                    oldest_unanswered[node].take().filter(|_| is_success).unwrap_or(last_accepted[node]);
            }
            _ => {}
        }
    }
    // Besides itself, the leader needs half of the nodes, rounded down. Of five, the second latest contact decides.
    last_accepted.order();
    last_accepted[node_count - (node_count / 2).max(1)]
}

/// A row without a leader, a cause or any bounds.
const fn blank_election(event_index: usize) -> Election {
    Election {
        leader: None,
        term: None,
        event: event_index,
        is_after_election: false,
        previous: None,
        standing: None,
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
        is_cause_event_stale: false,
    }
}

/// The row of the leader whose first request is at `event_index`.
fn election_row(
    trace: &Trace,
    previous_election: Option<&Election>,
    (leader, term): (ReplicaId, u32),
    event_index: usize,
) -> Election {
    let (events, term) = (&trace.events, Some(term));
    let window = previous_election.map_or(0, |election| election.event)..event_index;
    let find_in_window = |filter: &dyn Fn(&Event) -> bool| window.clone().find(|&position| filter(&events[position]));
    let election = Election { leader: Some(leader), term, ..blank_election(event_index) };
    let Some((old_leader, old_term)) = previous_election.and_then(|election| election.leader.zip(election.term)) else {
        let has_start = find_in_window(&|event| event.what == EventKind::Start).is_some();
        return Election { cause: if has_start { Cause::Startup } else { Cause::Unknown }, ..election };
    };
    // A leader of the same or an earlier term does not succeed the previous row's, so there is no outage to explain.
    if term.is_some_and(|term| term <= old_term) {
        return election;
    }
    let old_leader_stop = find_in_window(&|event| event.node == old_leader && event.what == EventKind::Stop);
    // The winner's first vote request in the term that it won, and its first in any term after the old leader's.
    let winning_campaign_start =
        find_in_window(&|event| event.node == leader && request_term(event, RoleKind::Candidate) == term);
    let first_campaign_start =
        find_in_window(&|event| event.node == leader && request_term(event, RoleKind::Candidate) > Some(old_term));
    let first_cause = [
        old_leader_stop.map(|position| (position, Cause::Shutdown)),
        first_campaign_start.map(|position| (position, Cause::Timeout)),
    ];
    let first_cause = first_cause.into_iter().flatten().min_by_key(|&(position, _)| position);
    // The winner is elected after its first vote request, and before its first request as leader. These give the lower
    // bound (`shortest`) and the upper bound (`longest`) of the time without a leader.
    let shortest_outage = old_leader_stop.zip(winning_campaign_start).filter(|(from, to)| from < to);
    let from = last_majority_contact(trace, old_leader, old_term, window.start..old_leader_stop.unwrap_or(event_index));
    Election {
        previous: Some(old_leader),
        cause: first_cause.map_or(Cause::Unknown, |(_, cause)| cause),
        cause_event: first_cause.map(|(position, _)| position),
        detection_event: first_campaign_start,
        standing: shortest_outage.map(|_| Standing::Established),
        shortest: shortest_outage.map(|(from, to)| Interval { from, to }),
        longest: Some(Interval { from, to: event_index }),
        ..election
    }
}

/// The row of a trace that ends without a leader. `latest_election` is the one with the highest term.
fn leaderless_end_row(trace: &Trace, calls: &Calls, latest_election: Option<&Election>) -> Option<Election> {
    let (events, last_position) = (&trace.events, trace.events.len().checked_sub(1)?);
    let next_campaign_from = |from: usize| {
        (from..=last_position).find(|&position| {
            request_term(&events[position], RoleKind::Candidate) > latest_election.and_then(|election| election.term)
        })
    };
    let (from, cause) = match latest_election {
        Some(election) => {
            leadership_end::leadership_end(trace, calls, election.leader?, election.term?, election.event)?
        }
        None => {
            // No leader was seen. That proves an outage only in a recording of all RPCs, because a program that logs
            // for itself may print its votes but not its appends.
            let mut messages = events.iter().filter_map(stage_and_message);
            let has_only_votes = calls.has_only_messages()
                && messages.all(|(_, message)| matches!(message.kind, Kind::Vote | Kind::PreVote));
            has_only_votes
                .then_some((0, if events[0].what == EventKind::Start { Cause::Startup } else { Cause::Unknown }))?
        }
    };
    Some(Election {
        previous: latest_election.and_then(|election| election.leader),
        cause,
        cause_event: Some(from),
        detection_event: next_campaign_from(from),
        standing: Some(Standing::Established),
        shortest: (from < last_position).then_some(Interval { from, to: last_position }),
        ..blank_election(last_position)
    })
}

pub(super) fn elections(trace: &Trace, calls: &Calls) -> Vec<Election> {
    let (mut rows, mut seen_leaderships) = (Vec::<Election>::new(), BTreeSet::new());
    for (position, event) in trace.events.iter().enumerate() {
        if let Some(term) =
            request_term(event, RoleKind::Leader).filter(|&term| seen_leaderships.insert((term, event.node)))
        {
            rows.push(election_row(trace, rows.last(), (event.node, term), position));
        }
    }
    rows.extend(leaderless_end_row(trace, calls, rows.iter().max_by_key(|election| election.term)));
    rows
}
