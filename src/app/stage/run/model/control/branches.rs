//! Handles undo, redo and the actions on branches.

use crate::app::Page;
use crate::app::common::model::environment::Outside;
use crate::app::stage::run::model::branch_message::FuturesMsg;
use crate::app::stage::run::model::comparison::Beside;
use crate::app::stage::saved_runs::model::current::RunsMsg;

impl Page {
    pub(crate) fn update_branches(&mut self, msg: FuturesMsg, outside: &mut dyn Outside) {
        self.look.chosen = None;
        self.notice = None;
        self.toolbar.cancel();
        // A target position belongs to the branch that is being left.
        if !self.time.is_playing() && matches!(msg, FuturesMsg::Undo | FuturesMsg::Switch(_)) {
            self.time.stop();
        }
        let Some(session) = self.runs.session_mut() else { return };
        match msg {
            FuturesMsg::Undo => {
                if !session.undo() {
                    if self.school.course().is_none() && self.runs.has_back(outside) {
                        self.open(RunsMsg::Back, outside);
                    }
                    return;
                }
            }
            FuturesMsg::Redo => {
                session.redo();
            }
            FuturesMsg::Switch(id) => {
                session.switch(id);
                self.beside = None;
            }
            FuturesMsg::Name(id, name) => {
                session.name(id, &name);
                self.keep_edit(outside);
            }
            FuturesMsg::Remove(id) => {
                session.remove(id);
                self.beside = None;
            }
            FuturesMsg::Compare(which) => {
                self.beside = which.and_then(|which| Beside::new(session, which));
                // An open panel would cover the second run.
                if self.beside.is_some() {
                    self.look.close();
                }
            }
        }
        self.time.look_first();
        self.keep(outside);
    }
}
