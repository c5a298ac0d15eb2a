//! The sender of a link to a run can attach a question to one of its moments. Once the recipient answers it, the run
//! plays to its [ending](crate::app::stage::run::model::ending::Ending), the position at which the outcome is visible.

use super::context::RunContext;
use crate::app::common::model::route::Route;
use crate::app::stage::playback::model::moment::ExactMoment;
use crate::app::stage::playback::model::recorded::is_setup;
use crate::scenario::Chapter;

impl<'a> RunContext<'a> {
    /// The run's question, answered or not. A run stores it as its only chapter; several chapters are captions.
    pub(crate) fn asked_question(&self) -> Option<&'a Chapter> {
        match (&self.view_state.live_question, self.session?.base().chapters.as_slice()) {
            (Some(live), _) => Some(&live.chapter),
            (None, [question]) => Some(question),
            (None, _) => None,
        }
    }

    /// The moment at which the question's link opens.
    pub(crate) fn linked_moment(&self) -> Option<ExactMoment> {
        Some(match &self.view_state.live_question {
            Some(live) => live.moment,
            None => ExactMoment::linked(self.session?.base()),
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
        (is_at_question && self.lesson_player.answer().is_none() && !self.playback.is_going()).then_some(question)
    }

    /// The unanswered question, also while the user watches what led to it. The narration could give its answer away.
    pub(crate) fn shown_question(&self) -> Option<&'a Chapter> {
        let watched_position = self.playback.watched_moment().map(|moment| moment.position);
        match self.asked_question() {
            Some(question)
                if Some(question.position) == watched_position
                    && self.is_asking()
                    && self.lesson_player.answer().is_none() =>
            {
                Some(question)
            }
            _ => self.question(),
        }
    }

    /// A note is stored like a question, but has no answer to wait for.
    fn is_asking(&self) -> bool {
        let asks = |chapter: &Chapter| !chapter.choices.is_empty() || chapter.text.contains(['?', '？']);
        self.view_state.live_question.is_some() || self.asked_question().is_some_and(asks)
    }

    /// Whether to offer *Watch from the start*: a shared run is unchanged, and paused at or before its shared moment.
    pub(crate) fn can_watch(&self) -> bool {
        let Some((session, moment)) = self.session.zip(self.linked_moment()) else { return false };
        let setup =
            session.actions().iter().take_while(|action| action.step < moment.position && is_setup(action.command));
        self.is_guest
            && self.is_sandbox()
            && self.view_state.live_question.is_none()
            && !self.playback.is_going()
            && session.to_undo().is_none()
            && (setup.count() as u64 + 1..=session.length()).contains(&moment.position)
            && session.position() <= moment.position
    }

    /// The position of the ending, if the run has reached the question but not yet the ending.
    pub(crate) fn question_ending_ahead(&self) -> Option<u64> {
        let (session, ending) = self.session.zip(self.view_state.question_ending)?;
        (self.asked_question()?.position..ending.position).contains(&session.position()).then_some(ending.position)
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
        let is_on_the_way = self.playback.is_going() && self.question_ending_ahead().is_some();
        self.view_state.question_ending.is_some_and(|ending| !ending.is_exploring)
            && self.is_asking()
            && (self.shown_question().is_some() || is_on_the_way || self.is_at_question_ending())
    }

    pub(crate) fn can_return_to_question(&self) -> bool {
        self.view_state.question_ending.is_some() && self.question().is_none() && !self.playback.is_going()
    }
}
