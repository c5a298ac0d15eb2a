//! Plays a lesson's chapter one sentence at a time.
//!
//! A [beat](crate::lesson::beat::Beat) ties a sentence to an event of the run, and plays in the
//! [rhythm](crate::app::stage::run::model::rhythm) that all lessons share. It then waits for *Continue* or, if the
//! reader has chosen *Play*, for its reading time. A chapter has up to two series of beats, called
//! [passages](Passage): one leads to its question, and one from there to the answer.

use super::RunControl;
use crate::app::common::model::environment::PageEnvironment;
use crate::app::stage::playback::model::callouts::callout_reading_ms;
use crate::app::stage::playback::model::glide::Glide;
use crate::app::stage::playback::model::speed::reading_ms;
use crate::app::stage::run::model::effect::Redraw;
use crate::app::stage::run::model::passage::{BeatParameter, Passage};
use crate::app::stage::run::model::rhythm::{BeatPlan, Pacing, hurry};
use crate::lesson::journey::Moment;
use crate::lesson::{Course, Stage};

/// The shortest pause at a beat, in milliseconds, so that the reader can see what the picture highlights.
const BEAT_PAUSE_MIN_MS: f64 = 1_500.0;
/// The reading time of a definition or a key moment is multiplied by this.
const DEFINITION_READING_FACTOR: f64 = 1.6;

impl RunControl<'_> {
    /// Starts the chapter's opening beats or, once the student has responded, those of the answer. Returns false if
    /// there are none.
    pub(super) fn start_passage(&mut self) -> bool {
        let Some(course) = self.lesson_player.course() else { return false };
        // `Told`: the question is open. `Guessed`: the student has responded. `Shown`: the answer is revealed.
        let (beats, question_position) = match course.stage() {
            Stage::Told => (&course.beats().opening, None),
            Stage::Guessed(_) => (&course.beats().answer, Some(course.begins())),
            Stage::Shown(_) => return false,
        };
        if beats.is_empty() {
            return false;
        }
        if let Some(position) = question_position {
            self.stop_at(position);
        }
        self.play_beat(0);
        true
    }

    /// Applies the URL's `beat` parameter once the lesson has loaded: restarts the chapter, and pauses at that beat. If
    /// the student has a saved attempt at the same task, that attempt continues instead.
    pub(crate) fn go_to_requested_beat(&mut self) {
        let is_loaded = self.lesson_player.awaited_step().is_none();
        let requested_beat =
            self.view_state.requested_beat.take_if(|_| is_loaded).as_deref().and_then(BeatParameter::parse);
        let Some((requested_beat, course)) = requested_beat.zip(self.lesson_player.course_mut()) else { return };
        let is_follow_up = requested_beat == BeatParameter::FollowUp;
        if self.runs.task_attempt().is_some() && course.is_at_follow_up() == is_follow_up {
            return;
        }
        let chapter_index = course.chapter_index();
        course.go_to(chapter_index);
        if is_follow_up {
            course.enter_follow_up();
        }
        self.seek_to_chapter();
        if let (BeatParameter::Index(index), Some(passage)) = (requested_beat, self.lesson_player.passage())
            && index < passage.beats.len()
        {
            self.seek(passage.beats[index].position);
            self.lesson_player.beat_index = Some(index);
        }
    }

    /// Stops at a position. If the run is already there, its clock does not go back.
    fn stop_at(&mut self, position: u64) {
        if self.runs.session().is_some_and(|session| session.position() == position && !session.is_open()) {
            self.playback.stop();
        } else {
            self.seek(position);
        }
    }

    /// Plays a beat. With reduced motion, it jumps to its event.
    pub(super) fn play_beat(&mut self, index: usize) {
        self.lesson_player.beat_index = Some(index);
        self.lesson_player.has_movement_begun = false;
        let Some((passage, session)) = self.lesson_player.passage().zip(self.runs.session()) else { return };
        let position = passage.beat().position;
        if self.view_state.has_reduced_motion {
            self.seek(position);
            return self.rest_at_beat();
        }
        self.stop_at(position.min(session.position()));
        self.advance_beat(/* skips_wait */ false);
    }

    /// Starts the next part of the current beat: the way to its sentence, its movement, or the way to its event. With
    /// `skips_wait`, the sentence appears at once.
    fn advance_beat(&mut self, skips_wait: bool) {
        let Some((passage, session)) = self.lesson_player.unfinished_passage().zip(self.runs.session_mut()) else {
            return;
        };
        let plan = BeatPlan::new(passage.beat(), session);
        self.playback.stop();
        let destination = if self.lesson_player.has_movement_begun { plan.rest } else { plan.sentence };
        if Moment::of(session) < destination {
            if !skips_wait && let Some(glide) = hurry(session, destination) {
                self.playback.play_glide(glide);
                return;
            }
            destination.visit(session);
        }
        if !self.lesson_player.has_movement_begun {
            self.lesson_player.has_movement_begun = true;
            if let Some(glide) = plan.movement(session) {
                return self.playback.play_glide(glide);
            }
        }
        self.rest_at_beat();
    }

    /// Plays one frame of a beat.
    pub(super) fn tick_glide(
        &mut self,
        mut glide: Glide,
        elapsed_ms: f64,
        environment: &mut dyn PageEnvironment,
    ) -> Redraw {
        let Some(session) = self.runs.session_mut() else { return Redraw::Nothing };
        let previous_position = session.position();
        glide.advance(elapsed_ms, session);
        if glide.is_over() {
            self.playback.stop();
            self.advance_beat(/* skips_wait */ false);
            self.save_run(environment);
            return Redraw::All;
        }
        self.playback.play_glide(glide);
        let has_changed = session.position() != previous_position
            || self.playback.redraw_us.is_some_and(|at_us| at_us <= session.playhead_us())
            || self.compared_run.is_some();
        if has_changed { Redraw::All } else { Redraw::Motion }
    }

    /// Handles *Play*: from now on, the sentences follow each other without *Continue*.
    pub(crate) fn play_beats(&mut self) {
        *self.notice = None;
        self.view_state.close();
        self.lesson_player.pacing = Pacing::Playing;
        match self.lesson_player.unfinished_passage() {
            _ if self.playback.is_active() => {}
            Some(passage) if self.context().reached_beat().is_none() => self.play_beat(passage.index),
            _ => self.go_to_next_beat(),
        }
    }

    /// For a lesson that is embedded in an article as a figure: plays on to the decisive beat.
    pub(crate) fn play_to_figure(&mut self) {
        if self.view_state.has_reduced_motion || self.lesson_player.pacing == Pacing::Playing {
            return;
        }
        self.lesson_player.pacing = Pacing::PlayingToFigure;
        if !self.playback.is_active() && self.lesson_player.unfinished_passage().is_some() {
            self.rest_at_beat();
        }
    }

    /// Whether the current beat waits until the reader presses *Continue*. In an article's figure, only a decisive beat
    /// does: one that shows a node's decision or, in *Invent Raft*, any from the turning point of the chapter on.
    fn waits_for_reader(&self, passage: Passage<'_>) -> bool {
        match self.lesson_player.pacing {
            Pacing::Waiting => true,
            Pacing::Playing => false,
            Pacing::PlayingToFigure => {
                let decisive_index = self.deciding_story_beat(passage.is_answer);
                let is_decisive = decisive_index.map_or(passage.beat().is_decision, |index| passage.index >= index);
                passage.is_at_last_beat() || passage.beat().stops && is_decisive
            }
        }
    }

    /// Whether the next chapter continues the sentences of this one.
    pub(super) fn auto_advances(&self) -> bool {
        self.lesson_player.course().is_some_and(Course::auto_advances)
    }

    /// Handles the arrival at a beat's event. The last one may end the passage, which reveals the question or the
    /// result. Otherwise playback stays stopped, or pauses for the reading time.
    fn rest_at_beat(&mut self) {
        let Some((passage, session)) = self.lesson_player.passage().zip(self.runs.session()) else { return };
        if passage.is_at_last_beat() && passage.ends_by_itself && !self.auto_advances() {
            let rest_us = session.playhead_us();
            self.seek_to_chapter();
            // Timers that have counted down stay as they are.
            if !self.lesson_player.has_task()
                && let Some(session) = self.runs.session_mut()
            {
                session.set_playhead(rest_us);
            }
        } else if !self.waits_for_reader(passage) {
            let factor = if passage.beat().stops { DEFINITION_READING_FACTOR } else { 1.0 };
            let sentence_ms = factor * passage.texts().pop().map_or(0.0, reading_ms);
            // A decision also has a speech bubble to read.
            let callout_ms = callout_reading_ms(session).filter(|_| passage.beat().is_decision).unwrap_or(0.0);
            self.playback.wait((sentence_ms + callout_ms).max(BEAT_PAUSE_MIN_MS));
        }
    }

    /// Called when playback stops during a passage. Unless the run `has_stepped`, the reading time is over.
    pub(super) fn continue_passage(&mut self, has_stepped: bool) {
        let Some((_, session)) = self.lesson_player.unfinished_passage().zip(self.runs.session_mut()) else { return };
        if has_stepped {
            // The user has run to something else, such as the next election.
            self.lesson_player.sync_beat_with_position(session);
        } else {
            self.go_to_next_beat();
        }
    }

    /// Goes to the next sentence. If the run is on its way to one, that sentence appears at once.
    pub(super) fn go_to_next_beat(&mut self) {
        let Some((passage, session)) = self.lesson_player.passage().zip(self.runs.session()) else { return };
        if !passage.shows_beat_at(session.position()) {
            return self.advance_beat(/* skips_wait */ true);
        }
        let next_index = (!passage.is_at_last_beat()).then_some(passage.index + 1);
        self.stop_at(passage.beat().position);
        match next_index {
            Some(index) => self.play_beat(index),
            None if self.auto_advances() => self.go_to_next_chapter(),
            None => self.seek_to_chapter(),
        }
    }

    /// Jumps to the previous beat. Returns false at the first one.
    pub(super) fn go_to_previous_beat(&mut self) -> bool {
        // Once the result is shown, *Previous* reopens the question instead, which the caller does.
        let passage = self.lesson_player.passage().filter(|passage| {
            !passage.is_finished || self.lesson_player.course().is_some_and(|course| course.stage() == Stage::Told)
        });
        let Some(passage) = passage.filter(|passage| passage.index > 0) else { return false };
        let index = passage.index - 1;
        self.seek(passage.beats[index].position);
        self.lesson_player.beat_index = Some(index);
        true
    }
}
