//! A response that decides the role of a candidate or a leader, or a leader's nextIndex.

use super::case::Case;
use super::delivery::NodeState;
use super::run::Run;
use crate::raft::classic::{AppendOutcome, ClassicMessage};
use crate::raft::{Either, Replica, ReplicaId, RoleKind};
use crate::sim::{EventName, NetworkMessage};

/// The request that a response answers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reply {
    RequestVote,
    AppendEntries,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Response {
    /// The position of the run just before the delivery.
    pub position: u64,
    pub from: ReplicaId,
    pub reply: Reply,
    pub before: NodeState,
    pub after: NodeState,
    /// The votes that a candidate had counted before.
    pub votes: u32,
    /// The sender's nextIndex afterwards, if that is the question.
    pub next_index: Option<u64>,
    pub case: Case,
}

impl Response {
    /// The run's next event, if it is such a response. `later` is the run after that event.
    pub(super) fn next(run: &Run, later: &Run) -> Option<Self> {
        let EventName::Delivery { from, to, number, .. } = run.sim.next_event()?.name else { return None };
        let (_, flight) = run.sim.flights().find(|(key, _)| (key.from, key.to, key.number) == (from, to, number))?;
        let NetworkMessage::Peer(Either::Classic(message)) = &flight.message else { return None };
        let (before, after) = (NodeState::of(to, run.replica(to)?), NodeState::of(to, later.replica(to)?));
        let votes = run.replica(to)?.votes().granted;
        let next = |run: &Run| Some(run.replica(to)?.peers()?.into_iter().find(|peer| peer.id == from)?.next? + 1);
        let case = match (message, before.role) {
            (ClassicMessage::Vote { .. }, RoleKind::Candidate)
            | (ClassicMessage::Appended { .. }, RoleKind::Leader)
                if after.term > before.term =>
            {
                Case::StepsDown
            }
            (&ClassicMessage::Vote { asked, granted, .. }, RoleKind::Candidate) if asked == before.term => {
                match after.role {
                    RoleKind::Leader => Case::Elected,
                    _ if !granted => Case::VoteRejected,
                    _ if votes.contains(from) => Case::VoteRepeated,
                    _ => Case::VoteCounted,
                }
            }
            // Figure 2 does not say what to do with the rejection of an earlier request.
            (&ClassicMessage::Appended { outcome: AppendOutcome::Refused { prev, .. }, .. }, RoleKind::Leader)
                if next(run)? == prev + 1 && next(later)? == prev =>
            {
                Case::Backtracks
            }
            _ => return None,
        };
        let reply = if before.role == RoleKind::Leader { Reply::AppendEntries } else { Reply::RequestVote };
        let next_index = next(later).filter(|_| case == Case::Backtracks);
        Some(Self { position: run.sim.steps(), from, reply, before, after, votes: votes.len(), next_index, case })
    }
}
