//! Checks that replicas which have applied the same number of entries have identical state machines, including their
//! client sessions (Raft §5.4.3).
//!
//! The [State Machine Safety](super::state_machine_safety) check compares logs, which is enough if the state depends
//! only on the log. This check covers state machines that have sessions or were loaded from a snapshot, by comparing
//! hashes of their state.

use crate::raft::{Encoder, Listener, ReplicaId};

/// The number of offsets for which a hash is kept.
const HASHES_MAX: usize = 256;

/// The expected state machine hashes for the [`HASHES_MAX`] highest offsets seen, ordered by offset. Each is stored as
/// (number of entries applied, hash, first replica that was checked at that offset).
#[derive(Clone, Debug, Default)]
pub(super) struct SameState {
    seen: Vec<(u64, u64, ReplicaId)>,
}

impl SameState {
    /// Checks a replica's state machine, `listener`. Returns a replica that had a different state at the same offset,
    /// if any.
    pub(super) fn check(&mut self, replica: ReplicaId, listener: &Listener) -> Option<ReplicaId> {
        let mut out = Encoder::default();
        listener.encode_state(&mut out);
        let (offset, digest) = (listener.next_offset(), out.digest(0));
        match self.seen.binary_search_by_key(&offset, |&(offset, ..)| offset) {
            Ok(index) => {
                let (_, first_digest, other) = self.seen[index];
                (first_digest != digest).then_some(other)
            }
            Err(index) => {
                self.seen.insert(index, (offset, digest, replica));
                if self.seen.len() > HASHES_MAX {
                    self.seen.remove(0);
                }
                None
            }
        }
    }
}
