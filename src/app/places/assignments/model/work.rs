//! One student's answers to an [assignment](crate::app::places::assignments), and their storage. Only the first answer
//! to a problem counts.
//!
//! Each problem has a storage key of its own, whose value is only ever extended, so neither a reload nor another tab
//! can replace a first answer.

use super::assignment::{Assignment, problem};
use super::challenges;
use super::help::Counts;
use super::student_id::StudentId;
use super::submission::{Submission, decode_answer, encode_answer, hex};
use crate::app::common::model::environment::PageEnvironment;
use crate::app::places::practice::model::{AnswerMsg, Attempt};
use crate::label;

pub struct Work {
    pub assignment: Assignment,
    pub id: StudentId,
    pub attempts: Vec<Attempt>,
    /// The link to the solution of each challenge; empty until there is one.
    pub runs: Vec<String>,
    /// How much help the student had with each challenge; empty if the assignment does not record that.
    pub help: Vec<Counts>,
    /// Whether storage has every answer.
    pub is_saved: bool,
}

fn tab_key(assignment: &Assignment) -> String {
    format!("assignment-student.{}", assignment.digits())
}

impl Work {
    /// Starts or continues a student's work, and makes it the work of this tab.
    pub fn open(assignment: Assignment, id: StudentId, outside: &mut dyn PageEnvironment) -> Self {
        outside.set_tab_item(&tab_key(&assignment), id.text());
        let attempts = assignment.seeds(&id).into_iter().map(|seed| Attempt::new(problem(seed))).collect();
        let mut work = Self { assignment, id, attempts, runs: Vec::new(), help: Vec::new(), is_saved: true };
        work.synchronise(outside);
        work
    }

    /// The work that this tab had open before a reload.
    pub fn resume(assignment: Assignment, outside: &mut dyn PageEnvironment) -> Option<Self> {
        let id = StudentId::new(&outside.tab_item(&tab_key(&assignment))?).ok()?;
        Some(Self::open(assignment, id, outside))
    }

    /// Leaves the tab to another student.
    pub fn close(self, outside: &mut dyn PageEnvironment) {
        outside.set_tab_item(&tab_key(&self.assignment), "");
        challenges::release(&self.assignment, &self.id, outside);
    }

    /// Adopts the stored answers, and stores the others. An entry that cannot be read is left unchanged.
    pub fn synchronise(&mut self, outside: &mut dyn PageEnvironment) {
        let prefix = format!("assignment-answer.1.{}.{}", self.assignment.digits(), hex(self.id.key()));
        (self.runs, self.is_saved) = challenges::solutions(&self.assignment, &self.id, outside);
        self.help = challenges::help_counts(&self.assignment, &self.id, outside);
        for (number, attempt) in (1..).zip(&mut self.attempts) {
            let key = format!("{prefix}.{number}");
            match outside.item(&key).map_or(Some(Vec::new()), |text| decode_answer(attempt.problem.kind, &text)) {
                None => self.is_saved &= attempt.given().is_empty(),
                Some(stored) if attempt.given().len() > stored.len() && attempt.given().starts_with(&stored) => {
                    self.is_saved &= outside.set_item(&key, Some(&encode_answer(attempt.given())));
                }
                Some(stored) => attempt.restore(&stored),
            }
        }
    }

    /// Passes a message to the problem at `index`, and stores any new answer. An earlier answer from another tab takes
    /// precedence.
    pub fn update(&mut self, index: usize, msg: AnswerMsg, outside: &mut dyn PageEnvironment) {
        if self.attempts.get_mut(index).is_some_and(|attempt| attempt.update(msg)) {
            self.synchronise(outside);
        }
    }

    /// The first problem from an index onward that has no answer. The challenges are the last problems.
    pub fn unanswered(&self, from: usize) -> Option<usize> {
        let open =
            self.attempts.iter().map(|it| it.submitted().is_none()).chain(self.runs.iter().map(String::is_empty));
        open.skip(from).position(|is_open| is_open).map(|index| from + index)
    }

    pub fn answered(&self) -> usize {
        self.attempts.iter().filter(|attempt| attempt.submitted().is_some()).count()
            + self.runs.iter().filter(|link| !link.is_empty()).count()
    }

    /// The text to hand in. Its introduction is for people and is not read back.
    pub fn result(&self) -> String {
        let answers = self.attempts.iter().map(|attempt| attempt.submitted().map(<[_]>::to_vec)).collect();
        let code = Submission {
            assignment: self.assignment,
            id: self.id.clone(),
            answers,
            runs: self.runs.clone(),
            help: self.help.clone(),
        }
        .encode();
        label!(
            "assignment-result-text",
            id = self.id.shown(),
            answered = self.answered(),
            total = self.assignment.tasks(),
            code = code
        )
    }
}
