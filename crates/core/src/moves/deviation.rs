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

/// Why a fault has no fair counterpart in the rerun. From there on, the two runs are no longer the same experiment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Parting {
    /// This node leads the rerun, while the original has no leader.
    ExtraLeader(ReplicaId),
    /// Only the original has a leader.
    MissingLeader,
    /// Other faults affect this leader than the original's.
    UnlikeLeader(ReplicaId),
    OtherVoters,
    OtherNodesRunning,
    Failed(Failure),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DeviationKind {
    Parted(Parting),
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

impl Deviation {
    pub const fn is_parting(&self) -> bool {
        matches!(self.kind, DeviationKind::Parted(_))
    }
}

/// A move that has named other nodes in the rerun than in the original.
#[derive(Clone, Copy, Debug)]
pub(super) struct Renumbering {
    pub original: Placed,
    /// The position of the rerun before it.
    pub position: u64,
    /// The leader of the rerun because of which it did.
    pub leader: ReplicaId,
}

/// Whether a node has refused a vote or a pre-vote in a step, because it has recently heard from its leader.
pub fn is_refusal_for_leader(trace: &[TraceEvent]) -> bool {
    notes_of(trace).any(|note| note.ballot() == Some(Ballot::HasLeader))
}
