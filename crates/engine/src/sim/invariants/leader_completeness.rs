//! Checks Leader Completeness: a leader's log has every entry committed in an earlier term (Raft §5.4, Figure 3).
//!
//! Only the last committed entry is compared. If that matches, Log Matching implies that all earlier ones do.

use super::committed::{Committed, is_same_entry};
use super::property::{ChangedReplica, Property, Violation};
use crate::raft::RoleKind;

/// Checks each new leader once, unless a leader of the same or a higher epoch (term) has been checked already. A
/// delayed vote can elect a leader of an older epoch, which need not have the entries that later epochs committed.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct LeaderCompleteness {
    /// The highest epoch whose leader has been checked.
    leader_epoch: u32,
}

impl LeaderCompleteness {
    pub(super) fn check(
        &mut self,
        changed: &ChangedReplica<'_>,
        ever_committed: &Committed,
        violations: &mut Vec<Violation>,
    ) {
        let ChangedReplica { status, log, .. } = *changed;
        if status.role != RoleKind::Leader || status.epoch <= self.leader_epoch {
            return;
        }
        self.leader_epoch = status.epoch;
        // If a snapshot has replaced the last committed entry in the leader's log, there is nothing to compare.
        let last = ever_committed.log.end_offset().checked_sub(1).filter(|&last| last >= log.start().end_offset);
        if let Some(last) = last.filter(|&last| !is_same_entry(log.get(last), ever_committed.log.get(last))) {
            violations.push(changed.violation(Property::LeaderCompleteness, Some(last)));
        }
    }
}
