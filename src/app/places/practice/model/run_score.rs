//! The student's best score in *Play a node*, the practice problem in which they make all of one node's decisions.
//! *Lessons* shows it, because that problem is a step of the [learning path](crate::lesson::path).

use super::attempt::Attempt;
use crate::app::common::model::environment::PageEnvironment;
use serde::{Deserialize, Serialize};

const STORAGE_KEY: &str = "played-node.1";

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RunScore {
    pub correct: usize,
    pub total: usize,
}

impl RunScore {
    /// The best result of a finished run.
    pub fn load(environment: &dyn PageEnvironment) -> Option<Self> {
        serde_json::from_str(&environment.item(STORAGE_KEY)?).ok()
    }

    /// Compares the shares of correct answers, by cross-multiplying the two fractions.
    const fn is_better_than(self, other: Self) -> bool {
        self.correct.saturating_mul(other.total) > other.correct.saturating_mul(self.total)
    }

    /// Stores the result of an attempt, if it is finished and better than the stored one.
    pub(super) fn record(attempt: &Attempt, environment: &mut dyn PageEnvironment) {
        let verdicts = attempt.verdicts();
        let score = Self { correct: verdicts.iter().filter(|&&is_correct| is_correct).count(), total: verdicts.len() };
        if attempt.complete_answer().is_some()
            && Self::load(environment).is_none_or(|stored_score| score.is_better_than(stored_score))
        {
            environment.set_item(STORAGE_KEY, serde_json::to_string(&score).ok().as_deref());
        }
    }
}
