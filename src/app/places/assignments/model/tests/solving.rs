//! First answers under reloads, other tabs, other students and failing storage.

use super::super::work::Work;
use super::{Storage, assignment, id};

const COMMITS: [usize; 5] = [0, 0, 0, 3, 0];

fn answer(work: &mut Work, index: usize, text: &str, storage: &mut Storage) {
    work.attempts[index].edit(0, text.to_owned());
    work.submit(index, storage);
}

fn answers(work: &Work) -> Vec<Option<u64>> {
    work.attempts.iter().map(|attempt| Some(attempt.submitted()?[0][0])).collect()
}

#[test]
fn neither_a_reload_nor_another_tab_replaces_a_first_answer() {
    let storage = &mut Storage::default();
    let [mut first, mut second] = ["ab1", "AB 1"].map(|typed| Work::open(assignment(COMMITS), id(typed), storage));
    answer(&mut first, 0, "71", storage);
    answer(&mut first, 0, "72", storage);
    answer(&mut second, 0, "73", storage);
    answer(&mut second, 2, "74", storage);
    answer(&mut second, 1, "not a number", storage);
    let mut reloaded = Work::resume(assignment(COMMITS), storage).unwrap();
    answer(&mut reloaded, 2, "75", storage);
    first.synchronise(storage);
    for work in [first, second, reloaded] {
        assert_eq!(
            (answers(&work), work.unanswered(0), work.is_saved),
            (vec![Some(71), None, Some(74)], Some(1), true)
        );
        assert!(work.result().contains("2 of 3 answered: RWRESULT1-") && work.result().contains("X71BB74-"));
    }
}

#[test]
fn students_and_assignments_in_one_browser_are_separate() {
    let storage = &mut Storage::default();
    let mut first = Work::open(assignment(COMMITS), id("007"), storage);
    answer(&mut first, 0, "71", storage);
    first.close(storage);
    assert!(Work::resume(assignment(COMMITS), storage).is_none());
    answer(&mut Work::open(assignment(COMMITS), id("7"), storage), 1, "72", storage);
    assert_eq!(answers(&Work::resume(assignment(COMMITS), storage).unwrap()), [None, Some(72), None]);
    assert_eq!(answers(&Work::open(assignment(COMMITS), id("007"), storage)), [Some(71), None, None]);
    assert_eq!(answers(&Work::open(assignment([0, 0, 0, 1, 0]), id("007"), storage)), [None]);
}

#[test]
fn an_answer_that_cannot_be_saved_is_reported_and_saved_later() {
    let storage = &mut Storage { is_full: true, ..Storage::default() };
    let mut work = Work::open(assignment(COMMITS), id("007"), storage);
    answer(&mut work, 0, "71", storage);
    assert_eq!((work.is_saved, work.answered()), (false, 1));
    storage.is_full = false;
    answer(&mut work, 1, "72", storage);
    assert!(work.is_saved);
    assert_eq!(answers(&Work::resume(assignment(COMMITS), storage).unwrap()), [Some(71), Some(72), None]);
}

#[test]
fn stored_answers_open_and_an_unreadable_one_is_kept() {
    let storage = &mut Storage::default();
    let key = |number| format!("assignment-answer.1.0000000300482913.303037.{number}");
    storage.items.extend([(key(1), "4".into()), (key(2), "{later}".into())]);
    let mut work = Work::open(assignment(COMMITS), id("007"), storage);
    answer(&mut work, 1, "5", storage);
    assert_eq!((answers(&work), work.is_saved), (vec![Some(4), Some(5), None], false));
    assert_eq!(storage.items[&key(2)], "{later}");
}
