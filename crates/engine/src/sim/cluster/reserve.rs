//! [Reserve nodes](Extensions::reserve_nodes): spare nodes that the user can start during a run, to grow the cluster.
//!
//! Their state and their network links are allocated from the start. [`Sim::ids`] and [`Sim::replicas`] include a
//! reserve node only once it has been started, so until then it is invisible to the rest of the program.

use super::Sim;
use crate::raft::{ReplicaId, ReplicaSet};
use crate::sim::settings::{Extensions, SimSettings};
use std::sync::Arc;

impl Sim {
    /// Marks the reserve nodes as non-voters in `settings`. Returns the total number of nodes, including them.
    pub(super) fn set_aside_reserve(settings: &mut SimSettings, extensions: &Extensions) -> u8 {
        let capacity = extensions.capacity(settings.replicas);
        if capacity > settings.replicas {
            let voters = settings.protocol.voters(settings.replicas).all();
            settings.protocol.set_non_voters(ReplicaSet::first(capacity).without(voters));
        }
        capacity
    }

    /// The number of nodes, including the [reserve nodes](Extensions::reserve_nodes) that have not been started.
    #[must_use]
    pub fn capacity(&self) -> u8 {
        u8::try_from(self.members.len()).unwrap_or(u8::MAX)
    }

    /// The lowest id of a [reserve node](Extensions::reserve_nodes) that has not been started. Only that one can be
    /// started next.
    #[must_use]
    pub fn next_reserve(&self) -> Option<ReplicaId> {
        (self.replicas() < self.capacity()).then(|| ReplicaId(self.replicas()))
    }

    /// Makes `id` part of the cluster if it is the next reserve node.
    pub(super) fn activate_reserve_node(&mut self, id: ReplicaId) {
        if self.next_reserve() == Some(id) {
            Arc::make_mut(&mut self.settings).replicas += 1;
            self.set_sync_interval(id, self.extensions.disk.sync_interval_us);
        }
    }
}
