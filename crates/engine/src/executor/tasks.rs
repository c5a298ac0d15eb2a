//! The state machine that all executors share: the pending tasks, the running task and recent outcomes.
//!
//! It has no clock, so callers pass in the time. A task that is already due when it is added goes to a FIFO queue, the
//! *ready queue*. Other tasks go to a heap. Most tasks are due immediately, and so avoid the cost of the heap. Each
//! task gets a sequence *number*. It is *pending* until it is dequeued, cancelled or dropped by a shutdown. A cancelled
//! task can leave an empty entry behind, a *placeholder*.
//!
//! # Invariants
//!
//! - Tasks are dequeued in order of (due time, number), unless the caller asks for a specific task.
//! - At most one task is running.
//! - The number of pending tasks never exceeds the capacity.
//! - The outcomes of the most recently ended tasks are stored, up to the configured limit.

use super::queue::{Handle, OrderedQueue};
use super::{NEVER, Outcome, OutcomeOf, Phase, Rejected, TaskId, Work};
use std::collections::VecDeque;

/// An entry of the ready queue, which is sorted by both due time and number.
#[derive(Clone, Debug)]
struct Ready<T> {
    due_us: u64,
    number: u64,
    waiting: Waiting<T>,
}

/// A queued task or its placeholder.
#[derive(Clone, Debug)]
struct Waiting<T> {
    /// `None` if the task was cancelled and this entry remains as a placeholder.
    task: Option<T>,
    /// The time at which the task was added, in microseconds.
    queued_us: u64,
}

/// A task that was removed from the queue. The caller runs it and then calls [`TaskQueue::complete`].
#[derive(Clone, Debug)]
pub struct DequeuedTask<T> {
    pub number: u64,
    /// `None` for the placeholder of a cancelled task, which must not be completed.
    pub task: Option<T>,
    /// The due time, in microseconds.
    pub due_us: u64,
    /// The time at which the task was added, in microseconds.
    pub queued_us: u64,
}

/// An executor's pending tasks and recent outcomes.
#[derive(Clone, Debug)]
pub struct TaskQueue<T: Work> {
    /// The ready queue. Its first entry is never a placeholder, unless `keeps_cancelled` is set.
    ready: VecDeque<Ready<T>>,
    /// The heap of the tasks that are not in the ready queue, keyed by (due time, number).
    delayed: OrderedQueue<(u64, u64), Waiting<T>>,
    /// The number of queued tasks, without placeholders.
    pending: usize,
    /// The sequence number of the task that was dequeued and has not been completed.
    running: Option<u64>,
    /// The recent outcomes with their task numbers, oldest first.
    outcomes: VecDeque<(u64, OutcomeOf<T>)>,
    outcomes_max: usize,
    next_number: u64,
    tasks_run: u64,
    capacity: usize,
    phase: Phase,
    /// Whether placeholders are returned to the caller like tasks, instead of being dropped.
    keeps_cancelled: bool,
}

impl<T: Work> TaskQueue<T> {
    /// Creates a queue that holds at most `capacity` pending tasks and stores the last `outcomes_max` outcomes.
    ///
    /// With `keeps_cancelled`, a cancelled task leaves a placeholder, which is dequeued like any other task.
    #[must_use]
    #[inline]
    pub fn new(capacity: usize, outcomes_max: usize, keeps_cancelled: bool) -> Self {
        Self {
            ready: VecDeque::new(),
            delayed: OrderedQueue::default(),
            pending: 0,
            running: None,
            outcomes: VecDeque::new(),
            outcomes_max,
            next_number: 0,
            tasks_run: 0,
            capacity,
            phase: Phase::Open,
            keeps_cancelled,
        }
    }

    /// Sets the sequence number of the next task to `first`.
    #[must_use]
    pub const fn numbered_from(mut self, first: u64) -> Self {
        self.next_number = first;
        self
    }

    /// Adds a task that is due at `due_us`.
    ///
    /// # Errors
    /// [`Rejected`] after a shutdown or when the queue is full. A shutdown takes precedence.
    #[inline]
    pub fn add(&mut self, task: T, now_us: u64, due_us: u64) -> Result<TaskId, Rejected> {
        if self.phase != Phase::Open {
            return Err(Rejected::Shutdown);
        }
        if self.pending >= self.capacity {
            return Err(Rejected::Capacity(self.capacity));
        }
        self.pending += 1;
        Ok(self.enqueue(task, now_us, due_us))
    }

    fn enqueue(&mut self, task: T, now_us: u64, due_us: u64) -> TaskId {
        let number = self.next_number;
        self.next_number += 1;
        let waiting = Waiting { task: Some(task), queued_us: now_us };
        // The ready queue must stay sorted, so a due task also goes to the heap if the last ready task has a later due
        // time.
        let handle = if due_us <= now_us && self.ready.back().is_none_or(|last| last.due_us <= due_us) {
            self.ready.push_back(Ready { due_us, number, waiting });
            Handle::NOT_IN_HEAP
        } else {
            // The due time is capped below `NEVER`, because `next_due_us` returns `NEVER` for an empty queue.
            self.delayed.push((due_us.min(NEVER - 1), number), waiting)
        };
        TaskId { number, handle }
    }

    /// The task's index in the ready queue, if it is pending there.
    #[inline]
    fn ready_position(&self, id: TaskId) -> Option<usize> {
        if id.handle != Handle::NOT_IN_HEAP {
            return None;
        }
        let position = self.ready.binary_search_by_key(&id.number, |ready| ready.number).ok()?;
        self.ready[position].waiting.task.is_some().then_some(position)
    }

    #[inline]
    fn is_pending(&self, id: TaskId) -> bool {
        if id.handle == Handle::NOT_IN_HEAP {
            return self.ready_position(id).is_some();
        }
        self.delayed.get(id.handle).is_some_and(|((_, number), waiting)| number == id.number && waiting.task.is_some())
    }

    /// Drops placeholders from the front of the ready queue, unless `keeps_cancelled` is set.
    #[inline]
    fn drop_cancelled_front(&mut self) {
        while !self.keeps_cancelled && self.ready.front().is_some_and(|first| first.waiting.task.is_none()) {
            self.ready.pop_front();
        }
    }

    /// Cancels a pending task, and returns whether it was pending.
    #[inline]
    pub fn cancel(&mut self, id: TaskId) -> bool {
        if !self.is_pending(id) {
            return false;
        }
        if let Some(position) = self.ready_position(id) {
            self.ready[position].waiting.task = None;
            self.drop_cancelled_front();
        } else if self.keeps_cancelled {
            if let Some(waiting) = self.delayed.get_mut(id.handle) {
                waiting.task = None;
            }
        } else {
            self.delayed.remove(id.handle);
        }
        self.pending -= 1;
        self.record_outcome(id.number, Outcome::Cancelled);
        true
    }

    /// Cancels a pending task and adds another that is due at `due_us`, reusing the heap slot if possible.
    ///
    /// # Errors
    /// As with [`add`](Self::add); the first task is cancelled in any case.
    #[inline]
    pub fn replace(&mut self, id: TaskId, task: T, now_us: u64, due_us: u64) -> Result<TaskId, Rejected> {
        let can_reuse_slot = !self.keeps_cancelled && self.phase == Phase::Open && due_us > now_us;
        if !can_reuse_slot || id.handle == Handle::NOT_IN_HEAP || !self.is_pending(id) {
            self.cancel(id);
            return self.add(task, now_us, due_us);
        }
        self.record_outcome(id.number, Outcome::Cancelled);
        let number = self.next_number;
        self.next_number += 1;
        let waiting = Waiting { task: Some(task), queued_us: now_us };
        let handle = self.delayed.replace(id.handle, (due_us.min(NEVER - 1), number), waiting);
        Ok(TaskId { number, handle })
    }

    /// Dequeues a pending task, whether or not it is first or due. The caller runs it and then calls
    /// [`complete`](Self::complete).
    #[inline]
    pub fn take(&mut self, id: TaskId) -> Option<DequeuedTask<T>> {
        if !self.is_pending(id) {
            return None;
        }
        let ((due_us, number), waiting) = match self.ready_position(id) {
            Some(position) => {
                let Ready { due_us, number, waiting } = self.ready.remove(position)?;
                self.drop_cancelled_front();
                ((due_us, number), waiting)
            }
            None => self.delayed.remove(id.handle)?,
        };
        Some(self.mark_dequeued(due_us, number, waiting))
    }

    /// Marks a task that was removed from its queue as running. A placeholder does not run, but removing it can
    /// complete a shutdown.
    #[inline]
    fn mark_dequeued(&mut self, due_us: u64, number: u64, waiting: Waiting<T>) -> DequeuedTask<T> {
        let Waiting { task, queued_us } = waiting;
        if task.is_some() {
            assert!(self.running.is_none(), "one task runs at a time");
            self.pending -= 1;
            self.tasks_run += 1;
            self.running = Some(number);
        } else {
            self.finish_if_drained();
        }
        DequeuedTask { number, task, due_us, queued_us }
    }

    /// Returns whether the first task is in the ready queue, and its (due time, number).
    #[inline]
    fn head(&self) -> Option<(bool, (u64, u64))> {
        let fifo = self.ready.front().map(|first| (first.due_us, first.number));
        match (fifo, self.delayed.first_key()) {
            (Some(fifo), Some(heap)) if heap < fifo => Some((false, heap)),
            (Some(fifo), _) => Some((true, fifo)),
            (None, Some(heap)) => Some((false, heap)),
            (None, None) => None,
        }
    }

    /// The due time of the first task in microseconds, or [`NEVER`] if the queue is empty.
    #[inline]
    #[must_use]
    pub fn next_due_us(&self) -> u64 {
        let scheduled_us = self.delayed.first_key().map_or(NEVER, |(due_us, _)| due_us);
        self.ready.front().map_or(scheduled_us, |first| first.due_us.min(scheduled_us))
    }

    /// The first task as (due time in microseconds, number, task). `None` if the queue is empty or starts with a
    /// placeholder.
    #[inline]
    #[must_use]
    pub fn first(&self) -> Option<(u64, u64, &T)> {
        let (is_ready, (due_us, number)) = self.head()?;
        let waiting = if is_ready { &self.ready.front()?.waiting } else { self.delayed.first()?.1 };
        waiting.task.as_ref().map(|task| (due_us, number, task))
    }

    /// Dequeues the first task if it is due.
    #[inline]
    pub fn take_due(&mut self, now_us: u64) -> Option<DequeuedTask<T>> {
        let (is_ready, (due_us, number)) = self.head()?;
        if due_us > now_us {
            return None;
        }
        let waiting = if is_ready {
            let first = self.ready.pop_front()?;
            self.drop_cancelled_front();
            first.waiting
        } else {
            self.delayed.pop()?.1
        };
        Some(self.mark_dequeued(due_us, number, waiting))
    }

    /// Reserves `tasks` consecutive sequence numbers for tasks that the caller runs directly, without the cost of
    /// queueing them. Counts those tasks as run, and returns the first number.
    ///
    /// This shortcut skips the handling of placeholders, outcomes and shutdowns. It therefore returns `None` if the
    /// queue keeps cancelled tasks, stores outcomes or was shut down.
    #[inline]
    pub fn reserve(&mut self, tasks: u64) -> Option<u64> {
        if self.keeps_cancelled || self.outcomes_max > 0 || self.phase != Phase::Open {
            return None;
        }
        let number = self.next_number;
        self.next_number += tasks;
        self.tasks_run += tasks;
        Some(number)
    }

    /// Adds a task with a [reserved](Self::reserve) number to the front of the queue. Use this if the task cannot be
    /// run directly after all. The task no longer counts as run.
    pub fn put_first(&mut self, number: u64, task: T, now_us: u64) {
        self.tasks_run -= 1;
        self.pending += 1;
        self.ready.push_front(Ready {
            due_us: now_us,
            number,
            waiting: Waiting { task: Some(task), queued_us: now_us },
        });
    }

    /// Removes the first task if it is in the ready queue, is due and satisfies `predicate`. Returns its sequence
    /// number and the time at which it was added, but not the task itself. The task counts as run at once, and the
    /// caller must not [complete](Self::complete) it. Skipping that step makes this faster than
    /// [`take_due`](Self::take_due).
    ///
    /// Like [`reserve`](Self::reserve), returns `None` if the queue keeps cancelled tasks, stores outcomes or was shut
    /// down.
    #[inline]
    pub fn take_due_if(&mut self, now_us: u64, predicate: impl FnOnce(&T) -> bool) -> Option<(u64, u64)> {
        let first = self.ready.front()?;
        let (number, queued_us) = (first.number, first.waiting.queued_us);
        if first.due_us > now_us || self.keeps_cancelled || self.outcomes_max > 0 || self.phase != Phase::Open {
            return None;
        }
        if self.delayed.first_key().is_some_and(|key| key < (first.due_us, number))
            || !predicate(first.waiting.task.as_ref()?)
        {
            return None;
        }
        self.ready.pop_front();
        self.drop_cancelled_front();
        self.pending -= 1;
        self.tasks_run += 1;
        Some((number, queued_us))
    }

    /// Records the outcome of the running task.
    #[inline]
    pub fn complete(&mut self, number: u64, outcome: OutcomeOf<T>) {
        assert_eq!(self.running.take(), Some(number), "the task that ends is the one that runs");
        self.record_outcome(number, outcome);
        self.finish_if_drained();
    }

    #[inline]
    fn record_outcome(&mut self, number: u64, outcome: OutcomeOf<T>) {
        if self.outcomes_max == 0 {
            return;
        }
        if self.outcomes.len() == self.outcomes_max {
            self.outcomes.pop_front();
        }
        self.outcomes.push_back((number, outcome));
    }

    /// Completes a shutdown once no task is queued or running.
    #[inline]
    fn finish_if_drained(&mut self) {
        if self.phase == Phase::Draining && self.ready.is_empty() && self.delayed.is_empty() && self.running.is_none() {
            self.phase = Phase::Finished;
        }
    }

    /// The status or result of a task.
    #[must_use]
    #[inline]
    pub fn outcome(&self, id: TaskId) -> OutcomeOf<T> {
        if self.is_pending(id) || self.running == Some(id.number) {
            return Outcome::Pending;
        }
        let recorded = self.outcomes.iter().rev().find(|(number, _)| *number == id.number);
        recorded.map_or(Outcome::Forgotten, |(_, outcome)| outcome.clone())
    }

    /// Stops accepting tasks, and drops those that are not due at `now_us`.
    #[inline]
    pub fn shutdown(&mut self, now_us: u64) {
        if self.phase != Phase::Open {
            return;
        }
        self.phase = Phase::Draining;
        let mut not_due: Vec<(u64, u64, Handle)> = self
            .delayed
            .iter()
            .filter(|(_, (due_us, _), _)| *due_us > now_us)
            .map(|(handle, (due_us, number), _)| (due_us, number, handle))
            .collect();
        // Record the outcomes in the order in which the tasks would have run.
        not_due.sort_by_key(|&(due_us, number, _)| (due_us, number));
        for (_, number, handle) in not_due {
            if let Some((_, Waiting { task: Some(_), .. })) = self.delayed.remove(handle) {
                self.pending -= 1;
                self.record_outcome(number, Outcome::NeverRan);
            }
        }
        self.finish_if_drained();
    }

    #[must_use]
    #[inline]
    pub const fn phase(&self) -> Phase {
        self.phase
    }

    /// The number of pending tasks.
    #[must_use]
    #[inline]
    pub const fn pending(&self) -> usize {
        self.pending
    }

    /// All pending tasks as (due time in microseconds, number, task), in no particular order.
    #[inline]
    pub fn waiting(&self) -> impl Iterator<Item = (u64, u64, &T)> {
        let fifo = self.ready.iter().map(|ready| (ready.due_us, ready.number, &ready.waiting));
        let heap = self.delayed.iter().map(|(_, (due_us, number), waiting)| (due_us, number, waiting));
        fifo.chain(heap)
            .filter_map(|(due_us, number, waiting)| waiting.task.as_ref().map(|task| (due_us, number, task)))
    }

    /// The id of the pending task with this number.
    #[must_use]
    #[inline]
    pub fn find(&self, number: u64) -> Option<TaskId> {
        let ready_id = TaskId { number, handle: Handle::NOT_IN_HEAP };
        if self.is_pending(ready_id) {
            return Some(ready_id);
        }
        let found = self.delayed.iter().find(|(_, (_, queued), waiting)| *queued == number && waiting.task.is_some());
        found.map(|(handle, ..)| TaskId { number, handle })
    }

    /// The number that the next task will get, and the count of tasks run so far.
    #[must_use]
    #[inline]
    pub const fn counters(&self) -> (u64, u64) {
        (self.next_number, self.tasks_run)
    }
}
