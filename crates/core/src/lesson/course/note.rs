//! Shows a lesson's closing chapter as a note under the previous answer, instead of on a screen of its own.
//!
//! The note remains a step, because links, stored progress and lectures count steps. Moving forwards or back passes
//! over it, but whatever names it still opens it.

use super::{Course, Origin};

impl Course {
    /// Whether this step is shown with the one before it. A lecture gives it a screen if it omits that step, or has
    /// nothing to continue with.
    pub(super) fn is_note(&self, index: usize) -> bool {
        let Some([previous, step, _next, ..]) = index.checked_sub(1).and_then(|start| self.steps.get(start..)) else {
            return false;
        };
        matches!(step.origin, Origin::Chapter(_, chapter) if step.notes.note_chapter == Some(chapter + 1))
            && previous.walkthrough_step_index == step.walkthrough_step_index
    }

    /// The note and the rule that follow the current step, once its answer is shown.
    pub fn closing_note(&self) -> Option<&str> {
        let index = self.step_index + 1;
        (self.is_step_finished() && self.is_note(index)).then(|| self.steps[index].wording.says.as_str())
    }

    /// Like [`place`](Self::place), but a note counts as part of the step before it.
    pub(super) fn place_without_notes(&self) -> (usize, usize) {
        let count_before = |end| (0..end).filter(|&index| !self.is_note(index)).count();
        (count_before(self.step_index + 1) - 1, count_before(self.steps.len()))
    }
}
