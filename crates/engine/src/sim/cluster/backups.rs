//! Restarts a node from a disk that has lost data: an earlier backup, or a log that is truncated at a damaged entry.
//!
//! Raft assumes that stable storage never loses data. These user commands show what happens when it does.

use super::{Backup, Sim};
use crate::raft::ReplicaId;
use crate::sim::disk_note::DiskNote;
use crate::sim::work::LossCause;
use std::sync::Arc;

impl Sim {
    pub(super) fn backup(&self, id: ReplicaId) -> Option<&Backup> {
        self.backups.iter().find(|backup| backup.replica == id)
    }

    #[must_use]
    pub const fn has_backups(&self) -> bool {
        !self.backups.is_empty()
    }

    /// Saves a copy of a node's disk, which replaces its previous backup.
    pub(super) fn take_backup(&mut self, replica: ReplicaId) {
        let backup = Backup { replica, taken_us: self.now_us(), disk: Arc::new(self.written_disk(replica)) };
        self.backups.retain(|other| other.replica != replica);
        self.backups.insert(self.backups.partition_point(|other| other.replica.0 < replica.0), backup);
    }

    /// Restores a stopped node's backup and restarts the node. Without a backup, the node stays down.
    pub(super) fn restart_from_backup(&mut self, id: ReplicaId) {
        let Some(Backup { taken_us, disk, .. }) = self.backup(id).cloned() else {
            return self.note(id, DiskNote::NoBackup);
        };
        if let Some(lost) = self.revert_disk(id, &disk) {
            self.record_disk_loss(id, LossCause::Backup);
            self.note(id, DiskNote::BackupRestored { taken_us, offset: lost.start, entries: lost.end - lost.start });
        }
        self.restart(id);
    }

    /// Deletes a stopped node's entry at `offset`, the entries that were appended in the same batch and all later ones,
    /// and restarts the node. If its log has no such entry after its latest snapshot, the node stays down.
    pub(super) fn restart_truncated(&mut self, id: ReplicaId, offset: u64) {
        let mut disk = self.written_disk(id);
        let Some(lost) = disk.truncate_at(offset).then(|| self.revert_disk(id, &disk)).flatten() else {
            return self.note(id, DiskNote::EntryNotInLog { offset });
        };
        self.record_disk_loss(id, LossCause::Damaged);
        self.note(id, DiskNote::LogDamaged { offset: lost.start, entries: lost.end - lost.start });
        self.restart(id);
    }
}
