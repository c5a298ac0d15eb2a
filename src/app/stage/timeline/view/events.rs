//! The events around the playhead, with short names. They are spaced by event, because many share one point in time.

use crate::app::common::view::changes::{STEPS_BACK, change_at};
use crate::app::common::view::flights::subject_of;
use crate::app::common::view::wording;
use crate::explain::Change;
use crate::label;
use crate::raft::{ReplicaId, Theme, Verdict};
use crate::session::Session;
use crate::sim::{Command, EventName, StepTrace, TraceEvent, What, client_number};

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

/// The Fluent id of a change's name, its node, and the other node that it concerns.
fn change_name(change: Change, trace: &[TraceEvent]) -> Option<(&'static str, ReplicaId, ReplicaId)> {
    let is_pre_vote = trace.iter().any(|event| matches!(event.what, What::Note(note) if note.is_pre_vote()));
    let is_timeout = matches!(subject_of(trace), Some(EventName::Timer { .. }));
    let alone = |id, node| (id, node, node);
    Some(match change {
        Change::Elected { leader, .. } => alone("timeline-wins", leader),
        Change::Campaigns(node) if is_timeout => alone("timeline-times-out", node),
        Change::Campaigns(node) => alone("timeline-campaigns", node),
        Change::Vote { by, to, is_yes: false } => ("timeline-rejects", by, to),
        Change::Vote { by, to, .. } if is_pre_vote => ("timeline-pre-votes", by, to),
        Change::Vote { by, to, .. } => ("timeline-votes", by, to),
        Change::Counted { candidate, from, is_yes: false } => ("timeline-counts-rejection", candidate, from),
        Change::Counted { candidate, from, .. } if is_pre_vote => ("timeline-counts-pre-vote", candidate, from),
        Change::Counted { candidate, from, .. } => ("timeline-counts", candidate, from),
        Change::Deposed(node) => alone("timeline-steps-down", node),
        Change::Stopped(node) => alone("timeline-stops", node),
        Change::Started(node) => alone("timeline-starts", node),
        Change::Committed { leader, .. } => alone("timeline-commits", leader),
        Change::Log(node)
            if trace.iter().any(|it| matches!(it.what, What::Note(note) if note.summary().theme == Theme::Log)) =>
        {
            alone("timeline-appends", node)
        }
        Change::Cut(node) => alone("timeline-truncates", node),
        Change::Network => alone("timeline-network", ReplicaId(0)),
        _ => return None,
    })
}

pub fn short_name(session: &Session, change: Option<Change>, trace: &[TraceEvent]) -> String {
    let name = |id| if client_number(id).is_some() { label!("page-client") } else { wording::short(session, id) };
    let text = |(id, node, other)| label!(id, node = name(node), other = name(other));
    let routine = |event: &TraceEvent| {
        Some(match event.what {
            What::Delivered { from, summary, .. } if summary.verdict == Verdict::Asks => {
                let rpc = summary.kind.rpc().map_or_else(|| label!("inspector-request"), str::to_owned);
                label!("timeline-request", node = name(event.replica), other = name(from), rpc = rpc)
            }
            What::Delivered { from, .. } => text(("timeline-response", event.replica, from)),
            What::Command(Command::Drop { from, to, .. }) => text(("timeline-dropped", to, from)),
            What::Command(Command::RunNow { .. }) => return None,
            What::Command(Command::ClientRequest { .. } | Command::Append { .. }) => label!("details-write"),
            What::Command(_) => label!("timeline-action"),
            What::Fired { .. } => text(("timeline-timer", event.replica, event.replica)),
            _ => text(("timeline-task", event.replica, event.replica)),
        })
    };
    let notable = change.and_then(|change| change_name(change, trace)).map(text);
    notable.or_else(|| trace.iter().find_map(routine)).unwrap_or_else(|| label!("timeline-action"))
}

/// The events near the present, oldest first. Without `has_routine`, they are the changes and the user's actions.
pub fn nearby_events(session: &Session, has_routine: bool, has_future: bool) -> Vec<TimelineEvent> {
    let here = session.begun();
    let event = |(step, trace): (u64, StepTrace<'_>)| {
        let change = change_at(session, step, trace.events);
        let is_action = |it: &TraceEvent| matches!(it.what, What::Command(command) if !matches!(command, Command::AddClient { .. }));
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
            name: short_name(session, change, trace.events),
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
