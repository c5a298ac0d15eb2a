//! Periodic syncs, and the data that a crash loses between them.
//!
//! A sync is not an event. It is made at the start of the first step after its time, when the disk still has the content
//! that it had then.

use super::periodic_sync::PeriodicSync;
use super::{Member, Sim};
use crate::raft::{AnyDisk, Encoder, Log, ReplicaId};
use crate::sim::action::Action;
use crate::sim::extended_trace::{Extended, ExtendedNote};
use std::sync::Arc;

/// The number of entries of `log` that `synced` lacks. Entries with the same offset and epoch are equal.
fn missing_entries(log: &Log, synced: &Log) -> u64 {
    let differs = |&offset: &u64| log.get(offset).zip(synced.get(offset)).is_some_and(|(a, b)| a.epoch != b.epoch);
    let shared_end = log.end_offset().min(synced.end_offset());
    log.end_offset() - shared_end + (0..shared_end).rev().take_while(differs).count() as u64
}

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

    /// The actions that give a new cluster with the same [extensions](Self::extensions) their current values.
    #[doc(hidden)]
    #[must_use]
    pub fn extension_changes(&self) -> Vec<Action> {
        let changed = self.ids().filter(|&id| self.sync_interval_us(id) != self.extensions.disk.sync_interval_us);
        changed
            .map(|replica| Action::SetSyncInterval { replica, interval_us: self.sync_interval_us(replica) })
            .collect()
    }

    /// What a node has written to its disk, synced or not.
    fn written(&self, id: ReplicaId) -> AnyDisk {
        match &self.members[id.index()] {
            Member::Up(driver) => driver.clone().stop(false),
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
            if let Some(due_us) = self.syncs[index].due_us(self.now_us()) {
                self.syncs[index].disk = Arc::new(self.written(self.syncs[index].replica));
                self.syncs[index].synced_us = due_us;
            }
        }
    }

    /// Reverts the disk of a node that has just crashed to its last sync.
    pub(super) fn lose_unsynced(&mut self, id: ReplicaId) {
        let Some(sync) = self.syncs.iter().find(|sync| sync.replica == id) else { return };
        let Member::Down { disk, status, .. } = &mut self.members[id.index()] else { return };
        let synced = disk.reverted_to(&sync.disk);
        if digest(&synced) == digest(disk) {
            return;
        }
        let note = ExtendedNote::LostUnsynced {
            synced_us: sync.synced_us,
            entries: missing_entries(disk.log(), synced.log()),
        };
        let (before, kept) = (*status, synced.status_after_crash(*status));
        *status = kept;
        status.leader = before.leader.filter(|_| kept.epoch == before.epoch);
        status.committed = before.committed.map(|end| end.min(kept.end_offset));
        *disk = synced;
        // The loss is intended. What it leads to is the violation.
        self.watch.lower_epoch(id, kept.epoch);
        self.has_lost_a_disk = true;
        self.trace_extended(id, Extended::Note(note));
    }
}
