//! The released calls of `hunt` and `experiment` agree with their successors.

use raftwerk::experiment::{Design, Preset, Study};
use raftwerk::hunt::{
    Bounds, ExhaustiveSearch, Found, FoundRun, RandomRun, RandomSearch, RunShrinker, SearchCriteria, SearchFinding,
    any_record, any_record_without, minimal_cluster, random_record, random_record_without_rule, shrink, small, without,
    without_action,
};
use raftwerk::raft::Family;
use raftwerk::scenario::{Record, Run};
use raftwerk::session::Session;
use serde_json::json;

/// Without this rule, a search soon finds two leaders in one term.
const RULE: &str = "one_vote";

fn released(found: Found) -> (SearchFinding, Run) {
    (found.shows, found.record.into())
}

fn successor(found: FoundRun) -> (SearchFinding, Run) {
    (found.shows, found.run)
}

#[test]
fn the_released_generators_give_the_same_clusters() {
    for seed in 0..20 {
        assert_eq!(Run::from(any_record(seed)), random_record(seed));
        for rule in [RULE, "check_prev", "no_such_rule"] {
            assert_eq!(any_record_without(rule, seed).map(Run::from), random_record_without_rule(rule, seed));
        }
    }
    for family in Family::ALL {
        for off in [None, Some(RULE), Some("no_such_rule")] {
            assert_eq!(small(family, off).map(Run::from), minimal_cluster(family, off));
        }
    }
}

#[test]
fn a_random_run_injects_the_same_faults_and_finds_the_same_violation() {
    let finds_violation = |seed| {
        let mut old = RandomRun::new(any_record_without(RULE, seed).unwrap());
        let mut new = RandomRun::starting_from(random_record_without_rule(RULE, seed).unwrap());
        let found = new.advance(500).map(successor);
        assert_eq!(old.go(500).map(released), found, "seed {seed}");
        assert_eq!(Run::from(old.record()), new.run(), "seed {seed}");
        found.is_some()
    };
    assert!((0..200).any(finds_violation));
}

#[test]
fn an_exhaustive_search_finds_the_same_run() {
    let bounds = Bounds { epochs: 2, writes: 1, restarts: 1 };
    let mut old = ExhaustiveSearch::new(small(Family::Classic, Some(RULE)).unwrap(), bounds);
    let mut new = ExhaustiveSearch::of(minimal_cluster(Family::Classic, Some(RULE)).unwrap(), bounds);
    let expected = (0..6).find_map(|_| new.explore()).unwrap();
    assert_eq!(released((0..6).find_map(|_| old.deepen()).unwrap()), successor(expected));
}

#[test]
fn a_random_search_finds_and_shrinks_the_same_run() {
    let criteria = SearchCriteria { off: Some(RULE.into()), ..SearchCriteria::default() };
    let (mut old, mut new) = (RandomSearch::new(criteria.clone(), 1), RandomSearch::new(criteria, 1));
    let old = (0..100).find_map(|_| old.go(10_000)).unwrap();
    let new = (0..100).find_map(|_| new.search(10_000)).unwrap();
    assert_eq!(released(old.clone()), successor(new.clone()));

    let session = Session::from_run(new.run.clone()).unwrap();
    assert_eq!(released(Found::here(&session).unwrap()), successor(FoundRun::here(&session).unwrap()));
    assert_eq!(Run::from(without(&old.record, 1)), without_action(&new.run, 1));

    let (mut old_shrinker, mut new_shrinker) = (RunShrinker::new(old.clone()), RunShrinker::of(new.clone()));
    for _ in 0..20 {
        assert_eq!(old_shrinker.step(), new_shrinker.step());
        assert_eq!(released(old_shrinker.least().clone()), successor(new_shrinker.smallest().clone()));
    }
    assert_eq!(released(shrink(old)), successor(new.shrunk()));
}

#[test]
fn a_study_of_a_record_has_the_same_defaults_and_trials() {
    let design = || serde_json::from_value::<Design>(json!({ "preset": "cold_start", "trials": 2 })).unwrap();
    for family in Family::ALL {
        let (record, run) = (Record::of(family), Run::of(family));
        for preset in Preset::ALL {
            assert_eq!(preset.effective_defaults(&record), preset.defaults_for(&run));
        }
        let (old, new) = (Study::new(&record, design()).unwrap(), Study::of(&run, design()).unwrap());
        assert_eq!(Run::from(old.run(0, 1).unwrap()), new.trial_run(0, 1).unwrap());
        assert_eq!(old.run(0, 2).unwrap_err(), new.trial_run(0, 2).unwrap_err());
    }
}
