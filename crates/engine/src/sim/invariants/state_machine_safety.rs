//! Checks State Machine Safety: no two replicas commit different entries at the same offset, that is, log index (Raft
//! §5.4.3, Figure 3; Kafka's ConsistentCommittedData).
//!
//! The first entry that is committed at an offset is added to [`Committed`]. Whenever another replica commits that
//! offset, its entry is compared with the recorded one. If a log is truncated, the entries that replace the removed
//! ones are compared too.

use super::committed::{Committed, is_same_entry};
use super::property::{ChangedReplica, Property, Violation};

/// The offset up to which each replica's log has been compared, exclusive.
#[derive(Clone, Debug)]
pub(super) struct StateMachineSafety {
    compared: Vec<u64>,
}

impl StateMachineSafety {
    pub(super) fn new(replicas: u8) -> Self {
        Self { compared: vec![0; usize::from(replicas)] }
    }

    pub(super) fn check(
        &mut self,
        changed: &ChangedReplica<'_>,
        ever_committed: &mut Committed,
        violations: &mut Vec<Violation>,
    ) {
        let ChangedReplica { replica, status, uncompacted_log: log, .. } = *changed;
        let compared = self.compared[replica.index()].min(status.end_offset);
        let committed = status.committed.unwrap_or(0);
        // The entries before the log's start were replaced by a snapshot.
        for offset in compared.max(log.start().end_offset)..committed {
            let entry = log.get(offset);
            let is_first_commit = offset == ever_committed.log.end_offset();
            match entry {
                // No replica has committed this offset before. Epochs never decrease along a log, so an entry with a
                // lower epoch than the last committed one cannot continue the committed log.
                Some(entry) if is_first_commit && entry.epoch >= ever_committed.log.last_epoch() => {
                    ever_committed.log.append_batch(entry.epoch, &[entry.payload]);
                }
                // Another replica has committed the same entry.
                _ if !is_first_commit && is_same_entry(entry, ever_committed.log.get(offset)) => {}
                _ => {
                    violations.push(changed.violation(Property::StateMachineSafety, Some(offset)));
                    break;
                }
            }
        }
        self.compared[replica.index()] = compared.max(committed);
    }
}
