//! Finds out whether an obstacle lasts only while nodes are paused.
//!
//! The reason codes count a paused voter as one that does not respond. Its messages are only queued, so the text
//! has to tell it from a voter that is down or partitioned.

use super::answer::QuestionAnswer;
use super::election::{prospect, wiped_voters};
use super::reachability::reach;
use crate::raft::{Replica, ReplicaId, ReplicaSet, RoleKind};
use crate::sim::{Command, Placed, Sim};

pub fn paused_nodes(sim: &Sim) -> ReplicaSet {
    sim.ids().filter(|&id| sim.is_paused(id)).collect()
}

/// The paused nodes among a node and its voters.
pub fn paused_voters(sim: &Sim, id: ReplicaId) -> ReplicaSet {
    paused_nodes(sim).intersection(sim.votes(id).unwrap_or_default().voters.all().union(ReplicaSet::only(id)))
}

/// A copy of the cluster in which the paused nodes have just resumed. `None` if no node is paused.
pub(crate) fn resumed(sim: &Sim, now_us: u64) -> Option<Sim> {
    let paused = paused_nodes(sim);
    let mut copy = (!paused.is_empty()).then(|| sim.clone())?;
    for replica in paused.iter() {
        copy.perform(Placed::manual(copy.steps(), now_us, Command::Resume { replica })).ok()?;
    }
    Some(copy)
}

/// Whether only a pause keeps a node from exchanging messages with enough voters to commit, if it is a leader, or else
/// to be elected.
pub fn pause_denies_quorum(sim: &Sim, id: ReplicaId) -> bool {
    let Some(replica) = sim.replica(id) else { return false };
    let voters = match replica.status().role {
        RoleKind::Leader => sim.settings().protocol.committers(replica.votes().voters),
        _ => replica.votes().voters,
    };
    let has_quorum = |sim: &Sim| {
        !sim.is_paused(id) && voters.is_majority(reach(sim, id, voters).without(wiped_voters(sim, replica)))
    };
    !has_quorum(sim) && resumed(sim, sim.now_us()).is_some_and(|resumed| has_quorum(&resumed))
}

/// Whether a node that faces `obstacle` can be elected once the paused nodes have resumed.
pub fn resume_removes(sim: &Sim, now_us: u64, id: ReplicaId, obstacle: QuestionAnswer) -> bool {
    !matches!(obstacle, QuestionAnswer::Nothing | QuestionAnswer::Leads)
        && resumed(sim, now_us).is_some_and(|resumed| match prospect(&resumed, now_us, id).because {
            QuestionAnswer::Nothing => true,
            // The node has lost only its current term.
            QuestionAnswer::VotesAreGone { .. } => !matches!(obstacle, QuestionAnswer::VotesAreGone { .. }),
            _ => false,
        })
}
