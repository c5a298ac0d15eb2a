//! The state machine behind a replica, and what it is told (spec 3.6; the paper's lastApplied).
//!
//! A listener is fed every committed record once, in order, and keeps a small map of keys to values; a wrong commit so
//! shows as a different map. It is told who leads at most twice an epoch: that nobody is known, then who. The leader
//! itself hears that it leads only when its own first record of the epoch has been fed to it, and nothing is told while
//! it is resigned (KAFKA-17333).
//!
//! In the paper's Raft it also keeps sessions (dissertation §6.3): a client numbers its commands, and a number of a session
//! runs once, however often it stands in the log. What happens is decided by the log alone, so it is the same everywhere.

use super::digest::Encoder;
use super::ids::ReplicaId;
use super::log::{Entry, Log, Payload};

/// What the state machine remembers of a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Session {
    /// The index of the entry that opened it.
    pub id: u64,
    /// The number of the last command that ran; 0 before the first.
    pub number: u32,
    /// What came of that command.
    pub result: u64,
    /// The index of the last entry that named it.
    pub used: u64,
}

/// How sessions are kept.
#[derive(Clone, Copy, Debug)]
pub struct SessionRules {
    /// How many there are at most: with one more, the one that was used longest ago ends.
    pub most: usize,
    /// Whether a number runs once.
    pub runs_once: bool,
}

/// What came of a client's entry when it was applied.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Applied {
    /// The value of its key from then on, if it has one; of a new session its id.
    Value(Option<u64>),
    /// Its session has ended, or remembers a later command.
    Expired,
}

/// A replica's state machine.
#[derive(Clone, Debug, Default)]
pub struct Listener {
    next: u64,
    /// Rising by key.
    map: Vec<(u16, u64)>,
    heard: Option<(u32, Option<ReplicaId>)>,
    /// Rising by id.
    sessions: Vec<Session>,
    has_run_twice: bool,
    /// Whether it began with a snapshot.
    was_loaded: bool,
}

impl Listener {
    /// The offset of the next record it will be fed.
    #[must_use]
    pub const fn next_offset(&self) -> u64 {
        self.next
    }

    /// What it holds, rising by key.
    #[must_use]
    pub fn map(&self) -> &[(u16, u64)] {
        &self.map
    }

    /// The value of a key.
    #[must_use]
    pub fn value(&self, key: u16) -> Option<u64> {
        let place = self.map.binary_search_by_key(&key, |&(known, _)| known).ok()?;
        Some(self.map[place].1)
    }

    /// The open sessions, rising by id.
    #[must_use]
    pub fn sessions(&self) -> &[Session] {
        &self.sessions
    }

    /// Whether a command of a session ever changed it twice.
    #[must_use]
    pub const fn has_run_twice(&self) -> bool {
        self.has_run_twice
    }

    /// Whether more than the log that is there decides what it holds: sessions, or a snapshot.
    #[must_use]
    pub const fn has_more_than_the_log(&self) -> bool {
        self.was_loaded || !self.sessions.is_empty()
    }

    /// The last it heard of the leader: the epoch, and who leads it.
    #[must_use]
    pub const fn heard(&self) -> Option<(u32, Option<ReplicaId>)> {
        self.heard
    }

    /// Gives it what a snapshot holds in the place of all records before `next`.
    pub(in crate::raft) fn load(&mut self, next: u64, map: &[(u16, u64)], sessions: &[Session]) {
        if next != self.next {
            self.next = next;
            self.map = map.to_vec();
            self.sessions = sessions.to_vec();
            self.was_loaded = true;
        }
    }

    /// Feeds it what is committed; how many records that were.
    pub(in crate::raft) fn feed(&mut self, log: &Log, committed: u64) -> u64 {
        let before = self.next;
        while self.next < committed {
            let Some(entry) = log.get(self.next) else { break };
            if let Payload::Set { key, value } = entry.payload {
                self.set(key, value);
            }
            self.next += 1;
        }
        self.next - before
    }

    /// Feeds it the next entry of the paper's Raft.
    pub(in crate::raft) fn apply(&mut self, entry: Entry, rules: SessionRules) -> Applied {
        self.next += 1;
        match entry.payload {
            Payload::Set { key, value } => {
                self.set(key, value);
                Applied::Value(Some(value))
            }
            Payload::Read { key } => Applied::Value(self.value(key)),
            Payload::Register => Applied::Value(Some(self.register(rules.most))),
            Payload::Add { session: 0, key, by, .. } => Applied::Value(Some(self.add(key, by))),
            Payload::Add { session, number, key, by } => self.run(session.into(), number, key, by, rules.runs_once),
            _ => Applied::Value(None),
        }
    }

    fn set(&mut self, key: u16, value: u64) {
        match self.map.binary_search_by_key(&key, |&(known, _)| known) {
            Ok(place) => self.map[place].1 = value,
            Err(place) => self.map.insert(place, (key, value)),
        }
    }

    fn add(&mut self, key: u16, by: u8) -> u64 {
        let value = self.value(key).unwrap_or(0).wrapping_add(by.into());
        self.set(key, value);
        value
    }

    /// Opens a session that is named by the index of the entry that was just applied.
    fn register(&mut self, most: usize) -> u64 {
        while self.sessions.len() >= most.max(1) {
            let longest_unused = self.sessions.iter().enumerate().min_by_key(|(_, session)| session.used);
            let Some((place, _)) = longest_unused else { break };
            self.sessions.remove(place);
        }
        let id = self.next;
        self.sessions.push(Session { id, number: 0, result: 0, used: id });
        id
    }

    /// Runs a command of a session, or remembers what came of it.
    fn run(&mut self, id: u64, number: u32, key: u16, by: u8, runs_once: bool) -> Applied {
        let Some(place) = self.sessions.iter().position(|session| session.id == id) else { return Applied::Expired };
        self.sessions[place].used = self.next;
        let Session { number: last, result, .. } = self.sessions[place];
        if runs_once && number == last {
            return Applied::Value(Some(result));
        }
        if runs_once && number < last {
            return Applied::Expired;
        }
        self.has_run_twice |= number <= last;
        let result = self.add(key, by);
        let session = &mut self.sessions[place];
        (session.number, session.result) = (number.max(last), result);
        Applied::Value(Some(result))
    }

    /// Tells it who leads; whether that is news.
    pub(in crate::raft) fn tell(&mut self, epoch: u32, leader: Option<ReplicaId>) -> bool {
        // That nobody leads the epoch before the first is no news.
        let is_news = (epoch, leader) != (0, None)
            && self.heard.is_none_or(|heard| heard.0 < epoch || (heard.0 == epoch && heard.1.is_none()))
            && self.heard != Some((epoch, leader));
        if is_news {
            self.heard = Some((epoch, leader));
        }
        is_news
    }

    pub(in crate::raft) fn encode(&self, out: &mut Encoder) {
        out.u64(self.next);
        self.encode_state(out);
        out.u8(u8::from(self.heard.is_some()));
        if let Some((epoch, leader)) = self.heard {
            out.u32(epoch);
            out.u8(leader.map_or(u8::MAX, |id| id.0));
        }
    }

    /// Writes what it holds.
    pub fn encode_state(&self, out: &mut Encoder) {
        for &(key, value) in &self.map {
            out.u32(key.into());
            out.u64(value);
        }
        encode_sessions(&self.sessions, out);
    }
}

/// Writes sessions for a digest; nothing where there are none.
pub(in crate::raft) fn encode_sessions(sessions: &[Session], out: &mut Encoder) {
    for session in sessions {
        out.u64(session.id);
        out.u32(session.number);
        out.u64(session.result);
        out.u64(session.used);
    }
}
