//! Mistakes in *Play a node*, on the student's page and in the lecturer's tables.

use super::super::assignment::Assignment;
use super::super::collection::{Collection, Content};
use super::super::report::Report;
use super::super::submission::AnswerValues;
use super::super::table::Cell;
use super::super::work::{MissedRule, StudentWork};
use super::{Storage, student_id};
use crate::app::places::practice::model::review::rule_name;
use crate::practice::{Field, Problem, term_rule};

fn runs(count: usize) -> Assignment {
    Assignment::new(&[0, 0, 0, 0, 0, count].map(|count| count.to_string()), &[], 7).unwrap()
}

fn correct_answer(problem: &Problem) -> AnswerValues {
    problem.answer().into_iter().map(|(_, values)| values).collect()
}

fn graded(work: &StudentWork) -> Report {
    let storage = &mut Storage::default();
    let mut collection = Collection::open(work.assignment, storage);
    assert_eq!(collection.add(&[(String::new(), Content::Text(work.result_text()))], storage), Ok(1));
    while collection.grade_next(&[]) {}
    Report::new(&collection)
}

/// The names of the rules that have a wrong answer under *By rule*.
fn wrong_rules(report: &Report) -> Vec<String> {
    report.rule_table.rows.iter().filter(|row| row[2] != Cell::Number(0)).map(|row| row[0].text()).collect()
}

#[test]
fn a_mistake_in_any_field_of_a_run_reaches_both_tables() {
    let mut work = StudentWork::open(runs(1), student_id("ada"), &mut Storage::default());
    let problem = work.attempts[0].problem.clone();
    for field_index in 0..problem.answer().len() {
        let mut answer = correct_answer(&problem);
        answer[field_index][0] ^= 1;
        work.attempts[0].restore(&answer);
        let report = graded(&work);
        let [rule] = &wrong_rules(&report)[..] else { panic!("field {field_index}") };
        assert!(report.student_table.to_csv(false).contains(rule), "field {field_index}");
    }
}

/// The index of each field in which the student gives their term.
fn term_fields(problem: &Problem) -> Vec<usize> {
    let fields = problem.answer().into_iter().enumerate();
    fields.filter(|(_, (field, _))| *field == Field::Term).map(|(index, _)| index).collect()
}

#[test]
fn every_mistake_in_a_decision_counts_for_its_rule_but_the_decision_is_wrong_once() {
    let mut work = StudentWork::open(runs(1), student_id("ada"), &mut Storage::default());
    let problem = work.attempts[0].problem.clone();
    let mut answer = correct_answer(&problem);
    // The first decision is about a request, and begins with the reply and the term.
    answer[0][0] ^= 1;
    answer[1][0] ^= 1;
    work.attempts[0].restore(&answer);
    let report = graded(&work);

    let missed_rules = wrong_rules(&report);
    assert!(missed_rules.len() == 2 && missed_rules.contains(&rule_name(term_rule())), "{missed_rules:?}");
    let decision_count = problem.decisions().len();
    let [.., correct_decisions, rules_to_review, _note] = &report.student_table.rows[0][..] else { panic!() };
    assert_eq!(*correct_decisions, Cell::Number(100 * (decision_count - 1) / decision_count));
    assert_eq!(rules_to_review.text(), missed_rules.join(", "));
}

#[test]
fn a_student_sees_each_missed_rule_once_with_its_problems() {
    let mut work = StudentWork::open(runs(3), student_id("ada"), &mut Storage::default());
    for index in [0, 2] {
        let attempt = &mut work.attempts[index];
        let mut answer = correct_answer(&attempt.problem);
        term_fields(&attempt.problem).into_iter().for_each(|field_index| answer[field_index][0] ^= 1);
        attempt.restore(&answer);
    }
    assert_eq!(work.missed_rules(), [MissedRule { rule: term_rule(), problem_numbers: vec![1, 3] }]);
}
