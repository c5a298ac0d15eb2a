//! Explains why a student has run out of time or actions in a [challenge](super).
//!
//! It searches the run for the *obstacle*: the [decision](Decision) of a node that kept the goal from being reached. If
//! node 3 was to become the leader, for example, that may be another node's refusal to vote for it.

use super::{Challenge, Check, is_student_action};
use crate::decision::{Decision, Outcome};
use crate::raft::{ReplicaId, RoleKind};
use crate::session::{Condition, Session};

/// What the cluster has to do to meet a goal: elect a certain leader, elect any leader, or commit.
#[derive(Clone, Copy, PartialEq, Eq)]
enum RequiredDecision {
    Leader(ReplicaId),
    AnyElection,
    Commit,
}

impl RequiredDecision {
    /// `None` for a goal that depends on something else, such as a crash or a setting.
    fn for_goal(goal: &Check, session: &Session) -> Option<Self> {
        Some(match *goal {
            // A condition numbers the nodes from 1, and uses 0 for any node.
            Check::Is(Condition::Role { node: node @ 1.., role: RoleKind::Leader }) => {
                Self::Leader(ReplicaId(node - 1))
            }
            Check::Is(Condition::Committed { .. } | Condition::Value { .. }) | Check::Progress => {
                if session.leader().is_some() { Self::Commit } else { Self::AnyElection }
            }
            // In the challenges, it also takes a new leader to overwrite an entry or to violate safety.
            Check::Is(
                Condition::Role { role: RoleKind::Leader, .. }
                | Condition::Leaders(_)
                | Condition::Elected(_)
                | Condition::EntryTerm { .. }
                | Condition::Broken,
            ) => Self::AnyElection,
            _ => return None,
        })
    }
}

/// Whether a decision is a rejection or a missing majority that no later decision has overcome.
fn is_unresolved(decision: &Decision, later_decisions: &[(u64, Decision)], session: &Session) -> bool {
    let mut later_decisions = later_decisions.iter().map(|(_, decision)| decision);
    let candidate = match decision.outcome {
        Outcome::RejectVote => decision.peer,
        Outcome::AwaitVotes => Some(decision.node),
        Outcome::RefuseCommit | Outcome::AwaitReplicas => {
            return later_decisions.all(|other| other.outcome != Outcome::Commit);
        }
        _ => return false,
    };
    // A rejection can arrive after the candidate has won without that vote.
    let has_won =
        candidate.and_then(|id| session.sim().status(id)).is_some_and(|status| status.role == RoleKind::Leader);
    !has_won && !later_decisions.any(|other| other.outcome == Outcome::Win && Some(other.node) == candidate)
}

impl Challenge {
    /// The position after the decision that best explains why the goal is unmet. `None` if no node has refused
    /// anything, for example because the student has not provoked the election that the goal needs.
    pub(super) fn obstacle_position(&self, session: &Session) -> Option<u64> {
        // The student may have paused before the last action took effect.
        let last_action_us = session.commands().iter().rfind(|action| is_student_action(action))?.at_us;
        let session = &mut session.clone();
        self.play(session, last_action_us + self.turn_ms * 1_000);
        let required_decision = RequiredDecision::for_goal(&self.goal[self.unmet_check(session)?], session)?;
        let decisions =
            Decision::since(session, session.commands().iter().find(|action| is_student_action(action))?.step);
        let obstacle_ranks = decisions.iter().enumerate().filter_map(|(index, (position, decision))| {
            // The candidate or leader that the decision affects. A vote is rejected by the voter, whose peer is the
            // candidate.
            let affected_node = if decision.outcome == Outcome::RejectVote { decision.peer? } else { decision.node };
            let is_about_commit = matches!(decision.outcome, Outcome::RefuseCommit | Outcome::AwaitReplicas);
            // If the goal names no leader, every node counts.
            let is_about_goal_node =
                !matches!(required_decision, RequiredDecision::Leader(goal_leader) if goal_leader != affected_node);
            // An obstacle is either a lasting setback in what the goal needs (a commit or an election), or a rival's
            // win.
            let is_obstacle = if is_about_goal_node {
                is_about_commit == (required_decision == RequiredDecision::Commit)
                    && is_unresolved(decision, &decisions[index + 1..], session)
            } else {
                decision.outcome == Outcome::Win
            };
            // The tuple is the rank. A setback comes before a rival's win, a refusal before a mere lack of responses,
            // and a later decision before an earlier one.
            is_obstacle.then_some((is_about_goal_node, decision.outcome.is_refusal(), *position))
        });
        obstacle_ranks.max().map(|(.., position)| position)
    }
}
