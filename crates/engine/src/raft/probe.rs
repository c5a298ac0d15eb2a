//! Hypothetical messages, described in the same way for both protocols.
//!
//! To show how a replica would respond to a message, a caller builds the message with
//! [`ProtocolSettings::message`](super::ProtocolSettings::message) and delivers it to a copy of the replica. An *epoch*
//! is a term.

/// A hypothetical message. Log positions are indexes in the paper's Raft and offsets in KRaft.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Probe {
    /// A vote or pre-vote request. `last` is the candidate's lastLogIndex (KRaft: its log end offset).
    Vote { epoch: u32, last_epoch: u32, last: u64, is_pre_vote: bool },
    /// An AppendEntries request. `prev` is prevLogIndex, `commit` is leaderCommit, and `entries` has the term of each
    /// entry. A heartbeat has no entries.
    Append { epoch: u32, prev_epoch: u32, prev: u64, entries: Vec<u32>, commit: u64 },
    /// A Fetch request, with which a KRaft follower asks the leader for entries. `last` is the offset after the
    /// follower's last entry.
    Fetch { epoch: u32, last_epoch: u32, last: u64 },
}
