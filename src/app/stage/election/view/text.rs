//! The text of an [election by hand](crate::app::stage::election), in the plain words of a beginner. All logs are empty
//! there, so only terms, votes and faults decide an election.

use super::picture::{latest_term, winner};
use crate::app::stage::cluster::view::ballot::Ballot;
use crate::explain::{Change, change, is_running};
use crate::outcome::candidate_status::{CandidateStatus, candidate_status};
use crate::raft::{self, NoteCategory, Replica, ReplicaId, ReplicaSet, RoleKind, Traffic, Verdict};
use crate::report::flights::find_flight;
use crate::report::wording::{self, language};
use crate::session::Session;
use crate::sim::{Command, FlightName, Sim, TraceEventKind, command_of, notes_of};
use crate::text::Sentence;
use crate::{label, tr};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ElectionText {
    /// Who has won, how many votes the one candidate has, or who can still win.
    pub headline: String,
    /// The rule behind the last step or the result.
    pub explanation: String,
    /// What the user can do next.
    pub instruction: String,
}

fn term_of(sim: &Sim, node: ReplicaId) -> u32 {
    sim.status(node).map_or(0, |status| status.epoch)
}

fn is_candidate_in(sim: &Sim, node: ReplicaId, term: u32) -> bool {
    sim.replica(node).is_some_and(|replica| replica.status().role == RoleKind::Candidate) && term_of(sim, node) == term
}

fn running_nodes(sim: &Sim) -> ReplicaSet {
    sim.ids().filter(|&node| is_running(sim, node)).collect()
}

fn votes_of(sim: &Sim, candidate: ReplicaId) -> ReplicaSet {
    Ballot::in_progress(sim, candidate).map(|ballot| ballot.granted).unwrap_or_default()
}

/// The nodes that have voted for a candidate in its term, or are free to.
fn willing_voters(sim: &Sim, candidate: ReplicaId) -> ReplicaSet {
    let term = term_of(sim, candidate);
    let is_willing = |&voter: &ReplicaId| {
        sim.status(voter).is_some_and(|status| {
            status.epoch < term || status.epoch == term && status.voted.is_none_or(|voted| voted == candidate)
        })
    };
    sim.ids().filter(is_willing).collect()
}

/// The nodes that are down, if the candidate can still win once they have restarted.
fn needed_restarts(sim: &Sim, candidate: ReplicaId) -> Option<ReplicaSet> {
    let is_in_flight = |from, to, verdict| {
        sim.flights().any(|(key, flight)| {
            let summary = flight.message.summary();
            (key.from, key.to, summary.traffic(), summary.verdict, summary.epoch)
                == (from, to, Traffic::Votes, verdict, term_of(sim, candidate))
        })
    };
    let willing_voters = willing_voters(sim, candidate);
    let asked_voters: ReplicaSet =
        willing_voters.iter().filter(|&voter| is_in_flight(candidate, voter, Verdict::Request)).collect();
    let coming_votes = sim.ids().filter(|&voter| is_in_flight(voter, candidate, Verdict::Granted)).collect();
    let possible_votes = votes_of(sim, candidate).union(coming_votes).union(asked_voters);
    sim.voters().is_majority(possible_votes).then(|| asked_voters.without(running_nodes(sim)))
}

/// Says what will become of the vote that a node has just granted.
fn rule_of_vote(session: &Session, voter: ReplicaId, has_stepped_down: bool) -> Option<String> {
    let status = session.sim().status(voter)?;
    let candidate = session.sim().status(status.voted?)?;
    let has_crashed = !is_running(session.sim(), status.voted?) || candidate.role == RoleKind::Follower;
    Some(if candidate.epoch > status.epoch {
        label!("election-stale-vote", term = status.epoch)
    } else if has_crashed {
        label!("election-orphaned-vote")
    } else if has_stepped_down {
        label!("election-leader-votes")
    } else if candidate.role == RoleKind::Leader {
        label!("election-spare-vote", term = status.epoch)
    } else {
        label!("election-vote-in-flight")
    })
}

/// Says what the loss of the message that was just dropped costs.
fn cost_of_drop(session: &Session, name @ (from, to, ..): FlightName) -> Option<String> {
    let before = session.after_step(session.position() - 1)?;
    let message = find_flight(&before, name)?.message.summary();
    let (candidate, voter) = if message.verdict == Verdict::Request { (from, to) } else { (to, from) };
    let could_count = message.verdict == Verdict::Granted
        || message.verdict == Verdict::Request && willing_voters(&before, candidate).contains(voter);
    Some(
        if !could_count
            || !is_candidate_in(&before, candidate, message.epoch)
            || needed_restarts(&before, candidate).is_none()
        {
            label!("election-drop-harmless")
        } else if needed_restarts(session.sim(), candidate).is_none() {
            label!("election-drop-fatal", node = candidate.to_string())
        } else if message.verdict == Verdict::Granted {
            label!("election-drop-vote", voter = voter.to_string(), node = candidate.to_string())
        } else {
            label!("election-drop-request", voter = voter.to_string(), node = candidate.to_string())
        },
    )
}

/// Says what a node that has just restarted remembers.
fn memory_after_restart(sim: &Sim, node: ReplicaId) -> Option<String> {
    let status = sim.status(node)?;
    let message_id = match status.voted {
        Some(candidate) if candidate == node => "election-restarted-own-vote",
        Some(_) => "election-restarted-vote",
        None if status.epoch > 0 => "election-restarted-term",
        None => "election-restarted",
    };
    let candidate = status.voted.unwrap_or(node).to_string();
    Some(label!(message_id, node = node.to_string(), term = status.epoch, candidate = candidate))
}

/// The explanation of a step that needs one whatever the headline says: a restart, or a message that has no effect.
fn note_on_last_step(session: &Session) -> Option<String> {
    let sim = session.sim();
    if let Some(Command::Restart { replica, .. }) = command_of(session.last_step()) {
        return memory_after_restart(sim, replica);
    }
    let (receiver, message) = session.last_step().iter().find_map(|event| match event.kind {
        TraceEventKind::Delivered { summary, .. } => Some((event.replica, summary)),
        _ => None,
    })?;
    if !is_running(sim, receiver) {
        return Some(label!("election-receiver-down", node = receiver.to_string()));
    }
    let is_counted = notes_of(session.last_step()).any(|note| note.summary().category == NoteCategory::Count);
    let term_before = term_of(&session.after_step(session.position() - 1)?, receiver);
    if message.epoch < term_before {
        return Some(label!("election-old-term"));
    }
    if message.verdict == Verdict::Request || message.epoch > term_before || is_counted {
        return None;
    }
    let message_id = match sim.status(receiver)?.role {
        RoleKind::Leader => "election-late-response",
        RoleKind::Candidate => "election-outdated-response",
        _ => "election-unwanted-response",
    };
    Some(label!(message_id, node = receiver.to_string()))
}

/// States the rule of Raft that explains the last step, if it has one of its own.
fn rule_of_last_step(session: &Session) -> Option<String> {
    let sim = session.sim();
    match command_of(session.last_step())? {
        Command::Drop { from, to, number, is_copy } => return cost_of_drop(session, (from, to, number, is_copy)),
        Command::Crash { .. } => return Some(label!("election-crash")),
        _ => {}
    }
    let is_commit = false;
    let change = change(session.last_step(), is_commit);
    let voter = session.last_step().iter().find(|event| matches!(event.kind, TraceEventKind::Delivered { .. }));
    if let Some(voter) = voter.map(|event| event.replica)
        && notes_of(session.last_step()).any(|note| note.ballot() == Some(raft::Ballot::Granted))
    {
        return rule_of_vote(session, voter, change == Some(Change::Deposed(voter)));
    }
    Some(match change? {
        Change::Campaigns(_) if session.position() == 1 => label!("election-first-term"),
        Change::Campaigns(node) if term_of(sim, node) > 1 => label!("election-later-candidate"),
        Change::Campaigns(_) => label!("election-candidate"),
        Change::Deposed(_) => label!("election-leader-steps-down"),
        Change::Vote { is_granted: false, .. } => label!("election-one-vote"),
        _ => return None,
    })
}

/// The leader of an earlier term than the latest, if it has won in the last step.
fn belated_winner(session: &Session) -> Option<ReplicaId> {
    match change(session.last_step(), /* is_commit */ false)? {
        Change::Elected { leader, .. } if winner(session.sim()) != Some(leader) => Some(leader),
        _ => None,
    }
}

/// A headline, its explanation and the instruction.
type Situation = (Sentence, String, String);

fn with_leader(session: &Session, leader: ReplicaId) -> Situation {
    let sim = session.sim();
    let headline = tr!("election-leader", node = language().who(leader), term = term_of(sim, leader));
    if term_of(sim, leader) < latest_term(sim) {
        return (headline, label!("election-won-too-late", term = latest_term(sim)), label!("election-select-arrow"));
    }
    let explanation = match command_of(session.last_step()) {
        _ if !sim.voters().is_majority(running_nodes(sim)) => label!("election-leader-alone"),
        Some(Command::Crash { .. }) => label!("election-leader-carries-on"),
        Some(Command::Drop { .. }) => label!("election-drop-harmless"),
        _ => label!("election-won"),
    };
    (headline, explanation, label!("election-select-crash"))
}

/// Some candidates can win with the messages that are in flight.
fn with_contenders(session: &Session, candidates: ReplicaSet, contenders: ReplicaSet) -> Situation {
    let (sim, phrases) = (session.sim(), wording::phrases(session));
    let losers: ReplicaSet = candidates.iter().filter(|&node| needed_restarts(sim, node).is_none()).collect();
    let headline_id = match (contenders.len(), losers.len()) {
        (1, 0) => "election-one-contender",
        (_, 0) => "election-contenders",
        _ => "election-contenders-and-losers",
    };
    let headline = tr!(
        headline_id,
        nodes = phrases.nodes(contenders),
        losers = phrases.nodes(losers),
        votes = contenders.iter().next().map_or(0, |node| votes_of(sim, node).len()),
        need = sim.voters().majority()
    );
    let instruction = label!(if session.position() == 1 { "election-select-rival" } else { "election-select-arrow" });
    (headline, rule_of_last_step(session).unwrap_or_else(|| label!("election-majority")), instruction)
}

/// No candidate can win as things are.
fn without_contenders(session: &Session, candidates: ReplicaSet) -> Situation {
    let (sim, phrases) = (session.sim(), wording::phrases(session));
    let (term, running_nodes, need) = (latest_term(sim), running_nodes(sim), sim.voters().majority());
    if !sim.voters().is_majority(running_nodes) {
        let headline = tr!("election-too-few", count = running_nodes.len(), all = sim.replicas());
        return (
            headline,
            label!("election-no-majority", need = need, all = sim.replicas()),
            label!("election-select-restart"),
        );
    }
    if candidates.is_empty() {
        return (tr!("election-vacant"), label!("election-nobody-knows"), label!("election-select-node"));
    }
    if let Some((node, down_nodes)) = candidates.iter().find_map(|node| Some((node, needed_restarts(sim, node)?))) {
        let headline = tr!(
            "election-needs-restart",
            node = language().who(node),
            nodes = phrases.nodes(down_nodes),
            count = down_nodes.len()
        );
        return (headline, label!("election-down-cannot-vote"), label!("election-select-restart-or-candidate"));
    }
    let has_enough_willing = |node| {
        sim.voters().is_majority(willing_voters(sim, node).intersection(running_nodes).union(votes_of(sim, node)))
    };
    let cannot_win = || tr!("election-hopeless", nodes = phrases.nodes(candidates), term = term);
    let (headline, explanation) = if candidates.iter().any(has_enough_willing) {
        (cannot_win(), label!("election-too-many-lost"))
    } else if candidates.len() > 1 {
        (tr!("election-split", term = term), label!("election-new-term"))
    } else {
        (cannot_win(), label!("election-too-few-free"))
    };
    (headline, explanation, label!("election-select-candidate"))
}

/// The text for the current moment. It describes the latest term, because a leader of an earlier term steps down when it
/// learns of that one.
pub fn election_text(session: &Session) -> ElectionText {
    let sim = session.sim();
    let candidates: ReplicaSet = sim.ids().filter(|&node| is_candidate_in(sim, node, latest_term(sim))).collect();
    let contenders: ReplicaSet =
        candidates.iter().filter(|&node| candidate_status(session, node) == CandidateStatus::CanWin).collect();
    let (headline, explanation, instruction) = match belated_winner(session).or(winner(sim)) {
        Some(leader) => with_leader(session, leader),
        None if session.position() == 0 => {
            (tr!("election-no-leader"), label!("election-start"), label!("election-select-node"))
        }
        None if contenders.is_empty() => without_contenders(session, candidates),
        None => with_contenders(session, candidates, contenders),
    };
    let explanation = note_on_last_step(session).unwrap_or(explanation);
    ElectionText { headline: wording::plain(session, &headline.capital()), explanation, instruction }
}
