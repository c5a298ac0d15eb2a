//! The interface that the replica of each protocol implements.
//!
//! A *replica* is one node's protocol state, which the paper calls a server. Its [`RaftClient`](super::RaftClient)
//! calls the replica for each message, timer and request. The [parent module](super) defines the other terms, such as
//! *epoch* (term) and *listener* (state machine).

use super::context::Context;
use super::digest::Encoder;
use super::ids::ReplicaId;
use super::listener::Listener;
use super::log::Log;
use super::projection::{Fields, PeerView, Status, Votes};
use super::request::{RequestError, ShutdownOutcome, UserRequest};
use super::timers::{Timer, TimerTable};
use std::fmt::Debug;

/// The initial contents of a replica's disk, for a run that starts from an existing state.
#[derive(Clone, Debug, Default)]
pub struct DiskContents {
    /// The current epoch or term.
    pub epoch: u32,
    /// The leader of that epoch. Only KRaft persists it.
    pub leader: Option<ReplicaId>,
    /// The candidate that received the replica's vote in that epoch (votedFor).
    pub voted: Option<ReplicaId>,
    /// The initial commitIndex or high watermark: the offset after the last committed entry.
    pub committed: Option<u64>,
    pub log: Log,
}

/// The protocol state of one node. It has no clock, randomness or I/O of its own.
pub trait Replica: Clone + Debug {
    type Settings;
    type Message;
    /// The persistent state, which survives a crash.
    type Disk;

    /// Starts the replica `id` of a cluster with `replicas` nodes, from the persistent state on `disk`.
    fn start(id: ReplicaId, replicas: u8, disk: Self::Disk, cx: &mut Context<'_, Self::Settings>) -> Self;

    /// Performs the work that is due, such as starting an election, sending heartbeats or timing out requests. Returns
    /// true if the caller must poll the state again immediately.
    fn poll_state(&mut self, cx: &mut Context<'_, Self::Settings>) -> bool;

    /// Handles one incoming message.
    fn handle(&mut self, from: ReplicaId, message: Self::Message, cx: &mut Context<'_, Self::Settings>);

    /// Updates the state machine (the listener): applies the newly committed entries, and reports leader changes.
    fn poll_listeners(&mut self, cx: &mut Context<'_, Self::Settings>);

    /// Expires `timer`, even before its deadline, and polls the state. Returns true if `poll_state` must follow
    /// immediately.
    fn fire(&mut self, timer: Timer, cx: &mut Context<'_, Self::Settings>) -> bool;

    /// Handles a request from the application. The caller must call `poll_state` afterwards, because that poll does the
    /// remaining work, such as sending the new entries. For an append, returns the offset of the last record.
    ///
    /// # Errors
    /// [`RequestError`] if the request is rejected. The state is then unchanged.
    fn request(
        &mut self,
        request: UserRequest,
        cx: &mut Context<'_, Self::Settings>,
    ) -> Result<Option<u64>, RequestError>;

    /// The outcome of a graceful shutdown, once it has finished.
    fn ended(&self) -> Option<ShutdownOutcome>;

    fn timers(&self) -> &TimerTable;

    /// Mutable access to the timers, with which the simulator moves a deadline at the user's request.
    fn timers_mut(&mut self) -> &mut TimerTable;

    /// The timer whose expiry would start the next election or pre-vote, if any.
    fn campaigns_on(&self) -> Option<Timer>;

    fn log(&self) -> &Log;

    /// Stops the replica and returns its disk. Unflushed entries are lost unless `keep_unflushed` is set.
    fn stop(self, keep_unflushed: bool) -> Self::Disk;

    /// The state that the simulator's safety checks inspect.
    fn status(&self) -> Status;

    /// The vote tally and the voter set, for display.
    fn votes(&self) -> Votes;

    /// The state machine.
    fn listener(&self) -> &Listener;

    /// Lists the state that [`Status`] omits, including role-specific state, by calling `put` with the name and value
    /// of each field.
    fn fields(&self, put: &mut Fields<'_>);

    /// A leader's view of each replica, including itself, in order of id. `None` if this replica is not the leader.
    fn peers(&self) -> Option<Vec<PeerView>>;

    /// Whether this replica may start an election, according to its own view of the cluster membership.
    fn may_campaign(&self) -> bool {
        true
    }

    /// The directory id, which identifies the replica's disk in KRaft; 0 if the protocol has no such ids.
    fn directory(&self) -> u16 {
        0
    }

    /// Whether the node `id` is a voter, according to this replica's view of the cluster membership. If a KRaft cluster
    /// stores its voter set in the log (a dynamic quorum), the voter's directory id must match too.
    fn counts_as_voter(&self, id: ReplicaId, _directory: u16) -> bool {
        self.votes().voters.contains(id)
    }

    /// The offset at which a leader's own epoch starts. Only an entry at or after this offset is committed by being
    /// stored on a majority. Earlier entries are committed indirectly, along with such an entry (§5.4.2). `None` if
    /// this replica is not the leader.
    fn commits_from(&self) -> Option<u64>;

    /// The leader for whose sake this replica would reject a pre-vote or vote request from `candidate`. Under *leader
    /// stickiness*, a replica rejects such requests while it believes that its leader is alive. `None` if the replica
    /// knows no live leader, or the settings do not enable leader stickiness.
    fn loyal_to(&self, settings: &Self::Settings, now_us: u64, candidate: ReplicaId) -> Option<ReplicaId>;

    /// Encodes all state that affects future behaviour, for a [state digest](Encoder).
    fn encode(&self, out: &mut Encoder);

    /// Encodes the persistent state, such as the epoch and the vote, for a [protocol digest](Encoder).
    fn encode_persisted(&self, out: &mut Encoder);
}
