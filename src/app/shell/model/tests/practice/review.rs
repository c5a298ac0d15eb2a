//! A wrong answer is reviewed under the rule behind the wrong field.

use crate::app::common::model::environment::PageEnvironment;
use crate::app::common::model::test_storage::Storage;
use crate::app::places::practice::model::progress::Progress;
use crate::practice::{Case, Kind, Problem, Question};

type Values = Vec<Vec<u64>>;

fn problems(kind: Kind, case: Case) -> impl Iterator<Item = Problem> {
    (0..).filter(move |&seed| kind.case(seed) == case).map(move |seed| Problem::generate(kind, seed).unwrap())
}

fn submit(problem: &Problem, change: impl FnOnce(&mut Values), storage: &mut Storage) {
    let mut values = problem.answer().into_iter().map(|(_, values)| values).collect();
    change(&mut values);
    Progress::default().record_answer(problem, &values, storage);
}

fn due(kind: Kind, storage: &Storage) -> Vec<&'static str> {
    let scores = Progress::default().scores(kind, storage);
    scores.iter().filter(|(_, score)| score.reviews > 0).map(|(rule, _)| &rule.id["raft-".len()..]).collect()
}

/// The rules to review after the correct answer has been changed. The problem counts once, however many there are.
fn reviewed(problem: &Problem, change: impl FnOnce(&mut Values)) -> Vec<&'static str> {
    let mut storage = Storage::default();
    submit(problem, change, &mut storage);
    // Answering again after a reload changes nothing.
    submit(problem, |_| {}, &mut storage);
    assert_eq!(Progress::default().totals(problem.kind, &storage), (0, 1));
    due(problem.kind, &storage)
}

#[test]
fn a_wrong_term_does_not_count_against_the_log_comparison() {
    let problem = Problem::generate(Kind::Vote, 20_261_103).unwrap();
    assert_eq!(reviewed(&problem, |it| *it = vec![vec![0], vec![5]]), ["higher-term"]);
    assert_eq!(reviewed(&problem, |it| it[0] = vec![1]), ["up-to-date"]);
    assert_eq!(reviewed(&problem, |it| *it = vec![vec![1], vec![5]]), ["up-to-date", "higher-term"]);
}

#[test]
fn each_field_of_an_append_entries_answer_has_its_rule() {
    for (case, rules) in [
        (Case::StaleLeader, ["leader-term", "higher-term", "leader-term", "leader-term"]),
        (Case::MissingEntry, ["consistency", "higher-term", "consistency", "consistency"]),
        (Case::TermMismatch, ["consistency", "higher-term", "consistency", "consistency"]),
        (Case::Conflict, ["consistency", "higher-term", "conflict", "follower-commit"]),
        (Case::KnownEntries, ["consistency", "higher-term", "conflict", "follower-commit"]),
        (Case::NewEntries, ["consistency", "higher-term", "append", "follower-commit"]),
        (Case::CommitLimited, ["consistency", "higher-term", "append", "follower-commit"]),
    ] {
        let problem = problems(Kind::Append, case).next().unwrap();
        for (field, rule) in rules.into_iter().enumerate() {
            assert_eq!(reviewed(&problem, |it| it[field][0] ^= 1), [rule], "{case:?} {field}");
        }
        // The log and commitIndex follow from the wrong reply.
        assert_eq!(reviewed(&problem, |it| [0, 2, 3].into_iter().for_each(|field| it[field][0] ^= 1)), [rules[0]]);
    }
}

#[test]
fn a_wrong_commit_index_shows_which_condition_was_missed() {
    let old = problems(Kind::Commit, Case::OldTermEntry).next().unwrap();
    let majority = old.delivery().unwrap().correct.state.majority_index();
    assert_eq!(reviewed(&old, |it| it[0][0] = majority), ["own-term"]);
    assert_eq!(reviewed(&old, |it| it[0][0] = majority + 1), ["majority-match"]);
    let indirect = problems(Kind::Commit, Case::IndirectCommit).next().unwrap();
    assert_eq!(reviewed(&indirect, |it| it[0][0] = indirect.delivery().unwrap().before.commit_index), ["own-term"]);
    assert_eq!(reviewed(&indirect, |it| it[0][0] = u64::MAX), ["majority-match"]);
}

#[test]
fn wrong_winners_show_whether_logs_were_compared_or_votes_counted_wrongly() {
    // The running nodes with the most and with the least up-to-date log.
    let extremes = |problem: &Problem| {
        let Question::Election(election) = &problem.question else { unreachable!() };
        let logs: Vec<_> =
            election.candidacies.iter().map(|it| (election.nodes[it.id.index()].last_entry(), it.id)).collect();
        [logs.iter().max(), logs.iter().min()].map(|extreme| {
            logs.iter().filter(|it| it.0 == extreme.unwrap().0).map(|it| u64::from(it.1.0) + 1).collect::<Vec<_>>()
        })
    };
    let problem = problems(Kind::Election, Case::WinsDespiteRejection).next().unwrap();
    assert_eq!(reviewed(&problem, |it| it[0] = extremes(&problem)[1].clone()), ["up-to-date"]);
    let problem =
        problems(Kind::Election, Case::LongerLogLoses).find(|it| extremes(it)[0] != it.answer()[0].1).unwrap();
    assert_eq!(reviewed(&problem, |it| it[0] = extremes(&problem)[0].clone()), ["majority-votes"]);
    let problem = problems(Kind::Election, Case::TooFewRunning).next().unwrap();
    assert_eq!(reviewed(&problem, |it| it[0] = vec![1, 2, 3, 4, 5]), ["majority-votes"]);
}

#[test]
fn both_fields_of_a_bug_answer_count_for_the_disabled_rule() {
    let problem = problems(Kind::Bug, Case::AlreadyVoted).next().unwrap();
    for field in 0..2 {
        assert_eq!(reviewed(&problem, |it| it[field][0] = it[field][0] % 5 + 1), ["one-vote"]);
    }
}

#[test]
fn a_missed_term_brings_up_higher_terms_until_they_are_answered_correctly() {
    let adopts = |problem: &Problem| problem.delivery().is_some_and(|it| it.correct.state.term > it.before.term);
    let frequency = |storage: &Storage| {
        let seeds = (0..100).map(|entropy| Progress::default().next_seed(Kind::Append, entropy, storage));
        seeds.filter(|&seed| adopts(&Problem::generate(Kind::Append, seed).unwrap())).count()
    };
    let (mut storage, mut higher) = (Storage::default(), problems(Kind::Append, Case::TermMismatch).filter(adopts));
    let usual = frequency(&storage);
    submit(&higher.next().unwrap(), |it| it[1][0] -= 1, &mut storage);
    assert!(2 * frequency(&storage) > 3 * usual);
    higher.take(2).for_each(|problem| submit(&problem, |_| {}, &mut storage));
    assert_eq!((due(Kind::Append, &storage), Progress::default().totals(Kind::Append, &storage)), (vec![], (2, 3)));
}

#[test]
fn progress_stored_by_version_1_1_opens_without_loss() {
    for (kind, rules) in [
        (Kind::Vote, "current-term one-vote up-to-date higher-term"),
        (Kind::Append, "leader-term consistency conflict append follower-commit"),
        (Kind::Election, "up-to-date majority-votes"),
        (Kind::Commit, "majority-match own-term"),
        (Kind::Bug, "one-vote up-to-date leader-term consistency conflict own-term"),
    ] {
        let mut storage = Storage::default();
        for (correct, rule) in (1..).zip(rules.split(' ')) {
            let value = format!(r#"{{"correct":{correct},"missed":2,"reviews":3,"seed":"42"}}"#);
            storage.set_item(&format!("practice.1.{}.raft-{rule}", kind.name()), Some(&value));
        }
        // Problem 42 has been counted.
        submit(&Problem::generate(kind, 42).unwrap(), |it| it[0][0] ^= 1, &mut storage);
        let scores = Progress::default().scores(kind, &storage);
        let scores = scores.iter().filter(|(_, it)| it.missed > 0);
        let read: Vec<_> = scores.map(|(rule, it)| (rule.id.to_owned(), it.correct, it.missed, it.reviews)).collect();
        let stored = (1..).zip(rules.split(' ')).map(|(correct, rule)| (format!("raft-{rule}"), correct, 2, 3));
        assert_eq!(read, stored.collect::<Vec<_>>());
    }
}
