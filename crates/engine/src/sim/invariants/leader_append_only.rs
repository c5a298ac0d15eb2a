//! Checks Leader Append-Only: a leader never deletes or overwrites entries of its own log (Raft §5.3, Figure 3).
//!
//! The check remembers only the last entry of each leader's log. That is enough, because any truncation removes or
//! replaces that entry.

use super::committed::is_same_entry;
use super::property::{ChangedReplica, Property, Violation};
use crate::raft::{Entry, ReplicaId, RoleKind};

/// For each replica that is a leader: its epoch (term), and the offset and content of its last entry.
#[derive(Clone, Debug)]
pub(super) struct LeaderAppendOnly {
    last_entries: Vec<Option<(u32, u64, Entry)>>,
}

impl LeaderAppendOnly {
    pub(super) fn new(replicas: u8) -> Self {
        Self { last_entries: vec![None; usize::from(replicas)] }
    }

    /// Forgets a stopped leader's last entry. If the node loses its disk and then leads the same epoch again, its
    /// shorter log is not reported as a violation of this property.
    pub(super) fn on_stopped(&mut self, replica: ReplicaId) {
        self.last_entries[replica.index()] = None;
    }

    pub(super) fn check(&mut self, changed: &ChangedReplica<'_>, violations: &mut Vec<Violation>) {
        let ChangedReplica { replica, status, log, .. } = *changed;
        let remembered = &mut self.last_entries[replica.index()];
        if status.role != RoleKind::Leader {
            *remembered = None;
            return;
        }
        // Entries that a snapshot has replaced were committed, and can no longer be compared.
        let is_in_log = |offset: u64| offset >= log.start().end_offset;
        if let Some((_, offset, last)) =
            remembered.filter(|&(epoch, offset, _)| epoch == status.epoch && is_in_log(offset))
            && !is_same_entry(log.get(offset), Some(last))
        {
            violations.push(changed.violation(Property::LeaderAppendOnly, Some(offset)));
        }
        let last = log.end_offset().checked_sub(1);
        *remembered = last.and_then(|offset| Some((status.epoch, offset, log.get(offset)?)));
    }
}
