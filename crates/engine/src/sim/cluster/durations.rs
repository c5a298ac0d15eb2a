//! Work that takes time.
//!
//! A task changes its replica at one instant. What it wrote, applied or put into a snapshot then becomes work, in that
//! order, and the end of each piece of work is an event. A run has [workloads](Workload) only once it has had a
//! duration or a stall, so that other runs pay nothing for them.
//!
//! A replica learns only how much of its log is synced. `withholding` delays the messages that depend on the work, and
//! each of those is then a step of its own.

use super::workload::{Image, Workload};
use super::{Member, Sim};
use crate::executor::NEVER;
use crate::raft::{AnyNote, CompletedTask, Replica, ReplicaId, Task, TaskKind};
use crate::sim::extended_trace::ExtendedNote;
use crate::sim::settings::Durations;
use crate::sim::work::{Work, WorkKind};

impl Sim {
    #[inline(always)]
    pub(super) const fn is_timed(&self) -> bool {
        !self.workloads.is_empty()
    }

    /// Gives every node a workload, with the initial durations.
    pub(super) fn start_timing(&mut self) {
        if !self.is_timed() {
            let ids = (0..self.capacity()).map(ReplicaId);
            let durations = self.extensions.disk.durations;
            self.workloads = ids.clone().map(|id| Workload::new(durations, self.written(id))).collect();
            ids.for_each(|id| self.assume_synced(id));
        }
    }

    /// Ends all work at once, and lets later work take no time.
    pub(super) fn stop_timing(&mut self) {
        for id in self.ids().take(self.workloads.len()) {
            self.with_raft_client(id, |client, _| client.replica_mut().0.set_sync_limit(u64::MAX, false));
        }
        self.workloads.clear();
        self.ids().for_each(|id| self.update_due(id));
    }

    /// Treats the writes that need no sync of their own, such as those of a start or an edit, as synced.
    pub(super) fn assume_synced(&mut self, id: ReplicaId) {
        let Some(replica) = self.replica(id) else { return };
        if let Some(load) = self.workloads.get(id.index()).filter(|load| load.is_synced()) {
            let (seen, synced) = (replica.writes(), Image::new(self.written(id), load.write));
            let load = &mut self.workloads[id.index()];
            (load.seen, load.synced) = (seen, synced);
            self.update_sync_limit(id);
        }
    }

    pub(super) fn set_durations(&mut self, id: ReplicaId, durations: Durations) {
        self.start_timing();
        self.workloads[id.index()].durations = durations;
        self.reschedule_work(id);
    }

    pub(super) fn stall_disk(&mut self, id: ReplicaId, duration_us: u32) {
        self.start_timing();
        self.workloads[id.index()].stalled_until_us = self.now_us() + u64::from(duration_us);
        self.reschedule_work(id);
    }

    /// Applies changed settings to the work in progress.
    pub(super) fn reschedule_work(&mut self, id: ReplicaId) {
        let (now_us, is_periodic) = (self.now_us(), self.sync_interval_us(id) > 0);
        let Some(load) = self.workloads.get_mut(id.index()) else { return };
        load.move_ends(|load, work| load.end_us(work, is_periodic, now_us));
        load.freed_us = now_us;
        self.advance_work(id);
    }

    /// Ends the work of a task now.
    pub(super) fn finish_work_now(&mut self, id: ReplicaId, task: u64) {
        let now_us = self.now_us();
        self.workloads[id.index()].move_ends(|_, work| if work.task == task { now_us } else { work.end_us });
        self.advance_work(id);
    }

    /// The work that blocks a node's executor.
    #[must_use]
    pub fn busy(&self, id: ReplicaId) -> Option<Work> {
        self.workloads.get(id.index())?.busy()
    }

    /// The time and the task of the next end of a node's work.
    pub(super) fn next_work_event(&self, id: ReplicaId) -> Option<(u64, u64)> {
        self.workloads.get(id.index())?.next_event()
    }

    /// When a node's next task can run.
    pub(super) fn next_task_us(&self, id: ReplicaId) -> u64 {
        self.raft_client(id).filter(|_| self.busy(id).is_none()).map_or(NEVER, |client| client.next_due_us())
    }

    /// [`next_work_event`](Self::next_work_event), unless one of the node's tasks is due before it.
    pub(super) fn leading_work_event(&self, id: ReplicaId) -> Option<(u64, u64)> {
        self.next_work_event(id).filter(|&(at_us, _)| at_us <= self.next_task_us(id))
    }

    /// Whether a node's next task belongs to a later step. Each message, request or timer that has waited for work is a
    /// step of its own.
    pub(super) fn ends_step(&self, id: ReplicaId) -> bool {
        let Some(load) = self.workloads.get(id.index()) else { return false };
        let first = self.raft_client(id).and_then(|client| client.executor().first());
        load.busy().is_some()
            || load.has_backlog
            || first.is_some_and(|(due_us, _, task)| {
                due_us < load.freed_us && !matches!(task, Task::PollState | Task::PollListeners)
            })
    }

    /// Turns what a task did into work. This precedes its effects, because its messages may have to wait.
    #[cold]
    pub(super) fn begin_work(&mut self, id: ReplicaId, completed: CompletedTask) {
        let Member::Up(driver) = &self.members[id.index()] else { return };
        let (replica, load) = (driver.client().replica(), &mut self.workloads[id.index()]);
        load.has_backlog &= driver.client().inbox_len() > 0;
        let after = replica.writes();
        let before = std::mem::replace(&mut load.seen, after);
        let has_installed = self.scratch.effects.notes.iter().any(AnyNote::installs_snapshot);
        let is_barrier = has_installed || after.election != before.election;
        let (has_new_log, has_new_snapshot) = (after.log != before.log, after.snapshot_end != before.snapshot_end);
        if has_new_log {
            for image in load.sync.iter_mut().map(|(_, image)| image).chain([&mut load.synced]) {
                image.end = image.end.min(replica.log().shared_end(image.disk.log()));
            }
        }
        load.has_just_written = is_barrier || has_new_log && after.syncs_log;
        if load.has_just_written {
            (load.write, load.writer) = (load.write + 1, (completed.number, completed.kind));
        }
        if is_barrier {
            load.barrier = load.write;
        }
        // The entries in a snapshot that was loaded are not applied one by one.
        let loaded = if has_installed { after.snapshot_end } else { before.snapshot_end };
        let applied = after.applied.saturating_sub(before.applied.max(loaded));
        let work = |kind, entries| unstarted(kind, (completed.number, completed.kind), entries);
        load.remaining.extend((applied > 0).then(|| work(WorkKind::Apply, applied)));
        load.remaining.extend(has_new_snapshot.then(|| work(WorkKind::Snapshot, 0)));
        if has_new_log || has_new_snapshot {
            self.assume_synced(id);
        }
        self.advance_work(id);
    }

    /// Ends the work that is due, starts what follows it, and sends the messages that no longer wait.
    pub(super) fn advance_work(&mut self, id: ReplicaId) {
        if self.raft_client(id).is_some() && !self.is_paused(id) {
            while self.finish_due_work(id) || self.start_sync(id) || self.start_remaining(id) {}
            self.release_withheld(id);
        }
        self.update_sync_limit(id);
    }

    fn finish_due_work(&mut self, id: ReplicaId) -> bool {
        let now_us = self.now_us();
        let load = &mut self.workloads[id.index()];
        let work = if let Some((work, image)) = load.sync.take_if(|(work, _)| work.end_us <= now_us) {
            load.synced = image;
            self.assume_synced(id);
            work
        } else if let Some(work) = load.running.take_if(|work| work.end_us <= now_us) {
            work
        } else {
            return false;
        };
        self.workloads[id.index()].freed_us = now_us;
        self.note(id, ExtendedNote::WorkFinished { work: work.kind, duration_us: now_us - work.start_us });
        true
    }

    /// Starts work now and computes its end. Returns `None` if it takes no time.
    fn start_work(&mut self, id: ReplicaId, work: Work) -> Option<Work> {
        let (now_us, load) = (self.now_us(), &self.workloads[id.index()]);
        let work = Work { start_us: now_us, ..work };
        let end_us = Some(load.end_us(&work, self.sync_interval_us(id) > 0, now_us)).filter(|&it| it > now_us)?;
        let is_blocking = work.kind != WorkKind::Sync || !load.is_background();
        let (entries, duration_us) = (work.entries, end_us - now_us);
        self.note(id, ExtendedNote::WorkStarted { work: work.kind, entries, duration_us, is_blocking });
        Some(Work { end_us, ..work })
    }

    fn start_sync(&mut self, id: ReplicaId) -> bool {
        let load = &self.workloads[id.index()];
        if load.is_synced() || load.sync.is_some() {
            return false;
        }
        let image = Image::new(self.written(id), load.write);
        let entries = image.end.saturating_sub(load.synced.end.max(image.disk.log().start().end_offset));
        match self.start_work(id, unstarted(WorkKind::Sync, load.writer, entries)) {
            Some(work) => self.workloads[id.index()].sync = Some((work, image)),
            None => self.workloads[id.index()].synced = image,
        }
        true
    }

    fn start_remaining(&mut self, id: ReplicaId) -> bool {
        let load = &mut self.workloads[id.index()];
        let Some(work) = load.busy().is_none().then(|| load.remaining.pop_front()).flatten() else { return false };
        self.workloads[id.index()].running = self.start_work(id, work);
        true
    }

    /// Tells the replica how much of its log is synced. There is no limit while its syncs take no time.
    fn update_sync_limit(&mut self, id: ReplicaId) {
        let load = &self.workloads[id.index()];
        let is_slow = load.durations.sync_us > 0 || load.stalled_until_us > self.now_us();
        let is_limited = !load.is_synced() || is_slow && self.sync_interval_us(id) == 0;
        let (end, is_background) = (if is_limited { load.synced.end } else { u64::MAX }, load.is_background());
        self.with_raft_client(id, |client, env| {
            if client.replica_mut().0.set_sync_limit(end, is_background) {
                client.queue_poll(env);
            }
        });
    }
}

const fn unstarted(kind: WorkKind, (task, task_kind): (u64, TaskKind), entries: u64) -> Work {
    Work { kind, task, task_kind, entries, start_us: 0, end_us: 0 }
}
