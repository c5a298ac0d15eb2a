//! The real-time executor for native targets: one thread that runs the due tasks, and sleeps until the next deadline.

use super::OUTCOMES_KEPT;
use crate::executor::{EventExecutor, NEVER, Outcome, OutcomeOf, Phase, Rejected, TaskId, TaskQueue, Work};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

#[expect(clippy::disallowed_types, reason = "this is the executor that runs in real time")]
type Start = std::time::Instant;

struct Shared<T: Work> {
    tasks: Mutex<TaskQueue<T>>,
    /// Notified when a task is added, is cancelled or ends, and when the executor is shut down.
    changed: Condvar,
    /// The creation time, from which the executor's clock counts.
    start: Start,
}

/// An executor that runs in real time. Clones are handles to the same executor.
///
/// Its thread exits only after [`shutdown`](EventExecutor::shutdown), even if all handles are dropped.
pub struct DefaultEventExecutor<T: Work> {
    shared: Arc<Shared<T>>,
}

impl<T: Work> Clone for DefaultEventExecutor<T> {
    fn clone(&self) -> Self {
        Self { shared: Arc::clone(&self.shared) }
    }
}

impl<T> DefaultEventExecutor<T>
where
    T: Work + Send + 'static,
    T::Value: Send,
    T::Error: Send,
{
    /// Creates an executor that holds at most `capacity` pending tasks. No task runs until [`serve`](Self::serve) is
    /// called.
    #[must_use]
    pub fn new(capacity: usize) -> Self {
        let tasks = Mutex::new(TaskQueue::new(capacity, OUTCOMES_KEPT, false));
        Self { shared: Arc::new(Shared { tasks, changed: Condvar::new(), start: Start::now() }) }
    }

    /// Spawns a thread that passes the tasks to `worker`, one at a time.
    ///
    /// # Panics
    /// If the thread cannot be spawned.
    pub fn serve(&self, worker: impl FnMut(T) -> Result<T::Value, T::Error> + Send + 'static) {
        let shared = Arc::clone(&self.shared);
        let thread = std::thread::Builder::new().name("event-executor".into());
        thread.spawn(move || shared.run(worker)).expect("the system gives a thread");
    }

    /// Blocks until a task has ended, and returns its outcome.
    #[must_use]
    pub fn wait(&self, id: TaskId) -> OutcomeOf<T> {
        let mut tasks = self.shared.lock();
        loop {
            match tasks.outcome(id) {
                Outcome::Pending => {
                    tasks = self.shared.changed.wait(tasks).unwrap_or_else(PoisonError::into_inner);
                }
                ended => return ended,
            }
        }
    }

    /// Waits until the executor has finished after a shutdown.
    pub fn wait_finished(&self) {
        let mut tasks = self.shared.lock();
        while tasks.phase() != Phase::Finished {
            tasks = self.shared.changed.wait(tasks).unwrap_or_else(PoisonError::into_inner);
        }
    }
}

impl<T: Work> Shared<T> {
    /// Locks the queue. Poisoning is ignored: no task runs under the lock, so a task's panic cannot corrupt the queue.
    fn lock(&self) -> MutexGuard<'_, TaskQueue<T>> {
        self.tasks.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn now_us(&self) -> u64 {
        u64::try_from(self.start.elapsed().as_micros()).unwrap_or(NEVER - 1)
    }

    /// The body of the executor's thread. It runs due tasks, and otherwise sleeps until the next deadline or a change
    /// of the queue.
    fn run(&self, mut worker: impl FnMut(T) -> Result<T::Value, T::Error>) {
        let mut tasks = self.lock();
        while tasks.phase() != Phase::Finished {
            let now_us = self.now_us();
            if let Some(dequeued) = tasks.take_due(now_us) {
                let Some(task) = dequeued.task else { continue };
                // Unlock while the task runs, because it may call back into the executor.
                drop(tasks);
                let outcome = match catch_unwind(AssertUnwindSafe(|| worker(task))) {
                    Ok(ended) => ended.map_or_else(Outcome::Error, Outcome::Value),
                    Err(panic) => {
                        let text = panic.downcast_ref::<&str>().map(|text| (*text).to_owned());
                        let text = text.or_else(|| panic.downcast_ref::<String>().cloned());
                        Outcome::Panicked(text.unwrap_or_default())
                    }
                };
                tasks = self.lock();
                tasks.complete(dequeued.number, outcome);
                self.changed.notify_all();
                continue;
            }
            let due_us = tasks.next_due_us();
            tasks = if due_us == NEVER {
                self.changed.wait(tasks).unwrap_or_else(PoisonError::into_inner)
            } else {
                let sleep = Duration::from_micros(due_us.saturating_sub(now_us));
                self.changed.wait_timeout(tasks, sleep).unwrap_or_else(PoisonError::into_inner).0
            };
        }
        self.changed.notify_all();
    }

    /// Calls `change` with the locked queue and the current time, and then wakes all waiting threads.
    fn modify_queue<R>(&self, change: impl FnOnce(&mut TaskQueue<T>, u64) -> R) -> R {
        let mut tasks = self.lock();
        let result = change(&mut tasks, self.now_us());
        self.changed.notify_all();
        result
    }
}

impl<T: Work> EventExecutor<T> for DefaultEventExecutor<T> {
    fn now_us(&self) -> u64 {
        self.shared.now_us()
    }

    fn submit(&mut self, task: T) -> Result<TaskId, Rejected> {
        self.shared.modify_queue(|tasks, now_us| tasks.add(task, now_us, now_us))
    }

    fn schedule(&mut self, task: T, delay_us: u64) -> Result<TaskId, Rejected> {
        self.shared.modify_queue(|tasks, now_us| tasks.add(task, now_us, now_us.saturating_add(delay_us)))
    }

    fn cancel(&mut self, id: TaskId) -> bool {
        self.shared.modify_queue(|tasks, _| tasks.cancel(id))
    }

    fn outcome(&self, id: TaskId) -> OutcomeOf<T> {
        self.shared.lock().outcome(id)
    }

    fn shutdown(&mut self) {
        self.shared.modify_queue(TaskQueue::shutdown);
    }

    fn phase(&self) -> Phase {
        self.shared.lock().phase()
    }

    fn pending(&self) -> usize {
        self.shared.lock().pending()
    }
}
