//! Finds the writes that an event has doomed or lost, such as one that a leader in the minority of a partition accepted.
//! A write is called lost only if that is certain.

use super::kinds::{Entries, LogEntry, Milestone};
use super::observation::Event;
use super::open_writes::{OpenWrite, may_commit_elsewhere};
use crate::explain::durability::has_guarantees;
use crate::explain::{committed_entry, is_same_entry, is_superseded};
use crate::raft::Value;
use crate::sim::{NetworkMessage, Sim};
use std::sync::Arc;

/// Whether an entry that is in no log could return: from a message in flight, or from a disk that holds an older log.
fn may_reappear(sim: &Sim, write: &LogEntry) -> bool {
    let is_carried = sim.flights().any(|(key, flight)| {
        let NetworkMessage::Peer(message) = &flight.message else { return false };
        let mut is_carried = false;
        message.fields(key.from, &mut |_, value| {
            if let Value::Records(Some(records)) = value {
                is_carried |= records.entries().iter().any(|&entry| is_same_entry(entry, write.entry));
            }
        });
        is_carried
    });
    is_carried || sim.has_backups() || sim.ids().any(|id| sim.has_unfinished_work(id) || sim.sync_interval_us(id) > 0)
}

fn is_lost(event: &Event<'_>, OpenWrite { write, divergence, is_doomed }: &OpenWrite) -> bool {
    let sim = event.sim;
    let is_in_snapshot = || committed_entry(sim, write.offset).is_some_and(|entry| is_same_entry(entry, write.entry));
    if !event.after.holders(write).is_empty() || is_in_snapshot() {
        return false;
    }
    let cannot_return =
        is_superseded(sim, write.offset, write.entry) && has_guarantees(sim) || !may_reappear(sim, write);
    *is_doomed || cannot_return && !may_commit_elsewhere(sim, *divergence, write.entry.payload)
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
