//! Handles undo, redo and the *Branches* panel, in which the user switches between alternative histories of a run, and
//! renames, removes or compares them.

use super::RunControl;
use crate::app::common::model::environment::PageEnvironment;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::branch_message::BranchMsg;
use crate::app::stage::run::model::comparison::ComparedRun;
use crate::session::{Session, Undoing};
use crate::text::Notice;

impl RunControl<'_> {
    pub(crate) fn update_branches(&mut self, msg: BranchMsg, environment: &mut dyn PageEnvironment) {
        self.view_state.deselect();
        *self.notice = None;
        self.toolbar.cancel();
        let Some(session) = self.runs.session_mut() else { return };
        let changes_moves = matches!(msg, BranchMsg::Undo | BranchMsg::Redo);
        let changes_history = changes_moves || matches!(msg, BranchMsg::Switch(_));
        match msg {
            BranchMsg::Undo => match session.next_undoing() {
                None => return self.say_nothing_to_undo(environment),
                Some(Undoing::Rewind { position, .. }) => {
                    session.undo_with(|session| session.seek(position));
                    self.stop_unless_endless();
                    return self.update_playback(PlaybackMsg::GoToStep(position), environment);
                }
                Some(Undoing::Reverse(_)) => {
                    if let Err(error) = session.undo() {
                        return *self.notice = Some(Notice::Cannot(error));
                    }
                }
            },
            BranchMsg::Redo => match session.redo() {
                Ok(true) => {}
                Ok(false) => return *self.notice = Some(Notice::NothingToRedo),
                Err(error) => return *self.notice = Some(Notice::Cannot(error)),
            },
            BranchMsg::Switch(id) => {
                session.switch(id);
                *self.compared_run = None;
            }
            BranchMsg::Name(id, name) => {
                session.name(id, &name);
                self.save_edit(environment);
            }
            BranchMsg::Remove(id) => {
                session.remove(id);
                *self.compared_run = None;
            }
            BranchMsg::Compare(target) => {
                *self.compared_run = target.and_then(|target| ComparedRun::new(session, target));
                *self.notice = target.and_then(|target| target.refusal(session));
                // An open panel would cover the second run.
                if self.compared_run.is_some() {
                    self.view_state.close();
                }
            }
        }
        if changes_history {
            self.stop_unless_endless();
        }
        if changes_moves && let Some((compared_run, session)) = self.compared_run.as_mut().zip(self.runs.session()) {
            compared_run.renew(session);
        }
        // Pause briefly, so that the user sees the result before playback continues.
        self.playback.pause_to_look();
        self.save_run(environment);
    }

    /// Playback towards a fixed position must stop, because that position is in the history that has been left.
    fn stop_unless_endless(&mut self) {
        if !self.playback.is_playing() {
            self.playback.stop();
        }
    }

    fn say_nothing_to_undo(&mut self, environment: &dyn PageEnvironment) {
        let has_previous_run = self.lesson_player.course().is_none() && self.runs.has_back(environment);
        *self.notice = Some(Notice::NothingToUndo { has_previous_run });
    }

    /// Adds `continuation` as a new branch, and plays to its end. It is a copy of this run that has been simulated
    /// onwards from the `fork_position`, or else from the present moment.
    pub(crate) fn play_branch(
        &mut self,
        fork_position: Option<u64>,
        continuation: Session,
        name: String,
        environment: &mut dyn PageEnvironment,
    ) {
        let Some(session) = self.runs.session_mut() else { return };
        let (previous_branch, end_position) = (session.branch(), continuation.position());
        if let Err(error) = session.graft(fork_position, continuation, name) {
            *self.notice = Some(Notice::Cannot(error));
            return;
        }
        self.playback.update(PlaybackMsg::PlayTo(end_position), session);
        self.view_state.close();
        self.lesson_player.leave();
        *self.compared_run = None;
        // `save_edit` saves the edited run. The notice reports either the change of branch or that saving failed.
        let is_saved = self.runs.save_edit(environment);
        *self.notice = Some(if is_saved { Notice::OtherFuture(previous_branch) } else { Notice::NotKept });
    }

    pub fn rename_run(&mut self, title: String, environment: &mut dyn PageEnvironment) {
        if let Some(session) = self.runs.session_mut() {
            session.set_title(title);
        }
        self.save_edit(environment);
    }
}
