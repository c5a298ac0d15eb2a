//! Which entries can never be committed, although no conflicting entry is committed yet.
//!
//! Only a leader that holds an entry can commit it. Suppose that every election needs a voter whose log is more
//! up-to-date than some bound, and that no holder's log is. Then no holder is elected, as long as those logs stay above
//! the bound. They may not: a leader that repairs a log first truncates it, so every such repair is checked.

use super::durability::{is_provable, with_all_restarted};
use super::entry::{divergence_offset, entry_on, holders};
use crate::raft::{Entry, Family, Log, Replica, ReplicaId, ReplicaSet, RoleKind, Traffic, Verdict};
use crate::sim::Sim;
use std::collections::BTreeSet;

/// The last term and the length of a log, in the order in which voters compare them.
type LastTermAndLength = (u32, u64);

/// The least up-to-date state of a follower's log while a leader repairs it.
fn lowest_log_during_repair(sim: &Sim, leader: ReplicaId, follower: ReplicaId) -> Option<LastTermAndLength> {
    let shorter_length = sim.log(leader)?.end_offset().min(sim.log(follower)?.end_offset());
    let common_length = divergence_offset(sim, leader, follower, (0, shorter_length));
    // Raft replaces a conflicting entry in one step. KRaft truncates first, and fetches later.
    let lowest_length = common_length
        + u64::from(common_length < shorter_length && sim.settings().protocol.family() == Family::Classic);
    Some((entry_on(sim, leader, lowest_length.checked_sub(1)?)?.epoch, lowest_length))
}

/// Whether a node is a leader, or a candidate that may have received a vote from one of `nodes_ahead`.
fn may_lead(sim: &Sim, id: ReplicaId, nodes_ahead: ReplicaSet) -> bool {
    sim.status(id).is_none_or(|status| {
        let mut voter_statuses = nodes_ahead.iter().filter_map(|node| sim.status(node));
        let may_have_vote = voter_statuses.any(|voter_status| {
            voter_status.epoch > status.epoch || (voter_status.epoch, voter_status.voted) == (status.epoch, Some(id))
        });
        status.role == RoleKind::Leader || status.role == RoleKind::Candidate && may_have_vote
    })
}

/// Whether a message of a former leader can still change a log.
fn has_stray_entries(sim: &Sim) -> bool {
    let is_raft = sim.settings().protocol.family() == Family::Classic;
    sim.flights().any(|(key, flight)| {
        let summary = flight.message.summary();
        // Entries travel in Raft's requests, but in KRaft's Fetch responses, where even an empty one can truncate a
        // log.
        let changes_log = if is_raft {
            (summary.traffic(), summary.verdict) == (Traffic::Entries, Verdict::Request)
        } else {
            matches!(summary.traffic(), Traffic::Entries | Traffic::Heartbeats) && summary.verdict != Verdict::Request
        };
        changes_log
            && sim.status(key.from).is_none_or(|sender_status| {
                (sender_status.role, sender_status.epoch) != (RoleKind::Leader, summary.epoch)
            })
    })
}

/// The voters whose logs keep every holder of an entry from ever being elected with it. `None` if that cannot be
/// proved.
pub fn blocking_voters(sim: &Sim, offset: u64, entry: Entry) -> Option<ReplicaSet> {
    let holders = holders(sim, offset, entry);
    let has_queued_tasks = |id| {
        let work = sim.node_work(id, sim.now_us());
        work.inbox > 0 || !work.ready.is_empty()
    };
    if sim.leader().is_some_and(|(id, _)| holders.contains(id)) || !is_provable(sim) || sim.ids().any(has_queued_tasks)
    {
        return None;
    }
    // Nodes that are down may return, so the argument is made with all of them restarted.
    let sim = &Some(with_all_restarted(sim)).filter(|sim| !has_stray_entries(sim))?;
    let log_end = |id| sim.log(id).map(Log::last);
    // The node with the most up-to-date log has the latest configuration.
    let voters = sim.votes(sim.ids().max_by_key(|&id| log_end(id))?)?.voters;
    let best_holder_log = holders.iter().filter_map(log_end).max()?;
    // Try as the bound each log that is at least as up-to-date as those of all holders.
    let log_bounds: BTreeSet<LastTermAndLength> =
        sim.ids().filter_map(log_end).filter(|&end| end >= best_holder_log).collect();
    log_bounds.into_iter().map(Some).find_map(|log_bound| {
        let nodes_ahead: ReplicaSet = sim.ids().filter(|&id| log_end(id) > log_bound).collect();
        // The node's log must stay above the bound after a crash, and while any possible leader repairs it.
        let stays_ahead = |id| {
            let keep_unflushed = false;
            sim.replica(id).map(|replica| replica.clone().stop(keep_unflushed).log().last()) > log_bound
                && nodes_ahead.iter().all(|leader| lowest_log_during_repair(sim, leader, id) > log_bound)
        };
        // Every majority needs a node that is ahead, those nodes stay ahead, and no other node may already have won.
        let is_proven = !voters.is_majority(voters.all().without(nodes_ahead))
            && sim
                .ids()
                .all(|id| if nodes_ahead.contains(id) { stays_ahead(id) } else { !may_lead(sim, id, nodes_ahead) });
        Some(nodes_ahead.intersection(voters.all())).filter(|nodes| is_proven && !nodes.is_empty())
    })
}
