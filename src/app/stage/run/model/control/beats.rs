//! Plays a chapter beat by beat. The run plays to a beat's event, and only then shows its sentence.

use super::RunControl;
use crate::app::stage::playback::model::callouts::callout_ms;
use crate::app::stage::playback::model::player::TimeMsg;
use crate::app::stage::playback::model::speed::reading_ms;
use crate::app::stage::run::model::passage::{BeatLink, Passage};
use crate::lesson::{Course, Stage};

/// The shortest time for which the marks of a beat are on display, in milliseconds.
const MARKS_MS: f64 = 1_500.0;

impl RunControl<'_> {
    /// Starts the beats of the chapter or of its answer. Returns false if there are none.
    pub(super) fn start_passage(&mut self) -> bool {
        let Some(course) = self.school.course() else { return false };
        let (beats, question) = match course.stage() {
            Stage::Told => (&course.beats().opening, None),
            Stage::Guessed(_) => (&course.beats().answer, Some(course.begins())),
            Stage::Shown(_) => return false,
        };
        if beats.is_empty() {
            return false;
        }
        if let Some(position) = question {
            self.seek(position);
        }
        self.play_beat(0);
        true
    }

    /// Pauses at the beat that a link names, and reopens the question. A stored attempt at that task continues instead.
    pub(crate) fn go_to_requested_beat(&mut self) {
        let is_loaded = self.school.awaited_step().is_none();
        let link = self.look.requested_beat.take_if(|_| is_loaded).as_deref().and_then(BeatLink::parse);
        let Some((link, course)) = link.zip(self.school.course_mut()) else { return };
        let is_follow_up = link == BeatLink::FollowUp;
        if self.runs.attempt().is_some() && course.is_at_follow_up() == is_follow_up {
            return;
        }
        course.go_to(course.place().0);
        if is_follow_up {
            course.enter_follow_up();
        }
        self.show_chapter(false);
        if let (BeatLink::Index(index), Some(passage)) = (link, self.school.passage())
            && index < passage.beats.len()
        {
            self.seek(passage.beats[index].position);
            self.school.beat = Some(index);
        }
    }

    /// Plays to a beat. With reduced motion, it jumps there.
    pub(super) fn play_beat(&mut self, index: usize) {
        self.school.beat = Some(index);
        let Some((passage, session)) = self.school.passage().zip(self.runs.session_mut()) else { return };
        let position = passage.beat().position;
        if position > session.position() && !self.look.has_reduced_motion {
            self.time.update(TimeMsg::PlayTo(position), session);
        } else {
            self.seek(position);
            self.stay_at_beat();
        }
    }

    /// Plays on to the moment that an article's figure shows. Its reader has the definitions in the article.
    pub(crate) fn play_to_figure(&mut self) {
        self.school.is_playing_figure = true;
        if !self.time.is_going() && self.school.unfinished_passage().is_some() {
            self.stay_at_beat();
        }
    }

    fn waits_at(&self, passage: Passage<'_>) -> bool {
        let deciding = self.deciding_story_beat(passage.is_answer);
        let is_deciding = deciding.map_or(passage.beat().is_decision, |index| passage.index >= index);
        passage.beat().stops && (is_deciding || !self.school.is_playing_figure)
    }

    fn continues_by_itself(&self) -> bool {
        self.school.course().is_some_and(Course::auto_advances)
    }

    /// Waits for the reading time, or for the reader.
    fn stay_at_beat(&mut self) {
        let Some((passage, session)) = self.school.passage().zip(self.runs.session()) else { return };
        let is_end = passage.is_at_last_beat() && !self.continues_by_itself();
        if is_end && passage.ends_by_itself {
            self.show_chapter(false);
        } else if !(is_end || self.waits_at(passage) || self.look.has_reduced_motion) {
            let sentence_ms = passage.sentences().pop().map_or(0.0, reading_ms);
            let callout_ms = callout_ms(session).filter(|_| passage.beat().is_decision).unwrap_or(0.0);
            self.time.wait((sentence_ms + callout_ms).max(MARKS_MS));
        }
    }

    /// Continues when playback has reached the beat's event, or when its reading time is over.
    pub(super) fn follow_beat(&mut self, has_just_arrived: bool) {
        let Some((passage, session)) = self.school.unfinished_passage().zip(self.runs.session_mut()) else { return };
        if passage.beat().position != session.position() {
            // The user has run to something else, such as the next election.
            self.school.follow_position(session);
        } else if has_just_arrived {
            self.stay_at_beat();
        } else {
            self.next_beat();
        }
    }

    /// Goes to the next beat. If the current one is still playing, it only skips to its event.
    pub(super) fn next_beat(&mut self) {
        let Some((passage, session)) = self.school.passage().zip(self.runs.session()) else { return };
        let position = passage.beat().position;
        if session.position() < position && self.time.is_going() {
            self.seek(position);
            self.stay_at_beat();
        } else if session.position() < position {
            self.play_beat(passage.index);
        } else if passage.is_at_last_beat() && self.continues_by_itself() {
            self.go_to_chapter(self.school.course().map_or(0, |course| course.place().0 + 1));
        } else if passage.is_at_last_beat() {
            self.show_chapter(false);
        } else {
            self.play_beat(passage.index + 1);
        }
    }

    /// Jumps to the previous beat. Returns false at the first one.
    pub(super) fn previous_beat(&mut self) -> bool {
        // From a result, the way back leads to its question.
        let passage = self.school.passage().filter(|passage| {
            !passage.is_finished || self.school.course().is_some_and(|course| course.stage() == Stage::Told)
        });
        let Some((passage, index)) = passage.and_then(|passage| Some((passage, passage.index.checked_sub(1)?))) else {
            return false;
        };
        self.seek(passage.beats[index].position);
        self.school.beat = Some(index);
        true
    }
}
