//! The state of client requests to which a node has not yet responded. `reads.rs` has the logic.
//!
//! Before a leader serves a read, it records its commitIndex as the *read index*, and waits until a majority has
//! responded to a new heartbeat (dissertation §6.4). That heartbeat's number is its *round*. A *ticket* is the id of a
//! client request.

use crate::raft::digest::Encoder;
use crate::raft::ids::ReplicaId;

/// The origin of a read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reader {
    /// A client of this node.
    Client { ticket: u32, key: u16 },
    /// A follower that sent ReadIndex, and responds to its client itself.
    Follower { id: ReplicaId, ticket: u32 },
}

/// A read that is waiting for the leader to confirm its leadership.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Read {
    pub reader: Reader,
    /// The read index, and the round that a majority must confirm. It is `None` until the leader has committed an entry
    /// from its own term, because only then is its commitIndex up to date.
    pub index_and_round: Option<(u64, u32)>,
}

impl Read {
    pub(super) fn encode(&self, out: &mut Encoder) {
        match self.reader {
            Reader::Client { ticket, key } => {
                out.u8(0);
                out.u32(ticket);
                out.u32(key.into());
            }
            Reader::Follower { id, ticket } => {
                out.u8(1);
                out.u8(id.0);
                out.u32(ticket);
            }
        }
        out.option(self.index_and_round.map(|(index, _)| index));
        out.u32(self.index_and_round.map_or(0, |(_, round)| round));
    }
}

/// The event that a pending request is waiting for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WaitCondition {
    /// The request's entry is applied while this node is the leader.
    Entry { index: u64 },
    /// The leader responds to ReadIndex.
    ReadIndex { key: u16 },
    /// lastApplied reaches the read index.
    Applied { index: u64, key: u16 },
}

/// A client request to which this node has not yet responded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PendingRequest {
    pub ticket: u32,
    pub until: WaitCondition,
}

impl PendingRequest {
    pub(super) fn encode(&self, out: &mut Encoder) {
        out.u32(self.ticket);
        match self.until {
            WaitCondition::Entry { index } => {
                out.u8(0);
                out.u64(index);
            }
            WaitCondition::ReadIndex { key } => {
                out.u8(1);
                out.u32(key.into());
            }
            WaitCondition::Applied { index, key } => {
                out.u8(2);
                out.u64(index);
                out.u32(key.into());
            }
        }
    }
}
