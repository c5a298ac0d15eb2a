//! Leader Completeness: a leader's log has every entry committed in an earlier term (Raft §5.4, figure 3).

use super::committed::{Committed, is_same};
use super::property::{ChangedReplica, Property, Violation};
use crate::raft::RoleKind;

/// Checks each leader once, when it is first seen in a new highest epoch.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct LeaderCompleteness {
    leader_epoch: u32,
}

impl LeaderCompleteness {
    pub(super) fn check(&mut self, changed: &ChangedReplica<'_>, known: &Committed, found: &mut Vec<Violation>) {
        let ChangedReplica { status, log, .. } = *changed;
        if status.role != RoleKind::Leader || status.epoch <= self.leader_epoch {
            return;
        }
        self.leader_epoch = status.epoch;
        let last = known.log.end_offset().checked_sub(1).filter(|&last| last >= log.start().end_offset);
        if let Some(last) = last.filter(|&last| !is_same(log.get(last), known.log.get(last))) {
            found.push(changed.breaks(Property::LeaderCompleteness, Some(last)));
        }
    }
}
