//! The commands that set up a custom state.

use super::Sim;
use crate::raft::{Log, Payload, ReplicaId, StateEdit, TaskKind};
use crate::sim::settings::SimSettings;
use std::collections::BTreeSet;

impl Sim {
    /// Applies an edit. A new leader's first heartbeat stays pending, so that further edits can precede it.
    pub(super) fn edit(&mut self, id: ReplicaId, edit: StateEdit) {
        self.with_raft_client(id, |client, env| client.edit(edit, env));
        self.assume_synced(id);
        let Some(status) = self.status(id) else { return };
        self.check_member(id, self.statuses[id.index()], status);
        self.statuses[id.index()] = status;
        self.encode_status(id);
        self.execute_effects(id);
        let mut tasks = self.raft_client(id).map(|client| client.queue()).into_iter().flatten();
        if let Some((_, number, _)) = tasks.find(|&(.., kind)| kind == TaskKind::PollListeners) {
            self.run_task(id, Some(number));
        }
    }

    /// Starts the cluster again, with its initial entries numbered by term and then by offset.
    pub(super) fn number_entries(&mut self) {
        let entries = |log: &Log| -> Vec<(u32, u64)> {
            (0..log.end_offset()).filter_map(|offset| Some((log.get(offset)?.epoch, offset))).collect()
        };
        let mut settings = SimSettings::clone(&self.settings);
        let all = Vec::from_iter(settings.disks.iter().flat_map(|disk| entries(disk.log())).collect::<BTreeSet<_>>());
        for disk in &mut settings.disks {
            for entry in entries(&std::mem::take(disk.log_mut())) {
                let value = all.partition_point(|&other| other <= entry) as u64;
                disk.log_mut().append_batch(entry.0, &[Payload::Set { key: 0, value }]);
            }
        }
        let restarted = Self::with_extensions(settings, self.extensions.clone());
        *self = Self { scratch: std::mem::take(&mut self.scratch), settings: self.settings.clone(), ..restarted };
    }
}
