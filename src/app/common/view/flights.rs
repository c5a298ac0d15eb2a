//! Finds and duplicates a message in flight.

use crate::sim::{Command, Flight, FlightName, Sim};

/// How long after the original a duplicate arrives, in microseconds.
pub const DUPLICATE_US: u32 = 20_000;

pub fn find(sim: &Sim, name: FlightName) -> Option<&Flight> {
    sim.flights().find(|(key, _)| (key.from, key.to, key.number, key.is_copy) == name).map(|(_, flight)| flight)
}

/// The command that duplicates a message. A message has at most one duplicate, and none while it is held.
#[must_use]
pub fn duplicate(sim: &Sim, name @ (from, to, number, _): FlightName) -> Option<Command> {
    let is_possible = find(sim, name)?.held.is_none() && find(sim, (from, to, number, true)).is_none();
    is_possible.then_some(Command::Duplicate { from, to, number, after_us: DUPLICATE_US })
}
