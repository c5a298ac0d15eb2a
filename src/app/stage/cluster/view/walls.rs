//! Keeps the messages in a scene consistent with its *walls*: the partition and the blocked links.

use super::messages::{Flight, dropped_flight};
use super::scene::Scene;
use crate::label;
use crate::raft::ReplicaId;
use crate::session::Session;
use crate::sim::{
    Command, EventName, SendOutcome, Sim, TraceEvent, TraceEventKind, client_id, client_number, command_of,
};
use std::rc::Rc;

const RECENT_DROP_US: u64 = 500_000;
const WALL_FRACTION: f64 = 0.3;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Wall {
    Partition,
    BlockedLink,
}

impl Wall {
    /// The wall that stops new messages on a link.
    pub fn between(sim: &Sim, from: ReplicaId, to: ReplicaId) -> Option<Self> {
        if sim.groups().are_apart(from, to) {
            return Some(Self::Partition);
        }
        sim.is_cut(from, to).then_some(Self::BlockedLink)
    }

    /// The wall of a scene that a message passes through.
    pub fn crossed_by(flight: &Flight, scene: &Scene) -> Option<Self> {
        // A scene has the side of only the first client, and not that of a bidder in the story.
        let has_side = |id| client_number(id).is_none_or(|number| number == 0 && scene.client.is_some());
        let side_of = |id| {
            scene.groups.iter().position(|group| {
                id == client_id(0) && group.has_client || group.nodes.iter().any(|&index| scene.nodes[index].id == id)
            })
        };
        if flight.lost.is_some() {
            return None;
        }
        if has_side(flight.from) && has_side(flight.to) && side_of(flight.from) != side_of(flight.to) {
            return Some(Self::Partition);
        }
        scene.is_link_blocked(flight.from, flight.to).then_some(Self::BlockedLink)
    }

    /// Why a message gets through it.
    pub fn why_crossed(self) -> String {
        match self {
            Self::Partition => label!("arrow-before-partition"),
            Self::BlockedLink => label!("arrow-before-block"),
        }
    }
}

/// How far along a link its wall stands, if it is blocked. Both directions share one wall. It stands off the middle, where
/// a link across the ring passes the client.
pub fn wall_fraction(scene: &Scene, from: ReplicaId, to: ReplicaId) -> Option<f64> {
    let is_second_direction = to < from && scene.is_link_blocked(to, from);
    scene.is_link_blocked(from, to).then_some(if is_second_direction { 1.0 - WALL_FRACTION } else { WALL_FRACTION })
}

/// Removes the crosses of the messages that were lost before a wall last fell or moved. In the sandbox, the clock
/// may stand still while crosses pile up, so any action other than a delivery clears them.
pub fn clear_old_crosses(scene: &mut Scene, session: &Session, is_sandbox: bool) {
    let Some(oldest_us) = session.lost().iter().map(|lost| lost.sent.at_us).min() else { return };
    let clears_crosses = |event: &TraceEvent| match event.kind {
        TraceEventKind::Command(Command::RunNow { event: EventName::Delivery { .. } }) => false,
        TraceEventKind::Command(Command::Heal | Command::Partition { .. } | Command::SetCut { is_cut: false, .. }) => {
            true
        }
        TraceEventKind::Command(_) => is_sandbox,
        _ => false,
    };
    let past_steps = session.traces().rev().skip_while(|&(step, _)| step > session.begun());
    let events = past_steps.flat_map(|(_, trace)| trace.iter().rev()).take_while(|event| event.at_us >= oldest_us);
    for event in events.skip_while(|event| !clears_crosses(event)) {
        if let TraceEventKind::Sent { to, number, outcome: SendOutcome::Lost | SendOutcome::Cut, .. } = event.kind {
            scene.flights.retain(|flight| flight.id() != (event.replica, to, number));
        }
    }
}

/// Extends the arrows of lost messages to their crosses if the last step was the user's, because no time passes then.
pub fn finish_lost_arrows(scene: &mut Scene, session: &Session) {
    if command_of(session.last_step()).is_some() {
        for flight in scene.flights.iter_mut().filter(|flight| flight.lost.is_some()) {
            let (sent_us, _) = flight.flight_us;
            Rc::make_mut(flight).flight_us = (sent_us, session.playhead_us());
        }
    }
}

/// Keeps all recently dropped messages in the picture. A lesson's two runs may differ in nothing else.
pub fn keep_recent_drops(scene: &mut Scene, session: &Session) {
    let past_actions = session.commands().iter().filter(|action| action.step < session.position());
    let recent_actions = past_actions.filter(|action| action.at_us + RECENT_DROP_US > session.playhead_us());
    for flight in recent_actions.filter_map(|action| dropped_flight(session, action)) {
        scene.flights.retain(|other| other.id() != flight.id());
        scene.flights.push(Rc::new(flight));
    }
}
