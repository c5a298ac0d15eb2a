//! The sender of a link to a run can attach a question to one of its moments. Once the recipient answers it, the run
//! plays to its [ending](crate::app::stage::run::model::ending::Ending), the position at which the outcome is visible.

use super::context::RunContext;
use crate::scenario::Chapter;
use crate::session::Session;

/// The question of a run, which is stored as its only chapter. A run with several chapters has captions instead.
pub fn question_of(session: &Session) -> Option<&Chapter> {
    if let [question] = session.base().chapters.as_slice() { Some(question) } else { None }
}

impl<'a> RunContext<'a> {
    /// The question that came with a link, while it is unanswered.
    #[must_use]
    pub fn question(&self) -> Option<&'a Chapter> {
        let (session, question) = (self.session?, question_of(self.session?)?);
        // An event consists of executor tasks, and the sender may have paused after only some of them. `tasks_into`
        // counts those that have run, and `begun` is the position including such an unfinished event.
        let is_at_linked_moment =
            (session.position(), session.sim().tasks_into()) == (question.position, session.base().tasks);
        let is_at_question = session.begun() == question.position || is_at_linked_moment;
        (is_at_question && self.lesson_player.answer().is_none() && !self.playback.is_going()).then_some(question)
    }

    /// The position of the ending, if the run has reached the question but not yet the ending.
    pub(crate) fn question_ending_ahead(&self) -> Option<u64> {
        let (session, ending) = self.session.zip(self.view_state.question_ending)?;
        (question_of(session)?.position..ending.position).contains(&session.position()).then_some(ending.position)
    }

    /// Whether the run is paused at the answer to its question.
    pub(crate) fn is_at_question_ending(&self) -> bool {
        let session_and_ending = self.session.zip(self.view_state.question_ending);
        session_and_ending.is_some_and(|(session, ending)| session.position() == ending.position)
            && !self.playback.is_going()
    }

    /// Whether the toolbar and the playback controls are hidden, so that the question and its answer have the screen.
    /// They appear when the user continues past the answer, or stops anywhere else.
    pub(crate) fn withholds_controls(&self) -> bool {
        // A note is stored in the same way, but has no answer to wait for.
        let asks = |chapter: &Chapter| !chapter.choices.is_empty() || chapter.text.contains(['?', '？']);
        let is_on_the_way = self.playback.is_going() && self.question_ending_ahead().is_some();
        self.view_state.question_ending.is_some_and(|ending| !ending.is_exploring)
            && self.session.and_then(question_of).is_some_and(asks)
            && (self.question().is_some() || is_on_the_way || self.is_at_question_ending())
    }

    pub(crate) fn can_return_to_question(&self) -> bool {
        self.view_state.question_ending.is_some() && self.question().is_none() && !self.playback.is_going()
    }
}
