//! The steps of a course that are challenges.

use super::Course;
use super::step::{Prompt, Step};
use crate::lesson::challenge::{Attempt, Outcome};
use crate::session::Session;

impl Course {
    /// The attempt, if the current step is a challenge.
    pub(crate) fn attempt(&self) -> Option<&Attempt> {
        if let Prompt::Challenge(attempt) = &self.current().prompt { Some(attempt) } else { None }
    }

    pub(crate) fn attempt_mut(&mut self) -> Option<&mut Attempt> {
        if let Prompt::Challenge(attempt) = &mut self.steps[self.index].prompt { Some(attempt) } else { None }
    }

    pub(crate) fn precedes_challenge(&self) -> bool {
        self.steps.get(self.index + 1).is_some_and(Step::is_challenge)
    }

    /// Whether the current step is finished, and only challenges follow it.
    pub(crate) fn is_read(&self) -> bool {
        self.is_step_finished() && self.steps[self.index + 1..].iter().all(Step::is_challenge)
    }

    /// Judges the open challenge. Returns true if the attempt has just ended.
    pub(crate) fn watch_challenge(&mut self, session: &Session, is_paused: bool) -> bool {
        let is_open = self.is_open();
        let outcome = self.attempt_mut().filter(|_| is_open).and_then(|attempt| attempt.watch(session, is_paused));
        if outcome == Some(Outcome::Solved) {
            self.solve();
        }
        outcome.is_some()
    }
}
