//! The state of a simulated cluster. Each submodule adds one group of methods to [`Sim`].

mod acts;
mod backups;
mod digests;
mod disks;
mod durations;
mod effects;
mod events;
mod inspect;
mod mail;
mod node_work;
mod nodes;
mod periodic_sync;
mod reserve;
mod setup;
mod standard_rules;
mod step;
mod stopped;
mod withholding;
mod workload;

pub use digests::Digests;

use super::clients::{ClientState, PendingRequests};
use super::command::EventName;
use super::extended_trace::ExtendedEvent;
use super::invariants::InvariantChecker;
use super::network::Network;
use super::random::ReplicaRandom;
pub use standard_rules::NodeState;

use super::settings::{Durations, Extensions, SimSettings};
use super::trace::{TraceEvent, TraceEventKind};
use super::work::DiskLoss;
use crate::executor::{MockEventExecutor, MockTime, NEVER};
use crate::raft::{
    AnyDisk, DiskContents, Effects, Encoder, Failure, LocalClock, RaftClient, RaftClientDriver, ReplicaId,
    ShutdownOutcome, Status, TRAFFIC_PARTS, Task, TimerTable,
};
use std::sync::Arc;

type Executor = MockEventExecutor<Task>;
type Client = RaftClient<Executor>;
type Driver = RaftClientDriver<Executor>;

/// A pending event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NextEvent {
    /// When it is due, in global microseconds.
    pub at_us: u64,
    /// The replica or client at which it occurs.
    pub replica: ReplicaId,
    pub name: EventName,
}

#[derive(Clone, Debug)]
#[expect(clippy::large_enum_variant, reason = "a member is nearly always up")]
enum Member {
    Up(Driver),
    Down {
        disk: AnyDisk,
        failure: Option<Failure>,
        ended: Option<ShutdownOutcome>,
        status: Status,
        /// The timer and task counters, which continue after a restart so that event names stay unique.
        timers: TimerTable,
        tasks: u64,
        executor: Option<Arc<stopped::StoppedExecutor>>,
    },
    /// Only while a member is being replaced.
    Moving,
}

/// A copy of a node's disk.
#[derive(Clone, Debug)]
struct Backup {
    replica: ReplicaId,
    taken_us: u64,
    disk: Arc<AnyDisk>,
}

/// Reusable buffers. A clone keeps only the two encoders.
#[derive(Debug, Default)]
struct Scratch {
    effects: Effects,
    trace: Vec<TraceEvent>,
    extended: Vec<ExtendedEvent>,
    encoder: Encoder,
    run_encoder: Encoder,
    failure: Option<Failure>,
}

impl Clone for Scratch {
    /// The digest input that an open step has collected is part of the run's state.
    fn clone(&self) -> Self {
        Self { encoder: self.encoder.clone(), run_encoder: self.run_encoder.clone(), ..Self::default() }
    }
}

/// A cluster, its network and its clock.
#[derive(Clone, Debug)]
pub struct Sim {
    settings: Arc<SimSettings>,
    extensions: Extensions,
    time: MockTime,
    members: Vec<Member>,
    /// Each replica's status after its last task.
    statuses: Vec<Status>,
    /// When each executor's first task is due, in global microseconds.
    dues_us: Vec<u64>,
    random: Vec<ReplicaRandom>,
    network: Network,
    /// Each replica's local clock, which survives restarts.
    clocks: Vec<LocalClock>,
    clients: Vec<ClientState>,
    pending_requests: PendingRequests,
    steps: u64,
    /// The number of messages sent, by traffic category.
    sent: [u32; TRAFFIC_PARTS],
    /// The replica whose step is open, and how many of its tasks have run.
    open: Option<(ReplicaId, u32)>,
    protocol_digest: u64,
    run_digest: u64,
    checker: InvariantChecker,
    disk_losses: Vec<DiskLoss>,
    /// One for each node that has a sync interval, in the order of the nodes.
    syncs: Vec<periodic_sync::PeriodicSync>,
    /// One for each node, or none while no work has ever taken time.
    workloads: Vec<workload::Workload>,
    /// At most one for each node, in the order of the nodes.
    backups: Vec<Backup>,
    scratch: Scratch,
}

impl Sim {
    /// A new cluster in which every replica has started and polled its state once.
    ///
    /// # Panics
    /// If the number of replicas is not 1 to 25. Callers validate external settings first.
    #[must_use]
    pub fn new(settings: SimSettings) -> Self {
        Self::with_extensions(settings, Extensions::default())
    }

    /// Like [`new`](Self::new), with the settings that [`SimSettings`] cannot hold.
    ///
    /// # Panics
    /// If the number of replicas is not 1 to 25.
    #[must_use]
    pub fn with_extensions(settings: SimSettings, extensions: Extensions) -> Self {
        Self::start(settings, extensions, false)
    }

    /// A cluster that follows the current rules, but numbers its timers and tasks and computes its digests as the
    /// preview release did. `None` if that release lacked one of the settings.
    #[doc(hidden)]
    #[must_use]
    pub fn with_preview_names(settings: SimSettings) -> Option<Self> {
        Some(Self::start(
            SimSettings { protocol: settings.protocol.for_preview()?, ..settings },
            Extensions::default(),
            true,
        ))
    }

    fn start(mut settings: SimSettings, extensions: Extensions, is_preview: bool) -> Self {
        assert!((1..=crate::raft::REPLICAS_MAX).contains(&settings.replicas), "{} replicas", settings.replicas);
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
            dues_us: vec![NEVER; usize::from(replicas)],
            members: disks
                .into_iter()
                .map(|disk| {
                    let timers = TimerTable::new(replicas);
                    Member::Down { disk, failure: None, ended: None, status, timers, tasks: 0, executor: None }
                })
                .collect(),
            random: (0..replicas).map(|id| ReplicaRandom::new(settings.seed, ReplicaId(id))).collect(),
            network: Network::new(replicas, settings.seed, settings.links),
            clocks: vec![LocalClock::default(); usize::from(replicas)],
            clients: Vec::new(),
            pending_requests: PendingRequests::default(),
            steps: 0,
            sent: [0; TRAFFIC_PARTS],
            open: None,
            protocol_digest: 0,
            run_digest: 0,
            checker: InvariantChecker::new(replicas),
            disk_losses: Vec::new(),
            syncs: Vec::new(),
            workloads: Vec::new(),
            backups: Vec::new(),
            extensions,
            scratch: Scratch { encoder: Encoder::new(is_preview), ..Scratch::default() },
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
        sim.roll_digests();
        sim
    }
}
