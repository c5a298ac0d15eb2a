//! Applies the playback buttons and animation frames to the current run, and keeps an open lesson in step with them.
//!
//! The *course* is the student's progress through the open lesson. A *passage* is text that is narrated one sentence at
//! a time, and a *beat* ties one such sentence to a moment of the run.

use super::RunControl;
use crate::app::common::model::environment::PageEnvironment;
use crate::app::stage::cluster::view::scene::Scene;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::comparison::ComparedRun;
use crate::app::stage::run::model::effect::Redraw;
use crate::app::stage::run::model::lesson_player::LessonMsg;
use crate::app::stage::run::model::rhythm::Pacing;
use crate::app::stage::run::model::view_state::Overlay;
use crate::lesson::StudentResponse;
use std::cmp::Ordering;

impl RunControl<'_> {
    /// Handles *Play*, *Step*, *Back* and seeking. Moving past a lesson's open question reveals its answer.
    pub(crate) fn update_playback(&mut self, msg: PlaybackMsg, environment: &mut dyn PageEnvironment) {
        if msg == PlaybackMsg::PlayPause && !self.playback.is_active() {
            // Before the student has acted, playing could only run out the clock of a challenge.
            let attempt = self.context().challenge_attempt().zip(self.runs.session());
            let awaits_action = attempt.is_some_and(|(attempt, session)| {
                !attempt.is_begun(session) && session.playhead_us() >= attempt.challenge.start_us()
            });
            if awaits_action && self.lesson_player.unfinished_passage().is_none() {
                return self.update_playback(PlaybackMsg::Step { is_event: false }, environment);
            }
            return self.start_playing();
        }
        if matches!(msg, PlaybackMsg::Step { .. }) && self.position_relative_to_question().is_some_and(Ordering::is_ge)
        {
            return self.update_lesson(LessonMsg::Guess(StudentResponse::ShowMe));
        }
        *self.notice = None;
        // An open panel or an active tool suspends playback. The button then says *Play*, and cancelling the tool and
        // closing the panel is all that it takes to resume.
        let is_suspended = self.context().suspends_playback();
        self.toolbar.cancel();
        if msg == PlaybackMsg::PlayPause {
            self.view_state.release_playback();
            if is_suspended {
                return;
            }
            self.lesson_player.pacing = Pacing::Waiting;
        } else if self.view_state.overlay() != Overlay::Why {
            // The *Why?* panel stays open while the user steps to the events that it mentions.
            self.view_state.release_playback();
        }
        let is_in_challenge =
            self.context().challenge_attempt().is_some() && self.lesson_player.unfinished_passage().is_none();
        if is_in_challenge && matches!(msg, PlaybackMsg::Step { .. }) {
            self.step_in_challenge(msg);
        } else if let Some(session) = self.runs.session_mut() {
            let previous_position = session.position();
            *self.notice = self.playback.update(msg, session);
            if session.position() != previous_position {
                self.lesson_player.sync_beat_with_position(session);
            }
            if matches!(msg, PlaybackMsg::Step { .. }) {
                // This reveals the answer if the step has reached it.
                self.lesson_player.arrive(session);
            }
        }
        // Any other way past an open question shows its answer too.
        if self.position_relative_to_question().is_some_and(Ordering::is_gt) {
            self.update_lesson(LessonMsg::Guess(StudentResponse::ShowMe));
        }
        if !self.playback.is_active() {
            self.save_run(environment);
        }
    }

    fn start_playing(&mut self) {
        // In a lesson, *Play* continues the lesson. Only a task lets time pass freely.
        let is_lesson_driving = self.lesson_player.course().is_some_and(|course| !course.has_task())
            || self.lesson_player.unfinished_passage().is_some();
        if is_lesson_driving {
            return self.play_lesson();
        }
        *self.notice = None;
        self.toolbar.cancel();
        self.view_state.release_playback();
        self.play_to_ending();
    }

    /// Whether the run is before, at or after the open question. `None` if there is none.
    fn position_relative_to_question(&self) -> Option<Ordering> {
        let course = self.lesson_player.course().filter(|course| course.has_question() && course.can_reveal())?;
        let session = self.runs.session().filter(|_| self.lesson_player.unfinished_passage().is_none())?;
        Some(session.position().cmp(&course.begins()))
    }

    /// Advances by one animation frame, and returns what must be redrawn. Playback waits while a run is still being
    /// opened, or a compared run is catching up. `word_count` is the length of the narration, and sets the pause for
    /// reading it.
    pub fn tick(
        &mut self,
        elapsed_ms: f64,
        scene: Option<&Scene>,
        word_count: usize,
        environment: &mut dyn PageEnvironment,
    ) -> Redraw {
        if self.runs.is_replaying() {
            *self.notice = self.runs.tick(elapsed_ms, environment).or_else(|| self.notice.take());
            return Redraw::All;
        }
        if self.compared_run.as_ref().is_some_and(ComparedRun::is_behind) {
            return Redraw::All;
        }
        if let Some(glide) = self.playback.glide() {
            return self.tick_glide(glide, elapsed_ms, environment);
        }
        if let Some(round) = self.playback.round() {
            return self.tick_round(round, elapsed_ms, environment);
        }
        let (Some(session), Some(scene)) = (self.runs.session_mut(), scene) else { return Redraw::Nothing };
        let (had_callout, was_playing) = (self.playback.is_lingering_on_callout(session), self.playback.is_active());
        let frame = self.playback.tick(elapsed_ms, session, scene, word_count);
        let has_changed = frame.has_stepped
            || frame.notice.is_some()
            || !self.playback.is_active()
            || self.compared_run.is_some()
            || had_callout != self.playback.is_lingering_on_callout(session);
        *self.notice = frame.notice.or_else(|| self.notice.take());
        if !self.playback.is_active() {
            self.lesson_player.arrive(session);
            if was_playing {
                self.continue_passage(frame.has_stepped);
            }
            self.save_run(environment);
        }
        if has_changed { Redraw::All } else { Redraw::Motion }
    }
}
