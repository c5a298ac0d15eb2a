//! Chooses what to say about the results of a run and of its [rerun](super::Rerun). A mechanism is named for a row only
//! if it has acted on the subject of that row.

use super::deviation::{Deviation, DeviationKind};
use super::elections::PairedElection;
use super::peculiarity::{Peculiarity, lost_quorum, refused_pre_vote};
use super::results::request_subject;
use super::row::{Cell, Row, Subject, Trigger};
use super::series::is_forced_timeout;
use super::turns::starts_election;
use crate::session::Session;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Difference {
    Deviation(Deviation),
    /// With the index of the run that has it.
    Peculiarity(usize, Peculiarity),
    /// Only the winners of elections differ, and timers have started these in both runs.
    Winners,
    /// This row, without a cause.
    Result(Row),
}

/// What a sentence says about an election that differs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Emphasis {
    /// Its cause, because a table shows the result.
    Cause,
    Result,
}

fn cause_of_election(runs: [&Session; 2], election: &PairedElection, deviations: &[Deviation]) -> Option<Difference> {
    let PairedElection { cells, steps, .. } = election;
    let was_started_by_user = matches!(cells[0], Cell::Won { trigger, .. } if trigger != Trigger::Timer);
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
        let peculiarity = match (cells[side], cells[1 - side]) {
            (_, Cell::Won { trigger: Trigger::Forced, .. }) => {
                let commands = runs[side].past_commands().iter().filter(|placed| steps[side].contains(&placed.step));
                let mut timeouts = commands.filter(|placed| is_forced_timeout(placed.command));
                timeouts.find_map(|&timeout| refused_pre_vote(runs[side], timeout))
            }
            (Cell::Vacated(_), Cell::NotYet | Cell::Kept(_)) => lost_quorum(runs[side]),
            _ => None,
        };
        Some(Difference::Peculiarity(side, peculiarity?))
    })
}

/// The failure of the request that a row is about.
fn failed_request(original: &Session, row: Row, deviations: &[Deviation]) -> Option<Deviation> {
    let is_its_failure = |deviation: &&Deviation| {
        matches!(deviation.kind, DeviationKind::Failed(_))
            && request_subject(original, deviation.command) == Some(row.subject)
    };
    deviations.iter().rfind(is_its_failure).copied().filter(|_| matches!(row.cells[1], Cell::NotMade | Cell::Refused))
}

impl Difference {
    /// Explains a row that differs. `deviations` are those up to the present.
    pub(super) fn of_row(
        runs: [&Session; 2],
        row: Row,
        elections: &[PairedElection],
        deviations: &[Deviation],
        emphasis: Emphasis,
    ) -> Self {
        let cause = match (row.subject, emphasis) {
            (Subject::Leader(_), Emphasis::Result) => None,
            (Subject::Leader(_), Emphasis::Cause) if !row.differs_beyond_chance() => Some(Self::Winners),
            (Subject::Leader(number), Emphasis::Cause) => {
                elections.get(number).and_then(|election| cause_of_election(runs, election, deviations))
            }
            _ => failed_request(runs[0], row, deviations).map(Self::Deviation),
        };
        cause.unwrap_or(Self::Result(row))
    }

    /// For runs with the same results: the first move that was made in another way, or else what only one run has done.
    pub(super) fn of_means(runs: [&Session; 2], deviations: &[Deviation]) -> Option<Self> {
        let peculiarity = || Peculiarity::between(runs).map(|(side, found)| Self::Peculiarity(side, found));
        deviations.first().copied().map(Self::Deviation).or_else(peculiarity)
    }
}
