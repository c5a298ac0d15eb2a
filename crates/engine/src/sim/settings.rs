//! The settings with which a simulation starts: the cluster's size and protocol, its network links and its disks.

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
    /// Messages that are exempt from the link's FIFO order, in parts per million. Each gets a random extra delay of up
    /// to `latency_max_us`.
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
    /// How each node divides its protocol work into tasks. This concerns Kafka's `RaftClient`, the part of a node that
    /// runs the protocol, and not the clients of the cluster.
    pub client: ClientSettings,
    pub protocol: ProtocolSettings,
    /// The initial disk of each replica. A replica without an entry starts with an empty disk.
    pub disks: Vec<AnyDisk>,
}

/// Additional settings of a simulation. They have a type of their own because a new field in [`SimSettings`] would
/// break its users. The default is disks that are instant and reliable, and no reserve nodes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Extensions {
    /// The initial settings of every disk.
    pub disk: DiskSettings,
    /// The number of spare nodes that can be started during the run, up to a total of 25 nodes. A reserve node does not
    /// appear in the cluster until [`Command::Restart`](super::Command::Restart) starts it, as a non-voter with an
    /// empty disk. Reserve nodes must be started in the order of their ids.
    pub reserve_nodes: u8,
}

impl Extensions {
    /// The size that a cluster of `replicas` nodes reaches once all reserve nodes have been started.
    #[must_use]
    pub fn capacity(&self, replicas: u8) -> u8 {
        replicas.saturating_add(self.reserve_nodes).min(crate::raft::REPLICAS_MAX)
    }
}

/// How a node's disk behaves.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct DiskSettings {
    /// The time between periodic syncs (fsync), in microseconds. With 0, every write is synced before it is
    /// acknowledged, as Raft assumes. Otherwise the disk is synced whenever the global time is a multiple of the
    /// interval, and a crash loses the writes since the last sync, even if they were acknowledged.
    pub sync_interval_us: u32,
    pub durations: Durations,
}

/// How long a node's slow operations take, in microseconds. By default they take no time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Durations {
    /// Syncing the term, the vote and the log to disk (fsync). A node with a
    /// [sync interval](DiskSettings::sync_interval_us) does not wait for its syncs.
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

/// Whether a node keeps working while its disk syncs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum SyncMode {
    /// The node handles no message or timer until the sync ends, as in Kafka.
    #[default]
    Blocking,
    /// The node keeps running, and delays only the outgoing messages that depend on the unsynced write.
    Background,
}
