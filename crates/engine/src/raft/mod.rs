//! The two protocols, the paper's Raft ([`classic`]) and Kafka's KRaft ([`kraft`]), and the code that they share.
//!
//! The shared code includes [replica ids](ReplicaId), the [log](Log), [timers](TimerTable), the [`Replica`] trait, the
//! [client](RaftClient) that runs a replica on an executor, and the client's [driver](RaftClientDriver).
//!
//! This module does not depend on the network, the cluster simulation or the user interface.

mod any;
mod changes;
#[doc(hidden)]
pub mod checks;
pub mod classic;
mod client;
mod clock;
mod context;
mod digest;
mod driver;
mod edit;
mod either;
mod ids;
pub mod kraft;
mod listener;
mod log;
mod probe;
mod projection;
mod replica;
mod request;
mod rpc;
mod rule_name;
mod sync_limit;
mod task;
mod timers;
mod voters;
mod writes;

pub use crate::compat::raft::*;
#[doc(hidden)]
pub use any::Timing;
pub use any::{AnyDisk, AnyReplica, Family, ProtocolSettings};
pub use changes::QUORUM;
pub use classic::{Impact, Quorum, Variant};
pub use client::{ClientSettings, Environment, Form, NextWork, RaftClient};
pub use clock::LocalClock;
pub use context::{Context, Effects, Purpose, Random};
pub use digest::Encoder;
pub use driver::{
    CompletedTask, DriverState, Failure, FaultHandler, RaftClientDriver, SHUTDOWN_TIMEOUT_US, TASKS_AT_ONCE_MAX,
};
pub use edit::StateEdit;
pub use either::{AnyKind, AnyMessage, AnyNote, Ballot, Either};
pub use ids::{REPLICAS_MAX, ReplicaId, ReplicaSet};
pub use listener::Listener;
pub(crate) use log::SnapshotContents;
pub use log::{BATCH_ENTRIES, Entry, EpochEnd, Log, Payload, Records, SEGMENT_ENTRIES, encode_entry};
pub use probe::Probe;
pub use projection::{
    Fields, LogEnd, MessageSummary, NoteCategory, NoteSummary, PeerView, RoleChange, RoleKind, Status, TRAFFIC_PARTS,
    Traffic, Value, Verdict, Votes,
};
pub use replica::{DiskContents, Replica};
pub use request::{
    Answer, AppendError, Ask, ChangeError, Fault, MemberChange, RequestError, ShutdownOutcome, UserRequest,
};
pub use task::{Task, TaskError, TaskKind};
pub use timers::{Timer, TimerKind, TimerState, TimerTable};
pub use voters::Voters;
pub(crate) use writes::Writes;
