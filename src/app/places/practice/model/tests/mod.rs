//! Solves problems on the stage. `RAFTWERK_SEEDS=1000` plays that many runs.

use crate::app::places::practice::model::board::Board;
use crate::app::places::practice::model::draft::{Draft, Edit, receiver_state};
use crate::app::places::practice::model::prompt::{headline, number_options};
use crate::app::places::practice::model::replay::session_at;
use crate::app::places::practice::model::review::counterexample;
use crate::app::places::practice::model::{AnswerMsg, Attempt};
use crate::practice::{Case, Field, Kind, Problem};
use crate::scenario::Run;
use crate::session::Session;
use std::collections::{BTreeMap, BTreeSet};

mod extensions;
mod fields;
mod solver;

fn seeds() -> u64 {
    if crate::seeds::is_quick() { 60 } else { crate::seeds::seeds(200).end }
}

/// Answers the decision on screen as the solver does, and only with options that are offered.
pub fn solve(attempt: &mut Attempt) {
    let decision = attempt.decision().clone();
    while let Some(field) = attempt.current_field() {
        let board = Board::of(attempt);
        let event = board.message_card.as_ref().unwrap();
        assert!(
            board.link.is_none()
                && event.reaction.is_none()
                && event.rows.iter().all(|comparison| comparison.passed.is_none() && !comparison.is_deciding)
        );
        for edit in solver::solve(&headline(&decision), field, &board) {
            if let Edit::Choose(field, value) = edit {
                assert!(number_options(&decision, field, &attempt.draft).is_none_or(|it| it.contains(&value)));
            }
            attempt.update(AnswerMsg::Edit(edit));
        }
        attempt.update(AnswerMsg::Submit);
        assert!(!attempt.shows_errors, "{field:?}: {:?}", decision.question);
    }
    assert!(decision.is_solved_by(attempt.answer().unwrap()), "{:?}: {:?}", decision.question, attempt.answer());
    attempt.update(AnswerMsg::Continue);
}

#[test]
fn the_stage_and_figure_2_suffice_for_every_decision_of_a_run() {
    for seed in 0..seeds() {
        let mut attempt = Attempt::new(Problem::generate(Kind::Node, seed).unwrap());
        while attempt.complete_answer().is_none() {
            solve(&mut attempt);
        }
        assert!(attempt.is_correct() && attempt.replay.is_some(), "seed {seed}");
    }
}

#[test]
fn the_answer_to_a_single_problem_can_be_given_on_the_stage() {
    for kind in [Kind::Vote, Kind::Append, Kind::Commit] {
        (0..seeds()).for_each(|seed| solve(&mut Attempt::new(Problem::generate(kind, seed).unwrap())));
    }
}

#[test]
fn a_run_passes_through_all_roles_and_no_constant_answer_does_well() {
    let (mut rules, mut answers) = (BTreeSet::new(), BTreeMap::<String, BTreeMap<Vec<u64>, usize>>::new());
    for seed in 0..seeds().max(300) {
        let problem = Problem::generate(Kind::Node, seed).unwrap();
        let mut roles: Vec<_> = problem.decisions().iter().map(|it| receiver_state(it).unwrap().role).collect();
        assert!((8..=12).contains(&roles.len()), "seed {seed}");
        roles.dedup();
        assert_eq!(roles, Field::ROLES, "seed {seed}");
        for decision in problem.decisions() {
            let (field, mut value) = decision.answer().remove(0);
            value[0] -= if field == Field::CommitIndex { receiver_state(decision).unwrap().commit_index } else { 0 };
            rules.insert(decision.case.rule().id);
            *answers.entry(format!("{field:?}")).or_default().entry(value).or_default() += 1;
        }
    }
    assert_eq!(rules, Kind::Node.marked_rules().iter().map(|rule| rule.id).collect());
    for (field, counts) in answers {
        assert!(10 * counts.values().max().unwrap() <= 6 * counts.values().sum::<usize>(), "{field}: {counts:?}");
    }
}

#[test]
fn each_way_in_which_two_logs_compare_occurs_in_a_tenth_of_the_runs() {
    let runs: Vec<_> = (0..200).map(|seed| Problem::generate(Kind::Node, seed).unwrap()).collect();
    for case in [Case::OlderLastTerm, Case::ShorterLog, Case::NewerLastTerm, Case::LongEnoughLog] {
        let count = runs.iter().flat_map(Problem::decisions).filter(|problem| problem.case == case).count();
        assert!(10 * count >= runs.len(), "{case:?}: {count}");
    }
}

#[test]
fn a_seed_keeps_its_run_and_its_answers() {
    let line = |seed| {
        let problem = Problem::generate(Kind::Node, seed).unwrap();
        let answers: Vec<Vec<_>> =
            problem.decisions().iter().map(|it| it.answer().into_iter().map(|(_, values)| values).collect()).collect();
        format!("{seed} {} {answers:?}\n", session_at(&problem, 0, Some(problem.run.position)).sim().short_digest())
    };
    let all: String = (0..30).chain([u64::MAX]).map(line).collect();

    assert_eq!(all, std::fs::read_to_string("tests/golden/play-a-node.txt").unwrap());
}

#[test]
fn nothing_is_revealed_or_skipped_before_an_answer() {
    let mut attempt = Attempt::new(Problem::generate(Kind::Node, 1).unwrap());
    for msg in
        [AnswerMsg::Submit, AnswerMsg::Continue, AnswerMsg::Show(5), AnswerMsg::Reveal(true), AnswerMsg::Demonstrate(0)]
    {
        assert!(
            !attempt.update(msg) && attempt.decision_index == 0 && !attempt.is_revealed && attempt.replay.is_none(),
            "{msg:?}"
        );
    }
}

#[test]
fn each_counterexample_of_a_rule_violates_safety() {
    let links: BTreeSet<_> = Kind::Node.marked_rules().into_iter().filter_map(counterexample).collect();
    assert_eq!(links.len(), 8);
    for link in links {
        let mut session = Session::from_run(Run::from_link(link).unwrap().unwrap()).unwrap();
        assert!((0..2_000).any(|_| session.step() && !session.sim().violations().is_empty()), "{link}");
    }
}

#[test]
fn selecting_an_entry_twice_restores_the_answer() {
    let mut attempt = Attempt::new(Problem::generate(Kind::Append, 1).unwrap());
    for edit in (0..4).flat_map(|offset| [Edit::Truncate, Edit::Append, Edit::Commit].map(|edit| edit(offset))) {
        let edited = [edit; 2].map(|edit| {
            attempt.update(AnswerMsg::Edit(edit));
            attempt.draft != Draft::default()
        });
        assert_eq!(edited, [true, false], "{edit:?}");
    }
}

#[test]
fn only_the_sender_can_contest_the_latest_leader_in_the_picture() {
    let mut past_leaders = 0;
    for seed in crate::seeds::sample(0..seeds()).chain([499_931]) {
        let mut attempt = Attempt::new(Problem::generate(Kind::Node, seed).unwrap());
        while attempt.complete_answer().is_none() {
            let scene = Board::of(&attempt).scene;
            let sender = scene.flights[0].from;
            let leaders: Vec<_> =
                scene.nodes.iter().filter(|node| node.state_word == "leader").map(|node| node.id).collect();
            assert!(leaders.iter().filter(|&&id| id != sender).count() <= 1, "seed {seed}: {leaders:?}");
            past_leaders += scene.nodes.iter().filter(|node| node.name.contains("led term")).count();
            solve(&mut attempt);
        }
    }
    assert!(past_leaders > 0);
}
