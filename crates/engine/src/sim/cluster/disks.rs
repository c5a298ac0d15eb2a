//! Decides which of a node's writes survive a crash.
//!
//! A write is durable only once the disk has been *synced* (fsync). By default every write is synced at once, as Raft
//! assumes. Two settings leave writes unsynced, so that a crash reverts the disk to its last sync:
//!
//! - With a *sync interval*, the node acknowledges writes without waiting, and the disk is synced periodically. A crash
//!   can then lose acknowledged data, which violates Raft's assumptions and is recorded as a [`DiskLoss`].
//! - With a *sync duration*, each sync takes time, and the node acknowledges a write only afterwards. A crash then
//!   loses only unacknowledged data. See [`durations`](super::durations).
//!
//! *Flushing* is a separate, earlier stage: the protocol code decides whether to flush a write to its disk, and only
//! flushed writes are ever synced. A replica normally flushes at once. The exceptions are a replica for which the user
//! has disabled a persistence rule, and a KRaft observer (non-voter) that is configured not to flush.
//!
//! A periodic sync is not scheduled as an event. It is performed lazily, just before the simulation processes the first
//! event or user command at or after its due time. The result is the same as syncing on time, because nothing can write
//! to the disk between steps.

use super::nodes::StopCause;
use super::periodic_sync::PeriodicSync;
use super::{Member, Sim};
use crate::raft::{AnyDisk, Encoder, Replica, ReplicaId};
use crate::sim::disk_note::DiskNote;
use crate::sim::work::{DiskLoss, LossCause};
use std::ops::Range;
use std::sync::Arc;

/// A hash of a disk's contents, for comparing two disks.
fn digest(disk: &AnyDisk) -> u64 {
    let mut out = Encoder::default();
    disk.encode(&mut out);
    out.digest(0)
}

impl Sim {
    /// The time between the [periodic syncs](crate::sim::DiskSettings::sync_interval_us) of a node's disk; 0 if it
    /// syncs every write.
    #[must_use]
    pub fn sync_interval_us(&self, id: ReplicaId) -> u32 {
        self.periodic_syncs.iter().find(|sync| sync.replica == id).map_or(0, |sync| sync.interval_us)
    }

    /// The occasions on which a disk lost data that Raft assumes to be durable, oldest first. Only the first one for
    /// each node and cause is listed. If there are any, Raft no longer guarantees safety in this run.
    #[must_use]
    pub fn disk_losses(&self) -> &[DiskLoss] {
        &self.disk_losses
    }

    /// Adds to [`disk_losses`](Self::disk_losses), unless this node has already lost data for the same cause.
    pub(super) fn record_disk_loss(&mut self, replica: ReplicaId, cause: LossCause) {
        if !self.disk_losses.iter().any(|loss| (loss.replica, loss.cause) == (replica, cause)) {
            self.disk_losses.push(DiskLoss { replica, cause, step: self.steps + 1 });
        }
    }

    /// A copy of a node's disk with everything that the replica has flushed to it, synced or not.
    pub(super) fn written_disk(&self, id: ReplicaId) -> AnyDisk {
        match &self.members[id.index()] {
            Member::Up(driver) => driver.client().replica().clone().stop(false),
            Member::Down { disk, .. } => disk.clone(),
            Member::Moving => unreachable!("a member moves only while it starts or stops"),
        }
    }

    /// Sets the time between a disk's periodic syncs, and counts its current contents as synced. 0 turns periodic syncs
    /// off.
    pub(super) fn set_sync_interval(&mut self, replica: ReplicaId, interval_us: u32) {
        self.periodic_syncs.retain(|sync| sync.replica != replica);
        if interval_us > 0 {
            let sync = PeriodicSync {
                replica,
                interval_us,
                synced_us: self.now_us(),
                disk: Arc::new(self.written_disk(replica)),
            };
            self.periodic_syncs.insert(self.periodic_syncs.partition_point(|other| other.replica.0 < replica.0), sync);
        }
    }

    /// Performs each periodic sync that has become due, by saving a copy of the disk for a crash to revert to.
    #[cold]
    pub(super) fn run_due_periodic_syncs(&mut self) {
        for index in 0..self.periodic_syncs.len() {
            if let Some(due_us) = self.due_sync_us(&self.periodic_syncs[index], self.now_us()) {
                self.periodic_syncs[index].disk = Arc::new(self.written_disk(self.periodic_syncs[index].replica));
                self.periodic_syncs[index].synced_us = due_us;
            }
        }
    }

    /// The scheduled time of the latest periodic sync up to `now_us`. `None` if that sync has been performed already,
    /// or is skipped because the user had stalled the disk at that time.
    pub(super) fn due_sync_us(&self, sync: &PeriodicSync, now_us: u64) -> Option<u64> {
        sync.due_us(now_us).filter(|&due_us| self.stalled_until_us(sync.replica, due_us).is_none())
    }

    /// Crashes a node, and reverts its disk to the last sync. With `keep_unflushed`, all writes survive instead, even
    /// those that are not flushed or synced.
    pub(super) fn crash(&mut self, id: ReplicaId, keep_unflushed: bool) {
        // Save the copy of the disk from the last completed sync first, because `stop_member` abandons the sync in
        // progress and counts every write as synced.
        let workload = self.workloads.get(id.index()).filter(|workload| !workload.is_synced());
        let synced_disk = workload.map(|workload| Arc::clone(&workload.synced.disk));
        self.stop_member(id, StopCause::Crash { keep_unflushed });
        if keep_unflushed {
            return;
        }
        let periodic = self.periodic_syncs.iter().find(|sync| sync.replica == id).cloned();
        if let Some(PeriodicSync { synced_us, disk, .. }) = periodic {
            if let Some(lost) = self.revert_disk(id, &disk) {
                self.record_disk_loss(id, LossCause::Unsynced);
                self.note(id, DiskNote::LostUnsynced { synced_us, entries: lost.end - lost.start });
            }
        } else if let Some(lost) = synced_disk.and_then(|disk| self.revert_disk(id, &disk)) {
            // The node had acknowledged none of the lost writes, so Raft's assumptions still hold, and no
            // `DiskLoss` is recorded.
            self.checker.forget_epochs_after(id, self.status(id).map_or(0, |status| status.epoch));
            self.note(id, DiskNote::SyncInterrupted { entries: lost.end - lost.start });
        }
    }

    /// Restarts a node that is down. Whatever is on its disk at that point counts as synced.
    pub(super) fn restart(&mut self, id: ReplicaId) {
        self.set_sync_interval(id, self.sync_interval_us(id));
        self.start_member(id);
    }

    /// Replaces the disk of a stopped node with an `earlier` copy. Returns the offsets of the log entries that this
    /// loses, or `None` if the node is running or the two disks are equal.
    pub(super) fn revert_disk(&mut self, id: ReplicaId, earlier: &AnyDisk) -> Option<Range<u64>> {
        let Member::Down { disk, status, .. } = &mut self.members[id.index()] else { return None };
        let reverted = disk.reverted_to(earlier);
        if digest(&reverted) == digest(disk) {
            return None;
        }
        let lost = disk.log().common_prefix_end(reverted.log())..disk.log().end_offset();
        // Make the stopped node's last status consistent with the reverted disk.
        let (before, after) = (*status, reverted.status_after_crash(*status));
        *status = after;
        status.leader = before.leader.filter(|_| after.epoch == before.epoch);
        status.committed = before.committed.map(|end| end.min(after.end_offset));
        *disk = reverted;
        // The node's epoch (term) may have decreased. The user caused the decrease, so the safety checks must not
        // report it. They still report any violation that results from it.
        self.checker.lower_epoch(id, after.epoch);
        Some(lost)
    }
}
