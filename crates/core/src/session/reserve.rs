//! Adds a node to an open run.
//!
//! A simulation's capacity is fixed when it starts, so the new node comes from the run's *reserve*: nodes that are
//! provided for, but have never been started. If none is left, the run is first replayed with a larger reserve. The
//! states in the undo history are replayed only when the user returns to them.

use super::branch::Branch;
use super::{ActError, Edit, Opening, Session};
use crate::raft::ReplicaId;
use crate::scenario::{InputError, Run};
use crate::sim::Command;
use std::rc::Rc;

/// How many nodes are reserved at a time. Each reservation replays the run.
const RESERVED_AT_ONCE: u8 = 4;
/// A cluster has at most 25 nodes, and starts with at least one.
const RESERVED_MAX: u8 = 24;

impl Session {
    /// Starts one more node, which is not a voter, as an edit that can be undone.
    pub fn start_new_node(&mut self) -> Result<ReplicaId, ActError> {
        if self.sim().next_reserve().is_none() {
            self.transaction(Self::enlarge_reserve)?;
        }
        // A reserve node is started by "restarting" the first unused id.
        let replica = ReplicaId(self.sim().replicas());
        self.act(Command::Restart { replica, is_wiped: false })?;
        self.describe_last_edit(Edit::AddNode);
        Ok(replica)
    }

    fn enlarge_reserve(&mut self) -> Result<(), InputError> {
        let reserve_nodes = (self.sim().capacity() - self.base.replicas + RESERVED_AT_ONCE).min(RESERVED_MAX);
        let has_note_moment = self.at_note().is_some();
        // The events stay the same, but the hash of the state changes.
        (self.base.extensions.reserve_nodes, self.base.digest) = (reserve_nodes, None);
        self.other_branches = self.other_branches.iter().map(|branch| self.fitted(branch)).collect::<Result<_, _>>()?;
        self.load_history(&*self.fitted(&self.current_branch_state())?);
        if has_note_moment {
            self.rehash_note_anchor();
        }
        Ok(())
    }

    /// A branch with the run's present reserve. One from before a reservation is replayed as far as it had been played.
    pub(super) fn fitted(&self, branch: &Rc<Branch>) -> Result<Rc<Branch>, InputError> {
        if branch.history.now().capacity() == self.base.extensions.capacity(self.base.replicas) {
            return Ok(Rc::clone(branch));
        }
        let run = Run { digest: None, ..self.run_of(&branch.history, branch.playhead_us) };
        let Self { history, .. } = Opening::of(run)?.extended_to(branch.history.end()).finish()?;
        Ok(Rc::new(Branch { header: branch.header.clone(), history, playhead_us: branch.playhead_us }))
    }
}
