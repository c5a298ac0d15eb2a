//! What a node with changed rules would have decided under the standard ones, which its [twin](super::twin) follows.

use super::twin::{log_end, role_and_term, twin_state};
use super::{Decision, Outcome, Replay};
use crate::raft::{Ballot, Replica, ReplicaId, RoleKind, Verdict};
use crate::session::{Session, TwinKey};
use crate::sim::{HandledInput, Sim, TraceEventKind, notes_of};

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
    OtherRole,
    OtherTerm,
    OtherLog,
    OtherNextIndex,
    /// The twin does not answer the client that the node answered.
    DoesNotAnswer,
}

/// Whether the node has accepted a request of another node in the last event.
fn has_accepted(sim: &Sim, node: ReplicaId) -> bool {
    // On a slow disk, the response to a vote request is sent in a later event.
    let has_voted = notes_of(sim.last_step()).any(|note| note.ballot() == Some(Ballot::Granted));
    has_voted
        || sim.last_step().iter().any(|event| {
            matches!(event.kind, TraceEventKind::Sent { to, summary, .. }
            if event.replica == node && to.0 < sim.replicas() && summary.verdict == Verdict::Granted)
        })
}

/// Whether the node has won an election or a pre-vote in the last event.
fn has_won(sim: &Sim) -> bool {
    notes_of(sim.last_step()).filter_map(|note| note.role_change()).any(|change| {
        change.to == RoleKind::Leader || (change.from, change.to) == (Some(RoleKind::Prospective), RoleKind::Candidate)
    })
}

fn answers_client(sim: &Sim) -> bool {
    sim.last_step().iter().any(|event| matches!(event.kind, TraceEventKind::Note(note) if note.answer().is_some()))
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
        Outcome::Backtrack => (actual_progress?.next != standard_progress?.next).then_some(Departure::OtherNextIndex),
        _ => None,
    }
}

impl Departure {
    /// Compares what `node` does with each input of an event with what its twin does.
    pub fn by_input(session: &Session, replay: &Replay, node: ReplicaId) -> Vec<Option<Self>> {
        let Replay { start: before, inputs, event } = replay;
        if before.settings().protocol.changes().is_empty() {
            return vec![None; inputs.len()];
        }
        let is_for_vote =
            inputs.iter().flat_map(|input| notes_of(input.after.last_step())).any(|note| note.ballot().is_some());
        // The twin's state is known only between events, not after some of an event's tasks.
        let state = if before.tasks_into() == 0 {
            twin_state(session, TwinKey { node, is_for_vote }, before.steps())
        } else {
            None
        };
        let mut twin_inputs = event.replay(&before.with_standard_rules(node, state.as_ref())).unwrap_or_default();
        let compare = |input: &HandledInput| {
            // The twin gets the same messages, but other timers may expire between them.
            let index = twin_inputs.iter().position(|twin_input| twin_input.source == input.source)?;
            let twin_input = twin_inputs.remove(index);
            let departure = Self::of(input, &twin_input.after, node)?;
            // Entries that the node lost earlier are no result of this input.
            let had_other_log = is_for_vote && log_end(&input.before, node) != log_end(&twin_input.before, node);
            if departure == Self::OtherLog && had_other_log { None } else { Some(departure) }
        };
        inputs.iter().map(compare).collect()
    }

    fn of(input: &HandledInput, standard_sim: &Sim, node: ReplicaId) -> Option<Self> {
        let (sim_before, actual_sim, decision) = (&input.before, &input.after, Decision::about(input));
        let decision = decision.as_ref();
        let committed_end = |sim: &Sim| sim.replica(node).and_then(|replica| replica.status().committed).unwrap_or(0);
        let has_committed = committed_end(actual_sim) > committed_end(sim_before);
        let is_about_commits = has_committed
            || decision
                .is_some_and(|decision| matches!(decision.outcome, Outcome::AwaitReplicas | Outcome::RefuseCommit));
        let has_other_state = role_and_term(actual_sim, node) != role_and_term(standard_sim, node)
            || log_end(actual_sim, node) != log_end(standard_sim, node);
        // In an event about commits, another response matters only if the role, the term or the log differs too.
        let has_other_response = has_accepted(actual_sim, node) != has_accepted(standard_sim, node)
            && (!is_about_commits || has_other_state);
        // Only the most significant difference is reported.
        if has_won(actual_sim) != has_won(standard_sim) {
            Some(if has_won(standard_sim) { Self::Wins } else { Self::DoesNotWin })
        } else if has_committed && committed_end(standard_sim) < committed_end(actual_sim) {
            Some(Self::CommitsLess)
        } else if has_other_response {
            Some(if has_accepted(standard_sim, node) { Self::Accepts } else { Self::DoesNotAccept })
        } else if is_about_commits && committed_end(standard_sim) > committed_end(actual_sim) {
            Some(Self::CommitsMore)
        } else if has_other_state {
            Some(match [actual_sim, standard_sim].map(|sim| role_and_term(sim, node)) {
                [actual, standard] if actual == standard => Self::OtherLog,
                [Some((_, actual)), Some((_, standard))] if actual != standard => Self::OtherTerm,
                _ => Self::OtherRole,
            })
        } else if answers_client(actual_sim) && !answers_client(standard_sim) {
            Some(Self::DoesNotAnswer)
        } else {
            bookkeeping_difference(decision?, actual_sim, standard_sim)
        }
    }
}
