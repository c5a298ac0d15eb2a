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
    #[must_use]
    pub fn settings(&self) -> &SimSettings {
        &self.settings
    }

    /// The settings that [`settings`](Self::settings) cannot hold.
    #[must_use]
    pub const fn extensions(&self) -> &Extensions {
        &self.extensions
    }

    /// The number of replicas, excluding reserve nodes that have not been started.
    #[must_use]
    pub fn replicas(&self) -> u8 {
        self.settings.replicas
    }

    /// The configuration according to the leader, or else to the running replica with the most up-to-date log.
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

    /// The simulated time, in global microseconds.
    #[must_use]
    pub const fn now_us(&self) -> u64 {
        self.time.now_us()
    }

    /// How many steps have been taken.
    #[must_use]
    pub const fn steps(&self) -> u64 {
        self.steps
    }

    /// The timer event on which a replica would start an election; `None` if it has no election timer.
    #[must_use]
    pub fn campaign(&self, replica: ReplicaId) -> Option<EventName> {
        let timer = self.replica(replica)?.campaigns_on()?;
        let (timers, _) = self.timers(replica)?;
        Some(EventName::Timer { replica, timer, number: timers.get(timer).number })
    }

    /// The number of messages sent so far, by traffic category.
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

    /// The safety violations so far, in order.
    #[must_use]
    pub fn violations(&self) -> &[Violation] {
        self.checker.violations()
    }

    /// The first step in which a node discarded a committed entry and left it on too few voters.
    #[doc(hidden)]
    #[must_use]
    pub const fn first_discard_of_committed(&self) -> Option<u64> {
        self.checker.first_discard()
    }

    /// The entry that any replica has ever committed at an offset, even if no replica has it now.
    #[must_use]
    pub fn ever_committed(&self, offset: u64) -> Option<Entry> {
        self.checker.ever_committed(offset)
    }

    /// All entries that any replica has ever committed.
    #[must_use]
    pub const fn committed_log(&self) -> &Log {
        self.checker.committed_log()
    }

    /// Disables the safety checks, so that benchmarks can measure their cost.
    pub const fn stop_checking(&mut self) {
        self.checker.stop();
    }

    /// The replica, if it is running.
    #[must_use]
    pub fn replica(&self, id: ReplicaId) -> Option<&AnyReplica> {
        self.raft_client(id).map(RaftClient::replica)
    }

    /// The `RaftClient` of a running replica.
    #[must_use]
    pub fn raft_client(&self, id: ReplicaId) -> Option<&Client> {
        match self.members.get(id.index()) {
            Some(Member::Up(driver)) => Some(driver.client()),
            _ => None,
        }
    }

    /// The fatal error that stopped a replica, if any.
    #[must_use]
    pub fn fault(&self, id: ReplicaId) -> Option<Failure> {
        match self.members.get(id.index()) {
            Some(Member::Down { failure, .. }) => *failure,
            _ => None,
        }
    }

    /// A replica's status. For a stopped replica, this is its last status.
    #[must_use]
    pub fn status(&self, id: ReplicaId) -> Option<Status> {
        match self.members.get(id.index())? {
            Member::Up(driver) => Some(driver.client().replica().status()),
            Member::Down { status, .. } => Some(*status),
            Member::Moving => None,
        }
    }

    /// The running leader with the highest epoch, and that epoch.
    #[must_use]
    pub fn leader(&self) -> Option<(ReplicaId, u32)> {
        self.ids()
            .filter_map(|id| self.replica(id).map(|replica| (id, replica.status())))
            .filter(|(_, status)| status.role == crate::raft::RoleKind::Leader)
            .map(|(id, status)| (id, status.epoch))
            .max_by_key(|&(_, epoch)| epoch)
    }

    /// A running replica's voters and votes, for display.
    #[must_use]
    pub fn votes(&self, id: ReplicaId) -> Option<Votes> {
        self.replica(id).map(Replica::votes)
    }

    /// The log of a running replica.
    #[must_use]
    pub fn log(&self, id: ReplicaId) -> Option<&Log> {
        self.replica(id).map(Replica::log)
    }

    /// The log on the disk of a replica that is down.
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

    /// A running replica's timers, and the local clock of their deadlines.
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

    /// All in-flight messages, in no particular order.
    pub fn flights(&self) -> impl Iterator<Item = (DeliveryKey, &Flight)> {
        self.network.flights()
    }

    /// Whether the link is cut individually, regardless of any partition.
    #[must_use]
    pub fn is_cut(&self, from: ReplicaId, to: ReplicaId) -> bool {
        self.network.is_cut(from, to)
    }

    /// Whether messages on a link are dropped because it is cut or crosses a partition.
    #[must_use]
    pub fn is_blocked(&self, from: ReplicaId, to: ReplicaId) -> bool {
        self.network.is_blocked(from, to)
    }

    /// The partition group of each replica and client.
    #[must_use]
    pub const fn groups(&self) -> &Groups {
        self.network.groups()
    }

    /// Whether the network is fully connected: there is no partition and no cut link.
    #[must_use]
    pub fn is_whole(&self) -> bool {
        self.network.is_whole()
    }

    #[must_use]
    pub fn is_paused(&self, id: ReplicaId) -> bool {
        self.network.paused().contains(id)
    }

    #[must_use]
    pub fn clock(&self, id: ReplicaId) -> LocalClock {
        self.clocks.get(id.index()).copied().unwrap_or_default()
    }

    /// The clients of the cluster, by their number.
    #[must_use]
    pub fn clients(&self) -> &[ClientState] {
        &self.clients
    }

    pub(in crate::sim) const fn pending_requests(&self) -> &PendingRequests {
        &self.pending_requests
    }

    /// Whether the link currently exists.
    #[must_use]
    pub fn has_link(&self, from: ReplicaId, to: ReplicaId) -> bool {
        self.network.has_link(from, to)
    }

    /// A link's current latency and fault rates.
    #[must_use]
    pub fn link(&self, from: ReplicaId, to: ReplicaId) -> crate::sim::settings::LinkConditions {
        self.network.conditions(from, to)
    }

    /// A link's random stream, at its current position.
    #[must_use]
    pub fn link_random(&self, from: ReplicaId, to: ReplicaId) -> &crate::sim::random::Stream {
        self.network.random(from, to)
    }
}
