//! A simulated client of the cluster: its request queue, and how it handles redirects, timeouts and retries (Raft §8).
//!
//! A client has at most one request in flight, addressed to the node that it presumes to be the leader. It follows
//! redirects, backs off if no leader is known, and tries the next node after a timeout. It retains the last
//! [`KEPT_MAX`] completed requests for display, and counts the outcomes of all.
//!
//! The client performs no I/O. Its methods output what to send and what to trace as [`ClientEffect`]s.

use super::message::{ClientOperation, Reply, ReplyStatus, RequestMessage};
use super::note::ClientNote;
use super::request::{AppendedAt, ClientRequest, Outcome, Tally};
use crate::executor::{MICROS_PER_MILLI, NEVER};
use crate::raft::{Encoder, ReplicaId};
use std::collections::VecDeque;

/// The maximum number of queued requests per client.
pub const WAITING_MAX: usize = 50;
/// The number of completed requests that a client retains.
pub const KEPT_MAX: usize = 50;

/// The kind of write that a client issues.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[repr(u8)]
pub enum Writes {
    /// Sets a key, which is idempotent.
    #[default]
    Set = 0,
    /// Increments a key. A retry can be applied twice.
    Add = 1,
    /// Increments a key in a client session, which applies each request at most once.
    AddOnce = 2,
}

/// A client's timeouts, retry limit and kind of write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ClientOptions {
    /// The time to wait for a response.
    pub timeout_ms: u32,
    /// The delay before a retry when a rejection does not redirect to a known leader.
    pub backoff_ms: u32,
    /// The maximum number of attempts per request.
    pub attempts: u8,
    pub writes: Writes,
}

impl Default for ClientOptions {
    fn default() -> Self {
        Self { timeout_ms: 1_500, backoff_ms: 250, attempts: 5, writes: Writes::Set }
    }
}

/// The kinds of timer that a client has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClientTimer {
    /// The request timeout.
    Timeout,
    /// The end of the backoff before a retry.
    Retry,
    /// The next periodic write.
    Next,
}

/// The state of a simulated client.
#[derive(Clone, Debug)]
pub struct ClientState {
    options: ClientOptions,
    presumed_leader: ReplicaId,
    /// Oldest first: the completed requests, then the one in flight, then the queued ones.
    requests: VecDeque<ClientRequest>,
    /// The number of requests created, which is also the latest sequence number.
    last_request_number: u32,
    tally: Tally,
    /// When the current request's timer fires, in global microseconds; [`NEVER`] while the client is idle.
    request_deadline_us: u64,
    /// The purpose of the request timer: [`ClientTimer::Timeout`] while the client waits for a response, and
    /// [`ClientTimer::Retry`] while it backs off.
    request_timer: ClientTimer,
    /// The interval between periodic writes; 0 if there are none.
    write_interval_us: u64,
    /// When the next periodic write is due; [`NEVER`] if there is none.
    next_write_us: u64,
    /// How many times the request timer has been armed. This number is part of its event name.
    request_timer_number: u32,
    /// The same count for the timer of periodic writes.
    periodic_timer_number: u32,
    /// The session id; 0 without a session.
    session: u32,
}

/// An output of a client: a request to send, or a note for the trace.
pub(in crate::sim) enum ClientEffect {
    Send(ReplicaId, RequestMessage),
    Note(ClientNote),
}

impl ClientState {
    pub(in crate::sim) const fn new(options: ClientOptions) -> Self {
        Self {
            options,
            presumed_leader: ReplicaId(0),
            requests: VecDeque::new(),
            last_request_number: 0,
            tally: Tally { acknowledged: 0, refused: 0, unknown: 0, skipped: 0 },
            request_deadline_us: NEVER,
            request_timer: ClientTimer::Timeout,
            write_interval_us: 0,
            next_write_us: NEVER,
            request_timer_number: 0,
            periodic_timer_number: 0,
            session: 0,
        }
    }

    #[must_use]
    pub const fn options(&self) -> ClientOptions {
        self.options
    }

    /// The node that the client presumes to be the leader, and to which it sends its next request.
    #[must_use]
    pub const fn assumed_leader(&self) -> ReplicaId {
        self.presumed_leader
    }

    /// The retained requests, oldest first.
    pub fn requests(&self) -> impl DoubleEndedIterator<Item = &ClientRequest> {
        self.requests.iter()
    }

    /// The number of requests with each outcome.
    #[must_use]
    pub const fn tally(&self) -> Tally {
        self.tally
    }

    /// The interval between periodic writes; 0 if there are none.
    #[must_use]
    pub const fn every_us(&self) -> u64 {
        self.write_interval_us
    }

    /// The armed timers: deadline in global microseconds, kind, and how many times each has been armed.
    pub fn timers(&self) -> impl Iterator<Item = (u64, ClientTimer, u32)> {
        [
            (self.request_deadline_us, self.request_timer, self.request_timer_number),
            (self.next_write_us, ClientTimer::Next, self.periodic_timer_number),
        ]
        .into_iter()
        .filter(|(at_us, ..)| *at_us != NEVER)
    }

    /// The timer that fires first. Its deadline is [`NEVER`] if none is armed.
    pub(in crate::sim) fn first_timer(&self) -> (u64, ClientTimer) {
        if self.next_write_us < self.request_deadline_us {
            (self.next_write_us, ClientTimer::Next)
        } else {
            (self.request_deadline_us, self.request_timer)
        }
    }

    /// Whether the timer is armed, and has been armed exactly `number` times.
    pub(in crate::sim) fn has_timer(&self, timer: ClientTimer, number: u32) -> bool {
        self.timers().any(|(_, armed, armed_number)| (armed, armed_number) == (timer, number))
    }

    /// Postpones an armed timer by `by_us`.
    pub(in crate::sim) fn postpone_timer(&mut self, timer: ClientTimer, by_us: u64) {
        match timer {
            ClientTimer::Next => self.next_write_us += by_us,
            ClientTimer::Timeout | ClientTimer::Retry => self.request_deadline_us += by_us,
        }
    }

    fn arm_request_timer(&mut self, at_us: u64, timer: ClientTimer) {
        self.request_deadline_us = at_us;
        self.request_timer = timer;
        self.request_timer_number = self.request_timer_number.wrapping_add(1);
    }

    fn queued_count(&self) -> usize {
        self.requests.iter().filter(|request| request.outcome == Outcome::Waits).count()
    }

    pub(in crate::sim) fn is_full(&self) -> bool {
        self.queued_count() >= WAITING_MAX
    }

    /// Starts periodic writes, with the first one due now. An interval of 0 stops them.
    pub(in crate::sim) fn set_rate(&mut self, every_us: u64, now_us: u64) {
        self.write_interval_us = every_us;
        self.next_write_us = if every_us == 0 { NEVER } else { now_us };
        self.periodic_timer_number = self.periodic_timer_number.wrapping_add(1);
    }

    /// Queues a write of the configured [kind](Writes). An increment gets its session id later, when it is sent.
    pub(in crate::sim) fn write(&mut self, key: u16, value: u64, now_us: u64, effects: &mut Vec<ClientEffect>) {
        let operation =
            if self.options.writes == Writes::Set { ClientOperation::Set } else { ClientOperation::Add { session: 0 } };
        self.request(operation, key, value, now_us, effects);
    }

    /// Queues a request, and sends it if the client is idle.
    pub(in crate::sim) fn request(
        &mut self,
        operation: ClientOperation,
        key: u16,
        value: u64,
        now_us: u64,
        effects: &mut Vec<ClientEffect>,
    ) {
        let request = self.new_request(operation, key, value);
        self.requests.push_back(request);
        if self.request_deadline_us == NEVER {
            self.send_next(now_us, effects);
        }
    }

    const fn new_request(&mut self, operation: ClientOperation, key: u16, value: u64) -> ClientRequest {
        self.last_request_number += 1;
        ClientRequest {
            number: self.last_request_number,
            operation,
            key,
            value,
            result: None,
            attempts: 0,
            is_doubtful: false,
            outcome: Outcome::Waits,
            appended_at: Vec::new(),
        }
    }

    /// Stops the request timer, drops the oldest completed requests beyond [`KEPT_MAX`], and sends the first queued
    /// request, if any.
    fn send_next(&mut self, now_us: u64, effects: &mut Vec<ClientEffect>) {
        self.request_deadline_us = NEVER;
        let is_settled = |request: &&ClientRequest| !matches!(request.outcome, Outcome::Waits | Outcome::Asked);
        while self.requests.iter().filter(is_settled).count() > KEPT_MAX {
            self.requests.pop_front();
        }
        let Some(index) = self.requests.iter().position(|request| request.outcome == Outcome::Waits) else { return };
        // With `AddOnce`, an increment needs a session. If the client has none, a registration is inserted before the
        // increment and is sent first.
        let is_increment = matches!(self.requests[index].operation, ClientOperation::Add { .. });
        if is_increment && self.options.writes == Writes::AddOnce && self.session == 0 {
            let register = self.new_request(ClientOperation::Register, 0, 0);
            self.requests.insert(index, register);
        }
        self.requests[index].outcome = Outcome::Asked;
        self.send(now_us, effects);
    }

    /// Sends or resends the current request.
    fn send(&mut self, now_us: u64, effects: &mut Vec<ClientEffect>) {
        let to = self.presumed_leader;
        let Some(request) = self.requests.iter_mut().find(|request| request.outcome == Outcome::Asked) else {
            return;
        };
        if matches!(request.operation, ClientOperation::Add { .. }) {
            request.operation = ClientOperation::Add { session: self.session };
        }
        let ClientRequest { number, operation, attempts: attempt, key, value, .. } = *request;
        request.attempts += 1;
        self.arm_request_timer(now_us + u64::from(self.options.timeout_ms) * MICROS_PER_MILLI, ClientTimer::Timeout);
        effects.push(ClientEffect::Note(ClientNote::Asked { number, attempt, to }));
        effects.push(ClientEffect::Send(to, RequestMessage { number, attempt, operation, key, value }));
    }

    /// Handles an expired timer. `client` is this client's index, and `replicas` is the number of nodes.
    pub(in crate::sim) fn on_timer(
        &mut self,
        timer: ClientTimer,
        client: u8,
        replicas: u8,
        now_us: u64,
        effects: &mut Vec<ClientEffect>,
    ) {
        match timer {
            ClientTimer::Next => {
                self.next_write_us = now_us + self.write_interval_us;
                self.periodic_timer_number = self.periodic_timer_number.wrapping_add(1);
                if self.is_full() {
                    self.tally.skipped += 1;
                    effects.push(ClientEffect::Note(ClientNote::Skipped));
                } else {
                    // Each client writes to a key of its own. A `Set` stores the request's sequence number, and an
                    // `Add` adds 1.
                    let value =
                        if self.options.writes == Writes::Set { u64::from(self.last_request_number) + 1 } else { 1 };
                    self.write(u16::from(client) + 1, value, now_us, effects);
                }
            }
            ClientTimer::Retry => self.send(now_us, effects),
            ClientTimer::Timeout => {
                // Try the next node. The silent one may have accepted the request, so the outcome is in doubt.
                let silent_node = self.presumed_leader;
                self.presumed_leader = ReplicaId((silent_node.0 + 1) % replicas);
                let Some(request) = self.current_request() else { return };
                request.is_doubtful = true;
                effects.push(ClientEffect::Note(ClientNote::TimedOut { number: request.number, by: silent_node }));
                if request.attempts < self.options.attempts {
                    self.send(now_us, effects);
                } else {
                    self.abandon_request(now_us, effects);
                }
            }
        }
    }

    fn current_request(&mut self) -> Option<&mut ClientRequest> {
        self.requests.iter_mut().find(|request| request.outcome == Outcome::Asked)
    }

    /// Ends the current request without success, and sends the next one. The outcome is unknown if any attempt may have
    /// been accepted, and is otherwise a rejection.
    fn abandon_request(&mut self, now_us: u64, effects: &mut Vec<ClientEffect>) {
        let Some(request) = self.current_request() else { return };
        let (number, is_unknown) = (request.number, request.is_doubtful);
        request.outcome = if is_unknown { Outcome::Unknown } else { Outcome::Refused };
        if is_unknown {
            self.tally.unknown += 1;
        } else {
            self.tally.refused += 1;
        }
        effects.push(ClientEffect::Note(ClientNote::GaveUp { number, is_unknown }));
        self.send_next(now_us, effects);
    }

    /// Handles a response from the node `from`. `replicas` is the number of nodes.
    ///
    /// A successful response completes the request, no matter which attempt it answers. This holds even if the client
    /// has abandoned the request with an unknown outcome. The tally then counts that request as acknowledged instead.
    pub(in crate::sim) fn on_reply(
        &mut self,
        from: ReplicaId,
        reply: Reply,
        replicas: u8,
        now_us: u64,
        effects: &mut Vec<ClientEffect>,
    ) {
        let number = reply.number;
        let Some(request) = self.requests.iter_mut().find(|request| request.number == number) else {
            effects.push(ClientEffect::Note(ClientNote::Stale { number }));
            return;
        };
        let is_current = request.outcome == Outcome::Asked;
        match reply.status {
            ReplyStatus::Answered { offset, value } if is_current || request.outcome == Outcome::Unknown => {
                request.outcome = Outcome::Acknowledged { offset };
                request.result = value;
                let operation = request.operation;
                if operation == ClientOperation::Register {
                    self.session = value.and_then(|id| u32::try_from(id).ok()).unwrap_or(0);
                }
                self.tally.acknowledged += 1;
                self.presumed_leader = from;
                effects.push(ClientEffect::Note(ClientNote::Heard { number, operation, value }));
                if is_current {
                    self.send_next(now_us, effects);
                } else {
                    self.tally.unknown -= 1;
                }
            }
            ReplyStatus::Expired if is_current => {
                self.session = 0;
                effects.push(ClientEffect::Note(ClientNote::SessionEnded { number }));
                self.abandon_request(now_us, effects);
            }
            ReplyStatus::Committed { offset } if is_current || request.outcome == Outcome::Unknown => {
                request.outcome = Outcome::Acknowledged { offset };
                self.tally.acknowledged += 1;
                self.presumed_leader = from;
                if is_current {
                    effects.push(ClientEffect::Note(ClientNote::Acknowledged { number, offset }));
                    self.send_next(now_us, effects);
                } else {
                    self.tally.unknown -= 1;
                    effects.push(ClientEffect::Note(ClientNote::AcknowledgedLate { number, offset }));
                }
            }
            // Ignore a response that is not for the latest attempt of the current request. Also ignore one that arrives
            // during the backoff, because it duplicates the rejection that started the backoff.
            _ if !is_current || reply.attempt + 1 != request.attempts || self.request_timer != ClientTimer::Timeout => {
                effects.push(ClientEffect::Note(ClientNote::Stale { number }));
            }
            // The latest attempt failed. Follow a redirect at once, and otherwise back off before the retry.
            status => {
                request.is_doubtful |= status == ReplyStatus::OutcomeUnknown;
                let is_last_attempt = request.attempts >= self.options.attempts;
                let leader = match status {
                    ReplyStatus::Declined { leader } => leader.filter(|leader| *leader != from && leader.0 < replicas),
                    _ => None,
                };
                let to = match (leader, status) {
                    (Some(leader), _) => leader,
                    // A node with a full buffer is the leader, so the client stays with it.
                    (None, ReplyStatus::Full) => from,
                    (None, ReplyStatus::Transferring { to }) => to,
                    (None, _) => ReplicaId((from.0 + 1) % replicas),
                };
                self.presumed_leader = to;
                if is_last_attempt {
                    self.abandon_request(now_us, effects);
                } else if leader.is_some() {
                    effects.push(ClientEffect::Note(ClientNote::Redirected { number, to }));
                    self.send(now_us, effects);
                } else {
                    effects.push(ClientEffect::Note(ClientNote::BacksOff { number, to }));
                    self.arm_request_timer(
                        now_us + u64::from(self.options.backoff_ms) * MICROS_PER_MILLI,
                        ClientTimer::Retry,
                    );
                }
            }
        }
    }

    /// Records where a node appended a request. This is for display only; the client never acts on it.
    pub(in crate::sim) fn record_append(&mut self, number: u32, appended_at: AppendedAt) {
        if let Some(request) = self.requests.iter_mut().find(|request| request.number == number) {
            request.appended_at.push(appended_at);
        }
    }

    pub(in crate::sim) fn encode(&self, out: &mut Encoder) {
        out.u32(self.options.timeout_ms);
        out.u32(self.options.backoff_ms);
        out.u8(self.options.attempts);
        out.u8(self.presumed_leader.0);
        out.u32(self.last_request_number);
        for request in &self.requests {
            out.u32(request.number);
            out.u32(request.key.into());
            out.u64(request.value);
            out.u8(request.attempts);
            out.bool(request.is_doubtful);
            request.operation.encode(out);
            match request.outcome {
                Outcome::Waits => out.u8(0),
                Outcome::Asked => out.u8(1),
                Outcome::Acknowledged { offset } => {
                    out.u8(2);
                    out.u64(offset);
                }
                Outcome::Refused => out.u8(3),
                Outcome::Unknown => out.u8(4),
            }
        }
        out.u64(self.request_deadline_us);
        out.u8(self.request_timer as u8);
        out.u64(self.write_interval_us);
        out.u64(self.next_write_us);
        out.u32(self.request_timer_number);
        out.u32(self.periodic_timer_number);
        // The kind of write and the session are omitted for `Set`, which preserves the digests of runs that predate the
        // other kinds of write.
        if self.options.writes != Writes::Set {
            out.u8(self.options.writes as u8);
            out.u32(self.session);
        }
    }
}
