//! Checks that a replica's epoch (term) never decreases, even across restarts, and that its high watermark
//! (commitIndex) never decreases while it runs (KIP-595).
//!
//! A KRaft replica deliberately resets its high watermark to unknown (`None`) when it becomes leader or resigns. The
//! next known value may be lower than the previous one, which is not a violation.

use super::property::{Property, Violation};
use crate::raft::{ReplicaId, Status};

#[derive(Clone, Copy, Debug, Default)]
struct Seen {
    epoch: u32,
    committed: Option<u64>,
}

/// Each replica's epoch and high watermark at its last check.
#[derive(Clone, Debug)]
pub(super) struct Monotonic {
    seen: Vec<Seen>,
}

impl Monotonic {
    pub(super) fn new(replicas: u8) -> Self {
        Self { seen: vec![Seen::default(); usize::from(replicas)] }
    }

    pub(super) fn check(&mut self, step: u64, replica: ReplicaId, status: Status, violations: &mut Vec<Violation>) {
        let seen = &mut self.seen[replica.index()];
        let violation = |property| Violation {
            property,
            step,
            replica,
            other: None,
            epoch: status.epoch,
            offset: status.committed,
        };
        if status.epoch < seen.epoch {
            violations.push(violation(Property::MonotonicEpoch));
        }
        if let (Some(before), Some(after)) = (seen.committed, status.committed)
            && after < before
        {
            violations.push(violation(Property::MonotonicCommit));
        }
        *seen = Seen { epoch: status.epoch, committed: status.committed };
    }

    /// Allows a replica's epoch to fall back to `epoch` without a violation.
    pub(super) fn lower_epoch(&mut self, replica: ReplicaId, epoch: u32) {
        let seen = &mut self.seen[replica.index()];
        seen.epoch = seen.epoch.min(epoch);
    }

    /// Forgets a stopped replica's high watermark, which is volatile state.
    pub(super) fn on_stopped(&mut self, replica: ReplicaId) {
        self.seen[replica.index()].committed = None;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::RoleKind;

    #[test]
    fn a_falling_epoch_and_a_falling_high_watermark_are_detected() {
        let status = |epoch, committed| Status {
            role: RoleKind::Follower,
            epoch,
            leader: None,
            voted: None,
            committed,
            end_offset: 9,
        };
        let mut checker = Monotonic::new(1);
        let mut violations = Vec::new();
        for (epoch, committed) in [(1, None), (2, Some(5)), (2, None), (2, Some(3))] {
            checker.check(0, ReplicaId(0), status(epoch, committed), &mut violations);
        }
        assert!(violations.is_empty(), "{violations:?}");
        checker.check(7, ReplicaId(0), status(1, Some(2)), &mut violations);
        let properties: Vec<_> = violations.iter().map(|v| v.property).collect();
        assert_eq!(properties, [Property::MonotonicEpoch, Property::MonotonicCommit]);
    }
}
