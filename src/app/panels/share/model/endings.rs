//! The positions at which the sender of a question can let playback of the answer stop.

use crate::app::common::view::milestone::Milestone;
use crate::app::common::view::wording::{self, language};
use crate::app::stage::narration::view::answer::election_result;
use crate::app::stage::narration::view::summary::narration;
use crate::label;
use crate::session::Session;
use std::collections::BTreeSet;

/// How many of the following milestones are offered.
const MILESTONES_MAX: usize = 4;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EndingOption {
    pub position: u64,
    /// The time and the headline that the recipient will see.
    pub text: String,
}

/// The next milestones after the position `asked` and the `others`, in the order of the run.
pub fn ending_options(session: &Session, asked: u64, others: impl IntoIterator<Item = u64>) -> Vec<EndingOption> {
    let mut future = session.clone();
    future.seek(asked);
    let milestones = std::iter::from_fn(|| Milestone::advance_to_next(&mut future).map(|_| future.position()));
    let positions: BTreeSet<u64> = milestones.take(MILESTONES_MAX).chain(others).collect();
    let describe = |position| {
        future.seek(position);
        let summary = narration(&future, false);
        let result = election_result(&future).filter(|_| summary.broken.is_none());
        let headline = wording::plain(&future, &result.unwrap_or(summary.headline));
        let text = label!("share-ending-option", time = language().time(future.playhead_us()), headline = headline);
        EndingOption { position, text }
    };
    positions.into_iter().filter(|&position| position > asked).map(describe).collect()
}
