//! What a replica is called with, and the buffer through which it acts.
//!
//! A replica is a value without a clock, randomness or I/O. It is called with a [`Context`] and acts by putting
//! [`Effects`] into it; whoever drives it carries the effects out once the call is over: timers and listeners first
//! (`RaftClient`), then the disk, then notes and messages (`Sim`).

use super::either::{AnyMessage, AnyNote};
use super::ids::ReplicaId;
use super::log::Log;
use super::request::{Answer, Fault};
use super::timers::{Timer, TimerTable};

/// What random draws are for; each purpose of each replica has a stream of its own.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    /// The random part of an election timeout, in milliseconds.
    Election,
    /// Which bootstrap server to ask first.
    Bootstrap,
}

/// Where a replica's randomness comes from.
pub trait Random {
    /// A number in `0..bound`; 0 when `bound` is 0.
    fn below(&mut self, purpose: Purpose, bound: u32) -> u32;
}

/// What a replica wants done. Its driver keeps it and uses it again, so that a step allocates nothing once warm.
#[derive(Debug, Default)]
pub struct Effects {
    /// The election state was written durably.
    pub persisted: bool,
    /// Timers that were armed or disarmed; their new state is in the replica's table.
    pub timers: Vec<Timer>,
    /// Listeners have something to hear.
    pub notify: bool,
    /// The replica cannot go on.
    pub fault: Option<Fault>,
    /// Messages, in the order in which they were sent.
    pub sends: Vec<(ReplicaId, AnyMessage)>,
    /// Why things happened, for people.
    pub notes: Vec<AnyNote>,
    /// Answers to what clients asked, each with its ticket.
    pub answers: Vec<(u32, Answer)>,
    /// The log as it was before a snapshot took the place of its first entries, for whoever has not seen them yet.
    pub forgotten: Option<Log>,
}

impl Effects {
    /// Whether nothing is wanted.
    #[must_use]
    #[inline]
    pub fn is_empty(&self) -> bool {
        let Self { persisted, timers, notify, fault, sends, notes, answers, forgotten } = self;
        let is_silent = sends.is_empty() && notes.is_empty() && answers.is_empty() && forgotten.is_none();
        !persisted && timers.is_empty() && !notify && fault.is_none() && is_silent
    }
}

/// What a replica is called with. `S` are the settings of its protocol.
pub struct Context<'a, S> {
    /// The replica's local time, in microseconds.
    pub now_us: u64,
    /// The protocol's settings.
    pub settings: &'a S,
    /// Where its random numbers come from.
    pub random: &'a mut dyn Random,
    /// Where its effects go.
    pub effects: &'a mut Effects,
}

impl<S> Context<'_, S> {
    /// Sends a message.
    #[inline]
    pub fn send(&mut self, to: ReplicaId, message: impl Into<AnyMessage>) {
        self.effects.sends.push((to, message.into()));
    }

    /// Says why something happened.
    #[inline]
    pub fn note(&mut self, note: impl Into<AnyNote>) {
        self.effects.notes.push(note.into());
    }

    /// Says that a log is about to forget its first entries.
    pub fn forget(&mut self, log: &Log) {
        self.effects.forgotten.get_or_insert_with(|| log.clone());
    }

    /// Answers what a client asked.
    #[inline]
    pub fn answer(&mut self, ticket: u32, answer: Answer) {
        self.effects.answers.push((ticket, answer));
    }

    /// Says that the election state was written durably, which is so before any message of this call leaves.
    #[inline]
    pub fn persist(&mut self) {
        self.effects.persisted = true;
    }

    /// Has the listeners told what is committed and who leads.
    #[inline]
    pub fn notify(&mut self) {
        self.effects.notify = true;
    }

    /// Stops the replica for good, with a reason.
    #[inline]
    pub fn fail(&mut self, fault: Fault) {
        self.effects.fault = Some(fault);
    }

    /// Whether the replica was stopped during this call.
    #[inline]
    pub fn has_failed(&mut self) -> bool {
        self.effects.fault.is_some()
    }

    /// Arms `timer` in `table` to go off after `after_us`.
    #[inline]
    pub fn arm(&mut self, table: &mut TimerTable, timer: Timer, after_us: u64) {
        table.arm(timer, self.now_us, self.now_us.saturating_add(after_us));
        self.effects.timers.push(timer);
    }

    /// Arms `timer` again with the deadline it already had.
    #[inline]
    pub fn rearm(&mut self, table: &mut TimerTable, timer: Timer) {
        let at_us = table.deadline_us(timer);
        table.arm(timer, self.now_us, at_us);
        self.effects.timers.push(timer);
    }

    /// Stops `timer`.
    #[inline]
    pub fn disarm(&mut self, table: &mut TimerTable, timer: Timer) {
        if table.disarm(timer) {
            self.effects.timers.push(timer);
        }
    }
}
