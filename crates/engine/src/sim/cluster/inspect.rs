//! Read access to the cluster's nodes, links, clients and safety checks.

use super::stopped::StoppedExecutor;
use super::{Client, Member, Sim};
use crate::raft::{
    AnyReplica, CompletedTask, Entry, Failure, LocalClock, Log, RaftClient, Replica, ReplicaId, ShutdownOutcome,
    SnapshotContents, Status, TRAFFIC_PARTS, TimerTable, Voters, Votes,
};
use crate::sim::clients::{ClientState, PendingRequests};
use crate::sim::command::{EventName, Groups};
use crate::sim::extended_trace::StepTrace;
use crate::sim::invariants::Violation;
use crate::sim::network::{DeliveryKey, Flight};
use crate::sim::settings::Extensions;
use crate::sim::settings::SimSettings;
use crate::sim::trace::TraceEvent;

impl Sim {
    /// What it was made from.
    #[must_use]
    pub fn settings(&self) -> &SimSettings {
        &self.settings
    }

    /// The settings that [`settings`](Self::settings) cannot hold.
    #[must_use]
    pub const fn extensions(&self) -> &Extensions {
        &self.extensions
    }

    /// How many replicas it has.
    #[must_use]
    pub fn replicas(&self) -> u8 {
        self.settings.replicas
    }

    /// Who votes: by the leader, or by the running replica whose log is the latest.
    #[must_use]
    pub fn voters(&self) -> Voters {
        let known = self.best_informed().map(|replica| replica.votes().voters);
        known.unwrap_or_else(|| self.settings.protocol.voters(self.settings.replicas))
    }

    /// The [voters](Self::voters), with the quorum that commits an entry.
    #[doc(hidden)]
    #[must_use]
    pub fn committers(&self) -> Voters {
        self.settings.protocol.committers(self.voters())
    }

    /// Whether a node is one of the [voters](Self::voters) and still has the disk that it is listed with.
    #[must_use]
    pub fn is_voter(&self, id: ReplicaId) -> bool {
        self.best_informed().map_or_else(|| self.voters().contains(id), |it| it.counts_as_voter(id, self.directory(id)))
    }

    /// The leader, or else the running replica with the most up-to-date log that knows any voters.
    fn best_informed(&self) -> Option<&AnyReplica> {
        let informed = self.ids().filter_map(|id| self.replica(id)).filter(|it| !it.votes().voters.all().is_empty());
        self.leader().and_then(|(id, _)| self.replica(id)).or_else(|| informed.max_by_key(|it| it.log().last()))
    }

    /// The directory id of a node's disk; 0 if the protocol has no such ids.
    #[must_use]
    pub fn directory(&self, id: ReplicaId) -> u16 {
        match self.members.get(id.index()) {
            Some(Member::Up(driver)) => driver.client().replica().directory(),
            Some(Member::Down { disk, .. }) => disk.directory(),
            Some(Member::Moving) | None => 0,
        }
    }

    /// All replica ids.
    pub fn ids(&self) -> impl Iterator<Item = ReplicaId> + use<> {
        (0..self.settings.replicas).map(ReplicaId)
    }

    /// What the clock shows, in global microseconds.
    #[must_use]
    pub const fn now_us(&self) -> u64 {
        self.time.now_us()
    }

    /// How many steps have been taken.
    #[must_use]
    pub const fn steps(&self) -> u64 {
        self.steps
    }

    /// The event with which a replica would campaign: its timeout ends. `None` if it does not wait for one.
    #[must_use]
    pub fn campaign(&self, replica: ReplicaId) -> Option<EventName> {
        let timer = self.replica(replica)?.campaigns_on()?;
        let (timers, _) = self.timers(replica)?;
        Some(EventName::Timer { replica, timer, number: timers.get(timer).number })
    }

    /// How many messages were sent so far, by the part of the traffic that they belong to.
    #[must_use]
    pub const fn sent(&self) -> &[u32; TRAFFIC_PARTS] {
        &self.sent
    }

    /// How many executor tasks of the next step have run already.
    #[must_use]
    pub fn tasks_into(&self) -> u32 {
        self.open.map_or(0, |(_, tasks)| tasks)
    }

    /// The replica whose step is open.
    #[must_use]
    pub fn open_on(&self) -> Option<ReplicaId> {
        self.open.map(|(replica, _)| replica)
    }

    /// What happened in the last step, or so far in the open one.
    #[must_use]
    pub fn last_step(&self) -> &[TraceEvent] {
        &self.scratch.trace
    }

    /// Like [`last_step`](Self::last_step), with the extended events.
    #[doc(hidden)]
    #[must_use]
    pub fn last_trace(&self) -> StepTrace<'_> {
        StepTrace::new(&self.scratch.trace, &self.scratch.extended)
    }

    /// What was broken so far.
    #[must_use]
    pub fn violations(&self) -> &[Violation] {
        self.watch.violations()
    }

    /// The first step in which a node discarded a committed entry and left it on too few voters.
    #[doc(hidden)]
    #[must_use]
    pub const fn first_discard_of_committed(&self) -> Option<u64> {
        self.watch.first_discard()
    }

    /// The entry at an offset that was ever seen committed, whoever knows it now.
    #[must_use]
    pub fn ever_committed(&self, offset: u64) -> Option<Entry> {
        self.watch.ever_committed(offset)
    }

    /// All entries that were ever seen committed.
    #[must_use]
    pub const fn committed_log(&self) -> &Log {
        self.watch.committed_log()
    }

    /// Checks the safety properties no more, for whoever measures what that costs.
    pub const fn stop_checking(&mut self) {
        self.watch.stop();
    }

    /// The replica, if it is running.
    #[must_use]
    pub fn replica(&self, id: ReplicaId) -> Option<&AnyReplica> {
        self.raft_client(id).map(RaftClient::replica)
    }

    /// The client of a running replica.
    #[must_use]
    pub fn raft_client(&self, id: ReplicaId) -> Option<&Client> {
        match self.members.get(id.index()) {
            Some(Member::Up(driver)) => Some(driver.client()),
            _ => None,
        }
    }

    /// Why it cannot go on, if it stopped by itself.
    #[must_use]
    pub fn fault(&self, id: ReplicaId) -> Option<Failure> {
        match self.members.get(id.index()) {
            Some(Member::Down { failure, .. }) => *failure,
            _ => None,
        }
    }

    /// What checkers know of a replica; of a stopped one, what it was.
    #[must_use]
    pub fn status(&self, id: ReplicaId) -> Option<Status> {
        match self.members.get(id.index())? {
            Member::Up(driver) => Some(driver.client().replica().status()),
            Member::Down { status, .. } => Some(*status),
            Member::Moving => None,
        }
    }

    /// Who leads, and in which epoch: of the running leaders the one of the highest.
    #[must_use]
    pub fn leader(&self) -> Option<(ReplicaId, u32)> {
        self.ids()
            .filter_map(|id| self.replica(id).map(|replica| (id, replica.status())))
            .filter(|(_, status)| status.role == crate::raft::RoleKind::Leader)
            .map(|(id, status)| (id, status.epoch))
            .max_by_key(|&(_, epoch)| epoch)
    }

    /// What is drawn of a running replica.
    #[must_use]
    pub fn votes(&self, id: ReplicaId) -> Option<Votes> {
        self.replica(id).map(Replica::votes)
    }

    /// The log of a running replica.
    #[must_use]
    pub fn log(&self, id: ReplicaId) -> Option<&Log> {
        self.replica(id).map(Replica::log)
    }

    /// The log on the disk of a replica that does not run.
    #[must_use]
    pub fn disk_log(&self, id: ReplicaId) -> Option<&Log> {
        match self.members.get(id.index()) {
            Some(Member::Down { disk, .. }) => Some(disk.log()),
            _ => None,
        }
    }

    /// A node's latest snapshot, in memory or on its disk: where it ends, and the state machine in it.
    #[doc(hidden)]
    #[must_use]
    pub fn latest_snapshot(&self, id: ReplicaId) -> Option<SnapshotContents<'_>> {
        match self.members.get(id.index())? {
            Member::Up(driver) => driver.client().replica().latest_snapshot(),
            Member::Down { disk, .. } => disk.latest_snapshot(),
            Member::Moving => None,
        }
    }

    /// The timers of a running replica and the clock they are read by.
    #[must_use]
    pub fn timers(&self, id: ReplicaId) -> Option<(&TimerTable, LocalClock)> {
        self.raft_client(id).map(|client| (client.replica().timers(), client.clock()))
    }

    /// The task that ran last on a running replica's executor.
    #[must_use]
    pub fn last_ran(&self, id: ReplicaId) -> Option<CompletedTask> {
        match self.members.get(id.index()) {
            Some(Member::Up(driver)) => driver.last_ran(),
            _ => None,
        }
    }

    /// The history of the executor of a node that is down.
    #[doc(hidden)]
    #[must_use]
    pub fn stopped_executor(&self, id: ReplicaId) -> Option<&StoppedExecutor> {
        match self.members.get(id.index())? {
            Member::Down { executor, .. } => executor.as_deref(),
            Member::Up(_) | Member::Moving => None,
        }
    }

    /// Whether there are any [disk losses](Self::disk_losses).
    #[doc(hidden)]
    #[must_use]
    pub const fn has_lost_a_disk(&self) -> bool {
        !self.disk_losses.is_empty()
    }

    /// How a replica's graceful shutdown ended, if that is why it is down.
    #[must_use]
    pub fn ended(&self, id: ReplicaId) -> Option<ShutdownOutcome> {
        match self.members.get(id.index()) {
            Some(Member::Down { ended, .. }) => *ended,
            _ => None,
        }
    }

    /// Everything in flight, in no particular order.
    pub fn flights(&self) -> impl Iterator<Item = (DeliveryKey, &Flight)> {
        self.network.flights()
    }

    /// Whether a link itself is cut.
    #[must_use]
    pub fn is_cut(&self, from: ReplicaId, to: ReplicaId) -> bool {
        self.network.is_cut(from, to)
    }

    /// Whether what is sent there is lost: the link is cut, or the two are in different groups.
    #[must_use]
    pub fn is_blocked(&self, from: ReplicaId, to: ReplicaId) -> bool {
        self.network.is_blocked(from, to)
    }

    /// Who is in which group of a partition.
    #[must_use]
    pub const fn groups(&self) -> &Groups {
        self.network.groups()
    }

    /// Whether nothing is cut or parted.
    #[must_use]
    pub fn is_whole(&self) -> bool {
        self.network.is_whole()
    }

    /// Whether a replica is paused.
    #[must_use]
    pub fn is_paused(&self, id: ReplicaId) -> bool {
        self.network.paused().contains(id)
    }

    /// A replica's clock.
    #[must_use]
    pub fn clock(&self, id: ReplicaId) -> LocalClock {
        self.clocks.get(id.index()).copied().unwrap_or_default()
    }

    /// The clients of the cluster, by their number.
    #[must_use]
    pub fn clients(&self) -> &[ClientState] {
        &self.clients
    }

    pub(in crate::sim) const fn desk(&self) -> &PendingRequests {
        &self.desk
    }

    /// Whether there is a link, at this moment.
    #[must_use]
    pub fn has_link(&self, from: ReplicaId, to: ReplicaId) -> bool {
        self.network.has_link(from, to)
    }

    /// How a link treats messages.
    #[must_use]
    pub fn link(&self, from: ReplicaId, to: ReplicaId) -> crate::sim::settings::LinkConditions {
        self.network.conditions(from, to)
    }

    /// The random numbers of a link, as far as they have been used.
    #[must_use]
    pub fn link_random(&self, from: ReplicaId, to: ReplicaId) -> &crate::sim::random::Stream {
        self.network.random(from, to)
    }
}
