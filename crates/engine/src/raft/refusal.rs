//! Classifies the notes in which a node turns down or gives up a request, in terms that both protocols share.

use super::classic::note::{ChangeEnd, Note as RaftNote};
use super::either::AnyNote;
use super::ids::ReplicaId;
use super::kraft::note::Note as KafkaNote;
use super::request::{ChangeError, RequestError};

/// What a node has turned down or given up, and why.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RefusedRequest {
    Failed(RequestError),
    /// A leadership transfer that has not finished in time.
    UnfinishedTransfer {
        to: ReplicaId,
    },
    /// An election of its own, because it is not a voter.
    NotVoter,
}

impl RefusedRequest {
    #[must_use]
    pub const fn of_note(note: AnyNote) -> Option<Self> {
        Some(match note {
            AnyNote::Classic(RaftNote::KeepsLeading { to }) => Self::UnfinishedTransfer { to },
            AnyNote::Classic(RaftNote::ChangeEnded { how: ChangeEnd::TimedOut }) => {
                Self::Failed(RequestError::Change(ChangeError::Behind))
            }
            AnyNote::Classic(RaftNote::NoVote) => Self::NotVoter,
            AnyNote::KRaft(KafkaNote::ChangeRefused { why }) => Self::Failed(RequestError::Change(why)),
            _ => return None,
        })
    }
}
