//! Selects the steps for the list below the narration: the user's actions, the events with a
//! [milestone](crate::milestone) or a notable [change](crate::explain::Change), and rejections. Only the last
//! [`SEARCHED_STEPS_MAX`] events are examined in full. Of earlier ones, the list has the actions, the election wins, and
//! what it has [shown](super::shown).

use super::deliveries::{Delivery, deliveries};
use super::names::{StepContents, joined, name_of_action, name_of_win, step_names};
use super::writes::Rejection;
use crate::raft::RoleKind;
use crate::report::changes::{SEARCHED_STEPS_MAX, change_at};
use crate::report::rpc::MessageNamer;
use crate::session::Session;
use crate::sim::{Command, EventName, MarkKind, Placed, TraceEvent};
use std::collections::{BTreeMap, BTreeSet};

/// The most steps that are looked for before the present, and after it.
pub(crate) const STEPS_MAX: usize = 50;
/// The most steps on each side that stay in the list because it has shown them.
pub(super) const SHOWN_STEPS_MAX: usize = 200;

/// One row of the list. A step with several results has a row for each.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedStep {
    /// The run's position after this step.
    pub position: u64,
    pub name: String,
}

/// Prepares the names of the messages in the recent steps.
fn message_namer(session: &Session) -> MessageNamer {
    let first_trace = session.trace_at(session.begun().saturating_sub(SEARCHED_STEPS_MAX));
    MessageNamer::since(session, first_trace.and_then(<[_]>::first).map_or(0, |event| event.at_us))
}

/// The time and the name of the last event.
pub(crate) fn last_event(session: &Session) -> Option<(u64, String)> {
    let current_position = session.begun();
    let trace = session.trace_at(current_position).filter(|_| current_position > 0)?;
    let contents = StepContents::at(session, current_position, Delivery::default());
    let name = joined(step_names(session, &message_namer(session), trace, &contents));
    Some((trace.first()?.at_us, name))
}

/// Whether an action is listed whatever its result. The page adds a client by itself, a delivery counts like any other
/// event, and a series of drops is listed once, at its end.
fn is_listed_action(session: &Session, action: &Placed) -> bool {
    let is_drop = |action: &Placed| matches!(action.command, Command::Drop { .. });
    match action.command {
        Command::AddClient { .. } | Command::RunNow { event: EventName::Delivery { .. } } => false,
        Command::Drop { .. } => !action_ending_at(session, action.step + 2).is_some_and(is_drop),
        _ => true,
    }
}

fn action_ending_at(session: &Session, position: u64) -> Option<&Placed> {
    let index = session.commands().binary_search_by_key(&position, |action| action.step + 1).ok()?;
    session.commands().get(index)
}

/// The positions of the steps that inject or repair a fault.
pub fn fault_positions(session: &Session, steps: &[ListedStep]) -> Vec<u64> {
    let is_fault =
        |&position: &u64| action_ending_at(session, position).is_some_and(|action| action.command.is_fault());
    steps.iter().map(|step| step.position).filter(is_fault).collect()
}

/// Whether a step is listed even if it has no milestone.
pub(crate) fn is_notable(session: &Session, position: u64, trace: &[TraceEvent]) -> bool {
    change_at(session, position, trace).is_some()
        || action_ending_at(session, position).is_some_and(|action| is_listed_action(session, action))
        || Rejection::find(trace).is_some()
}

/// The latest action or election win.
pub(crate) fn latest_action_or_win(session: &Session) -> Option<ListedStep> {
    early_steps(session, session.position(), 1).next()
}

/// The last `max_count` actions and wins up to `end_position`, newest first. Unlike other steps, these are known
/// without their traces, so they stay in the list however many heartbeats follow.
fn early_steps(session: &Session, end_position: u64, max_count: usize) -> impl Iterator<Item = ListedStep> {
    let actions = session
        .commands()
        .iter()
        .rev()
        .filter(|action| action.step < end_position && is_listed_action(session, action));
    let actions = actions.filter_map(|action| Some((action.step + 1, name_of_action(session, action.command)?)));
    let marks = session.marks().iter().rev().filter(|mark| (1..=end_position).contains(&mark.step));
    let wins = marks.filter(|mark| matches!(mark.kind, MarkKind::Became { role: RoleKind::Leader, .. }));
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

/// The rows of each step, by position.
pub(super) type Names = BTreeMap<u64, Vec<String>>;

pub(super) fn rows_of((&position, names): (&u64, &Vec<String>)) -> impl Iterator<Item = ListedStep> {
    names.iter().map(move |name| ListedStep { position, name: name.clone() })
}

/// Adds the steps near the present to `names`, and lists them all.
pub(super) fn extend_list(names: &mut Names, session: &Session, filter: StepFilter) -> Vec<ListedStep> {
    let present = session.begun();
    let early_end = present.saturating_sub(SEARCHED_STEPS_MAX);
    let last_traced = session.traces().next_back().filter(|_| filter.has_future).map_or(present, |(step, _)| step);
    let milestones = session.milestones(early_end + 1..=last_traced.clamp(present, present + SEARCHED_STEPS_MAX));
    let milestone_positions: BTreeSet<u64> = milestones.iter().map(|reached| reached.position).collect();
    let position_if_listed = |(position, trace): (u64, &[TraceEvent])| {
        let is_listed = filter.has_last_event && position == present
            || milestone_positions.contains(&position)
            || is_notable(session, position, trace);
        (is_listed && trace.first().map(|event| event.at_us).is_some()).then_some(position)
    };
    let past_traces = session.traces().rev().filter(|&(position, _)| early_end < position && position <= present);
    let mut positions: Vec<_> = past_traces.filter_map(position_if_listed).take(STEPS_MAX).collect();
    for step in early_steps(session, early_end, STEPS_MAX - positions.len()) {
        names.entry(step.position).or_insert_with(|| vec![step.name]);
    }
    positions.reverse();
    let future_traces = session.traces().filter(|&(position, _)| filter.has_future && position > present);
    positions.extend(future_traces.filter_map(position_if_listed).take(STEPS_MAX));
    positions.retain(|position| !names.contains_key(position));

    let namer = message_namer(session);
    let mut deliveries = deliveries(session, &positions);
    for position in positions {
        let Some(trace) = session.trace_at(position) else { continue };
        let contents = StepContents::at(session, position, deliveries.remove(&position).unwrap_or_default());
        names.insert(position, step_names(session, &namer, trace, &contents));
    }
    let first = names.range(..=present).nth_back(SHOWN_STEPS_MAX - 1).map_or(0, |(&position, _)| position);
    let last = names.range(present + 1..).nth(SHOWN_STEPS_MAX - 1).map_or(u64::MAX, |(&position, _)| position);
    names.retain(|position, _| (first..=last).contains(position));
    let visible_names = names.range(..=if filter.has_future { last } else { present });
    visible_names.flat_map(rows_of).collect()
}

/// The steps near the present, oldest first.
pub fn listed_steps(session: &Session, filter: StepFilter) -> Vec<ListedStep> {
    extend_list(&mut Names::new(), session, filter)
}
