//! Starts a client, watches over it and shuts it down.
//!
//! A [`RaftClientDriver`] asks for the first poll; from then on the client keeps itself going. It looks at the end of
//! each task: a fault is reported once and stops the client; a client that says it has finished gets its executor shut
//! down.
//!
//! Holds always: a shutdown never cuts a client short: the executor stays open until a leader has resigned and told
//! the others, or the time for that is over. Kafka's proposal shut the executor down right after asking the client, so
//! that at most one more poll could happen; see `docs/reference/executors.md`.

use super::any::AnyDisk;
use super::client::{Environment, RaftClient};
use super::digest::Encoder;
use super::either::AnyMessage;
use super::ids::ReplicaId;
use super::request::{Fault, ShutdownOutcome, UserRequest};
use super::task::{Task, TaskError, TaskKind};
use crate::executor::{DequeuedTask, EventExecutor, MICROS_PER_MILLI, MockEventExecutor, MockTime, Rejected, TaskId};

/// More tasks than this at one instant on one client is a loop, reported as a fault.
pub const TASKS_AT_ONCE_MAX: u32 = 10_000;

/// How long a graceful shutdown may take if nobody says otherwise, in microseconds (Kafka's driver: 5,000 ms).
pub const SHUTDOWN_TIMEOUT_US: u64 = 5_000 * MICROS_PER_MILLI;

/// What a driver reports when its client cannot go on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Failure {
    pub replica: ReplicaId,
    pub fault: Fault,
    /// Which task it happened in.
    pub task: TaskKind,
}

/// Who is told of a fault after which a client cannot go on.
pub trait FaultHandler {
    /// Told once for each client.
    fn handle_fault(&mut self, failure: Failure);
}

impl FaultHandler for Option<Failure> {
    fn handle_fault(&mut self, failure: Failure) {
        self.get_or_insert(failure);
    }
}

/// How far a driver's client is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DriverState {
    /// It does its work, possibly that of shutting down.
    Running,
    /// It cannot go on.
    Failed(Fault),
    /// It has shut down.
    Ended(ShutdownOutcome),
}

/// A task that was run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CompletedTask {
    /// Its number on the executor.
    pub number: u64,
    pub kind: TaskKind,
    /// How long it was queued, in microseconds.
    pub queued_for_us: u64,
    /// How it ended.
    pub result: Result<Option<u64>, TaskError>,
}

/// A client with somebody who watches over it.
#[derive(Clone, Debug)]
pub struct RaftClientDriver<X> {
    client: RaftClient<X>,
    state: DriverState,
    /// The instant of the last task and how many ran at it.
    at_once: (u64, u32),
    /// For looking; decides nothing.
    last_ran: Option<CompletedTask>,
}

impl<X: EventExecutor<Task>> RaftClientDriver<X> {
    /// A driver whose client has not polled yet.
    #[must_use]
    pub const fn new(client: RaftClient<X>) -> Self {
        Self { client, state: DriverState::Running, at_once: (0, 0), last_ran: None }
    }

    /// Asks for the first poll; nothing else.
    pub fn start(&mut self, env: &mut Environment<'_>) {
        self.client.queue_poll(env);
    }

    #[must_use]
    pub const fn client(&self) -> &RaftClient<X> {
        &self.client
    }

    /// The client, to hand it messages.
    pub const fn client_mut(&mut self) -> &mut RaftClient<X> {
        &mut self.client
    }

    /// Ends it at once; gives what is on disk.
    #[must_use]
    pub fn stop(self, keep_unflushed: bool) -> AnyDisk {
        self.client.stop(keep_unflushed)
    }

    /// How far it is.
    #[must_use]
    pub const fn state(&self) -> DriverState {
        self.state
    }

    /// Whether the client still does its work.
    #[must_use]
    pub const fn is_running(&self) -> bool {
        matches!(self.state, DriverState::Running)
    }

    /// Asks the client to shut down within `timeout_us`. It goes on until it says it has finished or that time is over;
    /// only then its executor is shut down.
    ///
    /// # Errors
    /// [`Rejected`] if the executor takes no more tasks.
    pub fn shutdown(&mut self, timeout_us: u64) -> Result<TaskId, Rejected> {
        self.client.submit(UserRequest::Shutdown { timeout_us })
    }

    /// Runs one task of the client's executor; of an append it gives the last record's offset.
    ///
    /// # Errors
    /// [`TaskError`]; a fault has been reported to `faults`.
    pub fn run(
        &mut self,
        task: Task,
        env: &mut Environment<'_>,
        faults: &mut dyn FaultHandler,
    ) -> Result<Option<u64>, TaskError> {
        if !self.is_running() {
            return Err(TaskError::Stopped);
        }
        let kind = task.kind();
        let result = self.client.run(task, env);
        self.after(kind, result, env, faults)
    }

    /// Sees to faults, and to the end of the client.
    #[inline(always)]
    fn after(
        &mut self,
        kind: TaskKind,
        result: Result<Option<u64>, TaskError>,
        env: &mut Environment<'_>,
        faults: &mut dyn FaultHandler,
    ) -> Result<Option<u64>, TaskError> {
        let now_us = self.client.executor().now_us();
        self.at_once = if self.at_once.0 == now_us { (now_us, self.at_once.1 + 1) } else { (now_us, 1) };
        if self.at_once.1 > TASKS_AT_ONCE_MAX || env.effects.fault.is_some() || self.client.ended().is_some() {
            self.halt(kind, env, faults)?;
        }
        result
    }

    /// Stops the client after a task that failed or completed its shutdown.
    #[cold]
    fn halt(
        &mut self,
        kind: TaskKind,
        env: &mut Environment<'_>,
        faults: &mut dyn FaultHandler,
    ) -> Result<(), TaskError> {
        if self.at_once.1 > TASKS_AT_ONCE_MAX {
            env.effects.fault.get_or_insert(Fault::TaskLoop);
        }
        if let Some(fault) = env.effects.fault.take() {
            self.state = DriverState::Failed(fault);
            self.client.give_up();
            faults.handle_fault(Failure { replica: self.client.id(), fault, task: kind });
            return Err(TaskError::Fault(fault));
        }
        if let Some(ended) = self.client.ended() {
            self.state = DriverState::Ended(ended);
            self.client.executor_mut().shutdown();
        }
        Ok(())
    }
}

/// In a simulation.
impl RaftClientDriver<MockEventExecutor<Task>> {
    /// Runs at most one due task; says which.
    pub fn poll(
        &mut self,
        time: &MockTime,
        env: &mut Environment<'_>,
        faults: &mut dyn FaultHandler,
    ) -> Option<CompletedTask> {
        let turn = self.client.take_due(time)?;
        self.run_turn(turn, env, faults)
    }

    /// See [`RaftClient::reserve_for_message`].
    #[inline]
    pub fn reserve_for_message(&mut self, time: &MockTime) -> Option<(bool, u64)> {
        if self.is_running() { self.client.reserve_for_message(time) } else { None }
    }

    /// Polls the state now, as the task with that number. The flag says whether there was nothing to do.
    #[inline(always)]
    pub fn poll_state_now(
        &mut self,
        number: u64,
        env: &mut Environment<'_>,
        faults: &mut dyn FaultHandler,
    ) -> (CompletedTask, bool) {
        let is_quiet = self.client.poll_state_now(env);
        let ran = self.after_unqueued(number, TaskKind::PollState, 0, Ok(None), env, faults);
        (ran, is_quiet && ran.result.is_ok())
    }

    /// Handles a message now, as the task with that number; also gives the number of the poll of the state that follows.
    #[inline]
    pub fn handle_now(
        &mut self,
        number: u64,
        from: ReplicaId,
        message: AnyMessage,
        env: &mut Environment<'_>,
        faults: &mut dyn FaultHandler,
    ) -> (CompletedTask, u64) {
        let next = self.client.handle_now(from, message, env);
        (self.after_unqueued(number, TaskKind::Message(from), 0, Ok(None), env, faults), next)
    }

    /// Puts a message for which that number was reserved into the queue after all, before everything else.
    pub fn queue_first(&mut self, number: u64, from: ReplicaId, message: AnyMessage) {
        self.client.executor_mut().put_first(number, Task::Message(from, message));
    }

    /// Polls the state if that is the first due task. The flag says whether there was nothing to do.
    #[inline]
    pub fn poll_state_if_due(
        &mut self,
        time: &MockTime,
        env: &mut Environment<'_>,
        faults: &mut dyn FaultHandler,
    ) -> Option<(CompletedTask, bool)> {
        if !self.is_running() {
            return None;
        }
        let (number, queued_for_us, is_quiet) = self.client.poll_state_if_due(time, env)?;
        let ran = self.after_unqueued(number, TaskKind::PollState, queued_for_us, Ok(None), env, faults);
        Some((ran, is_quiet && ran.result.is_ok()))
    }

    /// What follows a task that did not go through the queue.
    #[inline(always)]
    fn after_unqueued(
        &mut self,
        number: u64,
        kind: TaskKind,
        queued_for_us: u64,
        result: Result<Option<u64>, TaskError>,
        env: &mut Environment<'_>,
        faults: &mut dyn FaultHandler,
    ) -> CompletedTask {
        let ran = CompletedTask { number, kind, queued_for_us, result: self.after(kind, result, env, faults) };
        self.last_ran = Some(ran);
        ran
    }

    /// Runs the waiting task with that number, whether or not it is its turn.
    pub fn run_now(
        &mut self,
        number: u64,
        time: &MockTime,
        env: &mut Environment<'_>,
        faults: &mut dyn FaultHandler,
    ) -> Option<CompletedTask> {
        let turn = self.client.take(number, time)?;
        self.run_turn(turn, env, faults)
    }

    fn run_turn(
        &mut self,
        turn: DequeuedTask<Task>,
        env: &mut Environment<'_>,
        faults: &mut dyn FaultHandler,
    ) -> Option<CompletedTask> {
        let DequeuedTask { number, task, queued_us, .. } = turn;
        let task = task?;
        let kind = task.kind();
        let queued_for_us = self.client.executor().now_us().saturating_sub(queued_us);
        let result = self.run(task, env, faults);
        self.client.complete(number, result);
        self.last_ran = Some(CompletedTask { number, kind, queued_for_us, result });
        self.last_ran
    }

    /// Writes everything that decides its future, for a state digest.
    pub fn encode(&self, out: &mut Encoder) {
        out.u64(self.at_once.0);
        out.u32(self.at_once.1);
        self.client.encode(out);
    }

    /// The task that ran last.
    #[must_use]
    pub const fn last_ran(&self) -> Option<CompletedTask> {
        self.last_ran
    }
}
