//! Starts a Raft client, reports its fatal errors and shuts it down, like Kafka's `KafkaRaftClientDriver`.
//!
//! As in Kafka, a [`RaftClient`] is the part of a node that runs the protocol. Its work consists of tasks on an
//! [`EventExecutor`]. A *state poll* is the task that lets the node do whatever is due, such as starting an election.
//!
//! A [`RaftClientDriver`] queues only the first state poll, and has no polling loop. After that, each task schedules
//! the work that follows from it; see [`RaftClient::run`].
//!
//! The driver checks the client after each task. A fatal error (a [`Fault`]) is reported once and stops the client.
//! When the client has completed a graceful shutdown, the driver shuts down its executor.
//!
//! # Invariants
//!
//! During a graceful shutdown, the executor stays open until the client has finished or the shutdown times out. A KRaft
//! leader needs that time to resign and notify the other nodes. The driver otherwise follows a Kafka proposal
//! (KAFKA-19830), but that proposal shuts the executor down immediately, which allows at most one more poll. See
//! `docs/reference/executors.md`.

use super::any::AnyDisk;
use super::client::{Environment, RaftClient};
use super::digest::Encoder;
use super::either::AnyMessage;
use super::ids::ReplicaId;
use super::request::{Fault, ShutdownOutcome, UserRequest};
use super::task::{Task, TaskError, TaskKind};
use crate::executor::{DequeuedTask, EventExecutor, MICROS_PER_MILLI, MockEventExecutor, MockTime, Rejected, TaskId};

/// The most tasks that one client may run at one instant without a new input. Any more are reported as
/// [`Fault::TaskLoop`].
pub const TASKS_AT_ONCE_MAX: u32 = 10_000;

/// The default timeout of a graceful shutdown, in microseconds. Kafka's driver also uses 5,000 ms.
pub const SHUTDOWN_TIMEOUT_US: u64 = 5_000 * MICROS_PER_MILLI;

/// The report of a client's fatal error.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Failure {
    pub replica: ReplicaId,
    pub fault: Fault,
    /// The task during which the error occurred.
    pub task: TaskKind,
}

/// Receives the fatal errors of clients.
pub trait FaultHandler {
    /// Called at most once per client.
    fn handle_fault(&mut self, failure: Failure);
}

/// Stores the first failure, and ignores later ones.
impl FaultHandler for Option<Failure> {
    fn handle_fault(&mut self, failure: Failure) {
        self.get_or_insert(failure);
    }
}

/// The lifecycle state of a driver's client.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DriverState {
    /// The client is running. A graceful shutdown may be in progress.
    Running,
    /// The client stopped with a fatal error.
    Failed(Fault),
    /// The client's graceful shutdown has completed or timed out.
    Ended(ShutdownOutcome),
}

/// A task that was run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CompletedTask {
    /// The task's number on the executor.
    pub number: u64,
    pub kind: TaskKind,
    /// How long it was queued, in microseconds.
    pub queued_for_us: u64,
    /// The task's result. For an append, the value is the offset of the last record.
    pub result: Result<Option<u64>, TaskError>,
}

/// Runs a Raft client on its executor, reports its fatal errors and shuts it down.
#[derive(Clone, Debug)]
pub struct RaftClientDriver<X> {
    client: RaftClient<X>,
    state: DriverState,
    /// The time of the last task, in microseconds.
    last_task_us: u64,
    /// The number of tasks that ran at `last_task_us`.
    tasks_at_instant: u32,
    /// How many of those ran since the last message or command. A count above [`TASKS_AT_ONCE_MAX`] indicates an infinite
    /// loop.
    tasks_since_input: u32,
    /// The most recent task, which is kept only for display.
    last_completed: Option<CompletedTask>,
}

impl<X: EventExecutor<Task>> RaftClientDriver<X> {
    /// Creates a driver. The client does not poll until [`start`](Self::start) is called.
    #[must_use]
    pub const fn new(client: RaftClient<X>) -> Self {
        Self {
            client,
            state: DriverState::Running,
            last_task_us: 0,
            tasks_at_instant: 0,
            tasks_since_input: 0,
            last_completed: None,
        }
    }

    /// Queues the first state poll, without running it. The client schedules all later ones itself.
    pub fn start(&mut self, env: &mut Environment<'_>) {
        self.client.queue_poll(env);
    }

    #[must_use]
    pub const fn client(&self) -> &RaftClient<X> {
        &self.client
    }

    /// The client, for delivering messages to it.
    pub const fn client_mut(&mut self) -> &mut RaftClient<X> {
        &mut self.client
    }

    /// Stops the client immediately and returns its disk. Unflushed entries are lost unless `keep_unflushed` is set.
    #[must_use]
    pub fn stop(self, keep_unflushed: bool) -> AnyDisk {
        self.client.stop(keep_unflushed)
    }

    #[must_use]
    pub const fn state(&self) -> DriverState {
        self.state
    }

    /// Whether the client has neither failed nor finished a shutdown.
    #[must_use]
    pub const fn is_running(&self) -> bool {
        matches!(self.state, DriverState::Running)
    }

    /// Asks the client to shut down within `timeout_us`. The executor is shut down only after the client has finished
    /// or timed out.
    ///
    /// # Errors
    /// [`Rejected`] if the executor is full or was already shut down.
    pub fn shutdown(&mut self, timeout_us: u64) -> Result<TaskId, Rejected> {
        self.client.submit(UserRequest::Shutdown { timeout_us })
    }

    /// Runs a task from the client's executor. For an append, returns the offset of the last record.
    ///
    /// # Errors
    /// [`TaskError`]. A fatal error is also reported to `faults`.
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
        self.after_task(kind, result, env, faults)
    }

    /// Tells the driver that the following tasks are caused by a user's command, and so are no part of a loop.
    pub(crate) const fn note_command(&mut self) {
        self.tasks_since_input = 0;
    }

    /// Counts the task towards [`TASKS_AT_ONCE_MAX`]. Stops the client if it has exceeded that limit, reported a fatal
    /// error or finished a shutdown. Returns the fatal error if there is one, and otherwise `result`.
    #[inline(always)]
    fn after_task(
        &mut self,
        kind: TaskKind,
        result: Result<Option<u64>, TaskError>,
        env: &mut Environment<'_>,
        faults: &mut dyn FaultHandler,
    ) -> Result<Option<u64>, TaskError> {
        let now_us = self.client.executor().now_us();
        let is_same_instant = self.last_task_us == now_us;
        let is_message = matches!(kind, TaskKind::Message(_) | TaskKind::Arrival(_));
        self.tasks_at_instant = if is_same_instant { self.tasks_at_instant + 1 } else { 1 };
        self.tasks_since_input = if is_same_instant && !is_message { self.tasks_since_input + 1 } else { 1 };
        self.last_task_us = now_us;
        if self.tasks_since_input > TASKS_AT_ONCE_MAX || env.effects.fault.is_some() || self.client.ended().is_some() {
            self.stop_client(kind, env, faults)?;
        }
        result
    }

    /// Marks the client as stopped. After a fatal error, cancels the client's recurring work and reports the error.
    /// After a graceful shutdown, shuts down the executor.
    #[cold]
    fn stop_client(
        &mut self,
        kind: TaskKind,
        env: &mut Environment<'_>,
        faults: &mut dyn FaultHandler,
    ) -> Result<(), TaskError> {
        if self.tasks_since_input > TASKS_AT_ONCE_MAX {
            env.effects.fault.get_or_insert(Fault::TaskLoop);
        }
        if let Some(fault) = env.effects.fault.take() {
            self.state = DriverState::Failed(fault);
            self.client.give_up();
            faults.handle_fault(Failure { replica: self.client.id(), fault, task: kind });
            return Err(TaskError::Fault(fault));
        }
        if let Some(outcome) = self.client.ended() {
            self.state = DriverState::Ended(outcome);
            self.client.executor_mut().shutdown();
        }
        Ok(())
    }
}

/// Methods for simulations, which run on a mock executor. For speed, an idle node handles a message and the polls
/// around it without queueing them. Event names include task numbers, so each of those tasks reserves the number that
/// the queue would have assigned to it.
impl RaftClientDriver<MockEventExecutor<Task>> {
    /// Polls the executor: runs at most one due task, and returns the completed task. The task can be of any kind, not
    /// only a state poll.
    pub fn poll(
        &mut self,
        time: &MockTime,
        env: &mut Environment<'_>,
        faults: &mut dyn FaultHandler,
    ) -> Option<CompletedTask> {
        let dequeued = self.client.take_due(time)?;
        self.run_dequeued(dequeued, env, faults)
    }

    /// Reserves task numbers so that a message can bypass the queue; see [`RaftClient::reserve_for_message`]. Returns
    /// `None` if the client has stopped.
    #[inline]
    pub fn reserve_for_message(&mut self, time: &MockTime) -> Option<(bool, u64)> {
        if self.is_running() { self.client.reserve_for_message(time) } else { None }
    }

    /// Runs a state poll without queueing it, under the reserved task `number`. Returns the completed task, and whether
    /// the poll found nothing to do.
    #[inline(always)]
    pub fn poll_state_now(
        &mut self,
        number: u64,
        env: &mut Environment<'_>,
        faults: &mut dyn FaultHandler,
    ) -> (CompletedTask, bool) {
        let is_empty_poll = self.client.poll_state_now(env);
        let completed = self.finish_unqueued_task(number, TaskKind::PollState, 0, Ok(None), env, faults);
        (completed, is_empty_poll && completed.result.is_ok())
    }

    /// Handles a message without queueing it, under the reserved task `number`. Returns the completed task, and the
    /// number that is reserved for the state poll that must follow.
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
        (self.finish_unqueued_task(number, TaskKind::Message(from), 0, Ok(None), env, faults), next)
    }

    /// Adds a message to the front of the queue, under the task number that was reserved for it. The simulator uses
    /// this when the message cannot bypass the queue after all, because the state poll before it found work to do.
    pub fn queue_first(&mut self, number: u64, from: ReplicaId, message: AnyMessage) {
        self.client.executor_mut().put_first(number, Task::Message(from, message));
    }

    /// Runs the first task if it is a due state poll. Returns the completed task, and whether the poll found nothing to
    /// do.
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
        let (number, queued_for_us, is_empty_poll) = self.client.poll_state_if_due(time, env)?;
        let completed = self.finish_unqueued_task(number, TaskKind::PollState, queued_for_us, Ok(None), env, faults);
        Some((completed, is_empty_poll && completed.result.is_ok()))
    }

    /// Finishes a task whose result is not reported to the executor: checks for a fatal error or a completed shutdown,
    /// and records the task as the last one.
    #[inline(always)]
    fn finish_unqueued_task(
        &mut self,
        number: u64,
        kind: TaskKind,
        queued_for_us: u64,
        result: Result<Option<u64>, TaskError>,
        env: &mut Environment<'_>,
        faults: &mut dyn FaultHandler,
    ) -> CompletedTask {
        let completed =
            CompletedTask { number, kind, queued_for_us, result: self.after_task(kind, result, env, faults) };
        self.last_completed = Some(completed);
        completed
    }

    /// Runs the pending task with this number, whether or not it is first or due.
    pub fn run_now(
        &mut self,
        number: u64,
        time: &MockTime,
        env: &mut Environment<'_>,
        faults: &mut dyn FaultHandler,
    ) -> Option<CompletedTask> {
        let dequeued = self.client.take(number, time)?;
        self.run_dequeued(dequeued, env, faults)
    }

    fn run_dequeued(
        &mut self,
        dequeued: DequeuedTask<Task>,
        env: &mut Environment<'_>,
        faults: &mut dyn FaultHandler,
    ) -> Option<CompletedTask> {
        let DequeuedTask { number, task, queued_us, .. } = dequeued;
        // An executor that keeps cancelled tasks in its queue returns an empty placeholder for each of them.
        let task = task?;
        let kind = task.kind();
        let queued_for_us = self.client.executor().now_us().saturating_sub(queued_us);
        let result = self.run(task, env, faults);
        self.client.complete(number, result);
        self.last_completed = Some(CompletedTask { number, kind, queued_for_us, result });
        self.last_completed
    }

    /// Encodes all state that affects future behaviour, for a [state digest](Encoder).
    pub fn encode(&self, out: &mut Encoder) {
        out.u64(self.last_task_us);
        out.u32(self.tasks_at_instant);
        self.client.encode(out);
    }

    /// The most recently completed task, for display.
    #[must_use]
    pub const fn last_ran(&self) -> Option<CompletedTask> {
        self.last_completed
    }
}
