//! Caches the states that nodes would have under the standard rules, which `decision` computes from the whole run.

use crate::raft::ReplicaId;
use crate::sim::{Digests, NodeState};
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};

#[derive(Clone, Debug)]
pub(crate) struct Twin {
    /// How many blocks of events the twin has followed.
    pub block_count: u64,
    /// The run's digests at that point, which tell whether the twin belongs to the current branch.
    pub digests: Digests,
    pub state: Option<NodeState>,
}

/// Unlike a `RefCell`, a `Mutex` lets the released `Session` stay unwind-safe.
#[derive(Clone, Debug, Default)]
pub(crate) struct Twins(Arc<Mutex<BTreeMap<ReplicaId, Twin>>>);

impl Twins {
    pub fn get(&self, node: ReplicaId) -> Option<Twin> {
        self.0.lock().ok()?.get(&node).cloned()
    }

    pub fn put(&self, node: ReplicaId, twin: Twin) {
        if let Ok(mut twins) = self.0.lock() {
            twins.insert(node, twin);
        }
    }
}
