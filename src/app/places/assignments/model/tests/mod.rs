//! Assignments without a browser.

mod challenges;
mod collecting;
mod failures;
mod formats;
mod mail;
mod mistakes;
mod solving;

use super::assignment::{Assignment, generate_problem};
use super::student_id::StudentId;
use super::submission::Submission;
use crate::app::common::model::test_storage::Storage;

fn assignment(counts: [usize; 5]) -> Assignment {
    Assignment::new(&counts.map(|count| count.to_string()), &[], 482_913).unwrap()
}

fn student_id(typed: &str) -> StudentId {
    StudentId::new(typed).unwrap()
}

/// A result in which every answer is correct.
fn solved(assignment: Assignment, typed: &str) -> Submission {
    let answer = |seed| Some(generate_problem(seed).answer().into_iter().map(|(_, values)| values).collect());
    Submission {
        assignment,
        student_id: student_id(typed),
        solution_links: Vec::new(),
        help_counts: Vec::new(),
        answers: assignment.seeds(&student_id(typed)).into_iter().map(answer).collect(),
    }
}
