//! Lists what has happened between a shared question and its answer: the author's moves, the results, and the writes
//! that are still undecided.

use crate::app::stage::steps::view::move_names::series_name;
use crate::app::stage::steps::view::recap::{is_listed_move, pending_write_lines};
use crate::app::stage::steps::view::result_names::{Span, result_names};
use crate::label;
use crate::milestone::{Milestone, summarise, undecided_writes};
use crate::moves::series_of;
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

fn result_lines(session: &Session, positions: RangeInclusive<u64>) -> Vec<String> {
    // The lines are not about single logs, unless a write is deleted from one.
    let is_listed = |milestone: &Milestone| match milestone {
        Milestone::LogChanged { deleted, .. } => !deleted.is_empty(),
        Milestone::CommitLearned { .. } | Milestone::TooFewVotes { .. } => false,
        _ => true,
    };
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

/// The lines up to the current moment.
pub fn answer_lines(session: &Session, question_position: u64) -> Vec<String> {
    let mut start = question_position.max(session.begun().saturating_sub(EVENTS_MAX));
    let commands = session.past_commands();
    let later_commands = &commands[commands.partition_point(|placed| placed.step < start)..];
    let moves: Vec<_> = series_of(later_commands).filter(|&series| is_listed_move(session, series)).collect();
    let mut lines = Vec::new();
    for &series in &moves[moves.len().saturating_sub(MOVES_MAX)..] {
        lines.extend(result_lines(session, start + 1..=series.start()));
        lines.push(series_name(session, series));
        start = series.start();
    }
    lines.extend(result_lines(session, start + 1..=session.begun()));
    lines.extend(pending_write_lines(session, &undecided_writes(session.sim()), "answer-undecided"));
    lines
}
