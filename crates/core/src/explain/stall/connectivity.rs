//! Finds out whether a cluster makes no progress because no majority can communicate: too many voters are down, have
//! lost their disks, or are cut off. It also suggests the [`Repair`] that the user can make.

use super::diagnosis::{Cause, JointSet, Repair};
use crate::explain::election::wiped_voters;
use crate::explain::reachability::{delivers, is_running, reach};
use crate::raft::{AnyReplica, Replica, ReplicaId, ReplicaSet, Voters};
use crate::sim::{PPM, Sim};

/// Gives `voters` the quorum size that matters next: that of a commit if there is a leader, or else that of an
/// election. The two differ only if the run sets separate sizes.
fn with_relevant_quorum(sim: &Sim, voters: Voters) -> Voters {
    if sim.leader().is_some() { sim.settings().protocol.committers(voters) } else { voters }
}

/// Whether no running node is connected to a majority. Nodes may disagree about the voters, so the configuration of
/// every running node is tried.
pub(super) fn prevents_commits(sim: &Sim) -> bool {
    let running_nodes = || sim.ids().filter(|&id| is_running(sim, id));
    let running_replicas = || running_nodes().filter_map(|id| sim.replica(id));
    // A message that is still in flight from a disconnected node can complete or undo a membership change.
    let is_changing = |voters: Voters| voters != sim.voters() || voters.both().is_some();
    let can_send = |from, to| is_running(sim, from) && delivers(sim, from, to);
    let may_reconfigure = || {
        sim.settings().protocol.changes_voters()
            && running_replicas().any(|replica| is_changing(replica.votes().voters))
            && sim.flights().any(|(key, _)| running_nodes().any(|id| id == key.to) && !can_send(key.from, key.to))
    };
    let has_majority = |replica: &AnyReplica| {
        let (voters, wiped_nodes) = (with_relevant_quorum(sim, replica.votes().voters), wiped_voters(sim, replica));
        running_nodes().any(|id| voters.is_majority(reach(sim, id, voters).without(wiped_nodes)))
    };
    !running_replicas().any(has_majority) && !may_reconfigure()
}

/// Whether a node is running and connected to a majority of the current voters, and of those that it knows itself.
pub(super) fn is_connected(sim: &Sim, id: ReplicaId) -> bool {
    let current_voters = with_relevant_quorum(sim, sim.voters());
    let reached_voters = reach(sim, id, current_voters).iter().filter(|&node| sim.is_voter(node)).collect();
    let reaches_own_voters = sim
        .votes(id)
        .is_some_and(|votes| with_relevant_quorum(sim, votes.voters).is_majority(reach(sim, id, votes.voters)));
    is_running(sim, id) && current_voters.is_majority(reached_voters) && reaches_own_voters
}

/// The leader, if it is isolated and the voters that no longer follow it are enough to elect another one.
pub(crate) fn abandoned_leader(sim: &Sim) -> Option<ReplicaId> {
    let (leader, term) = sim.leader().filter(|&(leader, _)| !is_connected(sim, leader))?;
    let follows_leader = |id| {
        id == leader
            || is_running(sim, leader)
                && delivers(sim, leader, id)
                && sim.status(id).is_some_and(|status| status.epoch <= term)
    };
    let (voters, unavailable_nodes) =
        (sim.voters(), sim.ids().filter(|&id| follows_leader(id) || !sim.is_voter(id)).collect());
    let can_win = |id| {
        !follows_leader(id)
            && is_connected(sim, id)
            && voters.is_majority(reach(sim, id, voters).without(unavailable_nodes))
    };
    sim.ids().any(can_win).then_some(leader)
}

/// The repair that restarts or resumes those of `nodes` that are down or paused.
fn restart_suggestion(sim: &Sim, nodes: ReplicaSet) -> Repair {
    let down_nodes = nodes.iter().filter(|&id| sim.replica(id).is_none()).collect();
    Repair::Start { down: down_nodes, paused: nodes.iter().filter(|&id| sim.is_paused(id)).collect() }
}

/// The repair that lets messages pass from one node or client to another, if all of them are lost now.
pub(super) fn link_repair(sim: &Sim, from: ReplicaId, to: ReplicaId) -> Option<Repair> {
    if sim.groups().are_apart(from, to) {
        Some(Repair::HealPartition)
    } else if sim.is_blocked(from, to) {
        Some(Repair::RestoreLinks)
    } else {
        (sim.link(from, to).loss_ppm >= PPM).then_some(Repair::ReduceLoss)
    }
}

/// A repair that connects more voters with each other.
pub(super) fn suggested_repair(sim: &Sim) -> Repair {
    let configurations = sim.ids().filter_map(|id| sim.votes(id)).map(|votes| votes.voters.all());
    let members = configurations
        .chain(sim.leader().map(|(id, _)| ReplicaSet::only(id)))
        .fold(sim.voters().all(), ReplicaSet::union);
    let running_nodes = || members.iter().filter(|&id| is_running(sim, id));
    let mut links =
        running_nodes().flat_map(|from| running_nodes().filter(move |&to| to != from).map(move |to| (from, to)));
    links.find_map(|(from, to)| link_repair(sim, from, to)).unwrap_or_else(|| restart_suggestion(sim, members))
}

/// The cause, if no voter and no leader is connected to a majority of the current voters.
pub(super) fn cause(sim: &Sim) -> Option<Cause> {
    let voters = with_relevant_quorum(sim, sim.voters());
    // If no running node knows the voters, the initial ones are assumed, but a node with a new disk is not among them.
    let are_voters_known = sim.ids().any(|id| sim.votes(id).is_some_and(|votes| !votes.voters.all().is_empty()));
    // KRaft numbers the disks of a node from 1, so a higher directory id means a replacement.
    let has_new_disk = |id| sim.replica(id).is_some_and(|replica| replica.directory() > 1);
    let intact_voters: ReplicaSet =
        sim.ids().filter(|&id| sim.is_voter(id) && (are_voters_known || !has_new_disk(id))).collect();
    let running_nodes: ReplicaSet = intact_voters.iter().filter(|&id| is_running(sim, id)).collect();
    let down_nodes: ReplicaSet = sim.ids().filter(|&id| sim.replica(id).is_none()).collect();
    // A node that is down may still have the voters on its disk, so the disks are not blamed while those are unknown.
    if !voters.is_majority(intact_voters) && (are_voters_known || down_nodes.is_empty()) {
        return Some(Cause::LostDisks(voters.all().without(intact_voters)));
    }
    // Look for a voter set without a running majority. A joint configuration has two sets, which `both` returns.
    if let Some(unmet_quorum) = voters.lacking(running_nodes) {
        let joint_set = voters
            .both()
            .map(|[old_voters, _]| if unmet_quorum == Voters::new(old_voters) { JointSet::Old } else { JointSet::New });
        let running_count = running_nodes.intersection(unmet_quorum.all()).len();
        // If the other set would still lack its majority, the repair must cover both.
        let is_one_set_enough = voters.is_majority(running_nodes.union(unmet_quorum.all()));
        let needed_voters = intact_voters.intersection(if is_one_set_enough { unmet_quorum } else { voters }.all());
        let repair =
            restart_suggestion(sim, if are_voters_known { needed_voters } else { needed_voters.union(down_nodes) });
        return Some(Cause::TooFewRunning { running_count, needed_count: unmet_quorum.majority(), joint_set, repair });
    }
    if running_nodes.iter().chain(sim.leader().map(|(id, _)| id)).any(|id| is_connected(sim, id)) {
        return None;
    }
    let side_of = |id| running_nodes.iter().filter(|&other| !sim.groups().are_apart(id, other)).collect();
    let is_partitioned = !running_nodes.iter().any(|id| voters.is_majority(side_of(id)));
    Some(if is_partitioned { Cause::Partitioned } else { Cause::Disconnected(suggested_repair(sim)) })
}
