//! The sentences that open a headline when a leader has stepped down or been replaced, or a candidate has lost.

use crate::app::common::view::wording::{self, language};
use crate::explain::{is_running, reach};
use crate::milestone::{Campaign, DefeatCause, Milestone, Reached, StepDownReason};
use crate::raft::{Replica, ReplicaId, ReplicaSet, RoleKind};
use crate::session::Session;
use crate::sim::{Action, Command, Mark, MarkKind};
use crate::text::Sentence;
use crate::tr;

fn describe_step_down(session: &Session, node: ReplicaId, reason: StepDownReason) -> Sentence {
    let phrases = wording::phrases(session);
    let is_alone = session.sim().voters().all() == ReplicaSet::only(node);
    let (is_kraft, node) = (phrases.terminology.pulls, language().who(node));
    match reason {
        StepDownReason::LaterTerm { term, from: Some(sender) } => {
            tr!("headline-deposed-by", node = node, term = phrases.term(term), other = language().who(sender))
        }
        StepDownReason::LaterTerm { term, from: None } => {
            tr!("headline-deposed", node = node, term = phrases.term(term))
        }
        StepDownReason::Transfer { to } => tr!("headline-transferred", node = node, other = language().who(to)),
        StepDownReason::NoQuorum if is_kraft => tr!("headline-resigned-without-quorum", node = node),
        StepDownReason::NoQuorum => tr!(for phrases, "headline-without-quorum", node = node),
        StepDownReason::Removed { voters } => {
            let message_id = if is_kraft { "headline-resigned-removed" } else { "headline-removed" };
            tr!(message_id, node = node, need = voters.majority(), count = voters.all().len())
        }
        StepDownReason::AskedToResign | StepDownReason::Shutdown if is_alone => {
            tr!("headline-stepped-down", node = node)
        }
        StepDownReason::AskedToResign => tr!("headline-resigned", node = node),
        StepDownReason::Shutdown => tr!("headline-resigned-for-shutdown", node = node),
        StepDownReason::Unknown => tr!("headline-stepped-down", node = node),
    }
    .capital()
}

/// The last leader that has stepped down among some milestones. It is left out once the election that deposed it is
/// won, because that is how any leader is replaced, and also if it leads again.
pub(super) fn step_down(session: &Session, milestones: &[Reached]) -> Option<Sentence> {
    let mut won_terms = Vec::new();
    for reached in milestones.iter().rev() {
        match reached.milestone {
            Milestone::Won { term, .. } => won_terms.push(term),
            Milestone::SteppedDown { reason: StepDownReason::LaterTerm { term, .. }, .. }
                if won_terms.contains(&term) =>
            {
                return None;
            }
            Milestone::SteppedDown { node, .. } if session.leader().is_some_and(|(leader, _)| leader == node) => {
                return None;
            }
            Milestone::SteppedDown { node, reason, .. } => return Some(describe_step_down(session, node, reason)),
            _ => {}
        }
    }
    None
}

fn wins_before(session: &Session, position: u64) -> impl DoubleEndedIterator<Item = &Mark> {
    let earlier_marks = &session.marks()[..session.marks().partition_point(|mark| mark.step < position)];
    earlier_marks.iter().filter(|mark| matches!(mark.what, MarkKind::Became { role: RoleKind::Leader, .. }))
}

/// Says that the node that was elected last before a position is down.
pub(super) fn absent_predecessor(session: &Session, position: u64) -> Option<Sentence> {
    let node = wins_before(session, position).next_back()?.replica;
    let is_down = session.sim().replica(node).is_none();
    is_down.then(|| tr!("headline-predecessor-down", node = language().who(node)).capital())
}

/// Says that the predecessor of the leader now follows it, if the user's last move has restarted that node.
pub(super) fn returned_predecessor(session: &Session, last_move: Action) -> Option<Sentence> {
    let Command::Restart { replica: node, .. } = last_move.as_command()? else { return None };
    let (leader, term) = session.leader()?;
    let status = session.sim().replica(node)?.status();
    let is_predecessor = wins_before(session, session.position() + 1).nth_back(1)?.replica == node;
    (is_predecessor && status.role == RoleKind::Follower && status.leader == Some(leader) && status.epoch == term)
        .then(|| tr!("headline-predecessor-back", node = language().who(node)).capital())
}

pub(super) fn describe_defeat(session: &Session, nodes: ReplicaSet, campaign: Campaign) -> Sentence {
    let phrases = wording::phrases(session);
    let message_id = if campaign.is_pre_vote { "answer-lost-pre-vote" } else { "answer-lost" };
    tr!(message_id, node = phrases.nodes(nodes), term = phrases.term(campaign.term)).capital()
}

/// Says that nodes that have sought votes are cut off from the leader and from a majority, if there are such nodes.
fn cut_off_campaigns(session: &Session, milestones: &[Reached]) -> Option<Sentence> {
    let (sim, phrases, (leader, term)) = (session.sim(), wording::phrases(session), session.leader()?);
    let is_cut_off = |id| {
        let linked_voters = reach(sim, id, sim.voters());
        sim.is_voter(id)
            && is_running(sim, id)
            && !linked_voters.contains(leader)
            && !sim.voters().is_majority(linked_voters)
    };
    let losers = milestones.iter().flat_map(|reached| match reached.milestone {
        Milestone::Defeated { nodes, .. } | Milestone::TooFewVotes { nodes, .. } => nodes.iter(),
        _ => ReplicaSet::default().iter(),
    });
    let nodes: ReplicaSet = losers.filter(|&id| is_cut_off(id)).collect();
    if nodes.is_empty() || !sim.settings().protocol.changes().is_empty() {
        return None;
    }
    let keep_term = sim.settings().protocol.has_pre_vote()
        && nodes
            .iter()
            .all(|id| sim.status(id).is_some_and(|status| status.epoch == term && status.role != RoleKind::Candidate));
    let message_id = if keep_term { "headline-cut-off-pre-vote" } else { "headline-cut-off-election" };
    Some(tr!(message_id, nodes = phrases.nodes(nodes), count = nodes.len(), term = phrases.term(term)).capital())
}

/// The lost elections among some milestones, which the leader has outlasted. `None` if they also have a win.
pub(super) fn defeat(session: &Session, milestones: &[Reached]) -> Option<Sentence> {
    if milestones.iter().any(|reached| matches!(reached.milestone, Milestone::Won { .. })) {
        return None;
    }
    cut_off_campaigns(session, milestones).or_else(|| {
        milestones.iter().rev().find_map(|reached| match reached.milestone {
            Milestone::Defeated { nodes, cause: DefeatCause::LeaderAlive, .. } => {
                Some(wording::phrases(session).about_nodes("headline-pre-vote-refused", nodes))
            }
            Milestone::Defeated { nodes, campaign, .. } => Some(describe_defeat(session, nodes, campaign)),
            _ => None,
        })
    })
}
