//! The task executor for simulations and tests. It runs in virtual time, and only when its caller polls it.
//!
//! A *poll* reads the clock and runs at most one task. It never advances the clock. [`advance`] drives several
//! executors as a simulation: it advances the clock to their earliest task and polls once.
//!
//! # Invariants
//!
//! - The executor's time changes only when a caller passes it the clock.
//! - A submitted task is due at the executor's current time, so it runs after any delayed task that was due earlier.

use super::{
    DequeuedTask, EventExecutor, MockTime, NEVER, Outcome, OutcomeOf, Phase, Rejected, TaskId, TaskQueue, Work,
};

/// The number of task outcomes that an executor stores by default.
const OUTCOMES_KEPT: usize = 1_024;

/// An executor that runs a task only when its caller polls it. A task is a plain value of type `T`, and the caller
/// passes the code that runs it to [`poll`](Self::poll).
#[derive(Clone, Debug)]
pub struct MockEventExecutor<T: Work> {
    tasks: TaskQueue<T>,
    /// The latest time that a caller has passed in, in microseconds.
    now_us: u64,
}

impl<T: Work> Default for MockEventExecutor<T> {
    #[inline]
    fn default() -> Self {
        Self::with_capacity_limit(usize::MAX)
    }
}

impl<T: Work> MockEventExecutor<T> {
    /// Creates an executor that holds at most `capacity` pending tasks. As in the mock executor that was proposed for
    /// Kafka (KAFKA-19830), a cancelled task stays in the queue. The poll that dequeues it runs nothing.
    #[must_use]
    #[inline]
    pub fn with_capacity_limit(capacity: usize) -> Self {
        Self { tasks: TaskQueue::new(capacity, OUTCOMES_KEPT, true), now_us: 0 }
    }

    /// Creates an executor for simulations, whose first task gets the sequence number `first`. A node that restarts
    /// uses this to continue the numbering of its previous executor.
    ///
    /// A cancelled task is removed immediately, because otherwise the poll that skips it would appear to the user as an
    /// event in which nothing happens. Outcomes are not stored, because the simulation never reads them and clones the
    /// cluster often.
    #[must_use]
    #[inline]
    pub fn for_simulation(first: u64) -> Self {
        Self { tasks: TaskQueue::new(usize::MAX, 0, false).numbered_from(first), now_us: 0 }
    }

    /// Advances the executor's time to `time`. Delays of new tasks are measured from the executor's time.
    #[inline]
    pub fn see(&mut self, time: &MockTime) {
        self.now_us = self.now_us.max(time.now_us());
    }

    /// The due time of the earliest task in microseconds, or [`NEVER`] if the queue is empty.
    #[must_use]
    #[inline]
    pub fn next_due_us(&self) -> u64 {
        self.tasks.next_due_us()
    }

    /// The earliest task as (due time in microseconds, number, task).
    #[must_use]
    #[inline]
    pub fn first(&self) -> Option<(u64, u64, &T)> {
        self.tasks.first()
    }

    /// Dequeues the earliest task if it is due. The caller runs it and then calls [`complete`](Self::complete).
    ///
    /// Use this instead of [`poll`](Self::poll) if running the task needs mutable access to the executor's owner, which
    /// `poll`'s closure cannot borrow.
    #[inline]
    pub fn take_due(&mut self, time: &MockTime) -> Option<DequeuedTask<T>> {
        self.see(time);
        self.tasks.take_due(self.now_us)
    }

    /// Reserves sequence numbers for tasks that the caller runs without queueing them; see [`TaskQueue::reserve`].
    #[inline]
    pub fn reserve(&mut self, tasks: u64) -> Option<u64> {
        self.tasks.reserve(tasks)
    }

    /// Queues a task under a reserved number, ahead of the other due tasks; see [`TaskQueue::put_first`].
    pub fn put_first(&mut self, number: u64, task: T) {
        self.tasks.put_first(number, task, self.now_us);
    }

    /// Removes the first task if it is due and satisfies `predicate`; see [`TaskQueue::take_due_if`].
    #[inline]
    pub fn take_due_if(&mut self, time: &MockTime, predicate: impl FnOnce(&T) -> bool) -> Option<(u64, u64)> {
        self.see(time);
        self.tasks.take_due_if(self.now_us, predicate)
    }

    /// Like [`take_due`](Self::take_due), but dequeues the given task, whether or not it is first or due.
    #[inline]
    pub fn take(&mut self, id: TaskId, time: &MockTime) -> Option<DequeuedTask<T>> {
        self.see(time);
        self.tasks.take(id)
    }

    /// Records the outcome of a dequeued task.
    #[inline]
    pub fn complete(&mut self, number: u64, outcome: OutcomeOf<T>) {
        self.tasks.complete(number, outcome);
    }

    /// Passes at most one due task to `run`, and never advances the clock. Returns whether a task was dequeued, even a
    /// cancelled one.
    #[inline]
    pub fn poll(&mut self, time: &MockTime, run: impl FnOnce(&mut Self, T) -> Result<T::Value, T::Error>) -> bool {
        let Some(dequeued) = self.take_due(time) else {
            return false;
        };
        if let Some(task) = dequeued.task {
            let outcome = run(self, task).map_or_else(Outcome::Error, Outcome::Value);
            self.complete(dequeued.number, outcome);
        }
        true
    }

    /// All pending tasks as (due time in microseconds, number, task), in no particular order.
    #[inline]
    pub fn waiting(&self) -> impl Iterator<Item = (u64, u64, &T)> {
        self.tasks.waiting()
    }

    /// The id of the pending task with this number.
    #[must_use]
    #[inline]
    pub fn find(&self, number: u64) -> Option<TaskId> {
        self.tasks.find(number)
    }

    /// The number that the next task will get, and the count of tasks run so far.
    #[must_use]
    #[inline]
    pub const fn counters(&self) -> (u64, u64) {
        self.tasks.counters()
    }
}

impl<T: Work> EventExecutor<T> for MockEventExecutor<T> {
    #[inline]
    fn now_us(&self) -> u64 {
        self.now_us
    }

    #[inline]
    fn submit(&mut self, task: T) -> Result<TaskId, Rejected> {
        self.tasks.add(task, self.now_us, self.now_us)
    }

    #[inline]
    fn schedule(&mut self, task: T, delay_us: u64) -> Result<TaskId, Rejected> {
        self.tasks.add(task, self.now_us, self.now_us.saturating_add(delay_us))
    }

    #[inline]
    fn cancel(&mut self, id: TaskId) -> bool {
        self.tasks.cancel(id)
    }

    #[inline]
    fn reschedule(&mut self, id: TaskId, task: T, delay_us: u64) -> Result<TaskId, Rejected> {
        self.tasks.replace(id, task, self.now_us, self.now_us.saturating_add(delay_us))
    }

    #[inline]
    fn outcome(&self, id: TaskId) -> OutcomeOf<T> {
        self.tasks.outcome(id)
    }

    #[inline]
    fn shutdown(&mut self) {
        self.tasks.shutdown(self.now_us);
    }

    #[inline]
    fn phase(&self) -> Phase {
        self.tasks.phase()
    }

    #[inline]
    fn pending(&self) -> usize {
        self.tasks.pending()
    }
}

/// Given the next due time of each executor, returns the index and due time of the earliest. The lowest index wins a
/// tie.
pub fn earliest(due_us: impl Iterator<Item = u64>) -> Option<(usize, u64)> {
    // `min_by_key` returns the first of equal minima.
    due_us.enumerate().filter(|&(_, due_us)| due_us != NEVER).min_by_key(|&(_, due_us)| due_us)
}

/// Advances `time` to the earliest task among `executors`, and polls that task's executor once.
///
/// Returns the index of that executor. If all queues are empty, returns `None` and leaves the clock unchanged.
pub fn advance<T: Work>(
    time: &mut MockTime,
    executors: &mut [MockEventExecutor<T>],
    run: impl FnOnce(usize, &mut MockEventExecutor<T>, T) -> Result<T::Value, T::Error>,
) -> Option<usize> {
    let (index, due_us) = earliest(executors.iter().map(MockEventExecutor::next_due_us))?;
    if due_us > time.now_us() {
        time.set_us(due_us);
    }
    executors[index].poll(time, |executor, task| run(index, executor, task));
    Some(index)
}
