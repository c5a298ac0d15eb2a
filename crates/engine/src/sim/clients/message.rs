//! Client requests and responses, and the envelope that links carry.

use crate::raft::{AnyKind, AnyMessage, Encoder, MessageSummary, ReplicaId, Verdict};

/// What a client wants with a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClientOperation {
    /// Set a key.
    Set,
    /// Add to a key; in a session, or without one (0).
    Add { session: u32 },
    /// Read a key.
    Read,
    /// Open a session.
    Register,
}

impl ClientOperation {
    pub(super) fn encode(self, out: &mut Encoder) {
        match self {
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

/// What a client sends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ask {
    /// Its number at the client, from 1.
    pub number: u32,
    /// How often it was sent before.
    pub attempt: u8,
    pub want: ClientOperation,
    pub key: u16,
    pub value: u64,
}

/// What a node answers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Reply {
    /// The request's number at the client.
    pub number: u32,
    /// Which of its attempts this answers, from 0.
    pub attempt: u8,
    /// What came of it.
    pub says: ReplyStatus,
}

/// What came of a request, according to a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReplyStatus {
    /// It is committed at that offset.
    Committed { offset: u64 },
    /// The node does not lead, and took nothing.
    Declined {
        /// The leader it knows.
        leader: Option<ReplicaId>,
    },
    /// The node has no room for it, and took nothing.
    Full,
    /// The node took it and leads no more: it may still be committed, or not.
    NoLonger,
    /// It is done, and that is what came of it; of a new session its number.
    Answered { offset: u64, value: Option<u64> },
    /// The node hands over to another, and took nothing.
    HandsOver { to: ReplicaId },
    /// The session has ended.
    Expired,
}

/// What flies on links: between replicas, or from and to clients.
#[derive(Clone, Debug)]
pub enum NetworkMessage {
    /// Between replicas.
    Peer(AnyMessage),
    /// From a client.
    Ask(Ask),
    /// To a client.
    Reply(Reply),
}

impl Ask {
    pub(in crate::sim) fn encode(self, out: &mut Encoder) {
        out.u32(self.number);
        out.u8(self.attempt);
        out.u32(self.key.into());
        out.u64(self.value);
        self.want.encode(out);
    }
}

impl Reply {
    pub(in crate::sim) fn encode(self, out: &mut Encoder) {
        out.u32(self.number);
        out.u8(self.attempt);
        match self.says {
            ReplyStatus::Committed { offset } => {
                out.u8(0);
                out.u64(offset);
            }
            ReplyStatus::Declined { leader } => {
                out.u8(1);
                out.u8(leader.map_or(u8::MAX, |id| id.0));
            }
            ReplyStatus::Full => out.u8(2),
            ReplyStatus::NoLonger => out.u8(3),
            ReplyStatus::Answered { offset, value } => {
                out.u8(4);
                out.u64(offset);
                out.option(value);
            }
            ReplyStatus::HandsOver { to } => {
                out.u8(5);
                out.u8(to.0);
            }
            ReplyStatus::Expired => out.u8(6),
        }
    }
}

impl NetworkMessage {
    /// What is drawn of it.
    #[must_use]
    #[inline(always)]
    pub fn summary(&self) -> MessageSummary<AnyKind> {
        match self {
            Self::Peer(message) => message.summary(),
            Self::Ask(_) => MessageSummary { kind: AnyKind::CLIENT, epoch: 0, verdict: Verdict::Asks, entries: 1 },
            Self::Reply(reply) => {
                let is_done = matches!(reply.says, ReplyStatus::Committed { .. } | ReplyStatus::Answered { .. });
                let verdict = if is_done { Verdict::Granted } else { Verdict::Refused };
                MessageSummary { kind: AnyKind::CLIENT, epoch: 0, verdict, entries: 0 }
            }
        }
    }

    /// Writes it for a digest.
    pub(in crate::sim) fn encode(&self, out: &mut Encoder) {
        match self {
            Self::Peer(message) => message.encode(out),
            Self::Ask(ask) => {
                out.u8(200);
                ask.encode(out);
            }
            Self::Reply(reply) => {
                out.u8(201);
                reply.encode(out);
            }
        }
    }
}
