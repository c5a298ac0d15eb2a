//! The grade of one problem in a student's [result](super::submission::Submission).

use crate::practice::{Mark, Problem};

/// The default is the grade of an unanswered problem.
#[derive(Clone, Debug, Default)]
pub struct Grade {
    /// A mark for each rule that a decision tests. Only *Play a node* has more than one decision.
    pub marks: Vec<Mark>,
    pub correct_decisions_percent: usize,
}

impl Grade {
    /// An answer with too few or too many fields counts as none.
    pub fn of(problem: &Problem, answer: &[Vec<u64>]) -> Self {
        if answer.len() != problem.answer().len() {
            return Self::default();
        }
        let is_right = |(decision, answer): &(&Problem, &[Vec<u64>])| decision.is_solved_by(answer);
        let correct_count = problem.split_answer(answer).filter(is_right).count();
        Self {
            marks: problem.marks(answer),
            correct_decisions_percent: 100 * correct_count / problem.decisions().len(),
        }
    }

    pub fn is_correct(&self) -> bool {
        !self.marks.is_empty() && self.marks.iter().all(|mark| mark.is_correct)
    }
}
