//! Answers the question "what would this node have done under the correct protocol?".
//!
//! To show why Raft needs a rule, a user can disable it or choose a flawed variant. [`Sim::with_standard_rules`] copies
//! such a cluster and restores the unmodified protocol in the copy. The caller can then run the same event on both
//! clusters and compare the results.

use super::{Member, Sim};
use crate::raft::{AnyDisk, AnyReplica, Replica, ReplicaId, Rule};
use std::sync::Arc;

/// A saved copy of one node's protocol state: its replica if it is running, or else its disk.
#[derive(Clone, Debug)]
pub struct NodeState(State);

#[derive(Clone, Debug)]
enum State {
    Running(Box<AnyReplica>),
    Stopped(Box<AnyDisk>),
}

impl Sim {
    /// Saves a node's protocol state, for [`with_standard_rules`](Self::with_standard_rules); `None` if there is no
    /// such node.
    #[must_use]
    pub fn node_state(&self, id: ReplicaId) -> Option<NodeState> {
        match self.members.get(id.index())? {
            Member::Up(driver) => Some(NodeState(State::Running(Box::new(driver.client().replica().clone())))),
            Member::Down { disk, .. } => Some(NodeState(State::Stopped(Box::new(disk.clone())))),
            Member::Moving => None,
        }
    }

    /// A copy of the cluster in which node `id` runs the unmodified protocol. The copy's settings are reset to that
    /// protocol too. If `state` is given, it replaces the node's protocol state. The node keeps its timers, so the copy
    /// has the same next event.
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

    /// A copy of the cluster in which node `id` no longer follows a rule. The settings must not have quorum sizes.
    #[must_use]
    pub fn without_rule(&self, id: ReplicaId, rule: Rule) -> Self {
        let mut sim = self.clone();
        Arc::make_mut(&mut sim.settings).protocol.switch(rule, /* is_on */ false);
        if let Some(Member::Up(driver)) = sim.members.get_mut(id.index()) {
            let (replica, _) = driver.client_mut().replica_mut();
            sim.settings.protocol.apply_changes_to(replica);
        }
        sim
    }
}
