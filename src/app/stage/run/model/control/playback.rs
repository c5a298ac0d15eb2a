//! Applies the playback buttons and animation frames to the current run, and keeps an open lesson in step with them.

use super::RunControl;
use crate::app::common::model::environment::PageEnvironment;
use crate::app::stage::cluster::view::scene::Scene;
use crate::app::stage::playback::model::player::TimeMsg;
use crate::app::stage::run::model::comparison::ComparedRun;
use crate::app::stage::run::model::course::LessonMsg;
use crate::app::stage::run::model::effect::Redraw;
use crate::app::stage::run::model::look::Overlay;
use crate::lesson::StudentResponse;
use std::cmp::Ordering;

impl RunControl<'_> {
    /// Handles *Play*, *Step*, *Back* and seeking. Moving past a lesson's open question reveals its answer.
    pub(crate) fn update_playback(&mut self, msg: TimeMsg, outside: &mut dyn PageEnvironment) {
        // In a lesson, *Play* continues the lesson. Only a task lets time pass freely.
        let waits =
            self.school.course().is_some_and(|course| !course.has_task()) || self.school.unfinished_passage().is_some();
        if matches!(msg, TimeMsg::PlayPause) && !self.time.is_going() && waits {
            self.play_lesson();
            return;
        }
        if matches!(msg, TimeMsg::Step { .. }) && self.position_from_question().is_some_and(Ordering::is_ge) {
            return self.update_lesson(LessonMsg::Guess(StudentResponse::ShowMe));
        }
        *self.notice = None;
        // While playback is suspended, the button says *Play* and resumes it.
        let is_held = self.context().suspends_playback();
        self.toolbar.cancel();
        // An explanation stays open while the user visits its events.
        if self.look.overlay() != Overlay::Why || matches!(msg, TimeMsg::PlayPause) {
            self.look.move_on();
        }
        if is_held && self.time.is_going() && matches!(msg, TimeMsg::PlayPause) {
            return;
        }
        if matches!(msg, TimeMsg::PlayPause) && !self.time.is_going() {
            return self.play_to_ending();
        }
        if let Some(session) = self.runs.session_mut() {
            let before = session.position();
            *self.notice = self.time.update(msg, session);
            if session.position() != before {
                self.school.follow_position(session);
            }
            if matches!(msg, TimeMsg::Step { .. }) {
                self.school.arrive(session);
            }
        }
        // Any other way past an open question shows its answer too.
        if self.position_from_question().is_some_and(Ordering::is_gt) {
            self.update_lesson(LessonMsg::Guess(StudentResponse::ShowMe));
        }
        if !self.time.is_going() {
            self.save_run(outside);
        }
    }

    /// Whether the run is before, at or after the open question. `None` if there is none.
    fn position_from_question(&self) -> Option<Ordering> {
        let course = self.school.course().filter(|course| course.has_question() && course.can_reveal())?;
        let session = self.runs.session().filter(|_| self.school.unfinished_passage().is_none())?;
        Some(session.position().cmp(&course.begins()))
    }

    /// Pauses at the time of the next event, before that event has run.
    pub(crate) fn advance_clock(&mut self, outside: &mut dyn PageEnvironment) {
        self.time.stop();
        if let Some(session) = self.runs.session_mut() {
            session.set_playhead(session.next_due_us());
        }
        self.save_run(outside);
    }

    /// Advances by one animation frame, and returns what must be redrawn. Playback waits while a run is still being
    /// opened, or a compared run is catching up. `word_count` is the length of the narration, and sets the pause for
    /// reading it.
    pub fn tick(
        &mut self,
        elapsed_ms: f64,
        scene: Option<&Scene>,
        words: usize,
        outside: &mut dyn PageEnvironment,
    ) -> Redraw {
        if self.runs.is_replaying() {
            *self.notice = self.runs.tick(elapsed_ms, outside).or_else(|| self.notice.take());
            return Redraw::All;
        }
        if self.beside.as_ref().is_some_and(ComparedRun::is_behind) {
            return Redraw::All;
        }
        let (Some(session), Some(scene)) = (self.runs.session_mut(), scene) else { return Redraw::Nothing };
        let (had_callout, was_going) = (self.time.is_paused_for_callout(session), self.time.is_going());
        let ticked = self.time.tick(elapsed_ms, session, scene, words);
        let has_changed = ticked.has_stepped
            || ticked.notice.is_some()
            || !self.time.is_going()
            || self.beside.is_some()
            || had_callout != self.time.is_paused_for_callout(session);
        *self.notice = ticked.notice.or_else(|| self.notice.take());
        if !self.time.is_going() {
            self.school.arrive(session);
            if was_going {
                self.follow_beat(ticked.has_stepped);
            }
            self.save_run(outside);
        }
        if has_changed { Redraw::All } else { Redraw::Motion }
    }
}
