//! Public types that describe slow nodes and unreliable disks.
//!
//! *Work* is an operation that can [take simulated time](super::Durations): syncing the disk (fsync), applying entries
//! to the state machine, or writing a snapshot. A node's *executor* is its queue of *tasks*, such as handling a
//! message, and a task can cause work. While work blocks the executor, the node is *busy* and its other tasks wait. A
//! *stall* is a period in which a disk completes no sync or snapshot.
//!
//! [`DiskLoss`] records that a disk has lost data which Raft assumes to be durable.

use super::settings::DiskSettings;
use crate::raft::{ReplicaId, TaskKind};
use serde::Serialize;

/// The limit on each of a slow node's two queues: the tasks that wait while the node is busy, and the outgoing messages
/// that wait for its work to end. A message or request that would exceed the limit is dropped.
pub const QUEUE_MAX: u32 = 1_000;

/// An operation of a node that can [take time](super::Durations).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum WorkKind {
    /// Making earlier writes durable (fsync).
    Sync,
    /// Applying committed entries to the state machine.
    Apply,
    /// Taking or installing a snapshot.
    Snapshot,
}

impl DiskSettings {
    /// How long one sync, one applied entry or one snapshot takes, unless the disk stalls. A sync counts as 0 on a disk
    /// with a sync interval, because the node does not wait for those syncs.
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

/// A sync, apply or snapshot in progress. Times are global microseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Work {
    pub kind: WorkKind,
    /// The number of the task that caused the work. The event in which the work ends is named
    /// [`EventName::Task`](super::EventName::Task) with this number.
    pub task: u64,
    pub task_kind: TaskKind,
    /// The number of log entries that the work applies or syncs; 0 for a snapshot.
    pub entries: u64,
    pub start_us: u64,
    /// The expected end, which changes if the user sets new [`Durations`](super::Durations) or stalls the disk. If the
    /// node is paused at `end_us`, the work ends when the node resumes.
    pub end_us: u64,
}

/// A task in a node's queue that has not run yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WaitingTask {
    pub number: u64,
    pub kind: TaskKind,
    /// The earliest time at which it may run, in global microseconds. This can be in the past.
    pub due_us: u64,
}

/// The state of a node's disk and executor.
#[derive(Clone, Debug, PartialEq, Eq)]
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
    /// The number of received messages that wait in the node's inbox for its next poll. Only
    /// [`ExecutorMode::OnePoll`](crate::raft::ExecutorMode::OnePoll) has an inbox. In the default mode this is 0,
    /// because each message is a task.
    pub inbox: usize,
    /// The number of outgoing messages that wait for work to end.
    pub withheld: usize,
    /// Set while a KRaft follower delays its Fetch request until a sync ends. If the sync has not ended by this global
    /// time, the follower sends a Fetch that acknowledges only the records that are already synced.
    pub fetch_due_us: Option<u64>,
    /// The offset of the first entry that a power failure would lose.
    pub first_unsynced: Option<u64>,
    /// When the node's backup was taken, in global microseconds.
    pub backup_us: Option<u64>,
}

/// How a disk lost data that Raft assumes to be persistent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum LossCause {
    /// The node restarted with an empty disk.
    Wiped,
    /// A crash between two periodic syncs.
    Unsynced,
    /// The node restarted from an older backup.
    Backup,
    /// The log was truncated at a damaged entry.
    Damaged,
}

/// A loss of persistent data, which violates Raft's assumptions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DiskLoss {
    pub replica: ReplicaId,
    pub cause: LossCause,
    /// The [step](crate::sim#terms) in which the data was lost, counted from 1.
    pub step: u64,
}
