//! Event executors, which queue a node's tasks, such as handling a message or a timer, and run them one at a time.
//!
//! An [`EventExecutor`] accepts *tasks* to run immediately ([`EventExecutor::submit`]) or after a delay
//! ([`EventExecutor::schedule`]). It runs them in order of due time, and in order of submission when due times are
//! equal. [`EventExecutor::outcome`] reports how a task ended. A task is data rather than a closure, so a mock executor
//! with cloneable tasks is itself `Clone`. The simulator depends on this, because it copies the whole cluster in order
//! to rewind.
//!
//! | Executor | Clock | Tasks are run by |
//! | --- | --- | --- |
//! | [`MockEventExecutor`] | [`MockTime`], advanced manually | The caller of `poll` |
//! | [`DefaultEventExecutor`], native | Monotonic | A dedicated thread, which sleeps until the next deadline |
//! | [`DefaultEventExecutor`], browser | Monotonic | The event loop, through a message channel and a timer |
//!
//! All three wrap the same state machine, [`TaskQueue`]. `docs/reference/executors.md` lists how they differ from each
//! other. Their design follows the executors that were proposed for Kafka in KAFKA-19830, and that page also lists the
//! deliberate differences from the proposal.
//!
//! This module does not depend on Raft, the network or the user interface.

mod default;
mod mock;
mod queue;
mod tasks;
mod time;

pub use default::DefaultEventExecutor;
pub use mock::{MockEventExecutor, advance, earliest};
pub use queue::{Handle, OrderedQueue};
pub use tasks::{DequeuedTask, TaskQueue};
pub use time::{MICROS_PER_MILLI, MockTime, NEVER};

/// A task type. A task is plain data that describes work, and has no method that runs it. The executor's user supplies
/// the code that runs a task, and that code returns a `Value` or an `Error`.
pub trait Work {
    /// The result of a task that succeeds.
    type Value: Clone + std::fmt::Debug;
    /// The error of a task that fails.
    type Error: Clone + std::fmt::Debug;
}

/// Identifies a task for the lifetime of its executor. An executor never reuses a `number`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TaskId {
    /// The task's sequence number. Numbers start at 0, unless the executor was given another first number.
    pub number: u64,
    pub(crate) handle: Handle,
}

/// The status or result of a task.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome<V, E> {
    /// The task has not ended: it is queued or running. [`EventExecutor::pending`] counts only the queued tasks.
    Pending,
    /// The task succeeded.
    Value(V),
    /// The task returned an error.
    Error(E),
    /// The task panicked with this message. Only the native [`DefaultEventExecutor`] catches panics.
    Panicked(String),
    /// The task was cancelled before it ran.
    Cancelled,
    /// The task was dropped because it was not yet due when the executor was shut down.
    NeverRan,
    /// The task has ended, but the executor no longer stores its outcome.
    Forgotten,
}

/// The outcome of a task of type `T`.
pub type OutcomeOf<T> = Outcome<<T as Work>::Value, <T as Work>::Error>;

/// The lifecycle phase of an executor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Phase {
    /// The executor accepts tasks.
    Open,
    /// The executor was shut down, and is running the tasks that were due at that time.
    Draining,
    /// The shutdown is complete. No more tasks will run.
    Finished,
}

/// The reason why an executor rejected a task.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Rejected {
    /// `shutdown` has already been called.
    #[error("event executor was shut down")]
    Shutdown,
    /// The number of pending tasks has reached this capacity.
    #[error("pending task capacity reached {0}")]
    Capacity(usize),
}

/// A single-threaded executor that runs its tasks one at a time.
///
/// # Invariants
///
/// - A task runs at most once, and never if it was cancelled while queued.
/// - A task is *pending* while it is queued. The running task does not count towards the capacity.
/// - After [`shutdown`](Self::shutdown), no task is accepted, and delayed tasks that were not yet due never run.
pub trait EventExecutor<T: Work> {
    /// The executor's current time, in microseconds.
    fn now_us(&self) -> u64;

    /// Queues `task` to run as soon as possible.
    ///
    /// # Errors
    /// [`Rejected`] after a shutdown or when the executor is full.
    fn submit(&mut self, task: T) -> Result<TaskId, Rejected>;

    /// Queues `task` to run once `delay_us` microseconds have passed.
    ///
    /// # Errors
    /// [`Rejected`] after a shutdown or when the executor is full.
    fn schedule(&mut self, task: T, delay_us: u64) -> Result<TaskId, Rejected>;

    /// Cancels a pending task, and returns whether it was pending. A running task is not interrupted.
    fn cancel(&mut self, id: TaskId) -> bool;

    /// [Cancels](Self::cancel) one task and [schedules](Self::schedule) another. This is how a timer is reset.
    ///
    /// # Errors
    /// [`Rejected`] as with `schedule`; the first task is cancelled in any case.
    fn reschedule(&mut self, id: TaskId, task: T, delay_us: u64) -> Result<TaskId, Rejected> {
        self.cancel(id);
        self.schedule(task, delay_us)
    }

    /// The status or result of a task.
    fn outcome(&self, id: TaskId) -> OutcomeOf<T>;

    /// Stops accepting tasks and drops the delayed tasks that are not yet due. The executor finishes once the remaining
    /// tasks have run. A second call has no effect.
    fn shutdown(&mut self);

    /// The lifecycle phase, which is [`Phase::Finished`] once a shutdown is complete.
    fn phase(&self) -> Phase;

    /// The number of tasks that were accepted and have not started, been cancelled or been dropped.
    fn pending(&self) -> usize;
}
