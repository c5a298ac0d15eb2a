//! The settings of a simulation.

use crate::raft::{AnyDisk, ClientSettings, ProtocolSettings};

/// The latency and the fault rates of a directed link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LinkConditions {
    pub latency_min_us: u32,
    /// At least `latency_min_us`.
    pub latency_max_us: u32,
    /// Messages lost, in parts per million.
    pub loss_ppm: u32,
    /// Messages delivered twice, in parts per million.
    pub duplicate_ppm: u32,
    /// Messages that may overtake and be overtaken, in parts per million.
    pub reorder_ppm: u32,
}

impl Default for LinkConditions {
    fn default() -> Self {
        Self { latency_min_us: 60_000, latency_max_us: 120_000, loss_ppm: 0, duplicate_ppm: 0, reorder_ppm: 0 }
    }
}

/// The initial configuration of a simulated cluster.
#[derive(Clone, Debug)]
pub struct SimSettings {
    /// The number of replicas, 1 to 25.
    pub replicas: u8,
    /// The seed of all random numbers.
    pub seed: u64,
    /// The initial conditions of every link.
    pub links: LinkConditions,
    /// How each replica's `RaftClient` uses its executor.
    pub client: ClientSettings,
    pub protocol: ProtocolSettings,
    /// The initial disk of each replica. A replica without an entry starts with an empty disk.
    pub disks: Vec<AnyDisk>,
}

/// The settings that [`SimSettings`] cannot hold. The default changes nothing.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Extensions {
    /// The initial settings of every disk.
    pub disk: DiskSettings,
    /// How many nodes can be added, up to a total of 25. A reserve node is not part of the cluster until a `Restart`
    /// starts it, with an empty disk and without a vote. Only the next unused id can be started.
    pub reserve_nodes: u8,
}

impl Extensions {
    /// The size that a cluster of `replicas` nodes can reach.
    #[must_use]
    pub fn capacity(&self, replicas: u8) -> u8 {
        replicas.saturating_add(self.reserve_nodes).min(crate::raft::REPLICAS_MAX)
    }
}

/// How a node's disk behaves.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct DiskSettings {
    /// With 0, every write is synced before it is acknowledged, as Raft assumes. Otherwise the disk is synced at each
    /// multiple of this many microseconds, and a crash loses what was written since.
    pub sync_interval_us: u32,
    pub durations: Durations,
}

/// How long a node's work takes, in microseconds. By default it takes no time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Durations {
    /// A sync of the term, the vote and the log. A node with a sync interval does not wait for its syncs.
    pub sync_us: u32,
    /// Applying one entry to the state machine.
    pub apply_us: u32,
    /// Taking or installing a snapshot.
    pub snapshot_us: u32,
    pub sync_mode: SyncMode,
}

impl Durations {
    #[must_use]
    pub const fn new(sync_us: u32, apply_us: u32, snapshot_us: u32, sync_mode: SyncMode) -> Self {
        Self { sync_us, apply_us, snapshot_us, sync_mode }
    }
}

/// What a node does during a sync.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub enum SyncMode {
    /// Its executor runs no task, as in Kafka.
    #[default]
    Blocking,
    /// Its executor keeps running, and only the messages that depend on the write wait.
    Background,
}
