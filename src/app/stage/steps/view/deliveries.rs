//! Finds out what a delivered message carried, and whether it came through a wall. A trace does not say, so the steps
//! are replayed.

use super::writes::Rejection;
use crate::app::stage::cluster::view::walls::Wall;
use crate::decision::repeats_vote;
use crate::explain::leaders;
use crate::milestone::{LogEntry, is_retry};
use crate::raft::Family;
use crate::report::flights::{find_flight, message_of, triggering_event};
use crate::report::rpc::{carried_entries, checked_offset};
use crate::session::Session;
use crate::sim::{Command, Sim, TraceEvent, TraceEventKind, notes_of};
use std::collections::BTreeMap;

#[derive(Debug, Default)]
pub struct Delivery {
    /// The names of the writes in the message.
    pub writes: Vec<LogEntry>,
    /// Whether its receiver makes the consistency check. A leader rejects a rival of its own term without it.
    pub checks_log: bool,
    /// The wall through which it has come.
    pub wall: Option<Wall>,
    /// Whether its receiver grants or counts the same vote again.
    pub repeats_vote: bool,
}

impl Delivery {
    /// `sim` is the cluster before the step with this trace.
    fn of(sim: &Sim, trace: &[TraceEvent]) -> Option<Self> {
        trace.iter().find(|event| matches!(event.kind, TraceEventKind::Delivered { is_wasted: false, .. }))?;
        let message @ (from, to, ..) = triggering_event(trace).and_then(message_of)?;
        let flight = find_flight(sim, message);
        let records = flight.and_then(|flight| carried_entries(&flight.message, from));
        let entries = records.iter().flat_map(|records| (records.base()..).zip(records.entries()));
        let entries =
            entries.map(|(offset, &entry)| LogEntry { offset, entry, is_retry: is_retry(sim, offset, entry.epoch) });
        Some(Self {
            writes: entries.filter(LogEntry::is_write).collect(),
            checks_log: leaders(sim).all(|(leader, _)| leader != to)
                && flight.is_some_and(|flight| checked_offset(&flight.message, from).is_some()),
            wall: Wall::between(sim, from, to),
            repeats_vote: repeats_vote(sim, trace),
        })
    }
}

/// The deliveries of the steps that end at these ascending positions, as far as their names can need them. An
/// unfinished step has none.
pub fn deliveries(session: &Session, positions: &[u64]) -> BTreeMap<u64, Delivery> {
    let commands = || session.commands().iter().map(|action| action.command);
    let has_walls = commands().any(|command| matches!(command, Command::Partition { .. } | Command::SetCut { .. }));
    // A KRaft candidate repeats a request that gets no response.
    let may_repeat_votes = session.base().protocol.family() == Family::KRaft
        || commands().any(|command| matches!(command, Command::Duplicate { .. }));
    let needed_trace = |&position: &u64| {
        let trace = session.trace_at(position)?;
        let is_unfinished = session.is_open() && position == session.begun();
        let may_repeat_vote = may_repeat_votes && notes_of(trace).any(|note| note.vote().is_some());
        (!is_unfinished && (has_walls || may_repeat_vote || Rejection::find(trace).is_some()))
            .then_some((position, trace))
    };
    let traces: BTreeMap<u64, &[TraceEvent]> = positions.iter().filter_map(needed_trace).collect();
    let mut deliveries = BTreeMap::new();
    if let Some((&first, &last)) = traces.keys().next().zip(traces.keys().next_back()) {
        session.visit_states(first.saturating_sub(1), last.saturating_sub(1), &mut |sim| {
            let position = sim.steps() + 1;
            deliveries.extend(traces.get(&position).and_then(|trace| Some((position, Delivery::of(sim, trace)?))));
        });
    }
    deliveries
}
