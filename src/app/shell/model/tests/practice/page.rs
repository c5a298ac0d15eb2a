//! URLs, grading and stored progress.

use crate::app::common::model::environment::PageEnvironment;
use crate::app::common::model::test_storage::Storage;
use crate::app::places::practice::model::Request;
use crate::app::places::practice::model::progress::Progress;
use crate::practice::{Case, Kind, Problem};

const KEY: &str = "practice.1.vote.raft-current-term";

/// The `vote` seeds that count under [`KEY`].
fn seed(nth: usize) -> u64 {
    (0..).filter(|&seed| Kind::Vote.case(seed) == Case::StaleCandidate).nth(nth).unwrap()
}

fn parse(query: &str) -> Result<Request, String> {
    Request::parse(|name| {
        query.split('&').find_map(|pair| Some(pair.strip_prefix(name)?.strip_prefix('=')?.to_owned()))
    })
}

/// Counts an answer under the rule that the vote problem with this seed is about.
fn record_vote(progress: &mut Progress, seed: u64, is_correct: bool, storage: &mut Storage) {
    progress.record_under_rules(Kind::Vote, seed, is_correct, &[Kind::Vote.case(seed).rule()], storage);
}

#[test]
fn invalid_parameters_are_named() {
    for (query, error) in [
        ("practice=votes", "“votes” is not a problem type"),
        ("practice=vote&seed=-1", "“-1” is not a valid problem number"),
        ("practice=vote&seed=18446744073709551616", "from 0 to 18446744073709551615"),
        ("practice=vote&worksheet=0", "from 1 to 30"),
        ("practice=vote&worksheet=31", "from 1 to 30"),
    ] {
        assert!(parse(query).unwrap_err().contains(error), "{query}");
    }
    assert!(parse(&format!("practice={}", "x".repeat(100_000))).unwrap_err().len() < 200);
    let problems = parse("practice=vote&seed=18446744073709551615&worksheet=2").unwrap().problems().unwrap();
    assert_eq!(problems.iter().map(|it| it.seed).collect::<Vec<_>>(), [u64::MAX, 0]);
}

#[test]
fn every_part_of_an_answer_is_graded() {
    for kind in Kind::SINGLE_QUESTION {
        let problem = Problem::generate(kind, 1).unwrap();
        let correct: Vec<_> = problem.answer().into_iter().map(|(_, values)| values).collect();
        for wrong in 0..=correct.len() {
            let (mut given, mut progress, mut storage) = (correct.clone(), Progress::default(), Storage::default());
            given.iter_mut().skip(wrong).take(1).for_each(|values| *values = vec![9]);
            progress.record_answer(&problem, &given, &mut storage);
            assert_eq!(progress.totals(kind, &storage), (u64::from(wrong == correct.len()), 1), "{kind:?} {wrong}");
        }
    }
}

#[test]
fn a_missed_rule_comes_up_more_often_until_it_is_answered_correctly() {
    let frequency = |progress: &Progress, storage: &Storage| {
        let seeds = (0..1_000).map(|entropy| progress.next_seed(Kind::Vote, entropy, storage));
        seeds.filter(|&seed| Kind::Vote.case(seed) == Case::StaleCandidate).count()
    };
    for is_full in [false, true] {
        let (mut progress, mut storage) = (Progress::default(), Storage { is_full, ..Storage::default() });
        let usual = frequency(&progress, &storage);
        record_vote(&mut progress, seed(0), false, &mut storage);
        // Answering again after a reload does not count.
        record_vote(&mut progress, seed(0), true, &mut storage);
        assert!(frequency(&progress, &storage) > 2 * usual);
        (1..3).for_each(|nth| record_vote(&mut progress, seed(nth), true, &mut storage));
        assert_eq!((frequency(&progress, &storage), progress.totals(Kind::Vote, &storage)), (usual, (2, 3)));
    }
}

#[test]
fn two_tabs_and_a_failed_write_lose_no_answer() {
    let (mut first, mut second, mut storage) = (Progress::default(), Progress::default(), Storage::default());
    storage.set_item(KEY, Some(r#"{"correct":3,"missed":1,"reviews":1,"seed":"999"}"#));
    storage.is_full = true;
    record_vote(&mut first, seed(0), true, &mut storage);
    assert!(!first.is_saved());
    storage.is_full = false;
    record_vote(&mut second, seed(1), false, &mut storage);
    record_vote(&mut first, seed(2), true, &mut storage);
    assert!(first.is_saved());
    assert_eq!(second.totals(Kind::Vote, &storage), (5, 7));
}

#[test]
fn an_unreadable_entry_is_kept() {
    for text in ["{", "null", r#"{"correct":1,"missed":0,"reviews":0,"seed":"1","later":true}"#] {
        let (mut progress, mut storage) = (Progress::default(), Storage::default());
        storage.set_item(KEY, Some(text));
        record_vote(&mut progress, seed(0), true, &mut storage);
        assert_eq!((progress.is_saved(), storage.item(KEY).as_deref()), (false, Some(text)));
        assert_eq!(progress.totals(Kind::Vote, &storage), (1, 1));
    }
}
