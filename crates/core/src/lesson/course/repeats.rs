//! Skips the chapters and exercises that a student on the [learning path](crate::lesson::path) would otherwise see
//! twice. A class, a lecture or a link still gets the whole lesson.

use super::Course;
use crate::lesson::path::{REPEATED_CHAPTERS, REPEATED_EXERCISES};

impl Course {
    /// Turns skipping on. Call this for a student who has finished the introductory [story](crate::lesson::story).
    pub const fn skip_repeats(&mut self) {
        self.skips_repeats = !self.has_class;
    }

    pub(super) fn skips_chapter(&self, index: usize) -> bool {
        self.skips_repeats && REPEATED_CHAPTERS.contains(&(self.name(), index + 1))
    }

    /// Whether the exercise that follows the current chapter is skipped.
    pub(super) fn skips_follow_up(&self) -> bool {
        self.skips_repeats && REPEATED_EXERCISES.contains(&(self.name(), self.step_index + 1))
    }

    /// The indexes of the steps that are still to come.
    pub(super) fn steps_ahead(&self) -> impl Iterator<Item = usize> {
        (self.step_index + 1..self.steps.len()).filter(|&index| !self.skips_chapter(index) && !self.is_note(index))
    }

    /// How many chapters were skipped just before the current one. It is 0 once the student has moved past the opening
    /// text of the chapter (`Stage::Told`).
    pub fn skipped_chapters(&self) -> usize {
        if self.stage == super::Stage::Told && !self.is_at_follow_up { self.skipped_chapters } else { 0 }
    }
}
