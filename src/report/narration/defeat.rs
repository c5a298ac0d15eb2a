//! Says why a candidate cannot win, in a headline or in *Why?*. The parameter `role` is `Candidate` for an election, and
//! `Prospective` for a pre-vote.

use crate::explain::{Direction, Reason, reason};
use crate::outcome::candidate_status::{CandidateStatus, VoteObstacle, candidate_status, wins_by_delivery};
use crate::raft::{ReplicaId, ReplicaSet, RoleKind};
use crate::report::wording::{self, language};
use crate::session::Session;
use crate::text::Sentence;
use crate::tr;

/// A headline leaves a longer list of voters to *Why?*.
const NAMED_VOTERS_MAX: u32 = 4;

/// Whether a candidate that is cut off can still send to a majority, so that only the way back is blocked.
fn lacks_only_responses(session: &Session, candidate: ReplicaId) -> bool {
    let sim = session.sim();
    sim.votes(candidate).is_some_and(|tally| Direction::to_majority(sim, candidate, tally.voters) == Direction::Inbound)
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
        VoteObstacle::Unreachable => match Direction::to_any(session.sim(), candidate, voters) {
            Direction::Outbound => "election-unreachable",
            Direction::Inbound => "election-cannot-answer",
        },
        VoteObstacle::PausedWithoutLink => "election-paused-without-link",
        VoteObstacle::Silent => "election-silent",
    };
    vec![tr!(message_id, nodes = phrases.nodes(voters), count = voters.len(), term_word = phrases.terminology().epoch)]
}

/// All the reasons for a defeat, as clauses.
fn reasons(session: &Session, id: ReplicaId, status: &CandidateStatus) -> Sentence {
    match status {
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
        CandidateStatus::CutOff if lacks_only_responses(session, id) => tr!("election-votes-blocked"),
        CandidateStatus::CutOff => tr!(for wording::phrases(session), "election-cut-off"),
        _ => tr!("election-log-behind"),
    }
}

/// Says that a candidate cannot win, with all the reasons.
pub fn describe_defeat(session: &Session, role: RoleKind, id: ReplicaId, status: &CandidateStatus) -> Sentence {
    let (phrases, node) = (wording::phrases(session), language().who(id));
    let reasons = reasons(session, id, status);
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
fn fits_one_line(status: &CandidateStatus) -> bool {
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

/// The sentence below a headline that says that these candidates cannot win. Only a single one gets detailed reasons.
pub(super) fn short_reason(session: &Session, losers: &[(ReplicaId, CandidateStatus)]) -> Sentence {
    let are_all = |wanted: CandidateStatus| losers.iter().all(|(_, status)| *status == wanted);
    let clause = match losers {
        [(id, status)] if fits_one_line(status) => reasons(session, *id, status),
        _ if are_all(CandidateStatus::LogBehind) => tr!("election-logs-behind"),
        _ if are_all(CandidateStatus::CutOff) && !losers.iter().any(|&(id, _)| lacks_only_responses(session, id)) => {
            tr!(for wording::phrases(session), "election-all-cut-off")
        }
        _ => tr!("election-too-few-left"),
    };
    tr!("headline-clause", clause = clause).capital()
}

/// Why these candidates had not won when they timed out, in the event that leads to `position`. The timer is to blame
/// only if the votes were on their way.
pub(super) fn reason_for_timeout(session: &Session, position: u64, nodes: ReplicaSet) -> Option<Sentence> {
    let mut before = session.clone();
    before.seek(position.checked_sub(1)?);
    if nodes.iter().any(|id| wins_by_delivery(&before, id)) {
        return Some(tr!("because-timed-out"));
    }
    let losers: Option<Vec<_>> = nodes.iter().map(|id| Some((id, proven_defeat(&before, id)?))).collect();
    Some(short_reason(&before, &losers?))
}

/// Why a candidate cannot win, whatever the user resumes.
pub(super) fn proven_defeat(session: &Session, id: ReplicaId) -> Option<CandidateStatus> {
    match candidate_status(session, id) {
        CandidateStatus::CanWin | CandidateStatus::Unknown | CandidateStatus::WhilePaused { .. } => None,
        defeat => Some(defeat),
    }
}

/// For the card of a node whose votes are still being counted: why it cannot win, if that is certain.
pub fn foregone_defeat(session: &Session, id: ReplicaId) -> Option<Sentence> {
    if !matches!(reason(session.sim(), id), Reason::Asks { .. } | Reason::AsksPreVotes { .. }) {
        return None;
    }
    Some(describe_defeat(session, session.sim().status(id)?.role, id, &proven_defeat(session, id)?))
}
