//! The headlines about who leads: a win, a lost election, a leader that has stepped down, and the present state.

use super::defeat::reason_for_loss;
use super::moment::Moment;
use super::obstacles::lack_of_majority;
use super::statement::Statement;
use crate::cause::{Focus, Topic};
use crate::explain::{Campaign, ClusterState, Direction, is_running, reach, seeks_votes, unheard_term};
use crate::milestone::{DefeatCause, Milestone, Reached, StepDownReason};
use crate::raft::{ReplicaId, ReplicaSet, RoleKind, Voters};
use crate::report::wording::{self, language};
use crate::requests::{committers, reaches_majority};
use crate::session::Session;
use crate::sim::{MarkKind, Sim};
use crate::text::{Phrases, Sentence};
use crate::tr;

/// The nodes that have won an election so far, the latest first.
pub(crate) fn winners(session: &Session) -> impl Iterator<Item = ReplicaId> {
    let marks = session.past_marks().iter().rev();
    marks.filter(|mark| matches!(mark.kind, MarkKind::Became { role: RoleKind::Leader, .. })).map(|mark| mark.replica)
}

/// Whether a running leader can exchange messages with a majority.
pub(super) fn has_working_leader(sim: &Sim) -> bool {
    sim.leader().is_some_and(|(leader, _)| is_running(sim, leader) && reaches_majority(sim, leader))
}

/// Says what the winner of a term has done to its predecessor, or else who has elected it.
fn win_reason(moment: &Moment<'_>, winner: ReplicaId, term: u32, voters: Voters) -> Option<Sentence> {
    let succession = moment.news.iter().rev().find_map(|reached| match reached.milestone {
        Milestone::SteppedDown { node, .. } if node == winner => None,
        Milestone::SteppedDown { node, term: old_term, reason: StepDownReason::Transfer { to } }
            if to == winner && old_term + 1 == term =>
        {
            Some(tr!("because-transferred", node = language().who(node)).capital())
        }
        Milestone::SteppedDown { node, reason: StepDownReason::LaterTerm { term: later_term, .. }, .. }
            if later_term == term =>
        {
            Some(tr!("because-deposed", node = language().who(node), term_word = moment.phrases.terminology().epoch))
        }
        _ => None,
    });
    // A changed rule can elect a node that no majority has voted for.
    if succession.is_some() || !moment.sim.settings().protocol.changes().is_empty() {
        return succession;
    }
    Some(match voters.both() {
        Some(_) => tr!("because-elected-jointly"),
        None if voters.all() == ReplicaSet::only(winner) => tr!("because-elected-alone"),
        None => tr!("because-elected", term = moment.phrases.term(term)),
    })
}

/// Says that the winner of the last election is the leader.
pub(super) fn announcement(session: &Session, winner: ReplicaId) -> Sentence {
    let is_first = winners(session).nth(1).is_none_or(|predecessor| predecessor == winner);
    tr!(if is_first { "headline-elected" } else { "headline-new-leader" }, node = language().who(winner)).capital()
}

/// Says that a leader is about to be deposed by a term that has already begun.
fn impending_step_down(moment: &Moment<'_>, leader: ReplicaId) -> Option<Sentence> {
    let term = unheard_term(moment.sim, leader).filter(|_| moment.has_standard_rules())?;
    Some(tr!("because-unheard-term", term = moment.phrases.term(term)))
}

/// `None` if the winner no longer leads.
fn win(moment: &Moment<'_>, reached: &Reached) -> Option<Statement> {
    let Milestone::Won { node, term, voters } = reached.milestone else { return None };
    if moment.sim.leader() != Some((node, term)) {
        return None;
    }
    if matches!(moment.state, ClusterState::Leaders(_)) {
        return Some(present(moment));
    }
    let text = announcement(moment.session, node);
    let reason = impending_step_down(moment, node).or_else(|| win_reason(moment, node, term, voters));
    Some(Statement::new(text, Focus::on(Topic::Leader)).because(reason))
}

fn step_down(phrases: Phrases, node: ReplicaId, reason: StepDownReason) -> Statement {
    let is_kraft = phrases.terminology().pulls;
    let is_deposed = matches!(reason, StepDownReason::LaterTerm { .. });
    let message_id = if is_kraft && !is_deposed { "headline-resigned" } else { "headline-stepped-down" };
    let reason = match reason {
        StepDownReason::LaterTerm { term, from: Some(sender) } => {
            Some(tr!("because-term-from", term = phrases.term(term), node = language().who(sender)))
        }
        StepDownReason::LaterTerm { term, from: None } => Some(tr!("because-term", term = phrases.term(term))),
        StepDownReason::Transfer { to } => Some(tr!("because-transferring", node = language().who(to))),
        StepDownReason::NoQuorum if is_kraft => Some(tr!("because-too-few-fetches")),
        StepDownReason::NoQuorum => Some(tr!(for phrases, "because-no-quorum")),
        StepDownReason::Removed { .. } => Some(tr!("because-removed")),
        StepDownReason::Shutdown => Some(tr!("because-shutdown")),
        StepDownReason::AskedToResign | StepDownReason::Unknown => None,
    };
    Statement::new(tr!(message_id, node = language().who(node)).capital(), Focus::on(Topic::StepDown)).because(reason)
}

/// The headline for a defeat in the event that leads to `position`.
pub fn defeat(
    session: &Session,
    position: u64,
    nodes: ReplicaSet,
    campaign: Campaign,
    cause: DefeatCause,
) -> Statement {
    let phrases = wording::phrases(session);
    let message_id = if campaign.is_pre_vote { "headline-lost-pre-vote" } else { "headline-lost-election" };
    let text = tr!(message_id, node = phrases.nodes(nodes), term = phrases.term(campaign.term)).capital();
    let reason = match cause {
        DefeatCause::Timeout | DefeatCause::Message => reason_for_loss(session, position, nodes),
        DefeatCause::LeaderAlive if has_working_leader(session.sim()) => Some(tr!("because-leader-alive")),
        DefeatCause::LeaderAlive => Some(tr!("because-leader-not-missed")),
    };
    Statement::new(text, Focus { node: nodes.iter().next(), ..Focus::on(Topic::Defeat) }).because(reason)
}

const fn is_win(milestone: &Milestone) -> bool {
    matches!(milestone, Milestone::Won { .. })
}

/// The headline for a lost election, or for a lost pre-vote of some nodes.
fn lost_campaign(moment: &Moment<'_>, reached: &Reached, pre_candidates: ReplicaSet) -> Option<Statement> {
    let Milestone::Defeated { nodes, campaign, cause, .. } = reached.milestone else { return None };
    let has_begun_again = cause == DefeatCause::Timeout && nodes.iter().any(|id| seeks_votes(moment.sim, id));
    let is_wanted = !campaign.is_pre_vote || !nodes.intersection(pre_candidates).is_empty();
    (is_wanted && !has_begun_again).then(|| defeat(moment.session, reached.position, nodes, campaign, cause))
}

/// The win of the present leader, or else the latest step-down or lost election since the last win. A lost pre-vote
/// changes nothing, so it comes last, and counts here only if the user has forced it.
pub(super) fn latest_change(moment: &Moment<'_>) -> Option<Statement> {
    let setback = |reached: &Reached| match reached.milestone {
        Milestone::SteppedDown { node, reason, .. } => Some(step_down(moment.phrases, node, reason)),
        _ => lost_campaign(moment, reached, ReplicaSet::default()),
    };
    let forced_candidate = moment.forced_candidate().into_iter().collect();
    moment
        .latest_until(is_win, |reached| win(moment, reached))
        .or_else(|| moment.latest_until(is_win, setback))
        .or_else(|| moment.latest_until(is_win, |reached| lost_campaign(moment, reached, forced_candidate)))
}

/// A lost pre-vote that a node has started by its own timer.
pub(super) fn lost_pre_vote(moment: &Moment<'_>) -> Option<Statement> {
    moment.latest_until(is_win, |reached| lost_campaign(moment, reached, moment.sim.ids().collect()))
}

fn sole_leader(moment: &Moment<'_>, leader: ReplicaId, term: u32) -> Statement {
    let (sim, phrases, focus) = (moment.sim, moment.phrases, Focus::on(Topic::Leader));
    let node = language().who(leader);
    if sim.is_paused(leader) {
        return Statement::new(tr!("headline-leader-paused", node = node).capital(), focus);
    }
    if !reaches_majority(sim, leader) {
        let lack = lack_of_majority(moment.session, Direction::to_majority(sim, leader, committers(sim, leader)));
        return Statement::new(tr!("headline-leader-cut-off", node = node, lack = lack).capital(), focus);
    }
    let absent_voters = sim.voters().all().without(reach(sim, leader, sim.voters()));
    let has_reason = !absent_voters.is_empty() && moment.has_standard_rules();
    let reason = impending_step_down(moment, leader)
        .or_else(|| has_reason.then(|| phrases.about_nodes("because-outlasted", absent_voters)));
    Statement::new(tr!("headline-leads", leader = node, term = phrases.term(term)).capital(), focus).because(reason)
}

/// `leaders` has the leader of the latest term first.
fn several_leaders(phrases: Phrases, leaders: &[(ReplicaId, u32)]) -> Statement {
    let text = phrases.about_nodes("headline-several-leaders", leaders.iter().map(|&(id, _)| id).collect());
    let (newest, term) = leaders[0];
    let outdated: ReplicaSet = leaders.iter().filter(|&&(_, own_term)| own_term < term).map(|&(id, _)| id).collect();
    let reason = tr!(
        "because-earlier-leaders",
        leader = language().who(newest),
        term = phrases.term(term),
        nodes = phrases.nodes(outdated),
        count = outdated.len(),
        term_word = phrases.terminology().epoch
    );
    Statement::new(text, Focus::on(Topic::Leader)).because((!outdated.is_empty()).then(|| reason.capital()))
}

/// Who leads now.
pub(super) fn present(moment: &Moment<'_>) -> Statement {
    if let ClusterState::Leaders(leaders) = &moment.state {
        return several_leaders(moment.phrases, leaders).with_lesson(moment.state.lesson());
    }
    if let Some((leader, term)) = moment.sim.leader() {
        return sole_leader(moment, leader, term);
    }
    let absent_predecessor = winners(moment.session).next().filter(|&id| moment.sim.replica(id).is_none());
    Statement::new(tr!("headline-no-leader"), Focus::on(Topic::Election))
        .because(absent_predecessor.map(|id| tr!("because-predecessor-down", node = language().who(id)).capital()))
}
