//! The events around the playhead, with short names. They are spaced by event, because many share one point in time.

use super::names::short_name;
use crate::app::common::view::changes::{STEPS_BACK, change_at};
use crate::app::common::view::flights::subject_of;
use crate::app::common::view::rpc::Namer;
use crate::session::Session;
use crate::sim::{Command, EventName, StepTrace, TraceEvent, TraceEventKind};

/// How many events are listed in each direction.
const REACH: usize = 30;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TimelineEvent {
    /// The position after it.
    pub step: u64,
    /// The number under which it is shown.
    pub number: u64,
    pub at_us: u64,
    pub name: String,
    /// Its message or timer.
    pub subject: Option<EventName>,
}

fn namer(session: &Session) -> Namer {
    let first = session.trace_at(session.begun().saturating_sub(STEPS_BACK));
    Namer::since(session, first.and_then(StepTrace::at_us).unwrap_or(0))
}

/// The time and the short name of the last event.
pub(crate) fn last_event(session: &Session) -> Option<(u64, String)> {
    let here = session.begun();
    let trace = session.trace_at(here).filter(|_| here > 0)?;
    Some((trace.at_us()?, short_name(session, &namer(session), change_at(session, here, trace.events), trace)))
}

/// The events near the present, oldest first. Without `has_routine`, they are the changes and the user's actions.
pub fn nearby_events(session: &Session, has_routine: bool, has_future: bool) -> Vec<TimelineEvent> {
    let here = session.begun();
    let namer = namer(session);
    let event = |(step, trace): (u64, StepTrace<'_>)| {
        let change = change_at(session, step, trace.events);
        let is_action = |it: &TraceEvent| matches!(it.what, TraceEventKind::Command(command) if !matches!(command, Command::AddClient { .. }));
        let is_listed = has_routine
            || step == here
            || change.is_some()
            || trace.action().is_some()
            || trace.events.iter().any(is_action);
        let at_us = trace.at_us().filter(|_| is_listed && step > 0)?;
        Some(TimelineEvent {
            step,
            number: step,
            at_us,
            name: short_name(session, &namer, change, trace),
            subject: subject_of(trace.events),
        })
    };
    let past =
        session.traces().rev().skip_while(|&(step, _)| step > here).take_while(|&(step, _)| step + STEPS_BACK > here);
    let mut events: Vec<_> = past.filter_map(event).take(REACH).collect();
    events.reverse();
    events.extend(session.traces().filter(|&(step, _)| has_future && step > here).filter_map(event).take(REACH));
    events
}
