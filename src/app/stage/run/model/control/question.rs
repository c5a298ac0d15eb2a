//! Plays the question that the sender of a link has attached to a moment of the run, such as "Who wins this election?".
//! Once the recipient has answered, the run plays to its [ending](crate::app::stage::run::model::ending::Ending), the
//! position at which the outcome is visible.

use super::RunControl;
use crate::app::stage::playback::model::player::TimeMsg;
use crate::app::stage::run::model::ending::{Ending, Outcomes, RunIdentity};
use crate::app::stage::run::model::question::question_of;

impl RunControl<'_> {
    /// Keeps the stored ending up to date. It comes from the link's `until` parameter, or else from simulating ahead,
    /// and is discarded when the run changes.
    pub(crate) fn follow_question(&mut self) {
        if self.runs.is_replaying() || self.runs.progress().is_some() {
            return;
        }
        let requested = self.look.requested_ending.take().and_then(|text| text.parse::<u64>().ok());
        let is_open = self.context().question().is_some();
        let session = self.runs.session().filter(|_| self.school.course().is_none());
        let Some((session, asked)) = session.and_then(|session| Some((session, question_of(session)?.position))) else {
            return self.look.ending = None;
        };
        let (generation, _) = self.runs.generation();
        let run = RunIdentity { generation, branch: session.branch(), actions: session.actions().len() };
        self.look.ending.take_if(|ending| ending.run != run);
        let chosen = requested.filter(|&position| position > asked);
        let outcomes = || (asked <= session.length()).then(|| Outcomes::of(session, asked));
        if let Some(position) = chosen {
            let fate = outcomes().and_then(|outcomes| outcomes.fate_at(position));
            self.look.ending = Some(Ending { position, is_chosen: true, fate, run });
        } else if self.look.ending.is_none()
            && (is_open || self.runs.is_guest())
            && let Some(outcomes) = outcomes()
        {
            let position = outcomes.default_ending;
            let fate = outcomes.fate_at(position);
            self.look.ending = (position > asked).then_some(Ending { position, is_chosen: false, fate, run });
        }
    }

    /// Plays to the ending if it is ahead, and otherwise until the user pauses.
    pub(super) fn play_to_ending(&mut self) {
        match self.context().ending_ahead().zip(self.runs.session_mut()) {
            Some((position, session)) => *self.notice = self.time.update(TimeMsg::PlayTo(position), session),
            None => self.time.play(),
        }
    }

    /// Goes back to the exact moment of the question, and clears the user's answer.
    pub(crate) fn return_to_question(&mut self) {
        let Some(session) = self.runs.session_mut() else { return };
        let Some(position) = question_of(session).map(|question| question.position) else { return };
        self.time.update(TimeMsg::GoToStep(position), session);
        if session.base().position == position {
            let (tasks, playhead_us) = (session.base().tasks, session.base().playhead_us);
            session.seek_task(position, tasks);
            session.set_playhead(playhead_us);
        }
        (self.school.answer, *self.notice) = (None, None);
        self.look.close();
    }
}
