//! The content of one log line, as a [reader](crate::readers) has parsed it.
//!
//! A [`ParsedLine`] refers to nodes by their names in the log. Once all files are read, [`Nodes`](crate::nodes::Nodes)
//! numbers the nodes and converts it to an [`Event`](crate::Event).

use crate::calls::CallTag;
use crate::line::{EventKind, Message, Note};
use crate::timestamp::Stamp;
use raftwerk_engine::raft::RoleKind;
use serde::{Deserialize, Serialize};

/// The largest accepted log index, so that arithmetic on indexes cannot overflow.
pub(crate) const INDEX_MAX: u64 = (1 << 53) - 1;
/// The longest accepted node name, in bytes.
const NAME_BYTES_MAX: usize = 300;

/// A member's display name, from a line that is not an event.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Alias {
    pub name: String,
    /// Whether the name is from the startup banner, which a process prints before it logs its ID.
    pub is_banner: bool,
}

/// IDs that tell servers, their data directories and their clusters apart.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) enum Identity {
    /// The node's cluster, from a line that is not an event.
    Cluster(String),
    /// The cluster of a vote request that a Kafka node has handled. This is its own, because it rejects a request
    /// from another cluster before it logs the line.
    ClusterOfVote(String),
    /// The node's data directory.
    Directory(String),
    /// The IDs and addresses of any servers.
    Addresses(Vec<(String, String)>),
    /// The name and the address of any server, from a line that is not an event.
    Name { name: String, address: String },
}

/// What one line states. The fields from `role` to `voters` are those of [`ReportedState`](crate::ReportedState).
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct ParsedLine {
    /// Empty if the line does not name its node.
    pub node: String,
    pub alias: Option<Alias>,
    pub identity: Option<Identity>,
    pub time: Option<Stamp>,
    pub event_kind: EventKind<String>,
    /// The id that the lines of one RPC share.
    pub call: Option<CallTag>,
    pub role: Option<RoleKind>,
    pub term: Option<u32>,
    pub vote: Option<Option<String>>,
    pub leader: Option<String>,
    pub commit: Option<u64>,
    pub last: Option<u64>,
    pub last_term: Option<u32>,
    pub log: Option<Vec<u32>>,
    pub voters: Option<Vec<String>>,
    /// The number of votes that a candidate needs.
    pub quorum: Option<u32>,
}

impl ParsedLine {
    pub(crate) fn with_note(self, note: Note<String>) -> Self {
        Self { event_kind: EventKind::Note(note), ..self }
    }

    /// False for a line that only gives the name of a node or a cluster.
    pub(crate) const fn is_event(&self) -> bool {
        self.alias.is_none() && !matches!(self.identity, Some(Identity::Cluster(_) | Identity::Name { .. }))
    }

    /// Whether its line counts as understood. A line that only gives a time or names the cluster does not.
    pub(crate) const fn counts_as_understood(&self) -> bool {
        !self.event_kind.is_pause() && !matches!(self.identity, Some(Identity::Cluster(_)))
    }

    /// The leader that Consul announces, by its node name.
    pub(crate) fn announced_leader(&self) -> Option<&str> {
        self.leader.as_deref().filter(|_| self.event_kind == EventKind::Note(Note::Announced) && self.term.is_none())
    }

    /// Every node that the line names, except its own and those in `vote` and `leader`.
    pub(crate) fn peers(&self) -> impl Iterator<Item = &String> {
        self.event_kind.peer().into_iter().chain(self.voters.iter().flatten())
    }

    /// Removes the names of peers, for a line whose peers cannot be identified. The fact that its node had a leader or
    /// met a later term is kept.
    pub(crate) fn forget_peers(&mut self) {
        let had_leader = self.leader.take().is_some();
        match &mut self.event_kind {
            EventKind::Note(Note::Timeout { leader: Some(peer) } | Note::NewerTerm(peer)) => *peer = None,
            EventKind::State if had_leader => self.event_kind = EventKind::Note(Note::Follows),
            event_kind if event_kind.peer().is_some() => self.event_kind = EventKind::State,
            _ => {}
        }
    }

    /// Rejects an index that is too large, or a node name that is too long or unreadable, with a message for the user.
    pub(crate) fn validate(self) -> Result<Self, String> {
        let (index, commit) = match self.event_kind {
            EventKind::Send(Message { index, commit, .. }) | EventKind::Receive(Message { index, commit, .. }) => {
                (index, commit)
            }
            EventKind::Apply(index) => (Some(index), None),
            _ => (None, None),
        };
        for (field, value) in [("last", self.last), ("commit", self.commit.max(commit)), ("index", index)] {
            if value > Some(INDEX_MAX) {
                return Err(format!("`{field}` must be at most {INDEX_MAX}; check for an unsigned underflow"));
            }
        }
        let names = self.peers().chain([&self.node]).chain(&self.leader).chain(self.vote.iter().flatten());
        for name in names {
            if name.len() > NAME_BYTES_MAX {
                return Err(format!("a node name must have at most {NAME_BYTES_MAX} bytes"));
            }
            check_readable(name)?;
        }
        Ok(self)
    }
}

/// Rejects a name whose characters were lost before the import, because it may now equal another one.
pub(crate) fn check_readable(name: &str) -> Result<(), String> {
    if name.contains(char::REPLACEMENT_CHARACTER) {
        return Err(format!(
            "the name “{name:.40}” has lost characters; import the original file, or save it as UTF-8"
        ));
    }
    Ok(())
}

/// The name, unless it is a common way to print "no node". Whether 0 is a node depends on the rest of the log.
pub(crate) fn node_or_none(name: &str) -> Option<String> {
    let is_none =
        ["", "-1", "none", "null", "nil", "<nil>", "undefined"].iter().any(|text| name.eq_ignore_ascii_case(text));
    (!is_none).then(|| name.to_owned())
}
