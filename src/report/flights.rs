//! Looks up messages in flight. A [`FlightName`] identifies one by its sender, its receiver, its number on that link,
//! and whether it is a duplicate.

use crate::sim::{Command, EventName, Flight, FlightName, Sim, TraceEvent, TraceEventKind};

/// How long after the original a duplicate arrives, in microseconds.
pub const DUPLICATE_US: u32 = 20_000;

pub fn find_flight(sim: &Sim, name: FlightName) -> Option<&Flight> {
    sim.flights().find(|(key, _)| (key.from, key.to, key.number, key.is_copy) == name).map(|(_, flight)| flight)
}

/// The command that duplicates a message. A message has at most one duplicate, and none while it is held.
#[must_use]
pub fn duplicate(sim: &Sim, name @ (from, to, number, _): FlightName) -> Option<Command> {
    let copy_name = (from, to, number, true);
    let is_possible = find_flight(sim, name)?.held.is_none() && find_flight(sim, copy_name).is_none();
    is_possible.then_some(Command::Duplicate { from, to, number, after_us: DUPLICATE_US })
}

/// The message that an event delivers.
pub const fn message_of(event: EventName) -> Option<FlightName> {
    match event {
        EventName::Delivery { from, to, number, is_copy } => Some((from, to, number, is_copy)),
        _ => None,
    }
}

/// The message that a step delivered or dropped, or the timer that it fired.
pub fn triggering_event(trace: &[TraceEvent]) -> Option<EventName> {
    trace.iter().find_map(|event| match event.kind {
        TraceEventKind::Command(Command::RunNow { event }) | TraceEventKind::Fired { event } => Some(event),
        TraceEventKind::Command(Command::Drop { from, to, number, is_copy }) => {
            Some((from, to, number, is_copy).into())
        }
        // The trace does not say whether a duplicate was delivered, so this names the original.
        TraceEventKind::Delivered { from, number, .. } => Some((from, event.replica, number, false).into()),
        _ => None,
    })
}
