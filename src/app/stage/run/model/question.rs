//! The question that a link can carry, and the position at which its answer stops.

use super::context::RunContext;
use crate::app::common::view::milestone::Milestone;
use crate::scenario::Chapter;
use crate::session::Session;

/// Without a milestone, the answer plays for the cluster's longest timeout, but for at most this many events.
const QUIET_EVENTS_MAX: u64 = 200;

/// The question of a run. Several chapters are captions instead.
pub fn question_of(session: &Session) -> Option<&Chapter> {
    if let [question] = session.base().chapters.as_slice() { Some(question) } else { None }
}

/// The ending of a question at the position `asked`, if its link names none: the first milestone that includes all of
/// the sender's actions.
pub fn default_ending(session: &Session, asked: u64) -> u64 {
    let last_action = session.actions().last().map(|action| action.step).filter(|&step| step >= asked);
    let mut future = session.clone();
    future.seek(last_action.unwrap_or(asked));
    let (start, mut quiet) = (future.position(), future.clone());
    if Milestone::advance_to_next(&mut future).is_some() {
        return future.position();
    }
    let latest_us = quiet.playhead_us().saturating_add(quiet.base().protocol.longest_timeout_us());
    while quiet.step() && quiet.next_due_us() <= latest_us && quiet.position() < start + QUIET_EVENTS_MAX {}
    quiet.position()
}

impl<'a> RunContext<'a> {
    /// The question that came with a link, while it is unanswered.
    #[must_use]
    pub fn question(&self) -> Option<&'a Chapter> {
        let (session, asked) = (self.session?, question_of(self.session?)?);
        // A question can be asked between two tasks of an event.
        let is_at_link = (session.position(), session.sim().tasks_into()) == (asked.position, session.base().tasks);
        let is_there = session.begun() == asked.position || is_at_link;
        (is_there && self.school.answer().is_none() && !self.time.is_going()).then_some(asked)
    }

    /// The ending, while the run is between the question and it.
    pub(crate) fn ending_ahead(&self) -> Option<u64> {
        let (session, ending) = self.session.zip(self.look.ending)?;
        (question_of(session)?.position..ending.position).contains(&session.position()).then_some(ending.position)
    }

    /// Whether the run is paused at the answer to its question.
    pub(crate) fn is_at_ending(&self) -> bool {
        let both = self.session.zip(self.look.ending);
        both.is_some_and(|(session, ending)| session.position() == ending.position) && !self.time.is_going()
    }

    pub(crate) fn can_return_to_question(&self) -> bool {
        self.look.ending.is_some() && self.question().is_none() && !self.time.is_going()
    }
}
