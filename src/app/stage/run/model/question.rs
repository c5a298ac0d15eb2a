//! The sender of a link to a run can attach a question to one of its moments. Once the recipient answers it, the run
//! plays to its [ending](crate::app::stage::run::model::ending::Ending), the position at which the outcome is visible.
//!
//! A *note* is stored like a question, but asks nothing. It is a caption: the present stays visible, and only the future
//! is concealed.

use super::context::RunContext;
use super::ending::Ending;
use crate::app::common::model::route::Route;
use crate::app::stage::playback::model::moment::ExactMoment;
use crate::app::stage::playback::model::recorded::is_setup;
use crate::scenario::{Chapter, plain_lines};
use crate::session::NOTE_CHARS_MAX;

/// The author's answer to a question, ready to be displayed. `None` if they have written none.
pub fn written_answer(question: &Chapter) -> Option<String> {
    let text = plain_lines(&question.answer, NOTE_CHARS_MAX);
    (question.is_question() && !text.is_empty()).then_some(text)
}

impl<'a> RunContext<'a> {
    /// The run's question, answered or not. A run stores it as its only chapter; several chapters are captions.
    pub(crate) fn asked_question(&self) -> Option<&'a Chapter> {
        match (&self.view_state.live_question, self.session?.base().chapters.as_slice()) {
            (Some(live), _) => Some(&live.chapter),
            (None, [question]) => Some(question),
            (None, _) => None,
        }
    }

    /// The same with its author's answer and ending, as far as they apply to the branch on screen.
    pub(crate) fn whole_question(&self) -> Option<Chapter> {
        match &self.view_state.live_question {
            Some(live) => Some(live.chapter.clone()),
            None => self.session?.received_question(),
        }
    }

    /// The moment that the sender has shared. A reloaded or forwarded link may open elsewhere, but its question or note
    /// still marks that moment.
    pub(crate) fn linked_moment(&self) -> Option<ExactMoment> {
        if let Some(live) = &self.view_state.live_question {
            return Some(live.moment);
        }
        let opening = ExactMoment::linked(self.session?.base());
        Some(match self.asked_question() {
            Some(question) if question.position != opening.position => ExactMoment::after_event(question.position),
            _ => opening,
        })
    }

    /// The link that the class can scan, while a live question is unanswered.
    pub(crate) fn live_route(&self) -> Option<&'a Route> {
        self.question().and(self.view_state.live_question.as_ref()).map(|live| &live.route)
    }

    /// The question that came with a link or is being asked live, while it is unanswered.
    #[must_use]
    pub fn question(&self) -> Option<&'a Chapter> {
        let session = self.session?;
        let question = self.asked_question()?;
        // An event consists of executor tasks, and the sender may have paused after only some of them. `tasks_into`
        // counts those that have run, and `begun` is the position including such an unfinished event.
        let is_at_linked_moment =
            session.position() == question.position && session.sim().tasks_into() == self.linked_moment()?.tasks;
        let is_at_question = session.begun() == question.position || is_at_linked_moment;
        let is_answered = self.lesson_player.answer().is_some()
            || self.view_state.question_ending.is_some_and(|ending| ending.is_revealed);
        (is_at_question && !is_answered && !self.playback.is_active()).then_some(question)
    }

    /// The unanswered question, also while the user watches what led to it. The narration could give its answer away.
    pub(crate) fn shown_question(&self) -> Option<&'a Chapter> {
        let question = self.asked_question().filter(|_| self.is_asking())?;
        let is_watched = self.playback.watched_moment().is_some_and(|moment| moment.position == question.position);
        if is_watched && self.lesson_player.answer().is_none() { Some(question) } else { self.question() }
    }

    pub(super) fn is_asking(&self) -> bool {
        self.asked_question().is_some_and(Chapter::is_question)
    }

    /// Whether the run has a note, at whichever moment.
    pub(crate) fn has_note(&self) -> bool {
        self.asked_question().is_some_and(|chapter| !chapter.is_question())
    }

    /// The note, while the run is paused at its moment. A task shows its sender's note in its own card.
    pub(crate) fn shown_note(&self) -> Option<&'a Chapter> {
        self.question().filter(|chapter| !chapter.is_question() && self.lesson_player.course().is_none())
    }

    /// Whether to offer *Watch from the start*: a shared run is unchanged, and paused at or before its shared moment.
    pub(crate) fn can_watch(&self) -> bool {
        let Some((session, moment)) = self.session.zip(self.linked_moment()) else { return false };
        let setup =
            session.commands().iter().take_while(|action| action.step < moment.position && is_setup(action.command));
        // *Show me* plays in another branch, and leaves that of the question as it was.
        let is_in_branch_of_question = |ending: Ending| ending.is_next_leader && ending.run.branch == session.branch();
        let is_unchanged = self.is_guest && session.to_undo().is_none()
            || self.view_state.question_ending.is_some_and(is_in_branch_of_question);
        is_unchanged
            && self.is_sandbox()
            && self.view_state.live_question.is_none()
            && !self.playback.is_active()
            && (setup.count() as u64 + 1..=session.length()).contains(&moment.position)
            && session.position() <= moment.position
    }

    /// Whether the run stays where it is when the reader asks for the answer.
    pub(crate) fn answers_without_playback(&self) -> bool {
        let Some((question, ending)) = self.asked_question().zip(self.view_state.question_ending) else { return false };
        question.is_question() && ending.position == question.position
    }

    /// Whether the answer to the question is who can become leader.
    pub(crate) fn answers_with_next_leader(&self) -> bool {
        self.view_state.question_ending.is_some_and(|ending| ending.is_next_leader)
    }

    /// The position of the ending, if the run has reached the question but not yet the ending.
    pub(crate) fn question_ending_ahead(&self) -> Option<u64> {
        let (session, ending) = self.session.zip(self.view_state.question_ending)?;
        (self.asked_question()?.position..ending.position).contains(&session.position()).then_some(ending.position)
    }

    /// Whether the run is paused at the answer to its question.
    pub(crate) fn is_at_question_ending(&self) -> bool {
        let Some((session, ending)) = self.session.zip(self.view_state.question_ending) else { return false };
        let is_after_question = self.asked_question().is_some_and(|question| question.position < ending.position);
        session.position() == ending.position && (is_after_question || ending.is_revealed) && !self.playback.is_active()
    }

    /// The answer in its author's words, once the reader has asked for it and for as long as it is on screen.
    pub(crate) fn written_answer(&self) -> Option<String> {
        if !self.is_at_question_ending() && !self.shows_next_leader_answer() {
            return None;
        }
        written_answer(&self.whole_question()?)
    }

    /// Whether the toolbar and the playback controls are hidden, so that the question and its answer have the screen.
    /// They appear when the user continues past the answer, or stops anywhere else. A [reader](super::reader) gets
    /// the playback controls with the answer.
    pub(crate) fn withholds_controls(&self) -> bool {
        let is_on_the_way = self.playback.is_active() && self.question_ending_ahead().is_some();
        let has_screen_for_answer = self.is_at_question_ending() && !self.is_for_reader();
        self.view_state.question_ending.is_some_and(|ending| !ending.is_exploring)
            && self.is_asking()
            && (self.shown_question().is_some() || is_on_the_way || has_screen_for_answer)
    }

    pub(crate) fn can_return_to_question(&self) -> bool {
        self.view_state.question_ending.is_some() && self.question().is_none() && !self.playback.is_active()
    }
}
