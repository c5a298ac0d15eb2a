//! Plays a [walkthrough](crate::lesson::walkthrough::Walkthrough): a presentation that a user has put together, in
//! which each *step* is a moment of some run or an included lesson. It also starts the goal that a shared link can set.
//! Both use the lesson player. It plays a [`Course`], which is a sequence of chapters.

use super::RunControl;
use crate::app::common::model::environment::PageEnvironment;
use crate::app::stage::run::model::lesson_player::{LessonPlayer, missing_lesson_text};
use crate::app::stage::run::model::protocol_view::{PANE_NAMES, Pane};
use crate::label;
use crate::lesson::walkthrough::{Step, Walkthrough};
use crate::lesson::{Course, goal};
use crate::text::{Failure, Notice};

impl RunControl<'_> {
    /// Starts a walkthrough. If it includes lessons that have not loaded, it waits for them.
    pub(crate) fn play_walkthrough(&mut self, walkthrough: Walkthrough) {
        let must_wait = self.lessons.is_empty() && walkthrough.steps.iter().any(Step::is_lesson);
        self.start_walkthrough(walkthrough, /* index */ 0);
        self.lesson_player.awaited_step = must_wait.then_some(0);
        self.report_missing_lesson();
    }

    /// Continues a walkthrough that has waited for its lessons. If they failed to load, its own steps still play.
    pub(crate) fn stop_waiting_for_lessons(&mut self) {
        if let Some((step_index, walkthrough)) =
            self.lesson_player.awaited_step().zip(self.context().walkthrough().cloned())
        {
            let overlay = self.view_state.overlay();
            self.start_walkthrough(walkthrough, step_index);
            self.view_state.show(overlay);
            self.report_missing_lesson();
        }
    }

    fn start_walkthrough(&mut self, walkthrough: Walkthrough, step_index: usize) {
        if let Some(mut course) = Course::of_walkthrough(walkthrough, self.lessons) {
            course.go_to(step_index);
            self.lesson_player.start(course);
            self.view_state.close();
            self.seek_to_chapter();
            self.start_passage();
        }
    }

    /// Warns at the start, so that a lecturer does not first learn of a missing lesson in front of the class.
    fn report_missing_lesson(&mut self) {
        let course = self.lesson_player.course().filter(|_| self.lesson_player.awaited_step.is_none());
        let missing_origin =
            course.and_then(|course| course.missing_references().find(|&origin| origin != course.origin()));
        if let Some(text) = missing_origin.and_then(missing_lesson_text) {
            *self.notice = Some(Notice::Failed(Failure::Walkthrough(text)));
        }
    }

    /// Goes to a step, counted from 1, or to the nearest one. An open panel stays open.
    pub(crate) fn go_to_walkthrough_step(&mut self, step_number: usize) {
        let Some(course) = self.lesson_player.course_mut().filter(|course| course.walkthrough().is_some()) else {
            return;
        };
        let step_index = step_number.saturating_sub(1);
        course.go_to(step_index);
        self.lesson_player.entered_step = None;
        // If the lessons are still loading, this becomes the step to show once they arrive.
        self.lesson_player.awaited_step = self.lesson_player.awaited_step.and(Some(step_index));
        self.seek_to_chapter();
        self.start_passage();
    }

    /// Resets the run and the view when a walkthrough enters an included lesson. The lesson starts in the simple view,
    /// unless its step names another.
    pub(super) fn enter_included_lesson(&mut self) {
        let Some(course) = &self.lesson_player.course else { return };
        // `part` is the index of the step. All chapters of an included lesson belong to the same step.
        let Some(step) = course.walkthrough().map(|walkthrough| &walkthrough.steps[course.part()]) else { return };
        let previous_index = self.lesson_player.entered_step.replace(course.part());
        if previous_index != Some(course.part()) && step.is_lesson() {
            let view_name = step.view.clone();
            self.lesson_player.run_link.clear();
            self.reset_pacing();
            self.protocol_view.reset();
            self.show_view(if view_name.is_empty() { "simple" } else { &view_name });
        }
    }

    /// Opens the run of a step. If `is_animated` and that run passes through the moment on screen, it opens at that
    /// moment, so that it can play on to the step. Returns false if the run cannot be opened.
    pub(crate) fn load_step(&mut self, step: &Step, is_animated: bool) -> bool {
        let step_session = match step.open() {
            Ok(step_session) => step_session,
            Err(error) => {
                *self.notice = Some(Notice::CannotOpen(error));
                return false;
            }
        };
        // Warn if the replay does not reproduce the run that was recorded.
        if let Some(first_difference) = step_session.difference() {
            *self.notice = Some(Notice::Differs(first_difference, step_session.commands().len()));
        }
        let continued_session = self
            .runs
            .session()
            .filter(|_| is_animated)
            .and_then(|current_session| step_session.at_moment_of(current_session));
        self.runs.visit(continued_session.unwrap_or(step_session));
        *self.compared_run = None;
        self.protocol_view.reset();
        self.show_view(&step.view);
        true
    }

    /// Selects a view by its name in a URL or a step: `simple`, `protocol` or a pane. Other names change nothing.
    pub(crate) fn show_view(&mut self, name: &str) {
        let named_pane = PANE_NAMES.iter().find(|(_, pane_name)| *pane_name == name).map(|&(pane, _)| pane);
        let is_protocol_view = &mut self.view_state.is_protocol_view;
        match (named_pane, name) {
            (Some(pane), _) => (*is_protocol_view, self.protocol_view.pane) = (true, pane),
            (None, "protocol") => (*is_protocol_view, self.protocol_view.pane) = (true, Pane::State),
            (None, "simple") => *is_protocol_view = false,
            (None, _) => {}
        }
    }

    /// Previews one step without playing the walkthrough, in the user's own run if that contains its moment.
    pub fn show_step(&mut self, step: &Step, environment: &mut dyn PageEnvironment) {
        self.save_run(environment);
        // Pause the open lesson, because the step's run replaces its run.
        self.lesson_player.pause_for_other_run();
        if step.is_lesson() {
            let course = Course::of_walkthrough(Walkthrough::new(String::new(), vec![step.clone()]), self.lessons);
            if let Some(session) = course.and_then(|course| course.open().or_else(|| course.attempt()?.start())) {
                self.runs.visit(session);
                *self.compared_run = None;
            }
        } else if self.load_step(step, /* is_animated */ false) {
            self.runs.return_to_own_moment();
        }
    }

    pub fn end_walkthrough(&mut self) {
        if self.context().walkthrough().is_some() {
            *self.lesson_player = LessonPlayer::default();
            self.runs.return_to_own_moment();
        }
        self.playback.stop();
    }

    /// Sets the task that a link's `goal` parameter names. A goal that is unknown or already met gets a notice instead.
    pub(crate) fn set_goal(&mut self, name: &str) {
        let Some(session) = self.runs.session_mut() else { return };
        let Some((_, goal)) = goal::unmet(session).into_iter().find(|(goal_name, _)| goal_name == name) else {
            return *self.notice = Some(Notice::Failed(Failure::IgnoredParameters("goal".into())));
        };
        // Discard the rest of the run, which may contain the solution of the person who shared the link.
        session.forget_ahead();
        if let Some(course) = Course::of_goal(session, goal, label!("goal")) {
            self.lesson_player.start(course);
        }
    }
}
