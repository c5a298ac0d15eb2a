//! Finds the first event in which a changed rule of the protocol made a difference.
//!
//! The user can change rules, for example by turning off the log comparison in elections. This file replays such a run
//! under the standard rules, and compares the *standard* and the *actual* cluster after each step.

use crate::explain::stored_log;
use crate::raft::{AnyNote, Log, NoteCategory, Payload, Replica, ReplicaId, ReplicaSet};
use crate::session::Session;
use crate::sim::{Sim, TraceEvent, TraceEventKind};
use std::mem::discriminant;

/// Why a Raft node refuses a vote to protect a leader, although it has not heard from one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LeaderProtection {
    IsLeader,
    /// It may have supported a lease before it restarted.
    HasRestarted,
}

/// A variable of a node, with its value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Variable {
    Term(u32),
    Vote(Option<ReplicaId>),
    LogLength(u64),
    /// `None` if the node does not know it yet.
    Commit(Option<u64>),
    Voters(ReplicaSet),
    /// The number of client sessions in its state machine.
    Sessions(u64),
    /// The number of entries that a leader knows a follower to store.
    Matched(ReplicaId, u64),
}

impl Variable {
    /// Whether both are the same variable, with different values.
    fn differs_from(self, other: Self) -> bool {
        match (self, other) {
            (Self::Matched(peer, _), Self::Matched(other_peer, _)) if peer != other_peer => false,
            _ => discriminant(&self) == discriminant(&other) && self != other,
        }
    }
}

/// What would have happened in an event under the standard rules.
#[derive(Clone, Debug, PartialEq)]
pub enum Difference {
    /// Under the standard rules, the node makes this decision.
    Decision(ReplicaId, AnyNote),
    /// Under the standard rules, the node refuses its vote, for a reason that its note does not tell.
    LeaderProtection(ReplicaId, AnyNote, LeaderProtection),
    /// Under the standard rules, a node rejects a request.
    Rejection(TraceEvent),
    /// Under the standard rules, the node does not answer a client yet.
    NoAnswer(ReplicaId),
    /// Under the standard rules, the node enters joint consensus.
    Joint(ReplicaId),
    /// A variable of the node, with its standard and its actual value.
    State(ReplicaId, [Variable; 2]),
    /// The event sends other messages.
    Other,
}

/// The variables of a node. Only the first that differs is reported, so each precedes those that are derived from it.
fn variables(sim: &Sim, id: ReplicaId) -> Vec<Variable> {
    let mut variables = Vec::new();
    if let Some(replica) = sim.replica(id) {
        let (status, peers) = (replica.status(), replica.peers().into_iter().flatten());
        variables.extend([Variable::Term(status.epoch), Variable::Vote(status.voted)]);
        variables.extend(
            peers.filter(|peer| peer.id != id).map(|peer| Variable::Matched(peer.id, peer.matched.unwrap_or(0))),
        );
        variables.extend([
            Variable::Commit(status.committed),
            Variable::Voters(replica.votes().voters.all()),
            Variable::Sessions(replica.listener().sessions().len() as u64),
        ]);
    }
    variables.push(Variable::LogLength(stored_log(sim, id).map_or(0, Log::end_offset)));
    variables
}

/// The first difference between a node's states in the two clusters.
fn state_difference(standard_sim: &Sim, actual_sim: &Sim, id: ReplicaId) -> Option<Difference> {
    let actual_variables = variables(actual_sim, id);
    let differing_pair =
        |variable: Variable| Some([variable, *actual_variables.iter().find(|&&other| variable.differs_from(other))?]);
    let last_entry = |sim: &Sim| sim.log(id).and_then(|log| log.get(log.end_offset().checked_sub(1)?));
    let is_joint = |sim| {
        last_entry(sim).is_some_and(|entry| matches!(entry.payload, Payload::Members { old, .. } if !old.is_empty()))
    };
    match variables(standard_sim, id).into_iter().find_map(differing_pair) {
        Some(differing_values) => Some(Difference::State(id, differing_values)),
        None => (is_joint(standard_sim) && !is_joint(actual_sim)).then_some(Difference::Joint(id)),
    }
}

/// The decisions, sent messages and refusals of the last step.
fn effects(sim: &Sim) -> impl Iterator<Item = &TraceEvent> {
    sim.last_step().iter().filter(|event| {
        matches!(event.kind, TraceEventKind::Note(_) | TraceEventKind::Sent { .. } | TraceEventKind::Refused(_))
    })
}

/// The most informative difference between the last steps of the two clusters.
fn difference(standard_sim: &Sim, actual_sim: &Sim) -> Option<Difference> {
    let client_answer =
        |sim| effects(sim).find(|event| matches!(event.kind, TraceEventKind::Note(note) if note.answer().is_some()));
    if let (None, Some(event)) = (client_answer(standard_sim), client_answer(actual_sim)) {
        return Some(Difference::NoAnswer(event.replica));
    }
    // A node reports each decision as a *note*. Look for one that only the standard cluster has, other than a change of
    // role.
    let decision_difference = effects(standard_sim).find_map(|event| match event.kind {
        TraceEventKind::Refused(_) if !actual_sim.last_step().contains(event) => Some(Difference::Rejection(*event)),
        TraceEventKind::Note(note)
            if note.summary().category != NoteCategory::Role && !actual_sim.last_step().contains(event) =>
        {
            Some(Difference::Decision(event.replica, note))
        }
        _ => None,
    });
    let find_state_difference = || actual_sim.ids().find_map(|id| state_difference(standard_sim, actual_sim, id));
    // If the decision is routine, or both runs make it with different values, a differing variable is more informative.
    let is_also_in_actual = |note: &AnyNote| {
        effects(actual_sim).any(
            |event| matches!(event.kind, TraceEventKind::Note(actual_note) if actual_note.summary() == note.summary()),
        )
    };
    let messages = |sim| effects(sim).filter(|event| !matches!(event.kind, TraceEventKind::Note(_)));
    match &decision_difference {
        Some(Difference::Decision(_, note))
            if note.summary().category == NoteCategory::Other || is_also_in_actual(note) =>
        {
            find_state_difference().or(decision_difference)
        }
        Some(_) => decision_difference,
        None => find_state_difference()
            .or_else(|| messages(standard_sim).ne(messages(actual_sim)).then_some(Difference::Other)),
    }
}

/// Finds the first event up to `end_position` that differs under the standard rules. Returns the position after it, and
/// the difference.
pub(super) fn first_difference(session: &Session, end_position: u64) -> Option<(u64, Difference)> {
    let mut run = session.base().at_start(session.base().seed);
    run.protocol.clear_changes();
    let mut standard_sim = Session::from_run(run).ok()?.sim().clone();
    let (mut commands, mut deviation) = (session.commands().iter().peekable(), None);
    session.visit_states(1, end_position, &mut |actual_sim| {
        if deviation.is_some() {
            return;
        }
        // The standard cluster repeats the user's commands. A command can interrupt an event, after `tasks` of its
        // tasks.
        let has_stepped = match commands.next_if(|placed| placed.step == standard_sim.steps()) {
            Some(&placed) => {
                (0..placed.tasks).all(|_| standard_sim.step_task()) && standard_sim.perform(placed).is_ok()
            }
            None => standard_sim.step(),
        };
        let difference = if has_stepped { difference(&standard_sim, actual_sim) } else { Some(Difference::Other) };
        deviation = difference.map(|difference| (actual_sim.steps(), difference));
    });
    deviation
}
