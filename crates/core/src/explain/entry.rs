//! Which nodes hold a log entry, and whether it is committed. An entry is identified by its offset and its term.

use super::answer::{QuestionAnswer, saturating_u8};
use crate::raft::{Entry, Log, Payload, Replica, ReplicaId, ReplicaSet, Rule};
use crate::sim::Sim;

/// Whether two entries have the same term and payload. At one offset and term, the payloads differ only if a safety
/// rule is disabled.
pub fn is_same_entry(one: Entry, other: Entry) -> bool {
    (one.epoch, one.payload) == (other.epoch, other.payload)
}

/// A node's log, in memory or on its disk.
pub fn stored_log(sim: &Sim, id: ReplicaId) -> Option<&Log> {
    sim.log(id).or_else(|| sim.disk_log(id))
}

/// The entry that a node holds at an offset. A snapshot holds the committed entries that it covers (§7).
#[must_use]
pub fn entry_on(sim: &Sim, id: ReplicaId, offset: u64) -> Option<Entry> {
    let log = stored_log(sim, id)?;
    if offset < log.start().end_offset { committed_entry(sim, offset) } else { log.get(offset) }
}

/// Whether a running node's commit index or snapshot covers an offset.
fn knows_commit(sim: &Sim, id: ReplicaId, offset: u64) -> bool {
    sim.replica(id)
        .is_some_and(|replica| offset < replica.status().committed.unwrap_or(0).max(replica.log().start().end_offset))
}

/// The committed entry at an offset. A commit index from a custom initial state counts too.
pub fn committed_entry(sim: &Sim, offset: u64) -> Option<Entry> {
    let mut informed_nodes = sim.ids().filter(|&id| knows_commit(sim, id, offset));
    sim.ever_committed(offset).or_else(|| informed_nodes.find_map(|id| sim.log(id)?.get(offset)))
}

/// The entry that an offset alone refers to: the committed one, or else the leader's, or else the one with the latest
/// term.
#[must_use]
pub fn entry_at(sim: &Sim, offset: u64) -> Option<Entry> {
    committed_entry(sim, offset)
        .or_else(|| sim.leader().and_then(|(leader, _)| entry_on(sim, leader, offset)))
        .or_else(|| sim.ids().filter_map(|id| entry_on(sim, id, offset)).max_by_key(|entry| entry.epoch))
}

/// The nodes that hold an entry, whether or not they are running.
#[must_use]
pub fn holders(sim: &Sim, offset: u64, entry: Entry) -> ReplicaSet {
    sim.ids()
        .filter(|&id| entry_on(sim, id, offset).is_some_and(|stored_entry| is_same_entry(stored_entry, entry)))
        .collect()
}

/// The voters that hold an entry.
pub(super) fn voting_holders(sim: &Sim, offset: u64, entry: Entry) -> ReplicaSet {
    holders(sim, offset, entry).iter().filter(|&id| sim.is_voter(id)).collect()
}

/// The number of voters that hold an entry, including those that are down.
#[must_use]
pub fn copies(sim: &Sim, offset: u64, entry: Entry) -> u32 {
    voting_holders(sim, offset, entry).len()
}

/// Whether an entry can never be committed: another entry is committed at its offset, or one of a later term before it.
#[must_use]
pub fn is_superseded(sim: &Sim, offset: u64, entry: Entry) -> bool {
    committed_entry(sim, offset)
        .map_or(entry.epoch < sim.committed_log().last_epoch(), |committed| !is_same_entry(committed, entry))
}

/// The voters that a leader knows to hold its entry at an offset.
pub fn acknowledged(sim: &Sim, leader: ReplicaId, offset: u64) -> ReplicaSet {
    let peers = sim.replica(leader).and_then(Replica::peers).unwrap_or_default();
    peers
        .iter()
        .filter(|peer| peer.is_voter && peer.matched.is_some_and(|end| end > offset))
        .map(|peer| peer.id)
        .collect()
}

/// Whether an entry is committed, and if not, why.
#[must_use]
pub fn commit_status(sim: &Sim, offset: u64, entry: Entry) -> QuestionAnswer {
    let holders = holders(sim, offset, entry);
    if holders.iter().any(|id| knows_commit(sim, id, offset)) {
        return QuestionAnswer::IsCommitted { holders };
    }
    // `commits_from` is the first offset that the leader may commit by counting replicas (§5.4.2).
    let leader_and_epoch_start = sim.leader().and_then(|(id, _)| Some((id, sim.replica(id)?.commits_from()?)));
    // The entry was committed, but no running holder knows that any more.
    if committed_entry(sim, offset).is_some_and(|committed| is_same_entry(committed, entry)) {
        return match leader_and_epoch_start {
            Some((leader, epoch_start)) if holders.contains(leader) && offset < epoch_start => {
                QuestionAnswer::WasCommitted { leader, epoch_start }
            }
            _ if holders.is_empty() => QuestionAnswer::NoSuchEntry,
            _ => QuestionAnswer::IsCommitted { holders },
        };
    }
    let Some((leader, epoch_start)) = leader_and_epoch_start else { return QuestionAnswer::NoLeader { holders } };
    if !holders.contains(leader) {
        return QuestionAnswer::NotInTheLeadersLog { leader };
    }
    let acknowledgers = acknowledged(sim, leader, offset);
    match sim.committers().lacking(acknowledgers) {
        Some(unmet_quorum) => QuestionAnswer::TooFewHaveIt {
            told: acknowledgers.intersection(unmet_quorum.all()),
            need: saturating_u8(unmet_quorum.majority()),
        },
        None if offset < epoch_start => QuestionAnswer::OfAnOlderEpoch { leader, epoch_start },
        None => QuestionAnswer::Unknown,
    }
}

/// The first offset in `start..end` at which a node's log differs from the leader's. By Log Matching they differ from
/// there on.
pub(super) fn divergence_offset(sim: &Sim, leader: ReplicaId, id: ReplicaId, (mut start, mut end): (u64, u64)) -> u64 {
    while start < end {
        let middle = start.midpoint(end);
        match (entry_on(sim, leader, middle), entry_on(sim, id, middle)) {
            (Some(one), Some(other)) if is_same_entry(one, other) => start = middle + 1,
            _ => end = middle,
        }
    }
    start
}

/// Whether the rule of §5.4.2 is disabled, so that enough replicas also commit an entry of an earlier term.
pub fn commits_older_by_count(sim: &Sim) -> bool {
    [Rule::CountOwnTerm, Rule::OwnEpoch].into_iter().any(|rule| sim.settings().protocol.has(rule))
}

/// The offset of the last write that an earlier leader has committed, if this one cannot know that before it commits an
/// entry of its own term (§5.4.2), and has no such entry.
#[must_use]
pub fn unapplied_write(sim: &Sim, leader: ReplicaId) -> Option<u64> {
    let (log, status) = (sim.log(leader)?, sim.status(leader)?);
    let has_latest_term = sim.ids().filter_map(|id| sim.status(id)).all(|other| other.epoch <= status.epoch);
    if log.last_epoch() >= status.epoch || !has_latest_term || !sim.settings().protocol.changes().is_empty() {
        return None;
    }
    let is_write = |&offset: &u64| log.get(offset).is_some_and(|entry| matches!(entry.payload, Payload::Set { .. }));
    (status.committed.unwrap_or(0)..sim.committed_log().end_offset()).rfind(is_write)
}
