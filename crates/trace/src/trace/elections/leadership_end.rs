//! Decides from a [recording](crate::trace#terms) of messages whether its last leader is still in office at the end. If
//! not, the [election table](super) gets a last row without a leader.

use super::election::Cause;
use crate::raft::ReplicaId;
use crate::trace::calls::{CallStage, Calls, stage};
use crate::trace::import::Trace;
use crate::trace::line::{EventKind, Kind};

/// A request that has not arrived after this time is lost.
const LOST_US: u64 = 1_000_000;

/// The position of the event that ends a leadership, and the cause: the leader stops, is deposed, or loses its majority
/// for the rest of the trace. `None` if it stays in office.
pub(super) fn leadership_end(
    trace: &Trace,
    calls: &Calls,
    leader: ReplicaId,
    term: u32,
    elected: usize,
) -> Option<(usize, Cause)> {
    let events = &trace.events;
    // If the log does not show appends arriving, a missing arrival is no sign of a loss.
    let mut messages = events.iter().filter_map(stage);
    let shows_arrivals =
        messages.any(|(stage, message)| stage == CallStage::HandlerStart && message.kind == Kind::Append);
    // A node can leave the leader in two ways: the leader no longer reaches it, or it enters a later term. For each
    // node and each way, this holds the position at which that happened, and the cause to report.
    let mut signs_by_node = vec![[None; 2]; trace.names.len()];
    // The first of the leader's own events that ends its leadership, with the cause.
    let mut own_end = None;
    for (position, event) in events.iter().enumerate() {
        let (is_leader, is_in_office) = (event.node == leader, position >= elected);
        let [unreached, in_later_term] = &mut signs_by_node[event.node.index()];
        match (&event.what, stage(event).filter(|(_, message)| message.kind != Kind::PreVote)) {
            (EventKind::Stop, _) if is_leader && is_in_office => {
                // A stop in the last line is only the test's cleanup.
                let is_last_moment = position + 1 == events.len() && calls.is_teardown(events, position);
                own_end = own_end.or((!is_last_moment).then_some((position, Cause::Shutdown)));
            }
            (EventKind::Start, _) if is_leader && is_in_office => {
                own_end = own_end.or(Some((position, Cause::Restart)));
            }
            (EventKind::Stop, _) if !is_leader && !calls.is_teardown(events, position) => {
                unreached.get_or_insert((position, Cause::QuorumLost));
            }
            (event_kind, Some((_, message))) if message.term > Some(term) => match event_kind {
                EventKind::Receive(_) if is_leader => {
                    own_end = own_end.or(Some((position, Cause::HigherTerm(message.from))));
                }
                _ if is_leader => own_end = own_end.or(Some((position, Cause::Unknown))),
                EventKind::Send(_) => _ = in_later_term.get_or_insert((position, Cause::Timeout)),
                _ => {}
            },
            (_, Some((CallStage::HandlerStart, request))) if request.from == leader => *unreached = None,
            (_, Some((CallStage::Request, request)))
                if is_leader && is_in_office && (shows_arrivals || calls.is_cut(position)) =>
            {
                // A faulty leader may ignore a later term. If it still sends requests a second later, it was not
                // deposed.
                own_end.take_if(|(at, cause)| {
                    matches!(cause, Cause::HigherTerm(_)) && events[*at].at_us + LOST_US < event.at_us
                });
                // The receiver counts as unreached until a request arrives, unless this one may still be on its way
                // when the log ends. `is_cut` means that the test has disabled the link.
                if calls.is_cut(position) || calls.until_end_us(events, position) >= LOST_US {
                    let [unreached, _] = &mut signs_by_node[request.to.index()];
                    unreached.get_or_insert((position, Cause::QuorumLost));
                }
            }
            _ => {}
        }
    }
    let mut departures: Vec<_> =
        signs_by_node.iter().filter_map(|signs| signs.iter().flatten().min_by_key(|(at, _)| *at)).collect();
    departures.sort_by_key(|(at, _)| *at);
    // The leader loses its majority when half of the nodes, rounded up, have left: the third of five, for example.
    let majority_loss = departures.get(signs_by_node.len().div_ceil(2) - 1).map(|&&sign| sign);
    // A tester that stops all nodes may begin with the followers. If the leader's own end follows without a message in
    // between, that end is the cause.
    let stops_too = |event: usize| {
        own_end.is_some_and(|(stop, _)| {
            events.get(event..=stop).is_some_and(|between| between.iter().all(|event| stage(event).is_none()))
        })
    };
    let majority_loss = majority_loss.filter(|&(at, _)| !stops_too(at));
    let (position, cause) = own_end.into_iter().chain(majority_loss).min_by_key(|&(at, _)| at)?;
    Some((position.max(elected), cause))
}
