//! Finds out which writes a step has appended, deleted, committed or rejected. A trace has only indexes, and the logs
//! may have changed since, so the steps are replayed.

use crate::app::common::view::flights::{find_flight, message_of, triggering_event};
use crate::app::common::view::retries::is_retry;
use crate::app::common::view::rpc::{carried_entries, checked_offset, request_name};
use crate::app::common::view::wording::language;
use crate::app::stage::cluster::view::walls::Wall;
use crate::label;
use crate::lesson::story::leaders;
use crate::raft::{Entry, Log, Payload, ReplicaId};
use crate::session::Session;
use crate::sim::{ClientNote, Sim, TraceEventKind, client_number};
use std::collections::BTreeMap;

/// What the name of a step needs besides its trace. The lists have the names of writes, in the order of the log.
#[derive(Debug, Default)]
pub struct StepFacts {
    pub appended: Vec<String>,
    pub deleted: Vec<String>,
    pub committed: Vec<String>,
    /// The writes in the message that was delivered.
    pub received: Vec<String>,
    /// Whether its receiver makes the consistency check. A leader rejects a rival of its own term without it.
    pub checks_log: bool,
    /// The request that a client has sent again.
    pub retried: Option<String>,
    /// The wall through which the delivered message has come.
    pub wall: Option<Wall>,
}

fn write_name(sim: &Sim, offset: u64, entry: Entry) -> Option<String> {
    let Payload::Set { key, value } = entry.payload else { return None };
    let write = language().write(key, value);
    Some(if is_retry(sim, offset, entry.epoch) { label!("rpc-retry", request = write) } else { write })
}

pub(super) fn writes_from(sim: &Sim, log: &Log, start: u64) -> Vec<String> {
    (start..log.end_offset()).filter_map(|offset| write_name(sim, offset, log.get(offset)?)).collect()
}

/// The offset from which two versions of a log differ. What a snapshot has replaced is neither appended nor deleted.
pub(super) fn common_end(old_log: &Log, log: &Log) -> u64 {
    let start = log.start().end_offset.max(old_log.start().end_offset);
    let mut shared_offsets = start..log.end_offset().min(old_log.end_offset());
    shared_offsets.rfind(|&offset| log.get(offset) == old_log.get(offset)).map_or(start, |offset| offset + 1)
}

/// What is kept of the cluster before a step. A whole copy would be slow.
struct Before {
    /// The node that acts in the step, and its log.
    node_log: Option<(ReplicaId, Log)>,
    committed_end: u64,
    facts: StepFacts,
}

impl Before {
    fn next_step(session: &Session, sim: &Sim) -> Option<Self> {
        let trace = session.trace_at(sim.steps() + 1)?.events;
        let mut facts = StepFacts::default();
        let is_delivery =
            trace.iter().any(|event| matches!(event.what, TraceEventKind::Delivered { is_wasted: false, .. }));
        if is_delivery && let Some(message @ (from, to, ..)) = triggering_event(trace).and_then(message_of) {
            facts.wall = Wall::between(sim, from, to);
            facts.checks_log = leaders(sim).all(|(leader, _)| leader != to)
                && find_flight(sim, message).is_some_and(|flight| checked_offset(&flight.message, from).is_some());
            if let Some(records) = find_flight(sim, message).and_then(|flight| carried_entries(&flight.message, from)) {
                let entries = (records.base()..).zip(records.entries());
                facts.received = entries.filter_map(|(offset, &entry)| write_name(sim, offset, entry)).collect();
            }
        }
        let note = trace.iter().find(|event| matches!(event.what, TraceEventKind::Note(_)));
        let node_log = note.and_then(|note| Some((note.replica, sim.log(note.replica)?.clone())));
        Some(Self { node_log, committed_end: sim.committed_log().end_offset(), facts })
    }

    fn compare_with(self, sim: &Sim) -> StepFacts {
        let mut facts = self.facts;
        facts.committed = writes_from(sim, sim.committed_log(), self.committed_end);
        if let Some((node, old_log)) = &self.node_log
            && let Some(log) = sim.log(*node)
        {
            let kept_end = common_end(old_log, log);
            facts.deleted = writes_from(sim, old_log, kept_end);
            facts.appended = writes_from(sim, log, kept_end);
        }
        facts.retried = sim.last_step().iter().find_map(|event| {
            let TraceEventKind::Call(ClientNote::Asked { number, attempt: 1.., .. }) = event.what else { return None };
            let client = sim.clients().get(usize::from(client_number(event.replica)?))?;
            let request = client.requests().find(|request| request.number == number)?;
            Some(request_name(request.want, request.key, request.value))
        });
        facts
    }
}

/// The facts of the steps that end at these ascending positions. An unfinished step has none.
pub fn step_facts(session: &Session, positions: &[u64]) -> BTreeMap<u64, StepFacts> {
    let mut facts = BTreeMap::new();
    let Some((&first, &last)) = positions.first().zip(positions.last()) else { return facts };
    let mut before: Option<Before> = None;
    session.visit_states(first.saturating_sub(1), last, &mut |sim| {
        facts.extend(before.take().map(|before| (sim.steps(), before.compare_with(sim))));
        if positions.binary_search(&(sim.steps() + 1)).is_ok() {
            before = Before::next_step(session, sim);
        }
    });
    if session.is_open() {
        facts.remove(&session.begun());
    }
    facts
}
