//! What a disk holds after a crash, and periodic syncs.
//!
//! A periodic sync is not an event. It is performed at the start of the first step after its due time, when the disk's
//! content is still the same as at that time.

use super::periodic_sync::PeriodicSync;
use super::{Member, Sim};
use crate::raft::{AnyDisk, Encoder, Replica, ReplicaId};
use crate::sim::extended_trace::ExtendedNote;
use crate::sim::work::{DiskLoss, LossCause};
use std::ops::Range;
use std::sync::Arc;

fn digest(disk: &AnyDisk) -> u64 {
    let mut out = Encoder::default();
    disk.encode(&mut out);
    out.digest(0)
}

impl Sim {
    /// A node's [sync interval](crate::sim::DiskSettings::sync_interval_us).
    #[must_use]
    pub fn sync_interval_us(&self, id: ReplicaId) -> u32 {
        self.syncs.iter().find(|sync| sync.replica == id).map_or(0, |sync| sync.interval_us)
    }

    /// The first loss of each kind on each node's disk, in order. A run with any is outside Raft's assumptions.
    #[must_use]
    pub fn disk_losses(&self) -> &[DiskLoss] {
        &self.disk_losses
    }

    pub(super) fn record_loss(&mut self, replica: ReplicaId, cause: LossCause) {
        if !self.disk_losses.iter().any(|loss| (loss.replica, loss.cause) == (replica, cause)) {
            self.disk_losses.push(DiskLoss { replica, cause, step: self.steps + 1 });
        }
    }

    /// What a node has written to its disk, synced or not.
    pub(super) fn written(&self, id: ReplicaId) -> AnyDisk {
        match &self.members[id.index()] {
            Member::Up(driver) => driver.client().replica().clone().stop(false),
            Member::Down { disk, .. } => disk.clone(),
            Member::Moving => unreachable!("a member moves only while it starts or stops"),
        }
    }

    /// Syncs a disk now, and sets its interval.
    pub(super) fn set_sync_interval(&mut self, replica: ReplicaId, interval_us: u32) {
        self.syncs.retain(|sync| sync.replica != replica);
        if interval_us > 0 {
            let sync =
                PeriodicSync { replica, interval_us, synced_us: self.now_us(), disk: Arc::new(self.written(replica)) };
            self.syncs.insert(self.syncs.partition_point(|other| other.replica.0 < replica.0), sync);
        }
    }

    #[cold]
    pub(super) fn make_due_syncs(&mut self) {
        for index in 0..self.syncs.len() {
            if let Some(due_us) = self.due_sync_us(&self.syncs[index], self.now_us()) {
                self.syncs[index].disk = Arc::new(self.written(self.syncs[index].replica));
                self.syncs[index].synced_us = due_us;
            }
        }
    }

    /// The time of the periodic sync that is due by `now_us`. A stalled disk skips its syncs.
    pub(super) fn due_sync_us(&self, sync: &PeriodicSync, now_us: u64) -> Option<u64> {
        sync.due_us(now_us).filter(|&due_us| self.stalled_until_us(sync.replica, due_us).is_none())
    }

    /// Stops a node. Unless `keep_unflushed`, its disk is left as it was at its last sync.
    pub(super) fn crash(&mut self, id: ReplicaId, keep_unflushed: bool) {
        let load = self.workloads.get(id.index()).filter(|load| !load.is_synced());
        let synced = load.map(|load| Arc::clone(&load.synced.disk));
        self.stop_member(id, keep_unflushed, None);
        if keep_unflushed {
            return;
        }
        let periodic = self.syncs.iter().find(|sync| sync.replica == id).cloned();
        if let Some(PeriodicSync { synced_us, disk, .. }) = periodic {
            if let Some(lost) = self.revert_disk(id, &disk) {
                self.record_loss(id, LossCause::Unsynced);
                self.note(id, ExtendedNote::LostUnsynced { synced_us, entries: lost.end - lost.start });
            }
        } else if let Some(lost) = synced.and_then(|disk| self.revert_disk(id, &disk)) {
            self.checker.forget_epochs_after(id, self.status(id).map_or(0, |status| status.epoch));
            self.note(id, ExtendedNote::SyncInterrupted { entries: lost.end - lost.start });
        }
    }

    /// Starts a node that is down. Its start includes a sync.
    pub(super) fn restart(&mut self, id: ReplicaId) {
        self.set_sync_interval(id, self.sync_interval_us(id));
        self.start_member(id);
    }

    /// Reverts the disk of a stopped node to an earlier content. Returns the offsets of the lost entries, or `None` if
    /// nothing changes.
    pub(super) fn revert_disk(&mut self, id: ReplicaId, earlier: &AnyDisk) -> Option<Range<u64>> {
        let Member::Down { disk, status, .. } = &mut self.members[id.index()] else { return None };
        let reverted = disk.reverted_to(earlier);
        if digest(&reverted) == digest(disk) {
            return None;
        }
        let lost = disk.log().shared_end(reverted.log())..disk.log().end_offset();
        let (before, kept) = (*status, reverted.status_after_crash(*status));
        *status = kept;
        status.leader = before.leader.filter(|_| kept.epoch == before.epoch);
        status.committed = before.committed.map(|end| end.min(kept.end_offset));
        *disk = reverted;
        // The loss is deliberate, so only its consequences count as violations.
        self.checker.lower_epoch(id, kept.epoch);
        Some(lost)
    }
}
