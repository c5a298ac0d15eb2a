//! Puts the [`Obstacles`] of a blocked request into words, for the headline, the node's card and *Why?*.

use crate::report::wording::{self, language};
use crate::requests::{Block, Obstacles, OpenRequest, Wait};
use crate::session::Session;
use crate::text::Sentence;
use crate::tr;

/// Says what blocks a request. `None` if only the lack of an entry from the leader's term does.
pub(super) fn block_reason(session: &Session, open: OpenRequest, obstacles: &Obstacles) -> Option<Sentence> {
    let (phrases, node) = (wording::phrases(session), language().who(open.held_by));
    let reason = match (obstacles.block?, open.wait) {
        (Block::Paused(paused), _) => tr!("because-paused", node = language().who(paused)),
        (Block::StalledDisks(nodes), _) => tr!("headline-clause", clause = phrases.about_nodes("slow-stalled", nodes)),
        (Block::NoMajority, Wait::Confirmation) => tr!(for phrases, "because-read-unconfirmed", node = node),
        (Block::NoMajority, _) if obstacles.lacks_own_entry => {
            tr!(for phrases, "because-lacks-entry-and-majority", node = node)
        }
        (Block::NoMajority, _) if open.lacks_only_new_voters(session.sim()) => {
            tr!("because-lacks-new-voters", node = node)
        }
        (Block::NoMajority, _) => tr!(for phrases, "because-lacks-majority", node = node),
        (Block::OutOfReach(_), Wait::ReadIndex) => tr!("because-leader-out-of-reach", node = node),
        (Block::OutOfReach(nodes), _) => tr!("because-out-of-reach", node = node, nodes = phrases.nodes(nodes)),
        (Block::Held(rpc), _) => tr!("because-message-held", rpc = rpc.name()),
        (Block::Lost(rpc), _) => tr!("because-message-lost", rpc = rpc.name()),
    };
    Some(reason.capital())
}
