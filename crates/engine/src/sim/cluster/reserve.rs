//! [Reserve nodes](Extensions::reserve_nodes). Their tables and links exist from the start, but [`Sim::ids`] and
//! [`Sim::replicas`] count a reserve node only once it has been started, so nothing else can notice it.

use super::Sim;
use crate::raft::{ReplicaId, ReplicaSet};
use crate::sim::settings::{Extensions, SimSettings};
use std::sync::Arc;

impl Sim {
    /// Excludes the reserve from the initial voters, and returns the number of nodes including it.
    pub(super) fn set_aside_reserve(settings: &mut SimSettings, extensions: &Extensions) -> u8 {
        let capacity = extensions.capacity(settings.replicas);
        if capacity > settings.replicas {
            let voters = settings.protocol.voters(settings.replicas).all();
            settings.protocol.set_non_voters(ReplicaSet::first(capacity).without(voters));
        }
        capacity
    }

    /// The number of nodes, including the reserve.
    #[must_use]
    pub fn capacity(&self) -> u8 {
        u8::try_from(self.members.len()).unwrap_or(u8::MAX)
    }

    /// The reserve node that can be started next.
    #[must_use]
    pub fn next_reserve(&self) -> Option<ReplicaId> {
        (self.replicas() < self.capacity()).then(|| ReplicaId(self.replicas()))
    }

    /// Makes `id` part of the cluster if it is the next reserve node.
    pub(super) fn admit(&mut self, id: ReplicaId) {
        if self.next_reserve() == Some(id) {
            Arc::make_mut(&mut self.settings).replicas += 1;
            self.set_sync_interval(id, self.extensions.disk.sync_interval_us);
        }
    }
}
