//! Which uncommitted entries can never be overwritten, by the argument of the paper's §5.4.3.
//!
//! Suppose that the nodes without an entry are not a majority, and that each of their logs is less up-to-date than the
//! entry itself. Then no holder votes for any of them, so every future leader holds the entry and all entries before
//! it. Elections that are already decided or under way, and messages in flight, must not be able to change that.
//!
//! It is not enough that all nodes that can win now hold the entry: a later leader can truncate a holder's log, after
//! which that holder votes for other candidates.

use super::election::votes_cast;
use super::entry::{holders, stored_log};
use crate::order::Order;
use crate::raft::{Entry, Payload, Replica, ReplicaId, ReplicaSet, RoleKind, Traffic, Verdict};
use crate::sim::{Command, Placed, Sim};
use std::collections::BTreeMap;

/// Consecutive entries of one term that the same nodes hold.
#[derive(Clone, Copy, Debug)]
pub struct Segment {
    pub first_offset: u64,
    pub last_offset: u64,
    /// The last entry.
    pub entry: Entry,
    pub holders: ReplicaSet,
}

/// The end offset of the entries that any node has known to be committed.
pub fn committed_end(sim: &Sim) -> u64 {
    sim.ids().filter_map(|id| sim.status(id)?.committed).fold(sim.committed_log().end_offset(), u64::max)
}

/// The offset from which a node's entries are not committed.
fn uncommitted_from(sim: &Sim, id: ReplicaId) -> u64 {
    let Some(log) = stored_log(sim, id) else { return 0 };
    let end_offset = committed_end(sim).min(log.end_offset());
    let is_stale =
        |offset: &u64| log.get(*offset).is_some_and(|entry| super::entry::is_superseded(sim, *offset, entry));
    (0..end_offset).rev().take_while(is_stale).last().unwrap_or(end_offset)
}

/// All entries that are not committed, ordered by offset and term.
pub fn uncommitted_segments(sim: &Sim) -> Vec<Segment> {
    // Collect each node's range of offsets for each term, keyed by the term and the last offset.
    let mut term_ranges = BTreeMap::new();
    for (id, log) in sim.ids().filter_map(|id| Some((id, stored_log(sim, id)?))) {
        let mut first_offset = uncommitted_from(sim, id);
        while let Some(term) = log.get(first_offset).map(|entry| entry.epoch) {
            let last_offset = log.end_offset_for_epoch(term).end_offset.max(first_offset + 1) - 1;
            term_ranges.extend(log.get(last_offset).map(|entry| ((term, last_offset), (first_offset, entry))));
            first_offset = last_offset + 1;
        }
    }
    // The ranges of one term overlap, so each segment starts after the previous one. For example, the ranges 3 to 4 and
    // 3 to 6 give the segments 3 to 4 and 5 to 6.
    let mut segments: Vec<Segment> = Vec::new();
    for ((term, last_offset), (first_offset, entry)) in term_ranges {
        let first_offset = segments
            .last()
            .filter(|segment| segment.entry.epoch == term)
            .map_or(first_offset, |segment| first_offset.max(segment.last_offset + 1));
        segments.push(Segment { first_offset, last_offset, entry, holders: holders(sim, last_offset, entry) });
    }
    segments.order_by_key(|segment| (segment.first_offset, segment.entry.epoch));
    segments
}

/// Whether Raft's guarantees apply: no changed rule endangers the log, safety has held, and the disks keep what they
/// acknowledge.
pub fn has_guarantees(sim: &Sim) -> bool {
    let has_reliable_disks = !sim.has_lost_a_disk() && sim.ids().all(|id| sim.sync_interval_us(id) == 0);
    sim.settings().protocol.protects_log(sim.replicas()) && sim.violations().is_empty() && has_reliable_disks
}

/// Whether the argument applies: the cluster [`has_guarantees`], no membership change is pending, and no write or
/// message waits for a busy disk or state machine.
pub fn is_provable(sim: &Sim) -> bool {
    let changes_members = |id| {
        let mut entries = (uncommitted_from(sim, id)..).map_while(|offset| stored_log(sim, id)?.get(offset));
        entries.any(|entry| matches!(entry.payload, Payload::Members { .. } | Payload::Voters { .. }))
    };
    has_guarantees(sim) && !sim.ids().any(|id| changes_members(id) || sim.has_unfinished_work(id))
}

/// A copy of the cluster in which the stopped nodes have restarted, so that their configurations can be read.
pub fn with_all_restarted(sim: &Sim) -> Sim {
    let mut restarted_sim = sim.clone();
    for replica in sim.ids().filter(|&id| sim.replica(id).is_none()) {
        let _ = restarted_sim.perform(Placed::manual(
            restarted_sim.steps(),
            restarted_sim.now_us(),
            Command::Restart { replica, is_wiped: false },
        ));
    }
    restarted_sim
}

/// Whether every future leader holds a segment, in a cluster that [`is_provable`].
pub fn is_protected(sim: &Sim, &Segment { last_offset, entry, holders, .. }: &Segment) -> bool {
    let Some(voters) = holders.iter().find_map(|id| sim.votes(id)).map(|votes| votes.voters) else { return false };
    let non_holders: ReplicaSet = sim.ids().filter(|&id| !holders.contains(id)).collect();
    // A KRaft leader loses the records that it has not flushed if it crashes.
    let keep_unflushed = false;
    let durable_holders: ReplicaSet = holders
        .iter()
        .filter(|&id| {
            sim.replica(id).is_none_or(|replica| replica.clone().stop(keep_unflushed).log().end_offset() > last_offset)
        })
        .collect();
    let voters_without_durable_copy = voters.all().without(durable_holders);
    // A node without the entry threatens it if it leads a later term, may win one, or has a log that holders would vote
    // for.
    let is_threat = |id: ReplicaId| {
        let later_status = sim.status(id).filter(|status| status.epoch > entry.epoch);
        let may_lead = later_status.is_some_and(|status| match status.role {
            RoleKind::Leader => sim.replica(id).is_some(),
            // A holder may have voted before it received the entry, and moved on to a later term since.
            RoleKind::Candidate => {
                let nodes_in_later_term = sim
                    .ids()
                    .filter(|&node| sim.status(node).is_some_and(|voter_status| voter_status.epoch > status.epoch))
                    .collect();
                voters.is_majority(
                    votes_cast(sim, status.epoch, |node| node == id)
                        .union(nodes_in_later_term)
                        .union(voters_without_durable_copy),
                )
            }
            _ => false,
        });
        may_lead || stored_log(sim, id).is_some_and(|log| log.last_epoch() > entry.epoch)
    };
    let has_holding_leader = |term| {
        holders
            .iter()
            .filter_map(|id| sim.status(id))
            .any(|status| (status.role, status.epoch) == (RoleKind::Leader, term))
    };
    // A message in flight from a later term can truncate a holder's log, unless that term's leader holds the entry. In
    // KRaft, even a Fetch response without entries can.
    let has_conflicting_message = sim.flights().map(|(_, flight)| flight.message.summary()).any(|summary| {
        let may_truncate = summary.traffic() == Traffic::Entries && summary.verdict != Verdict::Refused
            || sim.settings().protocol.family() != crate::raft::Family::Classic
                && summary.traffic() == Traffic::Heartbeats;
        may_truncate && summary.epoch > entry.epoch && !has_holding_leader(summary.epoch)
    });
    !voters.all().is_empty()
        && !voters.is_majority(voters_without_durable_copy)
        && !non_holders.iter().any(is_threat)
        && !has_conflicting_message
}
