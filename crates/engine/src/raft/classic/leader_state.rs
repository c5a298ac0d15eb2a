//! Read-only queries on a leader's volatile state (Figure 2): the nextIndex and matchIndex of each follower.
//!
//! The state is stored in [`Role::Leader`]. [`LeaderState`] borrows it, so that callers need not match on the role.

use super::progress::Progress;
use super::state::Role;
use crate::raft::ids::{ById, ReplicaId, ReplicaSet};

#[derive(Clone, Copy)]
pub(super) struct LeaderState<'a> {
    id: ReplicaId,
    /// The index of the last entry that the leader has synced to disk. The leader does not send later entries, or count
    /// its own copy of them.
    last_synced_index: u64,
    progress: &'a ById<Progress>,
    /// The first index of the leader's term.
    pub first_index: u64,
}

impl<'a> LeaderState<'a> {
    /// The state of node `id`, if it is a leader.
    #[inline]
    pub fn of(id: ReplicaId, role: &'a Role, last_synced_index: u64) -> Option<Self> {
        let Role::Leader { progress, first, .. } = role else { return None };
        Some(Self { id, last_synced_index, progress, first_index: *first })
    }

    #[inline]
    pub fn progress(self, follower: ReplicaId) -> Option<&'a Progress> {
        self.progress.get(follower)
    }

    /// matchIndex, which for the leader itself is the index of its last synced entry.
    #[inline]
    pub fn match_index(self, id: ReplicaId) -> u64 {
        if id == self.id {
            self.last_synced_index
        } else {
            self.progress(id).map_or(0, |progress| progress.match_index)
        }
    }

    /// Whether the leader and every node to which it replicates are known to store the entry at `index`.
    pub fn is_stored_on_all(self, index: u64) -> bool {
        self.progress.iter().all(|(id, _)| self.match_index(id) >= index)
    }

    /// The nodes whose nextIndex is within the synced part of the leader's log, so that there are entries to send to
    /// them. The result can include the leader itself, whose nextIndex is not maintained.
    #[inline]
    pub fn lagging(self) -> ReplicaSet {
        self.progress
            .iter()
            .filter(|(_, progress)| progress.next_index <= self.last_synced_index)
            .map(|(id, _)| id)
            .collect()
    }

    /// The nodes that have confirmed this leader for a read: those that responded to the heartbeat with the number
    /// `round` or to a later one, and the leader itself.
    pub fn confirming(self, round: u32) -> ReplicaSet {
        self.progress
            .iter()
            .filter(|(id, progress)| *id == self.id || progress.round >= round)
            .map(|(id, _)| id)
            .collect()
    }
}

impl Role {
    /// A follower's nextIndex and matchIndex, if this is the role of a leader that replicates to it.
    #[inline]
    pub(super) fn progress_mut(&mut self, follower: ReplicaId) -> Option<&mut Progress> {
        let Self::Leader { progress, .. } = self else { return None };
        progress.get_mut(follower)
    }
}
