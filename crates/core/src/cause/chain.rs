//! The answer to a question such as "Why was this write lost?": a [`Chain`] of the events that led to it. Each event is
//! a [`Link`], which the user reads as one sentence.
//!
//! A [`Factor`] is a fault, request or setting that may be a cause. A *position* counts the steps since the start of
//! the run. The names of serialised variants and fields appear in the JSON output.

use super::deviation::{Difference, LeaderProtection};
use super::factor::{Factor, FactorKind};
use crate::outcome::lost_campaigns::VacantTerms;
use crate::raft::{AnyKind, AnyNote, Entry, LogEnd, MessageSummary, Payload, ReplicaId, ReplicaSet};
use crate::requests::{Obstacle, OpenRequest};
use serde::Serialize;

/// The number of sentences to which a chain is shortened. Each link is one sentence, and so is each remark. Causes and
/// essential links are never dropped, so they can make a chain longer.
pub const SENTENCES_MAX: usize = 6;

/// What a chain explains. If it has happened several times, the chain is about the latest occurrence, but for
/// violations about the first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Topic {
    Violation,
    /// The cluster makes no progress.
    Stall,
    /// An entry that was removed from a log, or that conflicts with the committed log.
    Loss,
    Read,
    Commit,
    StepDown,
    Leader,
    /// The last event.
    Event,
    /// A write in the leader's log that is not committed yet.
    Uncommitted,
    /// The election in progress, or the lack of a leader.
    Election,
    /// An election or a pre-vote that a node cannot win, or has just given up.
    Defeat,
    /// An open read, membership change or leadership transfer. Only the page asks about it.
    Request,
    /// The result in the headline, if that has no other topic. Only the page asks about it.
    Result,
}

impl Topic {
    /// The topics of the package and the command.
    pub const ALL: [Self; 11] = [
        Self::Violation,
        Self::Stall,
        Self::Loss,
        Self::Read,
        Self::Commit,
        Self::StepDown,
        Self::Leader,
        Self::Event,
        Self::Uncommitted,
        Self::Election,
        Self::Defeat,
    ];

    /// Its name in URLs, in the package and on the command line.
    #[must_use]
    pub const fn name(self) -> &'static str {
        [
            "violation",
            "stall",
            "loss",
            "read",
            "commit",
            "step_down",
            "leader",
            "event",
            "uncommitted",
            "election",
            "defeat",
            "request",
            "result",
        ][self as usize]
    }

    /// The topics of the page, in the order of their definition.
    pub fn on_page() -> impl Iterator<Item = Self> {
        Self::ALL.into_iter().chain([Self::Request, Self::Result])
    }

    /// The topic of the package or the command with this name.
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|topic| topic.name() == name)
    }

    #[must_use]
    pub fn named_on_page(name: &str) -> Option<Self> {
        Self::on_page().find(|topic| topic.name() == name)
    }
}

/// Identifies a log entry across the logs of all nodes.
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
    /// The log was truncated because of a message from this node.
    Truncated(ReplicaId),
    /// The node restarted with an empty disk.
    Wiped,
    /// The node restarted from an older copy of its disk.
    Backup,
    /// The node restarted with the end of its log cut off.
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

/// A setting of the protocol that contributes to the outcome. It is fixed for the whole run, so the run cannot be
/// replayed without it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Premise {
    LocalReads,
    LeaseReads,
    /// The heartbeat interval, or the time that a Fetch waits at the leader.
    IdleInterval,
    TimeoutRange,
    ChangedRules,
}

/// The event at a link's node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Event {
    /// `leader` is the last leader that the node heard from, `silent_us` earlier. `is_forced` says that the user made
    /// the timer fire.
    StartedElection {
        term: u32,
        leader: Option<ReplicaId>,
        silent_us: u64,
        is_forced: bool,
        /// The leader whose TimeoutNow or EndQuorumEpoch request ended the wait early.
        told_by: Option<ReplicaId>,
    },
    RequestedPreVotes {
        is_forced: bool,
        told_by: Option<ReplicaId>,
    },
    /// Since position `since`, `obstacle` has kept `nodes` from sending, or their messages from reaching `to`.
    /// `messages` is the number that were lost.
    Unheard {
        obstacle: Obstacle,
        nodes: ReplicaSet,
        to: ReplicaSet,
        messages: usize,
        since: u64,
    },
    /// A leader stepped down within its term. It is serialised as `other`.
    #[serde(rename = "other")]
    Resigned {
        term: u32,
        #[serde(skip)]
        note: AnyNote,
    },
    /// The leader of `term` cannot commit `entry` yet. `holders` store it, but the leader knows that only of `counted`.
    /// It needs `need` of the `voters`.
    Waiting {
        entry: EntryId,
        term: u32,
        holders: ReplicaSet,
        counted: ReplicaSet,
        voters: ReplicaSet,
        need: u32,
    },
    /// A read, a membership change or a leadership transfer is still open.
    Pending {
        #[serde(skip)]
        request: OpenRequest,
    },
    /// The node has given up such a request. It is serialised as `other`.
    #[serde(rename = "other")]
    GaveUp {
        #[serde(skip)]
        request: OpenRequest,
    },
    /// No running node is a leader or seeks votes.
    Leaderless,
    /// The voters at this position.
    Voters {
        voters: ReplicaSet,
    },
    /// `own` and `theirs` are the ends of the voter's and the candidate's log. `is_second` says that the node had voted
    /// for another candidate in this term.
    Voted {
        candidate: ReplicaId,
        term: u32,
        own: LogEnd,
        theirs: LogEnd,
        is_second: bool,
    },
    /// `voters` voted for the node; there are none if the user made it the leader. `lacks` is the chain's entry, if the
    /// winner does not have it. `stale_vote` was counted although it was granted in an earlier term.
    Elected {
        term: u32,
        voters: ReplicaSet,
        lacks: Option<EntryId>,
        stale_vote: Option<Response>,
    },
    /// The node rejected or ignored a request for its vote or pre-vote. It is serialised as `other`.
    #[serde(rename = "other")]
    Rejected {
        candidate: ReplicaId,
        #[serde(skip)]
        note: AnyNote,
        #[serde(skip)]
        protection: Option<LeaderProtection>,
    },
    /// The node, which is in `term`, cannot win. `is_split` says that its rivals cannot win either.
    Defeated {
        term: u32,
        is_pre_vote: bool,
        is_split: bool,
    },
    /// The node gave up an election or a pre-vote that it had lost.
    Conceded {
        #[serde(skip)]
        note: AnyNote,
    },
    /// A KRaft node handled its own Fetch request, or its own response to it. It is serialised as `other`.
    #[serde(rename = "other")]
    FetchedFromItself {
        #[serde(skip)]
        is_request: bool,
    },
    /// A leader learned of a later term.
    SteppedDown {
        term: u32,
        later_term: u32,
        from: ReplicaId,
    },
    /// A leader created an entry. A configuration `replaces` the voters that the leader had before.
    Appended {
        entry: EntryId,
        replaces: Option<ReplicaSet>,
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
    /// A leader of `term` committed an entry. `against` is an entry that conflicts with it. `miscounted` is a response
    /// that made the leader count a node that does not store the entry.
    Committed {
        entry: EntryId,
        term: u32,
        holders: ReplicaSet,
        is_on_majority: bool,
        miscounted: Option<Response>,
        against: Option<EntryId>,
    },
    /// A follower marked an entry of its own log as committed. `has_rejected` says that it took the commit index from a
    /// request that it rejected.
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
    /// The user injected a fault with this many commands.
    Fault {
        commands: usize,
        kind: FactorKind,
    },
    /// The fault in [`Link::factor`] has ended, as when blocked network links are restored. It is serialised as
    /// `other`.
    #[serde(rename = "other")]
    Repaired {
        kind: FactorKind,
    },
    /// The user asked for a leadership transfer, a resignation or a membership change.
    Request {
        kind: FactorKind,
    },
    /// An initial setting of the network or the disks.
    Setting {
        kind: FactorKind,
    },
    #[serde(rename = "setting")]
    Premise {
        kind: Premise,
    },
    Violated,
    Stalled,
    /// Any other event. Its own notes describe it.
    Other,
}

/// A message that a link depends on. Its steps are the positions after it was sent and delivered.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Hop {
    pub from: ReplicaId,
    pub to: ReplicaId,
    pub number: u32,
    pub sent_step: u64,
    pub delivered_step: u64,
    pub summary: MessageSummary<AnyKind>,
}

/// A second sentence about a link.
#[derive(Clone, Debug, PartialEq)]
pub enum Remark {
    /// The result of replaying the run without the chain's causes.
    Blame,
    /// This is the first event in which the standard rules act differently.
    Deviation(Difference),
}

/// One event of a [`Chain`].
#[derive(Clone, Debug, PartialEq)]
pub struct Link {
    /// The position after the event.
    pub step: u64,
    /// `None` if it concerns the whole cluster.
    pub node: Option<ReplicaId>,
    pub event: Event,
    /// The delivered messages that the event depends on.
    pub hops: Vec<Hop>,
    /// The messages that it reports as lost. Their `delivered_step` is the position after the loss.
    pub lost_hops: Vec<Hop>,
    /// The message for whose sending the event is in the chain. It selects one of the event's inputs.
    pub sent_hop: Option<Hop>,
    /// The fault, request or setting that it describes.
    pub factor: Option<Factor>,
    /// Whether it is one of the causes of [`Chain::blame`], or a setting of the protocol that is at fault.
    pub is_cause: bool,
    pub remark: Option<Remark>,
    /// For the start of a winner's election: the terms since the previous leader's.
    pub vacant_terms: Vec<VacantTerms>,
    /// A chain that is too long drops the links with the lowest weight.
    pub(super) weight: u8,
}

impl Link {
    /// The link that reports a fault, request or setting. It names a node only if the factor affects exactly one.
    pub(super) fn of_factor(factor: &Factor, weight: u8) -> Self {
        let (kind, step, nodes) = (factor.kind, factor.step(), factor.nodes());
        let event = match () {
            () if step == 0 => Event::Setting { kind },
            () if kind.is_request() => Event::Request { kind },
            () => Event::Fault { commands: factor.parts.len(), kind },
        };
        let node = nodes.iter().next().filter(|&id| nodes == ReplicaSet::only(id));
        Self { factor: Some(factor.clone()), ..Self::new(step, node, event, weight) }
    }

    pub(super) const fn new(step: u64, node: Option<ReplicaId>, event: Event, weight: u8) -> Self {
        Self {
            step,
            node,
            event,
            hops: Vec::new(),
            lost_hops: Vec::new(),
            sent_hop: None,
            factor: None,
            is_cause: false,
            remark: None,
            vacant_terms: Vec::new(),
            weight,
        }
    }
}

/// The events that explain a [`Topic`]. For example: the leader crashed, node 2 timed out, node 3 voted for it, and
/// node 2 won.
#[derive(Clone, Debug, PartialEq)]
pub struct Chain {
    pub topic: Topic,
    /// The entry that it is about.
    pub entry: Option<EntryId>,
    /// In the order of the run. Never empty.
    pub links: Vec<Link>,
    /// `None` unless replays have established the causes.
    pub blame: Option<Blame>,
    /// Whether the search for causes gave up, because the run has too many events or faults.
    pub has_untested_faults: bool,
}

/// What went wrong in a run. The run is replayed without a suspected fault to see whether this still happens. No effect
/// depends on which node happens to win an election.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Effect {
    Violation,
    /// No voter is connected to a majority.
    NoQuorum,
    Stall,
    Loss {
        entry: EntryId,
    },
    /// The entry does not commit within one more timeout.
    Wait {
        entry: EntryId,
    },
    /// A read at this node gets no value within one more timeout.
    Unanswered {
        node: ReplicaId,
    },
    /// The target of a transfer is not elected at once.
    NoTakeover {
        node: ReplicaId,
    },
    /// These nodes do not become voters within one more timeout.
    NotAdded {
        nodes: ReplicaSet,
    },
    /// The leader of this term stops leading, or any node is elected after it.
    Election {
        node: ReplicaId,
        term: u32,
    },
    /// The node seeks votes, or leaves this term.
    Timeout {
        node: ReplicaId,
        term: u32,
    },
    StepDown {
        node: ReplicaId,
        term: u32,
    },
}

impl Effect {
    pub(super) const fn is_open_request(self) -> bool {
        matches!(self, Self::Wait { .. } | Self::Unanswered { .. } | Self::NoTakeover { .. } | Self::NotAdded { .. })
    }
}

/// The claim that the replays support about a set of causes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Claim {
    /// Omitting any one prevents the effect.
    EachNeeded,
    /// Omitting all prevents the effect, and any subset of this size produces it alone. For example, any two of three
    /// crashes stop a cluster of three.
    AnySufficient(u32),
    /// Omitting all prevents the effect.
    Together,
    /// They produce the effect without any other factor, but other factors can produce it too.
    Sufficient,
}

/// The causes of an effect, as established by replaying the run without them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Blame {
    pub effect: Effect,
    pub claim: Claim,
    /// In the order of the run. Never empty.
    pub causes: Vec<Factor>,
    /// The position at which the replays branch off the run.
    pub branch_step: u64,
    /// The time at which they end.
    pub end_us: u64,
}

impl Blame {
    /// The sets of causes without which the effect does not occur.
    #[must_use]
    pub fn remedies(&self) -> Vec<&[Factor]> {
        match self.claim {
            Claim::EachNeeded => self.causes.chunks(1).collect(),
            Claim::AnySufficient(_) | Claim::Together => vec![&self.causes],
            Claim::Sufficient => Vec::new(),
        }
    }
}
