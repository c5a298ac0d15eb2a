//! The events to which all log formats are converted.

use raftwerk_engine::raft::{ReplicaId, ReplicaSet, RoleKind};
use serde::{Deserialize, Serialize, Serializer};

/// The RPC that a message belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Kind {
    PreVote,
    Vote,
    Append,
    /// A heartbeat that names no entry.
    Heartbeat,
    Snapshot,
}

/// A message in a trace. Readers identify its sender and receiver by name, and later stages by number. Its fields mean
/// the same as those of a message in the JSON-lines format.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Message<Node = ReplicaId> {
    pub kind: Kind,
    /// Whether it is a response rather than a request.
    pub is_answer: bool,
    pub from: Node,
    pub to: Node,
    pub term: Option<u32>,
    pub index: Option<u64>,
    pub log_term: Option<u32>,
    /// The number of entries that it carries.
    pub entries: Option<u32>,
    /// The terms of these entries; empty if they are not known.
    pub terms: Vec<u32>,
    pub commit: Option<u64>,
    pub ok: Option<bool>,
}

impl Message<String> {
    /// Creates a vote response with no other fields.
    pub(crate) const fn vote(from: String, to: String, term: Option<u32>, ok: bool) -> Self {
        Self {
            kind: Kind::Vote,
            is_answer: true,
            from,
            to,
            term,
            index: None,
            log_term: None,
            entries: None,
            terms: Vec::new(),
            commit: None,
            ok: Some(ok),
        }
    }

    /// The same message in the opposite direction.
    pub(crate) fn reversed(self) -> Self {
        Self { from: self.to, to: self.from, ..self }
    }

    /// Replaces the node names with ids.
    pub(crate) fn with_node_ids(self, id_of: impl Fn(&str) -> ReplicaId) -> Message {
        let Self { kind, is_answer, from, to, term, index, log_term, entries, terms, commit, ok } = self;
        let (from, to) = (id_of(&from), id_of(&to));
        Message { kind, is_answer, from, to, term, index, log_term, entries, terms, commit, ok }
    }
}

/// The state that a line reports for its node. Any field may be unknown; `docs/trace.schema.json` describes them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReportedState {
    pub role: Option<RoleKind>,
    pub term: Option<u32>,
    /// The node's votedFor. The inner value is `None` if the line states that it has not voted.
    pub vote: Option<Option<ReplicaId>>,
    pub leader: Option<ReplicaId>,
    pub commit: Option<u64>,
    pub last: Option<u64>,
    pub last_term: Option<u32>,
    pub log: Option<Vec<u32>>,
    #[serde(serialize_with = "optional_members")]
    pub voters: Option<ReplicaSet>,
}

/// Serializes a set with its length first, as postcard requires.
pub(crate) fn members<S: Serializer>(set: &ReplicaSet, serializer: S) -> Result<S::Ok, S::Error> {
    set.iter().collect::<Vec<_>>().serialize(serializer)
}

fn optional_members<S: Serializer>(set: &Option<ReplicaSet>, serializer: S) -> Result<S::Ok, S::Error> {
    set.map(|set| set.iter().collect::<Vec<_>>()).serialize(serializer)
}

/// A log message that explains an election or the state of a node. Below, "it" is the node that logged the message, and
/// "this node" is the peer in the variant.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Note<Node = ReplicaId> {
    /// The node's election timeout expired. `leader` is the leader that it followed, if the line names one. The inner
    /// value is `None` if that leader cannot be identified.
    Timeout {
        leader: Option<Option<Node>>,
    },
    LostLeader(Node),
    /// The number of votes that it has counted.
    Tally(u32),
    PreVoteTally(u32),
    HigherTerm {
        from: Node,
        term: u32,
    },
    /// It ignored a vote request because it recently heard from a leader.
    IgnoredVote(Node),
    /// As leader, it did not hear from a majority.
    QuorumLost,
    /// As leader, it is transferring leadership.
    Transfer,
    /// This leader told it to start an election.
    TimeoutNow(Node),
    Unreachable(Node),
    Reachable(Node),
    /// A vote request to this node failed. The request's term, if the line states it, may be an earlier one.
    RequestFailed(Node, Option<u32>),
    /// Its pre-vote has failed, so it tries its last leader again. Kafka logs this even if that leader is down.
    Returns {
        fetch_timeout_ms: u64,
    },
    ShuttingDown,
    /// It is about to start, in a system that logs terms and votes before it persists them.
    Initializing,
    /// It starts without data, in a system where a new member may reuse a name.
    NewServer,
    /// Its log ends before an index that it had acknowledged.
    LogLost {
        commit: u64,
        last: u64,
    },
    /// Lines of this node may be missing here. The event has no line of its own and refers to the next one.
    Gap,
    /// It follows a leader that the line names but that cannot be identified.
    Follows,
    /// As leader, it learned that this node has a later term, which the line does not state. `None` if the node cannot
    /// be identified.
    NewerTerm(Option<Node>),
    /// As leader, it has finished transferring leadership.
    Transferred,
    TransferFailed,
    /// It starts with a configuration that an operator has forced.
    ForcedNewCluster,
    /// The line is from the application, which learns of a change of leader shortly after Raft does.
    Announced,
    /// Its process logged nothing for this long, and then restarted. The line itself may be about anything.
    Pause {
        ms: u64,
    },
    /// A periodic health check of this node failed. The result may be some seconds old.
    ProbeFailed(Node),
    /// It cannot serve a request because it knows no leader.
    NoLeader,
    /// It timed out but starts no election, because it knows no peers or is not a voter.
    ElectionAborted {
        has_peers: bool,
    },
    /// It was the leader until this line, and no earlier line of its process shows that.
    SteppedDown,
    /// The number of votes that it needs. This event follows the tally of the same line, unless the number is already
    /// known.
    QuorumSize(u32),
}

/// The kind of an event.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum EventKind<Node = ReplicaId> {
    /// The line only reports the node's state.
    #[default]
    State,
    Start,
    Stop,
    Apply(u64),
    Send(Message<Node>),
    /// A message arrives. In some formats, the line reports the node's state before it handles the message.
    Receive(Message<Node>),
    Note(Note<Node>),
}

impl<Node> EventKind<Node> {
    /// The other node that the event involves.
    pub const fn peer(&self) -> Option<&Node> {
        match self {
            Self::Send(Message { to: peer, .. })
            | Self::Receive(Message { from: peer, .. })
            | Self::Note(
                Note::Timeout { leader: Some(Some(peer)) }
                | Note::LostLeader(peer)
                | Note::HigherTerm { from: peer, .. }
                | Note::NewerTerm(Some(peer))
                | Note::IgnoredVote(peer)
                | Note::TimeoutNow(peer)
                | Note::Unreachable(peer)
                | Note::Reachable(peer)
                | Note::ProbeFailed(peer)
                | Note::RequestFailed(peer, _),
            ) => Some(peer),
            _ => None,
        }
    }

    /// Whether the event marks a pause in the output rather than a statement.
    pub const fn is_pause(&self) -> bool {
        matches!(self, Self::Note(Note::Pause { .. }))
    }
}

impl EventKind<String> {
    pub(crate) fn with_node_ids(self, id_of: impl Fn(&str) -> ReplicaId) -> EventKind {
        match self {
            Self::State => EventKind::State,
            Self::Start => EventKind::Start,
            Self::Stop => EventKind::Stop,
            Self::Apply(index) => EventKind::Apply(index),
            Self::Send(message) => EventKind::Send(message.with_node_ids(id_of)),
            Self::Receive(message) => EventKind::Receive(message.with_node_ids(id_of)),
            Self::Note(note) => EventKind::Note(match note {
                Note::Timeout { leader } => Note::Timeout { leader: leader.map(|leader| leader.as_deref().map(id_of)) },
                Note::HigherTerm { from, term } => Note::HigherTerm { from: id_of(&from), term },
                Note::LogLost { commit, last } => Note::LogLost { commit, last },
                Note::LostLeader(peer) => Note::LostLeader(id_of(&peer)),
                Note::IgnoredVote(peer) => Note::IgnoredVote(id_of(&peer)),
                Note::TimeoutNow(peer) => Note::TimeoutNow(id_of(&peer)),
                Note::Unreachable(peer) => Note::Unreachable(id_of(&peer)),
                Note::Reachable(peer) => Note::Reachable(id_of(&peer)),
                Note::RequestFailed(peer, term) => Note::RequestFailed(id_of(&peer), term),
                Note::Returns { fetch_timeout_ms } => Note::Returns { fetch_timeout_ms },
                Note::Tally(votes) => Note::Tally(votes),
                Note::PreVoteTally(votes) => Note::PreVoteTally(votes),
                Note::QuorumSize(votes) => Note::QuorumSize(votes),
                Note::QuorumLost => Note::QuorumLost,
                Note::Transfer => Note::Transfer,
                Note::ShuttingDown => Note::ShuttingDown,
                Note::Initializing => Note::Initializing,
                Note::NewServer => Note::NewServer,
                Note::ProbeFailed(peer) => Note::ProbeFailed(id_of(&peer)),
                Note::NoLeader => Note::NoLeader,
                Note::ElectionAborted { has_peers } => Note::ElectionAborted { has_peers },
                Note::Gap => Note::Gap,
                Note::Follows => Note::Follows,
                Note::NewerTerm(peer) => Note::NewerTerm(peer.as_deref().map(id_of)),
                Note::Transferred => Note::Transferred,
                Note::TransferFailed => Note::TransferFailed,
                Note::ForcedNewCluster => Note::ForcedNewCluster,
                Note::Announced => Note::Announced,
                Note::SteppedDown => Note::SteppedDown,
                Note::Pause { ms } => Note::Pause { ms },
            }),
        }
    }
}

/// An event of a trace.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Event {
    /// The line, counted from 1 across all files of the import.
    pub line: u32,
    /// The time of the event, in microseconds since the start of the trace.
    pub at_us: u64,
    pub node: ReplicaId,
    /// What happened.
    pub what: EventKind,
    /// The node's state, as far as the line reports it.
    pub now: ReportedState,
}
