//! The cards of the *Outcomes* pane: one for each way in which the election can end, and then those of the nodes that
//! cannot win. The percentages come from [`Shares`], which counts the outcomes of random continuations of the run.

use crate::explain::QuestionAnswer;
use crate::order::Order;
use crate::outcome::{Defeat, Obstacle, Outcome, Outcomes, Possibility, Shares, election_wait_limit_us};
use crate::raft::{ReplicaId, ReplicaSet};
use crate::report::outcomes::next_leader::winners_sentence;
use crate::report::outcomes::percent::percentages;
use crate::report::outcomes::reasons::Reasons;
use crate::report::wording::{self, language};
use crate::session::{Demonstration, Session};
use crate::text::Sentence;
use crate::{label, tr};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Card {
    pub title: String,
    pub reason: String,
    /// `None` for the nodes that cannot win, and for the runs without an election.
    pub outcome: Option<Possibility>,
    /// For a node that cannot win: an election that shows it losing.
    pub lost_election: Option<Demonstration>,
    /// The number of random runs that end in this way, and the number of all random runs.
    pub share: Option<(u32, u32)>,
    pub percent: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cards {
    pub title: String,
    /// Names the nodes that can win.
    pub summary: String,
    pub cards: Vec<Card>,
    /// The footnote: what the forecast assumes, whether the list is complete, and how many random runs were played.
    pub note: String,
}

fn capitalised_text(session: &Session, sentence: Sentence) -> String {
    wording::plain(session, &sentence.capital())
}

fn outcome_cards(session: &Session, outcomes: &Outcomes, reasons: &Reasons<'_>, shares: Option<&Shares>) -> Vec<Card> {
    let card = |&possibility: &Possibility| {
        let share = shares.and_then(|shares| shares.of(possibility.outcome));
        let title = match possibility.outcome {
            Outcome::Winner(id) => capitalised_text(
                session,
                wording::phrases(session).about_nodes("outcome-can-win", ReplicaSet::only(id)),
            ),
            Outcome::NoWinner(Defeat::SplitVote) => label!("outcome-split"),
            Outcome::NoWinner(_) => label!("outcome-no-winner"),
        };
        Card {
            title,
            reason: reasons.of_outcome(possibility, share),
            outcome: Some(possibility),
            share: shares.map(|shares| (share.map_or(0, |share| share.count), shares.runs)),
            ..Card::default()
        }
    };
    let no_election_card = shares.filter(|shares| shares.no_election > 0).map(|shares| Card {
        title: label!("outcome-no-election"),
        reason: label!(
            "outcome-no-candidate",
            duration = wording::phrases(session).duration(election_wait_limit_us(session))
        ),
        share: Some((shares.no_election, shares.runs)),
        ..Card::default()
    });
    let mut cards: Vec<Card> = outcomes.possible.iter().map(card).chain(no_election_card).collect();
    let run_counts: Vec<u32> = cards.iter().filter_map(|card| Some(card.share?.0)).collect();
    cards.iter_mut().zip(percentages(&run_counts)).for_each(|(card, percent)| {
        // Each of these outcomes has an example, so none may read as impossible.
        card.percent = if matches!(card.share, Some((0, _))) { label!("outcome-other-timing") } else { percent };
    });
    // Unlikely outcomes come last: those that no random run reached, and wins by nodes that have yet to time out.
    let is_in_earlier_term =
        |id| session.sim().status(id).is_some_and(|status| outcomes.term.is_some_and(|term| status.epoch < term));
    cards.order_by_key(|card| {
        let is_late_win =
            matches!(card.outcome, Some(Possibility { outcome: Outcome::Winner(id), .. }) if is_in_earlier_term(id));
        (matches!(card.share, Some((0, _))), is_late_win)
    });
    cards
}

/// The cards of the nodes that cannot win. During an election, nodes with the same obstacle are on one card.
fn excluded_node_cards(session: &Session, outcomes: &Outcomes, reasons: &Reasons<'_>) -> Vec<Card> {
    let phrases = wording::phrases(session);
    let card = |&(id, obstacle): &(ReplicaId, Obstacle)| {
        let paused = reasons.pauses_behind(id, obstacle);
        // `outcomes.term` is the term of the election in progress, if there is one.
        let nodes_with_obstacle = outcomes.excluded.iter().filter(|&&(node, other_obstacle)| {
            node == id
                || outcomes.term.is_some()
                    && other_obstacle == obstacle
                    && reasons.pauses_behind(node, obstacle) == paused
        });
        let nodes: ReplicaSet = nodes_with_obstacle.map(|&(node, _)| node).collect();
        // Only the first node of a group produces its card.
        nodes.iter().next().filter(|&first| first == id)?;
        let title = match obstacle {
            // `Now` is an obstacle that may pass, and occurs only between elections.
            Obstacle::Now(QuestionAnswer::Leads) => tr!("outcome-leads", node = language().who(id)),
            Obstacle::Now(_) | Obstacle::Paused => phrases.about_nodes("outcome-cannot-win-now", nodes),
            Obstacle::NotFound => phrases.about_nodes("outcome-undetermined", nodes),
            _ if !paused.is_empty() => phrases.about_nodes("outcome-cannot-win-now", nodes),
            _ => phrases.about_nodes("outcome-cannot-win", nodes),
        };
        let (reason, lost_election) = reasons.of_excluded_node(id, obstacle);
        Some(Card { title: capitalised_text(session, title), reason, lost_election, ..Card::default() })
    };
    outcomes.excluded.iter().filter_map(card).collect()
}

#[must_use]
pub fn cards(session: &Session, outcomes: &Outcomes, shares: Option<&Shares>) -> Cards {
    let outcomes = &outcomes.with_samples(shares.unwrap_or(&Shares::default()));
    let (phrases, reasons) = (wording::phrases(session), Reasons::new(session, outcomes));
    let completeness_note =
        if outcomes.is_exhaustive { tr!("outcome-exhaustive") } else { tr!("outcome-not-exhaustive") };
    let sample_size_note = shares.map(|shares| tr!("outcome-shares", runs = shares.runs)).unwrap_or_default();
    let title =
        outcomes.term.map_or_else(|| tr!("outcome-next"), |term| tr!("outcome-term", term = phrases.term(term)));
    let winners = outcomes.possible.iter().filter_map(|possibility| match possibility.outcome {
        Outcome::Winner(id) => Some(id),
        Outcome::NoWinner(_) => None,
    });
    let is_proven = outcomes.excluded.iter().all(|&(_, obstacle)| obstacle != Obstacle::NotFound);
    Cards {
        title: capitalised_text(session, title),
        summary: wording::plain(session, &winners_sentence(phrases, winners.collect(), is_proven)),
        cards: [outcome_cards(session, outcomes, &reasons, shares), excluded_node_cards(session, outcomes, &reasons)]
            .concat(),
        note: capitalised_text(session, phrases.join([tr!("outcome-assumption"), completeness_note, sample_size_note])),
    }
}
