//! PreVote: a node asks whether it could win before it increments its term (dissertation §9.6).
//!
//! A pre-vote changes neither the term, the vote nor the timer of the node that grants it.

use super::arguments::{Phase, RequestVote, RequestVoteResponse};
use super::message::ClassicMessage;
use super::note::{Cause, Note, Refusal};
use super::replica::{ClassicReplica, Cx};
use super::rulebook;
use super::state::{Role, Tally};
use crate::raft::checks::{applied, check};
use crate::raft::ids::ReplicaId;
use crate::raft::rule::Rule;

impl ClassicReplica {
    /// Asks the other voters whether they would vote for this node in the next term.
    pub(super) fn start_pre_vote(&mut self, cx: &mut Cx<'_>) {
        let (old_role, term) = (self.role.kind(), self.current_term + 1);
        applied!(rulebook::PRE_VOTE, [Term = term]);
        self.role = Role::PreCandidate(Tally::own_vote(self.id));
        self.reset_election_timer(cx);
        self.note_role(Some(old_role), Cause::ElectionTimeout, cx);
        self.request_votes(Phase::PreVote, term, Cause::ElectionTimeout, cx);
    }

    pub(super) fn on_pre_vote(&self, to: ReplicaId, request: RequestVote, cx: &mut Cx<'_>) {
        let (theirs, ours) = (request.last_log.into(), self.last_entry().into());
        let refusal = self.pre_vote_refusal(to, request, cx);
        // A granted pre-vote carries the requested term, and a rejection the voter's own.
        let term = if refusal.is_none() { request.term } else { self.current_term };
        match refusal {
            None => {
                applied!(rulebook::GRANT_PRE_VOTE, ["candidateId" = to]);
                cx.note(Note::Granted { to, term, pre_vote: true, theirs, ours });
            }
            Some(refusal) => cx.note(Note::Refused { to, term, pre_vote: true, why: refusal, theirs, ours }),
        }
        let response = RequestVoteResponse {
            term,
            vote_granted: refusal.is_none(),
            requested_term: request.term,
            phase: Phase::PreVote,
        };
        cx.send(to, ClassicMessage::RequestVoteResponse(response));
    }

    /// The reason to reject a PreVote; `None` if it is granted. These are the checks of RequestVote, and one for recent
    /// contact with a leader.
    fn pre_vote_refusal(&self, candidate_id: ReplicaId, request: RequestVote, cx: &Cx<'_>) -> Option<Refusal> {
        if !self.check_term(request.term) {
            return Some(Refusal::OldTerm);
        }
        if !self.check_no_leader_contact(&rulebook::PRE_VOTE_CONTACT, candidate_id, cx)
            && self.options.enforces(Rule::PreVoteLease)
        {
            return Some(Refusal::LeaderLives);
        }
        // The node's vote in the current term matters only if the request is for that same term.
        if request.term == self.current_term
            && let Some(other) = self.conflicting_vote(candidate_id)
        {
            return Some(Refusal::VotedFor(other));
        }
        (!self.check_up_to_date(request.last_log)).then_some(Refusal::LogBehind)
    }

    pub(super) fn on_pre_vote_response(&mut self, voter_id: ReplicaId, response: RequestVoteResponse, cx: &mut Cx<'_>) {
        let RequestVoteResponse { term, vote_granted, requested_term, .. } = response;
        let next_term = self.current_term + 1;
        // A granted pre-vote carries the next term, which has not started yet, so the node does not adopt it. Any other
        // higher term in a response has started, and the node adopts it.
        let is_granted_for_next_term = vote_granted && term == next_term;
        if term > self.current_term && !is_granted_for_next_term {
            return self.become_follower(term, None, Cause::HigherTerm, cx);
        }
        // The response is late if this node has already won the PreVote and started the election that it was for.
        if requested_term == self.current_term && matches!(self.role, Role::Candidate(_) | Role::Leader { .. }) {
            // This call only records the check for display.
            self.check_current_election(requested_term);
            applied!(rulebook::ALREADY_WON);
            return cx.note(Note::Late { from: voter_id });
        }
        // A PreVote for any term but the next one was sent before this node's term changed.
        if !check!(
            rulebook::CURRENT_ELECTION,
            requested_term == next_term,
            [Term = requested_term, "nextTerm" = next_term]
        ) {
            return cx.note(Note::Late { from: voter_id });
        }
        // The node may have stopped collecting pre-votes, for example because it heard from a leader. A granted
        // pre-vote counts only if it carries the next term.
        if !matches!(self.role, Role::PreCandidate(_)) || vote_granted && !is_granted_for_next_term {
            applied!(rulebook::LEFT_ELECTION);
            return cx.note(Note::Late { from: voter_id });
        }
        if self.count_vote(voter_id, response, cx) {
            self.start_election(Cause::MajorityWould, cx);
        }
    }
}
