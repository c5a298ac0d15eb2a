//! The commands that put a cluster into a state chosen by the user, such as a figure from the Raft paper.
//!
//! Terms, votes and logs come from the initial disks in the settings. These commands set the volatile state, such as
//! the role, and give the initial log entries distinguishable values.

use super::Sim;
use crate::raft::{Log, Payload, ReplicaId, StateEdit, TaskKind};
use crate::sim::settings::SimSettings;
use std::collections::BTreeSet;

impl Sim {
    /// Changes a node's volatile state directly, and checks the safety properties.
    ///
    /// Of the tasks that the edit queues, only the state machine update runs now. A new leader therefore sends no
    /// heartbeat yet, and further edits can first set its nextIndex and matchIndex.
    pub(super) fn edit(&mut self, id: ReplicaId, edit: StateEdit) {
        self.with_raft_client(id, |client, env| client.edit(edit, env));
        self.assume_synced(id);
        let Some(status) = self.status(id) else { return };
        // No task has run, so do here what `after_task` would do.
        self.check_member(id, self.statuses[id.index()], status);
        self.statuses[id.index()] = status;
        self.encode_status(id);
        self.execute_effects(id);
        let mut tasks = self.raft_client(id).map(|client| client.queue()).into_iter().flatten();
        // `PollListeners` is the task that applies committed entries to the state machine.
        if let Some((_, number, _)) = tasks.find(|&(.., kind)| kind == TaskKind::PollListeners) {
            self.run_task(id, Some(number));
        }
    }

    /// Gives each distinct entry of the initial logs its own value, and recreates the cluster with those logs.
    ///
    /// The values are 1, 2, 3 and so on, in order of term and then offset. Entries that conflict at an offset thus also
    /// differ in their values.
    pub(super) fn number_entries(&mut self) {
        let entries = |log: &Log| -> Vec<(u32, u64)> {
            (0..log.end_offset()).filter_map(|offset| Some((log.get(offset)?.epoch, offset))).collect()
        };
        let mut settings = SimSettings::clone(&self.settings);
        let distinct =
            Vec::from_iter(settings.disks.iter().flat_map(|disk| entries(disk.log())).collect::<BTreeSet<_>>());
        for disk in &mut settings.disks {
            // Empty the log and append its entries again. An entry's value is its rank in `distinct`, counted from 1.
            for entry in entries(&std::mem::take(disk.log_mut())) {
                let value = distinct.partition_point(|&other| other <= entry) as u64;
                disk.log_mut().append_batch(entry.0, &[Payload::Set { key: 0, value }]);
            }
        }
        let restarted = Self::with_extensions(settings, self.extensions.clone());
        // Keep the trace and the digest input of the current step, and the settings as the caller supplied them.
        *self = Self { scratch: std::mem::take(&mut self.scratch), settings: self.settings.clone(), ..restarted };
    }
}
