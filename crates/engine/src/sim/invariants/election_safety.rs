//! Checks Election Safety: at most one leader is elected in an epoch, which is Raft's term (Raft §5.2, Figure 3;
//! KIP-595).

use super::property::{Property, Violation};
use crate::raft::{ReplicaId, RoleKind, Status};

/// The leader of each epoch so far.
#[derive(Clone, Debug, Default)]
pub(super) struct ElectionSafety {
    /// Ordered by epoch.
    leaders: Vec<(u32, ReplicaId)>,
}

impl ElectionSafety {
    /// Forgets that `replica` led any epoch after `epoch`.
    pub(super) fn forget_after(&mut self, replica: ReplicaId, epoch: u32) {
        self.leaders.retain(|&(leader_epoch, leader)| leader != replica || leader_epoch <= epoch);
    }

    pub(super) fn check(&mut self, step: u64, replica: ReplicaId, status: Status) -> Option<Violation> {
        // A KRaft replica is `Resigned` only in an epoch that it has led.
        if !matches!(status.role, RoleKind::Leader | RoleKind::Resigned) {
            return None;
        }
        let epoch = status.epoch;
        if self.leaders.last() == Some(&(epoch, replica)) {
            return None;
        }
        match self.leaders.binary_search_by_key(&epoch, |&(epoch, _)| epoch) {
            Ok(index) => {
                let (_, other) = self.leaders[index];
                (other != replica).then_some(Violation {
                    property: Property::ElectionSafety,
                    step,
                    replica,
                    other: Some(other),
                    epoch,
                    offset: None,
                })
            }
            Err(index) => {
                self.leaders.insert(index, (epoch, replica));
                None
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn leads(epoch: u32) -> Status {
        Status { role: RoleKind::Leader, epoch, leader: None, voted: None, committed: None, end_offset: 0 }
    }

    #[test]
    fn two_leaders_in_one_epoch_are_detected_and_two_epochs_are_fine() {
        let mut checker = ElectionSafety::default();
        assert_eq!(checker.check(1, ReplicaId(0), leads(1)), None);
        assert_eq!(checker.check(2, ReplicaId(1), leads(2)), None);
        assert_eq!(checker.check(3, ReplicaId(0), leads(1)), None);
        let seen = checker.check(4, ReplicaId(2), leads(1)).expect("a second leader of epoch 1");
        assert_eq!((seen.step, seen.replica, seen.other), (4, ReplicaId(2), Some(ReplicaId(0))));
    }
}
