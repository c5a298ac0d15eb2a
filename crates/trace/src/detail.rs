//! The values that a failed check compared, such as the last entries of a candidate and its voter. The report shows
//! them beside the [violation](crate::Violation).

use crate::line::{Kind, Message};
use raftwerk_engine::raft::ReplicaId;
use serde::{Deserialize, Serialize};

/// A log entry. The greater of two last entries belongs to the more up-to-date log (§5.4.1).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Entry {
    pub term: u32,
    pub index: u64,
}

impl Entry {
    /// The entry that a request identifies: a candidate's or a snapshot's last entry, or the one at `prevLogIndex`.
    pub(crate) fn named_by(request: &Message) -> Option<Self> {
        // Index 0 means an empty log. Programs give it an arbitrary term, often -1, which is read as 0.
        let index = request.index?;
        Some(Self { term: if index == 0 { 0 } else { request.log_term? }, index })
    }
}

/// The evidence that a log lacks an entry: its end, or the terms that it has instead.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ActualContent {
    /// The log has no entry after this index.
    Ends(u64),
    /// The entry at that index has this term.
    Term(u32),
    /// No entry of the log has a higher term.
    TermsUpTo(u32),
}

/// The values that prove a violation, in addition to the fields of its kind.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Detail {
    #[default]
    None,
    /// The kind of request that the node sent or accepted. An append request without entries counts as a heartbeat.
    Request(Kind),
    /// The last log entries of a candidate and of the node that answered its vote request.
    LastEntries { candidate: Entry, voter: Entry },
    /// The node accepted an append request whose `prevLogTerm` does not match its log.
    Mismatch { is_heartbeat: bool, previous_term: Option<u32>, instead: ActualContent },
    /// The node rejected an append request although it had stored this previous entry.
    Rejected(Entry),
    /// The node's vote request states a last entry that is older than one that it had stored.
    Advertised { sent: Entry, known: Entry },
    /// Each follower's highest acknowledgement in the leader's term (`u64::MAX` if unknown), and the entry's term.
    Acknowledged { indexes: Vec<(ReplicaId, u64)>, entry_term: Option<u32> },
    /// The terms of the committed entry and of its replacement.
    Replaced { committed: u32, sent: u32 },
}

impl Detail {
    pub(crate) fn request(request: &Message) -> Self {
        let is_heartbeat = request.kind == Kind::Append && request.entries == Some(0);
        Self::Request(if is_heartbeat { Kind::Heartbeat } else { request.kind })
    }

    pub(crate) fn mismatch(request: &Message, instead: ActualContent) -> Self {
        Self::Mismatch { is_heartbeat: request.entries == Some(0), previous_term: request.log_term, instead }
    }
}
