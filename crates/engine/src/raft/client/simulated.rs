//! A Raft client on a mock executor: queue inspection, out-of-order execution and the state digest.

use super::{Environment, Form, RaftClient};
use crate::executor::{DequeuedTask, EventExecutor, MockEventExecutor, MockTime, Outcome};
use crate::raft::digest::Encoder;
use crate::raft::either::AnyMessage;
use crate::raft::ids::ReplicaId;
use crate::raft::replica::Replica;
use crate::raft::task::{Task, TaskError, TaskKind};
use crate::raft::timers::{Timer, TimerState};

/// What a client will do next by itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NextWork {
    /// A timer goes off.
    Timer(Timer, TimerState),
    /// A task runs for which no timer is the reason.
    Task(u64, TaskKind),
}

impl RaftClient<MockEventExecutor<Task>> {
    /// When its earliest task is due, in global microseconds.
    #[must_use]
    #[inline]
    pub fn next_due_us(&self) -> u64 {
        self.executor.next_due_us()
    }

    /// The timers that will wake it, with their lines of the table. A timer whose task was lost is not among them.
    #[inline]
    pub fn waking(&self) -> impl Iterator<Item = (Timer, TimerState)> {
        let is_awake = |timer: Timer| match self.settings.form {
            Form::SeparateEvents => self.timer_tasks[timer.index()].is_some(),
            Form::OnePoll => self.poll.is_some(),
        };
        self.replica.timers().armed().filter(move |(timer, _)| is_awake(*timer))
    }

    /// What its earliest task is for.
    #[must_use]
    #[inline]
    pub fn upcoming(&self) -> Option<(u64, NextWork)> {
        let (due_us, number, task) = self.executor.first()?;
        let is_for_timer = match task {
            Task::Timer(_) => true,
            Task::Poll => self.inbox.is_empty() && self.hurried.is_empty(),
            _ => false,
        };
        // Of the timers of one instant the first in their order gives the name.
        let mut timer: Option<(Timer, TimerState)> = None;
        if is_for_timer {
            for (next, line) in self.waking() {
                if timer.is_none_or(|(first, known)| (line.at_us, next) < (known.at_us, first)) {
                    timer = Some((next, line));
                }
            }
        }
        let timer = timer.filter(|(_, line)| self.clock.global_us(line.at_us) <= due_us);
        let upcoming = timer.map_or(NextWork::Task(number, task.kind()), |(timer, line)| NextWork::Timer(timer, line));
        Some((due_us, upcoming))
    }

    /// All that waits on its executor, in order: due time in global microseconds, number, kind.
    #[must_use]
    #[inline]
    pub fn queue(&self) -> Vec<(u64, u64, TaskKind)> {
        let mut queue: Vec<_> =
            self.executor.waiting().map(|(due_us, number, task)| (due_us, number, task.kind())).collect();
        queue.sort_by_key(|&(due_us, number, _)| (due_us, number));
        queue
    }

    /// Messages that wait for the one poll event.
    #[must_use]
    #[inline]
    pub fn inbox_len(&self) -> usize {
        self.inbox.len()
    }

    /// Takes its earliest task if it is due.
    #[inline]
    pub fn take_due(&mut self, time: &MockTime) -> Option<DequeuedTask<Task>> {
        self.executor.take_due(time)
    }

    /// Takes the waiting task with that number out of turn.
    #[inline]
    pub fn take(&mut self, number: u64, time: &MockTime) -> Option<DequeuedTask<Task>> {
        let id = self.executor.find(number)?;
        let turn = self.executor.take(id, time)?;
        self.forget(number);
        Some(turn)
    }

    /// Polls the state if that is the first due task: the task's number, for how long it waited, and whether there was nothing
    /// to do.
    #[inline]
    pub fn poll_state_if_due(&mut self, time: &MockTime, env: &mut Environment<'_>) -> Option<(u64, u64, bool)> {
        let (number, queued_us) = self.executor.take_due_if(time, |task| matches!(task, Task::PollState))?;
        let is_quiet = self.poll_state_now(env);
        Some((number, self.executor.now_us().saturating_sub(queued_us), is_quiet))
    }

    /// Reserves the numbers of the tasks by which a message is handled now, if nothing else is due: whether the state is polled
    /// first, and the first of the numbers.
    #[inline]
    pub fn reserve_for_message(&mut self, time: &MockTime) -> Option<(bool, u64)> {
        self.executor.see(time);
        let is_busy = self.poll_state.is_some() || self.executor.next_due_us() <= self.executor.now_us();
        if is_busy || self.settings.form != Form::SeparateEvents {
            return None;
        }
        let polls_first = !self.is_fresh();
        Some((polls_first, self.executor.reserve(1 + u64::from(polls_first))?))
    }

    /// Whether a message was handled and the poll after it has not run.
    pub(crate) const fn owes_poll(&self) -> bool {
        self.is_unseen
    }

    /// Handles a message now; gives the number of the poll of the state that follows.
    #[inline]
    pub fn handle_now(&mut self, from: ReplicaId, message: AnyMessage, env: &mut Environment<'_>) -> u64 {
        let now_us = self.clock.local_us(self.executor.now_us());
        self.replica.handle(from, message, &mut env.at(now_us));
        // Before the number of any task that came of the message, as if the poll had been queued.
        let next = self.executor.reserve(1).unwrap_or_default();
        self.schedule_effects(env);
        next
    }

    /// Polls the state now; whether there was nothing to do.
    #[inline(always)]
    pub fn poll_state_now(&mut self, env: &mut Environment<'_>) -> bool {
        let now_us = self.clock.local_us(self.executor.now_us());
        let is_quiet = self.do_poll_state(now_us, env);
        if !is_quiet {
            self.schedule_effects(env);
        }
        is_quiet
    }

    /// Says how a taken task has ended.
    #[inline]
    pub fn complete(&mut self, number: u64, result: Result<Option<u64>, TaskError>) {
        self.executor.complete(number, result.map_or_else(Outcome::Error, Outcome::Value));
    }

    /// Writes everything that decides its future, for a state digest.
    #[inline]
    pub fn encode(&self, out: &mut Encoder) {
        self.replica.encode(out);
        out.u64(self.clock.since_us);
        out.u64(self.clock.offset_us);
        out.u32(self.clock.rate_ppm);
        out.option(self.polled_at_us);
        // Future tasks are named by how many there were.
        out.u64(self.executor.counters().0);
        for &(from, ref message) in &self.inbox {
            out.u8(from.0);
            message.encode(out);
        }
        if self.is_unseen && !out.is_preview {
            out.u8(7);
        }
        if self.must_tell && !out.is_preview {
            out.u8(8);
        }
        for timer in &self.hurried {
            timer.encode(out);
        }
        // Tasks in their order; their numbers are part of their names.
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
