//! What a replica must offer, whatever its protocol.

use super::context::Context;
use super::digest::Encoder;
use super::ids::ReplicaId;
use super::listener::Listener;
use super::log::Log;
use super::projection::{Fields, PeerView, Status, Votes};
use super::request::{RequestError, ShutdownOutcome, UserRequest};
use super::timers::{Timer, TimerTable};
use std::fmt::Debug;

/// What a replica has on its disk where a run begins in the middle.
#[derive(Clone, Debug, Default)]
pub struct DiskContents {
    /// Its epoch or term.
    pub epoch: u32,
    /// The leader of that epoch, where that is kept.
    pub leader: Option<ReplicaId>,
    /// Whom it voted for in that epoch.
    pub voted: Option<ReplicaId>,
    /// What it knows to be committed, exclusive.
    pub committed: Option<u64>,
    pub log: Log,
}

/// One member of a cluster, as a value.
pub trait Replica: Clone + Debug {
    /// What can be set.
    type Settings;
    /// What replicas say to each other.
    type Message;
    /// What survives a crash.
    type Disk;

    /// Starts from what is on `disk`.
    fn start(id: ReplicaId, replicas: u8, disk: Self::Disk, cx: &mut Context<'_, Self::Settings>) -> Self;

    /// Does whatever is due by now: campaigns, sends heartbeats, gives requests up. True if it must be called again at once.
    fn poll_state(&mut self, cx: &mut Context<'_, Self::Settings>) -> bool;

    /// Takes one message.
    fn handle(&mut self, from: ReplicaId, message: Self::Message, cx: &mut Context<'_, Self::Settings>);

    /// Tells listeners what is committed and who leads.
    fn poll_listeners(&mut self, cx: &mut Context<'_, Self::Settings>);

    /// A timer's time has come, or is made to come. True if `poll_state` must follow at once.
    fn fire(&mut self, timer: Timer, cx: &mut Context<'_, Self::Settings>) -> bool;

    /// Takes on what its user asks for; the next look at the state acts on it. Of an append it gives the offset of the last
    /// record.
    ///
    /// # Errors
    /// [`RequestError`]; then nothing has changed.
    fn request(
        &mut self,
        request: UserRequest,
        cx: &mut Context<'_, Self::Settings>,
    ) -> Result<Option<u64>, RequestError>;

    /// How a graceful shutdown has ended, if it has.
    fn ended(&self) -> Option<ShutdownOutcome>;

    fn timers(&self) -> &TimerTable;

    /// Its timers, for whoever moves a deadline by hand.
    fn timers_mut(&mut self) -> &mut TimerTable;

    /// The timer on which it would next seek votes, if it waits for one.
    fn campaigns_on(&self) -> Option<Timer>;

    fn log(&self) -> &Log;

    /// Stops it: what is left is on disk. Unflushed entries are lost unless `keep_unflushed`.
    fn stop(self, keep_unflushed: bool) -> Self::Disk;

    /// What checkers may know.
    fn status(&self) -> Status;

    /// What is drawn.
    fn votes(&self) -> Votes;

    /// Its state machine.
    fn listener(&self) -> &Listener;

    /// What it is beyond its status, and what only its role has, by the protocol's names.
    fn fields(&self, put: &mut Fields<'_>);

    /// What a leader knows of each replica, itself included, by index; `None` for whoever does not lead.
    fn peers(&self) -> Option<Vec<PeerView>>;

    /// Whether its own configuration allows it to start an election.
    fn may_campaign(&self) -> bool {
        true
    }

    /// The directory id of its disk; 0 if the protocol has no such ids.
    fn directory(&self) -> u16 {
        0
    }

    /// Whether its configuration lists the node `id`, with the disk that has this directory id, as a voter.
    fn counts_as_voter(&self, id: ReplicaId, _directory: u16) -> bool {
        self.votes().voters.contains(id)
    }

    /// The offset from which on a leader commits by counting; what is before it is committed together with that.
    fn commits_from(&self) -> Option<u64>;

    /// The leader because of whom it would refuse to let a candidate campaign, if the rules make it do so.
    fn loyal_to(&self, settings: &Self::Settings, now_us: u64, candidate: ReplicaId) -> Option<ReplicaId>;

    /// Writes everything that decides its future, for a state digest.
    fn encode(&self, out: &mut Encoder);

    /// Writes the durable election state, for a protocol digest.
    fn encode_persisted(&self, out: &mut Encoder);
}
