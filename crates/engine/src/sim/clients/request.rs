//! A client's record of a request and its outcome.
//!
//! A request is acknowledged, rejected by every node that was tried, or of unknown outcome.
//! [`fate`](crate::sim::fate()) finds the actual outcome in the logs: a duplicate of a rejected request can still be
//! committed.

use super::message::ClientOperation;
use crate::raft::ReplicaId;

/// Where a node put a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AppendedAt {
    pub by: ReplicaId,
    pub epoch: u32,
    pub offset: u64,
}

/// What a client knows of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// It waits for the one before it.
    Waits,
    /// It was sent and there is no answer yet.
    Asked,
    /// It is committed at that offset.
    Acknowledged { offset: u64 },
    /// Nobody took it.
    Refused,
    /// Somebody may have taken it.
    Unknown,
}

/// A request of a client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientRequest {
    /// Its number at the client, from 1.
    pub number: u32,
    pub want: ClientOperation,
    pub key: u16,
    pub value: u64,
    /// What came of it, where that is more than that it is committed.
    pub result: Option<u64>,
    /// How often it was sent.
    pub attempts: u8,
    /// Whether somebody may have taken it without an answer.
    pub is_doubtful: bool,
    /// What the client knows.
    pub outcome: Outcome,
    /// Where nodes put it; the client knows nothing of that.
    pub taken: Vec<AppendedAt>,
}

impl ClientRequest {
    /// Whether the client expects nothing more of it.
    #[must_use]
    pub const fn is_settled(&self) -> bool {
        !matches!(self.outcome, Outcome::Waits | Outcome::Asked)
    }
}

/// How many requests ended how.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Tally {
    /// Acknowledged.
    pub acknowledged: u32,
    /// Refused.
    pub refused: u32,
    /// Of unknown outcome.
    pub unknown: u32,
    /// Not even begun, because too many waited.
    pub skipped: u32,
}
