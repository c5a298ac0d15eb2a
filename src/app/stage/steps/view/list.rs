//! Selects the steps for the list below the narration: the user's actions, and the events with a notable
//! [change](crate::explain::Change). Only the last [`SEARCHED_STEPS_MAX`] events are examined in full. Of earlier ones,
//! the list has the actions and the election wins.

use super::names::{name_of_action, name_of_win, step_name};
use crate::app::common::view::changes::{SEARCHED_STEPS_MAX, change_at};
use crate::app::common::view::rpc::MessageNamer;
use crate::raft::RoleKind;
use crate::session::Session;
use crate::sim::{Action, Command, MarkKind, StepTrace, TraceEventKind};
use std::collections::BTreeMap;

/// The most steps that are listed before the present, and after it.
pub(crate) const STEPS_MAX: usize = 50;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedStep {
    /// The run's position after this step.
    pub position: u64,
    pub name: String,
}

/// Prepares the names of the messages in the recent steps.
fn message_namer(session: &Session) -> MessageNamer {
    let first_trace = session.trace_at(session.begun().saturating_sub(SEARCHED_STEPS_MAX));
    MessageNamer::since(session, first_trace.and_then(StepTrace::at_us).unwrap_or(0))
}

/// The time and the name of the last event.
pub(crate) fn last_event(session: &Session) -> Option<(u64, String)> {
    let current_position = session.begun();
    let trace = session.trace_at(current_position).filter(|_| current_position > 0)?;
    let name =
        step_name(session, &message_namer(session), trace, |events| change_at(session, current_position, events));
    Some((trace.at_us()?, name))
}

/// Whether the user asked for an action. The page adds a client by itself, before the user's first request.
const fn is_by_user(action: Action) -> bool {
    !matches!(action, Action::Command(Command::AddClient { .. }))
}

fn has_user_action(trace: StepTrace<'_>) -> bool {
    let mut kinds = trace.events.iter().map(|event| event.what);
    trace.action().is_some()
        || kinds.any(|kind| matches!(kind, TraceEventKind::Command(command) if is_by_user(command.into())))
}

/// The last `max_count` actions and wins up to `end_position`, newest first. Unlike other steps, these are known
/// without their traces, so they stay in the list however many heartbeats follow.
fn early_steps(session: &Session, end_position: u64, max_count: usize) -> impl Iterator<Item = ListedStep> {
    let actions =
        session.actions().iter().rev().filter(|action| action.step < end_position && is_by_user(action.command));
    let actions = actions.filter_map(|action| Some((action.step + 1, name_of_action(session, action.command)?)));
    let marks = session.marks().iter().rev().filter(|mark| (1..=end_position).contains(&mark.step));
    let wins = marks.filter(|mark| matches!(mark.what, MarkKind::Became { role: RoleKind::Leader, .. }));
    let wins = wins.map(|mark| (mark.step, name_of_win(session, mark.replica)));
    let names_by_position: BTreeMap<u64, String> = wins.take(max_count).chain(actions.take(max_count)).collect();
    names_by_position.into_iter().rev().take(max_count).map(|(position, name)| ListedStep { position, name })
}

/// What the list includes besides the notable steps of the past.
#[derive(Clone, Copy, Debug, Default)]
pub struct StepFilter {
    /// The last event, even if it is routine. During playback, such a row would flicker.
    pub has_last_event: bool,
    /// The steps after the current position, which exist if the user has gone back.
    pub has_future: bool,
}

/// The steps near the present, oldest first.
pub fn listed_steps(session: &Session, filter: StepFilter) -> Vec<ListedStep> {
    let (current_position, namer) = (session.begun(), message_namer(session));
    let list_if_notable = |(position, trace): (u64, StepTrace<'_>)| {
        let change = change_at(session, position, trace.events);
        let is_listed =
            filter.has_last_event && position == current_position || change.is_some() || has_user_action(trace);
        (is_listed && trace.at_us().is_some()).then(|| ListedStep {
            position,
            name: step_name(session, &namer, trace, |events| change_at(session, position, events)),
        })
    };
    let early_end = current_position.saturating_sub(SEARCHED_STEPS_MAX);
    let past_traces =
        session.traces().rev().filter(|&(position, _)| early_end < position && position <= current_position);
    let mut steps: Vec<_> = past_traces.filter_map(list_if_notable).take(STEPS_MAX).collect();
    steps.extend(early_steps(session, early_end, STEPS_MAX - steps.len()));
    steps.reverse();
    let future_traces = session.traces().filter(|&(position, _)| filter.has_future && position > current_position);
    steps.extend(future_traces.filter_map(list_if_notable).take(STEPS_MAX));
    steps
}
