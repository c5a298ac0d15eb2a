//! A *deviation* is a move that goes differently in a [rerun](super::Rerun).

use super::perform::Hindrance;
use crate::raft::{Ballot, ClientResponse, RefusedRequest, ReplicaId};
use crate::sim::{Placed, TraceEvent, notes_of};

/// Why a move has failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Failure {
    Hindered(Hindrance),
    /// There is a leader, but only beyond a partition or a blocked link.
    LeaderOutOfReach,
    Refused {
        node: ReplicaId,
        request: RefusedRequest,
    },
    ReadRefused {
        node: ReplicaId,
        response: ClientResponse,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DeviationKind {
    Failed(Failure),
    /// The protocol has no leadership transfer, so this leader has resigned.
    Resigned(ReplicaId),
    /// The user replaced a leader by timing out this node. Here the voters have refused, and waited for their timers.
    VotersWaited(ReplicaId),
    /// A request to the leader has waited until this node was elected.
    RequestWaited(ReplicaId),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Deviation {
    /// The command that names the move in the original run.
    pub command: Placed,
    pub kind: DeviationKind,
    /// The moment of the original run at which it shows.
    pub position: u64,
    pub at_us: u64,
}

/// Whether a node has refused a vote or a pre-vote in a step, because it has recently heard from its leader.
pub fn is_refusal_for_leader(trace: &[TraceEvent]) -> bool {
    notes_of(trace).any(|note| note.ballot() == Some(Ballot::HasLeader))
}
