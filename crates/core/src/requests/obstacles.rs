//! Works out what stands in the way of an [open request](OpenRequest), from the present state of the cluster. The
//! headline, the hint, the node's card and *Why?* all read these [`Obstacles`].
//!
//! A request is *blocked* only if its node cannot finish it for as long as the obstacles stay. A message that is
//! already on its way may still get past a new fault, so it keeps the request from counting as blocked.

use super::{OpenRequest, Request, Wait, committers};
use crate::explain::{Direction, acknowledged, delivers, holders, receivers};
use crate::milestone::uncommitted_entries;
use crate::raft::{Family, ReplicaId, ReplicaSet, Rpc, Traffic, Voters};
use crate::sim::{DeliveryKey, Flight, Sim, WorkKind};
use serde::Serialize;

/// Why a message did not come.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Obstacle {
    Down,
    Paused,
    Syncing,
    Applying,
    WritingSnapshot,
    /// A sync in the background has not ended.
    Unsynced,
    Partitioned,
    Blocked,
    Lost,
    /// The user has dropped it. It is serialised as `lost`.
    #[serde(rename = "lost")]
    Dropped,
    InFlight,
    /// The user holds it. It is serialised as `in_flight`.
    #[serde(rename = "in_flight")]
    Held,
    Unsent,
}

impl Obstacle {
    /// Whether the message is still on its way.
    pub const fn is_delay(self) -> bool {
        matches!(self, Self::InFlight | Self::Held)
    }
}

/// An obstacle and its place.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PlacedObstacle {
    pub obstacle: Obstacle,
    /// The sender and the receiver, or the affected node twice.
    pub endpoints: [ReplicaId; 2],
}

/// A node that a request waits to hear from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AwaitedPeer {
    pub id: ReplicaId,
    /// The main reason why it has not been heard. `None` if it is simply not its turn yet.
    pub obstacle: Option<PlacedObstacle>,
}

/// The main reason why a request is blocked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Block {
    Paused(ReplicaId),
    StalledDisks(ReplicaSet),
    NoMajority(Direction),
    /// The request cannot do without these nodes, and messages do not get to them.
    OutOfReach(ReplicaSet),
    /// The request cannot do without these nodes. Messages get to them, but not back.
    Unheard(ReplicaSet),
    /// A message of this RPC is held.
    Held(Rpc),
    /// A message of this RPC is gone, and nobody will send it again.
    Lost(Rpc),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Obstacles {
    /// The leader's entry that a majority must acknowledge.
    pub awaited_offset: Option<u64>,
    /// The RPC that the request waits for, if that is sent only once.
    pub single_rpc: Option<Rpc>,
    /// Whether a message of `single_rpc` is gone. Removing the other obstacles then does not help.
    pub is_lost: bool,
    /// Whether the leader must commit an entry from its own term, and has none (§5.4.2).
    pub lacks_own_entry: bool,
    /// What holds up the waiting node itself.
    pub own: Option<PlacedObstacle>,
    pub peers: Vec<AwaitedPeer>,
    pub block: Option<Block>,
}

/// Whether a node has an entry in its log, but must still sync it before it can send or acknowledge it. A node that
/// syncs only at intervals does not wait.
pub fn awaits_sync(sim: &Sim, id: ReplicaId, offset: u64) -> bool {
    sim.sync_interval_us(id) == 0
        && sim.first_unsynced(id, sim.now_us()).is_some_and(|first_unsynced| first_unsynced <= offset)
}

/// What keeps a node from sending now.
pub(crate) fn node_obstacle(sim: &Sim, id: ReplicaId) -> Option<Obstacle> {
    if sim.replica(id).is_none() {
        return Some(Obstacle::Down);
    }
    if sim.is_paused(id) {
        return Some(Obstacle::Paused);
    }
    let work = sim.has_unfinished_work(id).then(|| sim.node_work(id, sim.now_us()))?;
    Some(match work.busy.map(|task| task.kind) {
        Some(WorkKind::Apply) => Obstacle::Applying,
        Some(WorkKind::Snapshot) => Obstacle::WritingSnapshot,
        Some(_) => Obstacle::Syncing,
        None => work.background_sync.map(|_| Obstacle::Unsynced)?,
    })
}

/// The partition or blocked link that stops messages in one direction.
pub(crate) fn network_obstacle(sim: &Sim, [from, to]: [ReplicaId; 2]) -> Option<Obstacle> {
    let obstacle = if sim.groups().are_apart(from, to) { Obstacle::Partitioned } else { Obstacle::Blocked };
    (from != to && sim.is_blocked(from, to)).then_some(obstacle)
}

/// Why a message in flight has not arrived. Messages to a paused node stay in flight until it resumes.
pub(crate) fn flight_obstacle(sim: &Sim, key: DeliveryKey, flight: &Flight) -> PlacedObstacle {
    if sim.is_paused(key.to) {
        return PlacedObstacle { obstacle: Obstacle::Paused, endpoints: [key.to; 2] };
    }
    let obstacle = if flight.held.is_some() { Obstacle::Held } else { Obstacle::InFlight };
    PlacedObstacle { obstacle, endpoints: [key.from, key.to] }
}

fn outage(sim: &Sim, id: ReplicaId) -> Option<PlacedObstacle> {
    Some(PlacedObstacle { obstacle: node_obstacle(sim, id)?, endpoints: [id; 2] })
}

fn waits_for_stalled_disk(sim: &Sim, id: ReplicaId) -> bool {
    node_obstacle(sim, id) == Some(Obstacle::Syncing) && sim.stalled_until_us(id, sim.now_us()).is_some()
}

/// What a waiting node needs from the others.
struct Need<'a> {
    sim: &'a Sim,
    node: ReplicaId,
    /// The nodes that it has not heard from.
    peers: ReplicaSet,
    /// The voters of which a majority is enough. Otherwise it needs all of `peers`.
    quorum: Option<Voters>,
    offset: Option<u64>,
    /// The nodes that already store the entry at `offset`.
    holders: ReplicaSet,
    single_rpc: Option<Rpc>,
}

impl<'a> Need<'a> {
    fn of(sim: &'a Sim, open: OpenRequest) -> Self {
        let node = open.held_by;
        let nothing = ReplicaSet::default();
        let need = Self { sim, node, peers: nothing, quorum: None, offset: None, holders: nothing, single_rpc: None };
        let (status, voters) = (sim.status(node), committers(sim, node));
        let known_leader = || status.and_then(|status| status.leader).into_iter().collect();
        let from_majority =
            |heard: ReplicaSet| Self { peers: voters.all().without(heard), quorum: Some(voters), ..need };
        match (open.wait, open.request) {
            (Wait::Copies { .. } | Wait::OwnTermCommit, _) => {
                let awaited_entry = uncommitted_entries(sim, node).find(|&(offset, entry)| match open.wait {
                    Wait::Copies { offset: awaited_offset } => offset == awaited_offset,
                    _ => status.is_some_and(|status| status.epoch == entry.epoch),
                });
                let Some((offset, entry)) = awaited_entry else { return from_majority(ReplicaSet::only(node)) };
                let holders = holders(sim, offset, entry);
                Self { offset: Some(offset), holders, ..from_majority(acknowledged(sim, node, offset)) }
            }
            (Wait::Confirmation, Request::Read(read)) => from_majority(sim.read_confirmers(node, read)),
            (Wait::ReadIndex, _) => Self { peers: known_leader(), single_rpc: Some(Rpc::ReadIndex), ..need },
            // A KRaft leader first asks the new voter which versions it supports.
            (Wait::CatchUp { nodes }, _) if sim.settings().protocol.family() == Family::KRaft => {
                Self { peers: nodes, single_rpc: Some(Rpc::ApiVersions), ..need }
            }
            (Wait::CatchUp { nodes }, _) => Self { peers: nodes, ..need },
            // A target that has started its election has left the leader's term.
            (Wait::Takeover, Request::Transfer { to })
                if sim.status(to).map(|own| own.epoch) <= status.map(|own| own.epoch) =>
            {
                Self { peers: ReplicaSet::only(to), single_rpc: Some(Rpc::TimeoutNow), ..need }
            }
            // The node may lack the entries. Any leader can supply them, so this one is not essential.
            (Wait::Apply, _) => {
                Self { peers: known_leader(), quorum: Some(Voters::new(ReplicaSet::only(node))), ..need }
            }
            _ => need,
        }
    }

    /// The messages between the node and a peer that can advance the request.
    fn flights(&self, peer: ReplicaId) -> impl Iterator<Item = (DeliveryKey, &'a Flight)> {
        let (directions, single_rpc) = ([[self.node, peer], [peer, self.node]], self.single_rpc);
        self.sim.flights().filter(move |(key, flight)| {
            let summary = flight.message.summary();
            directions.contains(&[key.from, key.to])
                && single_rpc.map_or(summary.traffic() != Traffic::Votes, |rpc| summary.kind.rpc() == Some(rpc))
        })
    }

    fn is_travelling(&self, peer: ReplicaId, sender: ReplicaId) -> bool {
        self.flights(peer).any(|(key, flight)| key.from == sender && flight.held.is_none())
    }

    /// Whether a peer cannot be heard until the network or that peer is repaired.
    fn is_out_of_reach(&self, peer: ReplicaId) -> bool {
        let (sim, node) = (self.sim, self.node);
        let lacks_entry = self.offset.is_some() && !self.holders.contains(peer);
        if peer == node || self.is_travelling(peer, peer) && !lacks_entry {
            return false;
        }
        // A KRaft follower acknowledges an entry with its next Fetch, for which it needs no request.
        let fetches_again = sim.settings().protocol.family() == Family::KRaft && self.holders.contains(peer);
        let gets_request = delivers(sim, node, peer)
            || self.is_travelling(peer, node)
            || sim.has_unfinished_work(peer)
            || fetches_again;
        sim.replica(peer).is_none() || sim.is_paused(peer) || !gets_request || !delivers(sim, peer, node)
    }

    /// Whether the single message to or from a peer is gone. A busy node may have it in a queue.
    fn is_lost(&self, peer: ReplicaId) -> bool {
        self.single_rpc.is_some()
            && self.flights(peer).next().is_none()
            && [self.node, peer].into_iter().all(|id| !self.sim.has_unfinished_work(id))
    }

    fn is_held(&self, peer: ReplicaId) -> bool {
        self.single_rpc.is_some()
            && self.flights(peer).next().is_some()
            && self.flights(peer).all(|(_, flight)| flight.held.is_some())
    }

    fn is_unsynced(&self) -> bool {
        self.offset.is_some_and(|offset| awaits_sync(self.sim, self.node, offset))
    }

    /// A sync in the background matters only to the entry that it stores.
    fn own_obstacle(&self) -> Option<PlacedObstacle> {
        outage(self.sim, self.node).filter(|own| own.obstacle != Obstacle::Unsynced || self.is_unsynced())
    }

    /// `None` for a peer that only waits for the node itself.
    fn awaited_peer(&self, peer: ReplicaId) -> Option<AwaitedPeer> {
        let (sim, node) = (self.sim, self.node);
        let blocked_link = [[node, peer], [peer, node]]
            .into_iter()
            .find_map(|endpoints| Some(PlacedObstacle { obstacle: network_obstacle(sim, endpoints)?, endpoints }));
        let peer_outage = outage(sim, peer);
        let awaits_own_sync = self.is_unsynced() && !self.holders.contains(peer);
        let fault = match peer_outage.map(|placed| placed.obstacle) {
            Some(Obstacle::Down) => peer_outage,
            Some(Obstacle::Paused) => blocked_link.or(peer_outage),
            _ if awaits_own_sync => blocked_link,
            _ => blocked_link.or(peer_outage),
        };
        let is_node_busy = self.own_obstacle().is_some_and(|own| own.obstacle != Obstacle::Unsynced);
        if fault.is_none() && (awaits_own_sync || is_node_busy) {
            return None;
        }
        // The oldest message, preferably from the node whose turn it is.
        let sender = if self.holders.contains(peer) { peer } else { node };
        let oldest_flight = self.flights(peer).min_by_key(|(key, flight)| (key.from != sender, flight.sent_us));
        let delay = oldest_flight.map(|(key, flight)| flight_obstacle(sim, key, flight));
        Some(AwaitedPeer { id: peer, obstacle: fault.or(delay) })
    }

    fn peers_where(&self, is_wanted: impl Fn(ReplicaId) -> bool) -> ReplicaSet {
        self.peers.iter().filter(|&peer| peer != self.node && is_wanted(peer)).collect()
    }

    fn fails_without(&self, peers: ReplicaSet) -> bool {
        match self.quorum {
            Some(voters) => !voters.is_majority(voters.all().without(peers)),
            None => !peers.is_empty(),
        }
    }

    /// Why the node cannot exchange messages with these peers, all of which it needs.
    fn block_by(&self, peers: ReplicaSet) -> Block {
        let unreached_peers = peers.without(receivers(self.sim, self.node));
        if !unreached_peers.is_empty() {
            return Block::OutOfReach(unreached_peers);
        }
        peers.iter().find(|&peer| self.sim.is_paused(peer)).map_or(Block::Unheard(peers), Block::Paused)
    }

    fn block(&self) -> Option<Block> {
        let (sim, node) = (self.sim, self.node);
        // The target of a transfer can take over without the leader.
        if self.single_rpc == Some(Rpc::TimeoutNow) && self.peers.iter().any(|peer| self.is_travelling(peer, node)) {
            let stopped_target = self.peers_where(|peer| sim.replica(peer).is_none() || sim.is_paused(peer));
            return (!stopped_target.is_empty()).then(|| self.block_by(stopped_target));
        }
        if sim.is_paused(node) {
            return Some(Block::Paused(node));
        }
        let out_of_reach = self.peers_where(|peer| peer.0 >= sim.replicas() || self.is_out_of_reach(peer));
        if self.fails_without(out_of_reach) {
            return Some(match self.quorum {
                Some(voters) => Block::NoMajority(Direction::to_majority(sim, node, voters)),
                None => self.block_by(out_of_reach),
            });
        }
        if waits_for_stalled_disk(sim, node) {
            return Some(Block::StalledDisks(ReplicaSet::only(node)));
        }
        let stalled_peers = self.peers_where(|peer| {
            !out_of_reach.contains(peer) && waits_for_stalled_disk(sim, peer) && !self.is_travelling(peer, peer)
        });
        if self.fails_without(out_of_reach.union(stalled_peers)) {
            return Some(Block::StalledDisks(stalled_peers));
        }
        let rpc = self.single_rpc?;
        if self.peers.iter().any(|peer| self.is_lost(peer)) {
            return Some(Block::Lost(rpc));
        }
        self.peers.iter().any(|peer| self.is_held(peer)).then_some(Block::Held(rpc))
    }
}

impl OpenRequest {
    pub fn obstacles(&self, sim: &Sim) -> Obstacles {
        let need = Need::of(sim, *self);
        let existing_peers = need.peers_where(|peer| peer.0 < sim.replicas());
        let mut obstacles = Obstacles {
            awaited_offset: need.offset,
            single_rpc: need.single_rpc,
            is_lost: existing_peers.iter().any(|peer| need.is_lost(peer)),
            lacks_own_entry: self.wait == Wait::OwnTermCommit && need.offset.is_none(),
            own: need.own_obstacle(),
            peers: existing_peers.iter().filter_map(|peer| need.awaited_peer(peer)).collect(),
            block: need.block(),
        };
        // Until the leader has an entry of its own term, only the faults that would hold up that entry matter.
        if obstacles.lacks_own_entry {
            let has_fault = |peer: &AwaitedPeer| peer.obstacle.is_some_and(|placed| !placed.obstacle.is_delay());
            obstacles.peers.retain(|peer| obstacles.block.is_some() && has_fault(peer));
        }
        if self.node != self.held_by {
            obstacles.add_way_back(sim, self.held_by, self.node);
        }
        obstacles
    }
}

impl Obstacles {
    /// Adds what keeps a leader's read index from the follower that has asked for it.
    fn add_way_back(&mut self, sim: &Sim, leader: ReplicaId, follower: ReplicaId) {
        let endpoints = [leader, follower];
        let blocked_link = network_obstacle(sim, endpoints).map(|obstacle| PlacedObstacle { obstacle, endpoints });
        let pause = outage(sim, follower).filter(|placed| placed.obstacle == Obstacle::Paused);
        let Some(placed) = blocked_link.or(pause) else { return };
        self.block.get_or_insert(match blocked_link {
            Some(_) => Block::OutOfReach(ReplicaSet::only(follower)),
            None => Block::Paused(follower),
        });
        self.peers.retain(|peer| peer.id != follower);
        self.peers.push(AwaitedPeer { id: follower, obstacle: Some(placed) });
    }

    pub const fn is_blocked(&self) -> bool {
        self.block.is_some() || self.lacks_own_entry
    }

    /// The awaited peers that have this obstacle.
    pub fn peers_with(&self, obstacle: Obstacle) -> ReplicaSet {
        let has_obstacle = |peer: &&AwaitedPeer| peer.obstacle.is_some_and(|placed| placed.obstacle == obstacle);
        self.peers.iter().filter(has_obstacle).map(|peer| peer.id).collect()
    }
}
