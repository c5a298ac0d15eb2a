//! The headline during an election or a pre-vote: how many votes the candidates have, or that they cannot win.

use super::defeat::short_reason;
use super::moment::Moment;
use super::replication::joint_shortfall;
use super::statement::Statement;
use crate::cause::{Focus, Topic};
use crate::explain::{Campaign, ClusterState, Contenders, front_runners, seeks_votes};
use crate::milestone::Milestone;
use crate::outcome::candidate_status::{CandidateStatus, candidate_status, visible_defeat};
use crate::raft::{ReplicaId, ReplicaSet};
use crate::report::wording::language;
use crate::sim::{MarkKind, Sim};
use crate::text::Sentence;
use crate::tr;

fn tally_of_one(moment: &Moment<'_>, id: ReplicaId, is_real_vote: bool) -> Option<(Sentence, Option<Sentence>)> {
    let (tally, node) = (moment.sim.votes(id)?, language().who(id));
    let (votes, need) = (tally.granted.intersection(tally.voters.all()).len(), tally.voters.majority());
    let message_id = if is_real_vote { "headline-candidate" } else { "headline-pre-vote" };
    let reason = match joint_shortfall(tally.voters, tally.granted) {
        _ if tally.voters.is_majority(tally.granted) => None,
        Some(shortfall) => Some(tr!("because-joint-votes", shortfall = shortfall)),
        None if is_real_vote => Some(tr!("because-needs-votes", need = need)),
        None => Some(tr!("because-needs-pre-votes", need = need)),
    };
    Some((tr!(message_id, node = node, votes = votes).capital(), reason))
}

/// Says how many votes each candidate needs. `None` if their configurations differ or are joint, so that no single
/// number applies.
fn votes_needed(sim: &Sim, candidates: ReplicaSet) -> Option<Sentence> {
    let mut voter_sets = candidates.iter().filter_map(|id| sim.votes(id)).map(|tally| tally.voters);
    let voters = voter_sets.next().filter(|first| first.both().is_none() && voter_sets.all(|other| other == *first))?;
    Some(tr!("because-each-needs", need = voters.majority()))
}

fn tally(moment: &Moment<'_>, campaign: Campaign, candidates: ReplicaSet) -> Option<Statement> {
    let (first, is_real_vote) = (candidates.iter().next()?, !campaign.is_pre_vote);
    let (text, reason) = match candidates.len() {
        1 => tally_of_one(moment, first, is_real_vote)?,
        _ if is_real_vote => {
            (moment.phrases.about_nodes("headline-candidates", candidates), votes_needed(moment.sim, candidates))
        }
        _ => (moment.phrases.about_nodes("headline-pre-votes", candidates), None),
    };
    let lesson_id = (is_real_vote && candidates.len() > 1).then_some("two-ask-at-once");
    let focus = Focus { node: Some(first), ..Focus::on(Topic::Election) };
    Some(Statement::new(text, focus).because(reason).with_lesson(lesson_id))
}

/// Whether a leader has stepped down since it became clear that some candidates cannot win.
fn is_step_down_newer(moment: &Moment<'_>, losers: ReplicaSet) -> bool {
    let mut news = moment.news.iter().rev();
    let latest =
        news.find(|reached| matches!(reached.milestone, Milestone::SteppedDown { .. } | Milestone::TooFewVotes { .. }));
    let Some(step_down) = latest.filter(|reached| matches!(reached.milestone, Milestone::SteppedDown { .. })) else {
        return false;
    };
    let mut earlier = moment.session.clone();
    earlier.seek(step_down.position - 1);
    losers.iter().all(|id| {
        Campaign::of(earlier.sim(), id) == Campaign::of(moment.sim, id) && visible_defeat(&earlier, id).is_some()
    })
}

/// Counts the votes of the contenders that are still in the race. If none is, says that the latest ones cannot win.
fn describe(moment: &Moment<'_>, contenders: ReplicaSet) -> Option<Statement> {
    let (session, sim, phrases) = (moment.session, moment.sim, moment.phrases);
    let mut losers: Vec<_> = contenders.iter().filter_map(|id| Some((id, visible_defeat(session, id)?))).collect();
    let remaining = contenders.without(losers.iter().map(|&(id, _)| id).collect());
    if let Some((campaign, candidates)) = front_runners(sim, remaining) {
        return tally(moment, campaign, candidates);
    }
    let (campaign, nodes) = front_runners(sim, contenders)?;
    if is_step_down_newer(moment, nodes) {
        return None;
    }
    losers.retain(|&(id, _)| nodes.contains(id));
    let first = nodes.iter().next()?;
    let text = if campaign.is_pre_vote {
        phrases.about_nodes("headline-cannot-win-pre-vote", nodes)
    } else {
        tr!("headline-cannot-win", nodes = phrases.nodes(nodes), term = phrases.term(campaign.term)).capital()
    };
    let focus = Focus { node: Some(first), ..Focus::on(Topic::Defeat) };
    Some(
        Statement::new(text, focus)
            .because(short_reason(phrases, &Vec::from_iter(losers.into_iter().map(|(_, status)| status)))),
    )
}

/// The node that the user's last move has timed out in vain, unless another node has changed its role then or since.
/// The pre-votes of the others are then older news.
fn only_new_loser(moment: &Moment<'_>) -> Option<ReplicaId> {
    let (candidate, forced_us) = (moment.forced_candidate()?, moment.last_move()?.at_us);
    let mut new_marks = moment.session.past_marks().iter().rev().take_while(|mark| mark.at_us >= forced_us);
    let has_lost = || !seeks_votes(moment.sim, candidate) || visible_defeat(moment.session, candidate).is_some();
    (new_marks.all(|mark| mark.replica == candidate) && has_lost()).then_some(candidate)
}

fn is_open_election(moment: &Moment<'_>, id: ReplicaId) -> bool {
    Campaign::of(moment.sim, id).is_some_and(|campaign| !campaign.is_pre_vote)
        && candidate_status(moment.session, id) == CandidateStatus::CanWin
}

/// An election or a pre-vote, if there is no leader or the candidates can depose it.
pub(super) fn in_progress(moment: &Moment<'_>) -> Option<Statement> {
    match moment.state {
        // A candidate of an earlier term can still be in the race.
        ClusterState::SplitVote { candidates, .. }
            if let others = Contenders::of(moment.sim).campaigners.without(candidates)
                && others.iter().any(|id| is_open_election(moment, id)) =>
        {
            describe(moment, others)
        }
        ClusterState::SplitVote { candidates, epoch } => {
            let focus = Focus { node: candidates.iter().next(), ..Focus::on(Topic::Defeat) };
            let statement = Statement::new(moment.phrases.split_vote(epoch), focus);
            Some(statement.because(tr!("because-split-vote")).with_lesson(moment.state.lesson()))
        }
        ClusterState::PreVote { .. } if let Some(candidate) = only_new_loser(moment) => {
            describe(moment, ReplicaSet::only(candidate).iter().filter(|&id| seeks_votes(moment.sim, id)).collect())
        }
        ClusterState::Asks { .. } | ClusterState::Rivals { .. } | ClusterState::PreVote { .. } => {
            describe(moment, Contenders::of(moment.sim).campaigners)
        }
        _ => None,
    }
}

/// The nodes whose present campaigns have begun since the user's last move.
fn new_campaigners(moment: &Moment<'_>) -> ReplicaSet {
    let role_changes = moment.recent_marks().filter(|mark| matches!(mark.kind, MarkKind::Became { .. }));
    role_changes.map(|mark| mark.replica).filter(|&id| seeks_votes(moment.sim, id)).collect()
}

/// A campaign that has begun since the user's last move, although it does not disturb the leader.
pub(super) fn beside_leader(moment: &Moment<'_>) -> Option<Statement> {
    if moment.has_steady_writes() || !matches!(moment.state, ClusterState::Leads { .. }) {
        return None;
    }
    describe(moment, new_campaigners(moment))
}

/// The campaign that the user's last move has started beside one leader, even if that leader has open writes. The
/// campaigns that follow it count too.
pub(super) fn forced_beside_leader(moment: &Moment<'_>) -> Option<Statement> {
    let has_one_leader = moment.sim.leader().is_some() && !matches!(moment.state, ClusterState::Leaders(_));
    let candidate = moment.forced_candidate().filter(|&id| seeks_votes(moment.sim, id))?;
    if !has_one_leader || moment.has_steady_writes() {
        return None;
    }
    describe(moment, new_campaigners(moment).union(ReplicaSet::only(candidate)))
}
