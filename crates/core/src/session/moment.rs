//! Finds out whether one session passes through the moment that another is showing: the same settings, position and
//! state. If so, the caller can go to that moment and keep the first session's branches and undo history.

use super::Session;
use crate::scenario::Run;

impl Session {
    /// A copy of this session at the moment of `other`, if the steps played so far in the current branch include it.
    pub fn at_moment_of(&self, other: &Self) -> Option<Self> {
        // The run without its title, commands and position, which leaves the settings and the seed.
        let settings_of = |session: &Self| Run { title: String::new(), ..session.base.at_start(session.base.seed) };
        if other.position() > self.length() || settings_of(self) != settings_of(other) {
            return None;
        }
        let mut session_copy = self.clone();
        let tasks_into_step = other.sim().tasks_into();
        session_copy.seek_task(other.position(), tasks_into_step);
        session_copy.set_playhead(other.playhead_us());
        // The sessions may have had different commands, so compare the hashes of their runs and states.
        (session_copy.digests() == other.digests()).then_some(session_copy)
    }

    /// Like [`at_moment_of`](Self::at_moment_of), but searches all branches, starting with the current one.
    pub fn find_moment(&self, other: &Self) -> Option<Self> {
        self.at_moment_of(other).or_else(|| {
            self.other_branches.iter().find_map(|branch| {
                let mut session_copy = self.clone();
                session_copy.switch(branch.header.id);
                session_copy.at_moment_of(other)
            })
        })
    }
}
