//! Linearizable Reads: an answer to a read shows at least what anybody had been told before the read was asked
//! (dissertation §6.4).
//!
//! A client is told that its write is done as soon as a leader has committed it, so that is what counts here.

use super::committed::Committed;
use crate::raft::{Payload, ReplicaId};

/// A read that was not answered yet.
#[derive(Clone, Copy, Debug)]
struct Asked {
    ticket: u32,
    replica: ReplicaId,
    /// Up to where the answer must show the log, exclusive.
    must_show: u64,
}

#[derive(Clone, Debug, Default)]
pub(super) struct LinearizableReads {
    asked: Vec<Asked>,
    /// Up to where answers have shown the log.
    shown: u64,
}

/// Where the last entry of a client ends that is committed before `end`: what comes after it shows nobody anything.
fn last_of_a_client(known: &Committed, end: u64) -> u64 {
    let is_of_client = |entry: &u64| {
        known.log.get(*entry).is_some_and(|entry| !entry.payload.is_control() && entry.payload != Payload::Register)
    };
    (0..end).rev().find(is_of_client).map_or(0, |last| last + 1)
}

impl LinearizableReads {
    /// Somebody asks a replica, when leaders have committed everything before `done`.
    pub(super) fn asked(&mut self, ticket: u32, replica: ReplicaId, done: u64, known: &Committed) {
        let must_show = last_of_a_client(known, done).max(self.shown);
        self.asked.push(Asked { ticket, replica, must_show });
    }

    /// The answer shows what was before `offset`. Gives what it should have shown if that is more.
    pub(super) fn answered(&mut self, ticket: u32, offset: u64, known: &Committed) -> Option<(ReplicaId, u64)> {
        let place = self.asked.iter().position(|asked| asked.ticket == ticket)?;
        let Asked { replica, must_show, .. } = self.asked.remove(place);
        self.shown = self.shown.max(last_of_a_client(known, offset));
        (offset < must_show).then(|| (replica, must_show - 1))
    }

    /// A replica stopped: it answers nobody any more.
    pub(super) fn stopped(&mut self, replica: ReplicaId) {
        self.asked.retain(|asked| asked.replica != replica);
    }
}
