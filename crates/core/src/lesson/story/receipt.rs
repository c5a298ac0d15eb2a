//! Tracks what has become of each bid in the auction that the cluster hosts in the [story](super). The page shows this
//! as a receipt for the bidder, such as "$5 saved".
//!
//! A bid is a write that a client sends directly to a leader. The client is told "saved" when a leader commits it. All
//! values are distinct, so a value identifies its bid.

use super::bidder::Bidder;
use crate::explain::leaders;
use crate::raft::{Log, Payload, Replica, ReplicaId};
use crate::session::Session;
use crate::sim::{Command, Groups, Sim};

/// The latency of a bid or its response. The messages between the story's nodes have the same latency.
pub const BID_LATENCY_US: u64 = 50_000;

/// What has become of a bid.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    /// It is not saved, but a running leader has it.
    Waiting,
    /// It is not saved, and no running leader has it.
    Unanswered,
    Saved,
    /// It was saved, but no running node has it.
    Unavailable,
    /// It was saved, but the leader of the latest term lacks it, or a leader has committed another in its place.
    MissingOn(ReplicaId),
    /// It was saved, but this follower has committed another in its place.
    ReplacedOn(ReplicaId),
}

impl Status {}

/// A write of the price `value`, which a bidder sends to a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bid {
    pub bidder: Bidder,
    pub node: ReplicaId,
    pub value: u64,
    /// The position before the event in which the node receives it, and the time of that event.
    pub step: u64,
    pub at_us: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Receipt {
    pub bid: Bid,
    pub status: Status,
}

fn values_in(log: &Log) -> impl Iterator<Item = u64> {
    (0..log.end_offset()).filter_map(|offset| match log.get(offset)?.payload {
        Payload::Set { value, .. } => Some(value),
        _ => None,
    })
}

/// The values in a node's log, even while it is down.
pub fn values_in_log(sim: &Sim, id: ReplicaId) -> impl Iterator<Item = u64> {
    sim.log(id).or_else(|| sim.disk_log(id)).into_iter().flat_map(values_in)
}

/// The values that a running node knows to be committed.
pub fn committed_values(sim: &Sim, id: ReplicaId) -> impl Iterator<Item = u64> {
    let committed_count = sim.replica(id).and_then(|replica| replica.status().committed).unwrap_or(0);
    values_in_log(sim, id).zip(0..committed_count).map(|(value, _)| value)
}

pub(super) fn latest_term(sim: &Sim) -> u32 {
    sim.ids().filter_map(|id| sim.status(id)).map(|status| status.epoch).max().unwrap_or(0)
}

/// Whether a leader has committed a value.
#[must_use]
pub fn is_saved(sim: &Sim, value: u64) -> bool {
    // Two leaders can commit different values, and the cluster's committed log has only the first.
    let mut saved_values =
        values_in(sim.committed_log()).chain(leaders(sim).flat_map(|(id, _)| committed_values(sim, id)));
    saved_values.any(|other| other == value)
}

/// The offset of a value in the first log that has it.
#[must_use]
pub fn offset_of(sim: &Sim, value: u64) -> Option<usize> {
    sim.ids().find_map(|id| values_in_log(sim, id).position(|other| other == value))
}

fn status(sim: &Sim, value: u64) -> Status {
    let stores_value = |id| values_in_log(sim, id).any(|other| other == value);
    if !is_saved(sim, value) {
        return if leaders(sim).any(|(id, _)| stores_value(id)) { Status::Waiting } else { Status::Unanswered };
    }
    let offset = offset_of(sim, value).unwrap_or(0);
    let has_committed_there = |id| committed_values(sim, id).count() > offset;
    // A stale leader may lack a saved value without harm, unless it has committed another one at that offset.
    let leader_without_value =
        leaders(sim).find(|&(id, term)| !stores_value(id) && (term == latest_term(sim) || has_committed_there(id)));
    let replaced_status = || sim.ids().find(|&id| !stores_value(id) && has_committed_there(id)).map(Status::ReplacedOn);
    let is_available = sim.ids().any(|id| sim.replica(id).is_some() && stores_value(id));
    let availability = if is_available { Status::Saved } else { Status::Unavailable };
    leader_without_value.map(|(id, _)| Status::MissingOn(id)).or_else(replaced_status).unwrap_or(availability)
}

/// All known bids of a run, including those after the current position.
#[must_use]
pub fn bids(session: &Session) -> Vec<Bid> {
    let (mut groups, mut bids) = (Groups::default(), Vec::new());
    for placed in session.commands() {
        match placed.command {
            Command::Partition { groups: new_groups } => groups = new_groups,
            Command::Heal => groups = Groups::default(),
            Command::Append { replica: node, value, .. } => {
                let bidder = Bidder::of_bid(node, value, &groups);
                bids.push(Bid { bidder, node, value, step: placed.step, at_us: placed.at_us });
            }
            _ => {}
        }
    }
    bids
}

/// The bids up to the current position, oldest first.
#[must_use]
pub fn receipts(session: &Session) -> Vec<Receipt> {
    let past_bids = bids(session).into_iter().take_while(|bid| bid.step < session.begun());
    past_bids.map(|bid| Receipt { bid, status: status(session.sim(), bid.value) }).collect()
}

/// The value of a bidder's next bid. A value is never reused, even after its entry was overwritten.
#[must_use]
pub fn next_bid(session: &Session, bidder: Bidder) -> u64 {
    bidder.bid_above(receipts(session).iter().map(|receipt| receipt.bid.value).max().unwrap_or(0))
}

/// The bid that is in flight from its bidder to its node.
#[must_use]
pub fn arriving_bid(session: &Session) -> Option<Bid> {
    bids(session)
        .into_iter()
        .find(|bid| bid.step >= session.begun() && bid.at_us <= session.playhead_us() + BID_LATENCY_US)
}
