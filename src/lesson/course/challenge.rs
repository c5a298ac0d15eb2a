//! The challenge as the last chapter of a course.

use super::{Course, Stage};
use crate::lesson::challenge::{Attempt, Outcome};
use crate::session::Session;

impl Course {
    /// The number of chapters before the challenge.
    const fn story_length(&self) -> usize {
        self.lesson.chapters.len() - self.attempt.is_some() as usize
    }

    /// The attempt, if the current chapter is the challenge.
    pub(crate) fn attempt(&self) -> Option<&Attempt> {
        self.attempt.as_ref().filter(|_| self.chapter == self.story_length())
    }

    pub(crate) fn attempt_mut(&mut self) -> Option<&mut Attempt> {
        let is_current = self.chapter == self.story_length();
        self.attempt.as_mut().filter(|_| is_current)
    }

    pub(crate) const fn precedes_challenge(&self) -> bool {
        self.attempt.is_some() && self.chapter + 1 == self.story_length()
    }

    /// Whether the last chapter before the challenge has been read.
    pub(crate) fn is_read(&self) -> bool {
        self.chapter + 1 == self.story_length() && !self.is_open() && !matches!(self.stage, Stage::Guessed(_))
            || self.is_over()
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
