//! The heading and the first sentence of the inspector: the name of the selected node, message, entry or link, and why
//! it is in its current state.

use super::actions::Selected;
use crate::app::stage::cluster::view::scene::client;
use crate::explain::Question;
use crate::label;
use crate::raft::ReplicaSet;
use crate::report::flights::find_flight;
use crate::report::narration::defeat::foregone_defeat;
use crate::report::wording::{self, language};
use crate::session::Session;
use crate::sim::{FlightName, Sim, TraceEvent, TraceEventKind};
use crate::text::{Sentence, capital};

pub struct Description {
    pub name: String,
    pub reason: Sentence,
}

/// The nodes on each side of a partition. A connected cluster has one side.
pub fn partition_sides(sim: &Sim) -> Vec<ReplicaSet> {
    let groups = sim.groups();
    let side = |group| sim.ids().filter(|&id| groups.of(id) == group).collect::<ReplicaSet>();
    (0..=groups.last()).map(side).filter(|side| !side.is_empty()).collect()
}

/// Describes the step that sent a message, if its trace is still kept.
fn describe_sending(session: &Session, (from, to, number, _): FlightName) -> Option<Sentence> {
    let sends_message = |event: &TraceEvent| match event.kind {
        TraceEventKind::Sent { to: receiver, number: sent_number, .. } => {
            (event.replica, receiver, sent_number) == (from, to, number)
        }
        _ => false,
    };
    let (_, trace) = session.traces().rev().find(|(_, trace)| trace.iter().any(sends_message))?;
    let is_unfinished = false;
    Some(wording::describe(session, trace, is_unfinished))
}

/// Describes the selection. `None` if the subject no longer exists.
pub fn describe(session: &Session, subject: Selected) -> Option<Description> {
    let (sim, terminology) = (session.sim(), wording::words(session));
    let entry_name = |offset| format!("{} {}", capital(terminology.entry), terminology.number(offset));
    let (name, reason) = match subject {
        Selected::Node(id) => (
            wording::node(session, id),
            foregone_defeat(session, id).unwrap_or_else(|| wording::node_reason(session, id)),
        ),
        Selected::Message(message @ (from, to, ..)) => {
            let summary = find_flight(sim, message)?.message.summary();
            let name = wording::plain(session, &language().pending(&message.into(), Some(&summary)));
            (name, describe_sending(session, message).unwrap_or_else(|| language().sender_and_receiver(from, to)))
        }
        Selected::Entry(offset) => (entry_name(offset), wording::answer(session, Question::WhyNotCommitted { offset })),
        Selected::EntryOn(id, offset) => (entry_name(offset), wording::entry(session, id, offset)?),
        Selected::Link(from, to) => {
            let state_text = language().link_state(sim.is_cut(from, to), sim.is_blocked(from, to));
            (wording::plain(session, &language().link_name(from, to)), state_text.into())
        }
        Selected::Client(number) => {
            let name = client(session, number)?.name;
            (name.clone(), name.into())
        }
        Selected::Partition => {
            let sides = Some(partition_sides(sim)).filter(|sides| sides.len() > 1)?;
            // `water` is the sentence that lists the sides of a partition.
            (label!("page-heal-partition"), language().partition_sides(&sides))
        }
    };
    Some(Description { name, reason })
}
