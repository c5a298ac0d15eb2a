//! Plays the question that the sender of a link has attached to a moment of the run, such as "Who wins this election?".
//! Once the recipient has answered, the run plays to its [ending](crate::app::stage::run::model::ending::Ending), the
//! position at which the outcome is visible.

use super::RunControl;
use crate::app::common::model::environment::PageEnvironment;
use crate::app::common::model::route::Route;
use crate::app::stage::playback::model::moment::ExactMoment;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::ending::{Ending, RunIdentity, default_ending};
use crate::app::stage::run::model::live_question::LiveQuestion;
use crate::app::stage::run::model::protocol_view::Pane;
use crate::app::stage::run::model::view_state::Overlay;
use crate::scenario::{ChosenEnding, Run};
use crate::session::{AuthorNote, NoteAnchor};

impl RunControl<'_> {
    fn run_identity(&self) -> Option<RunIdentity> {
        let session = self.runs.session()?;
        let (generation, _) = self.runs.generation();
        Some(RunIdentity { generation, branch: session.branch(), action_count: session.commands().len() })
    }

    /// Changes the author's note, its moment or its ending.
    pub(crate) fn set_note(&mut self, note: AuthorNote, anchor: NoteAnchor, environment: &mut dyn PageEnvironment) {
        let Some(session) = self.runs.session_mut() else { return };
        session.set_author_note(note, anchor);
        (self.view_state.live_question, self.view_state.question_ending) = (None, None);
        self.save_edit(environment);
    }

    pub(crate) fn go_to_note(&mut self) {
        let Some(session) = self.runs.session_mut() else { return };
        let Some(at_note) = session.at_note() else { return };
        if at_note.branch() != session.branch() {
            *self.compared_run = None;
        }
        *session = at_note;
        self.playback.stop();
    }

    /// Shows the question in a link to the current run, as its recipients will see it.
    pub(crate) fn ask_live(&mut self, route: Route) {
        let Ok(Some(linked_run)) = Run::from_link(&route.fragment) else { return };
        let [chapter] = linked_run.chapters.as_slice() else { return };
        if self
            .runs
            .session()
            .is_some_and(|session| session.note_anchor().is_some_and(|anchor| anchor.branch != session.branch()))
        {
            self.go_to_note();
        }
        let Some((session, run)) = self.runs.session().zip(self.run_identity()) else { return };
        self.view_state.question_ending = None;
        self.view_state.has_shown_code = true;
        // The class does not get a view that has opened by itself.
        self.view_state.is_protocol_view &= !self.protocol_view.has_opened_by_itself;
        self.view_state.live_question = Some(LiveQuestion {
            chapter: chapter.clone(),
            moment: ExactMoment::linked(&linked_run),
            previous_moment: ExactMoment::of(session),
            route,
            run,
            shows_code: true,
        });
        self.toolbar.cancel();
        self.return_to_question();
    }

    /// Returns to the moment and the screen from which the question was asked.
    pub(crate) fn close_live_question(&mut self) {
        if let Some((live, session)) = self.view_state.live_question.take().zip(self.runs.session_mut()) {
            session.switch(live.run.branch);
            live.previous_moment.visit(session);
            self.view_state.question_ending = None;
        }
    }

    /// Keeps the stored ending up to date. It is the one that the author has chosen, or else comes from simulating
    /// ahead, and is discarded when the run changes.
    pub(crate) fn update_question_ending(&mut self) {
        // Wait until the run has been opened.
        if self.runs.is_replaying() || self.runs.progress().is_some() {
            return;
        }
        let run_identity = self.run_identity().unwrap_or_default();
        // A live question about the next leader stays while *Show me* plays in other branches.
        let is_next_leader = self.context().answers_with_next_leader();
        self.view_state.live_question.take_if(|live| {
            if is_next_leader { live.run.generation != run_identity.generation } else { live.run != run_identity }
        });
        if self.lesson_player.course().is_some() || self.context().asked_question().is_none() {
            return self.view_state.question_ending = None;
        }
        // Who can become leader does not depend on what follows the question, such as the branch of a *Show me*.
        self.view_state.question_ending.take_if(|ending| {
            if ending.is_next_leader {
                ending.run.generation != run_identity.generation
            } else {
                ending.run != run_identity
            }
        });
        if self.view_state.question_ending.is_some() {
            return;
        }
        self.view_state.question_ending = self.find_ending(run_identity);
        // The question has just opened. A tab that it hides would be empty, so the logs take its place.
        if self.view_state.question_ending.is_some()
            && self.context().hides_predictions()
            && self.protocol_view.pane.is_prediction()
        {
            self.protocol_view.pane = Pane::State;
        }
    }

    fn find_ending(&self, run: RunIdentity) -> Option<Ending> {
        let (session, question) = self.runs.session().zip(self.context().whole_question())?;
        if question.position > session.length() {
            return None;
        }
        let is_next_leader = question.ending == Some(ChosenEnding::NextLeader) && question.is_question();
        let position = match question.ending {
            Some(ChosenEnding::Until(position)) => position,
            _ if is_next_leader => question.position,
            // The default is needed while the question is open, or the run is still as it came from the link (a guest).
            _ if self.context().question().is_none() && !self.runs.is_guest() => return None,
            _ => default_ending(session, &question).unwrap_or(question.position),
        };
        Some(Ending { position, is_next_leader, is_revealed: false, run, is_exploring: false })
    }

    /// Once the controls have appeared, stepping back to the answer or the question does not hide them again.
    pub(crate) fn notice_leaving_question(&mut self) {
        let is_exploring = !self.context().withholds_controls();
        if let Some(ending) = &mut self.view_state.question_ending {
            ending.is_exploring = is_exploring;
            ending.is_revealed &= self.runs.session().is_some_and(|session| session.position() == ending.position);
        }
    }

    pub(crate) fn watch_from_start(&mut self) {
        let Some((moment, session)) = self.context().linked_moment().zip(self.runs.session_mut()) else { return };
        *self.notice = self.playback.update(PlaybackMsg::GoToStep(0), session);
        self.toolbar.cancel();
        self.view_state.close();
        self.playback.watch_until(moment);
    }

    /// Ends *Watch from the start* if the user has reached its end in another way, or has discarded it.
    pub(crate) fn notice_end_of_watching(&mut self) {
        if let Some((moment, session)) = self.playback.watched_moment().zip(self.runs.session())
            && !(session.position() + 1..=session.length()).contains(&moment.position)
        {
            self.playback.end_watching();
        }
    }

    /// Gives the reader the answer. `choice` is the one that they have selected, if the question has choices.
    pub(super) fn answer_question(&mut self, choice: Option<usize>) {
        if self.context().answers_with_next_leader() {
            return self.view_state.show(Overlay::NextLeader);
        }
        let is_immediate = self.context().answers_without_playback() && self.context().question().is_some();
        self.lesson_player.answer = choice;
        match &mut self.view_state.question_ending {
            Some(ending) if is_immediate => ending.is_revealed = true,
            _ => self.play_to_ending(),
        }
    }

    /// Plays to the moment being watched or to the ending, if one is ahead, and otherwise until the user pauses.
    pub(super) fn play_to_ending(&mut self) {
        if let Some(moment) = self.playback.watched_moment() {
            return self.playback.watch_until(moment);
        }
        match self.context().question_ending_ahead().zip(self.runs.session_mut()) {
            Some((position, session)) => *self.notice = self.playback.update(PlaybackMsg::PlayTo(position), session),
            None => self.playback.play(),
        }
    }

    /// Goes back to the exact moment of the question, and clears the user's answer.
    pub(crate) fn return_to_question(&mut self) {
        let Some(position) = self.context().asked_question().map(|question| question.position) else { return };
        let Some((moment, session)) = self.context().linked_moment().zip(self.runs.session_mut()) else { return };
        // *Show me* has played its answer in a branch of its own.
        if let Some(ending) = self.view_state.question_ending {
            session.switch(ending.run.branch);
        }
        self.playback.update(PlaybackMsg::GoToStep(position), session);
        moment.visit(session);
        (self.lesson_player.answer, *self.notice) = (None, None);
        if let Some(ending) = &mut self.view_state.question_ending {
            (ending.is_exploring, ending.is_revealed) = (false, false);
        }
        self.view_state.close();
    }
}
