//! Finds and describes a *lost write* for the [narration](crate::app::stage::narration): one that can never commit,
//! because the cluster has committed conflicting entries. A typical example is a write to a leader in the minority of a
//! partition.

use super::news::last_truncation;
use super::write_names::{linked_name, write_name};
use crate::app::common::view::write_fate::{ENTRIES_MAX, may_commit_elsewhere};
use crate::explain::durability::has_guarantees;
use crate::explain::{committed_entry, holders, is_superseded};
use crate::raft::{Entry, Log, Payload, ReplicaId};
use crate::session::Session;
use crate::sim::Sim;
use crate::text::{Phrases, Sentence};
use crate::tr;

/// Whether the lost entry is still in some node's log.
#[derive(Clone, Copy, Debug)]
enum Status {
    /// A node on the other side of a partition from the leader still holds it.
    AwaitsHeal,
    /// A node still holds it, until a leader overwrites that part of its log.
    AwaitsRepair,
    Deleted,
}

impl Status {
    fn held_by(sim: &Sim, holder: ReplicaId) -> Self {
        let is_partitioned = sim.leader().is_some_and(|(leader, _)| sim.groups().are_apart(leader, holder));
        if is_partitioned { Self::AwaitsHeal } else { Self::AwaitsRepair }
    }
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct LostWrite {
    offset: u64,
    entry: Entry,
    status: Status,
}

/// Finds the tail of a log that conflicts with the committed entries, and returns its first write that cannot commit as
/// another entry either, for example after a retry.
fn first_lost_write(sim: &Sim, log: &Log) -> Option<(u64, Entry)> {
    let entries = (0..log.end_offset()).rev().map_while(|offset| Some((offset, log.get(offset)?)));
    let (divergence_offset, _) = entries.take_while(|&(offset, entry)| is_superseded(sim, offset, entry)).last()?;
    let offsets = divergence_offset..log.end_offset().min(divergence_offset + ENTRIES_MAX);
    let mut entries = offsets.filter_map(|offset| Some((offset, log.get(offset)?)));
    entries.find(|(_, entry)| {
        matches!(entry.payload, Payload::Set { .. }) && !may_commit_elsewhere(sim, divergence_offset, entry.payload)
    })
}

impl LostWrite {
    /// The write in an entry that is known to be lost.
    pub(super) fn of(sim: &Sim, offset: u64, entry: Entry) -> Self {
        // Prefer a holder that is running. A node that is down has no log in memory.
        let status = match holders(sim, offset, entry).iter().min_by_key(|&id| sim.log(id).is_none()) {
            Some(holder) if sim.log(holder).is_some() => Status::held_by(sim, holder),
            Some(_) => Status::AwaitsRepair,
            None => Status::Deleted,
        };
        Self { offset, entry, status }
    }

    /// A lost write that a voter still holds or has just deleted. None is reported while a client writes continuously,
    /// or if the run does not have the protocol's guarantees.
    pub(crate) fn find(session: &Session) -> Option<Self> {
        let sim = session.sim();
        if !has_guarantees(sim) || sim.clients().iter().any(|client| client.every_us() > 0) {
            return None;
        }
        let holder_and_write =
            sim.ids().filter(|&id| sim.is_voter(id)).find_map(|id| Some((id, first_lost_write(sim, sim.log(id)?)?)));
        if let Some((holder, (offset, entry))) = holder_and_write {
            return Some(Self { offset, entry, status: Status::held_by(sim, holder) });
        }
        // No voter holds one. Look at the log that was truncated last, as it was just before.
        let (step, node) = last_truncation(session)?;
        let (offset, entry) = first_lost_write(sim, session.after_step(step.checked_sub(1)?)?.log(node)?)?;
        Some(Self { offset, entry, status: Status::Deleted })
    }

    pub(super) fn headline(self, sim: &Sim) -> Sentence {
        let write = linked_name(sim, self.offset, self.entry);
        match self.status {
            Status::AwaitsHeal => tr!("headline-lost-after-heal", write = write),
            Status::AwaitsRepair => tr!("headline-will-be-lost", write = write),
            Status::Deleted => tr!("headline-lost", write = write),
        }
    }

    /// Says what was committed instead.
    pub(super) fn explanation(self, sim: &Sim, phrases: Phrases<'_>) -> Sentence {
        let term = phrases.term(self.entry.epoch);
        match committed_entry(sim, self.offset).and_then(|entry| write_name(sim, self.offset, entry)) {
            Some(committed_write) => {
                tr!("brief-lost-to-write", term = term, other = committed_write, index_word = phrases.terminology.place)
            }
            None => tr!("brief-lost", term = term, entries_word = phrases.terminology.entries),
        }
    }
}
