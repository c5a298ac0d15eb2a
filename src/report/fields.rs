//! The rows of names and values that the inspector lists for a node, a network link or a message. They use the
//! protocol's own names, such as `currentTerm` in Raft and `leaderEpoch` in KRaft.

use super::flights::{find_flight, message_of};
use super::wording::{self, language};
use crate::executor::MICROS_PER_MILLI;
use crate::raft::{Payload, Replica, ReplicaId, Value};
use crate::session::Session;
use crate::sim::{EventName, NetworkMessage, Sim, TraceEvent, TraceEventKind};
use crate::text::{Field, Phrases};

/// A field and its value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    /// The protocol's name for it.
    pub name: &'static str,
    pub value: String,
    /// Whether the last step changed the value.
    pub is_changed: bool,
}

fn row(name: &'static str, value: impl Into<String>) -> Row {
    Row { name, value: value.into(), is_changed: false }
}

/// A field that the simulation adds to those of the protocol.
fn simulator_row(field: Field, value: impl Into<String>) -> Row {
    row(language().field(field), value)
}

/// Marks the fields whose values have changed.
#[must_use]
pub fn mark_changes(mut rows: Vec<Row>, rows_before: &[Row]) -> Vec<Row> {
    for row in &mut rows {
        row.is_changed = !rows_before.iter().any(|old_row| old_row.name == row.name && old_row.value == row.value);
    }
    rows
}

/// The fields of a link, in one direction.
#[must_use]
pub fn link(session: &Session, from: ReplicaId, to: ReplicaId) -> Vec<Row> {
    let sim = session.sim();
    let conditions = sim.link(from, to);
    let format_ms = |us: u32| format!("{}.{} ms", us / 1_000, us % 1_000 / 100);
    let format_percent = |ppm: u32| format!("{}.{:02} %", ppm / 10_000, ppm % 10_000 / 100);
    let in_flight_count = sim.flights().filter(|(key, _)| (key.from, key.to) == (from, to)).count();
    vec![
        simulator_row(Field::State, language().link_state(sim.is_cut(from, to), sim.is_blocked(from, to))),
        simulator_row(Field::InFlight, in_flight_count.to_string()),
        simulator_row(Field::ShortestLatency, format_ms(conditions.latency_min_us)),
        simulator_row(Field::LongestLatency, format_ms(conditions.latency_max_us)),
        simulator_row(Field::Lost, format_percent(conditions.loss_ppm)),
        simulator_row(Field::Doubled, format_percent(conditions.duplicate_ppm)),
        simulator_row(Field::Reordered, format_percent(conditions.reorder_ppm)),
    ]
}

/// The fields of a replica, running or not.
#[must_use]
pub fn replica(session: &Session, sim: &Sim, id: ReplicaId) -> Vec<Row> {
    replica_in(language(), session, sim, id)
}

/// Like [`replica`], in the given phrases.
#[must_use]
pub fn replica_in(language: Phrases, session: &Session, sim: &Sim, id: ReplicaId) -> Vec<Row> {
    let Some(status) = sim.status(id) else {
        return Vec::new();
    };
    let running_replica = sim.replica(id);
    let phrases = language.for_run(sim);
    let names = phrases.terminology().fields;
    let mut rows = vec![
        row(names.role, phrases.node_state(running_replica.map(|_| status.role), sim.ended(id))),
        row(names.term, status.epoch.to_string()),
        row(names.leader, value_text(phrases, session, Value::Node(status.leader))),
        row(names.vote, value_text(phrases, session, Value::Node(status.voted))),
        row(names.log_end, status.end_offset.to_string()),
        row(names.commit, phrases.offset(status.committed)),
    ];
    if sim.is_paused(id) {
        rows.push(row(phrases.field(Field::Paused), phrases.paused_text()));
    }
    // The clock is listed only if it runs fast or slow.
    let rate_ppm = sim.clock(id).rate_ppm;
    if rate_ppm != 1_000_000 {
        rows.push(row(phrases.field(Field::Clock), phrases.clock(rate_ppm)));
    }
    let Some(running_replica) = running_replica else {
        return rows;
    };
    running_replica.fields(&mut |name, field_value| {
        rows.push(row(phrases.protocol_field(name), value_text(phrases, session, field_value)));
    });
    rows
}

/// A value, as plain text.
fn value_text(phrases: Phrases, session: &Session, value: Value) -> String {
    wording::plain(session, &phrases.value(value))
}

/// A leader's replication state for another replica, in the order of [`crate::text::Terminology::peers`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PeerLine {
    pub id: ReplicaId,
    pub is_voter: bool,
    /// How far the replica's log is known to match the leader's: matchIndex, or the end offset in KRaft.
    pub matched: String,
    /// The nextIndex; `None` in KRaft, where followers fetch entries themselves.
    pub next: Option<String>,
    /// The time since the leader last heard from the replica.
    pub heard: String,
    /// Whether the leader has heard from the replica since its last quorum check.
    pub is_counted: bool,
}

/// A leader's replication state for each other replica; empty if the replica is not a leader.
#[must_use]
pub fn peers(sim: &Sim, leader: ReplicaId) -> Vec<PeerLine> {
    let terminology = language().for_run(sim).terminology();
    let peers = sim.replica(leader).and_then(Replica::peers).unwrap_or_default();
    let now_us = sim.timers(leader).map_or(0, |(_, clock)| clock.local_us(sim.now_us()));
    let other_peers = peers.into_iter().filter(|peer| peer.id != leader);
    other_peers
        .map(|peer| PeerLine {
            id: peer.id,
            is_voter: peer.is_voter,
            matched: language().offset(peer.matched),
            next: peer.next.map(|offset| terminology.number(offset).to_string()),
            heard: language().last_contact(peer.heard_us.map(|at_us| now_us.saturating_sub(at_us) / MICROS_PER_MILLI)),
            is_counted: peer.is_counted,
        })
        .collect()
}

/// The description and the fields of a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageView {
    /// A one-line description.
    pub line: String,
    pub rows: Vec<Row>,
}

/// Describes a message that is in flight, or was sent in a step whose trace is retained. `None` for earlier messages.
#[must_use]
pub fn message(session: &Session, delivery: &EventName) -> Option<MessageView> {
    if let Some(view) = in_flight(session, session.sim(), delivery) {
        return Some(view);
    }
    let (sender, receiver, message_number, _) = message_of(*delivery)?;
    let message_id = (sender, receiver, message_number);
    let summary_if_sent = |event: &TraceEvent| match event.kind {
        TraceEventKind::Sent { to, number, summary, .. } if (event.replica, to, number) == message_id => Some(summary),
        _ => None,
    };
    let (step, summary) =
        session.traces().find_map(|(step, trace)| Some((step, trace.iter().find_map(summary_if_sent)?)))?;
    let sim_after_send = session.after_step(step)?;
    in_flight(session, &sim_after_send, delivery).or_else(|| {
        // The network lost the message at once, so it was never in flight.
        Some(MessageView {
            line: wording::plain(session, &language().pending(delivery, Some(&summary))),
            rows: vec![
                simulator_row(Field::Fate, language().lost_text()),
                simulator_row(Field::Name, delivery.to_string()),
            ],
        })
    })
}

/// Describes a message that is in flight in `sim`, which need not be the session's current simulation.
#[must_use]
pub fn in_flight(session: &Session, sim: &Sim, delivery: &EventName) -> Option<MessageView> {
    in_flight_in(language(), session, sim, delivery)
}

/// Like [`in_flight`], in the given phrases.
#[must_use]
pub fn in_flight_in(language: Phrases, session: &Session, sim: &Sim, delivery: &EventName) -> Option<MessageView> {
    let flight_name @ (from, ..) = message_of(*delivery)?;
    let flight = find_flight(sim, flight_name)?;
    let summary = flight.message.summary();
    let phrases = language.for_run(sim);
    let mut rows = match &flight.message {
        NetworkMessage::Peer(message) => {
            let mut rows = Vec::new();
            message.fields(from, &mut |name, field_value| {
                rows.push(row(phrases.protocol_field(name), value_text(phrases, session, field_value)));
            });
            rows.extend(
                summary
                    .kind
                    .sender_field()
                    .map(|name| row(name, value_text(phrases, session, Value::Node(Some(from))))),
            );
            rows
        }
        // A client's request, and below, the response to one.
        NetworkMessage::Request(request) => vec![
            row(phrases.field(Field::Request), request.number.to_string()),
            row(phrases.field(Field::Attempt), (u16::from(request.attempt) + 1).to_string()),
            row(
                phrases.field(Field::Sets),
                wording::plain(session, &phrases.payload(Payload::Set { key: request.key, value: request.value })),
            ),
        ],
        NetworkMessage::Reply(reply) => vec![
            row(phrases.field(Field::Request), reply.number.to_string()),
            row(phrases.field(Field::Says), wording::plain(session, &phrases.reply(reply.status))),
        ],
    };
    rows.push(row(phrases.field(Field::Name), delivery.to_string()));
    Some(MessageView { line: wording::plain(session, &phrases.pending(delivery, Some(&summary))), rows })
}
