//! Copies a cluster with changed rules, so that a caller can ask what a node would do under the standard ones.

use super::{Member, Sim};
use crate::raft::{AnyDisk, AnyReplica, Replica, ReplicaId};
use std::sync::Arc;

/// The protocol state of one node.
#[derive(Clone, Debug)]
pub struct NodeState(State);

#[derive(Clone, Debug)]
enum State {
    Running(Box<AnyReplica>),
    Stopped(Box<AnyDisk>),
}

impl Sim {
    #[doc(hidden)]
    #[must_use]
    pub fn node_state(&self, id: ReplicaId) -> Option<NodeState> {
        match self.members.get(id.index())? {
            Member::Up(driver) => Some(NodeState(State::Running(Box::new(driver.client().replica().clone())))),
            Member::Down { disk, .. } => Some(NodeState(State::Stopped(Box::new(disk.clone())))),
            Member::Moving => None,
        }
    }

    /// A copy in which a node follows the standard rules, from `state` or else from its own. The node keeps its
    /// timers, so the same event comes next.
    #[doc(hidden)]
    #[must_use]
    pub fn with_standard_rules(&self, id: ReplicaId, state: Option<&NodeState>) -> Self {
        let mut sim = self.clone();
        Arc::make_mut(&mut sim.settings).protocol.clear_changes();
        match (sim.members.get_mut(id.index()), state.map(|NodeState(state)| state)) {
            (Some(Member::Up(driver)), state) => {
                let (replica, _) = driver.client_mut().replica_mut();
                if let Some(State::Running(other)) = state {
                    let timers = replica.timers().clone();
                    replica.clone_from(other);
                    *replica.timers_mut() = timers;
                }
                sim.settings.protocol.apply_changes_to(replica);
            }
            (Some(Member::Down { disk, .. }), Some(State::Stopped(other))) => disk.clone_from(other),
            _ => {}
        }
        sim
    }
}
