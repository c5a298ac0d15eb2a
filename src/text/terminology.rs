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
    /// The protocol's names for the fields of a node: role, term, leader, vote, log end, and commit position.
    pub fields: [&'static str; 6],
    /// The protocol's name for the commit index or high watermark, and a short form of it.
    pub committed: (&'static str, &'static str),
    /// The protocol's names for a leader's state per follower: the match index, the next index, the time of the last
    /// contact, and whether that contact counts for CheckQuorum.
    pub peers: [&'static str; 4],
    /// The name of each role, in the order of [`RoleKind`].
    pub role_names: [&'static str; 6],
    /// The name for a node that is not a voter.
    pub observer: &'static str,
    /// The names of the message categories, in the order of [`Traffic`](crate::raft::Traffic). A name is empty if the
    /// protocol has no such category.
    pub traffic: [&'static str; TRAFFIC_CATEGORIES],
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
