//! Passes committed records and leader changes to a KRaft replica's state machine, which Kafka calls the *listener*.
//!
//! The committed records are those below the *high watermark*, Kafka's commit index. An *epoch* is a term.

use super::note::Note;
use super::replica::{Cx, KRaftReplica};
use super::rulebook;
use super::state::Role;
use crate::raft::checks::applied;

impl KRaftReplica {
    /// Applies the committed records, takes a snapshot if one is due, and reports a new leader.
    #[inline]
    pub(super) fn update_listener(&mut self, cx: &mut Cx<'_>) {
        if let Some(high_watermark) = self.high_watermark {
            let applied_end = self.listener.next_offset();
            if applied_end < high_watermark {
                applied!(rulebook::APPLY, [HighWatermark = high_watermark, "appliedOffset" = applied_end]);
            }
            // Reset the state machine to the latest snapshot, and apply the records after it. The reset is needed only
            // after a restart, when the state machine is empty. At other times it is harmless: some records are applied
            // again, and produce the same state.
            if let Some(snapshot) = self.snapshots.last().filter(|latest| latest.id.end_offset <= high_watermark) {
                self.listener.load(snapshot.id.end_offset, &snapshot.map, &[]);
            }
            self.listener.apply_committed(&self.log, high_watermark);
            let snapshot_end = self.snapshots.last().map_or(0, |snapshot| snapshot.id.end_offset);
            let snapshot_interval = u64::from(cx.settings.snapshot_every);
            if snapshot_interval > 0 && self.listener.next_offset() >= snapshot_end + snapshot_interval {
                // This fails if the applied records end inside a batch. The error is ignored, because the next update
                // of the state machine tries again.
                let _ = self.take_snapshot(true, cx);
            }
        }
        let can_notify = match &self.role {
            // The state machine is told that this replica leads only after it has applied the epoch's first record. At
            // that point, it has applied all records of earlier epochs too.
            Role::Leader { epoch_start, .. } => self.listener.next_offset() > *epoch_start,
            // A resigned replica is still the epoch's known leader, so a notification would wrongly say that it leads.
            Role::Resigned { .. } => false,
            Role::Unattached { .. } | Role::Prospective { .. } | Role::Candidate { .. } | Role::Follower { .. } => true,
        };
        if can_notify && self.listener.notify_leader(self.epoch, self.leader()) {
            cx.note(Note::Told { epoch: self.epoch, leader: self.leader() });
        }
    }
}
