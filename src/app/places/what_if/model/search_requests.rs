//! Passes search requests to the worker.

use crate::app::Page;
use crate::app::common::model::environment::Outside;
use crate::app::places::what_if::model::find_violation::HuntMsg;
use crate::app::stage::run::model::look::{LookMsg, Panel};
use crate::session::Session;

impl Page {
    pub(crate) fn hunt(&mut self, msg: HuntMsg, outside: &mut dyn Outside) {
        if matches!(msg, HuntMsg::Small) && self.look.panel != Panel::Hunt {
            self.look.update(LookMsg::Show(Panel::Hunt));
        }
        let Some(run) = self.runs.session().map(Session::run) else { return };
        if let Some(task) = self.hunting.handle(msg, &run) {
            outside.hunt(&task);
        }
    }
}
