//! The state of a question that a lecturer asks on the projector, with a QR code for the class.

use super::ending::RunIdentity;
use crate::app::common::model::route::Route;
use crate::scenario::{Chapter, Run};
use crate::session::Session;

/// A moment of a run. Unlike a position, it may lie between two events, or after some of the executor tasks of one.
#[derive(Clone, Copy, Debug)]
pub struct ExactMoment {
    pub position: u64,
    pub tasks: u32,
    playhead_us: u64,
}

impl ExactMoment {
    pub fn of(session: &Session) -> Self {
        Self { position: session.position(), tasks: session.sim().tasks_into(), playhead_us: session.playhead_us() }
    }

    /// The moment at which a link to this run opens.
    pub const fn linked(run: &Run) -> Self {
        Self { position: run.position, tasks: run.tasks, playhead_us: run.playhead_us }
    }

    pub fn visit(self, session: &mut Session) {
        session.seek_task(self.position, self.tasks);
        session.set_playhead(self.playhead_us);
    }
}

/// A question that the lecturer's own screen shows as its recipients see it. It is kept outside the run, so that asking
/// it changes nothing that is saved.
#[derive(Clone, Debug)]
pub struct LiveQuestion {
    pub chapter: Chapter,
    pub moment: ExactMoment,
    /// Where the run was before, since a question can also be about its start.
    pub previous_moment: ExactMoment,
    /// The link in the QR code.
    pub route: Route,
    pub run: RunIdentity,
}
