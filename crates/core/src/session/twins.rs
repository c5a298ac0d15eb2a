//! Caches the states that nodes would have under the standard rules, which `decision` computes from the whole run.

use crate::raft::ReplicaId;
use crate::sim::{Digests, NodeState};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::ops::Range;
use std::rc::Rc;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct TwinKey {
    pub node: ReplicaId,
    /// Whether the twin has to answer a vote request. Only then is it worth following for a vote that the node forgot.
    pub is_for_vote: bool,
}

#[derive(Clone, Debug)]
pub(crate) struct Twin {
    /// The blocks of events that the twin has followed.
    pub blocks: Range<u64>,
    /// The run's digests after them, which tell whether the twin belongs to the current branch.
    pub digests: Digests,
    pub state: Option<NodeState>,
}

/// Clones share the cache.
#[derive(Clone, Debug, Default)]
pub(crate) struct Twins(Rc<RefCell<BTreeMap<TwinKey, Twin>>>);

impl Twins {
    pub fn get(&self, key: TwinKey) -> Option<Twin> {
        self.0.borrow().get(&key).cloned()
    }

    pub fn put(&self, key: TwinKey, twin: Twin) {
        self.0.borrow_mut().insert(key, twin);
    }
}
