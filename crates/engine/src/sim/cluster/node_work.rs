//! Getters for a node's disk and executor: its disk settings, its unsynced entries, its queued tasks and its work in
//! progress.
//!
//! *Work* is a disk sync, the application of entries or a snapshot, each of which can take simulated time. A *stall* is
//! a period in which a disk completes no sync or snapshot. See [`durations`](super::durations).

use super::Sim;
use super::workload::Workload;
use crate::raft::{Replica, ReplicaId};
use crate::sim::command::{Command, EventName};
use crate::sim::settings::DiskSettings;
use crate::sim::work::{NodeWork, WaitingTask};

impl Sim {
    /// The current settings of a node's disk.
    #[must_use]
    pub fn disk_settings(&self, id: ReplicaId) -> DiskSettings {
        let durations = self.workloads.get(id.index()).map(|workload| workload.durations).unwrap_or_default();
        DiskSettings { sync_interval_us: self.sync_interval_us(id), durations }
    }

    /// When a node's disk stall ends, if that is after `now_us`. Both are global microseconds.
    #[must_use]
    pub fn stalled_until_us(&self, id: ReplicaId, now_us: u64) -> Option<u64> {
        self.workloads.get(id.index()).map(|workload| workload.stalled_until_us).filter(|&until_us| until_us > now_us)
    }

    /// The offset of the first entry that a running node would lose in a power failure at `now_us`; `None` if it would
    /// lose none.
    #[must_use]
    pub fn first_unsynced(&self, id: ReplicaId, now_us: u64) -> Option<u64> {
        let replica = self.replica(id)?;
        // A periodic sync is performed only when the next step begins. If one is due by `now_us`, it covers all writes
        // so far, so the copy of the disk from the previous sync is ignored.
        let periodic =
            self.periodic_syncs.iter().find(|sync| sync.replica == id && self.due_sync_us(sync, now_us).is_none());
        let synced_end = match (periodic, self.workloads.get(id.index())) {
            (Some(sync), _) => replica.log().common_prefix_end(sync.disk.log()),
            (None, Some(workload)) if !workload.is_synced() => {
                replica.log().common_prefix_end(workload.synced.disk.log())
            }
            (None, _) => return None,
        };
        (synced_end < replica.log().end_offset()).then_some(synced_end)
    }

    /// The pending event in which a node's current sync, apply or snapshot ends. Pass it to
    /// [`RunNow`](crate::sim::Command::RunNow) to complete that work at once.
    #[must_use]
    pub fn work_event(&self, replica: ReplicaId) -> Option<EventName> {
        let (_, task) = self.next_work_event(replica)?;
        Some(EventName::Task { replica, number: task.try_into().ok()? })
    }

    /// Whether a node has a sync, apply or snapshot in progress, or still has to run tasks that waited for one.
    #[must_use]
    pub fn has_unfinished_work(&self, id: ReplicaId) -> bool {
        self.next_work_event(id).is_some() || self.is_timed() && self.next_task_us(id) <= self.now_us()
    }

    /// The state of a node's disk and task queue at `now_us`, which must be between the last event and the next one.
    #[must_use]
    pub fn node_work(&self, id: ReplicaId, now_us: u64) -> NodeWork {
        let (workload, client) = (self.workloads.get(id.index()), self.raft_client(id));
        let queue = client.map(|client| client.queue()).unwrap_or_default();
        let tasks = queue.into_iter().map(|(due_us, number, kind)| WaitingTask { number, kind, due_us });
        let (ready, scheduled) = tasks.partition(|task| task.due_us <= now_us);
        NodeWork {
            disk: self.disk_settings(id),
            stalled_until_us: self.stalled_until_us(id, now_us),
            busy: self.busy(id),
            background_sync: workload
                .and_then(|workload| workload.sync_work().filter(|&work| Some(work) != workload.busy())),
            ready,
            scheduled,
            inbox: client.map_or(0, |client| client.inbox_len()),
            withheld: workload.map_or(0, |workload| workload.withheld.len()),
            fetch_due_us: workload.and_then(Workload::fallback_us),
            first_unsynced: self.first_unsynced(id, now_us),
            backup_us: self.backup(id).map(|backup| backup.taken_us),
        }
    }

    /// The commands that reproduce each node's current disk settings and stall in a new cluster that starts with the
    /// same [`extensions`](Self::extensions).
    #[must_use]
    pub fn extension_changes(&self) -> Vec<Command> {
        let initial = self.extensions.disk;
        let changes = |replica| {
            let DiskSettings { sync_interval_us: interval_us, durations } = self.disk_settings(replica);
            let stall_us = self.stalled_until_us(replica, self.now_us()).map(|until_us| until_us - self.now_us());
            [
                (interval_us != initial.sync_interval_us).then_some(Command::SetSyncInterval { replica, interval_us }),
                (durations != initial.durations).then_some(Command::SetDurations { replica, durations }),
                stall_us.and_then(|remaining_us| {
                    Some(Command::StallDisk { replica, duration_us: remaining_us.try_into().ok()? })
                }),
            ]
        };
        self.ids().flat_map(changes).flatten().collect()
    }
}
