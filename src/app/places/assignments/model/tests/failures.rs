//! Failed attempts at an assigned challenge, and the ready homework.

use super::{Storage, student_id};
use crate::app::places::assignments::model::assignment::{Assignment, ChallengeFormat, challenge_key};
use crate::app::places::assignments::model::challenges::{self, claim};
use crate::app::places::assignments::model::collection::{Collection, Content};
use crate::app::places::assignments::model::report::Report;
use crate::app::places::assignments::model::table::Table;
use crate::app::places::assignments::model::work::StudentWork;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::page::Page;
use crate::app::shell::model::tests::lessons::{LESSONS, lesson_named};
use crate::app::stage::cluster::model::actions::ClusterAction;
use crate::app::stage::run::model::branch_message::BranchMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::lesson_player::ChallengeMsg;
use crate::lesson::LessonStart;
use crate::raft::ReplicaId;

/// Its challenge allows one timeout, which only one node wins with all votes.
const LESSON: &str = "longest-log";

fn open_challenge(storage: &mut Storage) -> Page {
    let mut page = Page::new("", storage);
    let start = LessonStart { chapter: lesson_named(LESSON).chapters.len(), ..LessonStart::default() };
    page.handle(PageMsg::BeginLesson(Box::new(lesson_named(LESSON).clone()), start), 0, storage);
    page
}

/// Forces the timeout of the node that the challenge's text calls `{role}`.
fn time_out(page: &mut Page, role: usize, storage: &mut Storage) {
    let node = ReplicaId(page.context().challenge_attempt().unwrap().challenge.roles[role - 1] - 1);
    page.handle(Effect::Act(ClusterAction::TimeOut(node)).into(), 0, storage);
    while page.playback.is_active() {
        page.handle(PageMsg::Tick(250.0), 0, storage);
    }
}

/// The lecturer's table after a wrong guess, an undo, another wrong guess, a reload, and the solution.
fn guess_until_solved(format: ChallengeFormat) -> Table {
    let mut assignment = Assignment::new(&[], &[challenge_key(LESSON)], 7).unwrap();
    assignment.format = format;
    let storage = &mut Storage::default();
    claim(&assignment, &student_id("ada"), "", storage);
    let mut page = open_challenge(storage);
    time_out(&mut page, 1, storage);
    page.handle(Effect::Branches(BranchMsg::Undo).into(), 0, storage);
    time_out(&mut page, 2, storage);
    let early = StudentWork::open(assignment, student_id("ada"), storage).result_text();

    let mut page = open_challenge(storage);
    assert!(page.context().challenge_attempt().unwrap().failure().is_some());
    page.handle(Effect::Challenge(ChallengeMsg::Retry).into(), 0, storage);
    time_out(&mut page, 3, storage);
    let results = [early, StudentWork::open(assignment, student_id("ada"), storage).result_text()].join("\n");

    let mut collection = Collection::open(assignment, storage);
    assert_eq!(collection.add(&[(String::new(), Content::Text(results))], storage), Ok(2));
    while collection.grade_next(&LESSONS) {}
    Report::new(&collection).student_table
}

fn cell(table: &Table, column: &str) -> Option<String> {
    Some(table.rows[0][table.column_names.iter().position(|text| text.starts_with(column))?].text())
}

#[test]
fn each_wrong_guess_is_reported_once_and_does_not_lower_the_grade() {
    let table = guess_until_solved(ChallengeFormat::WithFailures);
    assert_eq!(["Correct", "Failed attempts"].map(|text| cell(&table, text).unwrap()), ["1", "2"]);
}

#[test]
fn an_earlier_assignment_reports_no_failed_attempts() {
    let table = guess_until_solved(ChallengeFormat::Varied);
    assert_eq!(["Correct", "Failed attempts"].map(|text| cell(&table, text)), [Some("1".to_owned()), None]);
}

#[test]
fn the_ready_homework_counts_failures_and_its_challenge_takes_several_actions() {
    let guide = std::fs::read_to_string("docs/guides/homework.md").unwrap();
    let code = guide.split("&assignment=").nth(1).unwrap().split(')').next().unwrap();
    let homework = Assignment::from_code(code).unwrap();
    assert_eq!(homework.format, ChallengeFormat::WithFailures);
    let challenge =
        challenges::challenge_lesson(homework.challenge_keys()[0], &LESSONS).unwrap().challenge.as_ref().unwrap();
    assert!(challenge.cases_and_seeds(false).iter().all(|(case, _)| case.solution.len() >= 4));
}
