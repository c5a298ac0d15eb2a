//! Getters for the state of a simulated cluster: its nodes, network links, clients and safety violations.
//!
//! The user interface, the analyses and the tests read a [`Sim`] through these methods. The main terms are:
//!
//! - A *replica* is the protocol state of a running node. An *epoch* is Raft's term, and an *offset* is a log index
//!   counted from 0.
//! - A *step* is one event, such as a message delivery, together with the *tasks* that it causes on one node's executor
//!   (its task queue). The [`sim`](crate::sim#terms) module has the full definitions.

use super::stopped::StoppedExecutor;
use super::{Member, Sim, SimRaftClient};
use crate::raft::{
    AnyReplica, CompletedTask, Entry, Failure, LocalClock, Log, RaftClient, Replica, ReplicaId, ShutdownOutcome,
    SnapshotContents, Status, TRAFFIC_CATEGORIES, TimerKind, TimerTable, Voters, Votes,
};
use crate::sim::clients::{ClientState, PendingRequests};
use crate::sim::command::{EventName, Groups};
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

    /// The additional initial settings, for disks and for nodes that can be added later.
    #[must_use]
    pub const fn extensions(&self) -> &Extensions {
        &self.extensions
    }

    /// The number of nodes, running or not. A [reserve node](Extensions::reserve_nodes) counts only once it has been
    /// started.
    #[must_use]
    pub fn replicas(&self) -> u8 {
        self.settings.replicas
    }

    /// The cluster's current configuration, that is, its voting members.
    ///
    /// Nodes can disagree during a membership change, so this is the leader's view. Without a leader, it is the view of
    /// the running replica with the most up-to-date log. If no running replica knows a configuration, the initial
    /// configuration is returned.
    #[must_use]
    pub fn voters(&self) -> Voters {
        let reported = self.most_up_to_date_replica().map(|replica| replica.votes().voters);
        reported.unwrap_or_else(|| {
            let initial = self.settings.protocol.voters(self.settings.replicas);
            self.settings.protocol.quorum().map_or(initial, |quorum| initial.with_quorum(quorum.election))
        })
    }

    /// The [voters](Self::voters), with the quorum size that is needed to commit an entry. That is a majority, unless
    /// the run sets separate quorum sizes for elections and commits.
    #[must_use]
    pub fn committers(&self) -> Voters {
        self.settings.protocol.committers(self.voters())
    }

    /// Whether a node is one of the [voters](Self::voters). KRaft can identify a voter by its [disk](Self::directory)
    /// as well, so a node whose disk was replaced may no longer count.
    #[must_use]
    pub fn is_voter(&self, id: ReplicaId) -> bool {
        self.most_up_to_date_replica()
            .map_or_else(|| self.voters().contains(id), |replica| replica.counts_as_voter(id, self.directory(id)))
    }

    /// The replica whose view of the configuration is reported: the leader, or else the running replica with the most
    /// up-to-date log among those that know a configuration.
    fn most_up_to_date_replica(&self) -> Option<&AnyReplica> {
        let with_configuration =
            self.ids().filter_map(|id| self.replica(id)).filter(|replica| !replica.votes().voters.all().is_empty());
        self.leader()
            .and_then(|(id, _)| self.replica(id))
            .or_else(|| with_configuration.max_by_key(|replica| replica.log().last()))
    }

    /// The id with which KRaft tells a node's disk from a replacement (the directory id of KIP-853). Always 0 in Raft.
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

    /// The number of completed [steps](crate::sim#terms), one for each event or user command so far.
    #[must_use]
    pub const fn steps(&self) -> u64 {
        self.steps
    }

    /// The pending event in which a replica's election timer fires; `None` if the replica is down or has no such timer.
    /// Pass the event to [`Command::RunNow`](crate::sim::Command::RunNow) to force an election.
    #[must_use]
    pub fn campaign(&self, replica: ReplicaId) -> Option<EventName> {
        let timer = self.replica(replica)?.campaigns_on()?;
        let (timers, _) = self.timers(replica)?;
        Some(EventName::Timer { replica, timer, number: timers.get(timer).number })
    }

    /// The pending event in which a Raft leader sends its next heartbeats.
    #[must_use]
    pub fn heartbeat(&self, replica: ReplicaId) -> Option<EventName> {
        self.pending().into_iter().map(|event| event.name).find(|name| {
            matches!(name, EventName::Timer { timer, .. } if timer.kind == TimerKind::Heartbeat)
                && name.place() == replica
        })
    }

    /// The number of messages sent so far, indexed by [`Traffic`](crate::raft::Traffic) category.
    #[must_use]
    pub const fn sent(&self) -> &[u32; TRAFFIC_CATEGORIES] {
        &self.sent
    }

    /// The number of tasks that have run in the open step, that is, in a step that [`step_task`](Self::step_task) has
    /// begun and not finished; 0 between steps.
    #[must_use]
    pub fn tasks_into(&self) -> u32 {
        self.open_step.map_or(0, |step| step.tasks_run)
    }

    /// The node of the open step, that is, of a step that [`step_task`](Self::step_task) has begun and not finished;
    /// `None` between steps.
    #[must_use]
    pub fn open_on(&self) -> Option<ReplicaId> {
        self.open_step.map(|step| step.replica)
    }

    /// The trace of the most recent step: the tasks that ran, the messages sent, and so on. If the step is unfinished,
    /// this is its trace so far.
    #[must_use]
    pub fn last_step(&self) -> &[TraceEvent] {
        &self.scratch.trace
    }

    /// The safety violations so far, in order.
    #[must_use]
    pub fn violations(&self) -> &[Violation] {
        self.checker.violations()
    }

    /// The first step in which a node truncated its log, and so left a committed entry on fewer than a quorum of
    /// voters.
    #[must_use]
    pub const fn first_discard_of_committed(&self) -> Option<u64> {
        self.checker.first_discard()
    }

    /// The entry that was first committed at an offset, on any replica. It is remembered even if no replica has it now.
    #[must_use]
    pub fn ever_committed(&self, offset: u64) -> Option<Entry> {
        self.checker.ever_committed(offset)
    }

    /// The log of all entries that have been committed on any replica, as recorded by the safety checks.
    #[must_use]
    pub const fn committed_log(&self) -> &Log {
        self.checker.committed_log()
    }

    /// Disables the safety checks, so that benchmarks can measure their cost.
    pub const fn stop_checking(&mut self) {
        self.checker.disable();
    }

    /// The replica, if it is running.
    #[must_use]
    pub fn replica(&self, id: ReplicaId) -> Option<&AnyReplica> {
        self.raft_client(id).map(RaftClient::replica)
    }

    /// A running node's [`RaftClient`], which holds its replica and its executor.
    #[must_use]
    pub fn raft_client(&self, id: ReplicaId) -> Option<&SimRaftClient> {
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

    /// A node's role, epoch, vote and log offsets. For a stopped node, this is its last status.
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

    /// A running replica's configuration and its tally of the votes in its current election, for display.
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

    /// The latest snapshot of a running or stopped node: the log position at which the snapshot ends, and the state
    /// machine that it contains.
    #[must_use]
    pub fn latest_snapshot(&self, id: ReplicaId) -> Option<SnapshotContents<'_>> {
        match self.members.get(id.index())? {
            Member::Up(driver) => driver.client().replica().latest_snapshot(),
            Member::Down { disk, .. } => disk.latest_snapshot(),
            Member::Moving => None,
        }
    }

    /// A running replica's timers, and the node's local clock, on which their deadlines are measured.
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

    /// A summary of a stopped node's executor: how many tasks it ran, and which were still queued.
    #[must_use]
    pub fn stopped_executor(&self, id: ReplicaId) -> Option<&StoppedExecutor> {
        match self.members.get(id.index())? {
            Member::Down { executor, .. } => executor.as_deref(),
            Member::Up(_) | Member::Moving => None,
        }
    }

    /// Whether any disk has [lost data](Self::disk_losses) that Raft assumes to be durable.
    #[must_use]
    pub const fn has_lost_a_disk(&self) -> bool {
        !self.disk_losses.is_empty()
    }

    /// How a replica's graceful shutdown ended, if that is why it is down.
    #[must_use]
    pub fn ended(&self, id: ReplicaId) -> Option<ShutdownOutcome> {
        match self.members.get(id.index()) {
            Some(Member::Down { outcome, .. }) => *outcome,
            _ => None,
        }
    }

    /// All messages that have been sent and have not yet arrived or been dropped, in no particular order.
    pub fn flights(&self) -> impl Iterator<Item = (DeliveryKey, &Flight)> {
        self.network.flights()
    }

    /// Whether the user has cut the link from `from` to `to` with [`Command::SetCut`](crate::sim::Command::SetCut).
    /// Unlike [`is_blocked`](Self::is_blocked), this ignores partitions.
    #[must_use]
    pub fn is_cut(&self, from: ReplicaId, to: ReplicaId) -> bool {
        self.network.is_cut(from, to)
    }

    /// Whether messages on a link are dropped because it is cut or crosses a partition.
    #[must_use]
    pub fn is_blocked(&self, from: ReplicaId, to: ReplicaId) -> bool {
        self.network.is_blocked(from, to)
    }

    /// The side of the network partition that each node and client is on.
    #[must_use]
    pub const fn groups(&self) -> &Groups {
        self.network.groups()
    }

    /// Whether the network is fully connected: there is no partition and no cut link.
    #[must_use]
    pub fn is_whole(&self) -> bool {
        self.network.is_whole()
    }

    /// Whether the user has [paused](crate::sim::Command::Pause) the node.
    #[must_use]
    pub fn is_paused(&self, id: ReplicaId) -> bool {
        self.network.paused().contains(id)
    }

    /// A node's local clock, which may run faster or slower than the simulation's.
    #[must_use]
    pub fn clock(&self, id: ReplicaId) -> LocalClock {
        self.clocks.get(id.index()).copied().unwrap_or_default()
    }

    /// The simulated clients that send requests to the cluster, in the order in which they were added.
    #[must_use]
    pub fn clients(&self) -> &[ClientState] {
        &self.clients
    }

    pub(in crate::sim) const fn pending_requests(&self) -> &PendingRequests {
        &self.pending_requests
    }

    /// Whether there is a network link from `from` to `to`. Links connect two nodes, or a node and an existing client.
    #[must_use]
    pub fn has_link(&self, from: ReplicaId, to: ReplicaId) -> bool {
        self.network.has_link(from, to)
    }

    /// A link's current latency and fault rates.
    #[must_use]
    pub fn link(&self, from: ReplicaId, to: ReplicaId) -> crate::sim::settings::LinkConditions {
        self.network.conditions(from, to)
    }

    /// The random number generator that decides the latency and faults of a link's next messages.
    #[must_use]
    pub fn link_random(&self, from: ReplicaId, to: ReplicaId) -> &crate::sim::random::Stream {
        self.network.random(from, to)
    }
}
