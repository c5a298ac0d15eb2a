//! Puts the [`Obstacles`] of a blocked request into words, for the headline, the node's card and *Why?*.

use crate::explain::Direction;
use crate::raft::ReplicaId;
use crate::report::wording::{self, language};
use crate::requests::{Block, Obstacles, OpenRequest, Wait};
use crate::session::Session;
use crate::text::Sentence;
use crate::tr;

/// What a leader lacks, as the predicate of a sentence about it: "cannot reach a majority".
pub(super) fn lack_of_majority(session: &Session, direction: Direction) -> Sentence {
    let phrases = wording::phrases(session);
    match direction {
        Direction::Outbound => tr!(for phrases, "lack-unreached-majority"),
        Direction::Inbound => tr!(for phrases, "lack-unheard-majority"),
    }
}

/// The clause for a leader that has a majority of the old voters, but not of the new ones.
pub(super) fn lack_of_new_voters(leader: ReplicaId, direction: Direction) -> Sentence {
    let node = language().who(leader);
    match direction {
        Direction::Outbound => tr!("lack-unreached-new-voters", node = node),
        Direction::Inbound => tr!("lack-unheard-new-voters", node = node),
    }
}

/// Says what blocks a request. `None` if only the lack of an entry from the leader's term does.
pub(super) fn block_reason(session: &Session, open: OpenRequest, obstacles: &Obstacles) -> Option<Sentence> {
    let (phrases, node) = (wording::phrases(session), language().who(open.held_by));
    let reason = match (obstacles.block?, open.wait) {
        (Block::Paused(paused), _) => tr!("because-paused", node = language().who(paused)),
        (Block::StalledDisks(nodes), _) => tr!("headline-clause", clause = phrases.about_nodes("slow-stalled", nodes)),
        (Block::NoMajority(Direction::Outbound), Wait::Confirmation) => {
            tr!(for phrases, "because-read-unconfirmed", node = node)
        }
        (Block::NoMajority(direction), Wait::Confirmation) => {
            tr!("because-read-unheard", node = node, lack = lack_of_majority(session, direction))
        }
        (Block::NoMajority(direction), _) if obstacles.lacks_own_entry => {
            tr!("because-lacks-entry-and-majority", node = node, lack = lack_of_majority(session, direction))
        }
        (Block::NoMajority(direction), _) if open.lacks_only_new_voters(session.sim()) => {
            tr!("headline-clause", clause = lack_of_new_voters(open.held_by, direction))
        }
        (Block::NoMajority(direction), _) => {
            tr!("because-lacks-majority", node = node, lack = lack_of_majority(session, direction))
        }
        (Block::OutOfReach(_), Wait::ReadIndex) => tr!("because-leader-out-of-reach", node = node),
        (Block::Unheard(_), Wait::ReadIndex) => tr!("because-leader-unheard", node = node),
        (Block::OutOfReach(nodes), _) => tr!("because-out-of-reach", node = node, nodes = phrases.nodes(nodes)),
        (Block::Unheard(nodes), _) => tr!("because-nodes-unheard", node = node, nodes = phrases.nodes(nodes)),
        (Block::Held(rpc), _) => tr!("because-message-held", rpc = rpc.name()),
        (Block::Lost(rpc), _) => tr!("because-message-lost", rpc = rpc.name()),
    };
    Some(reason.capital())
}
