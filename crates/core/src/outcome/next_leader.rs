//! Who can be the next leader, in any term. [`outcomes`](super::outcomes) asks instead how one term can end.
//!
//! A node can win if a script elects it before any other. It is ruled out only by a proof for all terms.

use super::ballots::supporters;
use super::obstacle::{Obstacle, Proofs};
use super::{Example, Possibility, scripted_win};
use crate::explain::reach;
use crate::raft::{ReplicaId, ReplicaSet, RoleKind};
use crate::session::Session;
use crate::sim::{MarkKind, Sim};

/// A node that can be the next leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PossibleLeader {
    pub node: ReplicaId,
    /// The voters that elect it in the example.
    pub voters: ReplicaSet,
    /// The voters that would refuse it, because their logs are more up-to-date.
    pub refusing: ReplicaSet,
    pub example: Example,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct NextLeaders {
    pub winners: Vec<PossibleLeader>,
    /// The other nodes. [`Obstacle::NotFound`] means that there is neither an example nor a proof.
    pub excluded: Vec<(ReplicaId, Obstacle)>,
    /// The excluded nodes for which the proof would not hold if the paused nodes resumed.
    pub held_up: ReplicaSet,
}

/// The voters that vote for a node in an example. `None` unless it is the first node to be elected there.
fn first_win(session: &Session, node: ReplicaId, term: u32, win: Possibility) -> Option<ReplicaSet> {
    let future = win.example.play(session)?;
    let mut later_marks = future.marks().iter().filter(|mark| mark.step > session.position());
    let first_win = later_marks.find(|mark| matches!(mark.kind, MarkKind::Became { role: RoleKind::Leader, .. }))?;
    // The example ends at the deciding vote, while others are still on their way.
    (first_win.replica == node).then(|| win.nodes.union(supporters(future.sim(), node, term)))
}

/// Whether it makes sense to ask who leads next: there is no leader, or it is paused or cut off from a majority.
#[must_use]
pub fn is_leadership_open(sim: &Sim) -> bool {
    let Some((leader, _)) = sim.leader() else { return true };
    let voters = sim.votes(leader).unwrap_or_default().voters;
    sim.is_paused(leader) || !voters.is_majority(reach(sim, leader, voters))
}

/// Who can become leader before any other node does.
#[must_use]
pub fn next_leaders(session: &Session) -> NextLeaders {
    let sim = session.sim();
    let later_terms = Proofs::until_next_leader(session);
    let highest_term = sim.ids().filter_map(|id| sim.status(id)).map(|status| status.epoch).max().unwrap_or(0);
    let mut found = NextLeaders::default();
    for node in sim.ids() {
        // A candidate may already have votes that it could not get again.
        let status = sim.replica(node).and(sim.status(node));
        let own_term = status.filter(|status| status.role == RoleKind::Candidate).map(|status| status.epoch);
        let own_term_proofs = own_term.map(|term| Proofs::new(session, term));
        let obstacle_by = |select: fn(Proofs<'_>) -> Proofs<'_>| {
            let may_win_own_term = own_term_proofs.is_some_and(|proofs| select(proofs).obstacle(node).is_none());
            select(later_terms).obstacle(node).filter(|_| !may_win_own_term)
        };
        if let Some(obstacle) = obstacle_by(|proofs| proofs) {
            if obstacle == Obstacle::Paused || obstacle_by(|proofs| proofs.despite_resume()).is_none() {
                found.held_up.insert(node);
            }
            found.excluded.push((node, obstacle));
            continue;
        }
        let mut terms = own_term.into_iter().chain([1, 2].map(|distance| highest_term.saturating_add(distance)));
        let possible_leader = |term| {
            let win = scripted_win(session, node, term)?;
            let voters = first_win(session, node, term, win)?;
            let refusing = later_terms.refusing_voters(node).without(voters);
            Some(PossibleLeader { node, voters, refusing, example: win.example })
        };
        match terms.find_map(possible_leader) {
            Some(winner) => found.winners.push(winner),
            None => found.excluded.push((node, Obstacle::NotFound)),
        }
    }
    found
}
