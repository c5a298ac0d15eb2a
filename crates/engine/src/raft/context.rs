//! The inputs and outputs of a call to a replica.
//!
//! A replica has no clock, randomness or I/O of its own. It receives a [`Context`] and records its [`Effects`] there.
//! After the call, the node's [`RaftClient`](super::RaftClient) schedules the timers and the update of the state
//! machine (the *listener*). The simulator then accounts for the disk writes, collects the *notes*, which explain the
//! replica's decisions to the user, and sends the messages.

use super::either::{AnyMessage, AnyNote};
use super::ids::ReplicaId;
use super::log::Log;
use super::request::{ClientResponse, Fault};
use super::timers::{Timer, TimerTable};

/// The purpose of a random draw. Each replica has a separate random stream for each purpose.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    /// The random part of an election timeout, in milliseconds.
    Election,
    /// The choice of a bootstrap server: one of the configured nodes that a KRaft replica contacts to find the leader.
    Bootstrap,
}

/// A replica's source of randomness.
pub trait Random {
    /// A number in `0..bound`; 0 when `bound` is 0.
    fn below(&mut self, purpose: Purpose, bound: u32) -> u32;
}

/// The side effects that a replica requests. The caller reuses this buffer, to avoid allocating memory in each call to
/// the replica.
#[derive(Debug, Default)]
pub struct Effects {
    /// The replica changed its persistent state, such as its term or its vote.
    pub persisted: bool,
    /// Timers that were armed or disarmed; their new state is in the replica's table.
    pub timers: Vec<Timer>,
    /// The state machine must be updated, because entries were committed or the leader changed.
    pub notify: bool,
    /// A fatal error, which stops the replica.
    pub fault: Option<Fault>,
    /// Messages, in the order in which they were sent.
    pub sends: Vec<(ReplicaId, AnyMessage)>,
    /// Explanations of the replica's decisions, for display.
    pub notes: Vec<AnyNote>,
    /// Responses to client requests, each with the ticket (request id) of its request.
    pub answers: Vec<(u32, ClientResponse)>,
    /// A copy of the log from before the replica compacted it, so that the simulator's safety checks can still see the
    /// discarded entries. `None` if the log was not compacted.
    pub forgotten: Option<Log>,
}

impl Effects {
    #[must_use]
    #[inline]
    pub fn is_empty(&self) -> bool {
        let Self { persisted, timers, notify, fault, sends, notes, answers, forgotten } = self;
        let has_no_output = sends.is_empty() && notes.is_empty() && answers.is_empty() && forgotten.is_none();
        !persisted && timers.is_empty() && !notify && fault.is_none() && has_no_output
    }
}

/// The environment of one call to a replica. `S` is the settings type of its protocol.
pub struct Context<'a, S> {
    /// The replica's local time, in microseconds.
    pub now_us: u64,
    pub settings: &'a S,
    pub random: &'a mut dyn Random,
    pub effects: &'a mut Effects,
}

impl<S> Context<'_, S> {
    #[inline]
    pub fn send(&mut self, to: ReplicaId, message: impl Into<AnyMessage>) {
        self.effects.sends.push((to, message.into()));
    }

    /// Records the explanation of a decision.
    #[inline]
    pub fn note(&mut self, note: impl Into<AnyNote>) {
        self.effects.notes.push(note.into());
    }

    /// Saves a copy of `log` in [`Effects::forgotten`], for the safety checks. A replica calls this just before it
    /// compacts its log; this method discards nothing itself. If a task compacts twice, the first copy is kept.
    pub fn forget(&mut self, log: &Log) {
        self.effects.forgotten.get_or_insert_with(|| log.clone());
    }

    /// Responds to the client request whose id is `ticket`.
    #[inline]
    pub fn answer(&mut self, ticket: u32, response: ClientResponse) {
        self.effects.answers.push((ticket, response));
    }

    /// Records that the replica has changed its persistent state. The simulated disk write completes before any message
    /// in the same [`Effects`] is sent.
    #[inline]
    pub fn persist(&mut self) {
        self.effects.persisted = true;
    }

    /// Requests an update of the state machine (the listener). The update runs later, applies the committed entries and
    /// reports leader changes.
    #[inline]
    pub fn notify(&mut self) {
        self.effects.notify = true;
    }

    /// Reports a fatal error, which stops the replica.
    #[inline]
    pub fn fail(&mut self, fault: Fault) {
        self.effects.fault = Some(fault);
    }

    /// Whether the replica has reported a fatal error with [`fail`](Self::fail) during the current task.
    #[inline]
    pub fn has_failed(&mut self) -> bool {
        self.effects.fault.is_some()
    }

    /// Arms `timer` in `table` to expire after `after_us`.
    #[inline]
    pub fn arm(&mut self, table: &mut TimerTable, timer: Timer, after_us: u64) {
        table.arm(timer, self.now_us, self.now_us.saturating_add(after_us));
        self.effects.timers.push(timer);
    }

    /// Arms `timer` again with its current deadline. This increments the timer's [number](super::TimerState::number),
    /// so its expiry gets a new event name.
    #[inline]
    pub fn rearm(&mut self, table: &mut TimerTable, timer: Timer) {
        let at_us = table.deadline_us(timer);
        table.arm(timer, self.now_us, at_us);
        self.effects.timers.push(timer);
    }

    #[inline]
    pub fn disarm(&mut self, table: &mut TimerTable, timer: Timer) {
        if table.disarm(timer) {
            self.effects.timers.push(timer);
        }
    }
}
