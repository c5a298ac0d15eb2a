//! The messages between clients and nodes: a request is a [`RequestMessage`], and a response is a [`Reply`].
//!
//! [`NetworkMessage`] wraps these and the protocol's own messages, so that one network carries them all.

use crate::raft::{AnyKind, AnyMessage, Encoder, MessageSummary, ReplicaId, Verdict};

/// The operation that a client requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClientOperation {
    /// Set a key.
    Set,
    /// Increment a key. `session` is the id of the client's session, or 0 if it has none.
    Add { session: u32 },
    /// Read a key.
    Read,
    /// Open a session, in which the cluster applies each request at most once (dissertation §6.3).
    Register,
}

impl ClientOperation {
    pub(super) fn encode(self, out: &mut Encoder) {
        match self {
            // `Set` adds no bytes, so that runs saved before the other operations existed keep their digests, the
            // hashes that verify a replay.
            Self::Set => {}
            Self::Add { session } => {
                out.u8(1);
                out.u32(session);
            }
            Self::Read => out.u8(2),
            Self::Register => out.u8(3),
        }
    }
}

/// A client's request message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RequestMessage {
    /// The client's sequence number for the request, from 1.
    pub number: u32,
    /// The number of earlier attempts.
    pub attempt: u8,
    /// The requested operation.
    pub operation: ClientOperation,
    pub key: u16,
    /// The new value for a `Set`, or the increment for an `Add`. Other operations ignore it.
    pub value: u64,
}

/// A node's response to a client request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Reply {
    /// The client's sequence number for the request.
    pub number: u32,
    /// The attempt that this responds to, from 0.
    pub attempt: u8,
    /// The status of the request.
    pub status: ReplyStatus,
}

/// The status in a node's response.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReplyStatus {
    /// A `Set` is committed at `offset`.
    Committed { offset: u64 },
    /// Rejected, because the node is not the leader.
    Declined {
        /// The leader, if the node knows it.
        leader: Option<ReplicaId>,
    },
    /// Rejected, because the node's append buffer is full.
    Full,
    /// The node accepted the request and then lost leadership, so the outcome is unknown.
    OutcomeUnknown,
    /// An `Add`, `Read` or `Register` completed, when the node had applied the entries before `offset`. `value` is the
    /// key's value or, for a registration, the session id.
    Answered { offset: u64, value: Option<u64> },
    /// Rejected, because the node is transferring leadership to `to`.
    Transferring { to: ReplicaId },
    /// The client's session has expired.
    Expired,
}

/// A message on a link: between two replicas, or between a replica and a client.
#[derive(Clone, Debug)]
pub enum NetworkMessage {
    /// Between replicas.
    Peer(AnyMessage),
    /// A request from a client.
    Request(RequestMessage),
    /// A response to a client.
    Reply(Reply),
}

impl RequestMessage {
    pub(in crate::sim) fn encode(self, out: &mut Encoder) {
        out.u32(self.number);
        out.u8(self.attempt);
        out.u32(self.key.into());
        out.u64(self.value);
        self.operation.encode(out);
    }
}

impl Reply {
    pub(in crate::sim) fn encode(self, out: &mut Encoder) {
        out.u32(self.number);
        out.u8(self.attempt);
        match self.status {
            ReplyStatus::Committed { offset } => {
                out.u8(0);
                out.u64(offset);
            }
            ReplyStatus::Declined { leader } => {
                out.u8(1);
                out.u8(leader.map_or(u8::MAX, |id| id.0));
            }
            ReplyStatus::Full => out.u8(2),
            ReplyStatus::OutcomeUnknown => out.u8(3),
            ReplyStatus::Answered { offset, value } => {
                out.u8(4);
                out.u64(offset);
                out.option(value);
            }
            ReplyStatus::Transferring { to } => {
                out.u8(5);
                out.u8(to.0);
            }
            ReplyStatus::Expired => out.u8(6),
        }
    }
}

impl NetworkMessage {
    /// The details that are needed to display the message.
    #[must_use]
    #[inline(always)]
    pub fn summary(&self) -> MessageSummary<AnyKind> {
        match self {
            Self::Peer(message) => message.summary(),
            Self::Request(_) => {
                MessageSummary { kind: AnyKind::CLIENT, epoch: 0, verdict: Verdict::Request, entries: 1 }
            }
            Self::Reply(reply) => {
                let is_success = matches!(reply.status, ReplyStatus::Committed { .. } | ReplyStatus::Answered { .. });
                let verdict = if is_success { Verdict::Granted } else { Verdict::Refused };
                MessageSummary { kind: AnyKind::CLIENT, epoch: 0, verdict, entries: 0 }
            }
        }
    }

    /// Encodes the message for a [digest](Encoder).
    pub(in crate::sim) fn encode(&self, out: &mut Encoder) {
        match self {
            Self::Peer(message) => message.encode(out),
            Self::Request(request) => {
                out.u8(200);
                request.encode(out);
            }
            Self::Reply(reply) => {
                out.u8(201);
                reply.encode(out);
            }
        }
    }
}
