//! Types that describe a node's work in progress, its queued tasks and its disk losses.

use super::settings::DiskSettings;
use crate::raft::{ReplicaId, TaskKind};
use serde::Serialize;

/// The most tasks that wait for a busy node, and the most messages that it withholds. Further ones are dropped.
pub const QUEUE_MAX: u32 = 1_000;

/// Work that can [take time](super::Durations).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum WorkKind {
    Sync,
    Apply,
    Snapshot,
}

impl DiskSettings {
    /// How long a node waits for one sync, one applied entry or one snapshot, unless its disk stalls.
    #[must_use]
    pub const fn wait_us(self, kind: WorkKind) -> u32 {
        match kind {
            WorkKind::Sync if self.sync_interval_us > 0 => 0,
            WorkKind::Sync => self.durations.sync_us,
            WorkKind::Apply => self.durations.apply_us,
            WorkKind::Snapshot => self.durations.snapshot_us,
        }
    }
}

/// Work in progress. Times are global microseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Work {
    pub kind: WorkKind,
    /// The number of the task that caused it. [`EventName::Task`](super::EventName::Task) with this number is its end.
    pub task: u64,
    pub task_kind: TaskKind,
    /// The number of entries that it applies or syncs.
    pub entries: u64,
    pub start_us: u64,
    /// New durations and a stall move the end. If the node is paused then, the work ends when it resumes.
    pub end_us: u64,
}

/// A task on a node's executor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct WaitingTask {
    pub number: u64,
    pub kind: TaskKind,
    /// When it becomes ready, or since when it has been ready, in global microseconds.
    pub due_us: u64,
}

/// The state of a node's disk and executor.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct NodeWork {
    pub disk: DiskSettings,
    /// The end of a disk stall, in global microseconds.
    pub stalled_until_us: Option<u64>,
    /// The work that blocks the executor.
    pub busy: Option<Work>,
    /// A sync that runs without blocking the executor.
    pub background_sync: Option<Work>,
    /// The tasks that are due, in the order in which they will run.
    pub ready: Vec<WaitingTask>,
    /// The tasks that are due later, in order.
    pub scheduled: Vec<WaitingTask>,
    /// The number of messages that wait for the poll task in [`Form::OnePoll`](crate::raft::Form::OnePoll).
    pub inbox: usize,
    /// The number of outgoing messages that wait for work to end.
    pub withheld: usize,
    /// When a withheld Fetch request is sent for only the synced records, unless the sync ends before.
    pub fetch_due_us: Option<u64>,
    /// The offset of the first entry that a power failure would lose.
    pub first_unsynced: Option<u64>,
    /// When its backup was taken, in global microseconds.
    pub backup_us: Option<u64>,
}

/// How a disk lost data that Raft assumes to be persistent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum LossCause {
    Wiped,
    /// A crash between two periodic syncs.
    Unsynced,
    Backup,
    Damaged,
}

/// A loss of persistent data, which violates Raft's assumptions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct DiskLoss {
    pub replica: ReplicaId,
    pub cause: LossCause,
    /// The position after the step.
    pub step: u64,
}
