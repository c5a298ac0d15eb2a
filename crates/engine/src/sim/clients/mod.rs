//! The cluster's clients, and how nodes serve their requests.
//!
//! These are not `RaftClient`s, which are replicas with their executors, as in Kafka. Their link ids start at 32, which
//! users see as 101.

mod client;
mod message;
mod note;
mod request;
mod server;

pub(super) use client::ClientEffect;
pub use client::{ClientOptions, ClientState, ClientTimer, WAITING_MAX, Writes};
pub use message::{Ask, ClientOperation, NetworkMessage, Reply, ReplyStatus};
pub use note::ClientNote;
pub use request::{AppendedAt, ClientRequest, Outcome, Tally};
pub(super) use server::{Call, PendingRequests};

use crate::raft::ReplicaId;

/// The link id of the first client. Ids from here up exist only in the network.
pub const FIRST_CLIENT: u8 = 32;
/// The maximum number of clients.
pub const CLIENTS_MAX: u8 = 9;

/// The id of a client on its links.
#[must_use]
pub const fn client_id(client: u8) -> ReplicaId {
    ReplicaId(FIRST_CLIENT + client)
}

/// The index of the client with this link id; `None` for a replica.
#[must_use]
#[inline]
pub const fn client_number(id: ReplicaId) -> Option<u8> {
    id.0.checked_sub(FIRST_CLIENT)
}
