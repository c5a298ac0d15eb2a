//! The bookkeeping for one slow node: its unsynced writes, its work in progress and the messages that wait for them.
//!
//! *Work* is a disk sync, the application of entries or a snapshot. [`durations`](super::durations) starts and ends it,
//! and [`withholding`](super::withholding) decides which messages wait. All times are global microseconds.
//!
//! Each task that writes something that must be synced gets the next *write number*. One sync runs at a time, and
//! covers all writes that were made before it began. A write is thus durable once a sync that covers its number has
//! completed.

use crate::executor::NEVER;
use crate::raft::{AnyDisk, Encoder, ReplicaId, TaskKind, Writes};
use crate::sim::clients::NetworkMessage;
use crate::sim::settings::{Durations, SyncMode};
use crate::sim::work::{Work, WorkKind};
use std::collections::VecDeque;
use std::sync::Arc;

/// A copy of a node's disk, taken for a sync.
#[derive(Clone, Debug)]
pub(super) struct DiskImage {
    pub disk: Arc<AnyDisk>,
    /// The number of the last write that it includes.
    pub write: u64,
    /// The offset up to which the node's current log still matches this copy, exclusive. Truncating the current log
    /// lowers this offset, and later appends do not raise it again.
    pub matching_end: u64,
}

impl DiskImage {
    pub fn new(disk: AnyDisk, write: u64) -> Self {
        Self { matching_end: disk.log().end_offset(), disk: Arc::new(disk), write }
    }

    fn encode(&self, out: &mut Encoder) {
        self.disk.encode(out);
        out.u64(self.write);
        out.u64(self.matching_end);
    }
}

/// An outgoing message that waits for work to end.
#[derive(Clone, Debug)]
pub(super) struct WithheldMessage {
    pub to: ReplicaId,
    pub message: NetworkMessage,
    /// The number of the write that must be synced before the message is sent; 0 for none.
    pub awaited_write: u64,
    /// Whether the message must wait until the node is no longer busy. This is set if work was blocking the node when
    /// the message was produced.
    pub waits_while_busy: bool,
    /// What to send instead if the sync takes too long.
    pub fallback: Option<Fallback>,
}

/// An acknowledgement of only the entries that are already synced. It replaces a withheld acknowledgement of more
/// entries, so that the leader still hears from a follower with a slow disk.
#[derive(Clone, Debug)]
pub(super) struct Fallback {
    /// When the fallback is sent, unless the sync has completed by then.
    pub at_us: u64,
    /// The offset after the last entry that it acknowledges.
    pub end_offset: u64,
    pub message: NetworkMessage,
}

/// A node's work in progress, and the state of its disk syncs.
#[derive(Clone, Debug)]
pub(super) struct Workload {
    pub durations: Durations,
    /// The end of a disk stall that the user has injected. No sync or snapshot completes before this time.
    pub stalled_until_us: u64,
    /// When a sync, an apply or a snapshot last ended or was rescheduled. A queued task that was due before this time
    /// was delayed by that operation.
    pub last_work_end_us: u64,
    /// Whether messages that arrived while the node was blocked are still unhandled. This is needed only with
    /// [`ExecutorMode::OnePoll`](crate::raft::ExecutorMode::OnePoll), where messages wait in an inbox instead of being
    /// tasks.
    pub has_backlog: bool,
    /// A summary of the replica's persistent and applied state after its last task, to detect what the next task
    /// changes.
    pub last_seen: Writes,
    /// The number of the latest write.
    pub last_write: u64,
    /// The number of the latest *barrier*: a write of the epoch (term), the vote, KRaft's leader id or an installed
    /// snapshot. The node sends no message until that write is synced.
    pub barrier_write: u64,
    /// The number and kind of the task that made the latest write.
    pub last_writer: (u64, TaskKind),
    /// Whether the most recent task made a write that must be synced.
    pub has_just_written: bool,
    /// The content that would survive a power failure.
    pub synced: DiskImage,
    /// The sync in progress, and the content that it makes durable.
    pub sync: Option<(Work, DiskImage)>,
    /// The apply or snapshot in progress.
    pub running: Option<Work>,
    /// The applies and snapshots that have not started yet, in order.
    pub queued: VecDeque<Work>,
    pub withheld: Vec<WithheldMessage>,
}

impl Workload {
    pub fn new(durations: Durations, disk: AnyDisk) -> Self {
        Self {
            durations,
            stalled_until_us: 0,
            last_work_end_us: 0,
            has_backlog: false,
            last_seen: Writes::default(),
            last_write: 0,
            barrier_write: 0,
            last_writer: (0, TaskKind::Poll),
            has_just_written: false,
            synced: DiskImage::new(disk, 0),
            sync: None,
            running: None,
            queued: VecDeque::new(),
            withheld: Vec::new(),
        }
    }

    /// Whether all writes are durable.
    pub const fn is_synced(&self) -> bool {
        self.synced.write == self.last_write
    }

    /// Whether the node keeps running tasks during a sync.
    pub fn is_background(&self) -> bool {
        self.durations.sync_mode == SyncMode::Background
    }

    pub fn sync_work(&self) -> Option<Work> {
        self.sync.as_ref().map(|&(work, _)| work)
    }

    /// The work that currently prevents the node from running tasks, if any.
    pub fn busy(&self) -> Option<Work> {
        self.running.or(self.sync_work().filter(|_| !self.is_background()))
    }

    /// The time at which `work` ends under the node's current [`Durations`] and disk stall, or `now_us` if that is
    /// later. `is_periodic` means that the disk is synced at intervals, in which case the node does not wait for syncs.
    pub fn end_us(&self, work: &Work, is_periodic: bool, now_us: u64) -> u64 {
        let Durations { sync_us, apply_us, snapshot_us, .. } = self.durations;
        let end_us = match work.kind {
            WorkKind::Sync if is_periodic => now_us,
            WorkKind::Sync => self.stalled_until_us.max(work.start_us + u64::from(sync_us)),
            WorkKind::Snapshot => self.stalled_until_us.max(work.start_us + u64::from(snapshot_us)),
            WorkKind::Apply => work.start_us + work.entries * u64::from(apply_us),
        };
        end_us.max(now_us)
    }

    /// Sets the end time of each piece of work in progress to the result of `end_us`.
    pub fn set_end_times(&mut self, end_us: impl Fn(&Self, &Work) -> u64) {
        self.running = self.running.map(|work| Work { end_us: end_us(self, &work), ..work });
        let sync_end_us = self.sync_work().map(|work| end_us(self, &work));
        if let Some(((work, _), end_us)) = self.sync.as_mut().zip(sync_end_us) {
            work.end_us = end_us;
        }
    }

    /// The earliest time at which a withheld message is replaced by its [`Fallback`].
    pub fn fallback_us(&self) -> Option<u64> {
        self.withheld.iter().filter_map(|withheld| Some(withheld.fallback.as_ref()?.at_us)).min()
    }

    /// The earliest end of work or deadline of a [`Fallback`], as (time, task number).
    ///
    /// The number is that of the task that started the work or, for a fallback, the sync that it awaits. It identifies
    /// the event in its [name](crate::sim::EventName::Task).
    pub fn next_event(&self) -> Option<(u64, u64)> {
        let fallback_us = self.fallback_us().unwrap_or(NEVER);
        let sync = self.sync_work().map(|work| (work.end_us.min(fallback_us), work.task));
        sync.into_iter().chain(self.running.map(|work| (work.end_us, work.task))).min()
    }

    /// Abandons all work, because the node has stopped. Every write counts as synced afterwards. If a crash is to lose
    /// the unsynced writes, the caller must save `synced` first and revert the disk to it.
    pub fn abandon(&mut self) {
        (self.sync, self.running, self.synced.write) = (None, None, self.last_write);
        self.has_backlog = false;
        self.queued.clear();
        self.withheld.clear();
    }

    pub fn encode(&self, out: &mut Encoder) {
        let Durations { sync_us, apply_us, snapshot_us, .. } = self.durations;
        for duration_us in [sync_us, apply_us, snapshot_us] {
            out.u32(duration_us);
        }
        out.bool(self.is_background());
        out.bool(self.has_backlog);
        for number in
            [self.stalled_until_us, self.last_work_end_us, self.last_write, self.barrier_write, self.last_writer.0]
        {
            out.u64(number);
        }
        self.synced.encode(out);
        out.bool(self.sync.is_some());
        if let Some((_, image)) = &self.sync {
            image.encode(out);
        }
        for work in self.sync_work().iter().chain(&self.running).chain(&self.queued) {
            out.u8(work.kind as u8);
            for number in [work.task, work.entries, work.start_us, work.end_us] {
                out.u64(number);
            }
        }
        out.u64(self.withheld.len() as u64);
        for WithheldMessage { to, message, awaited_write, waits_while_busy, fallback } in &self.withheld {
            out.u8(to.0);
            message.encode(out);
            out.u64(*awaited_write);
            out.bool(*waits_while_busy);
            out.option(fallback.as_ref().map(|fallback| fallback.at_us));
            out.option(fallback.as_ref().map(|fallback| fallback.end_offset));
        }
    }
}
