//! Localised sentences about the user's [`Action`]s, and about [`ExtendedNote`]s, which report disk faults and work
//! that keeps a node busy.

use super::phrases::Phrases;
use super::sentence::Sentence;
use crate::raft::ReplicaId;
use crate::scenario::Run;
use crate::sim::{Action, CommandError, ExtendedNote};
use crate::{label, tr};

#[deny(clippy::wildcard_enum_match_arm)]
impl Phrases {
    /// Describes an action, such as stalling the disk of node 2.
    pub fn action(self, action: &Action) -> Sentence {
        // An action's `place` is the node that it affects.
        let node_name = self.who(action.place());
        match *action {
            Action::Command(command) => self.command(&command),
            Action::SetSyncInterval { interval_us: 0, .. } => {
                tr!(for self, "action-sync-always", node = node_name).capital()
            }
            Action::SetSyncInterval { interval_us, .. } => {
                let interval = self.duration(interval_us.into());
                tr!(for self, "action-sync-periodically", node = node_name, interval = interval).capital()
            }
            Action::SetDurations { replica, durations } => self.describe_durations(replica, durations),
            Action::StallDisk { duration_us: 0, .. } => tr!(for self, "action-end-stall", node = node_name).capital(),
            Action::StallDisk { duration_us, .. } => {
                tr!(for self, "action-stall", node = node_name, duration = self.duration(duration_us.into())).capital()
            }
            Action::TakeBackup { .. } => tr!(for self, "action-take-backup", node = node_name).capital(),
            Action::RestartFromBackup { .. } => tr!(for self, "action-restart-from-backup", node = node_name).capital(),
            Action::RestartTruncated { offset, .. } => {
                tr!(for self, "action-restart-truncated", node = node_name, entry = self.entry(offset.into())).capital()
            }
            Action::FailTask { .. } => tr!(for self, "action-fail-task", node = node_name).capital(),
            Action::Reseed { seed } => tr!(for self, "action-reseed", seed = seed.to_string()),
            _ => unreachable!("{action:?} has no sentence"),
        }
    }

    /// Describes what a note reports about the node `id`.
    pub fn extended_note(self, id: ReplicaId, note: ExtendedNote) -> Sentence {
        let node_name = self.who(id);
        // With a count of 0, the phrase does not say how many entries the work covers.
        let name_work = |work| self.describe_work(work, 0);
        match note {
            ExtendedNote::LostUnsynced { synced_us, entries } => {
                let is_kraft = self.terminology().pulls;
                let message_id = match entries {
                    0 => "note-lost-unsynced",
                    _ if is_kraft => "note-lost-unsynced-records",
                    _ => "note-lost-unsynced-entries",
                };
                tr!(for self, message_id, node = node_name, time = self.time(synced_us), count = entries)
            }
            ExtendedNote::WorkStarted { work, entries, duration_us, is_blocking } => {
                let message_id = if is_blocking { "note-work-blocks" } else { "note-work-in-background" };
                let (work, duration) = (self.describe_work(work, entries), self.duration(duration_us));
                tr!(for self, message_id, node = node_name, work = work, duration = duration)
            }
            ExtendedNote::WorkFinished { work, duration_us } => {
                let (work, duration) = (name_work(work), self.duration(duration_us));
                tr!(for self, "note-work-finished", node = node_name, work = work, duration = duration)
            }
            ExtendedNote::TaskQueued { work, from } => {
                let work = name_work(work);
                match from.map(|sender| self.who(sender)) {
                    Some(from) => tr!(for self, "note-message-queued", node = node_name, work = work, from = from),
                    None => tr!(for self, "note-request-queued", node = node_name, work = work),
                }
            }
            ExtendedNote::QueueFull { limit } => tr!(for self, "note-queue-full", node = node_name, limit = limit),
            ExtendedNote::NodeBusy { work } => {
                tr!(for self, "note-node-busy", node = node_name, work = name_work(work))
            }
            ExtendedNote::MessagesWithheld { messages } => {
                tr!(for self, "note-withheld", node = node_name, count = messages)
            }
            ExtendedNote::MessagesReleased { messages } => {
                tr!(for self, "note-released", node = node_name, count = messages)
            }
            ExtendedNote::AcknowledgedSynced { end_offset } => {
                tr!(for self, "note-acknowledged-synced", node = node_name, entry = self.entry(end_offset))
            }
            ExtendedNote::SyncInterrupted { .. } => tr!(for self, "note-sync-interrupted", node = node_name),
            ExtendedNote::BackupRestored { taken_us, entries: 0, .. } => {
                tr!(for self, "note-backup-restored", node = node_name, time = self.time(taken_us))
            }
            ExtendedNote::BackupRestored { taken_us, offset, entries } => {
                let (time, lost_entries) = (self.time(taken_us), self.entry_range(offset, entries));
                tr!(for self, "note-backup-lacks", node = node_name, time = time, lost = lost_entries)
            }
            ExtendedNote::NoBackup => tr!(for self, "note-no-backup", node = node_name),
            ExtendedNote::LogDamaged { offset, entries } => {
                tr!(for self, "note-log-damaged", node = node_name, lost = self.entry_range(offset, entries))
            }
            ExtendedNote::EntryNotInLog { offset } => {
                tr!(for self, "note-entry-not-in-log", node = node_name, entry = self.entry(offset))
            }
            _ => unreachable!("{note:?} has no sentence"),
        }
        .capital()
    }

    /// Describes a scheduled action with its time, and why it was skipped if there is an `error`.
    pub fn scheduled(self, at_us: u64, action: Sentence, error: Option<&CommandError>) -> Sentence {
        let action = tr!(for self, "view-scheduled", time = self.time(at_us), command = action);
        let failure = error.map(|error| tr!(for self, "notice-action-failed", reason = self.command_error(error)));
        self.join([action].into_iter().chain(failure))
    }

    /// Describes where a branch of `event_count` events diverged from its parent.
    pub fn branch_origin(self, parent: &str, at_us: u64, action: Sentence, event_count: u64) -> Sentence {
        let time = self.time(at_us);
        tr!(for self, "view-branch-origin", parent = parent, time = time, command = action, count = event_count)
    }

    /// Summarises a run: its protocol, its position and its number of actions.
    pub fn run(self, run: &Run) -> String {
        let message_id = if run.commands.is_empty() { "view-run" } else { "view-run-with-actions" };
        let protocol = self.terminology().protocol;
        label!(for self, message_id, protocol = protocol, event = run.position, count = run.commands.len())
    }
}
