//! Same State: replicas that have applied the log up to the same place hold the same (Raft §5.4.3), sessions included.
//!
//! Where the log alone decides, equal logs are enough, and *State Machine Safety* looks at those. This looks at state machines
//! with sessions, and at those that began with a snapshot.

use crate::raft::{Encoder, Listener, ReplicaId};

/// How many places are remembered.
const KEPT: usize = 256;

/// What state machines held at the latest places, rising: the place, a digest, and whose it was.
#[derive(Clone, Debug, Default)]
pub(super) struct SameState {
    seen: Vec<(u64, u64, ReplicaId)>,
}

impl SameState {
    /// Looks at a state machine. Gives the replica that held something else at the same place.
    pub(super) fn look(&mut self, replica: ReplicaId, listener: &Listener) -> Option<ReplicaId> {
        let mut out = Encoder::default();
        listener.encode_state(&mut out);
        let (offset, digest) = (listener.next_offset(), out.digest(0));
        match self.seen.binary_search_by_key(&offset, |&(offset, ..)| offset) {
            Ok(place) => {
                let (_, known, other) = self.seen[place];
                (known != digest).then_some(other)
            }
            Err(place) => {
                self.seen.insert(place, (offset, digest, replica));
                if self.seen.len() > KEPT {
                    self.seen.remove(0);
                }
                None
            }
        }
    }
}
