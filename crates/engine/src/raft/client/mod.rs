//! A replica and the executor that runs it.
//!
//! A [`RaftClient`] schedules and cancels its own tasks, on a mock executor or in real time. A *state poll* lets the
//! replica do the work that is due, such as starting an election or sending a heartbeat. There are two [modes](Form):
//!
//! | Work | Separate events | One poll event |
//! | --- | --- | --- |
//! | Inbound message | One task | Is queued, and makes the poll due |
//! | Timer | One task, scheduled for the deadline | The poll is scheduled for the earliest deadline |
//! | State poll | A task before a message and after each change | Starts each poll |
//! | Listener update | A task after each change | Ends each poll |
//!
//! Both modes poll the state before and after a message, so they take the same actions at the same times. The replica
//! sees only local time; the client converts it.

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

/// How a client's work is cut into events.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Form {
    /// One task for each thing to do.
    #[default]
    SeparateEvents,
    /// One task that does a bit of everything and comes again: a polling thread, wrapped.
    OnePoll,
}

/// How a client works.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ClientSettings {
    /// The form of its work.
    pub form: Form,
    /// Separate events: a message is preceded by a look at the state if the last one is longer ago than this.
    pub poll_state_max_age_ms: u32,
}

/// What driving needs from outside.
pub struct Environment<'a> {
    /// The protocol's settings.
    pub settings: &'a ProtocolSettings,
    /// Where the replica's random numbers come from.
    pub random: &'a mut dyn Random,
    /// Where effects go; the client itself carries out timers and notify.
    pub effects: &'a mut Effects,
}

impl Environment<'_> {
    #[inline]
    fn at(&mut self, now_us: u64) -> Context<'_, ProtocolSettings> {
        Context { now_us, settings: self.settings, random: &mut *self.random, effects: &mut *self.effects }
    }
}

/// A replica on its executor.
#[derive(Clone, Debug)]
pub struct RaftClient<X> {
    id: ReplicaId,
    replica: AnyReplica,
    executor: X,
    settings: ClientSettings,
    clock: LocalClock,
    /// When the state was last looked at, in local microseconds.
    polled_at_us: Option<u64>,
    empty_polls: u64,
    /// Separate events: whether a message was handled and the state has not been looked at since.
    is_unseen: bool,
    /// Separate events: the task of each armed timer, by [`Timer::index`].
    timer_tasks: Vec<Option<TaskId>>,
    /// The look at the state that waits, and the telling of the listeners.
    poll_state: Option<TaskId>,
    poll_listeners: Option<TaskId>,
    /// One poll event: the waiting poll and its global due time.
    poll: Option<(TaskId, u64)>,
    inbox: VecDeque<(ReplicaId, AnyMessage)>,
    /// Timers that were made to go off by hand and wait for the poll.
    hurried: Vec<Timer>,
    /// One poll event: whether the next poll must tell the listeners, whatever it does.
    must_tell: bool,
}

impl<X: EventExecutor<Task>> RaftClient<X> {
    /// Starts a replica from `disk` on `executor`. Its first look at the state is for the driver to ask for.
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
        let replica = AnyReplica::start(id, replicas, disk, &mut env.at(now_us));
        let mut client = Self {
            id,
            replica,
            executor,
            settings,
            clock,
            polled_at_us: None,
            empty_polls: 0,
            is_unseen: false,
            timer_tasks: vec![None; Timer::table_len(replicas)],
            poll_state: None,
            poll_listeners: None,
            poll: None,
            inbox: VecDeque::new(),
            hurried: Vec::new(),
            must_tell: false,
        };
        if settings.form == Form::SeparateEvents {
            client.schedule_effects(env);
        }
        client
    }

    /// Whose client it is.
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

    /// The replica and its local time, for queries that make it forget what is old.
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

    /// Its executor, to show it the clock or to shut it down.
    #[inline]
    pub const fn executor_mut(&mut self) -> &mut X {
        &mut self.executor
    }

    #[must_use]
    #[inline]
    pub const fn clock(&self) -> LocalClock {
        self.clock
    }

    /// How it works.
    #[must_use]
    #[inline]
    pub const fn settings(&self) -> ClientSettings {
        self.settings
    }

    /// How many looks at the state found nothing to do.
    #[must_use]
    #[inline]
    pub const fn empty_polls(&self) -> u64 {
        self.empty_polls
    }

    /// How a graceful shutdown has ended, if it has.
    #[must_use]
    #[inline]
    pub fn ended(&self) -> Option<ShutdownOutcome> {
        self.replica.ended()
    }

    /// Stops it; gives what is on disk.
    #[must_use]
    #[inline]
    pub fn stop(self, keep_unflushed: bool) -> AnyDisk {
        self.replica.stop(keep_unflushed)
    }
}
