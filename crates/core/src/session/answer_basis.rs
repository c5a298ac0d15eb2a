//! What the answer to a [received question](super::received) rests on, so that a changed run can be recognised.

use crate::scenario::{Chapter, ChosenEnding};
use crate::sim::{Command, History};
use std::rc::Rc;

/// The actions on which an author's answer rests.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct AnswerBasis {
    /// Each with its position.
    moves: Vec<(u64, Command)>,
    /// The number of scheduled actions, whether they have been performed or not.
    plan_count: usize,
}

impl AnswerBasis {
    /// `None` unless the chapters are one question with an answer or an ending.
    pub(super) fn of(chapters: &[Chapter], history: &History) -> Option<Rc<Self>> {
        let [question] = chapters else { return None };
        let end = match question.ending {
            Some(ChosenEnding::Until(position)) => position,
            Some(ChosenEnding::NextLeader) => question.position,
            None if question.answer.is_empty() => return None,
            None => u64::MAX,
        };
        let moves = history.commands().iter().filter(|placed| !placed.is_planned && placed.step < end);
        let performed_plan_count = history.commands().iter().filter(|placed| placed.is_planned).count();
        Some(Rc::new(Self {
            moves: moves.map(|placed| (placed.step, placed.command)).collect(),
            plan_count: if end > question.position { performed_plan_count + history.all_scheduled().len() } else { 0 },
        }))
    }
}
