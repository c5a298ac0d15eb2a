//! Localised phrases about a node's disk: the data that it has lost, and the time that the node spends syncing,
//! applying entries and taking snapshots.

use super::phrases::Phrases;
use super::sentence::Sentence;
use crate::raft::{ReplicaId, ReplicaSet};
use crate::sim::{DiskNote, Durations, LossCause, Sim, SyncMode, WorkKind};
use crate::tr;

impl Phrases {
    /// Formats a duration, in seconds if it is one second or longer.
    pub fn duration(self, duration_us: u64) -> String {
        match u32::try_from(duration_us) {
            Ok(duration_us @ ..1_000_000) => self.short_duration(duration_us),
            _ => self.time(duration_us),
        }
    }

    /// Describes a node's current work, such as "syncing its disk". With 0 `entries`, their number is omitted.
    pub fn describe_work(self, kind: WorkKind, entries: u64) -> Sentence {
        match kind {
            WorkKind::Sync => tr!(for self, "work-sync"),
            WorkKind::Apply if entries == 0 => tr!(for self, "work-apply", entries_word = self.terminology().entries),
            // KRaft, the protocol that `pulls`, calls its entries records.
            WorkKind::Apply if self.terminology().pulls => tr!(for self, "work-apply-records", count = entries),
            WorkKind::Apply => tr!(for self, "work-apply-entries", count = entries),
            WorkKind::Snapshot => tr!(for self, "work-snapshot"),
        }
    }

    /// Says which nodes had lost data by a step, and how, and that the protocol assumes no such loss. Empty if disks
    /// were only wiped, which other sentences already report.
    pub fn disk_losses(self, sim: &Sim, step: u64) -> Sentence {
        let losses = || sim.disk_losses().iter().filter(|loss| loss.step <= step);
        if losses().all(|loss| loss.cause == LossCause::Wiped) {
            return Sentence::default();
        }
        let causes = [
            (LossCause::Unsynced, "loss-unsynced"),
            (LossCause::Backup, "loss-backup"),
            (LossCause::Damaged, "loss-damaged"),
            (LossCause::Wiped, "loss-wiped"),
        ];
        let sentences = causes.into_iter().filter_map(|(cause, message_id)| {
            let nodes: ReplicaSet = losses().filter(|loss| loss.cause == cause).map(|loss| loss.replica).collect();
            (!nodes.is_empty()).then(|| self.about_nodes(message_id, nodes))
        });
        self.join(sentences.chain([tr!(for self, "loss-outside-assumptions")]))
    }

    /// Names a range of at least one entry, starting at `offset`.
    pub(super) fn entry_range(self, offset: u64, count: u64) -> Sentence {
        if count == 1 {
            return self.entry(offset);
        }
        tr!(for self, "work-entry-range", first = self.entry(offset), last = self.entry(offset + count - 1))
    }

    /// Describes the action that sets how long a node's syncs, applies and snapshots take. Zero durations are omitted.
    pub(super) fn describe_durations(self, id: ReplicaId, durations: Durations) -> Sentence {
        let node = || self.who(id);
        let sync_message_id =
            if durations.sync_mode == SyncMode::Background { "action-sync-background" } else { "action-sync-blocking" };
        let durations_by_message = [
            (sync_message_id, durations.sync_us),
            ("action-apply-time", durations.apply_us),
            ("action-snapshot-time", durations.snapshot_us),
        ];
        let describe = |(message_id, duration_us): (&str, u32)| {
            let (duration, entry_word) = (self.duration(duration_us.into()), self.terminology().entry);
            (duration_us > 0).then(|| {
                tr!(for self, message_id, node = node(), duration = duration, entry_word = entry_word).capital()
            })
        };
        let sentences = self.join(durations_by_message.into_iter().filter_map(describe));
        if sentences.is_empty() { tr!(for self, "action-no-durations", node = node()).capital() } else { sentences }
    }

    /// Describes what a note reports about the node `id`.
    pub fn disk_note(self, id: ReplicaId, note: DiskNote) -> Sentence {
        let node_name = self.who(id);
        // With a count of 0, the phrase does not say how many entries the work covers.
        let name_work = |work| self.describe_work(work, 0);
        match note {
            DiskNote::LostUnsynced { synced_us, entries } => {
                let is_kraft = self.terminology().pulls;
                let message_id = match entries {
                    0 => "note-lost-unsynced",
                    _ if is_kraft => "note-lost-unsynced-records",
                    _ => "note-lost-unsynced-entries",
                };
                tr!(for self, message_id, node = node_name, time = self.time(synced_us), count = entries)
            }
            DiskNote::WorkStarted { work, entries, duration_us, is_blocking } => {
                let message_id = if is_blocking { "note-work-blocks" } else { "note-work-in-background" };
                let (work, duration) = (self.describe_work(work, entries), self.duration(duration_us));
                tr!(for self, message_id, node = node_name, work = work, duration = duration)
            }
            DiskNote::WorkFinished { work, duration_us } => {
                let (work, duration) = (name_work(work), self.duration(duration_us));
                tr!(for self, "note-work-finished", node = node_name, work = work, duration = duration)
            }
            DiskNote::TaskQueued { work, from } => {
                let work = name_work(work);
                match from.map(|sender| self.who(sender)) {
                    Some(from) => tr!(for self, "note-message-queued", node = node_name, work = work, from = from),
                    None => tr!(for self, "note-request-queued", node = node_name, work = work),
                }
            }
            DiskNote::QueueFull { limit } => tr!(for self, "note-queue-full", node = node_name, limit = limit),
            DiskNote::NodeBusy { work } => {
                tr!(for self, "note-node-busy", node = node_name, work = name_work(work))
            }
            DiskNote::MessagesWithheld { messages } => {
                tr!(for self, "note-withheld", node = node_name, count = messages)
            }
            DiskNote::MessagesReleased { messages } => {
                tr!(for self, "note-released", node = node_name, count = messages)
            }
            DiskNote::AcknowledgedSynced { end_offset } => {
                tr!(for self, "note-acknowledged-synced", node = node_name, entry = self.entry(end_offset))
            }
            DiskNote::SyncInterrupted { .. } => tr!(for self, "note-sync-interrupted", node = node_name),
            DiskNote::BackupRestored { taken_us, entries: 0, .. } => {
                tr!(for self, "note-backup-restored", node = node_name, time = self.time(taken_us))
            }
            DiskNote::BackupRestored { taken_us, offset, entries } => {
                let (time, lost_entries) = (self.time(taken_us), self.entry_range(offset, entries));
                tr!(for self, "note-backup-lacks", node = node_name, time = time, lost = lost_entries)
            }
            DiskNote::NoBackup => tr!(for self, "note-no-backup", node = node_name),
            DiskNote::LogDamaged { offset, entries } => {
                tr!(for self, "note-log-damaged", node = node_name, lost = self.entry_range(offset, entries))
            }
            DiskNote::EntryNotInLog { offset } => {
                tr!(for self, "note-entry-not-in-log", node = node_name, entry = self.entry(offset))
            }
        }
        .capital()
    }
}
