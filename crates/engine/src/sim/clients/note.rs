//! Reason codes for the handling of client requests.

use super::message::ClientOperation;
use crate::raft::ReplicaId;

/// What happened at a client or at a node's desk, as codes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClientNote {
    /// The client sent a request.
    Asked {
        number: u32,
        /// How often before.
        attempt: u8,
        to: ReplicaId,
    },
    /// A node took a request in.
    Taken { client: u8, number: u32, offset: u64 },
    /// A node does not lead.
    Declined {
        client: u8,
        number: u32,
        /// The leader it knows.
        leader: Option<ReplicaId>,
    },
    /// A node has no room.
    Full { client: u8, number: u32 },
    /// A node knows a request to be committed, and says so.
    Committed { client: u8, number: u32, offset: u64 },
    /// A node that took a request leads no more, and says so.
    NoLonger { client: u8, number: u32 },
    /// The client heard that its request is committed.
    Acknowledged { number: u32, offset: u64 },
    /// The client heard what came of its request.
    Heard { number: u32, want: ClientOperation, value: Option<u64> },
    /// The client heard that its session has ended.
    SessionEnded { number: u32 },
    /// The client heard so of a request that it had given up.
    AcknowledgedLate { number: u32, offset: u64 },
    /// The client was sent to another node.
    Redirected { number: u32, to: ReplicaId },
    /// The client will ask another node a little later.
    BacksOff { number: u32, to: ReplicaId },
    /// No answer came in time.
    TimedOut {
        number: u32,
        /// Who did not answer.
        by: ReplicaId,
    },
    /// The client gave a request up.
    GaveUp {
        number: u32,
        /// Whether somebody may have taken it.
        is_unknown: bool,
    },
    /// The client heard something about a request that is settled.
    Stale { number: u32 },
    /// So many requests wait that the client makes no new one.
    Skipped,
}
