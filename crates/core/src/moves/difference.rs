//! Chooses what to say about the results of a run and of its [rerun](super::Rerun). A mechanism is named for a row only
//! if it has acted on the subject of that row.

use super::deviation::{Deviation, DeviationKind};
use super::peculiarity::{Peculiarity, lost_quorum, refused_pre_vote};
use super::results::{Cell, Row, Subject, Trigger, request_subject};
use super::series::is_forced_timeout;
use super::turns::{is_win, starts_election};
use crate::raft::ReplicaId;
use crate::session::Session;
use std::ops::Range;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Difference {
    Deviation(Deviation),
    /// With the index of the run that has it.
    Peculiarity(usize, Peculiarity),
    /// Only the winners of elections differ, and timers have started these in both runs.
    Winners,
    /// No cause is known for this row. `leader` still leads in the rerun, and has won the election before that row.
    Result {
        row: Row,
        leader: Option<ReplicaId>,
    },
}

/// The steps of a run from the previous win up to the win that follows `earlier_count` others.
fn steps_of_election(session: &Session, earlier_count: usize) -> Range<u64> {
    let win_step = |index| session.past_marks().iter().filter(|mark| is_win(mark)).nth(index).map(|mark| mark.step);
    let start = earlier_count.checked_sub(1).map_or(Some(0), win_step);
    start.unwrap_or(u64::MAX)..win_step(earlier_count).unwrap_or(u64::MAX)
}

fn cause_of_election(
    runs: [&Session; 2],
    earlier_count: usize,
    row: Row,
    deviations: &[Deviation],
) -> Option<Difference> {
    let steps = runs.map(|session| steps_of_election(session, earlier_count));
    let was_started_by_user = matches!(row.cells[0], Cell::Won { trigger, .. } if trigger != Trigger::Timer);
    let is_cause = |deviation: &&Deviation| {
        let has_failed = matches!(deviation.kind, DeviationKind::Failed(_));
        steps[0].contains(&deviation.command.step)
            && starts_election(deviation.command.command)
            && (was_started_by_user || !has_failed)
    };
    if let Some(&deviation) = deviations.iter().rfind(is_cause) {
        return Some(Difference::Deviation(deviation));
    }
    [0, 1].into_iter().find_map(|side| {
        let peculiarity = match (row.cells[side], row.cells[1 - side]) {
            (_, Cell::Won { trigger: Trigger::Forced, .. }) => {
                let commands = runs[side].past_commands().iter().filter(|placed| steps[side].contains(&placed.step));
                let mut timeouts = commands.filter(|placed| is_forced_timeout(placed.command));
                timeouts.find_map(|&timeout| refused_pre_vote(runs[side], timeout))
            }
            (Cell::Vacated(_), Cell::NotYet) => lost_quorum(runs[side]),
            _ => None,
        };
        Some(Difference::Peculiarity(side, peculiarity?))
    })
}

/// The failure of the request that a row is about.
pub fn failed_request(original: &Session, row: Row, deviations: &[Deviation]) -> Option<Deviation> {
    let is_its_failure = |deviation: &&Deviation| {
        matches!(deviation.kind, DeviationKind::Failed(_))
            && request_subject(original, deviation.command) == Some(row.subject)
    };
    deviations.iter().rfind(is_its_failure).copied().filter(|_| matches!(row.cells[1], Cell::NotMade | Cell::Refused))
}

impl Difference {
    /// Only states the result in the row at `index`.
    pub fn of_result(rerun: &Session, rows: &[Row], index: usize) -> Self {
        let previous_winner = rows[..index].iter().rev().find_map(|row| match row.cells {
            [_, Cell::Won { node, .. }] => Some(node),
            _ => None,
        });
        let leader = rerun.leader().map(|(node, _)| node).filter(|&node| Some(node) == previous_winner);
        Self::Result { row: rows[index], leader }
    }

    /// Explains the first row in which more than the winner's number differs. If all rows are the same, it names what
    /// only one run has done. `deviations` are those up to the present.
    pub fn between(runs: [&Session; 2], rows: &[Row], deviations: &[Deviation]) -> Option<Self> {
        if let Some(&parting) = deviations.iter().find(|deviation| deviation.is_parting()) {
            return Some(Self::Deviation(parting));
        }
        let Some(first_index) = rows.iter().position(Row::differs) else {
            let peculiarity = || Peculiarity::between(runs).map(|(side, found)| Self::Peculiarity(side, found));
            return deviations.last().copied().map(Self::Deviation).or_else(peculiarity);
        };
        let index = match rows.iter().position(|row| row.differs() && !row.has_same_kind_of_win()) {
            Some(index) => index,
            None if matches!(rows[first_index].cells[0], Cell::Won { trigger: Trigger::Timer, .. }) => {
                return Some(Self::Winners);
            }
            None => first_index,
        };
        let cause = match rows[index].subject {
            Subject::Leader(earlier_count) => cause_of_election(runs, earlier_count, rows[index], deviations),
            _ => failed_request(runs[0], rows[index], deviations).map(Self::Deviation),
        };
        Some(cause.unwrap_or_else(|| Self::of_result(runs[1], rows, index)))
    }
}
