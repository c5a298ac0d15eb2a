//! A chain of causes. The names of its variants and fields are the codes and arguments that programs see.

use super::deviation::Difference;
use super::faults::Fault;
use crate::raft::{AnyKind, Entry, LogEnd, MessageSummary, Payload, ReplicaId, ReplicaSet};
use serde::Serialize;

/// Each link is one sentence, and so is each remark.
pub const SENTENCES_MAX: usize = 6;

/// What a chain explains. It is always the latest occurrence, except for the first violation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Topic {
    Violation,
    Stall,
    /// An entry that was removed from a log, or that conflicts with the committed log.
    Loss,
    Read,
    Commit,
    StepDown,
    Leader,
    /// The last event.
    Event,
}

impl Topic {
    pub const ALL: [Self; 8] =
        [Self::Violation, Self::Stall, Self::Loss, Self::Read, Self::Commit, Self::StepDown, Self::Leader, Self::Event];

    /// Its name in URLs, in the package and on the command line.
    #[must_use]
    pub const fn name(self) -> &'static str {
        ["violation", "stall", "loss", "read", "commit", "step_down", "leader", "event"][self as usize]
    }

    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|topic| topic.name() == name)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct EntryId {
    pub offset: u64,
    pub term: u32,
    #[serde(skip)]
    pub payload: Payload,
}

impl EntryId {
    pub(super) const fn new(offset: u64, entry: Entry) -> Self {
        Self { offset, term: entry.epoch, payload: entry.payload }
    }

    pub(super) const fn entry(self) -> Entry {
        Entry { epoch: self.term, starts_batch: true, payload: self.payload }
    }

    pub(super) const fn is_write(self) -> bool {
        matches!(self.payload, Payload::Set { .. } | Payload::Add { .. })
    }
}

/// How an entry left a log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Loss {
    /// On a message from this node.
    Truncated(ReplicaId),
    Wiped,
    Backup,
    Damaged,
    /// A crash or a restart, before the entry was on the disk.
    Unsynced,
}

/// A response that a node counted, with its term.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Response {
    pub from: ReplicaId,
    pub term: u32,
}

/// What happened at a link's node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Event {
    /// `leader` is the last leader that the node heard from, `silent_us` earlier.
    StartedElection {
        term: u32,
        leader: Option<ReplicaId>,
        silent_us: u64,
        is_forced: bool,
    },
    /// `is_second` says that the node had voted for another candidate in this term.
    Voted {
        candidate: ReplicaId,
        term: u32,
        own: LogEnd,
        theirs: LogEnd,
        is_second: bool,
    },
    /// There are no voters if the user set the role. `stale_vote` was granted in an earlier term.
    Elected {
        term: u32,
        voters: ReplicaSet,
        lacks: Option<EntryId>,
        stale_vote: Option<Response>,
    },
    /// A leader learned of a later term.
    SteppedDown {
        term: u32,
        later_term: u32,
        from: ReplicaId,
    },
    /// A leader created an entry.
    Appended {
        entry: EntryId,
    },
    /// A leader sent an AppendEntries request.
    Sent {
        to: ReplicaId,
        prev_log_index: u64,
        entries: u8,
        leader_commit: u64,
    },
    Stored {
        entry: EntryId,
        from: ReplicaId,
    },
    /// A leader of `term` committed an entry. `against` is another entry that this contradicts. `miscounted` made the
    /// leader count a node that does not store the entry.
    Committed {
        entry: EntryId,
        term: u32,
        holders: ReplicaSet,
        is_on_majority: bool,
        miscounted: Option<Response>,
        against: Option<EntryId>,
    },
    /// A follower marked an entry of its own log as committed. `has_rejected` says that it rejected the same request.
    LearnedCommit {
        entry: EntryId,
        has_rejected: bool,
        against: Option<EntryId>,
    },
    Lost {
        entry: EntryId,
        how: Loss,
    },
    /// The node answered a read after applying `applied` entries. `misses` was committed before the read.
    Read {
        key: u16,
        value: Option<u64>,
        applied: u64,
        misses: Option<EntryId>,
    },
    /// The user injected a fault with this many consecutive actions.
    Fault {
        actions: usize,
    },
    Violated,
    Stalled,
    /// Any other event. Its own notes describe it.
    Other,
}

/// A message that a link depends on. `sent` and `delivered` are the positions after those events.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Hop {
    pub from: ReplicaId,
    pub to: ReplicaId,
    pub number: u32,
    pub sent: u64,
    pub delivered: u64,
    pub summary: MessageSummary<AnyKind>,
}

/// A second sentence about a link.
#[derive(Clone, Debug, PartialEq)]
pub enum Remark {
    /// What replays without the chain's causes show.
    Blame,
    /// This is the first event in which the standard rules act differently.
    Deviation(Difference),
}

#[derive(Clone, Debug, PartialEq)]
pub struct Link {
    /// The position after the event.
    pub step: u64,
    /// `None` if it concerns the whole cluster.
    pub node: Option<ReplicaId>,
    pub event: Event,
    pub hops: Vec<Hop>,
    /// Whether it is one of the faults of [`Chain::blame`].
    pub is_cause: bool,
    pub remark: Option<Remark>,
    /// A chain that is too long drops the links with the lowest weight.
    pub(super) weight: u8,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Chain {
    pub topic: Topic,
    /// The entry that it is about.
    pub entry: Option<EntryId>,
    /// In the order of the run. Never empty.
    pub links: Vec<Link>,
    pub blame: Option<Blame>,
    /// Whether a limit left faults untested that the chain depends on.
    pub has_untested_faults: bool,
}

/// What a replay is searched for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Effect {
    Violation,
    Stall,
    Loss(EntryId),
    Election(ReplicaId),
    StepDown(ReplicaId),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Blame {
    pub effect: Effect,
    /// Whether each of the faults would suffice alone. Otherwise the effect needs each of them.
    pub is_each_sufficient: bool,
    pub(super) faults: Vec<Fault>,
    /// The position after the effect.
    pub(super) end: u64,
}
