//! Schedules, cancels and runs a Raft client's tasks.
//!
//! With separate events, each armed timer has exactly one task. With one poll event, at most one poll is pending, and
//! it is due no later than the earliest deadline.

use super::{Environment, Form, RaftClient};
use crate::executor::{EventExecutor, MICROS_PER_MILLI, NEVER, Rejected, TaskId};
use crate::raft::clock::LocalClock;
use crate::raft::either::AnyMessage;
use crate::raft::ids::ReplicaId;
use crate::raft::replica::Replica;
use crate::raft::request::{Fault, UserRequest};
use crate::raft::task::{Task, TaskError};
use crate::raft::timers::{Timer, TimerTable};

impl<X: EventExecutor<Task>> RaftClient<X> {
    /// Asks for a look at the state.
    #[inline]
    pub fn queue_poll(&mut self, env: &mut Environment<'_>) {
        match self.settings.form {
            Form::SeparateEvents => self.queue_poll_state(env),
            Form::OnePoll => self.poll_at(self.executor.now_us(), env),
        }
    }

    /// Takes in a message; it is handled by a task.
    #[inline]
    pub fn receive(&mut self, from: ReplicaId, message: AnyMessage, env: &mut Environment<'_>) {
        match self.settings.form {
            Form::SeparateEvents => {
                if !self.is_fresh() {
                    self.queue_poll_state(env);
                }
                let given = self.executor.submit(Task::Message(from, message));
                expect_room(given, env);
            }
            Form::OnePoll => {
                self.inbox.push_back((from, message));
                self.poll_at(self.executor.now_us(), env);
            }
        }
    }

    /// Submits a request of its user.
    ///
    /// # Errors
    /// [`Rejected`] if the executor does not take it.
    #[inline]
    pub fn submit(&mut self, request: UserRequest) -> Result<TaskId, Rejected> {
        self.executor.submit(Task::Request(request))
    }

    /// Brings an armed timer forward to now.
    #[inline]
    pub fn hurry(&mut self, timer: Timer, env: &mut Environment<'_>) {
        match self.settings.form {
            Form::SeparateEvents => {
                if let Some(task) = self.timer_tasks[timer.index()].take() {
                    self.executor.cancel(task);
                    let given = self.executor.submit(Task::Timer(timer));
                    self.timer_tasks[timer.index()] = expect_room(given, env);
                }
            }
            Form::OnePoll => {
                self.hurried.push(timer);
                self.poll_at(self.executor.now_us(), env);
            }
        }
    }

    /// Gives it another clock; what is due keeps its local time.
    pub fn set_clock(&mut self, clock: LocalClock, env: &mut Environment<'_>) {
        self.clock = clock;
        self.replan(env);
    }

    /// Moves deadlines by hand.
    pub fn move_timers(&mut self, env: &mut Environment<'_>, change: impl FnOnce(&mut TimerTable)) {
        change(self.replica.timers_mut());
        self.replan(env);
    }

    pub(crate) fn edit(&mut self, edit: crate::raft::edit::StateEdit, env: &mut Environment<'_>) {
        let (replica, now_us) = self.replica_mut();
        replica.edit(edit, &mut env.at(now_us));
        self.schedule_effects(env);
    }

    /// Places the tasks of all armed timers anew.
    fn replan(&mut self, env: &mut Environment<'_>) {
        match self.settings.form {
            // One whose task was lost stays asleep.
            Form::SeparateEvents => {
                let awake = self.replica.timers().armed().map(|(timer, _)| timer);
                env.effects.timers.extend(awake.filter(|timer| self.timer_tasks[timer.index()].is_some()));
            }
            Form::OnePoll => {
                // Keep a poll that is due already: it may be there for queued messages, not only for timers.
                let now_us = self.executor.now_us();
                let is_busy = !self.inbox.is_empty()
                    || !self.hurried.is_empty()
                    || self.polled_at_us == Some(self.clock.local_us(now_us));
                match self.poll.take_if(|(_, due_us)| *due_us > now_us || !is_busy) {
                    Some((task, _)) => {
                        self.executor.cancel(task);
                    }
                    None => return,
                }
            }
        }
        self.schedule_effects(env);
    }

    /// Takes back a waiting task, as a fault of the executor would: nobody tells the client.
    #[inline]
    pub fn lose(&mut self, id: TaskId) -> bool {
        if !self.executor.cancel(id) {
            return false;
        }
        self.forget(id.number);
        true
    }

    /// A task that waits no longer leaves no trace in the client's own books.
    #[inline]
    pub(super) fn forget(&mut self, number: u64) {
        if self.poll.is_some_and(|(task, _)| task.number == number) {
            self.poll = None;
        }
        for slot in self.timer_tasks.iter_mut().chain([&mut self.poll_state, &mut self.poll_listeners]) {
            if slot.is_some_and(|task| task.number == number) {
                *slot = None;
            }
        }
    }

    /// Takes back all that is scheduled: nothing more is to be done.
    #[inline]
    pub fn give_up(&mut self) {
        for slot in &mut self.timer_tasks {
            if let Some(task) = slot.take() {
                self.executor.cancel(task);
            }
        }
        if let Some((task, _)) = self.poll.take() {
            self.executor.cancel(task);
        }
        self.inbox.clear();
        self.hurried.clear();
    }

    /// Runs one task that came from its executor.
    ///
    /// # Errors
    /// [`TaskError::Refused`] for a request that the replica refuses. A fault is left in the effects.
    #[inline]
    pub fn run(&mut self, task: Task, env: &mut Environment<'_>) -> Result<Option<u64>, TaskError> {
        let now_us = self.clock.local_us(self.executor.now_us());
        let mut offset = None;
        match task {
            Task::Poll => self.run_poll(now_us, env),
            Task::PollState => {
                self.do_poll_state(now_us, env);
            }
            Task::Message(from, message) => {
                // Two messages that waited together: what the first one asks for comes before the second.
                if self.is_unseen {
                    while self.replica.poll_state(&mut env.at(now_us)) {}
                }
                self.replica.handle(from, message, &mut env.at(now_us));
                self.is_unseen = true;
                self.queue_poll_state(env);
            }
            Task::PollListeners => {
                self.poll_listeners = None;
                self.replica.poll_listeners(&mut env.at(now_us));
            }
            Task::Timer(timer) => {
                self.timer_tasks[timer.index()] = None;
                self.polled_at_us = Some(now_us);
                self.is_unseen = false;
                if self.replica.fire(timer, &mut env.at(now_us)) {
                    self.queue_poll_state(env);
                }
            }
            Task::Request(request) => {
                offset = self.replica.request(request, &mut env.at(now_us))?;
                self.queue_poll(env);
            }
            Task::Arrival(from, message) => self.receive(from, message, env),
        }
        self.schedule_effects(env);
        Ok(offset)
    }

    /// Separate events: polls the state; whether there was nothing to do.
    #[inline(always)]
    pub(super) fn do_poll_state(&mut self, now_us: u64, env: &mut Environment<'_>) -> bool {
        self.poll_state = None;
        self.polled_at_us = Some(now_us);
        self.is_unseen = false;
        let again = self.replica.poll_state(&mut env.at(now_us));
        let is_quiet = !again && env.effects.is_empty();
        if again {
            self.queue_poll_state(env);
        }
        self.empty_polls += u64::from(is_quiet);
        is_quiet
    }

    /// Separate events: whether the last look at the state is recent enough for a message to be handled.
    #[inline]
    pub(super) fn is_fresh(&self) -> bool {
        let now_us = self.clock.local_us(self.executor.now_us());
        let max_age_us = u64::from(self.settings.poll_state_max_age_ms) * MICROS_PER_MILLI;
        self.polled_at_us.is_some_and(|at_us| now_us.saturating_sub(at_us) <= max_age_us)
    }

    /// The state, one message, the listeners; then it says when it wants to come again.
    #[inline]
    fn run_poll(&mut self, now_us: u64, env: &mut Environment<'_>) {
        self.poll = None;
        self.polled_at_us = Some(now_us);
        let mut again = if self.hurried.is_empty() {
            self.replica.poll_state(&mut env.at(now_us))
        } else {
            let timer = self.hurried.remove(0);
            self.replica.fire(timer, &mut env.at(now_us))
        };
        let was_empty = !again && env.effects.is_empty();
        if let Some((from, message)) = self.inbox.pop_front() {
            self.replica.handle(from, message, &mut env.at(now_us));
            again = true;
        } else {
            self.empty_polls += u64::from(was_empty);
        }
        if std::mem::take(&mut env.effects.notify) | std::mem::take(&mut self.must_tell) {
            self.replica.poll_listeners(&mut env.at(now_us));
        }
        if again || !self.inbox.is_empty() || !self.hurried.is_empty() {
            self.poll_at(self.executor.now_us(), env);
        }
    }

    /// Carries out the effects that concern the executor: schedules the tasks of timers and the telling of listeners.
    #[inline]
    pub(super) fn schedule_effects(&mut self, env: &mut Environment<'_>) {
        match self.settings.form {
            Form::SeparateEvents => self.schedule_separate(env),
            Form::OnePoll => {
                env.effects.timers.clear();
                self.must_tell |= std::mem::take(&mut env.effects.notify);
                let at_us = self.replica.timers().first_deadline_us();
                if at_us != NEVER {
                    self.poll_at(self.clock.global_us(at_us).max(self.executor.now_us()), env);
                }
            }
        }
    }

    #[inline]
    fn schedule_separate(&mut self, env: &mut Environment<'_>) {
        for index in 0..env.effects.timers.len() {
            let timer = env.effects.timers[index];
            let at_us = self.replica.timers().deadline_us(timer);
            let before = self.timer_tasks[timer.index()].take();
            if at_us == NEVER {
                if let Some(task) = before {
                    self.executor.cancel(task);
                }
                continue;
            }
            let delay_us = self.clock.global_us(at_us).saturating_sub(self.executor.now_us());
            let given = match before {
                Some(task) => self.executor.reschedule(task, Task::Timer(timer), delay_us),
                None => self.executor.schedule(Task::Timer(timer), delay_us),
            };
            self.timer_tasks[timer.index()] = expect_room(given, env);
        }
        env.effects.timers.clear();
        if std::mem::take(&mut env.effects.notify) && self.poll_listeners.is_none() {
            let given = self.executor.submit(Task::PollListeners);
            self.poll_listeners = expect_room(given, env);
        }
    }

    #[inline]
    fn queue_poll_state(&mut self, env: &mut Environment<'_>) {
        if self.poll_state.is_none() {
            let given = self.executor.submit(Task::PollState);
            self.poll_state = expect_room(given, env);
        }
    }

    /// Sees to it that the poll comes at `at_us` (global) or before.
    #[inline]
    fn poll_at(&mut self, at_us: u64, env: &mut Environment<'_>) {
        let delay_us = at_us.saturating_sub(self.executor.now_us());
        let given = match self.poll {
            Some((_, due_us)) if due_us <= at_us => return,
            Some((task, _)) => self.executor.reschedule(task, Task::Poll, delay_us),
            None => self.executor.schedule(Task::Poll, delay_us),
        };
        self.poll = expect_room(given, env).map(|task| (task, at_us));
    }
}

/// A task that finds no room would leave the client asleep for ever, which is a fault. After a shutdown of the executor
/// nothing more is wanted.
fn expect_room(given: Result<TaskId, Rejected>, env: &mut Environment<'_>) -> Option<TaskId> {
    if matches!(given, Err(Rejected::Capacity(_))) {
        env.effects.fault = Some(Fault::ExecutorFull);
    }
    given.ok()
}
