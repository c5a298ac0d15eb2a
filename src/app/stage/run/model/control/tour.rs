//! Lets the viewer page through the [tour](crate::lesson::story::TOUR), which otherwise plays by itself.
//!
//! One press brings one sentence, and the tour then waits until the viewer presses again or selects *Play*.

use super::RunControl;
use crate::app::stage::playback::model::player::TimeMsg;
use crate::lesson::story::BID_LATENCY_US;

impl RunControl<'_> {
    /// Whether the tour is open and has not reached its end.
    pub(super) fn is_during_tour(&self) -> bool {
        self.context().story().is_some_and(|story_place| story_place.story.is_tour())
            && (self.lesson_player.unfinished_passage().is_some() || self.auto_advances())
    }

    /// Whether the run is on its way to a beat, while the previous beat's sentence is still on display.
    pub(super) fn is_between_sentences(&self) -> bool {
        let passage_and_session = self.lesson_player.unfinished_passage().zip(self.runs.session());
        passage_and_session.is_some_and(|(passage, session)| !passage.shows_beat_at(session.position()))
    }

    /// Most of the tour's chapters share a run, which must not play through those that the viewer has skipped.
    pub(super) fn jump_over_skipped_chapters(&mut self) {
        let Some((story_place, session)) = self.context().story().zip(self.runs.session()) else { return };
        if story_place.story.is_tour() && session.position() < story_place.clip.start {
            self.seek(story_place.clip.beats[0].position);
        }
    }

    /// Plays towards the sentence after the one on display.
    pub(super) fn resume_tour(&mut self) {
        let Some(passage) = self.lesson_player.unfinished_passage() else { return self.go_to_next_chapter() };
        if self.is_between_sentences() {
            self.play_beat(passage.index);
        } else {
            self.seek(passage.beat().position);
            self.go_to_next_beat();
        }
    }

    /// Shows the next sentence at once. The run skips ahead, and plays only the last movement before its event.
    pub(super) fn show_next_tour_sentence(&mut self) {
        self.resume_tour();
        let Some((passage, session)) = self.lesson_player.unfinished_passage().zip(self.runs.session()) else { return };
        let (position, start_us) = (passage.beat().position, session.playhead_us());
        self.lesson_player.is_paging = true;
        self.seek(position);
        let Some(session) = self.runs.session_mut() else { return };
        let movement_start_us = session.playhead_us().saturating_sub(BID_LATENCY_US).max(start_us);
        if movement_start_us < session.playhead_us() {
            session.seek_time(movement_start_us);
            self.playback.update(TimeMsg::PlayTo(position), session);
        }
    }
}
