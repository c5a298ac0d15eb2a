//! A run that [repeats](Rerun) the user's moves with other options. It keeps the original and the deviations from it as
//! data, so that the note on them is worded whenever it is shown.

use crate::moves::{Deviation, Rerun};
use crate::scenario::{InputError, Run};
use crate::session::Session;

/// How far a new run is simulated in advance, so that the page stays responsive.
const EVENTS_MAX: u64 = 200_000;

#[derive(Clone, Debug)]
pub struct OptionChange {
    pub rerun: Rerun,
    /// The deviations of the whole run, in order.
    pub deviations: Vec<Deviation>,
    /// The time in the new run at which the original ends. `None` if the original is too long to be repeated whole.
    pub end_us: Option<u64>,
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
        let mut deviations = rerun.deviations().to_vec();
        if is_whole && deviations.is_empty() {
            deviations.extend(rerun.present_deviation(&finished_original, &session));
        }
        let end_us = is_whole.then(|| session.playhead_us());
        rerun.follow(&mut session, position, at_us, &mut { EVENTS_MAX });
        // The faults and writes that were scheduled, or lie beyond that limit, are scheduled for their times.
        let mut run = session.run();
        run.plans = rerun.remaining_actions().filter(|plan| plan.command.suits_any_run()).collect();
        Ok((Self { rerun, deviations, end_us }, run))
    }
}
