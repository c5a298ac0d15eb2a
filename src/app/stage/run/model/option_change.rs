//! A run that [repeats](Rerun) the user's moves with other options. It keeps the original and how the two differ as
//! data, so that the sentence on them is worded whenever it is shown.

use super::compared_link::{linked_run, run_value};
use crate::app::common::view::options::differing_options;
use crate::moves::{Cell, Deviation, DeviationKind, Peculiarity, Rerun, Row, Subject, compare};
use crate::raft::ReplicaId;
use crate::scenario::{InputError, Run};
use crate::session::Session;

/// How far a new run is simulated in advance, so that the page stays responsive.
const EVENTS_MAX: u64 = 200_000;

/// What the other options change in the whole run.
#[derive(Clone, Copy, Debug)]
pub enum Outcome {
    /// The first result that differs. `leader` still leads in the new run, and has won the election before that row.
    Differs {
        row: Row,
        leader: Option<ReplicaId>,
    },
    /// The first move that fails. If no result differs, it can also be one that is made in another way.
    Deviates(Deviation),
    /// The results are the same, but only one run has rounds of pre-votes.
    SameAfterPreVotes,
    Same,
}

impl Outcome {
    fn of(runs: [&Session; 2], deviations: &[Deviation]) -> Self {
        let rows = compare(runs);
        let Some(index) = rows.iter().position(Row::differs) else {
            return match (deviations.first(), Peculiarity::between(runs)) {
                (Some(&deviation), _) => Self::Deviates(deviation),
                (_, Some((_, Peculiarity::PreVoteRounds))) => Self::SameAfterPreVotes,
                _ => Self::Same,
            };
        };
        let failure = deviations.iter().find(|deviation| matches!(deviation.kind, DeviationKind::Failed(_)));
        if let (Some(&failure), [_, Cell::NotMade | Cell::Refused]) = (failure, rows[index].cells) {
            return Self::Deviates(failure);
        }
        let previous_winner = rows[..index].iter().rev().find_map(|row| match (row.subject, row.cells) {
            (Subject::Leader(_), [_, Cell::Won { node, .. }]) => Some(node),
            _ => None,
        });
        let leader = runs[1].leader().map(|(node, _)| node).filter(|&node| Some(node) == previous_winner);
        Self::Differs { row: rows[index], leader }
    }
}

#[derive(Clone, Debug)]
pub struct OptionChange {
    pub rerun: Rerun,
    pub outcome: Outcome,
    /// The time in the new run at which the original ends. `None` if the original is too long to be repeated whole.
    pub end_us: Option<u64>,
    /// The value of the URL parameter that holds the original. `None` if that is too long for a link.
    pub url_parameter: Option<String>,
    /// Whether the original has come with a link, so that there is no run to go back to.
    pub is_linked: bool,
}

impl OptionChange {
    /// Repeats `original` with `settings`. The new run opens at the moment that corresponds to a position and a time of
    /// the original.
    pub fn repeat(original: &Session, settings: Run, (position, at_us): (u64, u64)) -> Result<(Self, Run), InputError> {
        let mut session = Session::from_run(settings)?;
        let mut rerun = Rerun::of(original);
        let mut finished_original = original.clone();
        if original.has_future() {
            finished_original.seek(original.length());
        }
        let (end_position, end_us) = (finished_original.position(), finished_original.playhead_us());
        let is_whole = rerun.follow(&mut session, end_position, end_us, &mut { EVENTS_MAX }).is_some();
        let outcome = match rerun.deviations().first() {
            _ if is_whole => Outcome::of([&finished_original, &session], rerun.deviations()),
            Some(&deviation) => Outcome::Deviates(deviation),
            None => Outcome::Same,
        };
        let end_us = is_whole.then(|| session.playhead_us());
        rerun.follow(&mut session, position, at_us, &mut { EVENTS_MAX });
        // The faults and writes that were scheduled, or lie beyond that limit, are scheduled for their times.
        let mut run = session.run();
        run.plans = rerun.remaining_commands().filter(|plan| plan.command.suits_any_run()).collect();
        let url_parameter = run_value(finished_original.run());
        Ok((Self { rerun, outcome, end_us, url_parameter, is_linked: false }, run))
    }
}

/// Repeats the run in a value of the URL parameter `compare` with the options of `session`. `None` unless their options differ.
pub fn open_original(session: &Session, value: &str) -> Option<OptionChange> {
    let mut original = linked_run(value)?;
    original.names.clone_from(&session.base().names);
    let options = differing_options(&original, session.base());
    if options.is_empty() {
        return None;
    }
    let original = Session::from_run(original).ok()?;
    let settings = options.iter().fold(original.base().clone(), |settings, option| option.toggled_in(&settings));
    let (change, _) = OptionChange::repeat(&original, settings, (original.position(), original.playhead_us())).ok()?;
    Some(OptionChange { is_linked: true, ..change })
}
