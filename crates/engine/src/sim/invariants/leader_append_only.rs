//! Leader Append-Only: a leader never deletes or overwrites entries of its own log (Raft §5.3, figure 3).
//!
//! Of the log that a leader had, its end and last entry are remembered: a log that was cut, or cut and grown again, has
//! another entry there, or none.

use super::committed::is_same;
use super::property::{ChangedReplica, Property, Violation};
use crate::raft::{Entry, ReplicaId, RoleKind};

/// Where the log of each leader ended: its epoch, and its last entry with its offset.
#[derive(Clone, Debug)]
pub(super) struct LeaderAppendOnly {
    ends: Vec<Option<(u32, u64, Entry)>>,
}

impl LeaderAppendOnly {
    pub(super) fn new(replicas: u8) -> Self {
        Self { ends: vec![None; usize::from(replicas)] }
    }

    /// A node that restarts is no longer the leader that it was, even if a lost disk lets it lead the same epoch again.
    pub(super) fn stopped(&mut self, replica: ReplicaId) {
        self.ends[replica.index()] = None;
    }

    pub(super) fn look(&mut self, it: &ChangedReplica<'_>, found: &mut Vec<Violation>) {
        let ChangedReplica { replica, status, log, .. } = *it;
        let end = &mut self.ends[replica.index()];
        if status.role != RoleKind::Leader {
            *end = None;
            return;
        }
        // What a snapshot stands for now was committed, and is no longer there to be compared.
        let has = |offset: u64| offset >= log.start().end_offset;
        if let Some((_, offset, last)) = end.filter(|&(epoch, offset, _)| epoch == status.epoch && has(offset))
            && !is_same(log.get(offset), Some(last))
        {
            found.push(it.breaks(Property::LeaderAppendOnly, Some(offset)));
        }
        let last = log.end_offset().checked_sub(1);
        *end = last.and_then(|offset| Some((status.epoch, offset, log.get(offset)?)));
    }
}
