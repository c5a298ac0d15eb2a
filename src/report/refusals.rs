//! Names what a node has refused, for the narration and the list of steps.

use super::wording::language;
use crate::raft::{ChangeError, RefusedRequest, ReplicaId, RequestError};
use crate::text::Sentence;
use crate::tr;

/// Names a refusal, without a full stop.
pub fn refusal_name(node: ReplicaId, request: RefusedRequest) -> Sentence {
    let message_id = match request {
        RefusedRequest::Failed(RequestError::Append(_)) => "refused-write",
        RefusedRequest::Failed(RequestError::Change(
            ChangeError::Behind | ChangeError::Unreachable | ChangeError::TimedOut,
        )) => "refused-unfinished-change",
        RefusedRequest::Failed(RequestError::Change(_)) => "refused-change",
        RefusedRequest::Failed(_) => "refused-request",
        RefusedRequest::UnfinishedTransfer { .. } => "refused-unfinished-transfer",
        RefusedRequest::NotVoter => "refused-election",
    };
    tr!(message_id, node = language().who(node)).capital()
}
