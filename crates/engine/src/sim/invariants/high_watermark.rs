//! The checks on a leader's high watermark (commitIndex).
//!
//! - Raft §5.3, Kafka's MajorityReachedHighWatermark: the logs of a majority of the voters, running or not, reach the
//!   leader's high watermark.
//! - Raft §5.4, Kafka's MonotonicHighWatermark: a leader never moves its high watermark to a value below that of an
//!   earlier leader.

use super::property::{ChangedReplica, Property, Violation};
use crate::raft::{RoleKind, Status, Voters};

/// The highest high watermark of any leader so far.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct HighWatermark {
    highest: u64,
    /// The configuration under which `highest` was committed.
    voters: Voters,
    /// The epoch of the last leader that was checked, and its configuration at that time.
    leader_epoch: u32,
    last_voters: Voters,
    /// The first step in which a node discarded a committed entry and left it on too few voters.
    pub first_discard: Option<u64>,
}

impl HighWatermark {
    /// The end of the entries that any leader has committed, exclusive.
    pub(super) const fn highest(&self) -> u64 {
        self.highest
    }

    pub(super) fn check(&mut self, changed: &ChangedReplica<'_>, found: &mut Vec<Violation>) {
        let ChangedReplica { status, before, .. } = *changed;
        if status.role == RoleKind::Leader && status.epoch >= self.leader_epoch {
            self.leader_epoch = status.epoch;
            self.check_leader(changed, found);
        }
        // The truncated log may have been part of the majority.
        if status.end_offset < self.highest && before.end_offset >= self.highest {
            let known = found.len();
            self.check_majority(changed, found);
            self.first_discard = self.first_discard.or((found.len() > known).then_some(changed.step));
        }
    }

    fn check_leader(&mut self, changed: &ChangedReplica<'_>, found: &mut Vec<Violation>) {
        let last_voters = std::mem::replace(&mut self.last_voters, changed.voters);
        // A new leader may not know its predecessor's high watermark yet.
        let moved = changed.status.committed.filter(|_| changed.status.committed != changed.before.committed);
        let Some(committed) = moved else { return };
        if committed < self.highest {
            found.push(changed.breaks(Property::LeaderHighWatermark, Some(committed)));
        } else if committed > self.highest {
            (self.highest, self.voters) = (committed, changed.voters);
            // One task can commit an entry and then append a new configuration.
            let has_appended =
                changed.before.role == RoleKind::Leader && changed.before.end_offset < changed.status.end_offset;
            if has_appended && !self.is_on_majority(changed) {
                self.voters = last_voters;
            }
            self.check_majority(changed, found);
        }
    }

    fn is_on_majority(&self, changed: &ChangedReplica<'_>) -> bool {
        let has_it = |status: &Status| status.end_offset >= self.highest;
        let holders = self.voters.all().iter().filter(|id| {
            let status = if *id == changed.replica { &changed.status } else { &changed.statuses[id.index()] };
            has_it(status)
        });
        self.voters.is_majority(holders.collect())
    }

    fn check_majority(&self, changed: &ChangedReplica<'_>, found: &mut Vec<Violation>) {
        if !self.is_on_majority(changed) {
            found.push(changed.breaks(Property::HighWatermarkOnMajority, Some(self.highest)));
        }
    }
}
