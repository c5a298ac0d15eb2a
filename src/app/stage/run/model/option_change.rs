//! A run that [repeats](Rerun) the user's moves with other options. It keeps the original and how the two differ as
//! data, so that the sentence on them is worded whenever it is shown.

use super::compared_link::{linked_run, run_value};
use crate::app::common::view::options::differing_options;
use crate::app::stage::saved_runs::model::current::RunsMsg;
use crate::moves::{Difference, Peculiarity, Rerun, Row, failed_request};
use crate::raft::ReplicaId;
use crate::scenario::{InputError, Run};
use crate::session::Session;

/// How far a new run is simulated in advance, so that the page stays responsive.
const EVENTS_MAX: u64 = 200_000;

/// What the other options change in the whole run.
#[derive(Clone, Copy, Debug)]
pub enum Outcome {
    /// The move at which the runs part, or else the first result that differs. If none does, it is the first move that
    /// is made in another way.
    Differs(Difference),
    /// The results are the same, but only one run has rounds of pre-votes.
    SameAfterPreVotes,
    Same,
}

impl Outcome {
    fn of(runs: [&Session; 2], rerun: &Rerun) -> Self {
        let (rows, deviations) = (rerun.compare(runs), rerun.deviations());
        if let Some(&parting) = deviations.iter().find(|deviation| deviation.is_parting()) {
            return Self::Differs(Difference::Deviation(parting));
        }
        let Some(index) = rows.iter().position(Row::differs) else {
            return match (deviations.first(), Peculiarity::between(runs)) {
                (Some(&deviation), _) => Self::Differs(Difference::Deviation(deviation)),
                (_, Some((_, Peculiarity::PreVoteRounds))) => Self::SameAfterPreVotes,
                _ => Self::Same,
            };
        };
        let failure = failed_request(runs[0], rows[index], deviations);
        Self::Differs(failure.map_or_else(|| Difference::of_result(runs[1], &rows, index), Difference::Deviation))
    }
}

#[derive(Clone, Debug)]
pub struct OptionChange {
    pub rerun: Rerun,
    pub outcome: Outcome,
    /// The leader because of which a move has named other nodes, if one has.
    pub renumbering_leader: Option<ReplicaId>,
    /// The time in the new run at which the original ends. `None` if the original is too long to be repeated whole.
    pub end_us: Option<u64>,
    /// The value of the URL parameter that holds the original. `None` if that is too long for a link.
    pub url_parameter: Option<String>,
    /// Whether the original has come with a link, as after a reload, so that the page does not hold that run.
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
            _ if is_whole => Outcome::of([&finished_original, &session], &rerun),
            Some(&deviation) => Outcome::Differs(Difference::Deviation(deviation)),
            None => Outcome::Same,
        };
        let end_us = is_whole.then(|| session.playhead_us());
        rerun.follow(&mut session, position, at_us, &mut { EVENTS_MAX });
        // The faults and writes that were scheduled, or lie beyond that limit, are scheduled for their times.
        let mut run = session.run();
        run.plans = rerun.remaining_commands().filter(|plan| plan.command.suits_any_run()).collect();
        let url_parameter = run_value(finished_original.run());
        let renumbering_leader = rerun.renumbering_leader(&finished_original);
        Ok((Self { rerun, outcome, renumbering_leader, end_us, url_parameter, is_linked: false }, run))
    }

    /// What *Back to the original run* does.
    pub fn way_back(&self) -> RunsMsg {
        if self.is_linked { RunsMsg::OpenText(self.rerun.original().run().to_link()) } else { RunsMsg::Back }
    }
}

/// Repeats the run in a value of the URL parameter `compare` with the options of `session`. `None` unless their options differ.
pub fn open_original(session: &Session, value: &str) -> Option<OptionChange> {
    let mut original = linked_run(value)?;
    original.names.clone_from(&session.base().names);
    original.title.clone_from(&session.base().title);
    let options = differing_options(&original, session.base());
    if options.is_empty() {
        return None;
    }
    let original = Session::from_run(original).ok()?;
    let settings = options.iter().fold(original.base().clone(), |settings, option| option.toggled_in(&settings));
    let (change, _) = OptionChange::repeat(&original, settings, (original.position(), original.playhead_us())).ok()?;
    Some(OptionChange { is_linked: true, ..change })
}
