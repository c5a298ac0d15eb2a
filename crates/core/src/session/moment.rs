//! Finds out whether one session passes through the moment that another is showing: the same settings, position and
//! state. If so, the caller can go to that moment and keep the first session's branches and undo history.

use super::Session;
use crate::scenario::Run;

impl Session {
    /// A copy of this session at the moment of `other`, if the known part of the current branch passes through it.
    #[doc(hidden)]
    pub fn at_moment_of(&self, other: &Self) -> Option<Self> {
        let settings = |session: &Self| Run { title: String::new(), ..session.base.at_start(session.base.seed) };
        if other.position() > self.length() || settings(self) != settings(other) {
            return None;
        }
        let mut copy = self.clone();
        copy.seek_task(other.position(), other.sim().tasks_into());
        copy.set_playhead(other.playhead_us());
        (copy.digests() == other.digests()).then_some(copy)
    }

    /// Like [`at_moment_of`](Self::at_moment_of), but searches all branches, starting with the current one.
    #[doc(hidden)]
    pub fn find_moment(&self, other: &Self) -> Option<Self> {
        self.at_moment_of(other).or_else(|| {
            self.other_branches.iter().find_map(|branch| {
                let mut copy = self.clone();
                copy.switch(branch.header.id);
                copy.at_moment_of(other)
            })
        })
    }
}
