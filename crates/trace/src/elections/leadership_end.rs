//! Decides from a [recording](crate#terms) of messages whether its last leader is still in office at the end. If
//! not, the [election table](super) gets a last row without a leader.

use super::election::Cause;
use crate::calls::{CallStage, Calls, stage_and_message};
use crate::import::Trace;
use crate::line::{EventKind, Kind};
use raftwerk_engine::order::Order;
use raftwerk_engine::raft::ReplicaId;

/// A request that has not arrived after this time is lost.
const LOST_AFTER_US: u64 = 1_000_000;

/// The position of the event that ends a leadership, and the cause: the leader stops, is deposed, or loses its majority
/// for the rest of the trace. `None` if it stays in office.
pub(super) fn leadership_end(
    trace: &Trace,
    calls: &Calls,
    leader: ReplicaId,
    term: u32,
    election_position: usize,
) -> Option<(usize, Cause)> {
    let events = &trace.events;
    // If the log does not show appends arriving, a missing arrival is no sign of a loss.
    let mut messages = events.iter().filter_map(stage_and_message);
    let shows_arrivals =
        messages.any(|(stage, message)| stage == CallStage::HandlerStart && message.kind == Kind::Append);
    // A node can leave the leader in two ways: the leader no longer reaches it, or it enters a later term. For each
    // node and each way, this holds the position at which that happened, and the cause to report.
    let mut departures_by_node = vec![[None; 2]; trace.names.len()];
    // The first of the leader's own events that ends its leadership, with the cause.
    let mut end_at_leader = None;
    for (position, event) in events.iter().enumerate() {
        let (is_leader, is_in_office) = (event.node == leader, position >= election_position);
        let [unreached_since, later_term_since] = &mut departures_by_node[event.node.index()];
        match (&event.what, stage_and_message(event).filter(|(_, message)| message.kind != Kind::PreVote)) {
            (EventKind::Stop, _) if is_leader && is_in_office => {
                // A stop in the last line is only the test's cleanup.
                let is_last_moment = position + 1 == events.len() && calls.is_teardown(events, position);
                end_at_leader = end_at_leader.or((!is_last_moment).then_some((position, Cause::Shutdown)));
            }
            (EventKind::Start, _) if is_leader && is_in_office => {
                end_at_leader = end_at_leader.or(Some((position, Cause::Restart)));
            }
            (EventKind::Stop, _) if !is_leader && !calls.is_teardown(events, position) => {
                unreached_since.get_or_insert((position, Cause::QuorumLost));
            }
            (event_kind, Some((_, message))) if message.term > Some(term) => match event_kind {
                EventKind::Receive(_) if is_leader => {
                    end_at_leader = end_at_leader.or(Some((position, Cause::HigherTerm(Some(message.from)))));
                }
                _ if is_leader => end_at_leader = end_at_leader.or(Some((position, Cause::Unknown))),
                EventKind::Send(_) => _ = later_term_since.get_or_insert((position, Cause::Timeout)),
                _ => {}
            },
            (_, Some((CallStage::HandlerStart, request))) if request.from == leader => *unreached_since = None,
            (_, Some((CallStage::Request, request)))
                if is_leader && is_in_office && (shows_arrivals || calls.is_cut(position)) =>
            {
                // A faulty leader may ignore a later term. If it still sends requests a second later, it was not
                // deposed.
                end_at_leader.take_if(|(event_position, cause)| {
                    matches!(cause, Cause::HigherTerm(_)) && events[*event_position].at_us + LOST_AFTER_US < event.at_us
                });
                // The receiver counts as unreached until a request arrives, unless this one may still be on its way
                // when the log ends. `is_cut` means that the test has disabled the link.
                if calls.is_cut(position) || calls.until_end_us(events, position) >= LOST_AFTER_US {
                    let [unreached_since, _] = &mut departures_by_node[request.to.index()];
                    unreached_since.get_or_insert((position, Cause::QuorumLost));
                }
            }
            _ => {}
        }
    }
    let mut departures: Vec<_> = departures_by_node
        .iter()
        .filter_map(|node_departures| {
            node_departures.iter().flatten().min_by_key(|(event_position, _)| *event_position)
        })
        .collect();
    departures.order_by_key(|(event_position, _)| *event_position);
    // The leader loses its majority when half of the nodes, rounded up, have left: the third of five, for example.
    let majority_loss = departures.get(departures_by_node.len().div_ceil(2) - 1).map(|&&departure| departure);
    // A tester that stops all nodes may begin with the followers. If the leader's own end follows without a message in
    // between, that end is the cause.
    let leader_stops_too = |loss_position: usize| {
        end_at_leader.is_some_and(|(stop_position, _)| {
            events
                .get(loss_position..=stop_position)
                .is_some_and(|events_between| events_between.iter().all(|event| stage_and_message(event).is_none()))
        })
    };
    let majority_loss = majority_loss.filter(|&(event_position, _)| !leader_stops_too(event_position));
    let (position, cause) =
        end_at_leader.into_iter().chain(majority_loss).min_by_key(|&(event_position, _)| event_position)?;
    Some((position.max(election_position), cause))
}
