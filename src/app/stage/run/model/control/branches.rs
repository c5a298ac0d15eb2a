//! Handles undo, redo and the *Branches* panel, in which the user switches between alternative histories of a run, and
//! renames, removes or compares them.

use super::RunControl;
use crate::app::common::model::environment::PageEnvironment;
use crate::app::stage::playback::model::player::TimeMsg;
use crate::app::stage::run::model::branch_message::BranchMsg;
use crate::app::stage::run::model::comparison::ComparedRun;
use crate::session::Session;
use crate::text::Notice;

impl RunControl<'_> {
    pub(crate) fn update_branches(&mut self, msg: BranchMsg, outside: &mut dyn PageEnvironment) {
        self.look.deselect();
        *self.notice = None;
        self.toolbar.cancel();
        // Playback towards a fixed position must stop, because that position is in the branch that is being left.
        if !self.time.is_playing() && matches!(msg, BranchMsg::Undo | BranchMsg::Switch(_)) {
            self.time.stop();
        }
        let Some(session) = self.runs.session_mut() else { return };
        match msg {
            BranchMsg::Undo => {
                if !session.undo() {
                    return;
                }
            }
            BranchMsg::Redo => {
                session.redo();
            }
            BranchMsg::Switch(id) => {
                session.switch(id);
                *self.beside = None;
            }
            BranchMsg::Name(id, name) => {
                session.name(id, &name);
                self.save_edit(outside);
            }
            BranchMsg::Remove(id) => {
                session.remove(id);
                *self.beside = None;
            }
            BranchMsg::Compare(which) => {
                *self.beside = which.and_then(|which| ComparedRun::new(session, which));
                // An open panel would cover the second run.
                if self.beside.is_some() {
                    self.look.close();
                }
            }
        }
        self.time.look_first();
        self.save_run(outside);
    }

    /// Adds `continuation` as a new branch, and plays to its end. It is a copy of this run that has been simulated
    /// onwards from the position `from`, or else from the present moment.
    pub(crate) fn play_branch(
        &mut self,
        from: Option<u64>,
        run: Session,
        name: String,
        outside: &mut dyn PageEnvironment,
    ) {
        let Some(session) = self.runs.session_mut() else { return };
        if let Some(position) = from {
            session.seek(position);
        }
        let (origin, end) = (session.branch(), run.position());
        if let Err(error) = session.graft(run, name) {
            *self.notice = Some(Notice::Cannot(error));
            return;
        }
        self.time.update(TimeMsg::PlayTo(end), session);
        self.look.close();
        self.school.leave();
        *self.beside = None;
        *self.notice = Some(if self.runs.acted(outside) { Notice::OtherFuture(origin) } else { Notice::NotKept });
    }

    pub fn rename(&mut self, title: String, outside: &mut dyn PageEnvironment) {
        if let Some(session) = self.runs.session_mut() {
            session.set_title(title);
        }
        self.save_edit(outside);
    }
}
