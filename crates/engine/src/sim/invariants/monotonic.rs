//! Monotonicity: a replica's epoch never decreases, even across restarts, and neither does the high watermark of a
//! running replica (KIP-595).
//!
//! A replica deliberately clears its high watermark when it becomes leader or resigns. The next value may be lower, so
//! the check restarts there.

use super::property::{Property, Violation};
use crate::raft::{ReplicaId, Status};

#[derive(Clone, Copy, Debug, Default)]
struct Seen {
    epoch: u32,
    committed: Option<u64>,
}

/// The last status of each replica.
#[derive(Clone, Debug)]
pub(super) struct Monotonic {
    seen: Vec<Seen>,
}

impl Monotonic {
    pub(super) fn new(replicas: u8) -> Self {
        Self { seen: vec![Seen::default(); usize::from(replicas)] }
    }

    pub(super) fn check(&mut self, step: u64, replica: ReplicaId, now: Status, found: &mut Vec<Violation>) {
        let seen = &mut self.seen[replica.index()];
        let broken =
            |property| Violation { property, step, replica, other: None, epoch: now.epoch, offset: now.committed };
        if now.epoch < seen.epoch {
            found.push(broken(Property::MonotonicEpoch));
        }
        if let (Some(before), Some(after)) = (seen.committed, now.committed)
            && after < before
        {
            found.push(broken(Property::MonotonicCommit));
        }
        *seen = Seen { epoch: now.epoch, committed: now.committed };
    }

    pub(super) fn lower_epoch(&mut self, replica: ReplicaId, epoch: u32) {
        let seen = &mut self.seen[replica.index()];
        seen.epoch = seen.epoch.min(epoch);
    }

    pub(super) fn stopped(&mut self, replica: ReplicaId) {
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
        let mut found = Vec::new();
        for (epoch, committed) in [(1, None), (2, Some(5)), (2, None), (2, Some(3))] {
            checker.check(0, ReplicaId(0), status(epoch, committed), &mut found);
        }
        assert!(found.is_empty(), "{found:?}");
        checker.check(7, ReplicaId(0), status(1, Some(2)), &mut found);
        let properties: Vec<_> = found.iter().map(|v| v.property).collect();
        assert_eq!(properties, [Property::MonotonicEpoch, Property::MonotonicCommit]);
    }
}
