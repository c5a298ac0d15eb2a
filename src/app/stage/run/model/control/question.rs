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
    pub(crate) fn update_question_ending(&mut self) {
        // Wait until the run has been opened.
        if self.runs.is_replaying() || self.runs.progress().is_some() {
            return;
        }
        let requested_position = self.view_state.requested_ending.take().and_then(|text| text.parse::<u64>().ok());
        let is_question_open = self.context().question().is_some();
        let session = self.runs.session().filter(|_| self.lesson_player.course().is_none());
        let Some((session, question_position)) =
            session.and_then(|session| Some((session, question_of(session)?.position)))
        else {
            return self.view_state.question_ending = None;
        };
        let (generation, _) = self.runs.generation();
        let run_identity = RunIdentity { generation, branch: session.branch(), action_count: session.actions().len() };
        self.view_state.question_ending.take_if(|ending| ending.run != run_identity);
        let linked_position = requested_position.filter(|&position| position > question_position);
        // Simulates ahead from the question. A `fate` is the commit or the loss of a write that was undecided there.
        let simulate_outcomes =
            || (question_position <= session.length()).then(|| Outcomes::of(session, question_position));
        if let Some(position) = linked_position {
            let fate = simulate_outcomes().and_then(|outcomes| outcomes.fate_at(position));
            self.view_state.question_ending =
                Some(Ending { position, is_from_link: true, fate, run: run_identity, is_exploring: false });
        } else if self.view_state.question_ending.is_none()
            && (is_question_open || self.runs.is_guest())
            && let Some(outcomes) = simulate_outcomes()
        {
            // The link names no ending. One is needed while the question is open, or the run is still as it came from
            // the link (a guest).
            let position = outcomes.default_ending;
            let fate = outcomes.fate_at(position);
            self.view_state.question_ending = (position > question_position).then_some(Ending {
                position,
                is_from_link: false,
                fate,
                run: run_identity,
                is_exploring: false,
            });
        }
    }

    /// Once the controls have appeared, stepping back to the answer or the question does not hide them again.
    pub(crate) fn notice_leaving_question(&mut self) {
        let is_exploring = !self.context().withholds_controls();
        if let Some(ending) = &mut self.view_state.question_ending {
            ending.is_exploring = is_exploring;
        }
    }

    /// Plays to the ending if it is ahead, and otherwise until the user pauses.
    pub(super) fn play_to_ending(&mut self) {
        match self.context().question_ending_ahead().zip(self.runs.session_mut()) {
            Some((position, session)) => *self.notice = self.playback.update(TimeMsg::PlayTo(position), session),
            None => self.playback.play(),
        }
    }

    /// Goes back to the exact moment of the question, and clears the user's answer.
    pub(crate) fn return_to_question(&mut self) {
        let Some(session) = self.runs.session_mut() else { return };
        let Some(position) = question_of(session).map(|question| question.position) else { return };
        self.playback.update(TimeMsg::GoToStep(position), session);
        // The link records its moment more exactly than a position does: it may be between two events, or after some of
        // the executor tasks of one.
        if session.base().position == position {
            let (tasks, playhead_us) = (session.base().tasks, session.base().playhead_us);
            session.seek_task(position, tasks);
            session.set_playhead(playhead_us);
        }
        (self.lesson_player.answer, *self.notice) = (None, None);
        if let Some(ending) = &mut self.view_state.question_ending {
            ending.is_exploring = false;
        }
        self.view_state.close();
    }
}
