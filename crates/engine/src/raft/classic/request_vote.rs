//! The receiver of RequestVote (Figure 2, §5.2, §5.4.1).
//!
//! [`on_request_vote`](ClassicReplica::on_request_vote) has the paper's steps. The functions below it record each check
//! for display, with `check!` and `applied!`. They also contain the deviations that a user can select to see what
//! breaks: a disabled [`Rule`] or a [`Variant`]. Both are off by default.

use super::arguments::{RequestVote, RequestVoteResponse};
use super::entry_id::EntryId;
use super::message::ClassicMessage;
use super::note::{Cause, Note, Refusal};
use super::replica::{ClassicReplica, Cx};
use super::rulebook;
use super::variant::Variant;
use crate::executor::MICROS_PER_MILLI;
use crate::raft::checks::{ProtocolRule, ValueName, applied, check};
use crate::raft::ids::ReplicaId;
use crate::raft::rule::Rule;

impl ClassicReplica {
    pub(super) fn on_request_vote(&mut self, candidate_id: ReplicaId, request: RequestVote, cx: &mut Cx<'_>) {
        // An addition to Figure 2, if CheckQuorum is enabled: ignore the request while a leader is active (§6).
        if self.protects_leader(candidate_id, request, cx) {
            return cx.note(Note::Ignored { from: candidate_id, term: request.term });
        }

        // All servers: adopt a higher term, as a follower (§5.1).
        if request.term > self.current_term {
            self.become_follower(request.term, None, Cause::HigherTerm, cx);
        }

        // 1. term must be at least currentTerm (§5.1).
        if !self.check_term(request.term) {
            return self.reject_vote(candidate_id, request, Refusal::OldTerm, cx);
        }

        // 2. votedFor must be empty or candidateId (§5.2), ...
        if let Some(other) = self.conflicting_vote(candidate_id) {
            return self.reject_vote(candidate_id, request, Refusal::VotedFor(other), cx);
        }
        // ... and the candidate's log must be at least as up-to-date as this one (§5.4.1).
        if !self.check_up_to_date(request.last_log) {
            return self.reject_vote(candidate_id, request, Refusal::LogBehind, cx);
        }
        self.grant_vote(candidate_id, request, cx);
    }

    /// Whether the request is ignored because a leader is active (dissertation §4.2.3).
    fn protects_leader(&self, candidate_id: ReplicaId, request: RequestVote, cx: &Cx<'_>) -> bool {
        if !cx.settings.rules.check_quorum || request.term <= self.current_term {
            return false;
        }
        if request.is_transfer {
            applied!(rulebook::TRANSFER_VOTE, ["candidateId" = candidate_id]);
            return false;
        }
        !self.check_no_leader_contact(&rulebook::LEADER_CONTACT, candidate_id, cx)
            && self.options.enforces(Rule::LeaseNeedsVotes)
    }

    /// Checks that the node has not heard from a leader within the minimum election timeout, and records the result
    /// under `rule`. The times are computed only for display.
    pub(super) fn check_no_leader_contact(
        &self,
        rule: &'static ProtocolRule,
        candidate: ReplicaId,
        cx: &Cx<'_>,
    ) -> bool {
        let contact_us = if self.is_leader() { Some(cx.now_us) } else { self.leader_contact_us };
        let elapsed_ms = contact_us.map(|at_us| cx.now_us.saturating_sub(at_us) / MICROS_PER_MILLI);
        let is_restart = self.is_contact_assumed && contact_us.is_some() && !self.is_leader();
        let elapsed_name = if is_restart { ValueName::SinceRestartMs } else { ValueName::SinceContactMs };
        check!(
            *rule,
            !self.has_recent_leader_contact(candidate, cx.settings, cx.now_us),
            [LeaderId = self.leader()],
            ["candidateId" = candidate],
            [{ elapsed_name.label() } = elapsed_ms],
            [MinTimeoutMs = cx.settings.election_min_ms]
        )
    }

    /// The other candidate that has this node's vote in the current term.
    pub(super) fn conflicting_vote(&self, candidate: ReplicaId) -> Option<ReplicaId> {
        let other = self.voted_for.filter(|&voted| voted != candidate);
        check!(rulebook::ONE_VOTE, other.is_none(), [VotedFor = self.voted_for], ["candidateId" = candidate]);
        other.filter(|_| self.options.enforces(Rule::OneVote))
    }

    /// Whether a candidate whose last entry is `last_log` has a log at least as up-to-date as this one. Entry ids
    /// compare by term and then by index (§5.4.1).
    pub(super) fn check_up_to_date(&self, last_log: EntryId) -> bool {
        let own = self.last_entry();
        let is_up_to_date = if self.options.has_variant(Variant::LongestLogWins) {
            last_log.index >= own.index
        } else if self.options.has_variant(Variant::LastTermOnly) {
            last_log.term >= own.term
        } else if self.options.has_variant(Variant::StrictlyNewerLog) {
            last_log > own
        } else {
            last_log >= own
        };
        check!(
            *self.options.displayed_rule(&rulebook::UP_TO_DATE),
            is_up_to_date,
            [LastLogTerm = last_log.term, Own = own.term],
            [LastLogIndex = last_log.index, Own = own.index]
        ) || !self.options.enforces(Rule::CompareLogs)
    }

    fn grant_vote(&mut self, to: ReplicaId, request: RequestVote, cx: &mut Cx<'_>) {
        let RequestVote { term, last_log, phase, .. } = request;
        if self.voted_for.is_none() {
            self.voted_for = Some(to);
            self.is_vote_unsaved = !self.options.enforces(Rule::VoteOnDisk);
            cx.persist();
        }
        applied!(*self.options.displayed_rule(&rulebook::GRANT_VOTE), [VotedFor = self.voted_for]);
        // A leader has no election timer. It grants a second vote only if `Rule::OneVote` is disabled.
        if !self.options.has_variant(Variant::NoResetOnVote) && !self.is_leader() {
            self.reset_election_timer(cx);
        }
        cx.note(match self.voted_for.filter(|&before| before != to) {
            Some(before) => Note::VotedAgain { to, before, term },
            None => {
                Note::Granted { to, term, pre_vote: false, theirs: last_log.into(), ours: self.last_entry().into() }
            }
        });
        let response = RequestVoteResponse { term: self.current_term, vote_granted: true, requested_term: term, phase };
        cx.send(to, ClassicMessage::RequestVoteResponse(response));
    }

    fn reject_vote(&mut self, to: ReplicaId, request: RequestVote, refusal: Refusal, cx: &mut Cx<'_>) {
        if self.options.has_variant(Variant::ResetOnAnyVoteRequest) && !self.is_leader() {
            applied!(*Variant::ResetOnAnyVoteRequest.rule());
            self.reset_election_timer(cx);
        }
        let term = self.current_term;
        let (theirs, ours) = (request.last_log.into(), self.last_entry().into());
        cx.note(Note::Refused { to, term, pre_vote: false, why: refusal, theirs, ours });
        let response =
            RequestVoteResponse { term, vote_granted: false, requested_term: request.term, phase: request.phase };
        cx.send(to, ClassicMessage::RequestVoteResponse(response));
    }
}
