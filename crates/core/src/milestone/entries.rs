//! Relates log entries to the requests of clients.

use super::kinds::LogEntry;
use crate::explain::committed_entry;
use crate::raft::{Entry, Payload, ReplicaId};
use crate::sim::{AppendedAt, ClientRequest, Mark, MarkKind, Sim};
use std::ops::Range;

const SEARCHED_ENTRIES_MAX: u64 = 1_000;

pub(super) fn requests(sim: &Sim) -> impl Iterator<Item = &ClientRequest> {
    sim.clients().iter().flat_map(|client| client.requests())
}

/// Whether the entry with this offset and term repeats a write that a leader had already appended.
pub fn is_retry(sim: &Sim, offset: u64, term: u32) -> bool {
    // A client that has never been in doubt has only followed redirects. A second entry then comes from a request that
    // the network has duplicated.
    requests(sim)
        .filter(|request| request.attempts > 1 && request.is_doubtful)
        .flat_map(|request| request.appended_at.iter().skip(1))
        .any(|entry| entry.offset == offset && entry.epoch == term)
}

/// Whether the entry that a leader appended for a client is committed.
pub fn is_committed(sim: &Sim, place: &AppendedAt) -> bool {
    committed_entry(sim, place.offset).is_some_and(|entry| entry.epoch == place.epoch)
}

pub(crate) fn log_entry(sim: &Sim, offset: u64, entry: Entry) -> LogEntry {
    LogEntry { offset, entry, is_retry: is_retry(sim, offset, entry.epoch) }
}

/// The entries of a running node that it has not committed. Those that an earlier leader has committed are left out.
pub(crate) fn uncommitted_entries(sim: &Sim, id: ReplicaId) -> impl DoubleEndedIterator<Item = (u64, Entry)> {
    let (log, known_end) = (sim.log(id), sim.status(id).and_then(|status| status.committed).unwrap_or(0));
    let offsets = log.map_or(0..0, |log| known_end.max(log.start().end_offset)..log.end_offset());
    let entries = offsets.filter_map(move |offset| Some((offset, log?.get(offset)?)));
    entries.filter(|&(offset, entry)| committed_entry(sim, offset).is_none_or(|other| other.epoch != entry.epoch))
}

pub(super) fn committed_entries(sim: &Sim, offsets: Range<u64>) -> impl Iterator<Item = LogEntry> {
    offsets.filter_map(move |offset| Some(log_entry(sim, offset, committed_entry(sim, offset)?)))
}

/// The offset and the value of the last write to a key that was committed up to a position. `None` if there is none among
/// the recent entries, or if it was an increment.
pub fn write_committed_before(sim: &Sim, marks: &[Mark], position: u64, key: u16) -> Option<(u64, u64)> {
    let earlier_marks = &marks[..marks.partition_point(|mark| mark.step <= position)];
    let end = earlier_marks
        .iter()
        .rev()
        .find_map(|mark| if let MarkKind::Committed { end } = mark.kind { Some(end) } else { None })?;
    for offset in (end.saturating_sub(SEARCHED_ENTRIES_MAX)..end).rev() {
        match sim.ever_committed(offset)?.payload {
            Payload::Set { key: written_key, value } if written_key == key => return Some((offset, value)),
            Payload::Add { key: written_key, .. } if written_key == key => return None,
            _ => {}
        }
    }
    None
}
