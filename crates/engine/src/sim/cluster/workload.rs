//! The unfinished work of one node: its unsynced writes, what blocks its executor, and the messages that wait for both.
//!
//! Writes are numbered. One sync runs at a time, and covers all writes that were made before it began.

use crate::executor::NEVER;
use crate::raft::{AnyDisk, Encoder, ReplicaId, TaskKind, Writes};
use crate::sim::clients::NetworkMessage;
use crate::sim::settings::{Durations, SyncMode};
use crate::sim::work::{Work, WorkKind};
use std::collections::VecDeque;
use std::sync::Arc;

/// The content of a disk after a write.
#[derive(Clone, Debug)]
pub(super) struct Image {
    pub disk: Arc<AnyDisk>,
    /// The number of that write.
    pub write: u64,
    /// The end of the entries that the node's log has shared with this image ever since.
    pub end: u64,
}

impl Image {
    pub fn new(disk: AnyDisk, write: u64) -> Self {
        Self { end: disk.log().end_offset(), disk: Arc::new(disk), write }
    }

    fn encode(&self, out: &mut Encoder) {
        self.disk.encode(out);
        out.u64(self.write);
        out.u64(self.end);
    }
}

#[derive(Clone, Debug)]
pub(super) struct Withheld {
    pub to: ReplicaId,
    pub message: NetworkMessage,
    /// The write that must be synced first.
    pub write: u64,
    /// Whether it waits for the work of the task that sent it.
    pub awaits_task: bool,
    /// The time at which it is replaced by a partial acknowledgement, that acknowledgement's end offset, and the
    /// message.
    pub fallback: Option<(u64, u64, NetworkMessage)>,
}

#[derive(Clone, Debug)]
pub(super) struct Workload {
    pub durations: Durations,
    pub stalled_until_us: u64,
    /// When work last ended. The tasks that were due before then have been waiting for it.
    pub freed_us: u64,
    /// Whether a message that arrived while the node was busy is still in the inbox of `Form::OnePoll`.
    pub has_backlog: bool,
    /// What the replica had written after its last task.
    pub seen: Writes,
    /// The number of the last write, and of the last one of an epoch, a vote or an installed snapshot.
    pub write: u64,
    pub barrier: u64,
    /// The task that made the last write, and whether it was the last task.
    pub writer: (u64, TaskKind),
    pub has_just_written: bool,
    /// The content that would survive a power failure.
    pub synced: Image,
    /// The sync in progress, and the content that it makes durable.
    pub sync: Option<(Work, Image)>,
    /// The work on the executor other than a sync, and the work that will follow it.
    pub running: Option<Work>,
    pub remaining: VecDeque<Work>,
    pub withheld: Vec<Withheld>,
}

impl Workload {
    pub fn new(durations: Durations, disk: AnyDisk) -> Self {
        Self {
            durations,
            stalled_until_us: 0,
            freed_us: 0,
            has_backlog: false,
            seen: Writes::default(),
            write: 0,
            barrier: 0,
            writer: (0, TaskKind::Poll),
            has_just_written: false,
            synced: Image::new(disk, 0),
            sync: None,
            running: None,
            remaining: VecDeque::new(),
            withheld: Vec::new(),
        }
    }

    pub const fn is_synced(&self) -> bool {
        self.synced.write == self.write
    }

    pub fn is_background(&self) -> bool {
        self.durations.sync_mode == SyncMode::Background
    }

    pub fn sync_work(&self) -> Option<Work> {
        self.sync.as_ref().map(|&(work, _)| work)
    }

    /// The work that blocks the executor.
    pub fn busy(&self) -> Option<Work> {
        self.running.or(self.sync_work().filter(|_| !self.is_background()))
    }

    /// When work would end under the current durations, but not before `now_us`.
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

    /// Changes the end of each piece of work in progress.
    pub fn move_ends(&mut self, end_us: impl Fn(&Self, &Work) -> u64) {
        self.running = self.running.map(|work| Work { end_us: end_us(self, &work), ..work });
        let moved = self.sync_work().map(|work| end_us(self, &work));
        if let Some(((work, _), end_us)) = self.sync.as_mut().zip(moved) {
            work.end_us = end_us;
        }
    }

    pub fn fallback_us(&self) -> Option<u64> {
        self.withheld.iter().filter_map(|it| Some(it.fallback.as_ref()?.0)).min()
    }

    /// The time of the next work event, and the number of the task that identifies it.
    pub fn next_event(&self) -> Option<(u64, u64)> {
        let fallback_us = self.fallback_us().unwrap_or(NEVER);
        let sync = self.sync_work().map(|work| (work.end_us.min(fallback_us), work.task));
        sync.into_iter().chain(self.running.map(|work| (work.end_us, work.task))).min()
    }

    /// Abandons all work, because the node has stopped.
    pub fn abandon(&mut self) {
        (self.sync, self.running, self.synced.write) = (None, None, self.write);
        self.has_backlog = false;
        self.remaining.clear();
        self.withheld.clear();
    }

    pub fn encode(&self, out: &mut Encoder) {
        let Durations { sync_us, apply_us, snapshot_us, .. } = self.durations;
        for duration_us in [sync_us, apply_us, snapshot_us] {
            out.u32(duration_us);
        }
        out.bool(self.is_background());
        out.bool(self.has_backlog);
        for number in [self.stalled_until_us, self.freed_us, self.write, self.barrier, self.writer.0] {
            out.u64(number);
        }
        self.synced.encode(out);
        out.bool(self.sync.is_some());
        if let Some((_, image)) = &self.sync {
            image.encode(out);
        }
        for work in self.sync_work().iter().chain(&self.running).chain(&self.remaining) {
            out.u8(work.kind as u8);
            for number in [work.task, work.entries, work.start_us, work.end_us] {
                out.u64(number);
            }
        }
        out.u64(self.withheld.len() as u64);
        for Withheld { to, message, write, awaits_task, fallback } in &self.withheld {
            out.u8(to.0);
            message.encode(out);
            out.u64(*write);
            out.bool(*awaits_task);
            out.option(fallback.as_ref().map(|&(at_us, ..)| at_us));
            out.option(fallback.as_ref().map(|&(_, end, _)| end));
        }
    }
}
