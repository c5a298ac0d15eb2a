//! How the [story](crate::app::stage::story), in which the cluster runs an auction, names its nodes, its two clients
//! (the bidders) and the values that they write.

use crate::label;
use crate::lesson::story::{Bidder, Vocabulary};
use crate::raft::ReplicaId;

/// "Server 1" until the story has introduced Raft's roles, and "Node 1" from then on.
pub fn node_name(id: ReplicaId, vocabulary: Vocabulary) -> String {
    label!(if vocabulary < Vocabulary::Roles { "story-server" } else { "story-node" }, number = id.to_string())
}

pub fn bidder_name(bidder: Bidder) -> String {
    label!(if bidder == Bidder::Alice { "story-alice" } else { "story-bob" })
}

/// A written value as a price: 1, 2, 3 become 40, 50, 60, so that a price resembles no node, term or index.
pub fn price(value: u64) -> String {
    label!("story-price", amount = value.saturating_add(3).saturating_mul(10))
}
