//! Checks a leader's *high watermark*, Kafka's name for commitIndex: the offset after the last committed entry.
//!
//! - The logs of a majority of the voters, running or not, reach the leader's high watermark (Raft §5.3; Kafka's
//!   MajorityReachedHighWatermark).
//! - A leader never moves its high watermark to a value below that of an earlier leader (Raft §5.4; Kafka's
//!   MonotonicHighWatermark).

use super::property::{ChangedReplica, Property, Violation};
use crate::raft::{RoleKind, Status, Voters};

/// The state of both checks.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct HighWatermark {
    /// The greatest high watermark that any leader has reached so far.
    highest: u64,
    /// The configuration under which `highest` was committed is one of these two. They are usually equal.
    possible_voters: [Voters; 2],
    /// The epoch (term) of the last leader that was checked. Leaders of older epochs are ignored.
    leader_epoch: u32,
    /// That leader's configuration at its last check.
    last_voters: Voters,
    /// The first step in which a node truncated its log, and so left a committed entry on fewer than a quorum of
    /// voters.
    pub first_discard: Option<u64>,
}

impl HighWatermark {
    /// The end of the entries that any leader has committed, exclusive.
    pub(super) const fn highest(&self) -> u64 {
        self.highest
    }

    pub(super) fn check(&mut self, changed: &ChangedReplica<'_>, violations: &mut Vec<Violation>) {
        let ChangedReplica { status, before, .. } = *changed;
        if status.role == RoleKind::Leader && status.epoch >= self.leader_epoch {
            self.leader_epoch = status.epoch;
            self.check_leader(changed, violations);
        }
        // This replica has truncated a committed entry, which may no longer be on a majority.
        if status.end_offset < self.highest && before.end_offset >= self.highest {
            let count_before = violations.len();
            self.check_majority(changed, violations);
            self.first_discard = self.first_discard.or((violations.len() > count_before).then_some(changed.step));
        }
    }

    fn check_leader(&mut self, changed: &ChangedReplica<'_>, violations: &mut Vec<Violation>) {
        let last_voters = std::mem::replace(&mut self.last_voters, changed.voters);
        // A new leader can start with a lower high watermark than its predecessor, which is legal. Only a value that
        // the leader has just changed is therefore checked.
        let new_high_watermark =
            changed.status.committed.filter(|_| changed.status.committed != changed.before.committed);
        let Some(committed) = new_high_watermark else { return };
        if committed < self.highest {
            violations.push(changed.violation(Property::LeaderHighWatermark, Some(committed)));
        } else if committed > self.highest {
            // A leader can commit an entry and append a new configuration between two checks, in either order.
            let has_appended =
                changed.before.role == RoleKind::Leader && changed.before.end_offset < changed.status.end_offset;
            self.possible_voters = [changed.voters, if has_appended { last_voters } else { changed.voters }];
            self.highest = committed;
            self.check_majority(changed, violations);
        }
    }

    /// Whether a quorum of `voters` have logs that reach `self.highest`. Only the lengths are compared, because other
    /// checks compare the entries.
    fn is_on_majority(&self, voters: Voters, changed: &ChangedReplica<'_>) -> bool {
        let reaches_highest = |status: &Status| status.end_offset >= self.highest;
        let holders = voters.all().iter().filter(|id| {
            let status = if *id == changed.replica { &changed.status } else { &changed.statuses[id.index()] };
            reaches_highest(status)
        });
        voters.is_majority(holders.collect())
    }

    fn check_majority(&self, changed: &ChangedReplica<'_>, violations: &mut Vec<Violation>) {
        if !self.possible_voters.iter().any(|&voters| self.is_on_majority(voters, changed)) {
            violations.push(changed.violation(Property::HighWatermarkOnMajority, Some(self.highest)));
        }
    }
}
