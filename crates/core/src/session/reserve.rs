//! Adds a node to an open run.
//!
//! A simulation's capacity is fixed when it starts, so the new node comes from the run's *reserve*: nodes that are
//! provided for, but have never been started. If none is left, the run is first replayed with a larger reserve.

use super::{ActError, Edit, Opening, Session};
use crate::raft::ReplicaId;
use crate::scenario::InputError;
use crate::sim::Command;

/// How many nodes are reserved at a time. Each reservation replays the run and clears the undo history.
const RESERVED_AT_ONCE: u8 = 4;
/// A cluster has at most 25 nodes, and starts with at least one.
const RESERVED_MAX: u8 = 24;

impl Session {
    /// Starts one more node, which is not a voter, as an edit that can be undone.
    pub fn start_new_node(&mut self) -> Result<ReplicaId, ActError> {
        if self.sim().next_reserve().is_none() {
            *self = self.with_more_reserve()?;
        }
        // A reserve node is started by "restarting" the first unused id.
        let replica = ReplicaId(self.sim().replicas());
        self.act(Command::Restart { replica, is_wiped: false })?;
        // The undo entry should not call this a restart. `Search` stands for any edit without a variant of its own.
        if let Some(undo_state) = self.undo_stack.last_mut() {
            undo_state.edit = Edit::Other;
        }
        Ok(replica)
    }

    /// Replays all branches with a larger reserve, each as far as it had been played. The events stay the same, but the
    /// hash of the state changes, so the stored one (`digest`) is dropped.
    fn with_more_reserve(&self) -> Result<Self, InputError> {
        let reserve_nodes = (self.sim().capacity() - self.base.replicas + RESERVED_AT_ONCE).min(RESERVED_MAX);
        let mut replayed_branches = self.save_branches().into_iter().map(|mut saved_branch| {
            (saved_branch.run.extensions.reserve_nodes, saved_branch.run.digest) = (reserve_nodes, None);
            Ok(Opening::of(saved_branch.run.clone())?
                .extended_to(saved_branch.length)
                .finish()?
                .into_branch(&saved_branch))
        });
        let mut session: Self = replayed_branches.next().expect("a run has at least one branch")?;
        for branch in replayed_branches {
            session.add_branch(branch?);
        }
        Ok(session)
    }
}
