//! How an election can end: who can win it, why it can end without a winner, and how often each happens.
//!
//! Everything here assumes that nodes and links stay as they are, while messages can be late or lost and timers can
//! expire in any order. Each possible outcome comes with an [`Example`]: a continuation of the run that produces it.
//!
//! If there is a candidate, the question is how its term ends, and a node is ruled out only by a proof that holds for
//! all continuations. Otherwise the question is who can be elected next, and a node without an example is listed with
//! what blocks it at present.

mod ballots;
pub mod candidate_status;
pub mod contest;
pub mod dropped;
pub mod lost_campaigns;
mod next_leader;
mod no_winner;
mod obstacle;
mod script;
mod shares;
mod win;

pub use ballots::{Defeat, Outcome};
pub use next_leader::{NextLeaders, PossibleLeader, is_leadership_open, next_leaders};
pub use obstacle::Obstacle;
pub use shares::{RUNS, Share, Shares, election_wait_limit_us, shares};

use crate::explain::{QuestionAnswer, is_timer_cancelled, prospect, reach};
use crate::order::Order;
use crate::raft::{ReplicaId, ReplicaSet};
use crate::session::{Demonstration, Session};
use ballots::contested_term;
use no_winner::no_winner;
use obstacle::Proofs;
use win::win;

/// The run that produces an outcome.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Example {
    /// The node times out first, as [`prospect`] assumes.
    Campaign(ReplicaId),
    /// Messages and timers are steered so that the node wins this term.
    Win(ReplicaId, u32),
    /// Messages and timers are steered so that no node wins.
    NoWinner,
    /// The random continuation with this seed.
    Sample(u32),
}

impl Example {
    /// The session, continued up to the outcome.
    #[must_use]
    pub fn play(self, session: &Session) -> Option<Session> {
        match self {
            Self::Campaign(id) => session.ending_at(session.position()).demonstrate(Demonstration::Election(id)),
            Self::Win(id, term) => win(session, id, term)?.dry_run.replay(session),
            Self::NoWinner => no_winner(session)?.dry_run.replay(session),
            Self::Sample(seed) => shares::example(session, seed),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Possibility {
    pub outcome: Outcome,
    /// Voters that can elect the winner, or the candidates that lose in the example.
    pub nodes: ReplicaSet,
    pub example: Example,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Outcomes {
    /// The term of the election in progress.
    pub term: Option<u32>,
    /// The winners come first.
    pub possible: Vec<Possibility>,
    /// The nodes for which no win was found, each with the reason.
    pub excluded: Vec<(ReplicaId, Obstacle)>,
    /// Whether it is decided for every node if it can win, and for the election if it can end without a winner.
    pub is_exhaustive: bool,
}

impl Outcomes {
    /// Adds what happened in random runs. Such a run is also the better example of an election without a winner.
    #[must_use]
    pub fn with_samples(&self, shares: &Shares) -> Self {
        let mut merged_outcomes = self.clone();
        for &Share { outcome, nodes, seed, .. } in &shares.outcomes {
            // A node that has won a random run is not excluded after all.
            merged_outcomes.excluded.retain(|&(id, _)| outcome != Outcome::Winner(id));
            merged_outcomes
                .possible
                .retain(|possibility| possibility.outcome != outcome || possibility.example != Example::NoWinner);
            if merged_outcomes.possible.iter().all(|possibility| possibility.outcome != outcome) {
                merged_outcomes.possible.push(Possibility { outcome, nodes, example: Example::Sample(seed) });
            }
        }
        merged_outcomes.possible.order_by_key(|possibility| possibility.outcome);
        merged_outcomes
    }
}

fn scripted_win(session: &Session, id: ReplicaId, term: u32) -> Option<Possibility> {
    let (outcome, nodes) = win(session, id, term)?.ballots.outcome();
    Some(Possibility { outcome, nodes, example: Example::Win(id, term) })
}

/// Whether a node can be elected next, if no election is in progress.
fn next_election_win(session: &Session, id: ReplicaId) -> Result<Possibility, Obstacle> {
    let (sim, example) = (session.sim(), Example::Campaign(id));
    // The prospect predicts the result if this node times out first. `because` is what stops it, so `Nothing` means
    // that it wins.
    let prospect = prospect(sim, session.playhead_us(), id);
    // The prospect covers neither the states after a violation nor messages that wait at a busy node.
    let is_prospect_unreliable = !sim.violations().is_empty() || sim.ids().any(|id| sim.has_unfinished_work(id));
    let obstacle = match prospect.because {
        QuestionAnswer::IsDown => return Err(Obstacle::Down),
        QuestionAnswer::IsPaused => return Err(Obstacle::Paused),
        answer @ (QuestionAnswer::Leads | QuestionAnswer::IsObserver | QuestionAnswer::TooFewInReach { .. }) => {
            return Err(Obstacle::Now(answer));
        }
        QuestionAnswer::Nothing if is_timer_cancelled(sim, id) => Obstacle::Now(QuestionAnswer::Nothing),
        QuestionAnswer::Nothing if is_prospect_unreliable && example.play(session).is_none() => Obstacle::NotFound,
        QuestionAnswer::Nothing => {
            return Ok(Possibility { outcome: Outcome::Winner(id), nodes: prospect.votes, example });
        }
        answer => Obstacle::Now(answer),
    };
    // The obstacle may be temporary. Unless that is proven futile, try to steer the node to a win in the first term
    // that neither it nor its peers have reached.
    let reachable_voters = reach(sim, id, sim.votes(id).unwrap_or_default().voters);
    let term = reachable_voters.iter().chain([id]).filter_map(|node| Some(sim.status(node)?.epoch + 1)).max();
    let term = term.filter(|&term| Proofs::new(session, term).obstacle(id).is_none());
    term.and_then(|term| scripted_win(session, id, term)).ok_or(obstacle)
}

/// How the election in progress can end, or else the next one.
#[must_use]
pub fn outcomes(session: &Session) -> Outcomes {
    let (sim, term) = (session.sim(), contested_term(session.sim()));
    let term_and_proofs = term.map(|term| (term, Proofs::new(session, term)));
    let (mut possible, mut excluded) = (Vec::new(), Vec::new());
    for id in sim.ids() {
        let verdict = match &term_and_proofs {
            None => next_election_win(session, id),
            Some((_, proofs)) if let Some(obstacle) = proofs.obstacle(id) => Err(obstacle),
            Some((term, _)) => scripted_win(session, id, *term).ok_or(Obstacle::NotFound),
        };
        match verdict {
            Ok(possibility) => possible.push(possibility),
            Err(obstacle) => excluded.push((id, obstacle)),
        }
    }
    let no_winner_outcome = no_winner(session).map(|script| script.ballots.outcome());
    possible.extend(no_winner_outcome.map(|(outcome, nodes)| Possibility {
        outcome,
        nodes,
        example: Example::NoWinner,
    }));
    // Every exclusion must be proven, and no scheduled command may interfere. A single node needs no example without a
    // winner.
    let is_exhaustive = excluded.iter().all(|(_, obstacle)| !matches!(obstacle, Obstacle::NotFound | Obstacle::Now(_)))
        && (no_winner_outcome.is_some() || sim.replicas() == 1)
        && session.scheduled().is_empty();
    Outcomes { term, possible, excluded, is_exhaustive }
}
