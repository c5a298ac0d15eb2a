//! The Raft client, which runs one node's protocol state (its *replica*) as tasks on an executor.
//!
//! The name is Kafka's: a [`RaftClient`] is a part of a node, not a client of the cluster. It schedules and cancels its
//! own tasks, on a mock executor or in real time. A *state poll* lets the replica do the work that is due, such as
//! starting an election or sending a heartbeat. A *listener update* applies committed entries to the state machine.
//!
//! There are two [modes](ExecutorMode) of dividing this work into tasks, which Kafka calls events. With *separate
//! events*, each piece of work is a task. With *one poll event*, a single recurring task, *the poll*, does all of it.
//!
//! | Work | Separate events | One poll event |
//! | --- | --- | --- |
//! | Inbound message | One task | Waits in the inbox, and makes the poll due at once |
//! | Timer | One task, scheduled for the deadline | The poll is scheduled for the earliest deadline |
//! | State poll | A task before and after a message, and after a request | The first step of each poll |
//! | Listener update | A task after a commit or a leader change | The last step of a poll, if needed |
//!
//! Both modes poll the state before and after a message, so they take the same actions at the same times, as long as
//! tasks take no simulated time. With separate events, the state poll before a message is skipped if the previous one
//! is [recent enough](ClientSettings::poll_state_max_age_ms).
//!
//! The replica sees only its node's local time, which can drift from the executor's global time. The client converts
//! between the two times.
//!
//! A comment that starts with "Separate events:" or "One poll event:" applies only to that mode.

mod scheduling;
mod simulated;

pub use simulated::NextWork;

use super::any::{AnyDisk, AnyReplica, ProtocolSettings};
use super::clock::LocalClock;
use super::context::{Context, Effects, Random};
use super::either::AnyMessage;
use super::ids::ReplicaId;
use super::replica::Replica;
use super::request::ShutdownOutcome;
use super::task::Task;
use super::timers::Timer;
use crate::executor::{EventExecutor, TaskId};
use std::collections::VecDeque;

/// The executor mode, which determines how a client's work is divided into tasks.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ExecutorMode {
    /// Each message, timer, state poll and listener update is a separate task.
    #[default]
    SeparateEvents,
    /// One recurring task does all of these, like an iteration of a polling thread's loop.
    OnePoll,
}

/// The settings that control how a client schedules its work.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ClientSettings {
    /// The executor mode.
    pub mode: ExecutorMode,
    /// Separate events: the state is polled before a message if the last state poll is older than this.
    pub poll_state_max_age_ms: u32,
}

/// The inputs and the output buffer that the caller passes to the methods of a [`RaftClient`].
pub struct Environment<'a> {
    /// The protocol's settings.
    pub settings: &'a ProtocolSettings,
    /// The source of the replica's random numbers.
    pub random: &'a mut dyn Random,
    /// Collects the replica's effects. The client handles `timers` and `notify`, and leaves the rest to its caller.
    pub effects: &'a mut Effects,
}

impl Environment<'_> {
    /// The context for a call to the replica at its local time `now_us`.
    #[inline]
    fn context_at(&mut self, now_us: u64) -> Context<'_, ProtocolSettings> {
        Context { now_us, settings: self.settings, random: &mut *self.random, effects: &mut *self.effects }
    }
}

/// The message that a queued task has handled. Such a task can poll the state first, and so also handle a timer. The
/// counts separate the effects of that poll from those of the message.
#[derive(Clone, Debug)]
pub(crate) struct HandledMessage {
    pub from: ReplicaId,
    pub earlier_notes: usize,
    pub earlier_sends: usize,
    /// The replica just before the message, and the number of checks up to then. They are kept only while checks are
    /// [recorded](super::checks::record), and only if the poll had an effect.
    pub earlier_state: Option<(Box<AnyReplica>, usize)>,
}

/// Owns a replica and schedules its work on an executor.
#[derive(Clone, Debug)]
pub struct RaftClient<X> {
    id: ReplicaId,
    replica: AnyReplica,
    executor: X,
    settings: ClientSettings,
    clock: LocalClock,
    /// The time of the last state poll, in local microseconds.
    polled_at_us: Option<u64>,
    /// The number of state polls that found nothing to do.
    empty_polls: u64,
    /// Separate events: whether a message has been handled since the last state poll.
    needs_poll: bool,
    /// Separate events: the task of each armed timer, by [`Timer::index`].
    timer_tasks: Vec<Option<TaskId>>,
    /// Separate events: the pending state poll.
    state_poll_task: Option<TaskId>,
    /// Separate events: the pending listener update.
    listener_task: Option<TaskId>,
    /// One poll event: the pending poll and its due time, in global microseconds.
    poll_task: Option<(TaskId, u64)>,
    /// One poll event: the messages that no poll has handled yet.
    inbox: VecDeque<(ReplicaId, AnyMessage)>,
    /// One poll event: timers that were forced to expire. Each poll fires one of them.
    forced_timers: Vec<Timer>,
    /// One poll event: whether the replica requested a listener update outside a poll. The next poll performs it.
    must_notify: bool,
    /// The simulator takes this after each task, to explain the task. It does not affect the run.
    pub(crate) handled_message: Option<HandledMessage>,
}

impl<X: EventExecutor<Task>> RaftClient<X> {
    /// Starts a replica from `disk` on `executor`. This queues no state poll;
    /// [`RaftClientDriver::start`](super::RaftClientDriver::start) queues the first one.
    #[must_use]
    #[inline]
    pub fn new(
        id: ReplicaId,
        replicas: u8,
        disk: AnyDisk,
        executor: X,
        settings: ClientSettings,
        clock: LocalClock,
        env: &mut Environment<'_>,
    ) -> Self {
        let now_us = clock.local_us(executor.now_us());
        let replica = AnyReplica::start(id, replicas, disk, &mut env.context_at(now_us));
        let mut client = Self {
            id,
            replica,
            executor,
            settings,
            clock,
            polled_at_us: None,
            empty_polls: 0,
            needs_poll: false,
            timer_tasks: vec![None; Timer::table_len(replicas)],
            state_poll_task: None,
            listener_task: None,
            poll_task: None,
            inbox: VecDeque::new(),
            forced_timers: Vec::new(),
            must_notify: false,
            handled_message: None,
        };
        // With one poll event, the timers need no tasks yet: the first poll schedules its successor for the earliest
        // deadline.
        if settings.mode == ExecutorMode::SeparateEvents {
            client.schedule_effects(env);
        }
        client
    }

    #[must_use]
    #[inline]
    pub const fn id(&self) -> ReplicaId {
        self.id
    }

    #[must_use]
    #[inline]
    pub const fn replica(&self) -> &AnyReplica {
        &self.replica
    }

    /// The replica, and its local time in microseconds. Changes that are made through this reference schedule no tasks.
    #[inline]
    pub fn replica_mut(&mut self) -> (&mut AnyReplica, u64) {
        let now_us = self.clock.local_us(self.executor.now_us());
        (&mut self.replica, now_us)
    }

    #[must_use]
    #[inline]
    pub const fn executor(&self) -> &X {
        &self.executor
    }

    /// The executor, for updating its time or shutting it down.
    #[inline]
    pub const fn executor_mut(&mut self) -> &mut X {
        &mut self.executor
    }

    #[must_use]
    #[inline]
    pub const fn clock(&self) -> LocalClock {
        self.clock
    }

    #[must_use]
    #[inline]
    pub const fn settings(&self) -> ClientSettings {
        self.settings
    }

    /// The number of state polls that found nothing to do.
    #[must_use]
    #[inline]
    pub const fn empty_polls(&self) -> u64 {
        self.empty_polls
    }

    /// The outcome of a graceful shutdown, once it has ended.
    #[must_use]
    #[inline]
    pub fn ended(&self) -> Option<ShutdownOutcome> {
        self.replica.ended()
    }

    /// Stops the replica and returns its disk. Unflushed entries are lost unless `keep_unflushed` is set.
    #[must_use]
    #[inline]
    pub fn stop(self, keep_unflushed: bool) -> AnyDisk {
        self.replica.stop(keep_unflushed)
    }
}
