//! A *peculiarity* is something that only one of two runs has recorded, and that may explain why their
//! [results](super::compare) differ.

use super::elections::last_step_down;
use super::series::is_forced_timeout;
use crate::milestone::{DefeatCause, Milestone, StepDownReason};
use crate::raft::{ReplicaId, RoleKind};
use crate::session::Session;
use crate::sim::{MarkKind, Placed};

/// How many events after a forced timeout are searched for the end of its pre-vote.
const PRE_VOTE_EVENTS_MAX: u64 = 200;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Peculiarity {
    /// The user has timed out this node, and voters that had a leader have refused its pre-vote.
    RefusedPreVote(ReplicaId),
    /// This leader has stepped down, because it no longer heard from a majority.
    LostQuorum(ReplicaId),
    /// Nodes request pre-votes before they start an election.
    PreVoteRounds,
}

fn last_refused_pre_vote(session: &Session) -> Option<Peculiarity> {
    refused_pre_vote(session, *session.past_commands().iter().rfind(|placed| is_forced_timeout(placed.command))?)
}

pub(super) fn refused_pre_vote(session: &Session, timeout: Placed) -> Option<Peculiarity> {
    let (node, end) = (timeout.command.place(), session.position().min(timeout.step + PRE_VOTE_EVENTS_MAX));
    let was_refused =
        session.milestones(timeout.step + 1..=end).iter().find_map(|reached| match reached.milestone {
            Milestone::Defeated { nodes, cause, .. } if nodes.contains(node) => Some(cause == DefeatCause::LeaderAlive),
            Milestone::PreVoteWon { node: winner, .. } | Milestone::Won { node: winner, .. } if winner == node => {
                Some(false)
            }
            _ => None,
        })?;
    was_refused.then_some(Peculiarity::RefusedPreVote(node))
}

pub(super) fn lost_quorum(session: &Session) -> Option<Peculiarity> {
    session.milestones_at(last_step_down(session)?.step).iter().find_map(|milestone| match *milestone {
        Milestone::SteppedDown { node, reason: StepDownReason::NoQuorum, .. } => Some(Peculiarity::LostQuorum(node)),
        _ => None,
    })
}

fn pre_vote_rounds(session: &Session) -> Option<Peculiarity> {
    let has_pre_vote = session.base().protocol.has_pre_vote()
        && session
            .past_marks()
            .iter()
            .any(|mark| matches!(mark.kind, MarkKind::Became { role: RoleKind::Prospective, .. }));
    has_pre_vote.then_some(Peculiarity::PreVoteRounds)
}

impl Peculiarity {
    /// The most telling one of two runs, with the index of the run that has it.
    pub fn between(runs: [&Session; 2]) -> Option<(usize, Self)> {
        let differ_in_pre_vote = runs[0].base().protocol.has_pre_vote() != runs[1].base().protocol.has_pre_vote();
        [lost_quorum, last_refused_pre_vote, pre_vote_rounds].into_iter().find_map(|find| match runs.map(find) {
            [Some(Self::PreVoteRounds), None] | [None, Some(Self::PreVoteRounds)] if !differ_in_pre_vote => None,
            [Some(peculiarity), None] => Some((0, peculiarity)),
            [None, Some(peculiarity)] => Some((1, peculiarity)),
            _ => None,
        })
    }
}
