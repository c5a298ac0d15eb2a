//! Starts and stops nodes, and gives access to their drivers.

use super::stopped::StoppedExecutor;
use super::{Client, Driver, Member, Sim};
use crate::executor::{MockEventExecutor, MockTime, NEVER};
use crate::raft::{
    Environment, Failure, RaftClient, RaftClientDriver, Replica, ReplicaId, ShutdownOutcome, TimerTable,
};
use crate::sim::clients::client_number;
use crate::sim::trace::TraceEventKind;

impl Sim {
    pub(super) fn start_member(&mut self, id: ReplicaId) {
        self.admit(id);
        let (replicas, settings) = (self.capacity(), self.settings.client);
        match std::mem::replace(&mut self.members[id.index()], Member::Moving) {
            Member::Down { disk, timers, tasks, .. } => {
                let mut env = Environment {
                    settings: &self.settings.protocol,
                    random: &mut self.random[id.index()],
                    effects: &mut self.scratch.effects,
                };
                let mut executor = MockEventExecutor::for_simulation(tasks);
                executor.see(&self.time);
                let clock = self.clocks[id.index()];
                let mut client = RaftClient::new(id, replicas, disk, executor, settings, clock, &mut env);
                client.replica_mut().0.timers_mut().count_on(&timers);
                let mut driver = RaftClientDriver::new(client);
                driver.start(&mut env);
                self.statuses[id.index()] = driver.client().replica().status();
                self.members[id.index()] = Member::Up(driver);
                self.assume_synced(id);
                self.update_due(id);
                self.execute_effects(id);
            }
            other => self.members[id.index()] = other,
        }
    }

    pub(super) fn stop_member(&mut self, id: ReplicaId, keep_unflushed: bool, failure: Option<Failure>) {
        match std::mem::replace(&mut self.members[id.index()], Member::Moving) {
            Member::Up(driver) => {
                let mut status = driver.client().replica().status();
                let ended = driver.client().ended();
                let (timers, tasks) = if self.scratch.encoder.is_preview {
                    (TimerTable::new(self.replicas()), 0)
                } else {
                    (driver.client().replica().timers().stopped(), driver.client().executor().counters().0)
                };
                let executor = Some(StoppedExecutor::of(&driver).into());
                let disk = driver.stop(keep_unflushed);
                // Under a variant that persists less, the loss is deliberate, so only its consequences are violations.
                if self.settings.protocol.variants().next().is_some() {
                    status = disk.status_after_crash(status);
                    self.checker.lower_epoch(id, status.epoch);
                }
                self.members[id.index()] = Member::Down { disk, failure, ended, status, timers, tasks, executor };
                self.checker.stopped(id);
                self.pending_requests.forget(id);
                if let Some(load) = self.workloads.get_mut(id.index()) {
                    load.abandon();
                }
            }
            other => self.members[id.index()] = other,
        }
        if self.is_paused(id) {
            // A stopped node is no longer paused, so its queued messages are delivered and discarded.
            self.network.set_paused(id, false);
        }
        self.update_due(id);
    }

    /// Completes a graceful shutdown, which preserves all writes, flushed or not.
    pub(super) fn end_member(&mut self, id: ReplicaId, ended: ShutdownOutcome) {
        self.trace(id, TraceEventKind::Ended(ended));
        self.stop_member(id, true, None);
    }

    /// Updates a running `RaftClient`'s time, runs a closure on it, and refreshes its due time.
    pub(super) fn with_raft_client<T>(
        &mut self,
        id: ReplicaId,
        f: impl FnOnce(&mut Client, &mut Environment<'_>) -> T,
    ) -> Option<T> {
        let mut result = None;
        if let Member::Up(driver) = &mut self.members[id.index()] {
            let mut env = Environment {
                settings: &self.settings.protocol,
                random: &mut self.random[id.index()],
                effects: &mut self.scratch.effects,
            };
            let client = driver.client_mut();
            client.executor_mut().see(&self.time);
            result = Some(f(client, &mut env));
        }
        self.update_due(id);
        result
    }

    /// Refreshes the cached time of a node's next event. It must be called after every change to an executor.
    pub(super) fn update_due(&mut self, id: ReplicaId) {
        if client_number(id).is_some() {
            return;
        }
        let is_paused = self.is_paused(id);
        self.dues_us[id.index()] = match &self.members[id.index()] {
            Member::Up(_) if !is_paused && self.is_timed() => {
                self.next_work_event(id).map_or(NEVER, |(at_us, _)| at_us).min(self.next_task_us(id))
            }
            Member::Up(driver) if !is_paused => driver.client().next_due_us(),
            Member::Up(_) | Member::Down { .. } | Member::Moving => NEVER,
        };
    }

    /// Runs a closure on a node's driver; `None` if the node is down.
    #[inline(always)]
    pub(super) fn with_driver<T>(
        &mut self,
        id: ReplicaId,
        f: impl FnOnce(&mut Driver, &MockTime, &mut Environment<'_>, &mut Option<Failure>) -> T,
    ) -> Option<T> {
        let Some(Member::Up(driver)) = self.members.get_mut(id.index()) else { return None };
        let mut env = Environment {
            settings: &self.settings.protocol,
            random: &mut self.random[id.index()],
            effects: &mut self.scratch.effects,
        };
        Some(f(driver, &self.time, &mut env, &mut self.scratch.failure))
    }
}
