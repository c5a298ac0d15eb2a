//! The timers of one replica, in either protocol.
//!
//! The deadlines are in one densely indexed table, in the replica's local microseconds. The replica only sets the
//! deadlines, and its [`RaftClient`](super::RaftClient) schedules the tasks that fire the timers.
//!
//! A timer's *number* counts how often it has been armed. The number gives each expiry a unique event name, such as
//! `timer 3 election timeout #4` on node 3. Stored runs use these names to refer to a timer.

use super::digest::Encoder;
use super::ids::ReplicaId;
use crate::executor::NEVER;

/// The purpose of a timer. If several timers have the same deadline, the event is named after the one whose kind is
/// declared first. The discriminants are hashed into the [digests](Encoder) that verify replays, so a new kind must be
/// added at the end.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[repr(u8)]
pub enum TimerKind {
    /// The election timeout.
    Election = 0,
    /// How long a KRaft follower waits for a successful Fetch from its leader before it seeks election.
    Fetch = 1,
    /// The period in which a leader must hear from a majority.
    CheckQuorum = 2,
    /// A KRaft leader's next announcement (BeginQuorumEpoch) to the voters that are not fetching from it.
    BeginQuorumEpoch = 3,
    /// The timeout of a request to a peer.
    Request = 4,
    /// The backoff before a request to a peer is retried.
    RetryBackoff = 5,
    /// The earliest deadline of the Fetch requests that a KRaft leader is holding until it has new records.
    LongPoll = 6,
    /// The timeout of a graceful shutdown.
    Shutdown = 7,
    /// The time for which a KRaft leader accumulates appended records before it writes them.
    Linger = 8,
    /// A leader's next heartbeat in the paper's Raft.
    Heartbeat = 9,
    /// A KRaft replica's next check that its entry in the voter set is up to date.
    UpdateVoter = 10,
    /// The timeout of a KRaft voter change.
    VoterChange = 11,
    /// The timeout of a leadership transfer in the paper's Raft.
    Transfer = 12,
    /// How long a leader in the paper's Raft waits for a new voter that makes no progress in catching up.
    CatchUp = 13,
}

/// The number of timers that are not per peer. The per-peer timers follow them in the table.
const SINGLE_TIMERS: usize = 12;
/// The indexes of the timers that were added after the preview, the release before 1.0. They are skipped when a digest
/// is computed to verify a run from that release.
const AFTER_PREVIEW: std::ops::Range<usize> = 8..SINGLE_TIMERS;

/// Identifies one timer of a replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Timer {
    pub kind: TimerKind,
    /// The peer, for `Request` and `RetryBackoff`.
    pub peer: Option<ReplicaId>,
}

impl Timer {
    /// A timer that is not per peer.
    #[must_use]
    #[inline]
    pub const fn new(kind: TimerKind) -> Self {
        Self { kind, peer: None }
    }

    /// A per-peer timer.
    #[must_use]
    #[inline]
    pub const fn of(kind: TimerKind, peer: ReplicaId) -> Self {
        Self { kind, peer: Some(peer) }
    }

    /// Encodes the timer for a [digest](Encoder). Unlike its table index, the encoding
    /// does not change when kinds are added.
    #[inline]
    pub fn encode(self, out: &mut Encoder) {
        if out.is_preview {
            // The preview wrote the index in its own table, which lacked the `AFTER_PREVIEW` timers.
            let index = self.index() - if self.peer.is_some() { AFTER_PREVIEW.len() } else { 0 };
            return out.u32(u32::try_from(index).unwrap_or(u32::MAX));
        }
        out.u8(self.kind as u8);
        out.u8(self.peer.map_or(u8::MAX, |id| id.0));
    }

    /// The timer's index in a [`TimerTable`]. The timers that are not per peer come first, followed by a `Request` and
    /// a `RetryBackoff` timer for each peer.
    #[must_use]
    #[inline]
    pub const fn index(self) -> usize {
        match (self.kind, self.peer) {
            (TimerKind::Request, Some(peer)) => SINGLE_TIMERS + 2 * peer.index(),
            (TimerKind::RetryBackoff, Some(peer)) => SINGLE_TIMERS + 1 + 2 * peer.index(),
            (TimerKind::LongPoll, _) => 4,
            (TimerKind::Shutdown, _) => 5,
            (TimerKind::Linger, _) => 6,
            (TimerKind::Heartbeat, _) => 7,
            (TimerKind::UpdateVoter, _) => 8,
            (TimerKind::VoterChange, _) => 9,
            (TimerKind::Transfer, _) => 10,
            (TimerKind::CatchUp, _) => 11,
            // The first four kinds use their discriminants as indexes. The later kinds cannot, because the
            // discriminants 4 and 5 belong to the per-peer kinds.
            (kind, _) => kind as usize,
        }
    }

    /// The inverse of [`index`](Self::index).
    #[must_use]
    #[inline]
    pub fn at_index(index: usize) -> Self {
        match index {
            0 => Self::new(TimerKind::Election),
            1 => Self::new(TimerKind::Fetch),
            2 => Self::new(TimerKind::CheckQuorum),
            3 => Self::new(TimerKind::BeginQuorumEpoch),
            4 => Self::new(TimerKind::LongPoll),
            5 => Self::new(TimerKind::Shutdown),
            6 => Self::new(TimerKind::Linger),
            7 => Self::new(TimerKind::Heartbeat),
            8 => Self::new(TimerKind::UpdateVoter),
            9 => Self::new(TimerKind::VoterChange),
            10 => Self::new(TimerKind::Transfer),
            11 => Self::new(TimerKind::CatchUp),
            per_peer => {
                let peer = ReplicaId(u8::try_from((per_peer - SINGLE_TIMERS) / 2).expect("at most 25 peers"));
                let kind = if per_peer % 2 == 0 { TimerKind::Request } else { TimerKind::RetryBackoff };
                Self::of(kind, peer)
            }
        }
    }

    /// The number of timers that a replica has in a cluster of `replicas` nodes.
    #[must_use]
    #[inline]
    pub const fn table_len(replicas: u8) -> usize {
        SINGLE_TIMERS + 2 * replicas as usize
    }
}

/// The state of one timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimerState {
    /// The deadline, in local microseconds; [`NEVER`] while disarmed.
    pub at_us: u64,
    /// The timer's full duration. Used only for drawing.
    pub length_us: u64,
    /// The timer's *number*: how many times it has been armed. It is part of the event name of the timer's expiry.
    pub number: u32,
}

/// All timers of one replica.
#[derive(Clone, Debug)]
pub struct TimerTable {
    states: Vec<TimerState>,
}

impl TimerTable {
    /// A table with every timer disarmed.
    #[must_use]
    #[inline]
    pub fn new(replicas: u8) -> Self {
        Self { states: vec![TimerState { at_us: NEVER, length_us: 0, number: 0 }; Timer::table_len(replicas)] }
    }

    #[must_use]
    #[inline]
    pub fn get(&self, timer: Timer) -> TimerState {
        self.states[timer.index()]
    }

    /// When `timer` is due, in local microseconds.
    #[must_use]
    #[inline]
    pub fn deadline_us(&self, timer: Timer) -> u64 {
        self.states[timer.index()].at_us
    }

    /// Whether `timer` is armed and due. A timer of length T that is armed at t expires at exactly t + T.
    #[must_use]
    #[inline]
    pub fn is_expired(&self, timer: Timer, now_us: u64) -> bool {
        self.states[timer.index()].at_us <= now_us
    }

    /// Arms `timer` with the deadline `at_us`, and increments its number.
    #[inline]
    pub fn arm(&mut self, timer: Timer, now_us: u64, at_us: u64) {
        let state = &mut self.states[timer.index()];
        state.at_us = at_us;
        state.length_us = at_us.saturating_sub(now_us);
        state.number = state.number.wrapping_add(1);
    }

    /// Makes an armed timer expire: brings its deadline forward to `now_us`, and keeps its number.
    #[inline]
    pub fn hurry(&mut self, timer: Timer, now_us: u64) {
        let state = &mut self.states[timer.index()];
        if state.at_us != NEVER {
            state.at_us = state.at_us.min(now_us);
        }
    }

    /// Postpones an armed timer by `by_us`, and keeps its number.
    #[inline]
    pub fn push_back(&mut self, timer: Timer, by_us: u64) {
        let state = &mut self.states[timer.index()];
        if state.at_us != NEVER {
            state.at_us = state.at_us.saturating_add(by_us).min(NEVER - 1);
            state.length_us = state.length_us.saturating_add(by_us);
        }
    }

    /// Moves the deadline of an armed timer to `at_us`. The timer's duration changes by the same amount, and its number
    /// stays the same.
    #[inline]
    pub fn set_deadline(&mut self, timer: Timer, at_us: u64) {
        let state = &mut self.states[timer.index()];
        if state.at_us != NEVER {
            state.length_us = state.length_us.saturating_add(at_us).saturating_sub(state.at_us);
            state.at_us = at_us;
        }
    }

    /// Disarms `timer`, and returns whether it was armed.
    #[inline]
    pub fn disarm(&mut self, timer: Timer) -> bool {
        let state = &mut self.states[timer.index()];
        let was_armed = state.at_us != NEVER;
        state.at_us = NEVER;
        was_armed
    }

    /// All armed timers.
    #[inline]
    pub fn armed(&self) -> impl Iterator<Item = (Timer, TimerState)> {
        self.states
            .iter()
            .enumerate()
            .filter(|(_, state)| state.at_us != NEVER)
            .map(|(index, state)| (Timer::at_index(index), *state))
    }

    /// The earliest deadline, in local microseconds; [`NEVER`] if no timer is armed.
    #[must_use]
    #[inline]
    pub fn first_deadline_us(&self) -> u64 {
        self.states.iter().map(|state| state.at_us).min().unwrap_or(NEVER)
    }

    /// The table of a stopped replica. All timers are disarmed, and keep their numbers.
    #[must_use]
    pub fn stopped(&self) -> Self {
        let disarmed = |state: &TimerState| TimerState { at_us: NEVER, length_us: 0, number: state.number };
        Self { states: self.states.iter().map(disarmed).collect() }
    }

    /// Erases deadlines, durations and numbers, and keeps only which timers are armed. An exhaustive search uses this
    /// to treat states that differ only in timing as equal.
    pub fn forget_times(&mut self) {
        for state in &mut self.states {
            let is_armed = state.at_us != NEVER;
            *state = TimerState { at_us: if is_armed { 0 } else { NEVER }, length_us: 0, number: u32::from(is_armed) };
        }
    }

    /// Continues the timer numbers after a restart, so that no event name is reused. Adds each number in `before`, the
    /// table from before the restart, to the same timer's number in this table.
    pub fn count_on(&mut self, before: &Self) {
        for (state, old) in self.states.iter_mut().zip(&before.states) {
            state.number = state.number.wrapping_add(old.number);
        }
    }

    /// Encodes the table for a [state digest](Encoder). Timers that were never armed are omitted, so a new kind of
    /// timer does not change the digests of runs that do not use it.
    #[inline]
    pub fn encode(&self, out: &mut Encoder) {
        if out.is_preview {
            for state in self.states[..AFTER_PREVIEW.start].iter().chain(&self.states[AFTER_PREVIEW.end..]) {
                out.u64(state.at_us);
                out.u32(state.number);
            }
            return;
        }
        for (index, state) in self.states.iter().enumerate().filter(|(_, state)| state.number > 0) {
            Timer::at_index(index).encode(out);
            out.u64(state.at_us);
            out.u32(state.number);
        }
        // This marks the end of the list.
        out.u8(u8::MAX);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_timer_has_its_own_index() {
        for index in 0..Timer::table_len(25) {
            assert_eq!(Timer::at_index(index).index(), index);
        }
    }

    #[test]
    fn a_timer_that_was_never_armed_is_not_in_a_digest() {
        let digest = |table: &TimerTable| {
            let mut out = Encoder::default();
            table.encode(&mut out);
            out.digest(0)
        };
        let mut table = TimerTable::new(3);
        table.arm(Timer::new(TimerKind::Election), 0, 6);
        // A longer table simulates additional kinds of timers.
        let mut longer = TimerTable::new(5);
        longer.arm(Timer::new(TimerKind::Election), 0, 6);
        assert_eq!(digest(&table), digest(&longer));
        longer.arm(Timer::of(TimerKind::Request, ReplicaId(4)), 0, 6);
        assert_ne!(digest(&table), digest(&longer));
    }

    #[test]
    fn timers_with_the_same_deadline_are_ordered_by_kind() {
        let mut table = TimerTable::new(3);
        table.arm(Timer::new(TimerKind::LongPoll), 0, 5);
        table.arm(Timer::of(TimerKind::Request, ReplicaId(2)), 0, 5);
        table.arm(Timer::new(TimerKind::Fetch), 0, 5);
        table.arm(Timer::new(TimerKind::Election), 0, 6);
        assert_eq!(table.first_deadline_us(), 5);
        let first = table.armed().min_by_key(|(timer, state)| (state.at_us, *timer));
        assert_eq!(first.map(|(timer, _)| timer.kind), Some(TimerKind::Fetch));
    }
}
