//! The headline during an election or a pre-vote: how many votes the candidates have, or that they cannot win.

use super::defeat::{proven_defeat, short_reason};
use super::moment::Moment;
use super::replication::joint_shortfall;
use super::statement::Statement;
use crate::cause::{Focus, Topic};
use crate::explain::ClusterState;
use crate::milestone::Milestone;
use crate::outcome::candidate_status::CandidateStatus;
use crate::raft::{Replica, ReplicaId, ReplicaSet, RoleKind, Traffic, Verdict};
use crate::report::wording::language;
use crate::session::Session;
use crate::sim::{MarkKind, Sim};
use crate::text::Sentence;
use crate::tr;

/// The term of a running node that seeks votes, and whether they are real votes. The greater pair takes precedence.
fn phase(sim: &Sim, id: ReplicaId) -> Option<(u32, bool)> {
    let status = sim.replica(id).map(Replica::status)?;
    let is_candidate = status.role == RoleKind::Candidate;
    (is_candidate || status.role == RoleKind::Prospective).then_some((status.epoch, is_candidate))
}

pub(super) fn seeks_votes(sim: &Sim, id: ReplicaId) -> bool {
    phase(sim, id).is_some()
}

/// Whether a majority has voted for the candidate, or has yet to answer its request. A viewer then cannot know the
/// result, even if the logs already determine it.
fn looks_open(sim: &Sim, candidate: ReplicaId) -> bool {
    let Some(((term, is_real_vote), tally)) = phase(sim, candidate).zip(sim.votes(candidate)) else { return false };
    let is_in_flight = |from, to, verdict| {
        sim.flights().any(|(key, flight)| {
            let summary = flight.message.summary();
            (key.from, key.to, summary.traffic(), summary.verdict) == (from, to, Traffic::Votes, verdict)
        })
    };
    let may_vote = |&voter: &ReplicaId| {
        let vote =
            sim.status(voter).filter(|status| is_real_vote && status.epoch == term).and_then(|status| status.voted);
        vote.is_none_or(|voted| voted == candidate)
            && (is_in_flight(candidate, voter, Verdict::Request)
                || is_in_flight(voter, candidate, Verdict::Granted)
                || [candidate, voter].into_iter().any(|node| sim.has_unfinished_work(node)))
    };
    tally.voters.is_majority(tally.granted.union(sim.ids().filter(may_vote).collect()))
}

/// Why a candidate cannot win, once the votes cast or the lost requests show that it cannot.
fn visible_defeat(session: &Session, id: ReplicaId) -> Option<CandidateStatus> {
    if looks_open(session.sim(), id) { None } else { proven_defeat(session, id) }
}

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

/// The nodes in the latest phase among some that seek votes.
fn front_runners(sim: &Sim, nodes: ReplicaSet) -> ReplicaSet {
    let latest_phase = nodes.iter().filter_map(|id| phase(sim, id)).max();
    nodes.iter().filter(|&id| phase(sim, id) == latest_phase).collect()
}

fn tally(moment: &Moment<'_>, candidates: ReplicaSet) -> Option<Statement> {
    let first = candidates.iter().next()?;
    let (_, is_real_vote) = phase(moment.sim, first)?;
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
    losers.iter().all(|id| phase(earlier.sim(), id) == phase(moment.sim, id) && visible_defeat(&earlier, id).is_some())
}

/// Counts the votes of the contenders that are still in the race. If none is, says that the latest ones cannot win.
fn describe(moment: &Moment<'_>, contenders: ReplicaSet) -> Option<Statement> {
    let (session, sim, phrases) = (moment.session, moment.sim, moment.phrases);
    let mut losers: Vec<_> = contenders.iter().filter_map(|id| Some((id, visible_defeat(session, id)?))).collect();
    let remaining = contenders.without(losers.iter().map(|&(id, _)| id).collect());
    if !remaining.is_empty() {
        return tally(moment, front_runners(sim, remaining));
    }
    let nodes = front_runners(sim, contenders);
    if is_step_down_newer(moment, nodes) {
        return None;
    }
    losers.retain(|&(id, _)| nodes.contains(id));
    let first = nodes.iter().next()?;
    let text = match phase(sim, first)? {
        (term, true) => tr!("headline-cannot-win", nodes = phrases.nodes(nodes), term = phrases.term(term)).capital(),
        (_, false) => phrases.about_nodes("headline-cannot-win-pre-vote", nodes),
    };
    let focus = Focus { node: Some(first), ..Focus::on(Topic::Defeat) };
    Some(Statement::new(text, focus).because(short_reason(session, &losers)))
}

/// The node that the user's last move has timed out in vain, unless another node has changed its role then or since.
/// The pre-votes of the others are then older news.
fn only_new_loser(moment: &Moment<'_>) -> Option<ReplicaId> {
    let (candidate, forced_us) = (moment.forced_candidate()?, moment.last_move()?.at_us);
    let mut new_marks = moment.session.past_marks().iter().rev().take_while(|mark| mark.at_us >= forced_us);
    let has_lost = || !seeks_votes(moment.sim, candidate) || visible_defeat(moment.session, candidate).is_some();
    (new_marks.all(|mark| mark.replica == candidate) && has_lost()).then_some(candidate)
}

/// An election or a pre-vote, if there is no leader or the candidates can depose it.
pub(super) fn in_progress(moment: &Moment<'_>) -> Option<Statement> {
    match moment.state {
        ClusterState::SplitVote { candidates, epoch } => {
            let focus = Focus { node: candidates.iter().next(), ..Focus::on(Topic::Defeat) };
            let statement = Statement::new(moment.phrases.split_vote(epoch), focus);
            Some(statement.because(tr!("because-split-vote")).with_lesson(moment.state.lesson()))
        }
        ClusterState::PreVote { .. } if let Some(candidate) = only_new_loser(moment) => {
            describe(moment, ReplicaSet::only(candidate).iter().filter(|&id| seeks_votes(moment.sim, id)).collect())
        }
        ClusterState::Asks { .. } | ClusterState::Rivals { .. } | ClusterState::PreVote { .. } => {
            describe(moment, moment.sim.ids().filter(|&id| seeks_votes(moment.sim, id)).collect())
        }
        _ => None,
    }
}

/// A campaign that has begun since the user's last move, although it does not disturb the leader.
pub(super) fn beside_leader(moment: &Moment<'_>) -> Option<Statement> {
    if moment.has_steady_writes() || !matches!(moment.state, ClusterState::Leads { .. }) {
        return None;
    }
    let role_changes = moment.recent_marks().filter(|mark| matches!(mark.kind, MarkKind::Became { .. }));
    describe(moment, role_changes.map(|mark| mark.replica).filter(|&id| seeks_votes(moment.sim, id)).collect())
}

/// The campaign that the user's last move has started beside one leader, even if that leader has open writes.
pub(super) fn forced_beside_leader(moment: &Moment<'_>) -> Option<Statement> {
    let has_one_leader = moment.sim.leader().is_some() && !matches!(moment.state, ClusterState::Leaders(_));
    let candidate = moment.forced_candidate().filter(|&id| seeks_votes(moment.sim, id))?;
    if has_one_leader && !moment.has_steady_writes() { describe(moment, ReplicaSet::only(candidate)) } else { None }
}
