//! Who leads, and who campaigns. That includes every node that is up, also one that is still in an earlier term.

use super::reachability::{leaders, reach};
use crate::order::Order;
use crate::raft::{Replica, ReplicaId, ReplicaSet, RoleKind};
use crate::sim::Sim;
use std::cmp::Reverse;

/// An election or a pre-vote. A pre-vote has the term that its node is still in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Campaign {
    pub term: u32,
    pub is_pre_vote: bool,
}

impl Campaign {
    /// The campaign that a node holds in a role, if that role has one.
    #[must_use]
    pub const fn in_role(role: RoleKind, term: u32) -> Option<Self> {
        match role {
            RoleKind::Candidate => Some(Self { term, is_pre_vote: false }),
            RoleKind::Prospective => Some(Self { term, is_pre_vote: true }),
            RoleKind::Follower | RoleKind::Leader | RoleKind::Unattached | RoleKind::Resigned => None,
        }
    }

    /// The present campaign of a node that is up.
    #[must_use]
    pub fn of(sim: &Sim, id: ReplicaId) -> Option<Self> {
        let status = sim.replica(id)?.status();
        Self::in_role(status.role, status.epoch)
    }

    /// A later term takes precedence, and within one term, an election over a pre-vote.
    const fn precedence(self) -> (u32, bool) {
        (self.term, !self.is_pre_vote)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Contenders {
    /// The nodes that believe that they lead, with their terms. The latest term comes first.
    pub leaders: Vec<(ReplicaId, u32)>,
    /// The nodes that have a [`Campaign`].
    pub campaigners: ReplicaSet,
}

impl Contenders {
    #[must_use]
    pub fn of(sim: &Sim) -> Self {
        let mut leaders: Vec<_> = leaders(sim).collect();
        leaders.order_by_key(|&(id, term)| (Reverse(term), id));
        Self { leaders, campaigners: sim.ids().filter(|&id| seeks_votes(sim, id)).collect() }
    }
}

/// Whether a node holds an election or a pre-vote.
#[must_use]
pub fn seeks_votes(sim: &Sim, id: ReplicaId) -> bool {
    Campaign::of(sim, id).is_some()
}

/// The nodes that are candidates in a term.
#[must_use]
pub fn candidates(sim: &Sim, term: u32) -> ReplicaSet {
    sim.ids().filter(|&id| Campaign::of(sim, id) == Some(Campaign { term, is_pre_vote: false })).collect()
}

/// The most advanced campaign among those of some nodes, and the nodes that hold it.
#[must_use]
pub fn front_runners(sim: &Sim, nodes: ReplicaSet) -> Option<(Campaign, ReplicaSet)> {
    let latest = nodes.iter().filter_map(|id| Campaign::of(sim, id)).max_by_key(|campaign| campaign.precedence())?;
    Some((latest, nodes.iter().filter(|&id| Campaign::of(sim, id) == Some(latest)).collect()))
}

/// The latest term of the voters within a leader's reach, if it is later than its own. It has not heard of that term yet.
#[must_use]
pub fn unheard_term(sim: &Sim, leader: ReplicaId) -> Option<u32> {
    let terms = reach(sim, leader, sim.votes(leader)?.voters).iter().filter_map(|id| Some(sim.status(id)?.epoch));
    let own_term = sim.status(leader)?.epoch;
    terms.max().filter(|&term| term > own_term)
}

/// Whether a KRaft voter has restarted with an empty disk. The voter set has its old directory ID, so it is an observer.
#[must_use]
pub fn has_new_disk(sim: &Sim, id: ReplicaId) -> bool {
    sim.voters().contains(id) && !sim.is_voter(id)
}
