//! Simulated clients, which send reads and writes to the cluster over the network, and the nodes' handling of their
//! requests.
//!
//! They are unrelated to `RaftClient`, which is Kafka's name for the part of a node that runs the protocol.
//!
//! A client has an index, counted from 0. The network addresses every endpoint by a [`ReplicaId`], so a client also has
//! a *link id* of that type, counted from [`FIRST_CLIENT`]. Saved runs and the JavaScript package use a third
//! numbering, in which the first client is 101. The engine does not use that numbering.

mod client;
mod message;
mod note;
mod request;
mod server;

pub(super) use client::ClientEffect;
pub use client::{ClientOptions, ClientState, ClientTimer, WAITING_MAX, Writes};
pub use message::{ClientOperation, NetworkMessage, Reply, ReplyStatus, RequestMessage};
pub use note::ClientNote;
pub use request::{AppendedAt, ClientRequest, Outcome, Tally};
pub(super) use server::{PendingRequests, RequestAttempt};

use crate::raft::ReplicaId;

/// The link id of the first client. It is higher than the id of any replica.
pub const FIRST_CLIENT: u8 = 32;
/// The maximum number of clients.
pub const CLIENTS_MAX: u8 = 9;

/// The id under which the network addresses the client with this index.
#[must_use]
pub const fn client_id(client: u8) -> ReplicaId {
    ReplicaId(FIRST_CLIENT + client)
}

/// The inverse of [`client_id`]: a client's index, or `None` if `id` is a replica.
#[must_use]
#[inline]
pub const fn client_number(id: ReplicaId) -> Option<u8> {
    id.0.checked_sub(FIRST_CLIENT)
}
