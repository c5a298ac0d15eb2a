//! The picture and the text of an [election by hand](crate::app::stage::election), in which the user triggers every
//! timeout and delivery. It is meant for beginners, so it uses the simplified picture of the
//! [story](crate::app::stage::story).

use crate::app::stage::cluster::view::ballot::Ballot;
use crate::app::stage::cluster::view::messages::Flight;
use crate::app::stage::cluster::view::scene::{Scene, scene};
use crate::app::stage::story::view::scene::SceneSimplifier;
use crate::explain::{Change, change};
use crate::lesson::story::Vocabulary;
use crate::outcome::candidate_status::{CandidateStatus, candidate_status};
use crate::raft::{self, ReplicaId, ReplicaSet, RoleKind, Traffic};
use crate::report::wording::{self, language};
use crate::session::Session;
use crate::sim::{Sim, TraceEventKind, notes_of};
use crate::text::Sentence;
use crate::{label, tr};
use std::rc::Rc;

/// The concepts that the picture may show. Terms appear with the first timeout, whose text introduces them.
pub const fn vocabulary(session: &Session) -> Vocabulary {
    if session.position() > 0 { Vocabulary::Terms } else { Vocabulary::Roles }
}

/// The scene without the client and the heartbeats, which the text does not explain.
pub fn election_scene(session: &Session) -> Scene {
    let mut scene = SceneSimplifier::new(session, vocabulary(session), None).simplify(scene(session));
    // The simplifier removes the name by which a message is selected, so restore it. `false` means that it is not a
    // duplicate.
    let make_selectable = |flight: &Rc<Flight>| {
        Rc::new(Flight { name: Some((flight.from, flight.to, flight.number, false)), ..Flight::clone(flight) })
    };
    let is_vote = |flight: &&Rc<Flight>| flight.traffic == Traffic::Votes;
    scene.flights = scene.flights.iter().filter(is_vote).map(make_selectable).collect();
    scene.client = None;
    scene
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ElectionText {
    /// Who has won, how many votes the one candidate has, or who can still win.
    pub headline: String,
    /// The rule behind the last step or the result.
    pub explanation: String,
    /// What the user can do next; `None` once a node has won.
    pub instruction: Option<String>,
}

fn term_of(sim: &Sim, node: ReplicaId) -> u32 {
    sim.status(node).map_or(0, |status| status.epoch)
}

fn latest_term(sim: &Sim) -> u32 {
    sim.ids().map(|node| term_of(sim, node)).max().unwrap_or(0)
}

/// The leader of the latest term.
pub fn winner(sim: &Sim) -> Option<ReplicaId> {
    sim.leader().filter(|&(_, term)| term == latest_term(sim)).map(|(leader, _)| leader)
}

/// Says what will become of the vote that a node has just granted.
fn rule_of_vote(session: &Session, voter: ReplicaId, has_stepped_down: bool) -> Option<String> {
    let status = session.sim().status(voter)?;
    let candidate = session.sim().status(status.voted?)?;
    Some(if candidate.epoch > status.epoch {
        label!("election-stale-vote", term = status.epoch)
    } else if has_stepped_down {
        label!("election-leader-votes")
    } else if candidate.role == RoleKind::Leader {
        label!("election-spare-vote", term = status.epoch)
    } else {
        label!("election-vote-in-flight")
    })
}

/// States the rule of Raft that explains the last step.
fn rule_of_last_step(session: &Session) -> String {
    let delivery = session.last_step().iter().find_map(|event| match event.kind {
        TraceEventKind::Delivered { summary, .. } => Some((event.replica, summary)),
        _ => None,
    });
    let term = |node| term_of(session.sim(), node);
    if delivery.is_some_and(|(receiver, message)| message.epoch < term(receiver)) {
        return label!("election-old-term");
    }
    let is_commit = false;
    let change = change(session.last_step(), is_commit);
    if let Some((voter, _)) = delivery
        && notes_of(session.last_step()).any(|note| note.ballot() == Some(raft::Ballot::Granted))
        && let Some(rule) = rule_of_vote(session, voter, change == Some(Change::Deposed(voter)))
    {
        return rule;
    }
    match change {
        Some(Change::Campaigns(_)) if session.position() == 1 => label!("election-first-term"),
        Some(Change::Campaigns(node)) if term(node) > 1 => label!("election-later-candidate"),
        Some(Change::Campaigns(_)) => label!("election-candidate"),
        Some(Change::Deposed(_)) => label!("election-leader-steps-down"),
        Some(Change::Vote { is_granted: false, .. }) => label!("election-one-vote"),
        _ => label!("election-majority"),
    }
}

/// The text for the current moment. It describes only the latest term, because a leader of an earlier term steps down
/// when it learns of that one.
pub fn election_text(session: &Session) -> ElectionText {
    let (sim, phrases) = (session.sim(), wording::phrases(session));
    let latest_term = latest_term(sim);
    let is_candidate = |&node: &ReplicaId| {
        sim.status(node).is_some_and(|status| (status.role, status.epoch) == (RoleKind::Candidate, latest_term))
    };
    let candidates: ReplicaSet = sim.ids().filter(is_candidate).collect();
    let contenders: ReplicaSet =
        candidates.iter().filter(|&node| candidate_status(session, node) == CandidateStatus::CanWin).collect();
    let losers = candidates.without(contenders);
    let (headline, explanation, instruction): (Sentence, _, _) = match winner(sim) {
        Some(leader) => {
            (tr!("election-leader", node = language().who(leader), term = latest_term), label!("election-won"), None)
        }
        _ if latest_term == 0 => {
            (tr!("election-no-leader"), label!("election-start"), Some(label!("election-select-node")))
        }
        _ if contenders.is_empty() => (
            tr!("election-split", term = latest_term),
            label!("election-new-term"),
            Some(label!("election-select-candidate")),
        ),
        _ => {
            let headline_id = match (contenders.len(), losers.len()) {
                (1, 0) => "election-one-contender",
                (_, 0) => "election-contenders",
                _ => "election-contenders-and-losers",
            };
            let (contender_names, majority_size) = (phrases.nodes(contenders), sim.voters().majority());
            let vote_count = |node| Ballot::in_progress(sim, node).map_or(0, |ballot| ballot.granted.len());
            let headline = tr!(
                headline_id,
                nodes = contender_names,
                losers = phrases.nodes(losers),
                votes = contenders.iter().next().map_or(0, vote_count),
                need = majority_size
            );
            let instruction =
                if session.position() == 1 { label!("election-select-rival") } else { label!("election-select-arrow") };
            (headline, rule_of_last_step(session), Some(instruction))
        }
    };
    ElectionText { headline: wording::plain(session, &headline.capital()), explanation, instruction }
}
