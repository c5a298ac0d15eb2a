//! First answers under reloads, other tabs, other students and failing storage.

use super::super::work::StudentWork;
use super::{Storage, assignment, student_id};
use crate::app::places::assignments::model::assignment::Assignment;
use crate::app::places::assignments::model::assignment::ChallengeFormat;
use crate::app::places::assignments::model::collection::{Collection, Content};
use crate::app::places::assignments::model::report::Report;
use crate::app::places::assignments::model::table::Cell;
use crate::app::places::practice::model::AnswerMsg;
use crate::app::places::practice::model::draft::{Edit, receiver_state};
use crate::app::places::practice::model::tests::solve;
use crate::practice::Field;

const COMMITS: [usize; 5] = [0, 0, 0, 3, 0];

fn answer(work: &mut StudentWork, index: usize, commit: u64, storage: &mut Storage) {
    work.update(index, AnswerMsg::Edit(Edit::Choose(Field::CommitIndex, commit)), storage);
    work.update(index, AnswerMsg::Submit, storage);
}

fn answers(work: &StudentWork) -> Vec<Option<u64>> {
    work.attempts.iter().map(|attempt| Some(attempt.complete_answer()?[0][0])).collect()
}

#[test]
fn neither_a_reload_nor_another_tab_replaces_a_first_answer() {
    let storage = &mut Storage::default();
    let [mut first, mut second] =
        ["ab1", "AB 1"].map(|typed| StudentWork::open(assignment(COMMITS), student_id(typed), storage));
    answer(&mut first, 0, 71, storage);
    answer(&mut first, 0, 72, storage);
    answer(&mut second, 0, 73, storage);
    answer(&mut second, 2, 74, storage);

    let mut reloaded = StudentWork::resume(assignment(COMMITS), storage).unwrap();
    answer(&mut reloaded, 2, 75, storage);
    first.synchronise(storage);
    for work in [first, second, reloaded] {
        assert_eq!(
            (answers(&work), work.next_unanswered(0), work.is_saved),
            (vec![Some(71), None, Some(74)], Some(1), true)
        );
        assert!(work.result_text().contains("2 of 3 answered: RWRESULT1-") && work.result_text().contains("X71BB74-"));
    }
}

#[test]
fn students_and_assignments_in_one_browser_are_separate() {
    let storage = &mut Storage::default();
    let mut first = StudentWork::open(assignment(COMMITS), student_id("007"), storage);
    answer(&mut first, 0, 71, storage);
    first.close(storage);
    assert!(StudentWork::resume(assignment(COMMITS), storage).is_none());
    answer(&mut StudentWork::open(assignment(COMMITS), student_id("7"), storage), 1, 72, storage);
    assert_eq!(answers(&StudentWork::resume(assignment(COMMITS), storage).unwrap()), [None, Some(72), None]);
    assert_eq!(answers(&StudentWork::open(assignment(COMMITS), student_id("007"), storage)), [Some(71), None, None]);
    assert_eq!(answers(&StudentWork::open(assignment([0, 0, 0, 1, 0]), student_id("007"), storage)), [None]);
}

#[test]
fn an_answer_that_cannot_be_saved_is_reported_and_saved_later() {
    let storage = &mut Storage { is_full: true, ..Storage::default() };
    let mut work = StudentWork::open(assignment(COMMITS), student_id("007"), storage);
    answer(&mut work, 0, 71, storage);
    assert_eq!((work.is_saved, work.answered_count()), (false, 1));
    storage.is_full = false;
    answer(&mut work, 1, 72, storage);
    assert!(work.is_saved);
    assert_eq!(answers(&StudentWork::resume(assignment(COMMITS), storage).unwrap()), [Some(71), Some(72), None]);
}

#[test]
fn stored_answers_open_and_an_unreadable_one_is_kept() {
    let storage = &mut Storage::default();
    let key = |number| format!("assignment-answer.1.0000000300482913.303037.{number}");
    storage.local.borrow_mut().extend([(key(1), "4".into()), (key(2), "{later}".into())]);
    let mut work = StudentWork::open(assignment(COMMITS), student_id("007"), storage);
    answer(&mut work, 1, 5, storage);
    assert_eq!((answers(&work), work.is_saved), (vec![Some(4), Some(5), None], false));
    assert_eq!(storage.local.borrow()[&key(2)], "{later}");
}

#[test]
fn an_assigned_run_continues_after_a_reload_and_is_graded_by_decision() {
    let storage = &mut Storage::default();
    let counts = ["", "", "", "", "", "1"].map(String::from);
    for (challenges, format, version) in [
        (&[][..], ChallengeFormat::Fixed, '3'),
        (&[12_345], ChallengeFormat::Fixed, '3'),
        (&[12_345], ChallengeFormat::Varied, '4'),
        (&[12_345], ChallengeFormat::WithFailures, '5'),
    ] {
        let mut assignment = Assignment::new(&counts, challenges, 7).unwrap();
        assignment.format = format;
        assert_eq!((Assignment::from_code(&assignment.code()), assignment.version()), (Ok(assignment), version));
    }
    let assignment = Assignment::new(&counts, &[], 7).unwrap();
    let mut work = StudentWork::open(assignment, student_id("007"), storage);
    let count = work.attempts[0].problem.decisions().len();
    for index in 1..count {
        solve(&mut work.attempts[0]);
        work.synchronise(storage);
        work = StudentWork::resume(assignment, storage).unwrap();
        assert_eq!((work.attempts[0].decision_index, work.answered_count()), (index, 0));
    }
    // The leader does not step down.
    let term = receiver_state(work.attempts[0].decision()).unwrap().term;
    for edit in [Edit::Choose(Field::Role, 2), Edit::Choose(Field::Term, term.into())] {
        work.update(0, AnswerMsg::Edit(edit), storage);
        work.update(0, AnswerMsg::Submit, storage);
    }
    let mut collection = Collection::open(assignment, storage);
    assert_eq!(collection.add(&[(String::new(), Content::Text(work.result_text()))], storage), Ok(1));
    while collection.grade_next(&[]) {}
    let row: Vec<_> = Report::new(&collection).student_table.rows[0].iter().map(Cell::text).collect();
    assert_eq!(row, ["007", "0", "1", "0", &(100 * (count - 1) / count).to_string(), "Higher term", ""]);
}
