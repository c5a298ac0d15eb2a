//! Leader Completeness: a leader's log has every entry committed in an earlier term (Raft §5.4, figure 3).

use super::committed::{Committed, is_same};
use super::property::{ChangedReplica, Property, Violation};
use crate::raft::RoleKind;

/// The epoch of the last leader that was looked at.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct LeaderCompleteness {
    led: u32,
}

impl LeaderCompleteness {
    pub(super) fn look(&mut self, it: &ChangedReplica<'_>, known: &Committed, found: &mut Vec<Violation>) {
        let ChangedReplica { status, log, .. } = *it;
        if status.role != RoleKind::Leader || status.epoch <= self.led {
            return;
        }
        self.led = status.epoch;
        let last = known.log.end_offset().checked_sub(1).filter(|&last| last >= log.start().end_offset);
        if let Some(last) = last.filter(|&last| !is_same(log.get(last), known.log.get(last))) {
            found.push(it.breaks(Property::LeaderCompleteness, Some(last)));
        }
    }
}
