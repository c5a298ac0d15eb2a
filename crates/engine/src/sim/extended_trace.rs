//! The events that [`TraceEventKind`](super::TraceEventKind) cannot hold, and the complete trace of a step.

use super::action::Action;
use super::trace::TraceEvent;
use super::work::WorkKind;
use crate::raft::ReplicaId;
use serde::Serialize;

/// The successor of the protocols' notes. Its variant names and fields are the codes and arguments that programs see.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum ExtendedNote {
    /// A crash reverted the disk to its last sync, which lacks this many of the log's entries.
    LostUnsynced {
        synced_us: u64,
        entries: u64,
    },
    /// Work begins that will take `duration_us`, unless the durations change or the disk stalls.
    WorkStarted {
        work: WorkKind,
        entries: u64,
        duration_us: u64,
        is_blocking: bool,
    },
    WorkFinished {
        work: WorkKind,
        duration_us: u64,
    },
    /// A message, or else a request, waits until the node is no longer busy.
    TaskQueued {
        work: WorkKind,
        from: Option<ReplicaId>,
    },
    /// A message or a request was dropped, because `limit` others are waiting.
    QueueFull {
        limit: u32,
    },
    /// A task cannot run out of turn while its node is busy.
    NodeBusy {
        work: WorkKind,
    },
    /// Outgoing messages wait for work to end.
    MessagesWithheld {
        messages: u32,
    },
    /// Messages that were withheld are sent.
    MessagesReleased {
        messages: u32,
    },
    /// During a background sync, the node acknowledges only the entries before `end_offset`.
    AcknowledgedSynced {
        end_offset: u64,
    },
    /// A crash lost writes whose sync had not ended, among them this many entries. Nothing depended on them.
    SyncInterrupted {
        entries: u64,
    },
    /// The disk was replaced by its backup, which lacks this many entries from `offset` on.
    BackupRestored {
        taken_us: u64,
        offset: u64,
        entries: u64,
    },
    /// The node stays down, because it has no backup.
    NoBackup,
    /// The log lost this many entries from `offset` on.
    LogDamaged {
        offset: u64,
        entries: u64,
    },
    /// The node stays down, because its log has no entry at `offset` after its latest snapshot.
    EntryNotInLog {
        offset: u64,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Extended {
    /// An action that is not a [`Command`](super::Command).
    Action(Action),
    Note(ExtendedNote),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ExtendedEvent {
    pub at_us: u64,
    pub replica: ReplicaId,
    pub what: Extended,
}

/// Everything that happened in a step.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct StepTrace<'a> {
    /// Empty if the step was an extended action without further effects.
    pub events: &'a [TraceEvent],
    pub extended: &'a [ExtendedEvent],
}

impl<'a> StepTrace<'a> {
    #[must_use]
    pub const fn new(events: &'a [TraceEvent], extended: &'a [ExtendedEvent]) -> Self {
        Self { events, extended }
    }

    /// The time of the step; `None` if the trace is empty.
    #[must_use]
    pub fn at_us(self) -> Option<u64> {
        self.events.first().map(|event| event.at_us).or(self.extended.first().map(|event| event.at_us))
    }

    /// The extended action that caused the step.
    #[must_use]
    pub fn action(self) -> Option<Action> {
        self.extended.iter().find_map(|event| match event.what {
            Extended::Action(action) => Some(action),
            Extended::Note(_) => None,
        })
    }

    /// The extended notes, each with its node.
    pub fn notes(self) -> impl Iterator<Item = (ReplicaId, ExtendedNote)> {
        self.extended.iter().filter_map(|event| match event.what {
            Extended::Note(note) => Some((event.replica, note)),
            Extended::Action(_) => None,
        })
    }

    /// Whether a node took part in the step.
    #[must_use]
    pub fn involves(self, id: ReplicaId) -> bool {
        self.events.iter().any(|event| event.replica == id) || self.extended.iter().any(|event| event.replica == id)
    }
}
