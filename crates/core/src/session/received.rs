//! The question that a run has come with, in a link or a file.
//!
//! Its author's answer and ending describe the run as it was sent. They do not apply in a branch in which the reader has
//! changed what leads up to that ending, and they return if the reader undoes the change.

use super::Session;
use super::answer_basis::AnswerBasis;
use crate::scenario::Chapter;
use crate::sim::History;

impl Session {
    /// The run's chapters, as they apply to the branch with this history.
    pub(super) fn chapters_in(&self, history: &History) -> Vec<Chapter> {
        let chapters = &self.base.chapters;
        if AnswerBasis::of(chapters, history) == self.answer_basis {
            return chapters.clone();
        }
        chapters.iter().map(|question| Chapter { answer: String::new(), ending: None, ..question.clone() }).collect()
    }

    /// The note or the question that the run has come with. Several chapters are captions instead.
    #[must_use]
    pub fn received_question(&self) -> Option<Chapter> {
        if self.base.chapters.len() == 1 { self.chapters_in(&self.history).pop() } else { None }
    }

    /// Replaces the received question with the user's version of it, unless that belongs to another moment.
    pub(super) fn revise_received_question(&mut self, revised: Chapter) {
        if let [received] = self.base.chapters.as_mut_slice()
            && received.position == revised.position
        {
            *received = revised;
            self.answer_basis = AnswerBasis::of(&self.base.chapters, &self.history);
        }
    }
}
