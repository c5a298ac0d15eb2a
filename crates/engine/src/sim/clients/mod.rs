//! The cluster's clients, and how nodes serve their requests.
//!
//! These are not `RaftClient`s, which are replicas with their executors, as in Kafka. Their link ids start at 32, which
//! users see as 101.

mod client;
mod message;
mod note;
mod request;
mod server;

pub(super) use client::Act;
pub use client::{ClientOptions, ClientState, ClientTimer, WAITING_MAX, Writes};
pub use message::{Ask, ClientOperation, NetworkMessage, Reply, ReplyStatus};
pub use note::ClientNote;
pub use request::{AppendedAt, ClientRequest, Outcome, Tally};
pub(super) use server::{Call, PendingRequests};

use crate::raft::ReplicaId;

/// Ids from here up are those of clients, which only links know.
pub const FIRST_CLIENT: u8 = 32;
/// The most clients.
pub const CLIENTS_MAX: u8 = 9;

/// The id of a client on its links.
#[must_use]
pub const fn client_id(client: u8) -> ReplicaId {
    ReplicaId(FIRST_CLIENT + client)
}

/// Which client it is, if it is one.
#[must_use]
#[inline]
pub const fn client_number(id: ReplicaId) -> Option<u8> {
    id.0.checked_sub(FIRST_CLIENT)
}
