//! Lists what has happened between a shared question and its ending: the author's moves and the results. The list ends
//! with the step at that ending.

use crate::app::stage::steps::view::list::last_event;
use crate::app::stage::steps::view::move_names::series_name;
use crate::app::stage::steps::view::recap::{is_listed_move, pending_write_lines};
use crate::app::stage::steps::view::result_names::{Span, result_names};
use crate::label;
use crate::milestone::{Milestone, summarise, undecided_writes};
use crate::moves::{series_at, series_of};
use crate::report::wording;
use crate::session::Session;
use std::ops::RangeInclusive;

/// Of a longer answer, only the end is examined.
const EVENTS_MAX: u64 = 5_000;
/// The most results that are listed between two moves. Of more, the list has the first and the last ones.
const RESULTS_MAX: usize = 7;
/// The most moves that are listed. Of more, the list has the last ones.
const MOVES_MAX: usize = 12;

const fn is_defeat(milestone: &Milestone) -> bool {
    matches!(milestone, Milestone::Defeated { .. })
}

/// One line for all failed elections, if there were several.
fn failed_elections_line(results: &[Milestone]) -> Option<String> {
    let campaigns = results.iter().filter_map(|result| match result {
        Milestone::Defeated { campaign, .. } => Some(campaign),
        _ => None,
    });
    let message_id = if campaigns.clone().all(|campaign| campaign.is_pre_vote) {
        "answer-failed-pre-votes"
    } else {
        "answer-failed-elections"
    };
    (campaigns.count() > 1).then(|| label!(message_id))
}

/// The lines are not about single logs, unless a write is deleted from one.
fn is_listed(milestone: &Milestone) -> bool {
    match milestone {
        Milestone::LogChanged { deleted, .. } => !deleted.is_empty(),
        Milestone::CommitLearned { .. } | Milestone::TooFewVotes { .. } => false,
        _ => true,
    }
}

fn result_lines(session: &Session, positions: RangeInclusive<u64>) -> Vec<String> {
    let milestones = session.milestones(positions).into_iter().map(|reached| reached.milestone);
    let results = summarise(milestones.filter(is_listed).collect());
    let names = |results: &[Milestone]| -> Vec<String> {
        result_names(session, results, Span::Round).iter().map(|name| wording::plain(session, name)).collect()
    };
    let mut lines = match (failed_elections_line(&results), results.iter().position(is_defeat)) {
        (Some(line), Some(first_defeat)) => {
            let is_kept = |result: &&Milestone| !is_defeat(result) && !matches!(result, Milestone::PreVoteWon { .. });
            let later_results: Vec<_> = results[first_defeat..].iter().filter(is_kept).cloned().collect();
            [names(&results[..first_defeat]), vec![line], names(&later_results)].concat()
        }
        _ => names(&results),
    };
    if lines.len() > RESULTS_MAX {
        let omitted = RESULTS_MAX / 2..lines.len() - RESULTS_MAX / 2;
        let line = label!("answer-more-results", count = omitted.len());
        lines.splice(omitted, [line]);
    }
    lines
}

/// The name of the step that the run has just taken: its main result, or else the author's move, a lesser result or the
/// event itself.
pub fn step_name(session: &Session) -> String {
    let results = session.milestones_at(session.begun());
    let last_name =
        |results: &[Milestone]| Some(wording::plain(session, &result_names(session, results, Span::Round).pop()?));
    let main_results = summarise(results.iter().filter(|result| is_listed(result)).cloned().collect());
    let author_move = series_at(session.commands(), session.begun())
        .filter(|&series| series.end() == session.begun() && is_listed_move(session, series));
    last_name(&main_results)
        .or_else(|| Some(series_name(session, author_move?)))
        .or_else(|| last_name(&results))
        .or_else(|| last_event(session).map(|(_, name)| name))
        .unwrap_or_default()
}

/// What the run shows in support of an answer.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Evidence {
    /// The moves and the results since the question. Empty if nothing has played.
    pub steps: Vec<String>,
    /// The writes that are neither committed nor lost, and where they are.
    pub undecided: Vec<String>,
}

impl Evidence {
    /// The evidence up to the current moment.
    pub fn since(session: &Session, question_position: u64) -> Self {
        if session.position() <= question_position {
            return Self::default();
        }
        let undecided = pending_write_lines(session, &undecided_writes(session.sim()), "answer-undecided");
        Self { steps: step_lines(session, question_position), undecided }
    }
}

fn step_lines(session: &Session, question_position: u64) -> Vec<String> {
    let first_examined = question_position.max(session.begun().saturating_sub(EVENTS_MAX));
    let commands = session.past_commands();
    let later_commands = &commands[commands.partition_point(|placed| placed.step < first_examined)..];
    let moves: Vec<_> = series_of(later_commands).filter(|&series| is_listed_move(session, series)).collect();
    let (omitted_moves, listed_moves) = moves.split_at(moves.len().saturating_sub(MOVES_MAX));
    let mut lines = Vec::new();
    if first_examined > question_position {
        lines.push(label!("answer-earlier-events", count = first_examined - question_position));
    }
    if !omitted_moves.is_empty() {
        lines.push(label!("answer-earlier-moves", count = omitted_moves.len()));
    }
    let mut start = first_examined;
    for &series in listed_moves {
        lines.extend(result_lines(session, start + 1..=series.start()));
        lines.push(series_name(session, series));
        start = series.start();
    }
    let last_step = step_name(session);
    lines.extend(result_lines(session, start + 1..=session.begun()).into_iter().filter(|line| *line != last_step));
    if lines.last() != Some(&last_step) {
        lines.push(last_step);
    }
    lines
}
