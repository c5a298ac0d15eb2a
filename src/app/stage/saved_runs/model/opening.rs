//! Opens a run by replaying a few thousand events per frame, so that the page stays responsive. A long replay asks for
//! confirmation.

use crate::document::encoded_run::EncodedRun;
use crate::scenario::InputError;
use crate::session::{Opening, SavedBranch, Session};

/// The most steps that are replayed in one tick.
const STEPS_PER_TICK: u64 = 15_000;
/// The time after which a replay asks for confirmation, in milliseconds.
const CONFIRM_AFTER_MS: f64 = 2_000.0;
/// A replay with more steps than this asks for confirmation before it starts.
const CONFIRM_ABOVE_STEPS: u64 = 2_000_000;
/// The time after which a replay shows its progress, in milliseconds.
const PROGRESS_DELAY_MS: f64 = 100.0;

/// The progress of a replay.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Progress {
    /// The number of events replayed so far.
    pub replayed_events: u64,
    /// The total number of events.
    pub total_events: u64,
    /// Whether the replay is waiting for the user's confirmation.
    pub awaits_confirmation: bool,
}

/// A run that is being replayed.
#[derive(Clone, Debug)]
pub(crate) struct Replay {
    /// Each branch of the run with its replay. The current branch comes first.
    branches: Vec<(SavedBranch, Opening)>,
    lasted_ms: f64,
    /// Whether the replay is waiting for confirmation, and whether the user has already given it.
    awaits_confirmation: bool,
    is_confirmed: bool,
}

impl Replay {
    pub(crate) fn new(branches: Vec<SavedBranch>) -> Result<Self, InputError> {
        let mut replay = Self { branches: Vec::new(), lasted_ms: 0.0, awaits_confirmation: false, is_confirmed: false };
        for saved_branch in branches {
            let opening = Opening::of(saved_branch.run.clone())?.extended_to(saved_branch.length);
            replay.branches.push((saved_branch, opening));
        }
        let (_, total_steps) = replay.step_counts();
        replay.awaits_confirmation = total_steps > CONFIRM_ABOVE_STEPS;
        Ok(replay)
    }

    /// The steps replayed so far and in total, over all branches.
    fn step_counts(&self) -> (u64, u64) {
        let progress = self.branches.iter().map(|(_, opening)| opening.progress());
        progress.fold((0, 0), |(done_sum, total_sum), (done, total)| (done_sum + done, total_sum + total))
    }

    /// Whether the replay may continue without confirmation.
    pub(crate) const fn may_continue(&self) -> bool {
        !self.awaits_confirmation
    }

    /// The progress, once the replay has lasted long enough to be shown or needs confirmation.
    pub(crate) fn progress(&self) -> Option<Progress> {
        let (replayed_steps, total_steps) = self.step_counts();
        let is_shown = self.awaits_confirmation || self.lasted_ms > PROGRESS_DELAY_MS;
        is_shown.then_some(Progress {
            replayed_events: replayed_steps,
            total_events: total_steps,
            awaits_confirmation: self.awaits_confirmation,
        })
    }

    /// Records the user's confirmation. The replay does not ask again.
    pub(crate) const fn confirm(&mut self) {
        (self.awaits_confirmation, self.is_confirmed) = (false, true);
    }

    /// Replays one tick's worth of steps. Returns true if the replay is complete.
    pub(crate) fn advance(&mut self, elapsed_ms: f64) -> Result<bool, InputError> {
        self.lasted_ms += elapsed_ms;
        let (mut step_budget, mut is_complete) = (STEPS_PER_TICK, true);
        for (_, opening) in &mut self.branches {
            let (replayed_steps, total_steps) = opening.progress();
            is_complete = replayed_steps == total_steps || opening.go_on(step_budget)?;
            if !is_complete {
                break;
            }
            step_budget = step_budget.saturating_sub(total_steps - replayed_steps);
        }
        // A replay that is half done does not ask, because the rest takes less time than the user has already waited.
        let (replayed_steps, total_steps) = self.step_counts();
        self.awaits_confirmation =
            !is_complete && !self.is_confirmed && self.lasted_ms > CONFIRM_AFTER_MS && replayed_steps < total_steps / 2;
        Ok(is_complete)
    }

    /// Joins the replayed branches into one session.
    pub(crate) fn finish(self) -> Result<Session, InputError> {
        let mut branches = self
            .branches
            .into_iter()
            .map(|(saved_branch, opening)| opening.finish().map(|session| session.into_branch(&saved_branch)));
        let mut session = branches.next().expect("a run has at least one branch")?;
        for branch in branches {
            session.add_branch(branch?);
        }
        Ok(session)
    }
}

/// Replays a stored run at once. `None` if it is invalid, or so long that opening it would need confirmation.
pub(crate) fn replay_stored_run(encoded_run: &EncodedRun) -> Option<Session> {
    let mut replay = Replay::new(encoded_run.branches().ok()?).ok().filter(Replay::may_continue)?;
    while !replay.advance(0.0).ok()? {}
    replay.finish().ok()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::Run;

    #[test]
    fn a_slow_replay_asks_only_while_most_of_it_is_ahead() {
        for (fast_ticks, is_asking) in [(0, true), (2, false)] {
            let mut run = Run::newcomer();
            run.position = 4 * STEPS_PER_TICK;
            let mut replay = Replay::new(vec![run.into()]).unwrap();
            (0..fast_ticks).for_each(|_| assert_eq!(replay.advance(1.0), Ok(false)));
            assert_eq!(replay.advance(10.0 * CONFIRM_AFTER_MS), Ok(false));
            assert_eq!(replay.progress().unwrap().awaits_confirmation, is_asking);
        }
    }
}
