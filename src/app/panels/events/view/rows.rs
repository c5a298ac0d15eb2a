//! The rows of the *Next events* list: each pending delivery, timer and task, with the actions that the user can take
//! on it, such as delivering or dropping a message.

use crate::executor::NEVER;
use crate::label;
use crate::raft::Value;
use crate::report::flights::{duplicate, find_flight, message_of};
use crate::report::pending::{PendingItem, pending};
use crate::report::rpc::{MessageNamer, accessible_name};
use crate::report::values::format_value;
use crate::report::wording::{self, language};
use crate::session::Session;
use crate::sim::{Command, EventName, Flight, FlightName, NetworkMessage, Sim, client_number};

/// How much later a delayed timer fires, in microseconds.
const DELAY_US: u32 = 500_000;

#[derive(Clone, Debug, PartialEq)]
pub struct NextEvent {
    pub name: EventName,
    /// `1→4 RequestVote t2`, or the timer or task.
    pub title: String,
    /// The accessible name.
    pub description: String,
    /// The outcome, if the event is a reply.
    pub outcome: Option<String>,
    pub arguments: String,
    /// When the event is due, or why it is not.
    pub status: String,
    /// The id of each action's label, and its command if it is possible now.
    pub actions: Vec<(&'static str, Option<Command>)>,
}

/// Deliver, hold or release, drop and duplicate.
#[must_use]
pub fn message_actions(
    sim: &Sim,
    flight_name @ (from, to, number, is_copy): FlightName,
) -> Vec<(&'static str, Option<Command>)> {
    let Some(flight) = find_flight(sim, flight_name) else { return Vec::new() };
    let is_held = flight.held.is_some();
    vec![
        ("action-deliver", (!sim.is_paused(to)).then(|| Command::RunNow { event: flight_name.into() })),
        (
            if is_held { "action-release" } else { "action-hold" },
            Some(Command::SetHeld { from, to, number, is_copy, is_held: !is_held }),
        ),
        ("action-drop", Some(Command::Drop { from, to, number, is_copy })),
        ("action-duplicate", duplicate(sim, flight_name)),
    ]
}

/// The actions on an event that is not a delivery.
pub fn timer_actions(event: EventName) -> Vec<(&'static str, Option<Command>)> {
    let (run_now, delay) = (Command::RunNow { event }, Command::PushBack { event, by_us: DELAY_US });
    match event {
        EventName::Timer { .. } | EventName::Client { .. } => {
            vec![("action-fire", Some(run_now)), ("action-delay", Some(delay))]
        }
        _ => vec![("action-run", Some(run_now))],
    }
}

/// The arguments of a message in flight: `term 1, candidateId 3, …`.
#[must_use]
pub fn arguments(session: &Session, name @ (from, ..): FlightName) -> String {
    let Some(Flight { message: NetworkMessage::Peer(message), .. }) = find_flight(session.sim(), name) else {
        return String::new();
    };
    let mut fields = Vec::new();
    message.fields(from, &mut |name, value| fields.push((name, value)));
    // The paper lists the sender, such as `candidateId`, after the term. The simulated message does not store it.
    if let Some(sender_field) = message.summary().kind.sender_field() {
        fields.insert(1, (sender_field, Value::Node(Some(from))));
    }
    let format_field = |(name, argument): (&'static str, Value)| {
        format!("{}\u{a0}{}", language().protocol_field(name).trim_end_matches("[]"), format_value(session, argument))
    };
    fields.into_iter().map(format_field).collect::<Vec<_>>().join(", ")
}

fn next_event(session: &Session, namer: &MessageNamer, item: PendingItem) -> NextEvent {
    let (sim, event) = (session.sim(), item.name);
    let mut row = NextEvent {
        name: event,
        title: item.text.clone(),
        description: item.text,
        outcome: None,
        arguments: String::new(),
        status: language().time(item.at_us),
        actions: timer_actions(event),
    };
    if let EventName::Task { replica, .. } | EventName::Timer { replica, .. } = event
        && let Some(text_after_name) = row.description.strip_prefix(&wording::node(session, replica))
    {
        // Like a message, the row starts with the bare name of its node.
        row.title = format!("{}{text_after_name}", wording::short_node_name(session, replica));
    }
    if let Some(flight_name @ (from, to, number, is_copy)) = message_of(event) {
        let Some(flight) = find_flight(sim, flight_name) else { return row };
        let rpc = namer.name_message((from, to, number), &flight.message);
        let [sender, receiver] = [from, to].map(|id| wording::short_node_name(session, id));
        row.title = format!("{sender}→{receiver} {}", rpc.title);
        row.description = accessible_name(session, &rpc, from, to);
        row.outcome = rpc.outcome.as_ref().map(ToString::to_string);
        row.arguments = arguments(session, flight_name);
        row.actions = message_actions(sim, flight_name);
        row.status = match flight.held {
            Some(_) => label!("arrow-held"),
            None if item.at_us == NEVER => label!("next-receiver-paused"),
            None if client_number(to).is_none() && sim.replica(to).is_none() => label!("next-receiver-down"),
            None if is_copy => label!("next-duplicate"),
            None => String::new(),
        };
    }
    row
}

/// The first `limit` events in the order in which they are due, and the number of remaining events.
#[must_use]
pub fn next_events(session: &Session, limit: usize) -> (Vec<NextEvent>, usize) {
    let (items, pending_count) = pending(session, limit);
    let namer = MessageNamer::in_flight(session);
    (items.into_iter().map(|item| next_event(session, &namer, item)).collect(), pending_count.saturating_sub(limit))
}
