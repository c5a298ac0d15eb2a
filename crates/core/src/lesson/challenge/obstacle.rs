//! Finds the decision that stopped an attempt.

use super::{Challenge, Check, is_manual};
use crate::decision::{Decision, Outcome};
use crate::raft::RoleKind;
use crate::session::{Condition, Session};

/// Whether a refusal or a missing majority has never been overcome.
fn still_stands(decision: &Decision, later: &[(u64, Decision)], session: &Session) -> bool {
    let mut later = later.iter().map(|(_, decision)| decision);
    let candidate = match decision.outcome {
        Outcome::RejectVote => decision.peer,
        Outcome::AwaitVotes => Some(decision.node),
        Outcome::RefuseCommit | Outcome::AwaitReplicas => return later.all(|other| other.outcome != Outcome::Commit),
        _ => return false,
    };
    // A rejection can arrive after the candidate has won without that vote.
    let has_won =
        candidate.and_then(|id| session.sim().status(id)).is_some_and(|status| status.role == RoleKind::Leader);
    !has_won && !later.any(|other| other.outcome == Outcome::Win && Some(other.node) == candidate)
}

impl Challenge {
    /// The position after the decision that best explains why the goal is unmet. `None` if no node has refused
    /// anything, for example because the student has not provoked the election that the goal needs.
    pub(super) fn obstacle(&self, session: &Session) -> Option<u64> {
        let wanted_leader = match self.goal[self.unmet(session)?] {
            Check::Is(Condition::Role { node, role: RoleKind::Leader }) => node.checked_sub(1),
            // A refusal does not stand in the way of something that must not happen.
            Check::Flaw(_) | Check::Not(_) => return None,
            _ => None,
        };
        let decisions = Decision::since(session, session.actions().iter().find(|placed| is_manual(placed))?.step);
        let ranked = decisions.iter().enumerate().filter_map(|(index, (position, decision))| {
            let subject = if decision.outcome == Outcome::RejectVote { decision.peer? } else { decision.node };
            let is_wanted = wanted_leader.is_none_or(|wanted| wanted == subject.0);
            let is_obstacle = if is_wanted {
                still_stands(decision, &decisions[index + 1..], session)
            } else {
                decision.outcome == Outcome::Win
            };
            // A refusal says why a majority is missing, and the latest one is the most relevant.
            is_obstacle.then_some((is_wanted, decision.outcome.is_refusal(), *position))
        });
        ranked.max().map(|(.., position)| position)
    }
}
