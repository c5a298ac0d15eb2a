//! Turns the delivery of a response into a question for a student who acts as its receiver in a [practice
//! problem](super): what is the candidate's or leader's role afterwards, or what is the leader's nextIndex?

use super::case::Case;
use super::delivery::NodeState;
use super::run::PracticeRun;
use crate::raft::classic::{AppendEntriesResponse, AppendOutcome, ClassicMessage, RequestVoteResponse};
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
    /// The receiver's state before and after the delivery.
    pub before: NodeState,
    pub after: NodeState,
    /// The votes that a candidate had counted before.
    pub votes: u32,
    /// The sender's nextIndex afterwards, if that is the question.
    pub next_index: Option<u64>,
    /// The situation that the question tests.
    pub case: Case,
}

impl Response {
    /// The run's next event, if it delivers a response about which one of these questions can be asked.
    pub(super) fn peek(run: &PracticeRun, run_after: &PracticeRun) -> Option<Self> {
        let EventName::Delivery { from, to, number, .. } = run.sim.next_event()?.name else { return None };
        let (_, flight) = run.sim.flights().find(|(key, _)| (key.from, key.to, key.number) == (from, to, number))?;
        let NetworkMessage::Peer(Either::Classic(message)) = &flight.message else { return None };
        let (before, after) = (NodeState::of(to, run.replica(to)?), NodeState::of(to, run_after.replica(to)?));
        let granted_votes = run.replica(to)?.votes().granted;
        // The leader's nextIndex for the sender. The engine reports an offset from 0, and the paper counts from 1.
        let next_index_in =
            |run: &PracticeRun| Some(run.replica(to)?.peers()?.into_iter().find(|peer| peer.id == from)?.next? + 1);
        let case = match (message, before.role) {
            (ClassicMessage::RequestVoteResponse(_), RoleKind::Candidate)
            | (ClassicMessage::AppendEntriesResponse(_), RoleKind::Leader)
                if after.term > before.term =>
            {
                Case::StepsDown
            }
            // `asked` is the term of the request, so this excludes responses from earlier elections.
            (
                &ClassicMessage::RequestVoteResponse(RequestVoteResponse {
                    requested_term: asked,
                    vote_granted: granted,
                    ..
                }),
                RoleKind::Candidate,
            ) if asked == before.term => match after.role {
                RoleKind::Leader => Case::Elected,
                _ if !granted => Case::VoteRejected,
                _ if granted_votes.contains(from) => Case::VoteRepeated,
                _ => Case::VoteCounted,
            },
            // `prev` is the rejected prevLogIndex. It must belong to the latest request, and nextIndex must drop by
            // one: Figure 2 does not say what to do with the rejection of an earlier request.
            (
                &ClassicMessage::AppendEntriesResponse(AppendEntriesResponse {
                    outcome: AppendOutcome::Refused { prev_log_index: prev, .. },
                    ..
                }),
                RoleKind::Leader,
            ) if next_index_in(run)? == prev + 1 && next_index_in(run_after)? == prev => Case::Backtracks,
            _ => return None,
        };
        let reply = if before.role == RoleKind::Leader { Reply::AppendEntries } else { Reply::RequestVote };
        let next_index = next_index_in(run_after).filter(|_| case == Case::Backtracks);
        Some(Self {
            position: run.sim.steps(),
            from,
            reply,
            before,
            after,
            votes: granted_votes.len(),
            next_index,
            case,
        })
    }
}
