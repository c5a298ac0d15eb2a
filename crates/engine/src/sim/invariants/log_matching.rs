//! Log Matching: two logs that have an entry with the same epoch at one offset are the same up to there (Raft §5.3,
//! figure 3).
//!
//! Looked at when a log has changed, from where it may have: there each entry that another log has with the same epoch must
//! say the same, and come after the same epoch. With what held before, that is the whole property.

use super::committed::is_same;
use super::property::{ChangedReplica, Property, Violation};
use crate::raft::{Log, ReplicaId};

/// Up to where each replica's log is the one that was looked at last: its end and last epoch then.
#[derive(Clone, Debug)]
pub(super) struct LogMatching {
    seen: Vec<(u64, u32)>,
}

/// The epoch of the entry before `offset`, which a log that begins there still knows.
fn before(log: &Log, offset: u64) -> Option<u32> {
    let last = offset.checked_sub(1)?;
    let start = log.start();
    if start.end_offset == offset { Some(start.epoch) } else { log.get(last).map(|entry| entry.epoch) }
}

impl LogMatching {
    pub(super) fn new(replicas: u8) -> Self {
        Self { seen: vec![(0, 0); usize::from(replicas)] }
    }

    pub(super) fn look(&mut self, it: &ChangedReplica<'_>, found: &mut Vec<Violation>) {
        let ChangedReplica { replica, log, .. } = *it;
        let now = (log.end_offset(), log.last_epoch());
        let (end, epoch) = std::mem::replace(&mut self.seen[replica.index()], now);
        // Most events leave a log as it is.
        if now == (end, epoch) {
            return;
        }
        let is_grown = log.end_offset() >= end && (epoch == now.1 || before(log, end).unwrap_or(0) == epoch);
        // After a truncation, compare everything above the committed offset again.
        let first = if is_grown { end } else { it.status.committed.unwrap_or(0).min(end) };
        for offset in first.max(log.start().end_offset)..log.end_offset() {
            let Some(own) = log.get(offset) else { break };
            let own_before = before(log, offset);
            // Only those that come so far have something to compare.
            let others = (0..).map(ReplicaId).zip(it.statuses);
            for (other, _) in others.filter(|&(other, status)| other != replica && status.end_offset > offset) {
                let Some(theirs) = (it.logs)(other) else { continue };
                let Some(entry) = theirs.get(offset).filter(|entry| entry.epoch == own.epoch) else { continue };
                if !is_same(Some(own), Some(entry)) || own_before != before(theirs, offset) {
                    found.push(Violation { other: Some(other), ..it.breaks(Property::LogMatching, Some(offset)) });
                    return;
                }
            }
        }
    }
}
