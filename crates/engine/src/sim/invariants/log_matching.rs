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

    pub(super) fn check(&mut self, changed: &ChangedReplica<'_>, found: &mut Vec<Violation>) {
        let ChangedReplica { replica, log, .. } = *changed;
        let now = (log.end_offset(), log.last_epoch());
        let (end, epoch) = std::mem::replace(&mut self.seen[replica.index()], now);
        // Most events leave a log as it is.
        if now == (end, epoch) {
            return;
        }
        let is_grown = log.end_offset() >= end && (epoch == now.1 || epoch_before(log, end).unwrap_or(0) == epoch);
        // After a truncation, compare everything above the committed offset again.
        let first = if is_grown { end } else { changed.status.committed.unwrap_or(0).min(end) };
        for offset in first.max(log.start().end_offset)..log.end_offset() {
            let Some(own) = log.get(offset) else { break };
            let own_before = epoch_before(log, offset);
            // Only logs that reach this offset can be compared.
            let others = (0..).map(ReplicaId).zip(changed.statuses);
            for (other, _) in others.filter(|&(other, status)| other != replica && status.end_offset > offset) {
                let Some(theirs) = (changed.logs)(other) else { continue };
                let Some(entry) = theirs.get(offset).filter(|entry| entry.epoch == own.epoch) else { continue };
                if !is_same_entry(Some(own), Some(entry)) || own_before != epoch_before(theirs, offset) {
                    found.push(Violation {
                        other: Some(other),
                        ..changed.violation(Property::LogMatching, Some(offset))
                    });
                    return;
                }
            }
        }
    }
}
