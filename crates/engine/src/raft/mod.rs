//! The two protocols, the paper's Raft ([`classic`]) and Kafka's KRaft ([`kraft`]), and the code that they share.
//!
//! The shared code includes [replica ids](ReplicaId), the [log](Log), [timers](TimerTable), the [`Replica`] trait, the
//! [client](RaftClient) that runs a replica on an executor, and the client's [driver](RaftClientDriver).
//!
//! This module does not depend on the network, the cluster simulation or the user interface.
//!
//! # Terms
//!
//! The shared code uses Kafka's terms. A section number such as §5.2 refers to the extended Raft paper, and
//! "dissertation" to Ongaro's *Consensus: Bridging Theory and Practice*.
//!
//! | Term | Meaning |
//! | --- | --- |
//! | Replica | One node's protocol state; the paper's server |
//! | Epoch | The paper's term |
//! | Record, offset | A log entry and its position. Offsets start at 0, so the paper's index `i` is offset `i - 1`. |
//! | End offset | The offset after the last entry, which equals the paper's last index |
//! | High watermark | The end offset of the committed entries, which equals the paper's commitIndex |
//! | Listener | The state machine, to which committed entries are applied |
//! | Raft client | The part of a node that runs its replica. It is not a client of the cluster. |
//! | State poll | A call that lets a replica do the work that is due, such as starting an election |
//! | Ticket | The id of a request from a client of the cluster, which the response repeats |
//! | Flush, sync | Two names for making written entries durable, so that they survive a crash |
//! | Run | One simulation, which its settings, its seed and the user's commands determine |
//! | Shared link | A URL that stores a run. Opening it replays the run, so old links must keep their results. |
//! | Digest | A hash of a run's state or events, which verifies a replay; see [`Encoder`] |
//! | Behaviour | A numbered revision of the simulated rules; see [`kraft::Behaviour`] and [`classic::Revision`] |
//! | Preview | The release before 1.0, whose shared links still replay |
//! | Note | A record of a replica's decision and its reason, which the user interface turns into a sentence |
//! | Disabled rule, variant | A deliberate deviation from the protocol, which shows what a rule is for |

mod any;
mod changes;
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
mod refusal;
mod replica;
mod request;
mod rpc;
mod rule;
mod rule_name;
mod sync_limit;
mod task;
mod timers;
mod value_name;
mod voters;
mod writes;

pub use any::Timing;
pub use any::{AnyDisk, AnyReplica, Family, ProtocolSettings};
pub use changes::RuleChange;
pub use classic::{Impact, Quorum, Variant};
pub use client::{ClientSettings, Environment, ExecutorMode, NextWork, RaftClient};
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
    Fields, LogEnd, MessageSummary, NoteCategory, NoteSummary, PeerView, RoleChange, RoleKind, Status,
    TRAFFIC_CATEGORIES, Traffic, Value, Verdict, Votes,
};
pub use projection::{ReadWait, RoleCause};
pub use refusal::RefusedRequest;
pub use replica::{DiskContents, Replica};
pub use request::{
    AppendError, ChangeError, ClientResponse, Fault, MemberChange, RequestError, ShutdownOutcome, StateMachineRequest,
    UserRequest,
};
pub use rpc::{RequestPurpose, Rpc};
pub use rule::Rule;
pub use task::{Task, TaskError, TaskKind};
pub use timers::{Timer, TimerKind, TimerState, TimerTable};
pub use voters::Voters;
pub(crate) use writes::Writes;
