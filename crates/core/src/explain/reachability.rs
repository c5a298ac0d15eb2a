//! Says who leads, and who can reach whom. Every feature builds on these answers.

use crate::raft::{Replica, ReplicaId, ReplicaSet, RoleKind, Voters};
use crate::sim::{PPM, Sim};

/// Whether a node is up and not paused.
pub fn is_running(sim: &Sim, id: ReplicaId) -> bool {
    sim.replica(id).is_some() && !sim.is_paused(id)
}

/// Whether a node is up and believes that it leads. It may be paused, or have been replaced.
pub fn is_leader(sim: &Sim, id: ReplicaId) -> bool {
    sim.replica(id).is_some_and(|replica| replica.status().role == RoleKind::Leader)
}

/// The nodes that [believe that they lead](is_leader), with their terms.
pub fn leaders(sim: &Sim) -> impl Iterator<Item = (ReplicaId, u32)> {
    sim.ids().filter(|&id| is_leader(sim, id)).filter_map(|id| Some((id, sim.status(id)?.epoch)))
}

/// Whether any message can get through in this direction.
#[must_use]
pub fn delivers(sim: &Sim, from: ReplicaId, to: ReplicaId) -> bool {
    !sim.is_blocked(from, to) && sim.link(from, to).loss_ppm < PPM
}

/// Whether the network lets two nodes exchange messages, whether or not they are running.
pub fn are_connected(sim: &Sim, one: ReplicaId, other: ReplicaId) -> bool {
    one == other || delivers(sim, one, other) && delivers(sim, other, one)
}

/// The voters with which a node can exchange messages, itself included.
#[must_use]
pub fn reach(sim: &Sim, replica: ReplicaId, voters: Voters) -> ReplicaSet {
    voters.all().iter().filter(|&id| id == replica || is_running(sim, id) && are_connected(sim, replica, id)).collect()
}

/// The nodes at which a node's messages arrive, itself included. Their responses need not get back.
pub fn receivers(sim: &Sim, sender: ReplicaId) -> ReplicaSet {
    sim.ids().filter(|&id| id == sender || sim.replica(id).is_some() && delivers(sim, sender, id)).collect()
}

/// The latest leader that a majority can follow. One that is paused or cut off does not count, because only some rules
/// make it step down.
pub fn acting_leader(sim: &Sim) -> Option<ReplicaId> {
    let has_majority = |&(leader, term): &(ReplicaId, u32)| {
        let can_follow = |&id: &ReplicaId| sim.status(id).is_some_and(|status| status.epoch <= term);
        let followers = reach(sim, leader, sim.voters()).iter().filter(can_follow).collect();
        is_running(sim, leader) && sim.voters().is_majority(followers)
    };
    leaders(sim).filter(has_majority).max_by_key(|&(_, term)| term).map(|(id, _)| id)
}

/// Among the leaders that `is_near` accepts: the node itself, or else the latest, preferably one that is running.
fn leader_near(sim: &Sim, node: ReplicaId, is_near: impl Fn(ReplicaId) -> bool) -> Option<ReplicaId> {
    let near_leaders = leaders(sim).filter(|&(id, _)| is_near(id));
    near_leaders.max_by_key(|&(id, term)| (id == node, is_running(sim, id), term)).map(|(id, _)| id)
}

/// The leader with which a node can exchange messages.
pub fn connected_leader(sim: &Sim, node: ReplicaId) -> Option<ReplicaId> {
    leader_near(sim, node, |leader| are_connected(sim, node, leader))
}

/// The leader on a node's side of the partition. A client there reaches it even if that node's own link is blocked.
pub fn leader_on_side_of(sim: &Sim, node: ReplicaId) -> Option<ReplicaId> {
    leader_near(sim, node, |leader| !sim.groups().are_apart(node, leader))
}
