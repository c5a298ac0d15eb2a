//! A client's request queue, redirects, timeouts and retries.
//!
//! A client has at most one request in flight, addressed to the presumed leader. It follows redirects, backs off if no
//! leader is known, and tries the next node after a timeout. It retains the last [`KEPT_MAX`] completed requests and
//! counts all of them.

use super::message::{Ask, ClientOperation, Reply, ReplyStatus};
use super::note::ClientNote;
use super::request::{AppendedAt, ClientRequest, Outcome, Tally};
use crate::executor::{MICROS_PER_MILLI, NEVER};
use crate::raft::{Encoder, ReplicaId};
use std::collections::VecDeque;

/// The most requests that wait at a client.
pub const WAITING_MAX: usize = 50;
/// The settled requests that are remembered.
pub const KEPT_MAX: usize = 50;

/// What the writes of a client do.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[repr(u8)]
pub enum Writes {
    /// They set a key. To do that twice does no harm.
    #[default]
    Set = 0,
    /// They add to a key, and again if they are sent again.
    Add = 1,
    /// They add to a key in a session, where each runs once.
    AddOnce = 2,
}

/// How a client behaves.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ClientOptions {
    /// How long it waits for an answer, in milliseconds.
    pub timeout_ms: u32,
    /// How long it waits before it asks again, when nobody is known to lead, in milliseconds.
    pub backoff_ms: u32,
    /// How often it sends a request at most.
    pub attempts: u8,
    /// What its writes do.
    pub writes: Writes,
}

impl Default for ClientOptions {
    fn default() -> Self {
        Self { timeout_ms: 1_500, backoff_ms: 250, attempts: 5, writes: Writes::Set }
    }
}

/// What a client waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClientTimer {
    /// The answer is late.
    Timeout,
    /// It asks again.
    Retry,
    /// It has something new to set.
    Next,
}

#[derive(Clone, Debug)]
pub struct ClientState {
    options: ClientOptions,
    believes: ReplicaId,
    /// Oldest first: settled ones, then the one on its way, then those that wait.
    requests: VecDeque<ClientRequest>,
    sent: u32,
    tally: Tally,
    /// The timeout or the retry of the request on its way: when, and which.
    alarm: (u64, ClientTimer),
    every_us: u64,
    next_us: u64,
    /// How often the timeout or the retry was set, and how often the next request was.
    alarms: (u32, u32),
    /// Its session; 0 without one.
    session: u32,
}

/// What a client does: it sends, or it has something to say.
pub(in crate::sim) enum Act {
    Send(ReplicaId, Ask),
    Note(ClientNote),
}

impl ClientState {
    pub(in crate::sim) const fn new(options: ClientOptions) -> Self {
        Self {
            options,
            believes: ReplicaId(0),
            requests: VecDeque::new(),
            sent: 0,
            tally: Tally { acknowledged: 0, refused: 0, unknown: 0, skipped: 0 },
            alarm: (NEVER, ClientTimer::Timeout),
            every_us: 0,
            next_us: NEVER,
            alarms: (0, 0),
            session: 0,
        }
    }

    /// How it behaves.
    #[must_use]
    pub const fn options(&self) -> ClientOptions {
        self.options
    }

    /// Whom it believes to lead.
    #[must_use]
    pub const fn believes(&self) -> ReplicaId {
        self.believes
    }

    /// The requests that are remembered, oldest first.
    pub fn requests(&self) -> impl DoubleEndedIterator<Item = &ClientRequest> {
        self.requests.iter()
    }

    /// How many requests ended how.
    #[must_use]
    pub const fn tally(&self) -> Tally {
        self.tally
    }

    /// How often it has something new to set, in microseconds; 0: only when told.
    #[must_use]
    pub const fn every_us(&self) -> u64 {
        self.every_us
    }

    /// Its alarms that are set: when, in global microseconds, which, and under which number.
    pub fn alarms(&self) -> impl Iterator<Item = (u64, ClientTimer, u32)> {
        [(self.alarm.0, self.alarm.1, self.alarms.0), (self.next_us, ClientTimer::Next, self.alarms.1)]
            .into_iter()
            .filter(|(at_us, ..)| *at_us != NEVER)
    }

    /// The alarm that goes off first.
    pub(in crate::sim) fn first_alarm(&self) -> (u64, ClientTimer) {
        if self.next_us < self.alarm.0 { (self.next_us, ClientTimer::Next) } else { self.alarm }
    }

    /// Whether that alarm is set, under that number.
    pub(in crate::sim) fn has_alarm(&self, alarm: ClientTimer, number: u32) -> bool {
        self.alarms().any(|(_, set, n)| (set, n) == (alarm, number))
    }

    pub(in crate::sim) fn push_back(&mut self, alarm: ClientTimer, by_us: u64) {
        match alarm {
            ClientTimer::Next => self.next_us += by_us,
            ClientTimer::Timeout | ClientTimer::Retry => self.alarm.0 += by_us,
        }
    }

    fn set(&mut self, at_us: u64, alarm: ClientTimer) {
        self.alarm = (at_us, alarm);
        self.alarms.0 = self.alarms.0.wrapping_add(1);
    }

    fn waiting(&self) -> usize {
        self.requests.iter().filter(|request| request.outcome == Outcome::Waits).count()
    }

    pub(in crate::sim) fn is_full(&self) -> bool {
        self.waiting() >= WAITING_MAX
    }

    pub(in crate::sim) fn set_rate(&mut self, every_us: u64, now_us: u64) {
        self.every_us = every_us;
        self.next_us = if every_us == 0 { NEVER } else { now_us };
        self.alarms.1 = self.alarms.1.wrapping_add(1);
    }

    /// It has something to write, and does so as it always writes.
    pub(in crate::sim) fn write(&mut self, key: u16, value: u64, now_us: u64, acts: &mut Vec<Act>) {
        let want =
            if self.options.writes == Writes::Set { ClientOperation::Set } else { ClientOperation::Add { session: 0 } };
        self.request(want, key, value, now_us, acts);
    }

    /// It wants something.
    pub(in crate::sim) fn request(
        &mut self,
        want: ClientOperation,
        key: u16,
        value: u64,
        now_us: u64,
        acts: &mut Vec<Act>,
    ) {
        let request = self.new_request(want, key, value);
        self.requests.push_back(request);
        if self.alarm.0 == NEVER {
            self.begin(now_us, acts);
        }
    }

    const fn new_request(&mut self, want: ClientOperation, key: u16, value: u64) -> ClientRequest {
        self.sent += 1;
        ClientRequest {
            number: self.sent,
            want,
            key,
            value,
            result: None,
            attempts: 0,
            is_doubtful: false,
            outcome: Outcome::Waits,
            taken: Vec::new(),
        }
    }

    /// Sends the first request that waits, if there is one.
    fn begin(&mut self, now_us: u64, acts: &mut Vec<Act>) {
        self.alarm.0 = NEVER;
        let is_settled = |request: &&ClientRequest| !matches!(request.outcome, Outcome::Waits | Outcome::Asked);
        while self.requests.iter().filter(is_settled).count() > KEPT_MAX {
            self.requests.pop_front();
        }
        let Some(place) = self.requests.iter().position(|request| request.outcome == Outcome::Waits) else { return };
        // A command that is to run once needs a session first.
        let is_command = matches!(self.requests[place].want, ClientOperation::Add { .. });
        if is_command && self.options.writes == Writes::AddOnce && self.session == 0 {
            let register = self.new_request(ClientOperation::Register, 0, 0);
            self.requests.insert(place, register);
        }
        self.requests[place].outcome = Outcome::Asked;
        self.send(now_us, acts);
    }

    /// Sends the request that is on its way, for the first time or again.
    fn send(&mut self, now_us: u64, acts: &mut Vec<Act>) {
        let to = self.believes;
        let Some(request) = self.requests.iter_mut().find(|request| request.outcome == Outcome::Asked) else {
            return;
        };
        if matches!(request.want, ClientOperation::Add { .. }) {
            request.want = ClientOperation::Add { session: self.session };
        }
        let ClientRequest { number, want, attempts: attempt, key, value, .. } = *request;
        request.attempts += 1;
        self.set(now_us + u64::from(self.options.timeout_ms) * MICROS_PER_MILLI, ClientTimer::Timeout);
        acts.push(Act::Note(ClientNote::Asked { number, attempt, to }));
        acts.push(Act::Send(to, Ask { number, attempt, want, key, value }));
    }

    /// An alarm goes off.
    pub(in crate::sim) fn wake(
        &mut self,
        alarm: ClientTimer,
        client: u8,
        replicas: u8,
        now_us: u64,
        acts: &mut Vec<Act>,
    ) {
        match alarm {
            ClientTimer::Next => {
                self.next_us = now_us + self.every_us;
                self.alarms.1 = self.alarms.1.wrapping_add(1);
                if self.is_full() {
                    self.tally.skipped += 1;
                    acts.push(Act::Note(ClientNote::Skipped));
                } else {
                    let value = if self.options.writes == Writes::Set { u64::from(self.sent) + 1 } else { 1 };
                    self.write(u16::from(client) + 1, value, now_us, acts);
                }
            }
            ClientTimer::Retry => self.send(now_us, acts),
            ClientTimer::Timeout => {
                let by = self.believes;
                self.believes = ReplicaId((by.0 + 1) % replicas);
                let Some(request) = self.asked() else { return };
                request.is_doubtful = true;
                acts.push(Act::Note(ClientNote::TimedOut { number: request.number, by }));
                if request.attempts < self.options.attempts {
                    self.send(now_us, acts);
                } else {
                    self.give_up(now_us, acts);
                }
            }
        }
    }

    fn asked(&mut self) -> Option<&mut ClientRequest> {
        self.requests.iter_mut().find(|request| request.outcome == Outcome::Asked)
    }

    fn give_up(&mut self, now_us: u64, acts: &mut Vec<Act>) {
        let Some(request) = self.asked() else { return };
        let (number, is_unknown) = (request.number, request.is_doubtful);
        request.outcome = if is_unknown { Outcome::Unknown } else { Outcome::Refused };
        if is_unknown {
            self.tally.unknown += 1;
        } else {
            self.tally.refused += 1;
        }
        acts.push(Act::Note(ClientNote::GaveUp { number, is_unknown }));
        self.begin(now_us, acts);
    }

    /// An answer comes.
    pub(in crate::sim) fn hear(
        &mut self,
        from: ReplicaId,
        reply: Reply,
        replicas: u8,
        now_us: u64,
        acts: &mut Vec<Act>,
    ) {
        let number = reply.number;
        let Some(request) = self.requests.iter_mut().find(|request| request.number == number) else {
            acts.push(Act::Note(ClientNote::Stale { number }));
            return;
        };
        let is_current = request.outcome == Outcome::Asked;
        match reply.says {
            ReplyStatus::Answered { offset, value } if is_current || request.outcome == Outcome::Unknown => {
                request.outcome = Outcome::Acknowledged { offset };
                request.result = value;
                let want = request.want;
                if want == ClientOperation::Register {
                    self.session = value.and_then(|id| u32::try_from(id).ok()).unwrap_or(0);
                }
                self.tally.acknowledged += 1;
                self.believes = from;
                acts.push(Act::Note(ClientNote::Heard { number, want, value }));
                if is_current {
                    self.begin(now_us, acts);
                } else {
                    self.tally.unknown -= 1;
                }
            }
            ReplyStatus::Expired if is_current => {
                self.session = 0;
                acts.push(Act::Note(ClientNote::SessionEnded { number }));
                self.give_up(now_us, acts);
            }
            ReplyStatus::Committed { offset } if is_current || request.outcome == Outcome::Unknown => {
                request.outcome = Outcome::Acknowledged { offset };
                self.tally.acknowledged += 1;
                self.believes = from;
                if is_current {
                    acts.push(Act::Note(ClientNote::Acknowledged { number, offset }));
                    self.begin(now_us, acts);
                } else {
                    self.tally.unknown -= 1;
                    acts.push(Act::Note(ClientNote::AcknowledgedLate { number, offset }));
                }
            }
            // Only the answer to the last attempt has something to say about where to go next.
            _ if !is_current || reply.attempt + 1 != request.attempts || self.alarm.1 != ClientTimer::Timeout => {
                acts.push(Act::Note(ClientNote::Stale { number }));
            }
            says => {
                request.is_doubtful |= says == ReplyStatus::NoLonger;
                let is_spent = request.attempts >= self.options.attempts;
                let leader = match says {
                    ReplyStatus::Declined { leader } => leader.filter(|leader| *leader != from && leader.0 < replicas),
                    _ => None,
                };
                let to = match (leader, says) {
                    (Some(leader), _) => leader,
                    (None, ReplyStatus::Full) => from,
                    (None, ReplyStatus::HandsOver { to }) => to,
                    (None, _) => ReplicaId((from.0 + 1) % replicas),
                };
                self.believes = to;
                if is_spent {
                    self.give_up(now_us, acts);
                } else if leader.is_some() {
                    acts.push(Act::Note(ClientNote::Redirected { number, to }));
                    self.send(now_us, acts);
                } else {
                    acts.push(Act::Note(ClientNote::BacksOff { number, to }));
                    self.set(now_us + u64::from(self.options.backoff_ms) * MICROS_PER_MILLI, ClientTimer::Retry);
                }
            }
        }
    }

    /// A node put a request somewhere: what people may know and the client does not.
    pub(in crate::sim) fn note_taken(&mut self, number: u32, taken: AppendedAt) {
        if let Some(request) = self.requests.iter_mut().find(|request| request.number == number) {
            request.taken.push(taken);
        }
    }

    pub(in crate::sim) fn encode(&self, out: &mut Encoder) {
        out.u32(self.options.timeout_ms);
        out.u32(self.options.backoff_ms);
        out.u8(self.options.attempts);
        out.u8(self.believes.0);
        out.u32(self.sent);
        for request in &self.requests {
            out.u32(request.number);
            out.u32(request.key.into());
            out.u64(request.value);
            out.u8(request.attempts);
            out.bool(request.is_doubtful);
            request.want.encode(out);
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
        out.u64(self.alarm.0);
        out.u8(self.alarm.1 as u8);
        out.u64(self.every_us);
        out.u64(self.next_us);
        out.u32(self.alarms.0);
        out.u32(self.alarms.1);
        if self.options.writes != Writes::Set {
            out.u8(self.options.writes as u8);
            out.u32(self.session);
        }
    }
}
