//! Simulates slow nodes, on which syncing the disk, applying entries and writing snapshots take time.
//!
//! These three operations are called *work*. By default they take no simulated time, and this module does nothing. A
//! run becomes *timed* once the user sets [`Durations`] or *stalls* a disk, which blocks its syncs and snapshots for a
//! while. Each node then gets a [`Workload`], which tracks its work in progress.
//!
//! The protocol code still runs instantly, as *tasks* on the node's executor (its task queue). The simulation adds the
//! delay after each task:
//!
//! - [`Sim::add_work_of_task`] compares the replica before and after a task, and derives the work: first a sync of what
//!   the task wrote, then the entries that it applied, then a snapshot.
//! - While work runs, the node is *busy* and its other tasks wait. The exception is a sync in
//!   [background mode](crate::sim::SyncMode::Background).
//! - The end of each piece of work is a simulation event, at which [`Sim::advance_work`] starts the next piece.
//! - [`withholding`](super::withholding) delays the outgoing messages that must wait for the work, such as the
//!   acknowledgement of an unsynced entry.
//!
//! The replica does not see these delays. It is told only how much of its log is synced and whether syncs run in the
//! background. A leader needs the synced length, so that it does not count its own unsynced entries towards a majority.

use super::workload::{DiskImage, Workload};
use super::{Member, Sim};
use crate::executor::NEVER;
use crate::raft::{AnyNote, CompletedTask, Replica, ReplicaId, Task, TaskKind};
use crate::sim::disk_note::DiskNote;
use crate::sim::settings::Durations;
use crate::sim::work::{Work, WorkKind};

impl Sim {
    /// Whether work can take time in this run, because [`Durations`] have been set or a disk has been stalled.
    #[inline(always)]
    pub(super) const fn is_timed(&self) -> bool {
        !self.workloads.is_empty()
    }

    /// Makes the run timed, unless it is already. Each node starts with the [`Durations`] from the run's initial
    /// settings.
    pub(super) fn start_timing(&mut self) {
        if !self.is_timed() {
            let ids = (0..self.capacity()).map(ReplicaId);
            let durations = self.extensions.disk.durations;
            self.workloads = ids.clone().map(|id| Workload::new(durations, self.written_disk(id))).collect();
            ids.for_each(|id| self.assume_synced(id));
        }
    }

    /// Makes the run untimed again. Work in progress and the messages that wait for it are discarded, and every log
    /// counts as synced.
    pub(super) fn stop_timing(&mut self) {
        // `take` skips this loop in a run that is already untimed.
        for id in self.ids().take(self.workloads.len()) {
            self.with_raft_client(id, |client, _| client.replica_mut().0.set_sync_limit(u64::MAX, false));
        }
        self.workloads.clear();
        self.ids().for_each(|id| self.refresh_due_time(id));
    }

    /// Counts a node's current disk contents as durable without simulating a sync. This is for changes that the node
    /// does not wait for, such as those made at startup or by [`Command::Edit`](crate::sim::Command::Edit). Does
    /// nothing while an earlier write is unsynced.
    pub(super) fn assume_synced(&mut self, id: ReplicaId) {
        let Some(replica) = self.replica(id) else { return };
        if let Some(workload) = self.workloads.get(id.index()).filter(|workload| workload.is_synced()) {
            let (last_seen, synced) = (replica.writes(), DiskImage::new(self.written_disk(id), workload.last_write));
            let workload = &mut self.workloads[id.index()];
            (workload.last_seen, workload.synced) = (last_seen, synced);
            self.update_sync_limit(id);
        }
    }

    pub(super) fn set_durations(&mut self, id: ReplicaId, durations: Durations) {
        self.start_timing();
        self.workloads[id.index()].durations = durations;
        self.reschedule_work(id);
    }

    /// Prevents a node's syncs and snapshots from completing for the next `duration_us`.
    pub(super) fn stall_disk(&mut self, id: ReplicaId, duration_us: u32) {
        self.start_timing();
        self.workloads[id.index()].stalled_until_us = self.now_us() + u64::from(duration_us);
        self.reschedule_work(id);
    }

    /// Recomputes when a node's work in progress ends, after a change to the node's [`Durations`], disk stall or sync
    /// interval.
    pub(super) fn reschedule_work(&mut self, id: ReplicaId) {
        let (now_us, is_periodic) = (self.now_us(), self.sync_interval_us(id) > 0);
        let Some(workload) = self.workloads.get_mut(id.index()) else { return };
        workload.set_end_times(|workload, work| workload.end_us(work, is_periodic, now_us));
        workload.last_work_end_us = now_us;
        self.advance_work(id);
    }

    /// Ends a node's work in progress now, if that work was caused by the task whose number is `task`.
    pub(super) fn finish_work_now(&mut self, id: ReplicaId, task: u64) {
        let now_us = self.now_us();
        self.workloads[id.index()].set_end_times(|_, work| if work.task == task { now_us } else { work.end_us });
        self.advance_work(id);
    }

    /// The sync, apply or snapshot that currently prevents a node from running tasks, if any.
    #[must_use]
    pub fn busy(&self, id: ReplicaId) -> Option<Work> {
        self.workloads.get(id.index())?.busy()
    }

    /// A node's next *work event*, as (global time, number of the task that caused the work). In a work event, work
    /// ends or a [fallback](super::withholding) acknowledgement is sent. See [`Workload::next_event`].
    pub(super) fn next_work_event(&self, id: ReplicaId) -> Option<(u64, u64)> {
        self.workloads.get(id.index())?.next_event()
    }

    /// When a node's first queued task is due; [`NEVER`] if it has none, or if the node is down or busy.
    pub(super) fn next_task_us(&self, id: ReplicaId) -> u64 {
        self.raft_client(id).filter(|_| self.busy(id).is_none()).map_or(NEVER, |client| client.next_due_us())
    }

    /// The node's [next work event](Self::next_work_event), if it is due no later than the node's next task.
    pub(super) fn work_event_before_tasks(&self, id: ReplicaId) -> Option<(u64, u64)> {
        self.next_work_event(id).filter(|&(at_us, _)| at_us <= self.next_task_us(id))
    }

    /// Whether the current [step](super::step) must end before the node's next task.
    ///
    /// The step ends if the node is busy, or if the next task handles a message, request or timer that had to wait for
    /// work. Each such input gets a step of its own, as it would have without the wait. A state poll or a state machine
    /// update only follows up on an earlier task, so it stays in the current step.
    pub(super) fn must_end_step(&self, id: ReplicaId) -> bool {
        let Some(workload) = self.workloads.get(id.index()) else { return false };
        let first = self.raft_client(id).and_then(|client| client.executor().first());
        workload.busy().is_some()
            || workload.has_backlog
            || first.is_some_and(|(due_us, _, task)| {
                due_us < workload.last_work_end_us && !matches!(task, Task::PollState | Task::PollListeners)
            })
    }

    /// Finds the work that a completed task has caused, by comparing the replica's state before and after that task.
    /// Queues that work, and starts as much of it as possible.
    ///
    /// This must run before the task's messages are sent, because they may have to wait for the work.
    #[cold]
    pub(super) fn add_work_of_task(&mut self, id: ReplicaId, completed: CompletedTask) {
        let Member::Up(driver) = &self.members[id.index()] else { return };
        let (replica, workload) = (driver.client().replica(), &mut self.workloads[id.index()]);
        // The backlog ends when the messages that had to wait have all left the inbox.
        workload.has_backlog &= driver.client().inbox_len() > 0;
        let after = replica.writes();
        let before = std::mem::replace(&mut workload.last_seen, after);
        let has_installed = self.scratch.effects.notes.iter().any(AnyNote::installs_snapshot);
        // A barrier is a write of the epoch (term), the vote, KRaft's leader id or an installed snapshot. The node must
        // not send any message until that write is synced.
        let is_barrier = has_installed || after.election != before.election;
        let (has_new_log, has_new_snapshot) = (after.log != before.log, after.snapshot_end != before.snapshot_end);
        // If the log was truncated, the removed entries no longer count as synced or as being synced.
        if has_new_log {
            for image in workload.sync.iter_mut().map(|(_, image)| image).chain([&mut workload.synced]) {
                image.matching_end = image.matching_end.min(replica.log().common_prefix_end(image.disk.log()));
            }
        }
        // A change to the log needs no sync on a replica that does not persist its entries, such as some KRaft
        // observers.
        workload.has_just_written = is_barrier || has_new_log && after.syncs_log;
        if workload.has_just_written {
            (workload.last_write, workload.last_writer) = (workload.last_write + 1, (completed.number, completed.kind));
        }
        if is_barrier {
            workload.barrier_write = workload.last_write;
        }
        // Entries that an installed snapshot covers are not applied one by one, so they cost no apply time.
        let snapshot_end = if has_installed { after.snapshot_end } else { before.snapshot_end };
        let applied = after.applied.saturating_sub(before.applied.max(snapshot_end));
        let work = |kind, entries| unstarted_work(kind, (completed.number, completed.kind), entries);
        workload.queued.extend((applied > 0).then(|| work(WorkKind::Apply, applied)));
        workload.queued.extend(has_new_snapshot.then(|| work(WorkKind::Snapshot, 0)));
        // A new log or snapshot that needs no sync counts as durable at once. If any write still needs a sync,
        // `assume_synced` does nothing.
        if has_new_log || has_new_snapshot {
            self.assume_synced(id);
        }
        self.advance_work(id);
    }

    /// Completes a node's work that is due, starts its next work, and sends the messages that were waiting for the
    /// completed work.
    pub(super) fn advance_work(&mut self, id: ReplicaId) {
        if self.raft_client(id).is_some() && !self.is_paused(id) {
            while self.finish_due_work(id) || self.start_sync(id) || self.start_queued_work(id) {}
            self.release_withheld(id);
        }
        self.update_sync_limit(id);
    }

    /// Completes one piece of work whose end time has been reached. Returns false if there is none.
    fn finish_due_work(&mut self, id: ReplicaId) -> bool {
        let now_us = self.now_us();
        let workload = &mut self.workloads[id.index()];
        let work = if let Some((work, image)) = workload.sync.take_if(|(work, _)| work.end_us <= now_us) {
            workload.synced = image;
            // Changes made during the sync count as durable too, provided that none of them needs a sync of its own.
            self.assume_synced(id);
            work
        } else if let Some(work) = workload.running.take_if(|work| work.end_us <= now_us) {
            work
        } else {
            return false;
        };
        self.workloads[id.index()].last_work_end_us = now_us;
        self.note(id, DiskNote::WorkFinished { work: work.kind, duration_us: now_us - work.start_us });
        true
    }

    /// Returns `work` with its start set to now and its end computed, and traces its start. Returns `None` if it takes
    /// no time.
    fn start_work(&mut self, id: ReplicaId, work: Work) -> Option<Work> {
        let (now_us, workload) = (self.now_us(), &self.workloads[id.index()]);
        let work = Work { start_us: now_us, ..work };
        let end_us =
            Some(workload.end_us(&work, self.sync_interval_us(id) > 0, now_us)).filter(|&end_us| end_us > now_us)?;
        let is_blocking = work.kind != WorkKind::Sync || !workload.is_background();
        let (entries, duration_us) = (work.entries, end_us - now_us);
        self.note(id, DiskNote::WorkStarted { work: work.kind, entries, duration_us, is_blocking });
        Some(Work { end_us, ..work })
    }

    /// Starts a sync of all writes so far. Returns false if they are synced already, or if a sync is in progress.
    fn start_sync(&mut self, id: ReplicaId) -> bool {
        let workload = &self.workloads[id.index()];
        if workload.is_synced() || workload.sync.is_some() {
            return false;
        }
        let image = DiskImage::new(self.written_disk(id), workload.last_write);
        // Count the entries that this sync makes durable: those that the previous sync did not cover and that are still
        // in the log.
        let entries =
            image.matching_end.saturating_sub(workload.synced.matching_end.max(image.disk.log().start().end_offset));
        match self.start_work(id, unstarted_work(WorkKind::Sync, workload.last_writer, entries)) {
            Some(work) => self.workloads[id.index()].sync = Some((work, image)),
            // The sync takes no time, so it has already completed.
            None => self.workloads[id.index()].synced = image,
        }
        true
    }

    /// Starts the next queued apply or snapshot. Returns false if there is none, or if the node is busy.
    fn start_queued_work(&mut self, id: ReplicaId) -> bool {
        let workload = &mut self.workloads[id.index()];
        let Some(work) = workload.busy().is_none().then(|| workload.queued.pop_front()).flatten() else {
            return false;
        };
        self.workloads[id.index()].running = self.start_work(id, work);
        true
    }

    /// Tells the replica up to which offset its log is synced. A leader counts its own copy of an entry towards a
    /// majority only below this limit. The limit is `u64::MAX` while the node need not wait for syncs.
    fn update_sync_limit(&mut self, id: ReplicaId) {
        let workload = &self.workloads[id.index()];
        let is_slow = workload.durations.sync_us > 0 || workload.stalled_until_us > self.now_us();
        // A slow disk needs the limit even while everything is synced, because the simulation notices a write only
        // after the task has finished. Without the limit, a leader could append an entry and count its own unsynced
        // copy towards a majority within one task.
        let is_limited = !workload.is_synced() || is_slow && self.sync_interval_us(id) == 0;
        let (end, is_background) =
            (if is_limited { workload.synced.matching_end } else { u64::MAX }, workload.is_background());
        self.with_raft_client(id, |client, env| {
            if client.replica_mut().0.set_sync_limit(end, is_background) {
                client.queue_poll(env);
            }
        });
    }
}

/// Work whose start and end times are not known yet. [`Sim::start_work`] sets them.
const fn unstarted_work(kind: WorkKind, (task, task_kind): (u64, TaskKind), entries: u64) -> Work {
    Work { kind, task, task_kind, entries, start_us: 0, end_us: 0 }
}
