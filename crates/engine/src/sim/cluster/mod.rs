//! Defines and constructs [`Sim`], the complete state of a simulated cluster.
//!
//! Each submodule adds one group of methods. Start with `step`, the main loop. The [`sim`](crate::sim#terms) module
//! defines the terms, such as step, event and task.

mod backups;
mod commands;
mod digests;
mod disks;
mod durations;
mod effects;
mod events;
mod input_states;
mod inspect;
mod messages;
mod node_work;
mod nodes;
mod periodic_sync;
mod preconditions;
mod reads;
mod reserve;
mod setup;
mod standard_rules;
mod step;
mod stopped;
mod withholding;
mod workload;

pub use digests::Digests;
pub use input_states::HandledInput;
pub use reads::SubmittedRead;
pub use standard_rules::NodeState;

use super::clients::{ClientState, PendingRequests};
use super::command::EventName;
use super::invariants::InvariantChecker;
use super::network::Network;
use super::random::ReplicaRandom;
use super::settings::{Durations, Extensions, SimSettings};
use super::trace::{TraceEvent, TraceEventKind};
use super::work::DiskLoss;
use crate::executor::{MockEventExecutor, MockTime, NEVER};
use crate::raft::{
    AnyDisk, DiskContents, Effects, Encoder, Failure, LocalClock, RaftClient, RaftClientDriver, ReplicaId,
    ShutdownOutcome, Status, TRAFFIC_CATEGORIES, Task, TimerTable,
};
use std::sync::Arc;

/// A node's task queue, which runs on simulated time.
type Executor = MockEventExecutor<Task>;
/// A node's replica together with its executor. The name is Kafka's; this is not a client of the cluster.
type SimRaftClient = RaftClient<Executor>;
/// Runs the tasks of a [`SimRaftClient`], and handles its fatal errors and its shutdown.
type Driver = RaftClientDriver<Executor>;

/// An event that has not run yet: a message delivery, a timer, a task, or the end of slow work.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NextEvent {
    /// When it is due, in global microseconds.
    pub at_us: u64,
    /// The replica or client at which it occurs.
    pub replica: ReplicaId,
    pub name: EventName,
}

/// A node of the cluster, running or stopped. Every node is a `Member`, whether or not it is a voter.
#[derive(Clone, Debug)]
#[expect(clippy::large_enum_variant, reason = "a member is nearly always up")]
enum Member {
    Up(Driver),
    Down {
        disk: AnyDisk,
        /// The fatal error that stopped the node, if any.
        failure: Option<Failure>,
        /// How its graceful shutdown ended, if that is what stopped it.
        outcome: Option<ShutdownOutcome>,
        /// Its role, epoch, vote and log offsets when it stopped.
        status: Status,
        /// How many times each timer has been armed. The counts continue after a restart, so that each
        /// [`EventName`] stays unique.
        timers: TimerTable,
        /// The number that the node's next task will get. Task numbers also continue after a restart.
        tasks: u64,
        /// A summary of its executor, for display; `None` if it has never run.
        executor: Option<Arc<stopped::StoppedExecutor>>,
    },
    /// A placeholder that `start_member` and `stop_member` leave in the list while they own the real value. No other
    /// code sees it.
    Moving,
}

/// A step that [`Sim::step_task`] has begun and not finished: the node on which it runs, and its progress.
#[derive(Clone, Copy, Debug)]
struct OpenStep {
    replica: ReplicaId,
    tasks_run: u32,
}

/// A copy of a node's disk, from which the user can restart the node later.
#[derive(Clone, Debug)]
struct Backup {
    replica: ReplicaId,
    taken_us: u64,
    disk: Arc<AnyDisk>,
}

/// The cluster after a task, or between the state poll and the message of one task.
#[derive(Debug)]
struct Stage {
    sim: Sim,
    /// The number of checks since the step began.
    check_count: usize,
}

/// Buffers that every step reuses, to avoid allocation.
#[derive(Debug, Default)]
struct Scratch {
    /// The outputs of the current task, such as messages to send.
    effects: Effects,
    /// What has happened in the current or last step.
    trace: Vec<TraceEvent>,
    /// The bytes that the current step adds to the [protocol digest](Digests::protocol).
    protocol_encoder: Encoder,
    /// The bytes that the current step adds to the [run digest](Digests::run).
    run_encoder: Encoder,
    /// The fatal error of the current task, if any.
    failure: Option<Failure>,
    /// How many of the current task's outgoing messages are its reaction to a message, and are not withheld.
    later_sends: usize,
    /// The states within the current step, while [`Sim::replay_by_input`] collects them.
    stages: Option<Vec<Stage>>,
}

impl Clone for Scratch {
    /// Copies only the two encoders. In the middle of a step they hold bytes that have not been hashed yet, and a clone
    /// needs those to compute the same digests.
    fn clone(&self) -> Self {
        Self {
            protocol_encoder: self.protocol_encoder.clone(),
            run_encoder: self.run_encoder.clone(),
            ..Self::default()
        }
    }
}

/// A simulated cluster: its nodes, its clients, its network and its clock.
///
/// [`step`](Self::step) runs the next event, and [`perform`](Self::perform) applies a user's command. See the
/// [terms](crate::sim#terms).
#[derive(Clone, Debug)]
pub struct Sim {
    settings: Arc<SimSettings>,
    extensions: Extensions,
    time: MockTime,
    members: Vec<Member>,
    /// Each replica's status after its last task.
    statuses: Vec<Status>,
    /// For each node, the global time of its next timer, task or end of work; [`NEVER`] if there is none. This is a
    /// cache, which is refreshed after every change to the node.
    due_times_us: Vec<u64>,
    random: Vec<ReplicaRandom>,
    network: Network,
    /// Each replica's local clock, which survives restarts.
    clocks: Vec<LocalClock>,
    clients: Vec<ClientState>,
    pending_requests: PendingRequests,
    /// The number of completed steps.
    steps: u64,
    /// The number of messages sent, indexed by [`Traffic`](crate::raft::Traffic) category.
    sent: [u32; TRAFFIC_CATEGORIES],
    /// Set while only some tasks of a step have run.
    open_step: Option<OpenStep>,
    protocol_digest: u64,
    run_digest: u64,
    checker: InvariantChecker,
    disk_losses: Vec<DiskLoss>,
    /// One for each node whose disk is synced at intervals, ordered by node id.
    periodic_syncs: Vec<periodic_sync::PeriodicSync>,
    /// Each node's slow work in progress. Empty until [`Durations`] are set or a disk is stalled.
    workloads: Vec<workload::Workload>,
    /// At most one for each node, ordered by node id.
    backups: Vec<Backup>,
    reads: Vec<SubmittedRead>,
    scratch: Scratch,
}

impl Sim {
    /// A new cluster in which every replica has started and polled its state once. `extensions` has the settings
    /// for disks, and for nodes that are added later.
    ///
    /// # Panics
    /// If the number of replicas is not 1 to 25. Callers validate external settings first.
    #[must_use]
    pub fn with_extensions(settings: SimSettings, extensions: Extensions) -> Self {
        Self::start(settings, extensions, false)
    }

    /// A cluster for replaying a run saved by the preview release, which preceded version 1.0.
    ///
    /// The cluster follows the current protocol rules, but numbers its timers and tasks and computes its digests as
    /// that release did. Returns `None` if the settings use a feature that the preview release lacked.
    #[must_use]
    pub fn with_preview_names(settings: SimSettings) -> Option<Self> {
        Some(Self::start(
            SimSettings { protocol: settings.protocol.for_preview()?, ..settings },
            Extensions::default(),
            true,
        ))
    }

    /// Creates every node as stopped, with its initial disk, and then starts all but the reserve nodes. `is_preview`
    /// selects the digests and event numbers of [`with_preview_names`](Self::with_preview_names).
    fn start(mut settings: SimSettings, extensions: Extensions, is_preview: bool) -> Self {
        assert!((1..=crate::raft::REPLICAS_MAX).contains(&settings.replicas), "{} replicas", settings.replicas);
        // This count includes the reserve nodes, unlike `settings.replicas` and `sim.replicas()`.
        let replicas = Self::set_aside_reserve(&mut settings, &extensions);
        let disk = |id: u8| {
            settings
                .disks
                .get(usize::from(id))
                .cloned()
                .unwrap_or_else(|| settings.protocol.disk_of(DiskContents::default()))
        };
        let disks: Vec<AnyDisk> = (0..replicas).map(disk).collect();
        let status = Status {
            role: crate::raft::RoleKind::Unattached,
            epoch: 0,
            leader: None,
            voted: None,
            committed: None,
            end_offset: 0,
        };
        let mut sim = Self {
            time: MockTime::at(0),
            statuses: vec![status; usize::from(replicas)],
            due_times_us: vec![NEVER; usize::from(replicas)],
            members: disks
                .into_iter()
                .map(|disk| {
                    let timers = TimerTable::new(replicas);
                    Member::Down { disk, failure: None, outcome: None, status, timers, tasks: 0, executor: None }
                })
                .collect(),
            random: (0..replicas).map(|id| ReplicaRandom::new(settings.seed, ReplicaId(id))).collect(),
            network: Network::new(replicas, settings.seed, settings.links),
            clocks: vec![LocalClock::default(); usize::from(replicas)],
            clients: Vec::new(),
            pending_requests: PendingRequests::default(),
            steps: 0,
            sent: [0; TRAFFIC_CATEGORIES],
            open_step: None,
            protocol_digest: 0,
            run_digest: 0,
            checker: InvariantChecker::new(replicas),
            disk_losses: Vec::new(),
            periodic_syncs: Vec::new(),
            workloads: Vec::new(),
            backups: Vec::new(),
            reads: Vec::new(),
            extensions,
            scratch: Scratch { protocol_encoder: Encoder::new(is_preview), ..Scratch::default() },
            settings: Arc::new(settings),
        };
        sim.trace(ReplicaId(0), TraceEventKind::Began);
        if sim.extensions.disk.durations != Durations::default() {
            sim.start_timing();
        }
        for id in 0..sim.replicas() {
            sim.set_sync_interval(ReplicaId(id), sim.extensions.disk.sync_interval_us);
            sim.start_member(ReplicaId(id));
            while sim.run_task(ReplicaId(id), None) {}
        }
        sim.update_digests();
        sim
    }
}
