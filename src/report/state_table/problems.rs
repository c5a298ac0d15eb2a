//! The text of the state editor. This file names a table in the list of drafts, and
//! explains why a cell is malformed or impossible under the protocol.

use crate::raft::Family;
use crate::report::wording::language;
use crate::scenario::plain;
use crate::setup::{Column, Problem, Row, Table};
use crate::text::Sentence;
use crate::{label, tr};

/// Names a table by its logs, such as `S1: 1 1 2 / S2: 1 1`, and its number of nodes. Long cells are cut off.
#[must_use]
pub fn summary(table: &Table) -> String {
    let row = |row: &Row| {
        let cells = [Column::Name, Column::Log].map(|column| plain(row.get(column), 20));
        cells.join(if cells.iter().any(String::is_empty) { "" } else { ": " })
    };
    let row_texts: Vec<String> = table.rows.iter().map(row).filter(|text| !text.is_empty()).collect();
    let title =
        if row_texts.is_empty() { label!("panel-custom-initial-state") } else { plain(&row_texts.join(" / "), 60) };
    label!("editor-draft-name", title = title, count = table.rows.len())
}

/// The message for a problem in the table, such as two leaders in one term, with the values involved.
#[must_use]
pub fn finding(problem: &Problem, family: Family) -> Sentence {
    let terminology = language().terminology_of(family);
    // A problem counts entries from 1. The first is "index 1" in Raft, but "offset 0" in KRaft.
    let index_name = |index: usize| format!("{} {}", terminology.place, terminology.number(index as u64 - 1));
    let term_name = |term: u32| format!("{} {term}", terminology.epoch);
    let node_name = |id| language().who(id);
    match *problem {
        Problem::NotANumber { ref text, min, max } => {
            tr!("finding-number", text = plain(text, 20), min = min, max = max)
        }
        Problem::NotATime(ref text) => tr!("finding-time", text = plain(text, 20)),
        Problem::NotADelay(ref text) => tr!("finding-delay", text = plain(text, 20)),
        Problem::UnknownNode(ref text) => tr!("finding-unknown-node", text = plain(text, 20)),
        Problem::TooManyEntries(limit) => tr!("finding-too-many-entries", limit = limit),
        Problem::TooManyNodes(limit) => tr!("finding-too-many-nodes", limit = limit),
        Problem::Invalid(ref error) => Sentence::from(language().invalid_input(error)).capital(),
        Problem::NotElected => tr!("finding-not-elected"),
        Problem::Gap { index } => tr!("finding-gap", index = index_name(index)),
        Problem::TermDecreases { index, term, previous } => {
            tr!(
                "finding-term-decreases",
                index = index_name(index),
                term = term_name(term),
                previous = term_name(previous)
            )
        }
        Problem::TermBelowLog { term } => tr!("finding-term-below-log", term = term_name(term)),
        Problem::PrefixDiffers { first, other, index, term } => {
            tr!(
                "finding-prefix",
                first = index_name(first),
                other = node_name(other),
                index = index_name(index),
                term = term_name(term)
            )
        }
        Problem::TermStartsTwice { other, index, other_index, term } => tr!(
            "finding-term-start",
            other = node_name(other),
            index = index_name(index),
            other_index = index_name(other_index),
            term = term_name(term)
        ),
        Problem::TwoLeaders { other, term } => {
            tr!("finding-two-leaders", other = node_name(other), term = term_name(term))
        }
        Problem::LeaderLacksOwnEntry { other, index, term } => {
            tr!("finding-own-entry", other = node_name(other), index = index_name(index), term = term_name(term))
        }
        Problem::CandidateKnowsLeader { term } => tr!("finding-candidate", term = term_name(term)),
        Problem::NoOwnVote => tr!("finding-own-vote"),
        Problem::VoteWithoutCandidate { other, term } => {
            tr!("finding-vote", other = node_name(other), term = term_name(term))
        }
        Problem::NoMajority { term } => tr!("finding-majority", term = term_name(term)),
        Problem::ElectionRestriction { term } => tr!("finding-restriction", term = term_name(term)),
        Problem::CommitBeyondLog => tr!("finding-commit-beyond"),
        Problem::CommitsConflict { other, index } => {
            tr!("finding-commit-conflict", other = node_name(other), index = index_name(index))
        }
        Problem::CommitOnMinority { index } => tr!("finding-commit-minority", index = index_name(index)),
        Problem::CommitCanBeLost { other, index } => {
            tr!("finding-commit-lost", other = node_name(other), index = index_name(index))
        }
        Problem::MatchTooHigh { index } => tr!("finding-match", index = index_name(index)),
    }
}
