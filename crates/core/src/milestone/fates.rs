//! Finds the writes that an event has doomed or lost, such as one that a leader in the minority of a partition accepted.
//! A write is called lost only if that is certain.

use super::kinds::{Entries, LogEntry, Milestone};
use super::observation::Event;
use super::open_writes::{OpenWrite, doomed_writes, may_commit_elsewhere};
use crate::explain::durability::has_guarantees;
use crate::explain::{committed_entry, is_same_entry, is_superseded, stored_log};
use crate::raft::{Entry, Log, Payload, Value};
use crate::sim::{NetworkMessage, Sim};
use std::sync::Arc;

/// What has become of a write that is not committed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WriteFate {
    /// It may still be committed.
    Undecided,
    /// A log still has it, but it can never be committed.
    Doomed,
    Lost,
}

/// The entries in the messages in flight, with their offsets.
fn entries_in_flight(sim: &Sim) -> Vec<(u64, Entry)> {
    let mut entries = Vec::new();
    for (key, flight) in sim.flights() {
        let NetworkMessage::Peer(message) = &flight.message else { continue };
        message.fields(key.from, &mut |_, value| {
            if let Value::Records(Some(records)) = value {
                entries.extend((records.base()..).zip(records.entries().iter().copied()));
            }
        });
    }
    entries
}

/// Whether an entry that is in no log could return and be committed: from a message in flight, or from a disk that holds
/// an older log.
fn may_return(sim: &Sim, offset: u64, entry: Entry) -> bool {
    if is_superseded(sim, offset, entry) && has_guarantees(sim) {
        return false;
    }
    entries_in_flight(sim).iter().any(|&(_, carried)| is_same_entry(carried, entry))
        || sim.has_backups()
        || sim.ids().any(|id| sim.has_unfinished_work(id) || sim.sync_interval_us(id) > 0)
}

/// The fate of a write that a leader has appended, and that is not in the committed log.
#[must_use]
pub fn fate_of_uncommitted(sim: &Sim, write: Payload) -> WriteFate {
    if doomed_writes(sim).iter().any(|doomed| doomed.entry.payload == write) {
        return WriteFate::Doomed;
    }
    let has_write =
        |log: &Log| (0..log.end_offset()).rev().map_while(|offset| log.get(offset)).any(|entry| entry.payload == write);
    let is_undecided = sim.ids().filter_map(|id| stored_log(sim, id)).any(has_write)
        || entries_in_flight(sim)
            .iter()
            .any(|&(offset, entry)| entry.payload == write && may_return(sim, offset, entry));
    if is_undecided { WriteFate::Undecided } else { WriteFate::Lost }
}

fn is_lost(event: &Event<'_>, OpenWrite { write, divergence, is_doomed }: &OpenWrite) -> bool {
    let sim = event.sim;
    let is_in_snapshot = || committed_entry(sim, write.offset).is_some_and(|entry| is_same_entry(entry, write.entry));
    if !event.after.holders(write).is_empty() || is_in_snapshot() {
        return false;
    }
    *is_doomed
        || !may_return(sim, write.offset, write.entry) && !may_commit_elsewhere(sim, *divergence, write.entry.payload)
}

pub(super) fn detect(event: &Event<'_>, milestones: &mut Vec<Milestone>) {
    let (before, after) = (&event.before.open_writes, &event.after.open_writes);
    if Arc::ptr_eq(before, after) {
        return;
    }
    let was_doomed =
        |write: &LogEntry| before.iter().any(|open| open.is_doomed && open.is_at(write.offset, write.entry.epoch));
    let doomed: Entries =
        after.iter().filter(|open| open.is_doomed && !was_doomed(&open.write)).map(|open| open.write).collect();
    if !doomed.is_empty() {
        milestones.push(Milestone::Doomed { writes: doomed });
    }
    let lost: Entries = before.iter().filter(|open| is_lost(event, open)).map(|open| open.write).collect();
    if !lost.is_empty() {
        milestones.push(Milestone::Lost { writes: lost });
    }
}
