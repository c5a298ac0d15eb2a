//! Public methods that the page no longer calls, [kept for compatibility](super).

use crate::app::common::model::environment::PageEnvironment;
use crate::app::places::what_if::model::find_violation::{HuntMsg, ViolationSearch};
use crate::app::stage::run::model::view_state::Panel;
use crate::app::stage::saved_runs::model::current::Runs;
use crate::scenario::Record;

impl ViolationSearch {
    /// Handles a message of *Find a violation*, whose search runs in a web worker. Returns the task to send to the
    /// worker, if there is a new one; an empty string cancels its work.
    pub fn update(&mut self, msg: HuntMsg, run: &Record) -> Option<String> {
        self.handle(msg, &run.clone().into())
    }
}

impl Runs {
    /// The earlier runs with their indexes, newest first. The current run is not included.
    #[must_use]
    #[deprecated(since = "1.6.0", note = "use `saved`")]
    pub fn earlier(&self, environment: &dyn PageEnvironment) -> Vec<(usize, Record)> {
        self.saved(environment).into_iter().enumerate().filter_map(|(index, run)| Some((index, run.record?))).collect()
    }
}

impl Panel {
    /// Whether the panel sets up a new run, from settings (`NewCluster`) or from an initial state (`Situation`).
    #[must_use]
    pub const fn is_new(self) -> bool {
        matches!(self, Self::NewCluster | Self::Situation)
    }
}
