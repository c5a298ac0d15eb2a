//! Schedules, cancels and runs the tasks of a [`RaftClient`], the part of a node that runs the protocol.
//!
//! The driver queues only the first poll, and each task then schedules the work that follows from it. A *state poll*
//! lets the replica do whatever is due, such as starting an election. The client's [mode](ExecutorMode) decides how the
//! work is divided into tasks:
//!
//! - With *separate events*, each message, timer, state poll and update of the state machine (the listener) is a task.
//!   Each armed timer has exactly one task, unless an injected fault has dropped it.
//! - With *one poll event*, a single recurring task, *the poll*, does all of these, and `poll_at` schedules its next
//!   run. At most one poll is pending, and it is due no later than the earliest deadline.
//!
//! A comment that starts with "Separate events:" or "One poll event:" applies only to that mode.

use super::{Environment, ExecutorMode, HandledMessage, RaftClient};
use crate::executor::{EventExecutor, MICROS_PER_MILLI, NEVER, Rejected, TaskId};
use crate::raft::checks::{is_recording, recorded_count};
use crate::raft::clock::LocalClock;
use crate::raft::either::AnyMessage;
use crate::raft::ids::ReplicaId;
use crate::raft::replica::Replica;
use crate::raft::request::{Fault, UserRequest};
use crate::raft::task::{Task, TaskError};
use crate::raft::timers::{Timer, TimerTable};

impl<X: EventExecutor<Task>> RaftClient<X> {
    /// Queues a state poll. With one poll event, makes the poll due at once.
    #[inline]
    pub fn queue_poll(&mut self, env: &mut Environment<'_>) {
        match self.settings.mode {
            ExecutorMode::SeparateEvents => self.queue_poll_state(env),
            ExecutorMode::OnePoll => self.poll_at(self.executor.now_us(), env),
        }
    }

    /// Queues an inbound message, which a later task handles.
    #[inline]
    pub fn receive(&mut self, from: ReplicaId, message: AnyMessage, env: &mut Environment<'_>) {
        match self.settings.mode {
            ExecutorMode::SeparateEvents => {
                if !self.has_recent_poll() {
                    self.queue_poll_state(env);
                }
                let submitted = self.executor.submit(Task::Message(from, message));
                fault_if_full(submitted, env);
            }
            ExecutorMode::OnePoll => {
                self.inbox.push_back((from, message));
                self.poll_at(self.executor.now_us(), env);
            }
        }
    }

    /// Submits a user request.
    ///
    /// # Errors
    /// [`Rejected`] if the executor is full or was shut down.
    #[inline]
    pub fn submit(&mut self, request: UserRequest) -> Result<TaskId, Rejected> {
        self.executor.submit(Task::Request(request))
    }

    /// Forces an armed timer to expire now, by queueing the task that fires it.
    #[inline]
    pub fn hurry(&mut self, timer: Timer, env: &mut Environment<'_>) {
        match self.settings.mode {
            ExecutorMode::SeparateEvents => {
                if let Some(task) = self.timer_tasks[timer.index()].take() {
                    self.executor.cancel(task);
                    let submitted = self.executor.submit(Task::Timer(timer));
                    self.timer_tasks[timer.index()] = fault_if_full(submitted, env);
                }
            }
            ExecutorMode::OnePoll => {
                self.forced_timers.push(timer);
                self.poll_at(self.executor.now_us(), env);
            }
        }
    }

    /// Replaces the local clock. Timers keep their deadlines in local time, and their tasks are rescheduled.
    pub fn set_clock(&mut self, clock: LocalClock, env: &mut Environment<'_>) {
        self.clock = clock;
        self.reschedule_timers(env);
    }

    /// Applies `change` to the replica's timers, and reschedules their tasks.
    pub fn move_timers(&mut self, env: &mut Environment<'_>, change: impl FnOnce(&mut TimerTable)) {
        change(self.replica.timers_mut());
        self.reschedule_timers(env);
    }

    /// Edits the replica's state directly, and schedules the work that follows from the edit.
    pub(crate) fn edit(&mut self, edit: crate::raft::edit::StateEdit, env: &mut Environment<'_>) {
        let (replica, now_us) = self.replica_mut();
        replica.edit(edit, &mut env.context_at(now_us));
        self.schedule_effects(env);
    }

    /// Reschedules the tasks of all armed timers, after their deadlines or the clock have changed.
    fn reschedule_timers(&mut self, env: &mut Environment<'_>) {
        match self.settings.mode {
            ExecutorMode::SeparateEvents => {
                // Mark the timers as changed, so that `schedule_effects` replaces their tasks. A timer whose task was
                // dropped by an injected fault (see `lose`) does not get a new one.
                let armed = self.replica.timers().armed().map(|(timer, _)| timer);
                env.effects.timers.extend(armed.filter(|timer| self.timer_tasks[timer.index()].is_some()));
            }
            ExecutorMode::OnePoll => {
                // Cancel the pending poll, so that `schedule_effects` schedules it for the new earliest deadline. A
                // poll that is due now stays queued if it may have other work: a message, a forced timer, or work left
                // over from a poll that ran at this same instant.
                //
                // If no poll is pending, either an injected fault has dropped it or no timer is armed. In both cases,
                // no new poll is scheduled.
                let now_us = self.executor.now_us();
                let may_have_other_work = !self.inbox.is_empty()
                    || !self.forced_timers.is_empty()
                    || self.polled_at_us == Some(self.clock.local_us(now_us));
                match self.poll_task.take_if(|(_, due_us)| *due_us > now_us || !may_have_other_work) {
                    Some((task, _)) => {
                        self.executor.cancel(task);
                    }
                    None => return,
                }
            }
        }
        self.schedule_effects(env);
    }

    /// Drops a pending task to simulate an executor fault. The client does not replace the task. Returns whether the
    /// task was pending.
    #[inline]
    pub fn lose(&mut self, id: TaskId) -> bool {
        if !self.executor.cancel(id) {
            return false;
        }
        self.clear_task_handle(id.number);
        true
    }

    /// Clears the client's handle to a task that was dequeued or cancelled.
    #[inline]
    pub(super) fn clear_task_handle(&mut self, number: u64) {
        if self.poll_task.is_some_and(|(task, _)| task.number == number) {
            self.poll_task = None;
        }
        for slot in self.timer_tasks.iter_mut().chain([&mut self.state_poll_task, &mut self.listener_task]) {
            if slot.is_some_and(|task| task.number == number) {
                *slot = None;
            }
        }
    }

    /// Stops the client's recurring work after a fatal error: cancels the timer tasks and the recurring poll, and
    /// clears the inbox. Other tasks stay queued, and the driver rejects them when they are dequeued.
    #[inline]
    pub fn give_up(&mut self) {
        for slot in &mut self.timer_tasks {
            if let Some(task) = slot.take() {
                self.executor.cancel(task);
            }
        }
        if let Some((task, _)) = self.poll_task.take() {
            self.executor.cancel(task);
        }
        self.inbox.clear();
        self.forced_timers.clear();
    }

    /// Runs a task that was dequeued from the client's executor, and schedules the work that follows from it. For an
    /// append, returns the offset of the last record.
    ///
    /// # Errors
    /// [`TaskError::Refused`] if the replica rejects a request. A fatal error is left in `env.effects.fault` instead.
    #[inline]
    pub fn run(&mut self, task: Task, env: &mut Environment<'_>) -> Result<Option<u64>, TaskError> {
        let now_us = self.clock.local_us(self.executor.now_us());
        let mut offset = None;
        match task {
            Task::Poll => self.run_poll(now_us, env),
            Task::PollState => {
                self.run_state_poll(now_us, env);
            }
            Task::Message(from, message) => {
                // If two messages were queued together, the state poll that follows the first message is queued behind
                // the second message. Poll now, so that the state is polled between any two messages.
                if self.needs_poll {
                    while self.replica.poll_state(&mut env.context_at(now_us)) {}
                }
                self.handle_message(from, message, now_us, env);
                self.needs_poll = true;
                self.queue_poll_state(env);
            }
            Task::PollListeners => {
                self.listener_task = None;
                self.replica.poll_listeners(&mut env.context_at(now_us));
            }
            Task::Timer(timer) => {
                self.timer_tasks[timer.index()] = None;
                // `fire` polls the state, so this task counts as a state poll.
                self.polled_at_us = Some(now_us);
                self.needs_poll = false;
                if self.replica.fire(timer, &mut env.context_at(now_us)) {
                    self.queue_poll_state(env);
                }
            }
            Task::Request(request) => {
                offset = self.replica.request(request, &mut env.context_at(now_us))?;
                self.queue_poll(env);
            }
            Task::Arrival(from, message) => self.receive(from, message, env),
        }
        self.schedule_effects(env);
        Ok(offset)
    }

    #[inline]
    fn handle_message(&mut self, from: ReplicaId, message: AnyMessage, now_us: u64, env: &mut Environment<'_>) {
        let (earlier_notes, earlier_sends) = (env.effects.notes.len(), env.effects.sends.len());
        let earlier_state = (earlier_notes + earlier_sends > 0 && is_recording())
            .then(|| (Box::new(self.replica.clone()), recorded_count()));
        self.handled_message = Some(HandledMessage { from, earlier_notes, earlier_sends, earlier_state });
        self.replica.handle(from, message, &mut env.context_at(now_us));
    }

    /// Separate events: polls the state, and queues another state poll if the replica asks for one. Returns whether the
    /// poll found nothing to do.
    #[inline(always)]
    pub(super) fn run_state_poll(&mut self, now_us: u64, env: &mut Environment<'_>) -> bool {
        self.state_poll_task = None;
        self.polled_at_us = Some(now_us);
        self.needs_poll = false;
        let must_poll_again = self.replica.poll_state(&mut env.context_at(now_us));
        let is_empty_poll = !must_poll_again && env.effects.is_empty();
        if must_poll_again {
            self.queue_poll_state(env);
        }
        self.empty_polls += u64::from(is_empty_poll);
        is_empty_poll
    }

    /// Separate events: whether the last state poll is so recent that a message can be handled without polling the
    /// state first.
    #[inline]
    pub(super) fn has_recent_poll(&self) -> bool {
        let now_us = self.clock.local_us(self.executor.now_us());
        let max_age_us = u64::from(self.settings.poll_state_max_age_ms) * MICROS_PER_MILLI;
        self.polled_at_us.is_some_and(|at_us| now_us.saturating_sub(at_us) <= max_age_us)
    }

    /// One poll event: polls the state, handles at most one message and updates the listener. Queues another poll if
    /// work remains.
    #[inline]
    fn run_poll(&mut self, now_us: u64, env: &mut Environment<'_>) {
        self.poll_task = None;
        self.polled_at_us = Some(now_us);
        // Firing a forced timer includes a state poll.
        let mut must_poll_again = if self.forced_timers.is_empty() {
            self.replica.poll_state(&mut env.context_at(now_us))
        } else {
            let timer = self.forced_timers.remove(0);
            self.replica.fire(timer, &mut env.context_at(now_us))
        };
        let is_empty_poll = !must_poll_again && env.effects.is_empty();
        if let Some((from, message)) = self.inbox.pop_front() {
            self.handle_message(from, message, now_us, env);
            // The state must be polled after each message.
            must_poll_again = true;
        } else {
            self.empty_polls += u64::from(is_empty_poll);
        }
        // `|` does not short-circuit, so both flags are cleared.
        if std::mem::take(&mut env.effects.notify) | std::mem::take(&mut self.must_notify) {
            self.replica.poll_listeners(&mut env.context_at(now_us));
        }
        if must_poll_again || !self.inbox.is_empty() || !self.forced_timers.is_empty() {
            self.poll_at(self.executor.now_us(), env);
        }
    }

    /// Handles the effects that concern the executor, by scheduling the timer tasks and the listener update.
    #[inline]
    pub(super) fn schedule_effects(&mut self, env: &mut Environment<'_>) {
        match self.settings.mode {
            ExecutorMode::SeparateEvents => self.schedule_separate_events(env),
            ExecutorMode::OnePoll => {
                env.effects.timers.clear();
                self.must_notify |= std::mem::take(&mut env.effects.notify);
                let at_us = self.replica.timers().first_deadline_us();
                if at_us != NEVER {
                    self.poll_at(self.clock.global_us(at_us).max(self.executor.now_us()), env);
                }
            }
        }
    }

    /// Separate events: schedules, moves or cancels the task of each timer that has changed, and queues a listener
    /// update if the replica requested one.
    #[inline]
    fn schedule_separate_events(&mut self, env: &mut Environment<'_>) {
        for index in 0..env.effects.timers.len() {
            let timer = env.effects.timers[index];
            let at_us = self.replica.timers().deadline_us(timer);
            let previous = self.timer_tasks[timer.index()].take();
            if at_us == NEVER {
                if let Some(task) = previous {
                    self.executor.cancel(task);
                }
                continue;
            }
            let delay_us = self.clock.global_us(at_us).saturating_sub(self.executor.now_us());
            let submitted = match previous {
                Some(task) => self.executor.reschedule(task, Task::Timer(timer), delay_us),
                None => self.executor.schedule(Task::Timer(timer), delay_us),
            };
            self.timer_tasks[timer.index()] = fault_if_full(submitted, env);
        }
        env.effects.timers.clear();
        if std::mem::take(&mut env.effects.notify) && self.listener_task.is_none() {
            let submitted = self.executor.submit(Task::PollListeners);
            self.listener_task = fault_if_full(submitted, env);
        }
    }

    /// Separate events: queues a state poll, unless one is pending.
    #[inline]
    fn queue_poll_state(&mut self, env: &mut Environment<'_>) {
        if self.state_poll_task.is_none() {
            let submitted = self.executor.submit(Task::PollState);
            self.state_poll_task = fault_if_full(submitted, env);
        }
    }

    /// One poll event: ensures that a poll is due no later than `at_us`, in global microseconds.
    #[inline]
    fn poll_at(&mut self, at_us: u64, env: &mut Environment<'_>) {
        let delay_us = at_us.saturating_sub(self.executor.now_us());
        let submitted = match self.poll_task {
            Some((_, due_us)) if due_us <= at_us => return,
            Some((task, _)) => self.executor.reschedule(task, Task::Poll, delay_us),
            None => self.executor.schedule(Task::Poll, delay_us),
        };
        self.poll_task = fault_if_full(submitted, env).map(|task| (task, at_us));
    }
}

/// Returns the id of a task that the executor accepted. Reports a full executor as a fatal error, because the client
/// could wait forever for the rejected task. A rejection after a shutdown is expected, and is ignored.
fn fault_if_full(submitted: Result<TaskId, Rejected>, env: &mut Environment<'_>) -> Option<TaskId> {
    if matches!(submitted, Err(Rejected::Capacity(_))) {
        env.effects.fault = Some(Fault::ExecutorFull);
    }
    submitted.ok()
}
