//! The answer to *Who can become leader?*: one sentence, and a row for each node.

use super::reasons::obstacle_sentence;
use crate::explain::stored_log;
use crate::order::Order;
use crate::outcome::{Example, NextLeaders, Obstacle, PossibleLeader};
use crate::raft::{ReplicaId, ReplicaSet};
use crate::report::wording;
use crate::session::Session;
use crate::text::{Phrases, Sentence};
use crate::{label, tr};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeRow {
    pub node: ReplicaId,
    pub title: String,
    /// The term of its last entry and the length of its log, which the voters compare with their own.
    pub log: String,
    pub reason: String,
    /// The run in which the node wins.
    pub example: Option<Example>,
}

impl NodeRow {
    /// What follows the title.
    #[must_use]
    pub fn details(&self) -> String {
        label!("next-leader-row", log = self.log.as_str(), reason = self.reason.as_str())
    }

    #[must_use]
    pub fn line(&self) -> String {
        format!("{} {}", self.title, self.details())
    }
}

/// A node that is down has its log on its disk.
fn describe_log(session: &Session, node: ReplicaId) -> String {
    match stored_log(session.sim(), node).filter(|log| log.end_offset() > 0) {
        Some(log) => {
            let term = wording::phrases(session).term(log.last_epoch());
            label!("next-leader-log", term = term, length = log.end_offset())
        }
        None => label!("next-leader-empty-log"),
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NextLeaderText {
    pub headline: String,
    /// In the order of the nodes, as in the table of their logs.
    pub rows: Vec<NodeRow>,
    /// What the answer assumes.
    pub note: String,
}

/// Names the nodes that can win. `is_proven` says that no other can.
pub fn winners_sentence(phrases: Phrases, winners: ReplicaSet, is_proven: bool) -> Sentence {
    match (winners.is_empty(), is_proven) {
        (false, _) => tr!("headline-clause", clause = phrases.about_nodes("outcome-can-win", winners)).capital(),
        (true, true) => tr!("outcome-nobody-can-win"),
        (true, false) => tr!("outcome-nobody-found"),
    }
}

impl NextLeaderText {
    #[must_use]
    pub fn of(session: &Session, leaders: &NextLeaders) -> Self {
        let phrases = wording::phrases(session);
        let row = |node, title_id, reason: Sentence, example| NodeRow {
            node,
            title: wording::plain(session, &phrases.about_nodes(title_id, ReplicaSet::only(node)).capital()),
            log: describe_log(session, node),
            reason: wording::plain(session, &reason),
            example,
        };
        let winner_rows = leaders.winners.iter().map(|&PossibleLeader { node, voters, refusing, example }| {
            let refusal = if refusing.is_empty() {
                Sentence::default()
            } else {
                phrases.about_nodes("next-leader-refusal", refusing)
            };
            let reason = phrases.join([phrases.about_nodes("next-leader-votes", voters), refusal]);
            row(node, "outcome-can-win", reason, Some(example))
        });
        let is_ruled_out = |&(node, obstacle): &_| obstacle != Obstacle::NotFound && !leaders.held_up.contains(node);
        let ruled_out: ReplicaSet =
            leaders.excluded.iter().copied().filter(is_ruled_out).map(|(node, _)| node).collect();
        let other_rows = leaders.excluded.iter().map(|&(node, obstacle)| {
            let title_id = match obstacle {
                Obstacle::NotFound => "outcome-undetermined",
                _ if ruled_out.contains(node) => "outcome-cannot-win",
                _ => "outcome-cannot-win-now",
            };
            row(node, title_id, obstacle_sentence(phrases, obstacle), None)
        });
        let mut rows: Vec<_> = winner_rows.chain(other_rows).collect();
        rows.order_by_key(|row| row.node);
        let winners: ReplicaSet = leaders.winners.iter().map(|winner| winner.node).collect();
        let is_proven = leaders.excluded.iter().all(|&(_, obstacle)| obstacle != Obstacle::NotFound);
        // The headline names both groups, because an author may also ask who cannot win.
        let headline = if winners.is_empty() || ruled_out.is_empty() {
            winners_sentence(phrases, winners, is_proven)
        } else {
            tr!("next-leader-headline", winners = phrases.nodes(winners), others = phrases.nodes(ruled_out)).capital()
        };
        Self { headline: wording::plain(session, &headline), rows, note: label!("outcome-assumption") }
    }
}
