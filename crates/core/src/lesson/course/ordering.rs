//! A question in a lesson that asks the student to put the statements of an argument in order, by selecting them one
//! after the other. A statement that is selected too early is marked as a mistake, and the student tries again.

use super::step::Prompt;
use super::{Course, Stage};

/// The student's progress. Each number is the index of a choice.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Ordering {
    /// The choices that have been placed correctly, in order.
    pub placed: Vec<usize>,
    /// The last choice, if it came too early.
    pub mistake: Option<usize>,
}

impl Course {
    /// `None` if the current step is not an ordering question. Once the step is closed, all choices are placed.
    pub fn ordering(&self) -> Option<Ordering> {
        let Prompt::Order(correct_order) = &self.current_step().prompt else { return None };
        // `Told` means that the question is still open.
        Some(if self.stage == Stage::Told {
            self.ordering.clone()
        } else {
            Ordering { placed: correct_order.clone(), mistake: None }
        })
    }

    /// Tries a choice as the next item in the order. Returns false if no ordering question is open.
    pub(super) fn place_next(&mut self, choice: usize) -> bool {
        let Some(Prompt::Order(correct_order)) = self.open_prompt() else { return false };
        let remaining_choices = &correct_order[self.ordering.placed.len()..];
        if remaining_choices == [choice] {
            self.ordering = Ordering::default();
            self.mark_solved();
        } else if remaining_choices.first() == Some(&choice) {
            self.ordering.placed.push(choice);
            self.ordering.mistake = None;
        } else if remaining_choices.contains(&choice) {
            self.ordering.mistake = Some(choice);
        }
        true
    }
}
