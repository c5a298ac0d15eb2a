//! The trace entries that record the progress of a client request, from which the user interface explains it.
//!
//! In every variant, `number` is the client's sequence number for the request. A variant with a `client` field is
//! recorded at a node, and that field is the client's index. The other variants are recorded at the client.

use super::message::ClientOperation;
use crate::raft::ReplicaId;

/// An event in the handling of a client request, at the client or at a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClientNote {
    /// The client sent a request.
    Asked {
        number: u32,
        /// The number of earlier attempts.
        attempt: u8,
        to: ReplicaId,
    },
    /// The leader accepted a `Set` and assigned it a log offset.
    Taken { client: u8, number: u32, offset: u64 },
    /// A node rejected a request because it is not the leader.
    Declined {
        client: u8,
        number: u32,
        /// The leader, if the node knows it.
        leader: Option<ReplicaId>,
    },
    /// A node rejected a request because its append buffer is full.
    Full { client: u8, number: u32 },
    /// The leader responded that a request is committed.
    Committed { client: u8, number: u32, offset: u64 },
    /// A node responded that it lost leadership after accepting a request.
    OutcomeUnknown { client: u8, number: u32 },
    /// The client learned that its `Set` is committed.
    Acknowledged { number: u32, offset: u64 },
    /// The client received `value`, the result of its `Add`, `Read` or `Register`.
    Heard { number: u32, operation: ClientOperation, value: Option<u64> },
    /// The client learned that its session has expired.
    SessionEnded { number: u32 },
    /// The client learned that a `Set` is committed, after it had given up on that request.
    AcknowledgedLate { number: u32, offset: u64 },
    /// The client was redirected to the leader.
    Redirected { number: u32, to: ReplicaId },
    /// The client will retry at `to` after a backoff.
    BacksOff { number: u32, to: ReplicaId },
    /// No response arrived before the timeout.
    TimedOut {
        number: u32,
        /// The node that did not respond.
        by: ReplicaId,
    },
    /// The client gave up on a request.
    GaveUp {
        number: u32,
        /// Whether a node may have accepted it.
        is_unknown: bool,
    },
    /// The client ignored a response. Either the request had already completed, or the response was a duplicate
    /// rejection or the rejection of an earlier attempt.
    Stale { number: u32 },
    /// The client skipped a periodic write because its queue is full.
    Skipped,
}
