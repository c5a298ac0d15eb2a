//! Lists the writes that are in some log and are not committed, and tells which of them never will be.
//!
//! A write is identified by its key and value, because a client's retries can put it into several entries.

use super::entries::{is_committed, log_entry};
use super::kinds::LogEntry;
use crate::explain::durability::{committed_end, has_guarantees};
use crate::explain::{committed_entry, is_superseded, stored_log};
use crate::raft::{Entry, Log, Payload};
use crate::sim::{ClientRequest, Outcome, Sim, client_number};

/// How many entries after a conflict are searched for another copy of a write. With a longer log, the write is not
/// reported as lost.
const ENTRIES_MAX: u64 = 100;
/// How many of the uncommitted entries in one log are followed.
const FOLLOWED_ENTRIES_MAX: u64 = 16;

/// A write that is in some log, and is not committed there.
#[derive(Clone, Copy, Debug)]
pub(super) struct OpenWrite {
    pub write: LogEntry,
    /// The offset from which that log is not committed.
    pub divergence: u64,
    pub is_doomed: bool,
}

/// Whether the same write is committed in another entry, or may still be: a log has a copy that can still commit, or a client may
/// yet cause one. The logs agree before the offset `divergence`.
pub(super) fn may_commit_elsewhere(sim: &Sim, divergence: u64, payload: Payload) -> bool {
    let Payload::Set { key, value } = payload else { return true };
    let is_live_copy = |offset, entry: Entry| entry.payload == payload && !is_superseded(sim, offset, entry);
    let has_copy = |log: &Log| {
        // What a snapshot has replaced is committed.
        let entry_at = |offset| log.get(offset).or_else(|| committed_entry(sim, offset));
        let is_copy = |offset| entry_at(offset).is_none_or(|entry| is_live_copy(offset, entry));
        log.end_offset() > divergence + ENTRIES_MAX || (divergence..log.end_offset()).any(is_copy)
    };
    let has_request_in_flight = || sim.flights().any(|(flight, _)| client_number(flight.from).is_some());
    let mut requests = sim.clients().iter().flat_map(|client| client.requests());
    // A client that has given up (`Unknown`) does not retry, but its request may still be in flight.
    let may_succeed = |request: &ClientRequest| {
        request.outcome != Outcome::Unknown
            || has_request_in_flight()
            || request.appended_at.iter().any(|place| is_committed(sim, place))
    };
    requests.any(|request| request.key == key && request.value == value && may_succeed(request))
        || sim.ids().filter_map(|id| stored_log(sim, id)).any(has_copy)
}

/// The offset from which a log's entries are not committed. By Log Matching, the conflicting ones are at its end.
fn divergence_of(sim: &Sim, log: &Log, committed_end: u64) -> u64 {
    let conflicts_at = |offset| log.get(offset).is_some_and(|entry| is_superseded(sim, offset, entry));
    let mut start = log.start().end_offset;
    let mut end = committed_end.min(log.end_offset());
    if start >= end || !conflicts_at(end - 1) {
        return end.max(start);
    }
    while start < end {
        let middle = start.midpoint(end);
        if conflicts_at(middle) { end = middle } else { start = middle + 1 }
    }
    start
}

pub(super) fn open_writes(sim: &Sim) -> Vec<OpenWrite> {
    let committed_end = committed_end(sim);
    let mut open_writes: Vec<OpenWrite> = Vec::new();
    for log in sim.ids().filter_map(|id| stored_log(sim, id)) {
        let divergence = divergence_of(sim, log, committed_end);
        for offset in divergence..log.end_offset().min(divergence + FOLLOWED_ENTRIES_MAX) {
            let Some(entry) = log.get(offset) else { continue };
            if entry.payload.is_control() || open_writes.iter().any(|open| open.is_at(offset, entry.epoch)) {
                continue;
            }
            // With unsafe rules or disks that lose data, even a superseded entry might still commit.
            let is_doomed = is_superseded(sim, offset, entry)
                && has_guarantees(sim)
                && !may_commit_elsewhere(sim, divergence, entry.payload);
            open_writes.push(OpenWrite { write: log_entry(sim, offset, entry), divergence, is_doomed });
        }
    }
    open_writes.retain(|open| open.write.is_write());
    open_writes
}

impl OpenWrite {
    pub const fn is_at(&self, offset: u64, term: u32) -> bool {
        self.write.offset == offset && self.write.entry.epoch == term
    }
}

/// The uncommitted entries with writes, whatever will become of them.
pub fn uncommitted_writes(sim: &Sim) -> Vec<LogEntry> {
    open_writes(sim).into_iter().map(|open| open.write).collect()
}

/// The writes that a log still has, although they can no longer be committed.
pub fn doomed_writes(sim: &Sim) -> Vec<LogEntry> {
    open_writes(sim).into_iter().filter(|open| open.is_doomed).map(|open| open.write).collect()
}

/// The uncommitted entries with writes, except those that are certain never to commit.
pub fn undecided_writes(sim: &Sim) -> Vec<LogEntry> {
    let is_undecided = |open: &OpenWrite| !is_superseded(sim, open.write.offset, open.write.entry);
    open_writes(sim).into_iter().filter(is_undecided).map(|open| open.write).collect()
}
