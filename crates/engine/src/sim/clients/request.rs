//! A client's record of a request, and of its outcome as far as the client knows.
//!
//! A request ends as acknowledged, as rejected on every attempt, or with an unknown outcome. The client's view can be
//! wrong: if the network duplicates a request, one copy can be rejected and the other committed.
//! [`fate`](crate::sim::fate()) finds the actual outcome in the nodes' logs.

use super::message::ClientOperation;
use crate::raft::ReplicaId;

/// The node that appended a request to its log, and the epoch (term) and offset (index from 0) of the entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AppendedAt {
    pub by: ReplicaId,
    pub epoch: u32,
    pub offset: u64,
}

/// The state of a request, as the client knows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// Queued behind an earlier request.
    Waits,
    /// Sent, and not yet completed.
    Asked,
    /// The request succeeded. For a `Set`, `offset` is that of its entry. For other operations, it is the offset after
    /// the last entry that the node had applied.
    Acknowledged { offset: u64 },
    /// Every attempt was rejected.
    Refused,
    /// The client gave up, but a node may have accepted the request.
    Unknown,
}

/// A client's record of one request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientRequest {
    /// The client's sequence number for the request, from 1.
    pub number: u32,
    /// The requested operation.
    pub operation: ClientOperation,
    pub key: u16,
    /// The new value for a `Set`, or the increment for an `Add`. Other operations ignore it.
    pub value: u64,
    /// The value that the operation returned, if any.
    pub result: Option<u64>,
    /// The number of times that the request has been sent.
    pub attempts: u8,
    /// Whether an attempt has an unknown outcome, because it timed out or the node lost leadership.
    pub is_doubtful: bool,
    pub outcome: Outcome,
    /// The log entries that nodes have created for a `Set`; retries can cause several. This is for display, and a real
    /// client would not know it.
    pub appended_at: Vec<AppendedAt>,
}

impl ClientRequest {
    /// Whether the request has completed, in any way.
    #[must_use]
    pub const fn is_settled(&self) -> bool {
        !matches!(self.outcome, Outcome::Waits | Outcome::Asked)
    }
}

/// The number of requests with each outcome.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Tally {
    pub acknowledged: u32,
    pub refused: u32,
    pub unknown: u32,
    /// Periodic writes that were skipped because the queue was full.
    pub skipped: u32,
}
