//! Starts and stops the nodes of the simulated cluster, and lets the other modules call into a running node.
//!
//! A node ([`Member`]) is either up or down. A node that is down keeps its disk. A node that is up has these layers:
//!
//! - The *replica* is the protocol state: term, vote, log and role.
//! - The [`RaftClient`] holds the replica and its *executor*, the queue of its tasks. The name is Kafka's; it is not a
//!   client of the cluster.
//! - The [`RaftClientDriver`] runs those tasks, and handles fatal errors and shutdown.

use super::stopped::StoppedExecutor;
use super::{Driver, Member, Sim, SimRaftClient};
use crate::executor::{MockEventExecutor, MockTime, NEVER};
use crate::raft::{
    Environment, Failure, RaftClient, RaftClientDriver, Replica, ReplicaId, ShutdownOutcome, TimerTable,
};
use crate::sim::clients::client_number;
use crate::sim::trace::TraceEventKind;

/// Why a node stops. Its disk always keeps the writes that the replica has [flushed](super::disks).
#[derive(Clone, Copy)]
pub(super) enum StopCause {
    Shutdown,
    Crash { keep_unflushed: bool },
    FatalError(Failure),
}

impl Sim {
    /// Starts a node from the contents of its disk. Does nothing if it is already running.
    pub(super) fn start_member(&mut self, id: ReplicaId) {
        self.activate_reserve_node(id);
        let (replicas, settings) = (self.capacity(), self.settings.client);
        match std::mem::replace(&mut self.members[id.index()], Member::Moving) {
            Member::Down { disk, timers, tasks, .. } => {
                let mut env = Environment {
                    settings: &self.settings.protocol,
                    random: &mut self.random[id.index()],
                    effects: &mut self.scratch.effects,
                };
                // The task and timer counters continue from before the restart. Saved runs identify an event by these
                // numbers (see `EventName`), so they must not repeat.
                let mut executor = MockEventExecutor::for_simulation(tasks);
                // Delays are measured from the executor's own clock, which must first be set to the present.
                executor.see(&self.time);
                let clock = self.clocks[id.index()];
                let mut client = RaftClient::new(id, replicas, disk, executor, settings, clock, &mut env);
                client.replica_mut().0.timers_mut().count_on(&timers);
                let mut driver = RaftClientDriver::new(client);
                driver.start(&mut env);
                self.statuses[id.index()] = driver.client().replica().status();
                self.members[id.index()] = Member::Up(driver);
                self.assume_synced(id);
                self.refresh_due_time(id);
                self.execute_effects(id);
            }
            other => self.members[id.index()] = other,
        }
    }

    /// Stops a running node, which loses its volatile state and its unanswered client requests.
    pub(super) fn stop_member(&mut self, id: ReplicaId, cause: StopCause) {
        let (keep_unflushed, failure) = match cause {
            StopCause::Shutdown => (true, None),
            StopCause::Crash { keep_unflushed } => (keep_unflushed, None),
            StopCause::FatalError(failure) => (false, Some(failure)),
        };
        match std::mem::replace(&mut self.members[id.index()], Member::Moving) {
            Member::Up(driver) => {
                let mut status = driver.client().replica().status();
                let outcome = driver.client().ended();
                // Timer and task numbers continue after a restart. The preview release, which preceded version 1.0,
                // started them from 0 again, and a replay of one of its runs must do the same.
                let (timers, tasks) = if self.scratch.protocol_encoder.is_preview {
                    (TimerTable::new(self.replicas()), 0)
                } else {
                    (driver.client().replica().timers().stopped(), driver.client().executor().counters().0)
                };
                let executor = Some(StoppedExecutor::from_driver(&driver).into());
                let disk = driver.stop(keep_unflushed);
                // A deliberately flawed variant of Raft can fail to persist state, such as the term. The status is
                // therefore taken from the disk. The safety checks must accept the lower term after the restart, and
                // report only the violations that result from it.
                if self.settings.protocol.variants().next().is_some() {
                    status = disk.status_after_crash(status);
                    self.checker.lower_epoch(id, status.epoch);
                }
                self.members[id.index()] = Member::Down { disk, failure, outcome, status, timers, tasks, executor };
                self.checker.on_stopped(id);
                self.pending_requests.remove_requests_of(id);
                if let Some(workload) = self.workloads.get_mut(id.index()) {
                    workload.abandon();
                }
            }
            other => self.members[id.index()] = other,
        }
        if self.is_paused(id) {
            // A stopped node is no longer paused, so the messages that were waiting for it now arrive, and are
            // discarded.
            self.network.set_paused(id, false);
        }
        self.refresh_due_time(id);
    }

    /// Completes a graceful shutdown, which preserves all writes, flushed or not.
    pub(super) fn complete_shutdown(&mut self, id: ReplicaId, outcome: ShutdownOutcome) {
        self.trace(id, TraceEventKind::Ended(outcome));
        self.stop_member(id, StopCause::Shutdown);
    }

    /// Calls `f` on a node's [`RaftClient`]; `None` if the node is down.
    ///
    /// The executor's clock is advanced to the present before `f` runs. The time of the node's next event is refreshed
    /// afterwards, because `f` may have queued or removed tasks.
    pub(super) fn with_raft_client<T>(
        &mut self,
        id: ReplicaId,
        f: impl FnOnce(&mut SimRaftClient, &mut Environment<'_>) -> T,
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
        self.refresh_due_time(id);
        result
    }

    /// Recomputes the cached time of a node's next event, from which the main loop chooses the next step. Call this
    /// after every change to the node's executor. Does nothing if `id` is a client of the cluster.
    pub(super) fn refresh_due_time(&mut self, id: ReplicaId) {
        if client_number(id).is_some() {
            return;
        }
        let is_paused = self.is_paused(id);
        self.due_times_us[id.index()] = match &self.members[id.index()] {
            Member::Up(_) if !is_paused && self.is_timed() => {
                self.next_work_event(id).map_or(NEVER, |(at_us, _)| at_us).min(self.next_task_us(id))
            }
            Member::Up(driver) if !is_paused => driver.client().next_due_us(),
            Member::Up(_) | Member::Down { .. } | Member::Moving => NEVER,
        };
    }

    /// Calls `f` on a node's driver; `None` if the node is down. The last argument of `f` receives any fatal error.
    ///
    /// Unlike [`with_raft_client`](Self::with_raft_client), this does not refresh the time of the node's next event.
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
