//! Messages and notes of whichever protocol a cluster speaks.
//!
//! Everybody outside of a protocol's own folder handles these. What can be asked of them is the same for each protocol, and
//! each answers in its own words.

use super::digest::Encoder;
use super::ids::ReplicaId;
use super::projection::{Fields, MessageSummary, NoteSummary, RoleChange, Traffic};
use super::{classic, kraft};
use serde::Serialize;

/// Something that each protocol has a type of its own for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(untagged)]
pub enum Either<K, C> {
    /// KRaft's.
    KRaft(K),
    /// The paper's.
    Classic(C),
}

/// The same said of the value of whatever protocol.
macro_rules! of_each {
    ($value:expr, $it:ident => $says:expr) => {
        match $value {
            Either::KRaft($it) => $says,
            Either::Classic($it) => $says,
        }
    };
}
pub(super) use of_each;

/// What replicas say to each other, at most 64 bytes.
pub type AnyMessage = Either<kraft::message::KRaftMessage, classic::message::ClassicMessage>;
/// Which message.
pub type AnyKind = Either<kraft::message::MessageKind, classic::message::MessageKind>;
/// Why something happened.
pub type AnyNote = Either<kraft::note::Note, classic::note::Note>;

impl From<kraft::message::KRaftMessage> for AnyMessage {
    #[inline]
    fn from(message: kraft::message::KRaftMessage) -> Self {
        Self::KRaft(message)
    }
}

impl From<classic::message::ClassicMessage> for AnyMessage {
    #[inline]
    fn from(message: classic::message::ClassicMessage) -> Self {
        Self::Classic(message)
    }
}

impl From<kraft::note::Note> for AnyNote {
    #[inline]
    fn from(note: kraft::note::Note) -> Self {
        Self::KRaft(note)
    }
}

impl From<classic::note::Note> for AnyNote {
    #[inline]
    fn from(note: classic::note::Note) -> Self {
        Self::Classic(note)
    }
}

impl AnyKind {
    /// The kind under which requests of clients, and their answers, are drawn.
    pub const CLIENT: Self = Self::KRaft(kraft::message::MessageKind::Client);
}

impl MessageSummary<AnyKind> {
    /// Which part of the traffic a message belongs to.
    #[must_use]
    pub fn traffic(&self) -> Traffic {
        let Self { kind, epoch, verdict, entries } = *self;
        of_each!(kind, kind => MessageSummary { kind, epoch, verdict, entries }.traffic())
    }
}

impl AnyMessage {
    /// Writes it for a digest.
    #[inline]
    pub fn encode(&self, out: &mut Encoder) {
        of_each!(self, message => message.encode(out));
    }

    /// What is drawn of it.
    #[must_use]
    #[inline]
    pub fn summary(&self) -> MessageSummary<AnyKind> {
        match self {
            Self::KRaft(message) => message.summary().of(Either::KRaft),
            Self::Classic(message) => message.summary().of(Either::Classic),
        }
    }

    /// Its fields when it comes from `from`, by the protocol's names.
    pub fn fields(&self, from: ReplicaId, put: &mut Fields<'_>) {
        match self {
            Self::KRaft(message) => message.fields(from, put),
            Self::Classic(message) => message.fields(put),
        }
    }
}

/// A node's response to a vote or pre-vote request, in the terms that both protocols share.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Ballot {
    Granted,
    /// The candidate's log is less up-to-date.
    LogBehind,
    /// The node leads, or has heard from a leader recently.
    HasLeader,
    /// The request names a disk that the node no longer has.
    WrongDisk,
    /// The term is over or decided, or the node has voted in it. A later term may succeed.
    TermTaken,
}

impl AnyNote {
    /// For a vote that is decided or counted: the other node, and whether the vote is granted.
    #[doc(hidden)]
    #[must_use]
    pub const fn vote(&self) -> Option<(ReplicaId, bool)> {
        use classic::note::Note as Raft;
        use kraft::note::Note as Kafka;
        match *self {
            Self::Classic(Raft::Granted { to, .. } | Raft::VotedAgain { to, .. })
            | Self::KRaft(Kafka::Granted { to, .. } | Kafka::VotedAgain { to, .. }) => Some((to, true)),
            Self::Classic(Raft::Refused { to, .. }) | Self::KRaft(Kafka::Refused { to, .. }) => Some((to, false)),
            Self::Classic(Raft::Counted { from, granted, .. }) | Self::KRaft(Kafka::Counted { from, granted, .. }) => {
                Some((from, granted))
            }
            _ => None,
        }
    }

    /// The response to a vote or pre-vote request that the note records, if any.
    #[must_use]
    pub const fn ballot(&self) -> Option<Ballot> {
        use classic::note::{Note as Raft, Refusal as RaftRefusal};
        use kraft::note::{Note as Kafka, Refusal as KafkaRefusal};
        Some(match self {
            Self::Classic(Raft::Granted { .. } | Raft::VotedAgain { .. })
            | Self::KRaft(Kafka::Granted { .. } | Kafka::VotedAgain { .. }) => Ballot::Granted,
            Self::Classic(Raft::Refused { why: RaftRefusal::LogBehind, .. })
            | Self::KRaft(Kafka::Refused { why: KafkaRefusal::LogBehind, .. }) => Ballot::LogBehind,
            Self::Classic(Raft::Ignored { .. } | Raft::Refused { why: RaftRefusal::LeaderLives, .. })
            | Self::KRaft(Kafka::Refused {
                why: KafkaRefusal::Fetched(_) | KafkaRefusal::Leads, pre_vote: true, ..
            }) => Ballot::HasLeader,
            Self::KRaft(Kafka::Refused { why: KafkaRefusal::NotMeant, .. }) => Ballot::WrongDisk,
            Self::Classic(Raft::Refused { .. }) | Self::KRaft(Kafka::Refused { .. }) => Ballot::TermTaken,
            _ => return None,
        })
    }

    /// The answer to a client that the note records, if any.
    #[doc(hidden)]
    #[must_use]
    pub const fn answer(&self) -> Option<super::Answer> {
        match *self {
            Self::Classic(classic::note::Note::Answered { answer }) => Some(answer),
            _ => None,
        }
    }

    /// Whether the note records that entries were appended to the log.
    #[doc(hidden)]
    #[must_use]
    pub const fn is_append(&self) -> bool {
        use classic::note::Note as Raft;
        use kraft::note::Note as Kafka;
        matches!(
            self,
            Self::Classic(Raft::Took { .. } | Raft::NoOp { .. } | Raft::Appended { .. })
                | Self::KRaft(Kafka::Drained { .. } | Kafka::LeaderChangeAppended { .. } | Kafka::Appended { .. })
        )
    }

    /// Whether the note records that a pre-vote was granted, rejected or counted.
    #[must_use]
    pub const fn is_pre_vote(&self) -> bool {
        use classic::note::Note as Raft;
        use kraft::note::Note as Kafka;
        match *self {
            Self::Classic(
                Raft::Granted { pre_vote, .. } | Raft::Refused { pre_vote, .. } | Raft::Counted { pre_vote, .. },
            )
            | Self::KRaft(
                Kafka::Granted { pre_vote, .. } | Kafka::Refused { pre_vote, .. } | Kafka::Counted { pre_vote, .. },
            ) => pre_vote,
            _ => false,
        }
    }

    /// What it is about, and how telling it is.
    #[must_use]
    #[inline]
    pub fn summary(&self) -> NoteSummary {
        of_each!(self, note => note.summary())
    }

    /// Up to where it says that entries are committed, exclusive, if it says so.
    #[must_use]
    #[inline]
    pub fn commit(&self) -> Option<u64> {
        of_each!(self, note => note.commit())
    }

    /// The role that it says was taken on, if it says so.
    #[must_use]
    #[inline]
    pub fn role_change(&self) -> Option<RoleChange> {
        of_each!(self, note => note.role_change())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_message_of_any_protocol_is_at_most_64_bytes() {
        assert!(size_of::<AnyMessage>() <= 64, "{}", size_of::<AnyMessage>());
    }
}
