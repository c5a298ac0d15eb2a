//! KRaft: Kafka's variant of Raft, in which followers fetch records from the leader.
//!
//! The offset of a Fetch acknowledges all earlier records. Kafka's terms are used throughout: *epoch* for term, *high
//! watermark* for commit index (exclusive), and *end offset* for one past the last record. The sources are KIP-595 (the
//! protocol), KIP-853 (dynamic quorums), KIP-996 (PreVote), and Kafka 4.2's `raft` module. "Spec 1.5" in a comment
//! refers to that section of `docs/reference/kraft.md`, which also lists the differences from Kafka. "Behaviour 4"
//! refers to a revision of the simulated rules; see [`Behaviour`].
//!
//! | File | Content |
//! | --- | --- |
//! | `settings` | Timeouts, rule switches and behaviours |
//! | `message` | Requests and responses |
//! | `state` | Roles, the transition table and the persistent state |
//! | `replica`, `dispatch` | The replica's state, and its implementation of `Replica` |
//! | `lifecycle`, `transitions`, `poll` | Startup and shutdown, role transitions, and each role's due work |
//! | `connections`, `outbound` | Connection states and outbound requests |
//! | `accumulator`, `append`, `apply` | The leader's write path, and updates of the state machine |
//! | `vote`, `quorum`, `fetch`, `parked` | The message handlers |
//! | `progress`, `check_quorum` | The leader's record of each replica, and its check-quorum timer |
//! | `voter_set`, `change`, `pending` | The voter set, and the leader's handling of changes |
//! | `update_voter` | A follower's UpdateRaftVoter and auto-join requests |
//! | `snapshot`, `catch_up` | Snapshots and their transfer |
//! | `note`, `fields`, `rulebook` | Reason codes, displayed fields and displayed rules |

mod accumulator;
mod append;
mod apply;
mod catch_up;
mod change;
mod check_quorum;
mod connections;
mod dispatch;
mod fetch;
mod fields;
mod lifecycle;
pub(super) mod message;
pub(super) mod note;
mod outbound;
mod parked;
mod pending;
mod poll;
mod progress;
mod quorum;
mod replica;
pub(super) mod rulebook;
mod settings;
pub(super) mod snapshot;
mod state;
#[cfg(test)]
mod transition_tests;
mod transitions;
mod update_voter;
mod vote;
mod voter_set;

pub use message::{
    Address, Answer, Body, Change, ChangeKind, ClusterId, ErrorCode, FetchOutcome, KRaftMessage, MessageKind,
    Successors,
};
pub use note::{Cause, Note, Refusal};
pub use quorum::{QuorumDescription, ReplicaDescription};
pub use replica::KRaftReplica;
pub use settings::{Behaviour, Bootstrap, KRaftSettings, Rules, VoterSource};
pub use snapshot::{Download, PIECE, Snapshot};
pub use state::{Disk, Follower, QuorumRecord, Role};
pub use voter_set::{VoterInfo, VoterSet};
