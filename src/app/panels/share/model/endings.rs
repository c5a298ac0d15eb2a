//! The positions at which the sender of a question can let playback of the answer stop.

use crate::app::common::view::milestone::Milestone;
use crate::app::common::view::wording::{self, language};
use crate::app::stage::narration::view::answer::Answer;
use crate::app::stage::narration::view::summary::narration;
use crate::app::stage::run::model::ending::Outcomes;
use crate::label;
use crate::session::Session;
use std::collections::BTreeSet;

/// How many of the following milestones are offered, and how many fates of writes.
const MILESTONES_MAX: usize = 4;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EndingOption {
    pub position: u64,
    /// The time and the headline that the recipient will see.
    pub text: String,
}

/// The next milestones and fates after the position `asked`, and the `others`, in the order of the run.
pub fn ending_options(
    session: &Session,
    asked: u64,
    outcomes: &Outcomes,
    others: impl IntoIterator<Item = u64>,
) -> Vec<EndingOption> {
    let mut future = session.clone();
    future.seek(asked);
    let milestones = std::iter::from_fn(|| Milestone::advance_to_next(&mut future).map(|_| future.position()));
    let fates = outcomes.fates.iter().map(|fate| fate.position).take(MILESTONES_MAX);
    let positions: BTreeSet<u64> = milestones.take(MILESTONES_MAX).chain(fates).chain(others).collect();
    let describe = |position| {
        future.seek(position);
        let answer = Answer::at(&future, outcomes.fate_at(position));
        let headline = answer.map_or_else(|| narration(&future, false).headline, |answer| answer.headline);
        let headline = wording::plain(&future, &headline);
        let text = label!("share-ending-option", time = language().time(future.playhead_us()), headline = headline);
        EndingOption { position, text }
    };
    positions.into_iter().filter(|&position| position > asked).map(describe).collect()
}
