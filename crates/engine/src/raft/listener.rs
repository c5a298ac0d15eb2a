//! The replicated state machine. Kafka calls it a *listener* (`RaftClient.Listener`), because it is notified of
//! committed records and of leader changes.
//!
//! The state is a small key-value map, so an incorrect commit shows as a difference between the replicas' maps. In the
//! paper's Raft, the state also includes client sessions (dissertation §6.3). A client gives each command a sequence
//! number, and the command is executed once, even if the log contains duplicates.
//!
//! # Invariants
//!
//! - Committed records are applied in log order, each at most once. A restart discards the state, which is then rebuilt
//!   from the snapshot and the log.
//! - The map and the sessions depend only on the committed entries, so all replicas compute the same results.
//! - In KRaft, the listener gets at most two leader notifications per epoch (term): first that the leader is unknown,
//!   then its id.
//! - A KRaft leader's listener is notified of its leadership only after the first record of the epoch is applied. It
//!   gets no leader notification while the replica is in the Resigned role (KAFKA-17333).

use super::digest::Encoder;
use super::ids::ReplicaId;
use super::log::{Entry, Log, Payload};

/// A client session.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Session {
    /// The index of the entry that registered the session.
    pub id: u64,
    /// The sequence number of the last executed command; 0 before the first.
    pub number: u32,
    /// The result of the last executed command, which is returned again for a duplicate of that command.
    pub result: u64,
    /// The index of the last entry that used the session. The session with the lowest value is evicted first.
    pub used: u64,
}

/// The settings for client sessions.
#[derive(Clone, Copy, Debug)]
pub struct SessionRules {
    /// The maximum number of sessions. Registering another one evicts the least recently used session.
    pub sessions_max: usize,
    /// Whether duplicate commands are detected, so that each sequence number is executed once.
    pub detects_duplicates: bool,
}

/// The result of applying a client's entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Applied {
    /// The resulting value of the key, if any. For a registration, the session id.
    Value(Option<u64>),
    /// The session has expired, or a later command of the session has already been executed.
    Expired,
}

/// A replica's state machine.
#[derive(Clone, Debug, Default)]
pub struct Listener {
    next_offset: u64,
    /// Sorted by key.
    map: Vec<(u16, u64)>,
    /// KRaft: the epoch and the leader of the latest leader notification.
    last_notification: Option<(u32, Option<ReplicaId>)>,
    /// Sorted by id.
    sessions: Vec<Session>,
    /// Whether a duplicate or outdated command was executed, which happens only if duplicate detection is disabled.
    has_run_twice: bool,
    /// Whether the state was loaded from a snapshot.
    was_loaded: bool,
}

impl Listener {
    /// The offset of the next record to apply. This equals the paper's lastApplied, whose indexes start at 1.
    #[must_use]
    pub const fn next_offset(&self) -> u64 {
        self.next_offset
    }

    /// The key-value pairs, sorted by key.
    #[must_use]
    pub fn map(&self) -> &[(u16, u64)] {
        &self.map
    }

    #[must_use]
    pub fn value(&self, key: u16) -> Option<u64> {
        let position = self.map.binary_search_by_key(&key, |&(known, _)| known).ok()?;
        Some(self.map[position].1)
    }

    /// The open sessions, sorted by id.
    #[must_use]
    pub fn sessions(&self) -> &[Session] {
        &self.sessions
    }

    /// Whether a duplicate or outdated command of a session was ever executed. That happens only if the user has
    /// disabled duplicate detection.
    #[must_use]
    pub const fn has_run_twice(&self) -> bool {
        self.has_run_twice
    }

    /// Whether the listener has client sessions or was loaded from a snapshot. If not, its state follows from the
    /// commands in the replica's log alone, and the safety checks need not inspect it separately.
    #[must_use]
    pub const fn has_more_than_the_log(&self) -> bool {
        self.was_loaded || !self.sessions.is_empty()
    }

    /// The latest leader notification in KRaft: the epoch, and its leader if known.
    #[must_use]
    pub const fn heard(&self) -> Option<(u32, Option<ReplicaId>)> {
        self.last_notification
    }

    /// Replaces the state with a snapshot of all records before `end_offset`. Does nothing if the listener has already
    /// applied exactly those records.
    pub(in crate::raft) fn load(&mut self, end_offset: u64, map: &[(u16, u64)], sessions: &[Session]) {
        if end_offset != self.next_offset {
            self.next_offset = end_offset;
            self.map = map.to_vec();
            self.sessions = sessions.to_vec();
            self.was_loaded = true;
        }
    }

    /// KRaft: applies the records before the offset `committed`, and returns how many were applied.
    pub(in crate::raft) fn apply_committed(&mut self, log: &Log, committed: u64) -> u64 {
        let before = self.next_offset;
        while self.next_offset < committed {
            let Some(entry) = log.get(self.next_offset) else { break };
            if let Payload::Set { key, value } = entry.payload {
                self.set(key, value);
            }
            self.next_offset += 1;
        }
        self.next_offset - before
    }

    /// The paper's Raft: applies `entry`, which must be the entry at `next_offset`, and returns the result for the
    /// client.
    pub(in crate::raft) fn apply(&mut self, entry: Entry, rules: SessionRules) -> Applied {
        // From here on, `next_offset` equals the index of `entry`.
        self.next_offset += 1;
        match entry.payload {
            Payload::Set { key, value } => {
                self.set(key, value);
                Applied::Value(Some(value))
            }
            Payload::Read { key } => Applied::Value(self.value(key)),
            Payload::Register => Applied::Value(Some(self.register(rules.sessions_max))),
            // Session 0 means that the command has no session, so its duplicates are not detected.
            Payload::Add { session: 0, key, by, .. } => Applied::Value(Some(self.add(key, by))),
            Payload::Add { session, number, key, by } => {
                self.execute_in_session(session.into(), number, key, by, rules.detects_duplicates)
            }
            _ => Applied::Value(None),
        }
    }

    fn set(&mut self, key: u16, value: u64) {
        match self.map.binary_search_by_key(&key, |&(known, _)| known) {
            Ok(position) => self.map[position].1 = value,
            Err(position) => self.map.insert(position, (key, value)),
        }
    }

    fn add(&mut self, key: u16, by: u8) -> u64 {
        let value = self.value(key).unwrap_or(0).wrapping_add(by.into());
        self.set(key, value);
        value
    }

    /// Opens a session, whose id is the index of the entry being applied.
    fn register(&mut self, sessions_max: usize) -> u64 {
        while self.sessions.len() >= sessions_max.max(1) {
            let least_recently_used = self.sessions.iter().enumerate().min_by_key(|(_, session)| session.used);
            let Some((position, _)) = least_recently_used else { break };
            self.sessions.remove(position);
        }
        let id = self.next_offset;
        self.sessions.push(Session { id, number: 0, result: 0, used: id });
        id
    }

    /// Adds `by` to `key` as the command with the sequence number `number` in the session `id`. A duplicate of the
    /// session's last command gets the stored result. The result of an earlier command is no longer stored, so its
    /// duplicate gets `Expired`.
    fn execute_in_session(&mut self, id: u64, number: u32, key: u16, by: u8, detects_duplicates: bool) -> Applied {
        let Some(position) = self.sessions.iter().position(|session| session.id == id) else { return Applied::Expired };
        self.sessions[position].used = self.next_offset;
        let Session { number: last, result, .. } = self.sessions[position];
        if detects_duplicates && number == last {
            return Applied::Value(Some(result));
        }
        if detects_duplicates && number < last {
            return Applied::Expired;
        }
        self.has_run_twice |= number <= last;
        let result = self.add(key, by);
        let session = &mut self.sessions[position];
        (session.number, session.result) = (number.max(last), result);
        Applied::Value(Some(result))
    }

    /// Notifies the listener of the leader of `epoch`. Returns whether the information is new.
    pub(in crate::raft) fn notify_leader(&mut self, epoch: u32, leader: Option<ReplicaId>) -> bool {
        // Epoch 0 without a leader is the initial state, so it is not reported. Any other notification is new if it has
        // a higher epoch, or names the leader that was unknown in the same epoch.
        let is_new = (epoch, leader) != (0, None)
            && self.last_notification.is_none_or(|(last_epoch, last_leader)| {
                last_epoch < epoch || (last_epoch == epoch && last_leader.is_none())
            })
            && self.last_notification != Some((epoch, leader));
        if is_new {
            self.last_notification = Some((epoch, leader));
        }
        is_new
    }

    pub(in crate::raft) fn encode(&self, out: &mut Encoder) {
        out.u64(self.next_offset);
        self.encode_state(out);
        out.u8(u8::from(self.last_notification.is_some()));
        if let Some((epoch, leader)) = self.last_notification {
            out.u32(epoch);
            out.u8(leader.map_or(u8::MAX, |id| id.0));
        }
    }

    /// Encodes the map and the sessions for a [digest](Encoder).
    pub fn encode_state(&self, out: &mut Encoder) {
        for &(key, value) in &self.map {
            out.u32(key.into());
            out.u64(value);
        }
        encode_sessions(&self.sessions, out);
    }
}

/// Encodes sessions for a [digest](Encoder). An empty list adds no bytes.
pub(in crate::raft) fn encode_sessions(sessions: &[Session], out: &mut Encoder) {
    for session in sessions {
        out.u64(session.id);
        out.u32(session.number);
        out.u64(session.result);
        out.u64(session.used);
    }
}
