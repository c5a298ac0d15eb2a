//! How far leaders commit.
//!
//! - *On a majority* (Raft §5.3; Kafka's MajorityReachedHighWatermark): a majority of the voters, running or not, has come
//!   as far as the leader's high watermark.
//! - *Leaders go on* (Raft §5.4; Kafka's MonotonicHighWatermark): a leader that moves its high watermark moves it to no less
//!   than what any leader had.

use super::property::{ChangedReplica, Property, Violation};
use crate::raft::{RoleKind, Status, Voters};

/// How far leaders have come.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct HighWatermark {
    highest: u64,
    /// Who voted by the log of the leader that came so far.
    voters: Voters,
    /// The epoch of the last leader that was looked at, and its voters then.
    led: u32,
    last_voters: Voters,
    /// The first step in which a node discarded a committed entry and left it on too few voters.
    pub first_discard: Option<u64>,
}

impl HighWatermark {
    /// Up to where any leader has committed, exclusive.
    pub(super) const fn highest(&self) -> u64 {
        self.highest
    }

    pub(super) fn look(&mut self, it: &ChangedReplica<'_>, found: &mut Vec<Violation>) {
        let ChangedReplica { status, before, .. } = *it;
        if status.role == RoleKind::Leader && status.epoch >= self.led {
            self.led = status.epoch;
            self.look_at_leader(it, found);
        }
        // A log that became shorter may have been counted.
        if status.end_offset < self.highest && before.end_offset >= self.highest {
            let known = found.len();
            self.count_majority(it, found);
            self.first_discard = self.first_discard.or((found.len() > known).then_some(it.step));
        }
    }

    fn look_at_leader(&mut self, it: &ChangedReplica<'_>, found: &mut Vec<Violation>) {
        let last_voters = std::mem::replace(&mut self.last_voters, it.voters);
        // A new leader need not know how far the one before had come.
        let moved = it.status.committed.filter(|_| it.status.committed != it.before.committed);
        let Some(committed) = moved else { return };
        if committed < self.highest {
            found.push(it.breaks(Property::LeaderHighWatermark, Some(committed)));
        } else if committed > self.highest {
            (self.highest, self.voters) = (committed, it.voters);
            // One task can commit an entry and then append a new configuration.
            let has_appended = it.before.role == RoleKind::Leader && it.before.end_offset < it.status.end_offset;
            if has_appended && !self.is_on_majority(it) {
                self.voters = last_voters;
            }
            self.count_majority(it, found);
        }
    }

    fn is_on_majority(&self, it: &ChangedReplica<'_>) -> bool {
        let has_it = |status: &Status| status.end_offset >= self.highest;
        let holders = self.voters.all().iter().filter(|id| {
            let status = if *id == it.replica { &it.status } else { &it.statuses[id.index()] };
            has_it(status)
        });
        self.voters.is_majority(holders.collect())
    }

    fn count_majority(&self, it: &ChangedReplica<'_>, found: &mut Vec<Violation>) {
        if !self.is_on_majority(it) {
            found.push(it.breaks(Property::HighWatermarkOnMajority, Some(self.highest)));
        }
    }
}
