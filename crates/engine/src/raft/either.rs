//! Enums that hold a message or a note of either protocol: the paper's Raft or Kafka's KRaft.
//!
//! A *note* records a replica's decision and its reason, for display. Code outside a protocol's folder uses only these
//! enums. Their methods work for both protocols. The names of message types and fields are not unified: a Raft message
//! has the paper's names, and a KRaft message has Kafka's.

use super::digest::Encoder;
use super::ids::ReplicaId;
use super::projection::{Fields, MessageSummary, NoteSummary, RoleCause, RoleChange, Traffic};
use super::{classic, kraft};
use serde::Serialize;

/// A value whose type depends on the protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(untagged)]
pub enum Either<K, C> {
    KRaft(K),
    /// Raft as described in the paper.
    Classic(C),
}

/// Evaluates the same expression for either variant.
macro_rules! of_each {
    ($value:expr, $inner:ident => $body:expr) => {
        match $value {
            Either::KRaft($inner) => $body,
            Either::Classic($inner) => $body,
        }
    };
}
pub(super) use of_each;

/// A message between replicas. Its size is at most 64 bytes.
pub type AnyMessage = Either<kraft::message::KRaftMessage, classic::message::ClassicMessage>;
/// The type of a message.
pub type AnyKind = Either<kraft::message::MessageKind, classic::message::MessageKind>;
/// The explanation of a replica's decision.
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
    /// The message kind of client requests and responses, for display. The value is a `KRaft` variant only because it
    /// must have one of the two variants; it is used under both protocols.
    pub const CLIENT: Self = Self::KRaft(kraft::message::MessageKind::Client);
}

impl MessageSummary<AnyKind> {
    /// The traffic category of the message.
    #[must_use]
    pub fn traffic(&self) -> Traffic {
        let Self { kind, epoch, verdict, entries } = *self;
        of_each!(kind, kind => MessageSummary { kind, epoch, verdict, entries }.traffic())
    }
}

impl AnyMessage {
    /// Encodes the message for a [digest](Encoder).
    #[inline]
    pub fn encode(&self, out: &mut Encoder) {
        of_each!(self, message => message.encode(out));
    }

    /// The data that is needed to draw the message.
    #[must_use]
    #[inline]
    pub fn summary(&self) -> MessageSummary<AnyKind> {
        match self {
            Self::KRaft(message) => message.summary().map_kind(Either::KRaft),
            Self::Classic(message) => message.summary().map_kind(Either::Classic),
        }
    }

    /// Calls `put` with the name and value of each field of the message. The names are the protocol's own. `from` is
    /// the sender.
    pub fn fields(&self, from: ReplicaId, put: &mut Fields<'_>) {
        match self {
            Self::KRaft(message) => message.fields(from, put),
            Self::Classic(message) => message.fields(put),
        }
    }
}

/// A node's response to a vote or pre-vote request, in the terms that both protocols share.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ballot {
    Granted,
    /// The candidate's log is less up-to-date.
    LogBehind,
    /// The node is the leader, or has heard from a leader recently.
    HasLeader,
    /// KRaft only: the request is addressed to a disk (a directory id) that the node has since replaced.
    WrongDisk,
    /// Any other rejection: the candidate's term is stale or already has a leader, or the node has voted for another
    /// candidate in that term. The candidate may succeed in a later term.
    TermTaken,
}

impl AnyNote {
    /// For a note about a cast or counted vote: the other node, and whether the vote was granted.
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

    /// The response to a client that the note records, if any.
    #[must_use]
    pub const fn answer(&self) -> Option<super::ClientResponse> {
        match *self {
            Self::Classic(classic::note::Note::Answered { answer: response }) => Some(response),
            _ => None,
        }
    }

    /// Whether the note records that entries were appended to the log. In the paper's Raft, this is false when a leader
    /// appends a configuration entry or a follower appends after a truncation, because those have notes of their own.
    #[must_use]
    pub const fn is_append(&self) -> bool {
        use classic::note::Note as Raft;
        use kraft::note::Note as Kafka;
        matches!(
            self,
            Self::Classic(Raft::Took { .. } | Raft::NoOp { .. } | Raft::NoOpOnDemand { .. } | Raft::Appended { .. })
                | Self::KRaft(Kafka::Drained { .. } | Kafka::LeaderChangeAppended { .. } | Kafka::Appended { .. })
        )
    }

    /// If a leader has appended a no-op entry for a request, whether that request is a read.
    #[must_use]
    pub const fn is_no_op_for_read(&self) -> Option<bool> {
        if let Self::Classic(classic::note::Note::NoOpOnDemand { is_for_read, .. }) = self {
            Some(*is_for_read)
        } else {
            None
        }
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

    /// Whether the note records the reaction to an expired timer. This excludes a timer that a message can make due at
    /// once, such as that for heartbeats.
    pub(crate) const fn is_timeout(&self) -> bool {
        use classic::note::{Cause as RaftCause, ChangeEnd, Note as Raft};
        use kraft::note::{Cause as KafkaCause, Note as Kafka};
        matches!(
            self,
            Self::Classic(
                Raft::Became { cause: RaftCause::ElectionTimeout | RaftCause::QuorumLost, .. }
                    | Raft::NoVote
                    | Raft::QuorumHeard { .. }
                    | Raft::KeepsLeading { .. }
                    | Raft::ChangeEnded { how: ChangeEnd::TimedOut }
            ) | Self::KRaft(
                Kafka::Became {
                    cause: KafkaCause::ElectionTimeout | KafkaCause::FetchTimeout | KafkaCause::QuorumLost,
                    ..
                } | Kafka::RequestTimedOut { .. }
                    | Kafka::BackoffOver { .. }
                    | Kafka::WaitOver { .. }
            )
        )
    }

    /// The reason for the role change that the note records, if any.
    #[must_use]
    pub const fn role_cause(&self) -> Option<RoleCause> {
        use classic::note::{Cause as Raft, Note as RaftNote};
        use kraft::note::{Cause as Kafka, Note as KafkaNote};
        Some(match *self {
            Self::Classic(RaftNote::Became { cause, .. }) => match cause {
                Raft::ElectionTimeout => RoleCause::Timeout,
                Raft::MajorityWould | Raft::MajorityGranted | Raft::OnlyServer => RoleCause::Majority,
                Raft::MajorityRefused => RoleCause::Rejections,
                Raft::HigherTerm => RoleCause::LaterTerm,
                Raft::QuorumLost => RoleCause::NoQuorum,
                Raft::Removed => RoleCause::Removed,
                Raft::Restart | Raft::LeaderSpoke | Raft::Told | Raft::Edited => RoleCause::Other,
            },
            Self::KRaft(KafkaNote::Became { cause, .. }) => match cause {
                Kafka::ElectionTimeout | Kafka::FetchTimeout => RoleCause::Timeout,
                Kafka::MajorityGranted | Kafka::OnlyVoter => RoleCause::Majority,
                Kafka::MajorityRefused => RoleCause::Rejections,
                Kafka::HigherEpoch => RoleCause::LaterTerm,
                Kafka::QuorumLost => RoleCause::NoQuorum,
                Kafka::Removed => RoleCause::Removed,
                Kafka::ResignAsked => RoleCause::AskedToResign,
                Kafka::ShuttingDown => RoleCause::Shutdown,
                Kafka::NamedSuccessor | Kafka::LeaderNamed | Kafka::Restart | Kafka::NoPreVote => RoleCause::Other,
            },
            _ => return None,
        })
    }

    /// The node to which the note records that a chunk of a snapshot was sent, if any.
    #[must_use]
    pub const fn snapshot_receiver(&self) -> Option<ReplicaId> {
        match *self {
            Self::Classic(classic::note::Note::ChunkSent { to, .. })
            | Self::KRaft(kraft::note::Note::SnapshotServed { to, .. }) => Some(to),
            _ => None,
        }
    }

    /// The note's category and importance.
    #[must_use]
    #[inline]
    pub fn summary(&self) -> NoteSummary {
        of_each!(self, note => note.summary())
    }

    /// The new commitIndex or high watermark, if the note records that it advanced.
    #[must_use]
    #[inline]
    pub fn commit(&self) -> Option<u64> {
        of_each!(self, note => note.commit())
    }

    /// The role change that the note records, if any.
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
