//! Protocol-independent views of replicas, messages and notes, as plain data for the simulator's safety checks and for
//! display. A *note* records a replica's decision and its reason.
//!
//! This module contains no display text. The types use Kafka's terms: an *epoch* is a term, and an *offset* is a log
//! position that starts at 0.

use super::ids::{ReplicaId, ReplicaSet};
use super::log::{EpochEnd, Records};
use super::voters::Voters;
use serde::{Deserialize, Serialize};

/// The role of a replica in either protocol. The discriminants must not change, because they are hashed into the
/// [digests](super::Encoder) that verify replays.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[repr(u8)]
pub enum RoleKind {
    /// KRaft only: has no leader to fetch from, and is not seeking election.
    Unattached = 0,
    /// Requests pre-votes to find out whether it could win, without incrementing the epoch (dissertation §9.6). The
    /// name is KRaft's. The `classic` module calls this role PreCandidate, as etcd does.
    Prospective = 1,
    Candidate = 2,
    Leader = 3,
    Follower = 4,
    /// KRaft only: a former leader, which asks the other voters to elect a successor.
    Resigned = 5,
}

/// The state of a replica that the safety checks inspect, in either protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Status {
    pub role: RoleKind,
    /// The current epoch or term.
    pub epoch: u32,
    /// The leader of this epoch, if known.
    pub leader: Option<ReplicaId>,
    /// The candidate that received the replica's vote in this epoch (votedFor).
    pub voted: Option<ReplicaId>,
    /// The high watermark or commitIndex, which is the offset after the last committed entry. `None` while a KRaft
    /// replica does not know it.
    pub committed: Option<u64>,
    /// The offset after the last entry.
    pub end_offset: u64,
}

/// A replica's vote tally and voter set, for display. The tally is empty unless the replica is requesting votes or
/// pre-votes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Votes {
    /// The nodes that granted their vote, including the replica itself.
    pub granted: ReplicaSet,
    /// The nodes that rejected the vote request.
    pub refused: ReplicaSet,
    pub voters: Voters,
}

/// The outcome that a message reports. The user interface uses it to distinguish messages without relying on colour.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// A request, which has no outcome.
    Request,
    /// A response that grants a vote, a read index or a voter change, or reports success to a client.
    Granted,
    /// A response that rejects the request.
    Refused,
    /// Any other successful response, such as an AppendEntries acknowledgement or a Fetch response with records.
    Acknowledged,
}

/// The data that is needed to draw a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MessageSummary<K> {
    /// The protocol's message type, from which the user interface chooses the label and the description.
    pub kind: K,
    pub epoch: u32,
    pub verdict: Verdict,
    /// The number of log entries in the message, or in the request that it acknowledges.
    pub entries: u8,
}

impl<K> MessageSummary<K> {
    /// Maps the kind to another type.
    #[inline]
    pub(super) fn map_kind<L>(self, convert: impl Fn(K) -> L) -> MessageSummary<L> {
        let Self { kind, epoch, verdict, entries } = self;
        MessageSummary { kind: convert(kind), epoch, verdict, entries }
    }
}

/// A transition of a replica to the role `to`, with its epoch after the transition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RoleChange {
    /// The previous role; `None` at startup.
    pub from: Option<RoleKind>,
    pub to: RoleKind,
    pub epoch: u32,
}

/// Why a replica changed its role, in terms that both protocols share.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RoleCause {
    /// The election timeout or the fetch timeout expired.
    Timeout,
    /// A majority granted votes or pre-votes.
    Majority,
    Rejections,
    LaterTerm,
    /// The leader failed CheckQuorum.
    NoQuorum,
    /// The leader committed its own removal.
    Removed,
    AskedToResign,
    Shutdown,
    Other,
}

/// What a read is waiting for, in the order in which these can occur (dissertation §6.4).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ReadWait {
    /// A follower has asked the leader for a read index.
    ReadIndex,
    /// The leader has not committed an entry from its own term yet.
    FirstCommit,
    /// A majority has yet to confirm the leader by responding to a heartbeat.
    Confirmation,
    /// The node has not applied the entries up to the read index yet.
    Apply,
    /// The read goes through the log, and its entry has not been applied yet.
    OwnEntry,
}

/// The value of a displayed field.
#[derive(Clone, Debug)]
pub enum Value {
    Number(u64),
    /// A signed number. Kafka uses -1 for an unknown value.
    Signed(i64),
    Node(Option<ReplicaId>),
    Nodes(ReplicaSet),
    /// Replicas in order of preference.
    Ranked(Vec<ReplicaId>),
    /// A boolean.
    Bool(bool),
    /// A name that the protocol defines, such as the name of a role.
    Word(&'static str),
    /// The key-value pairs of a state machine.
    Map(Vec<(u16, u64)>),
    /// A state machine's latest leader notification: the epoch, and its leader if known.
    Told(Option<(u32, Option<ReplicaId>)>),
    /// An epoch and its end offset.
    EpochEnd(EpochEnd),
    /// Entries that a message carries.
    Records(Option<Records>),
}

/// A callback that receives the name and value of each field. A field that also exists in the paper or in Kafka has the
/// name that it has there.
pub type Fields<'a> = dyn FnMut(&'static str, Value) + 'a;

/// A leader's view of one replica's replication progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PeerView {
    pub id: ReplicaId,
    /// Whether the replica counts towards the commit quorum.
    pub is_voter: bool,
    /// matchIndex: the end offset up to which the replica's log is known to match the leader's.
    pub matched: Option<u64>,
    /// The offset of the next entry to send (nextIndex - 1). `None` in KRaft, where followers fetch.
    pub next: Option<u64>,
    /// When the leader last heard from the replica, in the leader's local microseconds.
    pub heard_us: Option<u64>,
    /// Whether the leader has heard from the replica in the current CheckQuorum period. Under CheckQuorum, a leader
    /// steps down unless it hears from a majority in each period.
    pub is_counted: bool,
}

/// A category of messages, by which the user can filter the displayed traffic.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u8)]
pub enum Traffic {
    /// Vote and pre-vote requests and responses, and leadership transfers.
    Votes = 0,
    /// KRaft's announcement of a new leader (BeginQuorumEpoch), voter changes and ApiVersions, with their responses.
    QuorumControl = 1,
    /// KRaft's announcement that a leader has resigned (EndQuorumEpoch), and its response.
    Resignation = 2,
    /// Replication of entries and snapshots.
    Entries = 3,
    /// Heartbeats and their acknowledgements, Fetch requests, and Fetch responses without records.
    Heartbeats = 4,
    /// Client requests and responses, including ReadIndex.
    Clients = 5,
}

impl Traffic {
    /// All categories, in the order of their numbers.
    pub const ALL: [Self; TRAFFIC_CATEGORIES] =
        [Self::Votes, Self::QuorumControl, Self::Resignation, Self::Entries, Self::Heartbeats, Self::Clients];
}

/// The number of [`Traffic`] categories.
pub const TRAFFIC_CATEGORIES: usize = 6;

/// The end of a log, packed into twelve bytes to keep notes small.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[repr(Rust, packed(4))]
pub struct LogEnd {
    /// The epoch of the last entry.
    pub epoch: u32,
    /// The offset after the last entry.
    pub end: u64,
}

impl LogEnd {
    /// Whether this log is less up-to-date than `other`. Compares the last epochs first, then the lengths (§5.4.1).
    #[must_use]
    pub const fn is_behind(self, other: Self) -> bool {
        self.epoch < other.epoch || self.epoch == other.epoch && self.end < other.end
    }
}

/// The subject of a note.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NoteCategory {
    /// The role changed.
    Role,
    /// A vote was granted.
    Vote,
    /// A vote request was rejected.
    VoteRefused,
    /// A vote or pre-vote response was counted.
    Count,
    /// Another kind of message was rejected or ignored.
    Refusal,
    /// The commitIndex or high watermark advanced.
    Commit,
    /// The log changed, other than by truncation.
    Log,
    /// Entries that conflict with the leader's log were truncated.
    Truncation,
    /// A client's write was accepted.
    WriteAccepted,
    /// A membership change progressed, completed or failed.
    Voters,
    /// A snapshot was taken, transferred or installed.
    Snapshot,
    /// An external request was handled, such as a read or a leadership transfer.
    Request,
    Other,
}

/// The category and importance of a note. If an event produces several notes, the user interface describes it by the
/// most important one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NoteSummary {
    /// The category.
    pub category: NoteCategory,
    /// The importance; 0 is the lowest.
    pub weight: u8,
}
