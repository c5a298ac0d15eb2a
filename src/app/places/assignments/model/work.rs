//! One student's answers to an [assignment](crate::app::places::assignments), and their storage. Only the first answer
//! to a problem counts.
//!
//! Each problem has a storage key of its own, whose value is only ever extended, so neither a reload nor another tab
//! can replace a first answer.

use super::assignment::{Assignment, generate_problem};
use super::challenges;
use super::help::HelpCounts;
use super::student_id::StudentId;
use super::submission::{Submission, decode_answer, encode_answer, hex};
use crate::app::common::model::environment::PageEnvironment;
use crate::app::places::practice::model::progress::missed_rules;
use crate::app::places::practice::model::{AnswerMsg, Attempt};
use crate::label;
use crate::raft::checks::ProtocolRule;

pub struct StudentWork {
    pub assignment: Assignment,
    pub student_id: StudentId,
    pub attempts: Vec<Attempt>,
    /// The link to the solution of each challenge; empty until there is one.
    pub solution_links: Vec<String>,
    /// How much help the student had with each challenge; empty if the assignment does not record that.
    pub help_counts: Vec<HelpCounts>,
    /// Whether storage has every answer.
    pub is_saved: bool,
}

/// A rule that a student has got wrong, and the problems in which they did, counted from 1.
#[derive(Debug, PartialEq, Eq)]
pub struct MissedRule {
    pub rule: &'static ProtocolRule,
    pub problem_numbers: Vec<usize>,
}

/// The key in the tab's storage for the id of the student who is working on an assignment.
fn student_key(assignment: &Assignment) -> String {
    format!("assignment-student.{}", assignment.code_digits())
}

impl StudentWork {
    /// Starts or continues a student's work, and makes it the work of this tab.
    pub fn open(assignment: Assignment, student_id: StudentId, environment: &mut dyn PageEnvironment) -> Self {
        environment.set_tab_item(&student_key(&assignment), student_id.text());
        let attempts =
            assignment.seeds(&student_id).into_iter().map(|seed| Attempt::new(generate_problem(seed))).collect();
        let mut work = Self {
            assignment,
            student_id,
            attempts,
            solution_links: Vec::new(),
            help_counts: Vec::new(),
            is_saved: true,
        };
        work.synchronise(environment);
        work
    }

    /// The work that this tab had open before a reload.
    pub fn resume(assignment: Assignment, environment: &mut dyn PageEnvironment) -> Option<Self> {
        let student_id = StudentId::new(&environment.tab_item(&student_key(&assignment))?).ok()?;
        Some(Self::open(assignment, student_id, environment))
    }

    /// Signs the student out of this tab, so that another student can use it.
    pub fn close(self, environment: &mut dyn PageEnvironment) {
        environment.set_tab_item(&student_key(&self.assignment), "");
        challenges::release_claim(&self.assignment, &self.student_id, environment);
    }

    /// Loads the stored answers, and stores those that only this tab has. A stored answer that cannot be read is left
    /// unchanged.
    pub fn synchronise(&mut self, environment: &mut dyn PageEnvironment) {
        let key_prefix =
            format!("assignment-answer.1.{}.{}", self.assignment.code_digits(), hex(self.student_id.key()));
        (self.solution_links, self.is_saved) =
            challenges::solution_links(&self.assignment, &self.student_id, environment);
        self.help_counts = challenges::help_counts(&self.assignment, &self.student_id, environment);
        for (problem_number, attempt) in (1..).zip(&mut self.attempts) {
            let key = format!("{key_prefix}.{problem_number}");
            match environment.item(&key).map_or(Some(Vec::new()), |text| decode_answer(attempt.problem.kind, &text)) {
                // The stored text is unreadable, so an answer given in this tab cannot be saved.
                None => self.is_saved &= attempt.field_values().is_empty(),
                // This tab's answer is new, or continues the stored one with further decisions.
                Some(stored_answer)
                    if attempt.field_values().len() > stored_answer.len()
                        && attempt.field_values().starts_with(&stored_answer) =>
                {
                    self.is_saved &= environment.set_item(&key, Some(&encode_answer(attempt.field_values())));
                }
                Some(stored_answer) => attempt.restore(&stored_answer),
            }
        }
    }

    /// Passes a message to the problem at `index`, and stores any new answer. An earlier answer from another tab takes
    /// precedence.
    pub fn update(&mut self, index: usize, msg: AnswerMsg, environment: &mut dyn PageEnvironment) {
        if self.attempts.get_mut(index).is_some_and(|attempt| attempt.update(msg)) {
            self.synchronise(environment);
        }
    }

    /// The first problem from an index onward that has no answer. The challenges are the last problems.
    pub fn next_unanswered(&self, start_index: usize) -> Option<usize> {
        let unanswered_problem_flags = self.attempts.iter().map(|attempt| attempt.complete_answer().is_none());
        let unanswered_challenge_flags = self.solution_links.iter().map(String::is_empty);
        unanswered_problem_flags
            .chain(unanswered_challenge_flags)
            .skip(start_index)
            .position(|is_unanswered| is_unanswered)
            .map(|index| start_index + index)
    }

    pub fn answered_count(&self) -> usize {
        self.attempts.iter().filter(|attempt| attempt.complete_answer().is_some()).count()
            + self.solution_links.iter().filter(|link| !link.is_empty()).count()
    }

    /// Each rule once, in the order of the first mistakes.
    pub fn missed_rules(&self) -> Vec<MissedRule> {
        let mut list = Vec::<MissedRule>::new();
        for (number, attempt) in (1..).zip(&self.attempts) {
            for rule in missed_rules(&attempt.problem, attempt.complete_answer().unwrap_or_default()) {
                match list.iter_mut().find(|missed| missed.rule == rule) {
                    Some(missed) if missed.problem_numbers.contains(&number) => {}
                    Some(missed) => missed.problem_numbers.push(number),
                    None => list.push(MissedRule { rule, problem_numbers: vec![number] }),
                }
            }
        }
        list
    }

    /// The text to hand in. Its introduction is for people and is not read back.
    pub fn result_text(&self) -> String {
        let answers = self.attempts.iter().map(|attempt| attempt.complete_answer().map(<[_]>::to_vec)).collect();
        let submission_code = Submission {
            assignment: self.assignment,
            student_id: self.student_id.clone(),
            answers,
            solution_links: self.solution_links.clone(),
            help_counts: self.help_counts.clone(),
        }
        .encode();
        label!(
            "assignment-result-text",
            id = self.student_id.display_text(),
            answered = self.answered_count(),
            total = self.assignment.task_count(),
            code = submission_code
        )
    }
}
