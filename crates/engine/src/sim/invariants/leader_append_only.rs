//! Leader Append-Only: a leader never deletes or overwrites entries of its own log (Raft §5.3, figure 3).
//!
//! Only the last entry of each leader's log is stored. After a truncation, that offset is empty or holds a different
//! entry.

use super::committed::is_same;
use super::property::{ChangedReplica, Property, Violation};
use crate::raft::{Entry, ReplicaId, RoleKind};

/// For each current leader: its epoch, and the offset and content of its last entry.
#[derive(Clone, Debug)]
pub(super) struct LeaderAppendOnly {
    ends: Vec<Option<(u32, u64, Entry)>>,
}

impl LeaderAppendOnly {
    pub(super) fn new(replicas: u8) -> Self {
        Self { ends: vec![None; usize::from(replicas)] }
    }

    /// Forgets a stopped leader's log, even though a lost disk may let it lead the same epoch again.
    pub(super) fn stopped(&mut self, replica: ReplicaId) {
        self.ends[replica.index()] = None;
    }

    pub(super) fn check(&mut self, changed: &ChangedReplica<'_>, found: &mut Vec<Violation>) {
        let ChangedReplica { replica, status, log, .. } = *changed;
        let end = &mut self.ends[replica.index()];
        if status.role != RoleKind::Leader {
            *end = None;
            return;
        }
        // Entries that a snapshot has replaced were committed, and can no longer be compared.
        let has = |offset: u64| offset >= log.start().end_offset;
        if let Some((_, offset, last)) = end.filter(|&(epoch, offset, _)| epoch == status.epoch && has(offset))
            && !is_same(log.get(offset), Some(last))
        {
            found.push(changed.breaks(Property::LeaderAppendOnly, Some(offset)));
        }
        let last = log.end_offset().checked_sub(1);
        *end = last.and_then(|offset| Some((status.epoch, offset, log.get(offset)?)));
    }
}
