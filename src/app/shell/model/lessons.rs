//! Starts lessons where the student left them, and saves their progress after each message.
//!
//! The progress consists of the chapter, the answers, and the *attempt*: the run in which the student works on a task.
//! A [goal](crate::lesson::goal), which is a task that comes with a shared run, has only an attempt.

use super::page::Page;
use crate::app::common::model::environment::PageEnvironment;
use crate::app::places::lessons::model::groups;
use crate::app::places::lessons::model::progress::LessonProgress;
use crate::app::places::lessons::model::record::{hand_in, update_record};
use crate::app::places::lessons::model::tracker::{Resumption, should_resume};
use crate::app::stage::run::model::lesson_player::finished_lessons;
use crate::lesson::{Course, Lesson, LessonStart, StudentResponse, story};
use crate::raft::ReplicaSet;
use crate::text::{Failure, Notice};

/// The key in the tab's storage for the beat of an answer that is still playing. The URL names only the beats before a
/// question, so that a link gives nothing away.
const ANSWER_BEAT_KEY: &str = "answer-beat.1";

/// What precedes the beat's index in the stored value, so that no other chapter uses it.
fn answer_beat_prefix(course: &Course) -> String {
    format!("{}:{}:{}:", course.name(), course.chapter_index(), course.variant())
}

fn load_answer_beat(course: &Course, environment: &dyn PageEnvironment) -> Option<usize> {
    environment.tab_item(ANSWER_BEAT_KEY)?.strip_prefix(&answer_beat_prefix(course))?.parse().ok()
}

fn save_answer_beat(course: &Course, index: Option<usize>, environment: &mut dyn PageEnvironment) {
    if index != load_answer_beat(course, environment) {
        let value = index.map(|index| format!("{}{index}", answer_beat_prefix(course)));
        environment.set_tab_item(ANSWER_BEAT_KEY, &value.unwrap_or_default());
    }
}

/// Starts a lesson with its stored answers and attempt.
pub fn start(page: &mut Page, lesson: &Lesson, mut lesson_start: LessonStart, environment: &mut dyn PageEnvironment) {
    page.prepare_for_lesson();
    let stored_progress = LessonProgress::load(&lesson.name, lesson_start.variant, environment).unwrap_or_default();
    let resumed_progress =
        Some(&stored_progress).filter(|progress| should_resume(progress, lesson, lesson_start, &page.runs.route));
    lesson_start.chapter = resumed_progress.map_or(lesson_start.chapter, |progress| progress.chapter);
    page.control().begin_lesson(lesson, lesson_start);
    // A notice at this point would say that the lesson could not be opened.
    if let (Some(course), None) = (page.lesson_player.course_mut(), &page.notice) {
        stored_progress.restore_answers(course);
        // Skip the chapters that repeat the introductory story, if the student has finished it.
        if finished_lessons(environment).iter().any(|name| name == story::NAME) {
            course.skip_repeats();
        }
        // Some chapters ask the student to choose a majority of the nodes. Those choices are kept when the student
        // resumes, or opens a later chapter outside class mode.
        let keeps_majorities = resumed_progress.is_some() || lesson_start.chapter > 0 && !lesson_start.has_class;
        let majorities = groups::load(course, environment).filter(|_| keeps_majorities);
        course.restore_majorities(majorities.unwrap_or_default());
        let chosen_nodes = majorities.and(course.majorities()).map(|(group, majorities)| majorities.nodes(group));
        let has_entered_follow_up =
            resumed_progress.is_some_and(|progress| progress.is_at_follow_up) && course.enter_follow_up();
        let Resumption { attempt: attempt_session, response } =
            page.lesson_tracker.resume(course, resumed_progress, environment);
        let is_run_outdated = page.lesson_tracker.assign_challenge(course, environment);
        match (attempt_session, response) {
            // The student has answered or given up, so show the answer. `Did` means a solved task, which the next arm
            // restores from its run, unless the task was only to choose nodes.
            (_, Some(response)) if response != StudentResponse::Did || chosen_nodes.is_some() => {
                if let Some(attempt) = course.attempt_mut() {
                    attempt.return_to_revealed_case();
                }
                course.guess(response);
                match load_answer_beat(course, environment) {
                    Some(index) => page.control().resume_at_beat(index),
                    None => page.control().seek_to_chapter(),
                }
            }
            // The student was working on a task, or has solved it.
            (Some(attempt_session), _) => {
                if response.is_some() {
                    course.mark_solved();
                }
                page.control().continue_attempt(attempt_session);
            }
            (None, _) if has_entered_follow_up || is_run_outdated => page.control().seek_to_chapter(),
            // The chapter's introduction plays again, unless the student has begun to choose nodes.
            (None, _) if chosen_nodes.is_some() => {
                let is_animated = chosen_nodes == Some(ReplicaSet::default());
                page.control().show_chapter(is_animated);
            }
            (None, _) => {}
        }
        page.lesson_tracker.start_tracking(stored_progress, &page.lesson_player, &page.runs);
    }
    page.return_to_document(environment);
}

/// Sets the goal that a link names for the open run, and continues this tab's attempt at it.
pub fn start_goal(page: &mut Page, goal_name: String, environment: &dyn PageEnvironment) {
    page.control().set_goal(&goal_name);
    if page.lesson_player.course().is_some_and(Course::is_standalone_goal) {
        page.lesson_tracker.goal_name = goal_name;
        load_attempt(page, environment);
    }
}

/// Continues the attempt at the goal of a walkthrough's step after a reload.
pub fn resume_goal(page: &mut Page, environment: &mut dyn PageEnvironment) {
    if page.lesson_player.course().is_some_and(|course| course.goal().is_some()) {
        load_attempt(page, environment);
        page.synchronise(environment);
    }
}

fn load_attempt(page: &mut Page, environment: &dyn PageEnvironment) {
    if let Some(attempt_session) =
        page.lesson_player.course().and_then(|course| page.lesson_tracker.attempt_key(course).load(environment))
    {
        page.control().continue_attempt(attempt_session);
    }
}

/// If the open challenge now counts for another student of an [assignment](crate::app::places::assignments), switches
/// to that student's attempt.
pub fn sync_assigned_student(page: &mut Page, environment: &dyn PageEnvironment) {
    let Some(course) = page.lesson_player.course_mut().filter(|course| course.is_lesson()) else {
        page.lesson_tracker.offered_claim = None;
        return;
    };
    let has_new_owner = page.lesson_tracker.update_owner(course, environment);
    if !has_new_owner {
        return;
    }
    page.lesson_tracker.assign_challenge(course, environment);
    if course.graded_attempt().is_some() {
        page.control().reset_challenge();
        load_attempt(page, environment);
    }
}

/// Stores the lesson's progress and attempt, and hands in a solved challenge. A notice reports any failure.
pub fn save(page: &mut Page, environment: &mut dyn PageEnvironment) {
    let Page { lesson_tracker, lesson_player, runs, notice, .. } = page;
    if let Some((course, session)) = lesson_player.lesson().zip(runs.session()) {
        update_record(course, environment);
        let playing_answer = lesson_player.unfinished_passage().filter(|passage| passage.is_answer);
        save_answer_beat(course, playing_answer.map(|passage| passage.index), environment);
        lesson_tracker.save_help(course, environment);
        if let Err(failure) = hand_in(course, session, lesson_tracker.owner(), environment) {
            *notice = Some(Notice::Failed(failure));
        }
    }
    let is_attempt_saved = lesson_tracker.save_attempt(lesson_player, runs, environment);
    let are_majorities_saved = lesson_player.lesson().is_none_or(|course| groups::save(course, environment));
    if !(lesson_tracker.save_progress(lesson_player, runs, environment) && is_attempt_saved && are_majorities_saved) {
        notice.get_or_insert(Notice::Failed(Failure::AnswersNotSaved));
    }
}
