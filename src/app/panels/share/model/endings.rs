//! A shared link can ask its recipient "What happens next?", and then play the answer. This lists the positions at
//! which the sender can make that playback stop: the next [`Milestone`]s, such as an election win, and the events in
//! which a pending write is committed or lost.

use crate::app::common::view::milestone::Milestone;
use crate::app::common::view::wording::{self, language};
use crate::app::stage::narration::view::answer::Answer;
use crate::app::stage::narration::view::summary::narration;
use crate::app::stage::run::model::ending::Outcomes;
use crate::label;
use crate::session::Session;
use std::collections::BTreeSet;

/// The most milestones that are offered, and also the most commits or losses of writes.
const MILESTONES_MAX: usize = 4;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EndingOption {
    pub position: u64,
    /// The time and the headline that the recipient will see.
    pub text: String,
}

/// The possible endings after the question, including `extra_positions`, in the order of the run.
pub fn ending_options(
    session: &Session,
    question_position: u64,
    outcomes: &Outcomes,
    extra_positions: impl IntoIterator<Item = u64>,
) -> Vec<EndingOption> {
    let mut future_session = session.clone();
    future_session.seek(question_position);
    let milestone_positions =
        std::iter::from_fn(|| Milestone::advance_to_next(&mut future_session).map(|_| future_session.position()));
    let write_outcome_positions = outcomes.fates.iter().map(|fate| fate.position).take(MILESTONES_MAX);
    let positions: BTreeSet<u64> =
        milestone_positions.take(MILESTONES_MAX).chain(write_outcome_positions).chain(extra_positions).collect();
    let option_at = |position| {
        future_session.seek(position);
        // The headline of the answer at this position, or else that of the ordinary narration during playback.
        let answer = Answer::at(&future_session, outcomes.fate_at(position));
        let headline = answer.map_or_else(|| narration(&future_session, false).headline, |answer| answer.headline);
        let headline = wording::plain(&future_session, &headline);
        let text =
            label!("share-ending-option", time = language().time(future_session.playhead_us()), headline = headline);
        EndingOption { position, text }
    };
    positions.into_iter().filter(|&position| position > question_position).map(option_at).collect()
}
