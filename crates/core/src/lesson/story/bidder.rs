//! Alice and Bob, the two clients of the auction that the cluster hosts in the [story](super). Each write is a bid by
//! one of them.
//!
//! A run records only the node and the value of a bid, so its bidder is derived from those.

use crate::raft::ReplicaId;
use crate::sim::Groups;

/// A client of the story's auction. The discriminant is its client number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Bidder {
    /// She is drawn on the left, and bids the even values.
    Alice,
    Bob,
}

impl Bidder {
    pub const ALL: [Self; 2] = [Self::Alice, Self::Bob];

    /// A node on the bidder's side of the partition `groups`. With two sides, each side has one bidder.
    #[must_use]
    pub fn nearby_node(self, groups: &Groups) -> ReplicaId {
        let [first_node, second_node, third_node] = [0, 1, 2].map(ReplicaId);
        // The sides are numbered from 0, and `last` is the highest number in use.
        let is_partitioned = groups.last() != 0;
        // Without a partition, any node will do. Otherwise Bob stays with the second node, and Alice is with the first,
        // unless that is on Bob's side.
        match self {
            Self::Alice if !is_partitioned || groups.are_apart(first_node, second_node) => first_node,
            Self::Alice => third_node,
            Self::Bob if !is_partitioned => first_node,
            Self::Bob => second_node,
        }
    }

    #[must_use]
    pub fn reaches(self, node: ReplicaId, groups: &Groups) -> bool {
        !groups.are_apart(self.nearby_node(groups), node)
    }

    /// The lowest value above `value` that this bidder can bid.
    #[must_use]
    pub fn bid_above(self, value: u64) -> u64 {
        if Self::of_value(value + 1) == self { value + 1 } else { value + 2 }
    }

    const fn of_value(value: u64) -> Self {
        if value.is_multiple_of(2) { Self::Alice } else { Self::Bob }
    }

    /// The bidder who sent `value` to `node`. The value's parity decides, unless a partition lets only the other bidder
    /// reach the node.
    pub(super) fn of_bid(node: ReplicaId, value: u64, groups: &Groups) -> Self {
        let bidder_by_parity = Self::of_value(value);
        [bidder_by_parity]
            .into_iter()
            .chain(Self::ALL)
            .find(|bidder| bidder.reaches(node, groups))
            .unwrap_or(bidder_by_parity)
    }
}
