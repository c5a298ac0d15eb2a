//! Checks Log Matching: if two logs have an entry with the same offset (index) and epoch (term), they are identical up
//! to that entry (Raft §5.3, Figure 3).
//!
//! Only the changed part of a log is checked. If another log has the same epoch at one of those offsets, the two
//! entries must be equal, and so must the epochs of their predecessors. The property follows by induction.

use super::committed::is_same_entry;
use super::property::{ChangedReplica, Property, Violation};
use crate::raft::{Log, ReplicaId};

/// The end offset and last epoch of each replica's log at its last check.
#[derive(Clone, Debug)]
pub(super) struct LogMatching {
    seen: Vec<(u64, u32)>,
}

/// The epoch of the entry before `offset`. A log that starts at `offset` knows it from its snapshot.
fn epoch_before(log: &Log, offset: u64) -> Option<u32> {
    let last = offset.checked_sub(1)?;
    let start = log.start();
    if start.end_offset == offset { Some(start.epoch) } else { log.get(last).map(|entry| entry.epoch) }
}

impl LogMatching {
    pub(super) fn new(replicas: u8) -> Self {
        Self { seen: vec![(0, 0); usize::from(replicas)] }
    }

    pub(super) fn check(&mut self, changed: &ChangedReplica<'_>, violations: &mut Vec<Violation>) {
        let ChangedReplica { replica, log, .. } = *changed;
        let (end, epoch) = (log.end_offset(), log.last_epoch());
        let (old_end, old_epoch) = std::mem::replace(&mut self.seen[replica.index()], (end, epoch));
        // Most events leave a log as it is.
        if (end, epoch) == (old_end, old_epoch) {
            return;
        }
        // Decide whether entries were only appended. The log must be no shorter than before, and `old_epoch` must still
        // be the epoch either of its last entry or of the entry just before `old_end`.
        let is_extended =
            end >= old_end && (old_epoch == epoch || epoch_before(log, old_end).unwrap_or(0) == old_epoch);
        // If entries were only appended, only the new ones are compared. After a truncation, all uncommitted entries
        // are compared again.
        let first = if is_extended { old_end } else { changed.status.committed.unwrap_or(0).min(old_end) };
        for offset in first.max(log.start().end_offset)..log.end_offset() {
            let Some(own) = log.get(offset) else { break };
            let own_previous_epoch = epoch_before(log, offset);
            // Only logs that reach this offset can be compared.
            let others = (0..).map(ReplicaId).zip(changed.statuses);
            for (other, _) in others.filter(|&(other, status)| other != replica && status.end_offset > offset) {
                let Some(other_log) = (changed.logs)(other) else { continue };
                let Some(entry) = other_log.get(offset).filter(|entry| entry.epoch == own.epoch) else { continue };
                if !is_same_entry(Some(own), Some(entry)) || own_previous_epoch != epoch_before(other_log, offset) {
                    violations.push(Violation {
                        other: Some(other),
                        ..changed.violation(Property::LogMatching, Some(offset))
                    });
                    return;
                }
            }
        }
    }
}
