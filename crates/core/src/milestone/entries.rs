//! Relates log entries to the requests of clients.

use super::kinds::LogEntry;
use crate::explain::committed_entry;
use crate::raft::Entry;
use crate::sim::{AppendedAt, ClientRequest, Sim};
use std::ops::Range;

pub(super) fn requests(sim: &Sim) -> impl Iterator<Item = &ClientRequest> {
    sim.clients().iter().flat_map(|client| client.requests())
}

/// Whether the entry with this offset and term repeats a write that a leader had already appended.
pub fn is_retry(sim: &Sim, offset: u64, term: u32) -> bool {
    // A client that has never been in doubt has only followed redirects. A second entry then comes from a request that
    // the network has duplicated.
    requests(sim)
        .filter(|request| request.attempts > 1 && request.is_doubtful)
        .flat_map(|request| request.taken.iter().skip(1))
        .any(|entry| entry.offset == offset && entry.epoch == term)
}

/// Whether the entry that a leader appended for a client is committed.
pub fn is_committed(sim: &Sim, place: &AppendedAt) -> bool {
    committed_entry(sim, place.offset).is_some_and(|entry| entry.epoch == place.epoch)
}

pub(super) fn log_entry(sim: &Sim, offset: u64, entry: Entry) -> LogEntry {
    LogEntry { offset, entry, is_retry: is_retry(sim, offset, entry.epoch) }
}

pub(super) fn committed_entries(sim: &Sim, offsets: Range<u64>) -> impl Iterator<Item = LogEntry> {
    offsets.filter_map(move |offset| Some(log_entry(sim, offset, committed_entry(sim, offset)?)))
}
