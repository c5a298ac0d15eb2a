//! The moment to which playback returns, such as the one in a link.

use crate::scenario::Run;
use crate::session::{NoteAnchor, Session};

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

    /// The moment just after an event.
    pub const fn after_event(position: u64) -> Self {
        Self { position, tasks: 0, playhead_us: 0 }
    }

    /// The same run, opening at this moment.
    pub fn opening(self, mut run: Run) -> Run {
        (run.position, run.tasks, run.playhead_us, run.digest) = (self.position, self.tasks, self.playhead_us, None);
        run
    }

    /// This moment of the current branch, as the place of a note.
    pub fn anchor(self, session: &Session) -> NoteAnchor {
        let mut copy = session.clone();
        self.visit(&mut copy);
        NoteAnchor::at(&copy)
    }

    pub fn visit(self, session: &mut Session) {
        session.seek_task(self.position, self.tasks);
        session.set_playhead(self.playhead_us);
    }
}
