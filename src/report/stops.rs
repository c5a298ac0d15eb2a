//! A *stop* is an event from which something is learned. It has a [milestone](crate::milestone), changes a node, or loses
//! the first heartbeat after a new fault. *Step* goes to the next one, and the narration describes the last.

use super::changes::{SEARCHED_STEPS_MAX, change_at};
use super::wording::phrases;
use crate::label;
use crate::session::Session;
use crate::sim::{TraceEvent, command_of};

fn is_eventful(session: &Session, position: u64, trace: &[TraceEvent]) -> bool {
    change_at(session, position, trace).is_some() || session.first_lost_heartbeat(position).is_some()
}

/// Whether the step that ends at a position is a stop.
pub fn is_stop(session: &Session, position: u64) -> bool {
    !session.milestones_at(position).is_empty()
        || session.trace_at(position).is_some_and(|trace| is_eventful(session, position, trace))
}

/// The traces of the steps that are searched, the latest first.
fn recent_traces(session: &Session) -> impl Iterator<Item = (u64, &[TraceEvent])> {
    let present = session.begun();
    let past_traces = session.traces().rev().skip_while(move |&(position, _)| position > present);
    past_traces.take_while(move |&(position, _)| position + SEARCHED_STEPS_MAX > present)
}

/// The position after the last stop up to now.
pub fn last_stop(session: &Session) -> Option<u64> {
    let present = session.begun();
    let last_eventful = recent_traces(session).find(|&(position, trace)| is_eventful(session, position, trace));
    let last_eventful = last_eventful.map(|(position, _)| position);
    let first_unknown = last_eventful.unwrap_or_else(|| present.saturating_sub(SEARCHED_STEPS_MAX)) + 1;
    session.milestones(first_unknown..=present).last().map(|reached| reached.position).or(last_eventful)
}

/// For how long there has been neither a stop nor an action, if that is at least the cluster's longest timeout.
pub fn idle_duration(session: &Session) -> Option<String> {
    let stop = last_stop(session);
    let is_activity = |&(position, trace): &(u64, &[TraceEvent])| Some(position) == stop || command_of(trace).is_some();
    let last_activity = recent_traces(session).find(is_activity);
    let (_, first_idle_trace) = last_activity.or_else(|| recent_traces(session).last())?;
    let idle_us = session.playhead_us() - first_idle_trace.first()?.at_us;
    let is_beyond_search = last_activity.is_none() && session.begun() > SEARCHED_STEPS_MAX;
    (idle_us >= session.base().protocol.longest_timeout_us())
        .then(|| if is_beyond_search { label!("idle-long") } else { phrases(session).duration(idle_us) })
}
