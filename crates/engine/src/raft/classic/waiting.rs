//! Clients that wait for an answer of a server, and reads that wait at the leader.

use crate::raft::digest::Encoder;
use crate::raft::ids::ReplicaId;

/// Who wants to read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reader {
    /// A client of this server.
    Client { ticket: u32, key: u16 },
    /// Another server, which answers its client itself.
    Server { id: ReplicaId, ticket: u32 },
}

/// A read that waits at a leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Read {
    pub reader: Reader,
    /// What was committed when it was asked, and the round that a majority must answer; nothing before the leader has
    /// committed an entry of its own term, because it does not know what is committed until then.
    pub begun: Option<(u64, u32)>,
}

impl Read {
    pub(super) fn encode(&self, out: &mut Encoder) {
        match self.reader {
            Reader::Client { ticket, key } => {
                out.u8(0);
                out.u32(ticket);
                out.u32(key.into());
            }
            Reader::Server { id, ticket } => {
                out.u8(1);
                out.u8(id.0);
                out.u32(ticket);
            }
        }
        out.option(self.begun.map(|(index, _)| index));
        out.u32(self.begun.map_or(0, |(_, round)| round));
    }
}

/// Until when a client of this server waits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WaitCondition {
    /// Its entry is applied, while this server leads.
    Entry { index: u64 },
    /// The leader says what is committed.
    LeaderSays { key: u16 },
    /// Everything up to that index is applied.
    Applied { index: u64, key: u16 },
}

/// A client that waits for an answer of this server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Waiting {
    pub ticket: u32,
    pub until: WaitCondition,
}

impl Waiting {
    pub(super) fn encode(&self, out: &mut Encoder) {
        out.u32(self.ticket);
        match self.until {
            WaitCondition::Entry { index } => {
                out.u8(0);
                out.u64(index);
            }
            WaitCondition::LeaderSays { key } => {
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
