//! The reader's position in a lesson or a log.

use crate::app::common::model::test_storage::Origin;
use crate::app::places::check_logs::model::state::EXAMPLE;
use crate::app::shell::model::tests::Visit;
use crate::app::stage::run::model::branch_message::BranchMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::lesson_player::LessonMsg;
use crate::lesson::{LessonStart, Stage, StudentResponse};
use crate::text::{Failure, Notice};

fn lesson(origin: &Origin, name: &str, chapter: usize) -> Visit {
    let mut tab = Visit::with(origin);
    tab.start_lesson(name, LessonStart { chapter, ..LessonStart::default() });
    tab.finish_reading();
    tab
}

fn answer(tab: &mut Visit, choice: usize) {
    tab.send(Effect::Lesson(LessonMsg::Guess(StudentResponse::Choice(choice))));
    tab.finish_reading();
}

fn answers(tab: &Visit) -> Vec<Option<StudentResponse>> {
    tab.course().questions().map(|(.., response)| response).collect()
}

#[test]
fn every_step_survives_a_reload_and_continues_in_another_tab() {
    let place = |tab: &Visit| (tab.course().place(), tab.course().stage(), answers(tab), tab.session().digests());
    for name in ["who-leads", "two-leaders", "write-done"] {
        let origin = Origin::default();
        let mut tab = lesson(&origin, name, 0);
        while !tab.course().is_over() {
            assert_eq!(place(&lesson(&origin, name, 0)), place(&tab));
            let is_at_question = tab.course().is_open() && !tab.course().is_at_follow_up();
            let response = tab.course().answer(tab.course().place().0).filter(|_| is_at_question);
            tab.send(Effect::Lesson(response.map_or(LessonMsg::Next, LessonMsg::Guess)));
            tab.finish_reading();
            let before = place(&tab);
            tab.reload();
            tab.finish_reading();
            assert_eq!(place(&tab), before, "{name}");
        }
        assert_eq!(lesson(&origin, name, 0).course().place().0, 0, "a finished lesson starts again");
    }
}

#[test]
fn an_attempt_at_a_task_survives_a_reload() {
    let mut tab = lesson(&Origin::default(), "how-many-may-fail", 2);
    tab.toggle(3);
    let attempt = tab.branches();
    tab.reload();
    assert!(tab.course().has_task());
    assert_eq!(tab.branches(), attempt);
    tab.page.playback.play();
    tab.settle();
    tab.reload();
    assert_eq!(tab.course().stage(), Stage::Shown(StudentResponse::Did));
}

#[test]
fn a_run_that_left_the_lesson_is_reloaded_instead_of_the_lesson() {
    let mut tab = lesson(&Origin::default(), "two-leaders", 0);
    answer(&mut tab, 1);
    tab.toggle(4);
    let run = tab.branches();
    tab.reload();
    assert_eq!(tab.branches(), run);
}

#[test]
fn answers_from_two_tabs_are_merged_but_not_shown_to_a_class() {
    let origin = Origin::default();
    let (mut first, mut second) = (lesson(&origin, "two-leaders", 0), lesson(&origin, "two-leaders", 1));
    answer(&mut second, 0);
    answer(&mut first, 1);
    first.reload();
    assert_eq!(answers(&first)[..2], [Some(StudentResponse::Choice(1)), Some(StudentResponse::Choice(0))]);
    first.start_lesson("two-leaders", LessonStart { has_class: true, ..LessonStart::default() });
    assert!(first.course().has_question());
}

#[test]
fn unsaved_answers_are_reported_and_saved_later() {
    let mut tab = lesson(&Origin::default(), "two-leaders", 0);
    tab.browser.failures = u8::MAX;
    answer(&mut tab, 1);
    assert_eq!(tab.page.notice, Some(Notice::Failed(Failure::AnswersNotSaved)));
    tab.browser.failures = 0;
    tab.send(Effect::Lesson(LessonMsg::Next));
    tab.reload();
    assert_eq!(answers(&tab)[0], Some(StudentResponse::Choice(1)));
}

#[test]
fn next_during_playback_stops_at_the_question() {
    let mut tab = lesson(&Origin::default(), "write-done", 0);
    let mut questions = 0;
    while !tab.course().is_over() {
        let is_reading = tab.page.lesson_player.unfinished_passage().is_some();
        questions += usize::from(tab.course().is_open() && !is_reading && !tab.page.playback.is_active());
        tab.send(Effect::Lesson(LessonMsg::Next));
    }
    assert_eq!(questions, tab.course().all_questions().count());
}

#[test]
fn input_without_effect_leaves_the_lesson_alone() {
    let mut tab = lesson(&Origin::default(), "who-leads", 1);
    let before = tab.course().clone();
    tab.send(Effect::Branches(BranchMsg::Undo));
    tab.paste("word");
    assert!(tab.page.notice.is_some());
    assert_eq!(*tab.course(), before);
}

#[test]
fn a_reload_says_that_the_log_must_be_opened_again() {
    let mut tab = Visit::with(&Origin::default());
    tab.paste(EXAMPLE);
    tab.paste("word");
    assert!(tab.page.imported_logs.is_some());
    tab.reload();
    assert_eq!(tab.page.notice, Some(Notice::Failed(Failure::LogNotKept)));
    tab.reload();
    assert_eq!(tab.page.notice, None);
}
