//! Decides what the page keeps from the reader of a [question or a note](super::question) until they ask for the answer.
//!
//! Whatever shows the future of a run asks [`conceals_future`](RunContext::conceals_future), and whatever predicts it
//! asks [`hides_predictions`](RunContext::hides_predictions). That includes *Share* and the slides that it exports.

use super::context::RunContext;
use super::view_state::Overlay;

impl RunContext<'_> {
    /// Whether the reader has the answer to the question in *Who can become leader?*, even if *Share* covers that.
    pub(crate) fn shows_next_leader_answer(&self) -> bool {
        self.answers_with_next_leader() && self.shows_next_leaders() && self.question().is_some()
    }

    /// Whether the panel *Who can become leader?* is open, even if *Share* covers it.
    pub(crate) fn shows_next_leaders(&self) -> bool {
        self.view_state.linked_overlay == Overlay::NextLeader
    }

    /// Whether the run is at or before a question whose answer the reader has neither chosen nor asked for.
    fn is_before_answer(&self) -> bool {
        let Some((session, question)) = self.session.zip(self.asked_question()) else { return false };
        self.is_asking()
            && self.lesson_player.answer().is_none()
            && session.position() <= question.position
            && self.view_state.question_ending.is_some_and(|ending| !ending.is_revealed)
    }

    /// Whether the steps, the timeline and the diagrams leave out what is yet to come. A note may be a prompt, such as
    /// "Predict the winner", so they do until its result has been reached.
    pub(crate) fn conceals_future(&self) -> bool {
        let Some((session, note)) = self.session.zip(self.asked_question()).filter(|_| self.has_note()) else {
            return self.is_before_answer();
        };
        let Some(ending) = self.view_state.question_ending else { return false };
        let has_future = session.length() > note.position || !session.scheduled().is_empty();
        has_future && session.position() < ending.position.max(note.position + 1)
    }

    /// Whether the page leaves out what predicts the run, such as *Outcomes*, the previews of pending events and the
    /// answer in *Share*. It does until a question is answered, or the result that follows a note has been played.
    pub(crate) fn hides_predictions(&self) -> bool {
        if self.has_open_question() || self.is_before_answer() {
            return true;
        }
        let Some((session, note)) = self.session.zip(self.asked_question()) else { return false };
        let Some(ending) = self.view_state.question_ending else { return false };
        self.has_note() && ending.position > note.position && session.position() < ending.position
    }
}
