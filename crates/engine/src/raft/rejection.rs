//! Classifies the notes in which a node turns something down, in terms that both protocols share.

use super::classic::note::{ChangeEnd, Note as RaftNote, Refusal as RaftRefusal};
use super::either::AnyNote;
use super::ids::ReplicaId;
use super::kraft::note::{Note as KafkaNote, Refusal as KafkaRefusal};
use super::request::{AppendError, ChangeError, ClientResponse, RequestError};

/// What a node has turned down or given up, and why.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rejection {
    /// A vote, because it has voted for another node in this term.
    AlreadyVoted {
        candidate: ReplicaId,
        voted_for: ReplicaId,
    },
    /// A vote, because the candidate's log is less up-to-date than its own.
    LogBehind {
        candidate: ReplicaId,
    },
    /// A vote request, which it has ignored because a leader was active recently.
    LeaderActive {
        candidate: ReplicaId,
    },
    /// A request from an earlier term.
    EarlierTerm {
        sender: ReplicaId,
    },
    /// A message that no longer applies, such as a vote that arrives after the election.
    LateMessage {
        sender: ReplicaId,
    },
    /// An AppendEntries that fails the consistency check.
    LogMismatch,
    /// KRaft only: a Fetch from a follower whose log diverges from its own.
    DivergingLog {
        follower: ReplicaId,
    },
    /// A client's request, because it is not the leader.
    NotLeader,
    /// A request, because it is transferring its leadership.
    Transferring {
        to: ReplicaId,
    },
    /// A leadership transfer that has not finished in time.
    UnfinishedTransfer {
        to: ReplicaId,
    },
    MembershipChange(ChangeError),
    /// An election of its own, because it is not a voter.
    NotVoter,
}

impl Rejection {
    /// Rejected pre-votes are left out: they are routine, and bind nobody.
    #[must_use]
    pub const fn of_note(note: AnyNote) -> Option<Self> {
        match note {
            AnyNote::Classic(note) => Self::of_raft_note(note),
            AnyNote::KRaft(note) => Self::of_kafka_note(note),
        }
    }

    #[must_use]
    pub const fn of_request(error: RequestError) -> Option<Self> {
        Some(match error {
            RequestError::Append(AppendError::NotLeader { .. }) => Self::NotLeader,
            RequestError::Change(error) => Self::MembershipChange(error),
            RequestError::Transferring { to } => Self::Transferring { to },
            _ => return None,
        })
    }

    const fn of_raft_note(note: RaftNote) -> Option<Self> {
        Some(match note {
            RaftNote::Refused { to: candidate, pre_vote: false, why, .. } => match why {
                RaftRefusal::VotedFor(voted_for) => Self::AlreadyVoted { candidate, voted_for },
                RaftRefusal::LogBehind => Self::LogBehind { candidate },
                RaftRefusal::OldTerm => Self::EarlierTerm { sender: candidate },
                RaftRefusal::LeaderLives => return None,
            },
            RaftNote::Ignored { from, .. } => Self::LeaderActive { candidate: from },
            RaftNote::Stale { from, .. } => Self::EarlierTerm { sender: from },
            RaftNote::Late { from } => Self::LateMessage { sender: from },
            RaftNote::Mismatch { .. } => Self::LogMismatch,
            RaftNote::Answered { answer: ClientResponse::NotLeader { .. } } => Self::NotLeader,
            RaftNote::Answered { answer: ClientResponse::Transferring { to } } => Self::Transferring { to },
            RaftNote::KeepsLeading { to } => Self::UnfinishedTransfer { to },
            RaftNote::ChangeEnded { how: ChangeEnd::TimedOut } => Self::MembershipChange(ChangeError::Behind),
            RaftNote::NoVote => Self::NotVoter,
            _ => return None,
        })
    }

    const fn of_kafka_note(note: KafkaNote) -> Option<Self> {
        Some(match note {
            KafkaNote::Refused { to: candidate, pre_vote: false, why, .. } => match why {
                KafkaRefusal::VotedFor(voted_for) => Self::AlreadyVoted { candidate, voted_for },
                KafkaRefusal::LogBehind => Self::LogBehind { candidate },
                KafkaRefusal::OldEpoch => Self::EarlierTerm { sender: candidate },
                _ => return None,
            },
            KafkaNote::Fenced { from, .. } => Self::EarlierTerm { sender: from },
            KafkaNote::LateAnswer { from } | KafkaNote::OldAnswer { from, .. } => Self::LateMessage { sender: from },
            KafkaNote::ToldDiverging { to, .. } => Self::DivergingLog { follower: to },
            KafkaNote::ChangeRefused { why } => Self::MembershipChange(why),
            _ => return None,
        })
    }
}
