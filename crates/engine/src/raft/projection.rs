//! What a protocol shows of itself, as plain data: roles, votes, what a message is, fields in its own words, and what its
//! reason codes are about.
//!
//! Names of fields are the protocol's own identifiers, as its papers and schemas write them; sentences are made
//! elsewhere. Offsets are counted from 0 here, whatever the protocol counts from.

use super::ids::{ReplicaId, ReplicaSet};
use super::log::{EpochEnd, Records};
use super::voters::Voters;
use serde::{Deserialize, Serialize};

/// Which role, whatever the protocol. Digests hold the numbers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[repr(u8)]
pub enum RoleKind {
    /// Waits, knowing no leader it follows.
    Unattached = 0,
    /// Asks whether it could win, without raising the epoch; PreCandidate in the paper's Raft.
    Prospective = 1,
    /// Asks for votes.
    Candidate = 2,
    /// Leads.
    Leader = 3,
    /// Follows a leader.
    Follower = 4,
    /// Led, and tells the others to elect another.
    Resigned = 5,
}

/// What checkers may know of a replica, whatever its protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Status {
    pub role: RoleKind,
    /// Its epoch or term.
    pub epoch: u32,
    /// The leader it knows.
    pub leader: Option<ReplicaId>,
    /// Whom it voted for in this epoch.
    pub voted: Option<ReplicaId>,
    /// The high watermark or commit index it knows, exclusive.
    pub committed: Option<u64>,
    /// One past its last entry.
    pub end_offset: u64,
}

/// What is drawn of a replica, beyond its status.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Votes {
    /// Votes it gathered, itself included.
    pub granted: ReplicaSet,
    /// Votes it was refused.
    pub refused: ReplicaSet,
    pub voters: Voters,
}

/// How an answer turned out, so that it can be told apart without colour.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// A request: no verdict yet.
    Asks,
    /// An answer that agrees or carries what was asked for.
    Granted,
    /// An answer that refuses.
    Refused,
    /// An answer with nothing to agree to.
    Plain,
}

/// What is drawn of a message. The kind is a code of the protocol for the catalogue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MessageSummary<K> {
    /// Which message of the protocol.
    pub kind: K,
    /// The epoch it carries.
    pub epoch: u32,
    /// Request, or how the answer turned out.
    pub verdict: Verdict,
    /// How many log entries it carries, or its request carried.
    pub entries: u8,
}

impl<K> MessageSummary<K> {
    /// The same with another name for the kind.
    #[inline]
    pub(super) fn of<L>(self, name: impl Fn(K) -> L) -> MessageSummary<L> {
        let Self { kind, epoch, verdict, entries } = self;
        MessageSummary { kind: name(kind), epoch, verdict, entries }
    }
}

/// A change of role.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RoleChange {
    /// What it was; `None` at the start.
    pub from: Option<RoleKind>,
    /// What it is.
    pub to: RoleKind,
    pub epoch: u32,
}

/// A value of a field.
#[derive(Clone, Debug)]
pub enum Value {
    /// A number.
    Number(u64),
    /// A number that may be negative, or unknown.
    Signed(i64),
    /// A replica, if there is one.
    Node(Option<ReplicaId>),
    /// Replicas, in their order.
    Nodes(ReplicaSet),
    /// Replicas, the preferred first.
    Ranked(Vec<ReplicaId>),
    /// Yes or no.
    Yes(bool),
    /// A word of the protocol.
    Word(&'static str),
    /// What a state machine holds.
    Map(Vec<(u16, u64)>),
    /// What a state machine was told of the leader.
    Told(Option<(u32, Option<ReplicaId>)>),
    /// Where the entries of an epoch end.
    EpochEnd(EpochEnd),
    /// Entries that a message carries.
    Records(Option<Records>),
}

/// Where fields go: name and value.
pub type Fields<'a> = dyn FnMut(&'static str, Value) + 'a;

/// What a leader knows of another replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PeerView {
    pub id: ReplicaId,
    /// Whether it counts for commits.
    pub is_voter: bool,
    /// Up to where it is known to hold the leader's log, exclusive.
    pub matched: Option<u64>,
    /// The offset of the next entry to be sent to it, where leaders push.
    pub next: Option<u64>,
    /// When it was last heard, in local microseconds.
    pub heard_us: Option<u64>,
    /// Whether it was heard since the leader last looked for a majority.
    pub is_counted: bool,
}

/// Parts of the traffic, which can be looked at each by itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u8)]
pub enum Traffic {
    /// Campaigns and the answers to them.
    Votes = 0,
    /// A leader says that it leads, where that is a message of its own.
    Leading = 1,
    /// A leader says that it leads no more.
    Ending = 2,
    /// What carries entries.
    Entries = 3,
    /// What keeps a healthy cluster together and carries nothing.
    Quiet = 4,
    /// Requests of clients and the answers to them.
    Clients = 5,
}

/// How many parts of the traffic there are.
pub const TRAFFIC_PARTS: usize = 6;

/// Where a log ends, as notes carry it: in twelve bytes, for a note must be small.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[repr(Rust, packed(4))]
pub struct LogEnd {
    /// The epoch of its last entry.
    pub epoch: u32,
    /// One past its last entry.
    pub end: u64,
}

impl LogEnd {
    /// Whether a log that ends here is behind one that ends there: the later last epoch decides, then the longer log.
    #[must_use]
    pub const fn is_behind(self, other: Self) -> bool {
        self.epoch < other.epoch || self.epoch == other.epoch && self.end < other.end
    }
}

/// What a line is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NoteCategory {
    /// A role was taken on.
    Role,
    /// A vote was given.
    Vote,
    /// A vote was refused.
    VoteRefused,
    /// An answer to a campaign was counted.
    Count,
    /// Something else was refused.
    Refusal,
    /// The commit moved.
    Commit,
    /// A log changed otherwise than by a cut.
    Log,
    /// A log lost entries that its leader does not have.
    Cut,
    /// What a client asked for was taken.
    Taken,
    /// Who votes has changed, or stays as it is.
    Voters,
    /// A snapshot was written, or takes the place of old entries.
    Snapshot,
    /// Something that was asked for: a read, or another leader.
    Request,
    Other,
}

/// What a line is about, and how telling it is: of a step's lines the most telling one makes its sentence.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NoteSummary {
    pub theme: NoteCategory,
    /// From 0, the more the more telling.
    pub weight: u8,
}
