//! The content of the sequence diagram. It is read from the traces of events, not from the times at which messages
//! were scheduled to arrive, so it shows the order in which things happened.

use crate::app::common::view::message_filter::{TrafficKinds, is_routine_traffic};
use crate::label;
use crate::order::Order;
use crate::raft::{AnyKind, MessageSummary, ReplicaId, RoleKind, TaskKind};
use crate::report::rpc::{MessageId, MessageName, MessageNamer, accessible_name};
use crate::report::wording::{self, language};
use crate::session::Session;
use crate::sim::{Command, EventName, MarkKind, SendOutcome, TraceEvent, TraceEventKind, client_id};
use std::collections::BTreeMap;

/// The most messages in flight that the diagram shows. The rest are counted.
const IN_FLIGHT_MAX: usize = 30;

/// A node's role (`None` while it is down) and term.
pub type Phase = (Option<RoleKind>, u32);

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lifeline {
    pub id: ReplicaId,
    pub name: String,
    /// Each phase with the step at which it starts, in order.
    pub phases: Vec<(u64, Phase)>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Event {
    /// The position after the event.
    pub step: u64,
    pub at_us: u64,
    /// A timer or a command, and the node that it concerns.
    pub note: Option<(ReplicaId, String)>,
}

/// What became of a message, and at which step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum End {
    Delivered(u64),
    /// Lost, dropped, or sent to a node that was down when it arrived.
    Lost(u64),
    InFlight,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Message {
    pub id: MessageId,
    pub rpc: MessageName,
    /// The accessible name.
    pub description: String,
    pub term: u32,
    pub is_heartbeat: bool,
    /// The step that sent it; `None` if that is before the first event shown.
    pub sent: Option<u64>,
    pub end: End,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Sequence {
    pub lifelines: Vec<Lifeline>,
    pub events: Vec<Event>,
    pub messages: Vec<Message>,
    /// The number of messages in flight that are left out.
    pub omitted: usize,
    /// The current position.
    pub here: u64,
}

fn timer_or_command(session: &Session, trace: &[TraceEvent]) -> Option<(ReplicaId, String)> {
    let (id, label_id) = match trace.first()?.kind {
        TraceEventKind::Fired { event: EventName::Timer { replica, timer, .. } }
        | TraceEventKind::Command(Command::RunNow { event: EventName::Timer { replica, timer, .. } }) => {
            return Some((replica, wording::plain(session, &language().task(TaskKind::Timer(timer)))));
        }
        TraceEventKind::Command(Command::Append { replica, key, value, .. }) => {
            return Some((replica, language().write(key, value)));
        }
        TraceEventKind::Command(Command::Crash { replica, .. }) => (replica, "sequence-crash"),
        TraceEventKind::Command(Command::Restart { replica, .. }) => (replica, "sequence-restart"),
        TraceEventKind::Command(Command::Pause { replica }) => (replica, "sequence-pause"),
        TraceEventKind::Command(Command::Resume { replica }) => (replica, "sequence-resume"),
        _ => return None,
    };
    Some((id, label!(label_id)))
}

/// A lifeline for each node and client, with its roles and terms between the steps `first_step` and `last_step`.
pub(crate) fn lifelines(session: &Session, first_step: u64, last_step: u64) -> Vec<Lifeline> {
    let clients = (0..).take(session.sim().clients().len()).map(client_id);
    let lifeline = |id: ReplicaId| {
        let term = session.base().starts.get(id.index()).map_or(0, |start| start.epoch);
        Lifeline {
            id,
            name: wording::short_node_name(session, id),
            phases: vec![(0, (Some(RoleKind::Follower), term))],
        }
    };
    let mut lifelines: Vec<Lifeline> = session.sim().ids().chain(clients).map(lifeline).collect();
    for mark in session.marks().iter().take_while(|mark| mark.step <= last_step) {
        let phase = match mark.kind {
            MarkKind::Became { role, epoch } => (Some(role), epoch),
            MarkKind::Stopped => (None, 0),
            MarkKind::Committed { .. } | MarkKind::Fault | MarkKind::Violation => continue,
        };
        let phases = &mut lifelines[mark.replica.index()].phases;
        // Of the phases that began before the diagram, only the last is visible.
        if mark.step < first_step {
            phases.clear();
        }
        phases.push((mark.step, phase));
    }
    lifelines
}

/// Up to `max_events` events around the current one. Events that involve only hidden kinds of messages are skipped.
fn visible_events(session: &Session, max_events: usize, hidden_kinds: TrafficKinds) -> Vec<(u64, &[TraceEvent])> {
    let current_step = session.begun();
    let is_shown = |&(step, trace): &(u64, &[TraceEvent])| {
        let mut kinds = trace.iter().filter_map(|event| match &event.kind {
            TraceEventKind::Sent { summary, .. } | TraceEventKind::Delivered { summary, .. } => Some(summary.traffic()),
            _ => None,
        });
        step == current_step || kinds.clone().next().is_none() || kinds.any(|kind| !hidden_kinds.has(kind))
    };
    let future_events: Vec<_> =
        session.traces().skip_while(|&(step, _)| step <= current_step).filter(is_shown).take(max_events).collect();
    let past_events = session.traces().rev().skip_while(|&(step, _)| step > current_step).filter(is_shown);
    // After a rewind, later events are known too. They get a third of the diagram, or more if the past is short.
    let mut events: Vec<_> = past_events.take(max_events - future_events.len().min(max_events / 3)).collect();
    events.reverse();
    events.extend(future_events);
    events.truncate(max_events);
    events
}

/// The diagram of up to `max_events` events.
#[must_use]
pub fn sequence(session: &Session, max_events: usize, hidden_kinds: TrafficKinds) -> Sequence {
    let (current_step, shown_events) = (session.begun(), visible_events(session, max_events, hidden_kinds));
    let mut send_steps: BTreeMap<MessageId, u64> = BTreeMap::new();
    let mut message_ends: Vec<(MessageId, MessageSummary<AnyKind>, End)> = Vec::new();
    for (step, event) in shown_events.iter().flat_map(|&(step, trace)| trace.iter().map(move |event| (step, event))) {
        match event.kind {
            TraceEventKind::Sent { to, number, outcome, summary, .. } => {
                send_steps.insert((event.replica, to, number), step);
                if matches!(outcome, SendOutcome::Lost | SendOutcome::Cut) {
                    message_ends.push(((event.replica, to, number), summary, End::Lost(step)));
                }
            }
            TraceEventKind::Delivered { from, number, summary, is_wasted: is_receiver_down } => {
                let end = if is_receiver_down { End::Lost(step) } else { End::Delivered(step) };
                message_ends.push(((from, event.replica, number), summary, end));
            }
            TraceEventKind::Command(Command::Drop { from, to, number, .. }) => {
                let id = (from, to, number);
                let sim_before = session.after_step(step - 1);
                let dropped_flight = sim_before
                    .iter()
                    .flat_map(|sim| sim.flights())
                    .find(|(key, _)| (key.from, key.to, key.number) == id);
                message_ends.extend(dropped_flight.map(|(_, flight)| (id, flight.message.summary(), End::Lost(step))));
            }
            _ => {}
        }
    }
    // A message that is in flight now already has an arrow if the diagram shows its later delivery or loss.
    let ends_later = |id: MessageId| {
        message_ends.iter().any(|&(other_id, _, end)| {
            other_id == id && matches!(end, End::Delivered(step) | End::Lost(step) if step > current_step)
        })
    };
    let mut in_flight: Vec<_> = session
        .sim()
        .flights()
        .map(|(key, flight)| (key.at_us, (key.from, key.to, key.number), flight.message.summary()))
        .collect();
    in_flight.retain(|(_, id, summary)| !ends_later(*id) && !hidden_kinds.has(summary.traffic()));
    in_flight.order_by_key(|&(at_us, id, _)| (at_us, id));
    let omitted_count = in_flight.len().saturating_sub(IN_FLIGHT_MAX);
    message_ends.extend(in_flight.into_iter().take(IN_FLIGHT_MAX).map(|(_, id, summary)| (id, summary, End::InFlight)));

    let namer = MessageNamer::since(session, 0);
    let to_message = |(id @ (from, to, _), summary, end): (MessageId, MessageSummary<AnyKind>, End)| {
        let rpc = namer.name_summary(id, &summary);
        let description = accessible_name(session, &rpc, from, to);
        Message {
            id,
            rpc,
            description,
            term: summary.epoch,
            is_heartbeat: is_routine_traffic(&summary),
            sent: send_steps.get(&id).copied(),
            end,
        }
    };
    let event = |&(step, trace): &(u64, &[TraceEvent])| {
        Some(Event { step, at_us: session.trace_at(step)?.first()?.at_us, note: timer_or_command(session, trace) })
    };
    let [first_step, last_step] =
        [shown_events.first(), shown_events.last()].map(|event| event.map_or(0, |&(step, _)| step));
    Sequence {
        lifelines: lifelines(session, first_step, last_step),
        events: shown_events.iter().filter_map(event).collect(),
        messages: message_ends
            .into_iter()
            .filter(|(_, summary, _)| !hidden_kinds.has(summary.traffic()))
            .map(to_message)
            .collect(),
        omitted: omitted_count,
        here: current_step,
    }
}
