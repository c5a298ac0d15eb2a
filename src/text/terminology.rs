//! The words that differ between the protocols, such as epoch and term. Each language fills them in.

use crate::raft::{RoleKind, TRAFFIC_CATEGORIES};

#[derive(Debug)]
pub struct Terminology {
    /// The name of the protocol.
    pub protocol: &'static str,
    /// The protocol's word for a term: epoch or term.
    pub epoch: &'static str,
    /// The word for a log entry: record or entry.
    pub entry: &'static str,
    /// The plural of `entry`.
    pub entries: &'static str,
    /// The word for an entry's position in the log: offset or index.
    pub place: &'static str,
    /// The position of the first entry: offsets count from 0, indexes from 1.
    pub first: u64,
    /// Whether followers fetch entries from the leader, as in KRaft. In Raft, the leader sends them.
    pub pulls: bool,
    /// The section or KIP that explains how entries are committed.
    pub source: &'static str,
    pub fields: FieldNames,
    pub peers: PeerFieldNames,
    /// The name of each role, in the order of [`RoleKind`].
    pub role_names: [&'static str; 6],
    /// The name for a node that is not a voter.
    pub observer: &'static str,
    /// The names of the message categories, in the order of [`Traffic`](crate::raft::Traffic). A name is empty if the
    /// protocol has no such category.
    pub traffic: [&'static str; TRAFFIC_CATEGORIES],
}

/// The protocol's names for the fields of a node.
#[derive(Clone, Copy, Debug)]
pub struct FieldNames {
    pub role: &'static str,
    pub term: &'static str,
    pub leader: &'static str,
    pub vote: &'static str,
    pub log_end: &'static str,
    /// The commit index or the high watermark.
    pub commit: &'static str,
}

/// The protocol's names for a leader's state per follower.
#[derive(Clone, Copy, Debug)]
pub struct PeerFieldNames {
    pub match_index: &'static str,
    /// Empty in KRaft, whose followers say what they need.
    pub next_index: &'static str,
    pub last_contact: &'static str,
}

impl Terminology {
    /// The word for a role.
    #[must_use]
    pub const fn role(&self, role: RoleKind) -> &'static str {
        self.role_names[role as usize]
    }

    /// Converts an offset to the protocol's own numbering.
    #[must_use]
    pub const fn number(&self, offset: u64) -> u64 {
        offset + self.first
    }
}
