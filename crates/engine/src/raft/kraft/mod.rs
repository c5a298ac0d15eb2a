//! KRaft: Kafka's variant of Raft, in which followers fetch records from the leader.
//!
//! There is no AppendEntries. A follower sends Fetch with the end of its log, which acknowledges all earlier records
//! and shows that the follower is alive. A new leader announces itself with BeginQuorumEpoch, and a leader that steps
//! down sends EndQuorumEpoch.
//!
//! The sources are Kafka 4.2's `raft` module and the Kafka Improvement Proposals KIP-595 (the protocol), KIP-630
//! (snapshots), KIP-853 (dynamic quorums) and KIP-996 (PreVote). "KAFKA-12619" in a comment is an issue in Kafka's
//! tracker, and "Follows" names the corresponding Kafka method. `docs/reference/kraft.md` describes the simulated
//! protocol and its differences from Kafka.
//!
//! # Terms
//!
//! | Term | Meaning |
//! | --- | --- |
//! | Epoch | The paper's term |
//! | Record, offset | A log entry, and its position from 0 |
//! | End offset | The offset after the last record |
//! | High watermark | The end offset of the committed records; the paper's commitIndex |
//! | Control record | A record that the protocol writes, such as LeaderChange, the no-op that starts an epoch |
//! | Voter set | The replicas that vote; the paper's configuration |
//! | Voters record | A control record that holds a new voter set |
//! | Observer | A replica that fetches the log but does not vote |
//! | Static quorum | A cluster whose voters are fixed in the configuration (`kraft.version` 0) |
//! | Dynamic quorum | A cluster whose voters are stored in the log and can change (`kraft.version` 1) |
//! | Upgrade | The conversion of a static quorum into a dynamic one, if [`VoterSource`] allows it |
//! | Directory id | The id of a node's disk. A replacement disk has a new one. |
//! | Voter key | A node id and a directory id, which together identify a voter in a dynamic quorum |
//! | Endpoints | A node's network addresses. Kafka's messages call them `listeners`, as do some fields here. |
//! | Bootstrap server | A configured node from which a replica fetches in order to find the leader |
//! | Correlation id | The id of a request, which its response repeats |
//! | Parked Fetch | A Fetch that the leader holds until it has something new (a long poll) |
//! | Accumulator | The leader's buffer of records that are not in the log yet |
//! | Flush, sync | A replica flushes its log, and the simulated disk then syncs it. By default a sync takes no time. |
//! | Listener | The state machine. It is unrelated to the fields named `listeners`, which hold endpoints. |
//! | Poll | A call that lets a replica do the work that is due, such as handling a timeout |
//! | Behaviour | A revision of this simulation's rules, not a Kafka term; see [`Behaviour`] |
//!
//! [`Role`] explains the roles that the paper lacks: Unattached, Prospective and Resigned. `check!`, `applied!` and
//! `cx.note` record a replica's decisions for the user interface.
//!
//! # Files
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
    Address, Body, Change, ChangeKind, ClusterId, ErrorCode, FetchOutcome, KRaftMessage, MessageKind, ResponseHeader,
    Successors,
};
pub use note::{Cause, Note, Refusal};
pub use quorum::{QuorumDescription, ReplicaDescription};
pub use replica::KRaftReplica;
pub use settings::{Behaviour, Bootstrap, KRaftSettings, Rules, VoterSource};
pub use snapshot::{CHUNK_RECORDS, Download, Snapshot};
pub use state::{Disk, Follower, QuorumRecord, Role};
pub use voter_set::{VoterInfo, VoterSet};
