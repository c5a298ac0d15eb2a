//! The [narration](crate::app::stage::narration)'s headline during a contested election. It says which candidates can
//! still win, and why the others cannot. The parameter `role` is `Candidate` for an election, and `Prospective` for a
//! pre-vote.

use crate::app::common::view::wording::{self, language};
use crate::explain::delivers;
use crate::explain::pause::paused_nodes;
use crate::outcome::candidate_status::{CandidateStatus, VoteObstacle, candidate_status};
use crate::raft::{ReplicaId, ReplicaSet, RoleKind};
use crate::session::Session;
use crate::text::{Phrases, Sentence};
use crate::tr;

/// A headline leaves a longer list of voters to *Why?*.
const NAMED_VOTERS_MAX: u32 = 4;

/// The Fluent message with this id, about some nodes.
fn describe_nodes(phrases: Phrases<'_>, message_id: &str, nodes: ReplicaSet) -> Sentence {
    tr!(message_id, nodes = phrases.nodes(nodes), count = nodes.len()).capital()
}

/// The running nodes at which a candidate's requests arrive, itself included.
fn reached_nodes(session: &Session, candidate: ReplicaId) -> ReplicaSet {
    let sim = session.sim();
    sim.ids().filter(|&id| id == candidate || sim.replica(id).is_some() && delivers(sim, candidate, id)).collect()
}

/// Whether a candidate that is cut off can still send to a majority, so that only the way back is blocked.
fn reaches_majority(session: &Session, candidate: ReplicaId) -> bool {
    session.sim().votes(candidate).is_some_and(|tally| tally.voters.is_majority(reached_nodes(session, candidate)))
}

/// The clauses that say why these voters will not vote for a candidate. `is_sufficient` means that they alone
/// defeat it.
fn obstacle_clauses(
    session: &Session,
    candidate: ReplicaId,
    obstacle: VoteObstacle,
    voters: ReplicaSet,
    is_sufficient: bool,
) -> Vec<Sentence> {
    let phrases = wording::phrases(session);
    let vote_of = |voter| session.sim().status(voter)?.voted;
    let rivals: ReplicaSet = voters.iter().filter_map(vote_of).collect();
    let message_id = match obstacle {
        VoteObstacle::VotedForRival if voters.iter().all(|voter| vote_of(voter) == Some(voter)) => {
            "election-voted-for-self"
        }
        VoteObstacle::VotedForRival if rivals.len() == 1 && is_sufficient => {
            return vec![tr!("election-rival-ahead", rival = phrases.nodes(rivals))];
        }
        VoteObstacle::VotedForRival if rivals.len() == 1 => {
            let supporters = voters.without(rivals);
            let support = tr!("election-voted-for", nodes = phrases.nodes(supporters), rival = phrases.nodes(rivals));
            let mut clauses = if supporters == voters {
                Vec::new()
            } else {
                obstacle_clauses(session, candidate, obstacle, rivals, is_sufficient)
            };
            clauses.push(support);
            return clauses;
        }
        VoteObstacle::VotedForRival => "election-voted-for-others",
        VoteObstacle::LogAhead => "election-logs-ahead",
        VoteObstacle::LaterTerm => "election-later-term",
        VoteObstacle::HasLeader => "election-has-leader",
        VoteObstacle::Rejected => "election-rejected",
        VoteObstacle::Down => "election-down",
        VoteObstacle::Unreachable if voters.intersection(reached_nodes(session, candidate)).is_empty() => {
            "election-unreachable"
        }
        VoteObstacle::Unreachable => "election-cannot-answer",
        VoteObstacle::PausedWithoutLink => "election-paused-without-link",
        VoteObstacle::Silent => "election-silent",
    };
    vec![tr!(message_id, nodes = phrases.nodes(voters), count = voters.len(), term_word = phrases.terminology.epoch)]
}

/// Says that a candidate cannot win, with all the reasons.
pub fn describe_defeat(session: &Session, role: RoleKind, id: ReplicaId, status: &CandidateStatus) -> Sentence {
    let reasons = match status {
        CandidateStatus::TooFewVotes(reasons) | CandidateStatus::WhilePaused { reasons, .. } => {
            let is_sufficient = reasons.len() == 1 && matches!(status, CandidateStatus::TooFewVotes(_));
            let mut clauses = reasons
                .iter()
                .flat_map(|&(obstacle, voters)| obstacle_clauses(session, id, obstacle, voters, is_sufficient));
            let last = clauses.next_back().unwrap_or_default();
            match clauses.reduce(|list, next| tr!("election-list", list = list, next = next)) {
                Some(list) => tr!("election-and", first = list, second = last),
                None => last,
            }
        }
        CandidateStatus::CutOff if reaches_majority(session, id) => tr!("election-votes-blocked"),
        CandidateStatus::CutOff => tr!(for wording::phrases(session), "election-cut-off"),
        _ => tr!("election-log-behind"),
    };
    let (phrases, node) = (wording::phrases(session), language().who(id));
    let term = phrases.term(session.sim().status(id).map_or(0, |status| status.epoch));
    if let CandidateStatus::WhilePaused { paused, .. } = *status {
        let pause = phrases.pause(paused);
        return if reasons.is_empty() {
            tr!("election-paused", nodes = node, pause = pause).capital()
        } else {
            tr!("election-paused-and", node = node, term = term, pause = pause, reasons = reasons).capital()
        };
    }
    let message_id = if role == RoleKind::Candidate { "election-cannot-win" } else { "election-cannot-win-pre-vote" };
    tr!(message_id, node = node, term = term, reasons = reasons).capital()
}

/// Whether the reasons for a defeat are few enough to take in at a glance.
fn fits_headline(status: &CandidateStatus) -> bool {
    let CandidateStatus::TooFewVotes(reasons) = status else {
        return matches!(status, CandidateStatus::LogBehind | CandidateStatus::CutOff);
    };
    match reasons[..] {
        [(obstacle, voters)] => obstacle == VoteObstacle::VotedForRival || voters.len() <= NAMED_VOTERS_MAX,
        // The comparison of the logs is the point of such a defeat.
        [(VoteObstacle::LogAhead, ahead), (_, others)] => ahead.union(others).len() <= NAMED_VOTERS_MAX,
        [(_, first), (_, second)] => first.len() == 1 && second.len() == 1,
        _ => false,
    }
}

/// Says that these candidates cannot win. Only a single one gets detailed reasons, and only if they are short.
fn describe_defeats(session: &Session, role: RoleKind, losers: &[(ReplicaId, CandidateStatus)]) -> Sentence {
    if let [(id, status)] = losers
        && fits_headline(status)
    {
        return describe_defeat(session, role, *id, status);
    }
    let (while_paused, for_good): (Vec<_>, Vec<_>) =
        losers.iter().cloned().partition(|(_, status)| matches!(status, CandidateStatus::WhilePaused { .. }));
    if !while_paused.is_empty() && !for_good.is_empty() {
        return wording::phrases(session)
            .join([for_good, while_paused].map(|group| describe_defeats(session, role, &group)));
    }
    let (phrases, nodes) = (wording::phrases(session), losers.iter().map(|&(id, _)| id).collect());
    let pauses = losers.iter().filter_map(|(_, status)| match status {
        CandidateStatus::WhilePaused { paused, .. } => Some(*paused),
        _ => None,
    });
    if let Some(paused) = pauses.reduce(ReplicaSet::union) {
        return tr!("election-paused", nodes = phrases.nodes(nodes), pause = phrases.pause(paused)).capital();
    }
    if losers.iter().all(|(id, status)| *status == CandidateStatus::CutOff && !reaches_majority(session, *id)) {
        return tr!(for phrases, "election-all-cut-off", nodes = phrases.nodes(nodes)).capital();
    }
    let are_behind = losers.iter().all(|(_, status)| *status == CandidateStatus::LogBehind);
    let message_id = if are_behind { "election-logs-behind" } else { "election-too-few-left" };
    describe_nodes(phrases, message_id, nodes)
}

/// Says how many votes each candidate needs. `None` if their configurations differ or are joint, so that no single
/// number applies.
fn describe_votes_needed(session: &Session, candidates: ReplicaSet) -> Option<Sentence> {
    let mut voter_sets = candidates.iter().filter_map(|id| session.sim().votes(id)).map(|tally| tally.voters);
    let voters = voter_sets.next().filter(|first| first.both().is_none() && voter_sets.all(|other| other == *first))?;
    Some(tr!("election-each-needs", need = voters.majority()))
}

/// Names the candidates that have not lost. It says that they can win only if that is known of all of them.
fn describe_prospects(phrases: Phrases<'_>, role: RoleKind, nodes: ReplicaSet, can_all_win: bool) -> Sentence {
    match role {
        _ if nodes.is_empty() => Sentence::default(),
        RoleKind::Candidate if can_all_win => describe_nodes(phrases, "election-can-win", nodes),
        RoleKind::Candidate => describe_nodes(phrases, "election-requests-votes", nodes),
        _ => describe_nodes(phrases, "election-requests-pre-votes", nodes),
    }
}

/// Says which of the nodes in `role` can still win, and which cannot. `None` if the usual headline with the count of
/// votes is enough, because nobody has lost and there is no known contest.
pub(super) fn election_headline(session: &Session, role: RoleKind) -> Option<Sentence> {
    let (sim, phrases) = (session.sim(), wording::phrases(session));
    let contenders =
        sim.ids().filter(|&id| sim.replica(id).is_some() && sim.status(id).is_some_and(|status| status.role == role));
    let (undefeated_candidates, losers): (Vec<_>, Vec<_>) = contenders
        .map(|id| (id, candidate_status(session, id)))
        .partition(|(_, status)| matches!(status, CandidateStatus::CanWin | CandidateStatus::Unknown));
    let can_all_win = undefeated_candidates.iter().all(|(_, status)| *status == CandidateStatus::CanWin);
    let remaining_candidates: ReplicaSet = undefeated_candidates.iter().map(|&(id, _)| id).collect();
    // The second sentence is about the losers, or if there are none, about the votes that the rivals need.
    let details = match losers.as_slice() {
        [] if remaining_candidates.len() < 2 || !can_all_win => return None,
        [] => describe_votes_needed(session, remaining_candidates).unwrap_or_default(),
        losers => describe_defeats(session, role, losers),
    };
    let paused_candidates = remaining_candidates.intersection(paused_nodes(sim));
    Some(phrases.join([
        describe_prospects(phrases, role, remaining_candidates.without(paused_candidates), can_all_win),
        phrases.about_pause("pause-remark", paused_candidates),
        details,
    ]))
}
