//! Properties of the generated problems.

use crate::app::places::practice::model::explanation::explanation;
use crate::app::places::practice::model::statement::exhibits;
use crate::app::shell::model::tests::practice::figure_2::solve;
use crate::practice::{Case, Delivery, Kind, Message, NodeState, Problem, Question};
use crate::raft::{ReplicaId, RoleKind, Verdict};
use crate::scenario::Run;
use crate::seeds::{is_quick, seeds};
use crate::session::Session;
use crate::sim::TraceEventKind;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

static PROBLEMS: LazyLock<Vec<Problem>> = LazyLock::new(|| {
    Kind::SINGLE_QUESTION
        .into_iter()
        .flat_map(|kind| seeds(100).map(move |seed| Problem::generate(kind, seed).unwrap()))
        .collect()
});

fn url(problem: &Problem) -> String {
    format!("?practice={}&seed={}", problem.kind.name(), problem.seed)
}

fn values(problem: &Problem) -> Vec<Vec<u64>> {
    problem.answer().into_iter().map(|(_, values)| values).collect()
}

fn log(session: &Session, id: ReplicaId) -> Vec<u32> {
    let log = session.sim().log(id).or_else(|| session.sim().disk_log(id)).unwrap();
    (0..log.end_offset()).map(|offset| log.get(offset).unwrap().epoch).collect()
}

fn assert_state(session: &Session, shown: &NodeState, url: &str) {
    let real = session.sim().status(shown.id).unwrap();
    assert_eq!(
        (real.role, real.epoch, real.voted, real.committed, &log(session, shown.id)),
        (shown.role, shown.term, shown.voted_for, Some(shown.commit_index), &shown.log),
        "{url}"
    );
}

fn assert_delivery(session: &mut Session, delivery: &Delivery, url: &str) {
    assert_state(session, &delivery.before, url);
    session.step();
    assert_state(session, &delivery.actual.state, url);
    let reply = session.last_step().iter().find_map(|event| match event.kind {
        TraceEventKind::Sent { summary, .. } if summary.verdict != Verdict::Request => {
            Some(summary.verdict != Verdict::Refused)
        }
        _ => None,
    });
    assert_eq!(reply, delivery.actual.reply, "{url}");
}

#[test]
fn the_statement_and_figure_2_determine_the_answer() {
    for problem in &*PROBLEMS {
        assert_eq!(solve(problem.kind, &exhibits(problem)), values(problem), "{}", url(problem));
    }
}

#[test]
fn the_answer_agrees_with_playing_the_linked_run() {
    for problem in &*PROBLEMS {
        let url = url(problem);
        for (index, (run, positions)) in problem.demonstrations().into_iter().enumerate() {
            let mut start = run.clone();
            start.position = positions.start;
            let mut session = Session::from_run(Run::from_link(&start.to_link()).unwrap().unwrap()).unwrap();
            let mut copy = session.clone();
            let ((), checks) = crate::raft::checks::record(|| positions.clone().for_each(|_| assert!(copy.step())));
            match &problem.question {
                Question::Delivery(delivery) => {
                    assert!(!delivery.is_violation(), "{url}");
                    assert_delivery(&mut session, delivery, &url);
                }
                Question::Response(_) | Question::Run { .. } => unreachable!(),
                Question::Bug { events, .. } => assert_delivery(&mut session, &events[index], &url),
                Question::Election(election) => {
                    assert_eq!(session.leader(), None, "{url}");
                    assert!(election.nodes.iter().all(|node| node.log == log(&session, node.id)), "{url}");
                    positions.for_each(|_| assert!(session.step()));
                    let id = election.candidacies[index].id;
                    let leads = session.sim().status(id).unwrap().role == RoleKind::Leader;
                    assert_eq!(leads, election.winners().contains(id), "{url}");
                }
            }
            // A follower records the conflict rule only if there is a conflict.
            if index == problem.deciding_demonstration() && problem.case != Case::KnownEntries {
                assert!(checks.iter().any(|it| it.rule == problem.case.rule()), "{url}");
            }
        }
        assert!(explanation(problem).concat().contains(|it: char| it.is_ascii_digit()), "{url}");
    }
}

/// The guesses that solve a problem: constant answers, constant choices, and copying a value from the statement.
fn winning_guesses(problem: &Problem) -> Vec<String> {
    let answer = values(problem);
    let mut guesses = vec![format!("{answer:?}"), format!("first part {:?}", answer[0])];
    let mut add = |name: &str, guess: Vec<u64>| guesses.extend((guess == answer[0]).then(|| name.to_owned()));
    match &problem.question {
        Question::Delivery(it) => {
            if let Message::Acknowledgement { index, .. } = it.message {
                add("unchanged", vec![it.before.commit_index]);
                add("one more", vec![it.before.commit_index + 1]);
                add("acknowledged index", vec![index]);
                add("whole log", vec![it.before.last_entry().1]);
            }
        }
        Question::Election(it) => {
            let running = || (1..).zip(&it.nodes).filter(|(_, node)| !it.crashed_nodes.contains(node.id));
            let longest = running().map(|(_, node)| node.log.len()).max().unwrap();
            add("all nodes", running().map(|it| it.0).collect());
            add("longest logs", running().filter(|(_, node)| node.log.len() == longest).map(|it| it.0).collect());
        }
        Question::Response(_) | Question::Run { .. } => unreachable!(),
        Question::Bug { .. } => guesses.push(format!("rule {:?}", answer[1])),
    }
    guesses
}

#[test]
fn every_rule_decides_some_problems_and_guessing_fails() {
    let rules = [
        "current-term higher-term one-vote up-to-date",
        "append conflict consistency follower-commit leader-term",
        "majority-votes up-to-date",
        "majority-match own-term",
        "conflict consistency leader-term one-vote own-term up-to-date",
    ];
    for (kind, rules) in Kind::SINGLE_QUESTION.into_iter().zip(rules) {
        let all: Vec<_> = PROBLEMS.iter().filter(|it| it.kind == kind).collect();
        let deciding: BTreeSet<_> = all.iter().map(|it| it.case.rule().id.trim_start_matches("raft-")).collect();
        if is_quick() {
            // Ten problems neither reach every rule nor give meaningful shares.
            assert!(deciding.is_subset(&rules.split(' ').collect()), "{deciding:?}");
            continue;
        }
        assert_eq!(deciding, rules.split(' ').collect());
        let mut wins = BTreeMap::<String, usize>::new();
        all.iter().flat_map(|it| winning_guesses(it)).for_each(|guess| *wins.entry(guess).or_default() += 1);
        let (guess, count) = wins.into_iter().max_by_key(|&(_, count)| count).unwrap();
        let distinct = all.iter().map(|it| format!("{:?}", exhibits(it))).collect::<BTreeSet<_>>().len();
        println!("{kind:?}: {distinct} of {} problems differ; the best guess, {guess}, solves {count}", all.len());
        assert!(count * 100 <= all.len() * 60 && distinct * 100 >= all.len() * 90);
    }
}
