//! What a node with changed rules would have decided under the standard ones.
//!
//! A changed rule can act long before it matters: a node forgets its vote, and later votes again. So the node's recent
//! events are repeated on a twin that follows the standard rules and receives the same messages. Once the twin has
//! another role, term or log, those messages no longer fit it, and it starts again from the node's own state.

use super::{Decision, Outcome};
use crate::raft::{Replica, ReplicaId, RoleKind, Verdict};
use crate::session::Session;
use crate::sim::{Command, NodeState, Sim, TraceEvent, TraceEventKind};
use std::collections::BTreeSet;

/// The twin starts this many events before the decision.
const REPLAYED_EVENTS_MAX: u64 = 600;

/// The way in which the standard rules would have acted differently.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Departure {
    /// The twin does not accept a request, such as for a vote, that the node accepted.
    DoesNotAccept,
    /// The twin accepts a request that the node did not.
    Accepts,
    /// The twin does not win the election or the pre-vote.
    DoesNotWin,
    Wins,
    CommitsLess,
    CommitsMore,
    /// The twin counts different votes or replicas, but reaches the same decision.
    CountsOthers,
    ActsDifferently,
}

/// The length of a node's log and the term of its last entry.
fn log_end(sim: &Sim, node: ReplicaId) -> Option<(u64, u32)> {
    sim.log(node).or_else(|| sim.disk_log(node)).map(|log| (log.end_offset(), log.last_epoch()))
}

fn role_and_term(sim: &Sim, node: ReplicaId) -> Option<(RoleKind, u32)> {
    sim.replica(node).map(Replica::status).map(|status| (status.role, status.epoch))
}

/// Takes the step that the session took at the position of `sim`, and returns whether that was possible. If the step is
/// a user's action that interrupted an event, the first `tasks` tasks of that event run before it.
fn repeat_event(session: &Session, sim: &mut Sim) -> bool {
    let actions = session.actions();
    match actions.binary_search_by_key(&sim.steps(), |action| action.step).map(|index| actions[index]) {
        Ok(action) => (0..action.tasks).all(|_| sim.step_task()) && sim.perform(action).is_ok(),
        Err(_) => sim.step(),
    }
}

fn involves(event: &TraceEvent, node: ReplicaId) -> bool {
    match event.what {
        TraceEventKind::Command(Command::Crash { replica, .. }) => replica == node,
        _ => event.replica == node,
    }
}

/// The state that a node would have at a position under the standard rules. `None` means that its actual state is to be
/// used.
fn twin_state(session: &Session, node: ReplicaId, position: u64) -> Option<NodeState> {
    let (first_position, mut node_steps) = (position.saturating_sub(REPLAYED_EVENTS_MAX), BTreeSet::new());
    session.visit(first_position + 1, position, &mut |step, trace| {
        node_steps.extend(trace.iter().any(|event| involves(event, node)).then_some(step));
    });
    let (mut state, mut standard_sim): (Option<NodeState>, Option<Sim>) = (None, None);
    // Before each of the node's events, the twin takes its place in a copy of the cluster and handles that event. The
    // next visit compares the two results, and keeps the twin's state if it still fits.
    session.visit_states(first_position, position, &mut |actual_sim| {
        if let Some(standard_sim) = standard_sim.take() {
            let matches_actual = role_and_term(&standard_sim, node) == role_and_term(actual_sim, node)
                && log_end(&standard_sim, node) == log_end(actual_sim, node);
            state = standard_sim.node_state(node).filter(|_| matches_actual);
        }
        if node_steps.contains(&(actual_sim.steps() + 1)) {
            let mut twin_sim = actual_sim.with_standard_rules(node, state.take().as_ref());
            standard_sim = repeat_event(session, &mut twin_sim).then_some(twin_sim);
        }
    });
    state
}

/// Whether the node has accepted a request of another node in the last event.
fn has_accepted(sim: &Sim, node: ReplicaId) -> bool {
    sim.last_step().iter().any(|event| {
        matches!(event.what, TraceEventKind::Sent { to, summary, .. }
            if event.replica == node && to.0 < sim.replicas() && summary.verdict == Verdict::Granted)
    })
}

/// Whether the node has won an election or a pre-vote in the last event.
fn has_won(sim: &Sim) -> bool {
    let mut role_changes = sim.last_step().iter().filter_map(|event| match event.what {
        TraceEventKind::Note(note) => note.role_change(),
        _ => None,
    });
    role_changes.any(|change| {
        change.to == RoleKind::Leader || (change.from, change.to) == (Some(RoleKind::Prospective), RoleKind::Candidate)
    })
}

fn answers_client(sim: &Sim) -> bool {
    sim.last_step().iter().any(|event| matches!(event.what, TraceEventKind::Note(note) if note.answer().is_some()))
}

/// A difference only in the bookkeeping that a decision reports: the votes counted, or a follower's matchIndex or
/// nextIndex.
fn bookkeeping_difference(
    Decision { node, peer, outcome, .. }: &Decision,
    actual_sim: &Sim,
    standard_sim: &Sim,
) -> Option<Departure> {
    let peer_progress =
        |sim: &Sim| sim.replica(*node)?.peers()?.into_iter().find(|peer_view| Some(peer_view.id) == *peer);
    let [actual_progress, standard_progress] = [actual_sim, standard_sim].map(peer_progress);
    let votes = |sim: &Sim| sim.votes(*node).map(|votes| votes.granted);
    match outcome {
        Outcome::AwaitVotes => (votes(actual_sim) != votes(standard_sim)).then_some(Departure::CountsOthers),
        Outcome::AwaitReplicas | Outcome::RefuseCommit => {
            (actual_progress?.matched != standard_progress?.matched).then_some(Departure::CountsOthers)
        }
        Outcome::Backtrack => (actual_progress?.next != standard_progress?.next).then_some(Departure::ActsDifferently),
        _ => None,
    }
}

impl Departure {
    /// Compares an event of `node` with what its twin does. `run_event` leads from `sim_before` to `actual_sim`.
    pub fn of_event(
        session: &Session,
        [sim_before, actual_sim]: [&Sim; 2],
        node: ReplicaId,
        decision: Option<&Decision>,
        run_event: impl FnOnce(&mut Sim),
    ) -> Option<Self> {
        if sim_before.settings().protocol.changes().is_empty() {
            return None;
        }
        // The twin's state is known only between events, not after some of an event's tasks.
        let is_between_events = sim_before.tasks_into() == 0;
        let state = if is_between_events { twin_state(session, node, sim_before.steps()) } else { None };
        let mut standard_sim = sim_before.with_standard_rules(node, state.as_ref());
        run_event(&mut standard_sim);
        let committed_end = |sim: &Sim| sim.replica(node).and_then(|replica| replica.status().committed).unwrap_or(0);
        let has_committed = committed_end(actual_sim) > committed_end(sim_before);
        let is_about_commits = has_committed
            || decision
                .is_some_and(|decision| matches!(decision.outcome, Outcome::AwaitReplicas | Outcome::RefuseCommit));
        let has_other_state = role_and_term(actual_sim, node) != role_and_term(&standard_sim, node)
            || log_end(actual_sim, node) != log_end(&standard_sim, node);
        // In an event about commits, another response matters only if the role, the term or the log differs too.
        let has_other_response = has_accepted(actual_sim, node) != has_accepted(&standard_sim, node)
            && (!is_about_commits || has_other_state);
        // Only the most significant difference is reported.
        if has_won(actual_sim) != has_won(&standard_sim) {
            Some(if has_won(&standard_sim) { Self::Wins } else { Self::DoesNotWin })
        } else if has_committed && committed_end(&standard_sim) < committed_end(actual_sim) {
            Some(Self::CommitsLess)
        } else if has_other_response {
            Some(if has_accepted(&standard_sim, node) { Self::Accepts } else { Self::DoesNotAccept })
        } else if is_about_commits && committed_end(&standard_sim) > committed_end(actual_sim) {
            Some(Self::CommitsMore)
        } else if has_other_state || answers_client(actual_sim) && !answers_client(&standard_sim) {
            Some(Self::ActsDifferently)
        } else {
            bookkeeping_difference(decision?, actual_sim, &standard_sim)
        }
    }
}
