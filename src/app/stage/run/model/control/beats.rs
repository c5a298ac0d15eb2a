//! Plays a lesson's chapter one sentence at a time.
//!
//! A [beat](crate::lesson::beat::Beat) ties a sentence to an event of the run. The run plays to that event and shows
//! the sentence. It then waits, for the reading time or until the reader presses *Continue*, and plays to the next
//! beat. A chapter has up to two series of beats, called [passages](crate::app::stage::run::model::passage::Passage):
//! one leads to its question, and one from there to the answer.

use super::RunControl;
use crate::app::stage::playback::model::callouts::callout_reading_ms;
use crate::app::stage::playback::model::player::TimeMsg;
use crate::app::stage::playback::model::speed::reading_ms;
use crate::app::stage::run::model::passage::{BeatParameter, Passage};
use crate::lesson::{Course, Stage};

/// The shortest pause at a beat, in milliseconds, so that the reader can see what the picture highlights.
const BEAT_PAUSE_MIN_MS: f64 = 1_500.0;
/// The tour does not wait for the reader at a definition or a key moment, but multiplies the reading time by this.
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
            self.seek(position);
        }
        self.jump_over_skipped_chapters();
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

    /// Plays to a beat. With reduced motion, it jumps there.
    pub(super) fn play_beat(&mut self, index: usize) {
        (self.lesson_player.beat_index, self.lesson_player.is_paging) = (Some(index), false);
        let Some((passage, session)) = self.lesson_player.passage().zip(self.runs.session_mut()) else { return };
        let position = passage.beat().position;
        if position > session.position() && !self.view_state.has_reduced_motion {
            self.playback.update(TimeMsg::PlayTo(position), session);
        } else {
            self.seek(position);
            self.pause_at_beat();
        }
    }

    /// For a lesson that is embedded in an article as a figure: plays on to the decisive beat. Earlier beats do not
    /// wait for *Continue*, because the article gives their definitions.
    pub(crate) fn play_to_figure(&mut self) {
        self.lesson_player.is_playing_figure = true;
        if !self.playback.is_going() && self.lesson_player.unfinished_passage().is_some() {
            self.pause_at_beat();
        }
    }

    /// Whether the current beat waits until the reader presses *Continue*. In an embedded figure, only a decisive beat
    /// does: one that shows a node's decision or, in *Invent Raft*, any from the turning point of the chapter on. The
    /// tour waits only while the viewer is paging through it.
    fn waits_for_reader(&self, passage: Passage<'_>) -> bool {
        if self.is_during_tour() {
            return self.lesson_player.is_paging;
        }
        let decisive_index = self.deciding_story_beat(passage.is_answer);
        let is_decisive = decisive_index.map_or(passage.beat().is_decision, |index| passage.index >= index);
        passage.beat().stops && (is_decisive || !self.lesson_player.is_playing_figure)
    }

    /// Whether the next chapter starts without a click.
    pub(super) fn auto_advances(&self) -> bool {
        self.lesson_player.course().is_some_and(Course::auto_advances)
    }

    /// Handles the arrival at a beat. The last one may end the passage, which reveals the question or the result.
    /// Otherwise this starts a timed pause for reading, or leaves playback stopped if the reader has to press
    /// *Continue*.
    fn pause_at_beat(&mut self) {
        let Some((passage, session)) = self.lesson_player.passage().zip(self.runs.session()) else { return };
        let is_passage_end = passage.is_at_last_beat() && !self.auto_advances();
        if is_passage_end && passage.ends_by_itself {
            self.seek_to_chapter();
        } else if !(is_passage_end || self.waits_for_reader(passage) || self.view_state.has_reduced_motion) {
            let factor = if passage.beat().stops && self.is_during_tour() { DEFINITION_READING_FACTOR } else { 1.0 };
            let sentence_ms = factor * passage.texts().pop().map_or(0.0, reading_ms);
            // A decision also has a speech bubble to read.
            let callout_ms = callout_reading_ms(session).filter(|_| passage.beat().is_decision).unwrap_or(0.0);
            self.playback.wait((sentence_ms + callout_ms).max(BEAT_PAUSE_MIN_MS));
        }
    }

    /// Called when playback stops during a passage. Either it `has_just_arrived` at the beat's event, or the pause for
    /// reading is over.
    pub(super) fn continue_passage(&mut self, has_just_arrived: bool) {
        let Some((passage, session)) = self.lesson_player.unfinished_passage().zip(self.runs.session_mut()) else {
            return;
        };
        if passage.beat().position != session.position() {
            // The user has run to something else, such as the next election.
            self.lesson_player.sync_beat_with_position(session);
        } else if has_just_arrived {
            self.pause_at_beat();
        } else {
            self.go_to_next_beat();
        }
    }

    /// Goes to the next beat. If the current one is still playing, it only skips to its event.
    pub(super) fn go_to_next_beat(&mut self) {
        let Some((passage, session)) = self.lesson_player.passage().zip(self.runs.session()) else { return };
        let position = passage.beat().position;
        if session.position() < position && self.playback.is_going() {
            self.seek(position);
            self.pause_at_beat();
        } else if session.position() < position {
            self.play_beat(passage.index);
        } else if passage.is_at_last_beat() && self.auto_advances() {
            self.go_to_next_chapter();
        } else if passage.is_at_last_beat() {
            self.seek_to_chapter();
        } else {
            self.play_beat(passage.index + 1);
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
