//! The Rust types of a scenario file as version 1.1 exported them, which are kept so that its users' code still
//! compiles.
//!
//! They cannot gain fields, so the product uses their successors in [`wire`]. Converting from those loses the later
//! options.

use super::bounds::at_most;
use super::released_commands::{Placed, Plan};
use super::wire::{
    self, Backtracking, Big, Chapter, ClassicRules, ClassicSwitch, KRaft, Links, RaftClient, Reads, Refused, Start,
    View, behaviour, replicas, seed,
};
use serde::{Deserialize, Serialize};

/// The settings of the paper's Raft. Times are in milliseconds.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Classic {
    /// The shortest election timeout.
    pub election_min_ms: u32,
    /// The longest election timeout.
    pub election_max_ms: u32,
    /// How often a leader sends heartbeats.
    pub heartbeat_ms: u32,
    /// The maximum number of entries per AppendEntries.
    pub batch: u8,
    /// The backtracking strategy for nextIndex.
    pub backtracking: Backtracking,
    /// Whether a candidate that a majority has rejected steps down or waits for its timeout.
    pub refused: Refused,
    /// Whether PreVote, CheckQuorum and the no-op entry of a new leader are enabled.
    pub rules: ClassicRules,
    /// Spare nodes, which start outside the configuration.
    #[serde(deserialize_with = "at_most::<25, _, _>")]
    pub newcomers: Vec<u8>,
    /// The snapshot interval in applied entries; 0 means manual.
    pub snapshot_every: u32,
    /// How many entries before the end of its snapshot a node keeps.
    pub snapshot_keep: u32,
    /// The number of chunks per snapshot.
    pub snapshot_chunks: u8,
    /// The number of slow catch-up rounds after which adding a voter fails.
    pub catch_up_rounds: u8,
    /// The read mode.
    pub reads: Reads,
    /// The clock drift that leases tolerate, in percent.
    pub lease_drift_percent: u8,
    /// The maximum number of client sessions.
    pub sessions_max: u8,
    /// Disabled rules. Raft's guarantees need all of them.
    #[serde(deserialize_with = "at_most::<27, _, _>")]
    pub off: Vec<ClassicSwitch>,
}

/// The protocol and its settings.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Protocol {
    /// KRaft.
    Kraft(KRaft),
    /// Raft as in the paper.
    Classic(Classic),
}

/// A whole scenario.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Scenario {
    /// The format version: 1.
    pub format: u16,
    /// The revision of the simulated rules: 1 to 3.
    #[serde(default = "behaviour")]
    pub behaviour: u16,
    /// The title, as plain text.
    #[serde(default)]
    pub title: String,
    /// The protocol and its settings.
    pub protocol: Protocol,
    /// The number of nodes.
    #[serde(default = "replicas")]
    pub replicas: u8,
    /// No names, or one per node. An empty name keeps the node's number.
    #[serde(default)]
    #[serde(deserialize_with = "at_most::<25, _, _>")]
    pub names: Vec<String>,
    /// The random seed. [`Big`] is a `u64` that JSON stores as a string.
    #[serde(default = "seed")]
    pub seed: Big,
    /// The initial conditions of every link.
    #[serde(default)]
    pub links: Links,
    /// How each node divides its work into tasks for its executor.
    #[serde(default)]
    pub raft_client: RaftClient,
    /// One initial state per node, or none if all start empty.
    #[serde(default)]
    #[serde(deserialize_with = "at_most::<25, _, _>")]
    pub starts: Vec<Start>,
    /// The applied commands, in order.
    #[serde(default)]
    #[serde(deserialize_with = "at_most::<100_000, _, _>")]
    pub commands: Vec<Placed>,
    /// Scheduled commands, in time order.
    #[serde(default)]
    #[serde(deserialize_with = "at_most::<100_000, _, _>")]
    pub plans: Vec<Plan>,
    /// Annotated positions, in ascending order.
    #[serde(default)]
    #[serde(deserialize_with = "at_most::<1_000, _, _>")]
    pub chapters: Vec<Chapter>,
    /// The moment at which the run opens.
    #[serde(default)]
    pub view: View,
}

impl Default for Classic {
    fn default() -> Self {
        wire::Classic::default().into()
    }
}

impl From<wire::Classic> for Classic {
    fn from(settings: wire::Classic) -> Self {
        let wire::Classic {
            election_min_ms,
            election_max_ms,
            heartbeat_ms,
            batch,
            backtracking,
            refused,
            rules,
            newcomers,
            snapshot_every,
            snapshot_keep,
            snapshot_chunks,
            catch_up_rounds,
            reads,
            lease_drift_percent,
            sessions_max,
            off,
            ..
        } = settings;
        Self {
            election_min_ms,
            election_max_ms,
            heartbeat_ms,
            batch,
            backtracking,
            refused,
            rules,
            newcomers,
            snapshot_every,
            snapshot_keep,
            snapshot_chunks,
            catch_up_rounds,
            reads,
            lease_drift_percent,
            sessions_max,
            off,
        }
    }
}

impl From<Classic> for wire::Classic {
    fn from(settings: Classic) -> Self {
        let Classic {
            election_min_ms,
            election_max_ms,
            heartbeat_ms,
            batch,
            backtracking,
            refused,
            rules,
            newcomers,
            snapshot_every,
            snapshot_keep,
            snapshot_chunks,
            catch_up_rounds,
            reads,
            lease_drift_percent,
            sessions_max,
            off,
        } = settings;
        Self {
            election_min_ms,
            election_max_ms,
            heartbeat_ms,
            batch,
            backtracking,
            refused,
            rules,
            newcomers,
            snapshot_every,
            snapshot_keep,
            snapshot_chunks,
            catch_up_rounds,
            reads,
            lease_drift_percent,
            sessions_max,
            off,
            ..Self::default()
        }
    }
}

impl From<wire::Scenario> for Scenario {
    fn from(scenario: wire::Scenario) -> Self {
        let wire::Scenario {
            format,
            behaviour,
            title,
            protocol,
            replicas,
            names,
            seed,
            links,
            raft_client,
            starts,
            commands,
            plans,
            chapters,
            view,
            ..
        } = scenario;
        let protocol = match protocol {
            wire::Protocol::Kraft(settings) => Protocol::Kraft(settings),
            wire::Protocol::Classic(settings) => Protocol::Classic(settings.into()),
        };
        Self {
            format,
            behaviour,
            title,
            protocol,
            replicas,
            names,
            seed,
            links,
            raft_client,
            starts,
            commands: commands.into_iter().filter_map(Placed::of).collect(),
            plans: plans.into_iter().filter_map(Plan::of).collect(),
            chapters,
            view,
        }
    }
}

impl From<Scenario> for wire::Scenario {
    fn from(scenario: Scenario) -> Self {
        let Scenario {
            format,
            behaviour,
            title,
            protocol,
            replicas,
            names,
            seed,
            links,
            raft_client,
            starts,
            commands,
            plans,
            chapters,
            view,
        } = scenario;
        let protocol = match protocol {
            Protocol::Kraft(settings) => wire::Protocol::Kraft(settings),
            Protocol::Classic(settings) => wire::Protocol::Classic(settings.into()),
        };
        Self {
            format,
            behaviour,
            title,
            protocol,
            replicas,
            names,
            seed,
            links,
            raft_client,
            starts,
            disk: wire::Disk::default(),
            reserve_nodes: 0,
            commands: commands.into_iter().map(Into::into).collect(),
            plans: plans.into_iter().map(Into::into).collect(),
            chapters,
            view,
        }
    }
}
