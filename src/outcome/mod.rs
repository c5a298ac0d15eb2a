//! How an election can end: who can win it, whether it can end without a winner, and how often each happens.
//!
//! With a candidate, the question is how its term ends. Each outcome then has a strategy that produces it, and a node is
//! excluded only by an argument that holds for every order of messages and timeouts. Without a candidate, the question
//! is who can win the next election, which `explain` answers.

mod obstacle;
mod shares;
mod strategy;

pub use obstacle::Obstacle;
pub use shares::{Outcome, RUNS, Shares, shares};

use crate::explain::{Because, is_timer_cancelled, prospect};
use crate::raft::{ReplicaId, ReplicaSet};
use crate::session::{Demonstration, Session};
use strategy::open_term;

#[derive(Clone, Debug, PartialEq)]
pub struct Outcomes {
    /// The term of the election in progress.
    pub term: Option<u32>,
    /// Each possible winner, with voters that can elect it.
    pub winners: Vec<(ReplicaId, ReplicaSet)>,
    /// If the election can end without a winner: the candidates that can split the vote, or none if it takes lost messages.
    pub no_winner: Option<ReplicaSet>,
    pub excluded: Vec<(ReplicaId, Obstacle)>,
    /// Whether nothing else can happen without a further action on a node or a link.
    pub is_exhaustive: bool,
}

/// Whether a node can win the next election, if no election is in progress.
fn next_winner(session: &Session, id: ReplicaId) -> Result<ReplicaSet, Obstacle> {
    let sim = session.sim();
    let prospect = prospect(sim, session.playhead_us(), id);
    // The prospect covers neither the states after a violation nor messages that wait for work.
    let is_doubtful = !sim.violations().is_empty() || sim.ids().any(|id| sim.has_unfinished_work(id));
    match prospect.because {
        Because::IsDown => Err(Obstacle::Down),
        Because::IsPaused => Err(Obstacle::Paused),
        Because::Nothing if is_doubtful && session.demonstrate(Demonstration::Election(id)).is_none() => {
            Err(Obstacle::NotFound)
        }
        Because::Nothing if !is_timer_cancelled(sim, id) => Ok(prospect.votes),
        because => Err(Obstacle::Now(because)),
    }
}

#[must_use]
pub fn outcomes(session: &Session) -> Outcomes {
    let (sim, term) = (session.sim(), open_term(session.sim()));
    let (mut winners, mut excluded) = (Vec::new(), Vec::new());
    for id in sim.ids() {
        let verdict = match term {
            None => next_winner(session, id),
            Some(term) => match obstacle::proven(sim, id, term) {
                Some(obstacle) => Err(obstacle),
                None => strategy::win(session, id, term).map(|(_, voters)| voters).ok_or(Obstacle::NotFound),
            },
        };
        match verdict {
            Ok(voters) => winners.push((id, voters)),
            Err(obstacle) => excluded.push((id, obstacle)),
        }
    }
    let no_winner = strategy::no_winner(session).map(|(_, candidates)| candidates);
    let is_exhaustive = excluded.iter().all(|(_, it)| !matches!(it, Obstacle::NotFound | Obstacle::Now(_)))
        && (no_winner.is_some() || sim.replicas() == 1)
        && session.scheduled().is_empty();
    Outcomes { term, winners, no_winner, excluded, is_exhaustive }
}

/// The run, continued until it has an outcome. If no strategy produces that, the first of the random runs that does.
#[must_use]
pub fn play(session: &Session, outcome: Outcome) -> Option<Session> {
    let scripted = match (outcome, open_term(session.sim())) {
        (Outcome::Winner(id), Some(term)) => strategy::win(session, id, term).and_then(|(run, _)| run.replay(session)),
        (Outcome::Winner(id), None) => {
            next_winner(session, id).ok().and_then(|_| session.demonstrate(Demonstration::Election(id)))
        }
        (Outcome::NoWinner, _) => strategy::no_winner(session).and_then(|(run, _)| run.replay(session)),
    };
    scripted.or_else(|| shares::example(session, outcome))
}
