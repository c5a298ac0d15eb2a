//! Presents the answer to "Can Raft reach this state?", for the logs, terms and votes that the user has entered in a
//! [`Table`].
//!
//! [`history::find`] searches for a *history*: a run that leads from empty nodes to that state. This file adds captions
//! to that run, or explains why there is none. It also gives the same result as JSON.

use super::episode::caption;
use super::problems::finding;
use crate::raft::Family;
use crate::report::wording::language;
use crate::scenario::{Chapter, Run, plain_names};
use crate::setup::history::{self, ATTEMPTS_MAX, Answer, ENTRIES_MAX, NODES_MAX, STATES_MAX, TERM_MAX, TermSummary};
use crate::setup::{Cell, Column, Finding, Problem, Role, Table};
use crate::{label, tr};
use serde_json::{Value, json};

fn node_names(table: &Table) -> Vec<String> {
    plain_names(&table.rows.iter().map(|row| row.get(Column::Name).trim().to_owned()).collect::<Vec<_>>())
}

/// The table row, and thus the node, in which a problem was found. `None` if it concerns the whole table.
const fn row_of(finding: &Finding) -> Option<usize> {
    match finding.cell {
        Cell::Text(row, _) | Cell::Role(row) | Cell::Delay(row, _) => Some(row),
        Cell::All => None,
    }
}

/// Whether a finding is about a leader whose term the user left blank. The search then tries several terms, and the
/// finding names only one of them.
fn is_leader_without_term(table: &Table, finding: &Finding) -> bool {
    let Cell::Role(row_index) = finding.cell else { return false };
    table.rows[row_index].role == Role::Leader && table.rows[row_index].get(Column::Term).trim().is_empty()
}

/// The run that was found, rewound to its start. It gets a chapter with a caption after each episode, which is an
/// election, the rest of a term, or the final faults.
///
/// # Errors
///
/// A message for the user that says why there is no history.
pub fn captioned_run(table: &Table, search_result: Answer) -> Result<Run, String> {
    let names = node_names(table);
    let describe_finding = |table_finding: &Finding| {
        let node_name = language()
            .who(crate::raft::ReplicaId(row_of(table_finding).and_then(|row| row.try_into().ok()).unwrap_or(0)));
        tr!("history-finding", node = node_name, reason = finding(&table_finding.problem, Family::Classic))
            .capital()
            .plain(&names)
    };
    match search_result {
        Answer::Found(found_history) => {
            let chapter = |position, text| Chapter { position, text, ..Chapter::default() };
            let mut chapters = vec![chapter(0, label!("history-start"))];
            for episode in found_history.episodes() {
                let text = caption(&episode).plain(&names);
                // Episodes that end at the same position share a chapter.
                match chapters.last_mut().filter(|last_chapter| last_chapter.position == episode.position) {
                    _ if text.is_empty() => {}
                    Some(last_chapter) => {
                        last_chapter.text = label!("name-sentences", first = last_chapter.text.as_str(), second = text);
                    }
                    None => chapters.push(chapter(episode.position, text)),
                }
            }
            // A single chapter would be shown as a question.
            if chapters.len() == 1 {
                chapters.clear();
            }
            let mut run = found_history.run.rewound();
            run.title = label!("history-title");
            run.chapters = chapters;
            Ok(run)
        }
        Answer::Unreachable(finding) if is_leader_without_term(table, &finding) => {
            Err(label!("history-unreachable-in-any-term", reason = describe_finding(&finding)))
        }
        Answer::Unreachable(finding) => Err(label!("history-unreachable", reason = describe_finding(&finding))),
        Answer::Invalid(finding) => Err(describe_finding(&finding)),
        Answer::Unsupported => {
            Err(label!("history-unsupported", nodes = NODES_MAX, term = TERM_MAX, entries = ENTRIES_MAX))
        }
        Answer::NotFound => Err(label!("history-not-found", states = STATES_MAX, attempts = ATTEMPTS_MAX)),
    }
}

/// The identifier of a problem in the JSON report.
const fn problem_code(problem: &Problem) -> &'static str {
    match problem {
        Problem::Gap { .. } => "gap",
        Problem::TermDecreases { .. } => "term_decreases",
        Problem::TermBelowLog { .. } => "term_below_log",
        Problem::PrefixDiffers { .. } | Problem::TermStartsTwice { .. } => "log_matching",
        Problem::TwoLeaders { .. } => "two_leaders",
        Problem::LeaderLacksOwnEntry { .. } | Problem::CandidateKnowsLeader { .. } => "role",
        Problem::NoOwnVote | Problem::VoteWithoutCandidate { .. } => "vote",
        Problem::NoMajority { .. } => "no_majority",
        Problem::ElectionRestriction { .. } => "election_restriction",
        Problem::CommitBeyondLog
        | Problem::CommitsConflict { .. }
        | Problem::CommitOnMinority { .. }
        | Problem::CommitCanBeLost { .. } => "commit",
        Problem::MatchTooHigh { .. } => "match_index",
        _ => "cell",
    }
}

/// Searches for a history, and returns the result as JSON for the JavaScript package and the `raftwerk` command. During
/// the search, `on_progress` receives the number of failed attempts.
pub fn report(table: &Table, on_progress: &mut dyn FnMut(u32)) -> Value {
    let search_result = history::find(table, on_progress);
    let episodes =
        if let Answer::Found(found_history) = &search_result { found_history.episodes() } else { Vec::new() };
    // The captions of all episodes in one term. `None` selects what happens after the last term.
    let captions_of_term = |term_summary: Option<TermSummary>| {
        let captions = episodes.iter().filter(|episode| episode.term_summary == term_summary).map(caption);
        language().for_family(Family::Classic).join(captions).plain(&node_names(table))
    };
    let term_json = |term_summary: &TermSummary| {
        let mut value = json!(term_summary);
        (value["step"], value["text"]) =
            (term_summary.event.to_string().into(), captions_of_term(Some(*term_summary)).into());
        value
    };
    let (result_code, blocking_finding, term_reports, end_position) = match &search_result {
        Answer::Found(found_history) => {
            ("found", None, found_history.term_summaries.iter().map(term_json).collect(), found_history.run.position)
        }
        Answer::Unreachable(finding) => ("unreachable", Some(finding), Vec::new(), 0),
        Answer::Invalid(finding) => ("invalid", Some(finding), Vec::new(), 0),
        Answer::Unsupported => ("unsupported", None, Vec::new(), 0),
        Answer::NotFound => ("not_found", None, Vec::new(), 0),
    };
    let reason = blocking_finding
        .map(|finding| json!({ "code": problem_code(&finding.problem), "node": row_of(finding).map(|row| row + 1) }));
    let (fragment, text) = match captioned_run(table, search_result) {
        Ok(mut run) => {
            run.position = end_position;
            (Some(run.to_link()), captions_of_term(None))
        }
        Err(text) => (None, text),
    };
    json!({ "code": result_code, "text": text, "reason": reason, "terms": term_reports, "fragment": fragment })
}
