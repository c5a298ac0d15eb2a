//! Starts lessons where the student left them, and saves their progress after each message.
//!
//! The progress consists of the chapter, the answers, and the *attempt*: the run in which the student works on a task.
//! A [goal](crate::lesson::goal), which is a task that comes with a shared run, has only an attempt.

use super::page::Page;
use crate::app::common::model::environment::PageEnvironment;
use crate::app::places::lessons::model::bookmark::{Resumption, resumes};
use crate::app::places::lessons::model::groups;
use crate::app::places::lessons::model::progress::LessonProgress;
use crate::app::places::lessons::model::record::{hand_in, update_record};
use crate::app::stage::run::model::course::finished_lessons;
use crate::lesson::unit::Unit;
use crate::lesson::{Course, LessonStart, StudentResponse, story};
use crate::raft::ReplicaSet;
use crate::text::{Failure, Notice};

/// Starts a lesson with its stored answers and attempt.
pub fn start(page: &mut Page, unit: Unit, mut start: LessonStart, outside: &mut dyn PageEnvironment) {
    page.set_sandbox_aside();
    let stored = LessonProgress::load(&unit.lesson.name, start.variant, outside).unwrap_or_default();
    let resumed = Some(&stored).filter(|it| resumes(it, &unit, start, outside));
    start.chapter = resumed.map_or(start.chapter, |it| it.chapter);
    page.control().begin_unit(unit, start);
    if let (Some(course), None) = (page.school.course_mut(), &page.notice) {
        stored.restore_answers(course);
        if finished_lessons(outside).iter().any(|name| name == story::NAME) {
            course.skip_repeats();
        }
        // Some chapters ask the student to choose a majority of the nodes. A fresh start forgets those choices.
        let continues = resumed.is_some() || start.chapter > 0 && !start.has_class;
        let chosen = groups::load(course, outside).filter(|_| continues);
        course.restore_groups(chosen.unwrap_or_default());
        let group = chosen.and(course.majorities()).map(|(group, chosen)| chosen.nodes(group));
        let has_moved = resumed.is_some_and(|it| it.is_at_follow_up) && course.enter_follow_up();
        let Resumption { attempt, answer } = page.lessons.resume(course, resumed, outside);
        let has_other_case = page.lessons.assign_challenge(course, outside);
        match (attempt, answer) {
            // The question was closed, so show its answer.
            (_, Some(guess)) if guess != StudentResponse::Did || group.is_some() => {
                if let Some(attempt) = course.attempt_mut() {
                    attempt.return_to_shown();
                }
                course.guess(guess);
                page.control().seek_to_chapter();
            }
            // The student was working on a task, or has solved it.
            (Some(attempt), _) => {
                if answer.is_some() {
                    course.solve();
                }
                page.control().continue_attempt(attempt);
            }
            (None, _) if has_moved || has_other_case => page.control().seek_to_chapter(),
            // The chapter's introduction plays again, unless the student has begun to choose nodes.
            (None, _) if group.is_some() => page.control().show_chapter(group == Some(ReplicaSet::default())),
            (None, _) => {}
        }
        page.lessons.start(stored, &page.school, &page.runs);
    }
    page.return_to_document(outside);
}

/// Sets the goal that a link names for the open run, and continues this tab's attempt at it.
pub fn start_goal(page: &mut Page, name: String, outside: &dyn PageEnvironment) {
    page.control().set_goal(&name);
    if page.school.course().is_some_and(Course::is_goal) {
        page.lessons.goal = name;
        load_attempt(page, outside);
    }
}

/// Continues the attempt at the goal of a walkthrough's step after a reload.
pub fn resume_goal(page: &mut Page, outside: &mut dyn PageEnvironment) {
    if page.school.course().is_some_and(|course| course.goal().is_some()) {
        load_attempt(page, outside);
        page.settle(outside);
    }
}

fn load_attempt(page: &mut Page, outside: &dyn PageEnvironment) {
    if let Some(attempt) = page.school.course().and_then(|course| page.lessons.attempt_key(course).load(outside)) {
        page.control().continue_attempt(attempt);
    }
}

/// If the open challenge now counts for another student of an [assignment](crate::app::places::assignments), switches
/// to that student's attempt.
pub fn follow_student(page: &mut Page, outside: &dyn PageEnvironment) {
    let course = page.school.course_mut().filter(|it| it.is_lesson() && page.lessons.follow_student(it, outside));
    let Some(course) = course else { return };
    page.lessons.assign_challenge(course, outside);
    if course.graded_attempt().is_some() {
        page.control().reset_challenge();
        load_attempt(page, outside);
    }
}

/// Stores the lesson's progress and attempt, and hands in a solved challenge. A notice reports any failure.
pub fn save(page: &mut Page, outside: &mut dyn PageEnvironment) {
    let Page { lessons, school, runs, notice, .. } = page;
    if let Some((course, session)) = school.lesson().zip(runs.session()) {
        update_record(course, outside);
        lessons.save_help(course, outside);
        if let Err(failure) = hand_in(course, session, lessons.student(), outside) {
            *notice = Some(Notice::Failed(failure));
        }
    }
    let has_attempt = lessons.save_attempt(school, runs, outside);
    let has_groups = school.lesson().is_none_or(|course| groups::save(course, outside));
    if !(lessons.save_progress(school, runs, outside) && has_attempt && has_groups) {
        notice.get_or_insert(Notice::Failed(Failure::AnswersNotSaved));
    }
}
