//! The outcomes of an election as cards.

use super::{Forecast, elections};
use crate::app::common::view::wording::{self, language};
use crate::explain::Because;
use crate::outcome::{Obstacle, Outcome, Outcomes, Shares};
use crate::raft::{ReplicaId, ReplicaSet};
use crate::session::{Demonstration, Session};
use crate::text::{Phrases, Sentence};
use crate::{label, tr};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Card {
    pub title: String,
    pub reason: String,
    /// `None` for the nodes that cannot win.
    pub outcome: Option<Outcome>,
    /// An election that one of those nodes loses.
    pub attempt: Option<Demonstration>,
    /// The runs with this outcome, and all runs.
    pub share: Option<(u32, u32)>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cards {
    pub title: String,
    pub cards: Vec<Card>,
    /// Whether the list is complete, and where the shares come from.
    pub note: String,
}

fn obstacle(say: Phrases<'_>, obstacle: Obstacle) -> Sentence {
    match obstacle {
        Obstacle::Down => tr!("outcome-down"),
        Obstacle::Paused => tr!("outcome-paused"),
        Obstacle::NotAVoter => tr!("outcome-not-a-voter"),
        Obstacle::Voted { candidate } => tr!("outcome-voted", node = language().who(candidate)),
        Obstacle::PastTerm => tr!("outcome-past-term", term_word = say.1.epoch),
        Obstacle::TooFewVotes { unavailable, left, need } => {
            tr!("outcome-too-few", nodes = say.nodes(unavailable), left = left, need = need)
        }
        Obstacle::LogBehind { ahead } => say.about("outcome-log-behind", ahead),
        Obstacle::Now(_) | Obstacle::NotFound => tr!("outcome-not-found"),
    }
}

/// The sentence for each node of `outcomes`, by its index.
pub(super) fn reasons(session: &Session, outcomes: &Outcomes) -> Vec<Forecast> {
    if outcomes.term.is_none() {
        return elections(session);
    }
    let say = wording::phrases(session);
    let reason = |id: ReplicaId| match outcomes.winners.iter().find(|(winner, _)| *winner == id) {
        Some(&(_, voters)) => say.about("outcome-votes", voters),
        None => outcomes.excluded.iter().find(|it| it.0 == id).map(|it| obstacle(say, it.1)).unwrap_or_default(),
    };
    let row =
        |id| Forecast { subject: String::new(), reason: wording::plain(session, &reason(id)), demonstration: None };
    session.sim().ids().map(row).collect()
}

pub(super) fn no_winner(session: &Session, candidates: ReplicaSet) -> (String, String) {
    if candidates.is_empty() {
        return (label!("outcome-no-winner"), label!("outcome-votes-late"));
    }
    let reason = wording::phrases(session).about("outcome-votes-divided", candidates);
    (label!("outcome-split"), wording::plain(session, &reason))
}

#[must_use]
pub fn cards(session: &Session, outcomes: &Outcomes, shares: Option<&Shares>) -> Cards {
    let (say, rows) = (wording::phrases(session), reasons(session, outcomes));
    let plain = |sentence: Sentence| wording::plain(session, &sentence.capital());
    let sampled = shares.filter(|it| it.no_election < it.runs);
    let possible = |outcome, title, reason| Card {
        title,
        reason,
        outcome: Some(outcome),
        attempt: None,
        share: sampled.map(|it| (it.count(outcome), it.runs)),
    };
    let has_happened = |outcome| shares.is_some_and(|it| it.count(outcome) > 0);
    let wins =
        |id, reason| possible(Outcome::Winner(id), plain(tr!("outcome-wins", node = language().who(id))), reason);
    let mut cards: Vec<Card> =
        outcomes.winners.iter().map(|&(id, _)| wins(id, rows[id.index()].reason.clone())).collect();
    let (surprising, excluded): (Vec<_>, Vec<_>) =
        outcomes.excluded.iter().partition(|it| has_happened(Outcome::Winner(it.0)));
    cards.extend(surprising.into_iter().map(|&(id, _)| wins(id, label!("outcome-sampled"))));
    if outcomes.no_winner.is_some() || has_happened(Outcome::NoWinner) {
        let (title, reason) = no_winner(session, outcomes.no_winner.unwrap_or_default());
        cards.push(possible(Outcome::NoWinner, title, reason));
    }
    // A node that is not yet a candidate must time out first, so it comes after the likelier outcomes.
    let is_late = |id| session.sim().status(id).is_some_and(|it| outcomes.term.is_some_and(|term| it.epoch < term));
    let (late, mut cards): (Vec<_>, Vec<_>) =
        cards.into_iter().partition(|card| matches!(card.outcome, Some(Outcome::Winner(id)) if is_late(id)));
    cards.extend(late);
    // In an election, the nodes with the same obstacle share a card.
    let is_alike = |one: &(ReplicaId, Obstacle), other: &(ReplicaId, Obstacle)| {
        one.0 == other.0 || outcomes.term.is_some() && one.1 == other.1
    };
    for &first in &excluded {
        let nodes: ReplicaSet = excluded.iter().filter(|it| is_alike(it, first)).map(|it| it.0).collect();
        if nodes.iter().next() == Some(first.0) {
            let Forecast { reason, demonstration: attempt, .. } = rows[first.0.index()].clone();
            let title = match first.1 {
                Obstacle::Now(Because::Leads) => tr!("outcome-leads", node = language().who(first.0)),
                Obstacle::NotFound => say.about("outcome-undetermined", nodes),
                _ => say.about("outcome-cannot-win", nodes),
            };
            cards.push(Card { title: plain(title), reason, outcome: None, attempt, share: None });
        }
    }
    let completeness = if outcomes.is_exhaustive { tr!("outcome-exhaustive") } else { tr!("outcome-not-exhaustive") };
    let source = shares.map(|it| match it.no_election {
        0 => tr!("outcome-shares", runs = it.runs),
        count => tr!("outcome-shares-without-election", runs = it.runs, count = count),
    });
    Cards {
        title: outcomes
            .term
            .map_or_else(|| label!("outcome-next"), |it| plain(tr!("outcome-term", term = say.term(it)))),
        cards,
        note: plain(say.join([completeness].into_iter().chain(source))),
    }
}
