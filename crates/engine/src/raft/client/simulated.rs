//! The methods of a [`RaftClient`] that only the simulator needs, and that require a mock executor.
//!
//! They inspect the task queue, run a task out of order, and encode the client's state for verifying a replay. For
//! speed, they also let an idle node handle a message without queueing it. An executor numbers its tasks, and event
//! names include those numbers. A task that bypasses the queue therefore reserves the number that the queue would have
//! assigned to it.
//!
//! The [parent module](super) explains state polls and the two modes, separate events and one poll event.

use super::{Environment, ExecutorMode, RaftClient};
use crate::executor::{DequeuedTask, EventExecutor, MockEventExecutor, MockTime, Outcome};
use crate::raft::digest::Encoder;
use crate::raft::either::AnyMessage;
use crate::raft::ids::ReplicaId;
use crate::raft::replica::Replica;
use crate::raft::task::{Task, TaskError, TaskKind};
use crate::raft::timers::{Timer, TimerState};

/// A client's next task, identified by its cause.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NextWork {
    /// A timer expires.
    Timer(Timer, TimerState),
    /// A task that no timer caused, with its number and kind.
    Task(u64, TaskKind),
}

impl RaftClient<MockEventExecutor<Task>> {
    /// The due time of the earliest task, in global microseconds.
    #[must_use]
    #[inline]
    pub fn next_due_us(&self) -> u64 {
        self.executor.next_due_us()
    }

    /// The armed timers that have a task to fire them, with their states. Excludes timers whose task was
    /// [dropped](Self::lose) by an injected fault.
    #[inline]
    pub fn waking(&self) -> impl Iterator<Item = (Timer, TimerState)> {
        let has_task = |timer: Timer| match self.settings.mode {
            ExecutorMode::SeparateEvents => self.timer_tasks[timer.index()].is_some(),
            ExecutorMode::OnePoll => self.poll_task.is_some(),
        };
        self.replica.timers().armed().filter(move |(timer, _)| has_task(*timer))
    }

    /// The client's next work: the due time of the earliest task in global microseconds, and that task's cause. The
    /// simulator names the event after the cause.
    #[must_use]
    #[inline]
    pub fn upcoming(&self) -> Option<(u64, NextWork)> {
        let (due_us, number, task) = self.executor.first()?;
        // With one poll event, a timer can be the cause only if the poll has no message or forced timer to handle.
        let is_for_timer = match task {
            Task::Timer(_) => true,
            Task::Poll => self.inbox.is_empty() && self.forced_timers.is_empty(),
            _ => false,
        };
        // Among timers with the same deadline, the first in `Timer` order names the event.
        let mut timer: Option<(Timer, TimerState)> = None;
        if is_for_timer {
            for (next, state) in self.waking() {
                if timer.is_none_or(|(first, first_state)| (state.at_us, next) < (first_state.at_us, first)) {
                    timer = Some((next, state));
                }
            }
        }
        // A task that is due before the earliest deadline was not caused by that deadline.
        let timer = timer.filter(|(_, state)| self.clock.global_us(state.at_us) <= due_us);
        let upcoming =
            timer.map_or(NextWork::Task(number, task.kind()), |(timer, state)| NextWork::Timer(timer, state));
        Some((due_us, upcoming))
    }

    /// The pending tasks in execution order, as (due time in global microseconds, number, kind).
    #[must_use]
    #[inline]
    pub fn queue(&self) -> Vec<(u64, u64, TaskKind)> {
        let mut queue: Vec<_> =
            self.executor.waiting().map(|(due_us, number, task)| (due_us, number, task.kind())).collect();
        queue.sort_by_key(|&(due_us, number, _)| (due_us, number));
        queue
    }

    /// The number of messages that are waiting for a poll. Always 0 with separate events.
    #[must_use]
    #[inline]
    pub fn inbox_len(&self) -> usize {
        self.inbox.len()
    }

    /// Whether a message has arrived that the replica has not handled yet.
    #[inline]
    pub(crate) fn has_queued_message(&self) -> bool {
        !self.inbox.is_empty() || self.executor.waiting().any(|(_, _, task)| matches!(task, Task::Message(..)))
    }

    /// Dequeues the earliest task if it is due.
    #[inline]
    pub fn take_due(&mut self, time: &MockTime) -> Option<DequeuedTask<Task>> {
        self.executor.take_due(time)
    }

    /// Dequeues the pending task with this number, whether or not it is first or due.
    #[inline]
    pub fn take(&mut self, number: u64, time: &MockTime) -> Option<DequeuedTask<Task>> {
        let id = self.executor.find(number)?;
        let dequeued = self.executor.take(id, time)?;
        self.clear_task_handle(number);
        Some(dequeued)
    }

    /// Runs the first task if it is a due state poll. Returns the task's number, how long it was queued in
    /// microseconds, and whether the poll found nothing to do.
    #[inline]
    pub fn poll_state_if_due(&mut self, time: &MockTime, env: &mut Environment<'_>) -> Option<(u64, u64, bool)> {
        let (number, queued_us) = self.executor.take_due_if(time, |task| matches!(task, Task::PollState))?;
        let is_empty_poll = self.poll_state_now(env);
        Some((number, self.executor.now_us().saturating_sub(queued_us), is_empty_poll))
    }

    /// Reserves task numbers so that a message can bypass the queue. Returns whether a state poll must precede the
    /// message, and the first reserved number.
    ///
    /// Returns `None` if the message must be queued: another task is due, the client does not use separate events, or
    /// the executor cannot reserve numbers.
    #[inline]
    pub fn reserve_for_message(&mut self, time: &MockTime) -> Option<(bool, u64)> {
        self.executor.see(time);
        let is_busy = self.state_poll_task.is_some() || self.executor.next_due_us() <= self.executor.now_us();
        if is_busy || self.settings.mode != ExecutorMode::SeparateEvents {
            return None;
        }
        let polls_first = !self.has_recent_poll();
        Some((polls_first, self.executor.reserve(1 + u64::from(polls_first))?))
    }

    /// Whether a message was handled, and the state poll that must follow it has not run yet.
    pub(crate) const fn needs_state_poll(&self) -> bool {
        self.needs_poll
    }

    /// Handles a message without queueing it. Returns the number reserved for the state poll that must follow.
    #[inline]
    pub fn handle_now(&mut self, from: ReplicaId, message: AnyMessage, env: &mut Environment<'_>) -> u64 {
        let now_us = self.clock.local_us(self.executor.now_us());
        self.replica.handle(from, message, &mut env.context_at(now_us));
        // Reserve the poll's number before the message's effects are scheduled, as if the poll had been queued. This
        // cannot fail after `reserve_for_message` has succeeded.
        let next = self.executor.reserve(1).unwrap_or_default();
        self.schedule_effects(env);
        next
    }

    /// Polls the state without queueing a task. Returns whether the poll found nothing to do.
    #[inline(always)]
    pub fn poll_state_now(&mut self, env: &mut Environment<'_>) -> bool {
        let now_us = self.clock.local_us(self.executor.now_us());
        let is_empty_poll = self.run_state_poll(now_us, env);
        if !is_empty_poll {
            self.schedule_effects(env);
        }
        is_empty_poll
    }

    /// Records the result of a dequeued task.
    #[inline]
    pub fn complete(&mut self, number: u64, result: Result<Option<u64>, TaskError>) {
        self.executor.complete(number, result.map_or_else(Outcome::Error, Outcome::Value));
    }

    /// Encodes all state that affects future behaviour, for a [state digest](Encoder).
    #[inline]
    pub fn encode(&self, out: &mut Encoder) {
        self.replica.encode(out);
        out.u64(self.clock.since_us);
        out.u64(self.clock.offset_us);
        out.u32(self.clock.rate_ppm);
        out.option(self.polled_at_us);
        // The task counter determines the names of future tasks.
        out.u64(self.executor.counters().0);
        for &(from, ref message) in &self.inbox {
            out.u8(from.0);
            message.encode(out);
        }
        // These two flags use the tags 7 and 8, because the task kinds below use 0 to 6. The preview, the release
        // before 1.0, did not write the flags.
        if self.needs_poll && !out.is_preview {
            out.u8(7);
        }
        if self.must_notify && !out.is_preview {
            out.u8(8);
        }
        for timer in &self.forced_timers {
            timer.encode(out);
        }
        // Encode the tasks in execution order, with their numbers, which are part of their event names.
        let mut waiting: Vec<_> = self.executor.waiting().collect();
        waiting.sort_by_key(|&(due_us, number, _)| (due_us, number));
        for (due_us, number, task) in waiting {
            out.u64(due_us);
            out.u64(number);
            match task {
                Task::PollState => out.u8(0),
                Task::Message(from, message) => {
                    out.u8(1);
                    out.u8(from.0);
                    message.encode(out);
                }
                Task::PollListeners => out.u8(2),
                Task::Timer(timer) => {
                    out.u8(3);
                    timer.encode(out);
                }
                Task::Poll => out.u8(4),
                Task::Request(request) => {
                    out.u8(5);
                    request.encode(out);
                }
                Task::Arrival(from, message) => {
                    out.u8(6);
                    out.u8(from.0);
                    message.encode(out);
                }
            }
        }
    }
}
