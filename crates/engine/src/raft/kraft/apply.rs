//! Passes committed records and leader changes to the state machine (spec 3.6).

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
            let applied = self.listener.next_offset();
            if applied < high_watermark {
                applied!(rulebook::APPLY, ["highWatermark" = high_watermark, "appliedOffset" = applied]);
            }
            // After a restart, the state machine starts from the latest snapshot.
            if let Some(snapshot) = self.snapshots.last().filter(|latest| latest.id.end_offset <= high_watermark) {
                self.listener.load(snapshot.id.end_offset, &snapshot.map, &[]);
            }
            self.listener.feed(&self.log, high_watermark);
            let newest = self.snapshots.last().map_or(0, |snapshot| snapshot.id.end_offset);
            let every = u64::from(cx.settings.snapshot_every);
            if every > 0 && self.listener.next_offset() >= newest + every {
                // This fails in the middle of a batch, and is tried again at the next commit.
                let _ = self.take_snapshot(true, cx);
            }
        }
        let can_notify = match &self.role {
            // A leader must have applied the first record of its epoch.
            Role::Leader { epoch_start, .. } => self.listener.next_offset() > *epoch_start,
            Role::Resigned { .. } => false,
            Role::Unattached { .. } | Role::Prospective { .. } | Role::Candidate { .. } | Role::Follower { .. } => true,
        };
        if can_notify && self.listener.tell(self.epoch, self.leader()) {
            cx.note(Note::Told { epoch: self.epoch, leader: self.leader() });
        }
    }
}
