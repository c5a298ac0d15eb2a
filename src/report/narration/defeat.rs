//! Says why a candidate cannot win or has not won, in a headline, on a card or in *Why?*. The parameter `role` is
//! `Candidate` for an election, and `Prospective` for a pre-vote.

use crate::explain::{Direction, Reason, reason};
use crate::outcome::candidate_status::{CandidateStatus, LostVotes, VoteObstacle, candidate_status};
use crate::outcome::lost_campaigns::{LossReason, Vacancy, VacantTerms, loss_reason};
use crate::raft::{ReplicaId, ReplicaSet, RoleKind};
use crate::report::wording::{self, language};
use crate::session::Session;
use crate::text::{Phrases, Sentence};
use crate::tr;

/// A headline leaves a longer list of voters to *Why?*.
const NAMED_VOTERS_MAX: u32 = 4;
/// One sentence of *Why?* has at most this many reasons for vacant terms: the first ones and the last.
const VACANCIES_MAX: usize = 3;

/// The clauses that say why some voters will not vote for a candidate. `is_sufficient` means that they alone defeat it.
fn obstacle_clauses(phrases: Phrases, lost_votes: LostVotes, is_sufficient: bool) -> Vec<Sentence> {
    let LostVotes { obstacle, voters, rivals } = lost_votes;
    let message_id = match obstacle {
        VoteObstacle::VotedForRival if voters == rivals => "election-voted-for-self",
        VoteObstacle::VotedForRival if rivals.len() == 1 && is_sufficient => {
            return vec![tr!("election-rival-ahead", rival = phrases.nodes(rivals))];
        }
        VoteObstacle::VotedForRival if rivals.len() == 1 => {
            let supporters = voters.without(rivals);
            let mut clauses = if supporters == voters {
                Vec::new()
            } else {
                obstacle_clauses(phrases, LostVotes { voters: rivals, ..lost_votes }, is_sufficient)
            };
            clauses.push(tr!("election-voted-for", nodes = phrases.nodes(supporters), rival = phrases.nodes(rivals)));
            return clauses;
        }
        VoteObstacle::VotedForRival => "election-voted-for-others",
        VoteObstacle::LogAhead => "election-logs-ahead",
        VoteObstacle::LaterTerm => "election-later-term",
        VoteObstacle::HasLeader => "election-has-leader",
        VoteObstacle::Rejected => "election-rejected",
        VoteObstacle::Down => "election-down",
        VoteObstacle::Unreachable => "election-unreachable",
        VoteObstacle::CannotAnswer => "election-cannot-answer",
        VoteObstacle::PausedWithoutLink => "election-paused-without-link",
        VoteObstacle::Silent => "election-silent",
        VoteObstacle::NotAskedAgain => "election-not-asked-again",
    };
    vec![tr!(message_id, nodes = phrases.nodes(voters), count = voters.len(), term_word = phrases.terminology().epoch)]
}

/// All the reasons for a defeat, as clauses.
fn reasons(phrases: Phrases, status: &CandidateStatus) -> Sentence {
    match status {
        CandidateStatus::TooFewVotes(reasons) | CandidateStatus::WhilePaused { reasons, .. } => {
            let is_sufficient = reasons.len() == 1 && matches!(status, CandidateStatus::TooFewVotes(_));
            let mut clauses = reasons.iter().flat_map(|&votes| obstacle_clauses(phrases, votes, is_sufficient));
            let last = clauses.next_back().unwrap_or_default();
            match clauses.reduce(|list, next| tr!("election-list", list = list, next = next)) {
                Some(list) => tr!("election-and", first = list, second = last),
                None => last,
            }
        }
        CandidateStatus::CutOff(Direction::Inbound) => tr!("election-votes-blocked"),
        CandidateStatus::CutOff(Direction::Outbound) => tr!(for phrases, "election-cut-off"),
        CandidateStatus::LogBehind => tr!("election-log-behind"),
        CandidateStatus::CanWin | CandidateStatus::Unknown => Sentence::default(),
    }
}

/// Says that a candidate cannot win, with all the reasons.
pub fn describe_defeat(session: &Session, role: RoleKind, id: ReplicaId, status: &CandidateStatus) -> Sentence {
    let (phrases, node) = (wording::phrases(session), language().who(id));
    let reasons = reasons(phrases, status);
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
    let CandidateStatus::TooFewVotes(reasons) = status else { return status.is_defeat() };
    match reasons[..] {
        [only] => only.obstacle == VoteObstacle::VotedForRival || only.voters.len() <= NAMED_VOTERS_MAX,
        // The comparison of the logs is the point of such a defeat.
        [ahead @ LostVotes { obstacle: VoteObstacle::LogAhead, .. }, others] => {
            ahead.voters.union(others.voters).len() <= NAMED_VOTERS_MAX
        }
        [first, second] => first.voters.len() == 1 && second.voters.len() == 1,
        _ => false,
    }
}

/// Whether a candidate could still win if it repeated its requests.
fn lacks_only_a_retry(status: &CandidateStatus) -> bool {
    matches!(status, CandidateStatus::TooFewVotes(reasons)
        if reasons.iter().any(|votes| votes.obstacle == VoteObstacle::NotAskedAgain))
}

/// The sentence below a headline that says that candidates cannot win. Only a single one gets detailed reasons.
pub(super) fn short_reason(phrases: Phrases, defeats: &[CandidateStatus]) -> Sentence {
    let are_all = |wanted: CandidateStatus| defeats.iter().all(|status| *status == wanted);
    let clause = match defeats {
        _ if defeats.iter().all(lacks_only_a_retry) => tr!("election-asks-once"),
        [status] if fits_one_line(status) => reasons(phrases, status),
        _ if are_all(CandidateStatus::LogBehind) => tr!("election-logs-behind"),
        _ if are_all(CandidateStatus::CutOff(Direction::Outbound)) => tr!(for phrases, "election-all-cut-off"),
        _ => tr!("election-too-few-left"),
    };
    tr!("headline-clause", clause = clause).capital()
}

/// Why these nodes have lost the campaigns that the event before `position` has ended.
pub(super) fn reason_for_loss(session: &Session, position: u64, nodes: ReplicaSet) -> Option<Sentence> {
    let mut defeats = Vec::new();
    for node in nodes.iter() {
        match loss_reason(session, node, position)? {
            LossReason::Defeated(status) => defeats.push(status),
            LossReason::TimedOut => return Some(tr!("because-timed-out")),
            LossReason::Crashed => return None,
        }
    }
    Some(short_reason(wording::phrases(session), &defeats))
}

fn vacancy_clause(phrases: Phrases, VacantTerms { first, last, reason }: &VacantTerms) -> Sentence {
    let terms = if first == last {
        phrases.term(*first)
    } else {
        tr!("cause-vacant-range", first = phrases.term(*first), last = phrases.term(*last))
    };
    let reason = match *reason {
        Vacancy::Undecided => return tr!("cause-vacant-undecided", terms),
        Vacancy::Unexplained => return tr!("cause-vacant-unexplained", terms),
        Vacancy::Lost(node, LossReason::Defeated(ref status)) => {
            return tr!("cause-vacant-defeat", node, terms, reasons = reasons(phrases, status));
        }
        Vacancy::Lost(node, LossReason::Crashed) => tr!("cause-vacant-crashed", node),
        Vacancy::Lost(node, LossReason::TimedOut) => tr!("cause-vacant-timed-out", node),
        Vacancy::NoCandidate => tr!("cause-vacant-no-candidate"),
        Vacancy::SplitVote => tr!("cause-vacant-split"),
        Vacancy::AllCutOff => tr!(for phrases, "cause-vacant-cut-off"),
        Vacancy::AllBehind => tr!("cause-vacant-log-behind"),
    };
    tr!("cause-vacant-because", terms, reason)
}

/// The clauses that say why some terms have no winner. `None` if there are no such terms.
pub(crate) fn describe_vacancies(phrases: Phrases, stretches: &[VacantTerms]) -> Option<Sentence> {
    let (last, earlier) = stretches.split_last()?;
    let clauses = earlier.iter().take(VACANCIES_MAX - 1).chain([last]).map(|terms| vacancy_clause(phrases, terms));
    clauses.reduce(|list, next| tr!("cause-vacant-list", list, next))
}

/// For the card of a node whose votes are still being counted: why it cannot win, if that is certain.
pub fn foregone_defeat(session: &Session, id: ReplicaId) -> Option<Sentence> {
    if !matches!(reason(session.sim(), id), Reason::Asks { .. } | Reason::AsksPreVotes { .. }) {
        return None;
    }
    let (role, status) = (session.sim().status(id)?.role, candidate_status(session, id));
    (status.is_defeat() || matches!(status, CandidateStatus::WhilePaused { .. }))
        .then(|| describe_defeat(session, role, id, &status))
}
