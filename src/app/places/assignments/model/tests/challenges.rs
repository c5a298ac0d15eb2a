//! Challenges in an assignment, from the lesson to the lecturer's table.

use super::{Storage, student_id};
use crate::app::places::assignments::model::assignment::{Assignment, ChallengeFormat, challenge_key};
use crate::app::places::assignments::model::challenges::{claim, is_solved};
use crate::app::places::assignments::model::collection::{Collection, Content};
use crate::app::places::assignments::model::report::Report;
use crate::app::places::assignments::model::table::{Cell, Table};
use crate::app::places::assignments::model::work::StudentWork;
use crate::app::places::practice::model::review;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::page::Page;
use crate::app::shell::model::tests::lessons::{LESSONS, lesson_named};
use crate::app::stage::cluster::model::actions::ClusterAction;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::lesson_player::{ChallengeMsg, LessonMsg};
use crate::lesson::{LessonStart, StudentResponse};
use crate::practice::Kind;
use crate::raft::ReplicaId;
use crate::scenario::Run;
use crate::sim::{Command, Plan};
use crate::text::{Failure, Notice};
use std::collections::BTreeSet;

/// Sends some messages, and then solves the case that is open.
fn solve_first_challenge(before: &[Effect], storage: &mut Storage) -> Option<Notice> {
    let mut page = Page::new("", storage);
    let start = LessonStart { chapter: 5, variant: 3, has_class: false };
    page.handle(PageMsg::BeginLesson(Box::new(lesson_named("who-leads").clone()), start), 0, storage);
    for effect in before {
        page.handle(effect.clone().into(), 0, storage);
    }
    let roles = page.context().challenge_attempt().unwrap().challenge.roles.clone();
    let node = |index: u8| ReplicaId(roles.get(usize::from(index)).map_or(index, |number| number - 1));
    let restart = |index| ClusterAction::Restart { node: node(index), is_wiped: false };
    for act in [restart(3), restart(4), ClusterAction::TimeOut(node(3))] {
        page.handle(Effect::Act(act).into(), 0, storage);
    }
    while page.playback.is_active() {
        page.handle(PageMsg::Tick(250.0), 0, storage);
    }
    page.notice
}

#[test]
fn a_solution_counts_with_full_storage_but_not_after_the_student_has_left() {
    let assignment = Assignment::new(&[], &[challenge_key("who-leads")], 7).unwrap();
    let outcome = |change: fn(StudentWork, &mut Storage)| {
        let storage = &mut Storage::default();
        claim(&assignment, &student_id("ada"), "", storage);
        change(StudentWork::open(assignment, student_id("ada"), storage), storage);
        let is_warned = matches!(solve_first_challenge(&[], storage), Some(Notice::Failed(Failure::SolutionNotSaved)));
        let work = StudentWork::open(assignment, student_id("ada"), storage);
        (work.answered_count(), work.is_saved, is_warned)
    };
    assert_eq!(outcome(|_, storage| storage.session.borrow_mut().clear()), (0, true, false));
    assert_eq!(outcome(|_, storage| storage.is_full = true), (1, false, true));
    assert_eq!(outcome(|work, storage| work.close(storage)), (0, true, false));
}

#[test]
fn a_solved_challenge_reaches_the_lecturer_and_counts_only_for_its_student() {
    let keys = ["who-leads", "timing"].map(challenge_key);
    let assignment = Assignment::from_code("2-0000000000-0000078769108916-A0440665").unwrap();
    assert_eq!(assignment.challenge_keys(), keys);
    assert_eq!(Assignment::from_code(&assignment.code()), Ok(assignment));
    let storage = &mut Storage::default();
    let before = StudentWork::open(assignment, student_id("ada"), storage).result_text();
    claim(&assignment, &student_id("ada"), "", storage);
    solve_first_challenge(&[], storage);
    let after = StudentWork::resume(assignment, storage).unwrap().result_text();
    let other = StudentWork::open(assignment, student_id("bo"), storage).result_text();

    let mut collection = Collection::open(assignment, storage);
    assert_eq!(collection.add(&[(String::new(), Content::Text([before, after, other].join("\n")))], storage), Ok(3));
    while collection.grade_next(&LESSONS) {}
    let rows = Report::new(&collection).student_table.rows;
    let scores: Vec<Vec<_>> = rows.iter().map(|row| row[..4].iter().map(Cell::text).collect()).collect();
    assert_eq!(scores, [["ada", "1", "1", "1"], ["bo", "0", "0", "0"]]);
}

#[test]
fn grading_replays_the_actions_and_trusts_nothing_else() {
    for lesson in LESSONS.iter().filter(|lesson| lesson.challenge.is_some()) {
        let (challenge, key) = (lesson.challenge.as_ref().unwrap(), challenge_key(&lesson.name));
        let formats = [ChallengeFormat::Fixed, ChallengeFormat::WithFailures];
        for (format, other) in formats.into_iter().zip(formats.into_iter().rev()) {
            let mut assignment = Assignment::new(&[], &[key], 7).unwrap();
            assignment.format = format;
            let (case, seed) = challenge.cases_and_seeds(!assignment.is_varied())[1];
            let [solved, untouched] =
                [case.solve(seed).unwrap().0, case.start(0, seed).unwrap()].map(|session| session.run().to_link());
            assert!(is_solved(&assignment, 0, &solved, &LESSONS), "{}", lesson.name);
            assert!(!is_solved(&assignment, 0, &untouched, &LESSONS), "{}", lesson.name);
            assignment.format = other;
            assert_eq!(is_solved(&assignment, 0, &solved, &LESSONS), challenge.cases.is_empty(), "{}", lesson.name);
        }
    }
    // Scheduled actions are ignored, so this run has a leader only in the student's own link.
    let mut forged: Run = lesson_named("who-leads").challenge.as_ref().unwrap().start(0, 1).unwrap().run().rewound();
    forged.commands.clear();
    forged.plans = vec![Plan { at_us: 20_000, command: Command::SetTimeout { replica: ReplicaId(3), after_us: 0 } }];
    for link in [&forged.to_link(), "", "1.damaged"] {
        assert!(!is_solved(&Assignment::from_digits("000000000000000787691").unwrap(), 0, link, &LESSONS));
    }
}

#[test]
fn keys_are_distinct_and_every_marked_rule_has_a_lesson() {
    assert_eq!(LESSONS.iter().map(|lesson| challenge_key(&lesson.name)).collect::<BTreeSet<_>>().len(), LESSONS.len());
    for rule in Kind::SINGLE_QUESTION.into_iter().flat_map(Kind::marked_rules) {
        assert!(lesson_named(review::lesson(rule).unwrap()).challenge.is_some());
    }
    assert!(Assignment::new(&[], &[1; 11], 7).unwrap_err().contains("at most 10"));
}

#[test]
fn plain_ids_match_a_roster_but_formulas_stay_text() {
    let rows = ["007", "张伟", "=1+1", "-2", "a;=1"].map(|id| vec![Cell::Id(id.into())]).into();
    let csv = Table { column_names: vec!["Id".into()], rows }.to_csv(true);
    let expected = [r#""007""#, r#""张伟""#, r#""=""=1+1""""#, r#""=""-2""""#, r#""=""a;=1""""#];
    assert_eq!(csv.lines().skip(1).collect::<Vec<_>>(), expected);
}

#[test]
fn the_lecturer_sees_the_help_that_a_student_had_before_solving() {
    let assignment = Assignment::from_code("4-0000000000-000007876911-980D3C6C").unwrap();
    let [hint, retry] = [ChallengeMsg::Hint, ChallengeMsg::Retry].map(Effect::Challenge);
    // The case decides which nodes are running.
    let attempt = (0..5).map(|id| Effect::Act(ClusterAction::TimeOut(ReplicaId(id))));
    let show_solution = Effect::Lesson(LessonMsg::Guess(StudentResponse::ShowMe));
    let help: Vec<_> =
        [retry.clone(), hint.clone(), hint].into_iter().chain(attempt).chain([show_solution, retry]).collect();
    let storage = &mut Storage::default();
    let results = [("ada", &help[..]), ("bo", &[])].map(|(name, before)| {
        claim(&assignment, &student_id(name), "", storage);
        assert_eq!(StudentWork::open(assignment, student_id(name), storage).next_unanswered(0), Some(0));
        solve_first_challenge(before, storage);
        solve_first_challenge(&help, storage);
        StudentWork::open(assignment, student_id(name), storage).result_text()
    });
    assert!(results[0].contains("X2A1-"));
    let mut collection = Collection::open(assignment, storage);
    assert_eq!(collection.add(&[(String::new(), Content::Text(results.join("\n")))], storage), Ok(2));
    while collection.grade_next(&LESSONS) {}
    let Table { column_names: columns, rows } = Report::new(&collection).student_table;
    assert_eq!(columns[4..6], ["Hints read", "Solutions shown"]);
    let cells: Vec<Vec<_>> = rows.iter().map(|row| row[3..6].iter().map(Cell::text).collect()).collect();
    assert_eq!(cells, [["1", "2", "1"], ["1", "0", "0"]]);
}
