//! KRaft's elections: the handlers of the Vote request and its response (KIP-595).
//!
//! Vote corresponds to the paper's RequestVote, and an *epoch* to its term. With the flag `pre_vote`, the same request
//! only asks whether the sender could win, and does not bind the voter (KIP-996). `state.rs` explains each [`Role`],
//! and the [parent module](super) defines Kafka's other terms.

use super::message::{Address, Body, ErrorCode};
use super::note::{Cause, Note, Refusal};
use super::replica::{Cx, KRaftReplica};
use super::rulebook;
use super::state::{Role, Tally};
use crate::raft::checks::{applied, check, check_votes};
use crate::raft::ids::{ReplicaId, ReplicaSet};
use crate::raft::projection::LogEnd;

impl KRaftReplica {
    /// Handles a Vote or PreVote request and returns the response. `last` is the sender's (last epoch, end offset).
    ///
    /// Follows `KafkaRaftClient.handleVoteRequest`.
    pub(super) fn on_vote_request(
        &mut self,
        from: ReplicaId,
        address: Address,
        epoch: i32,
        last: (i32, i64),
        pre_vote: bool,
        cx: &mut Cx<'_>,
    ) -> Body {
        let (last_epoch, last_offset) = last;
        // The sender of a Vote request has just incremented its epoch, so its log has no record of that epoch yet. The
        // sender of a PreVote has not incremented its epoch, so its last record may be from that epoch.
        let is_last_epoch_valid = if pre_vote { last_epoch <= epoch } else { last_epoch < epoch };
        let (Ok(request_epoch), Ok(last_epoch), Ok(last_offset)) =
            (u32::try_from(epoch), u32::try_from(last_epoch), u64::try_from(last_offset))
        else {
            let unknown = LogEnd { epoch: 0, end: 0 };
            return self.reject_vote(from, pre_vote, Refusal::Invalid, unknown, ErrorCode::InvalidRequest, cx);
        };
        let theirs = LogEnd { epoch: last_epoch, end: last_offset };
        // A replica never requests its own vote.
        if !is_last_epoch_valid || from == self.id {
            return self.reject_vote(from, pre_vote, Refusal::Invalid, theirs, ErrorCode::InvalidRequest, cx);
        }
        if !check!(rulebook::CURRENT_EPOCH, request_epoch >= self.epoch, [Epoch = request_epoch, Own = self.epoch]) {
            return self.reject_vote(from, pre_vote, Refusal::OldEpoch, theirs, ErrorCode::FencedLeaderEpoch, cx);
        }
        if request_epoch > self.epoch {
            // A Vote or PreVote request names no leader, so the replica becomes Unattached.
            self.maybe_transition(request_epoch, None, cx);
        }
        if !self.check_voter_key(address) {
            return self.reject_vote(from, pre_vote, Refusal::NotMeant, theirs, ErrorCode::InvalidVoterKey, cx);
        }
        if let Some(refusal) = self.rejection_reason(from, address.sender, theirs, pre_vote, cx) {
            return self.reject_vote(from, pre_vote, refusal, theirs, ErrorCode::None, cx);
        }
        // The request is granted. A PreVote changes no state, and neither does a repeated request from the same
        // candidate.
        let may_vote = matches!(self.role, Role::Unattached { .. } | Role::Prospective { .. });
        if pre_vote {
            applied!(rulebook::GRANT_PRE_VOTE, ["replicaId" = from]);
        } else if self.voted.is_none() && may_vote {
            applied!(rulebook::GRANT_VOTE, [VotedId = from]);
            self.add_vote(from, address.sender, cx);
        } else {
            applied!(rulebook::REPEAT_VOTE, [VotedId = self.voted]);
        }
        let (epoch, end) = self.log_position();
        // A vote for a second candidate is possible only if the user has disabled the rule `one_vote`.
        cx.note(match self.voted.filter(|&before| before != from && !pre_vote) {
            Some(before) => Note::VotedAgain { to: from, before, epoch: self.epoch },
            None => Note::Granted { to: from, epoch: self.epoch, pre_vote, theirs, ours: LogEnd { epoch, end } },
        });
        Body::VoteResponse { header: self.response_header(ErrorCode::None), granted: true }
    }

    /// The reason to reject a Vote or PreVote request of the current epoch, or `None` to grant it. `directory` is the
    /// id of the sender's disk, and `theirs` is the end of its log.
    ///
    /// - A PreVote is granted if this replica has no live leader and the sender's log is at least as up-to-date.
    /// - A Vote is granted if this replica has not voted for another candidate, knows no leader of the epoch, and the
    ///   sender's log is at least as up-to-date.
    ///
    /// Corresponds to `canGrantVote` in Kafka's role classes.
    fn rejection_reason(
        &self,
        from: ReplicaId,
        directory: u16,
        theirs: LogEnd,
        pre_vote: bool,
        cx: &Cx<'_>,
    ) -> Option<Refusal> {
        // A node with a new disk is a different candidate. A vote that named no disk (0) matches any.
        let is_same_disk = self.voted_directory == 0 || self.voted_directory == directory;
        let rules = &cx.settings.rules;
        let compare_logs = || {
            let (epoch, end) = self.log_position();
            let is_up_to_date = check!(
                rulebook::UP_TO_DATE,
                !theirs.is_behind(LogEnd { epoch, end }),
                [LastOffsetEpoch = theirs.epoch, Own = epoch],
                [LastOffset = theirs.end, Own = end]
            );
            (!is_up_to_date && rules.compare_logs).then_some(Refusal::LogBehind)
        };
        // Records the one-vote check for display and returns its result. The directory ids are shown only if they are
        // all that distinguishes the sender from the candidate that has the vote.
        let check_one_vote = |is_vote_available: bool| {
            if self.voted == Some(from) && !is_same_disk {
                let (voted_id, voted_directory) = (self.voted, self.voted_directory);
                check!(
                    rulebook::ONE_VOTE,
                    is_vote_available,
                    [VotedId = voted_id],
                    ["replicaId" = from],
                    ["directoryId" = directory, "votedDirectoryId" = voted_directory]
                )
            } else {
                check!(rulebook::ONE_VOTE, is_vote_available, [VotedId = self.voted], ["replicaId" = from])
            }
        };
        if pre_vote {
            let live_leader_refusal = match self.role {
                Role::Leader { .. } => Some(Refusal::Leads),
                Role::Follower { .. } if !rules.fetched_refuses_pre_vote => return compare_logs(),
                Role::Follower { leader, has_fetched: true, .. } => Some(Refusal::Fetched(leader)),
                _ => None,
            };
            let has_fetched = matches!(self.role, Role::Follower { has_fetched: true, .. });
            check!(
                rulebook::LEADER_CONTACT,
                live_leader_refusal.is_none(),
                ["state" = self.role.kind()],
                ["hasFetched" = has_fetched]
            );
            return live_leader_refusal.or_else(compare_logs);
        }
        let known_leader_refusal = match self.role {
            Role::Unattached { leader } | Role::Prospective { leader, .. } => {
                let is_vote_available = check_one_vote(self.voted.is_none_or(|voted| voted == from && is_same_disk));
                // A repeated request from the same candidate is granted without comparing the logs again.
                if let Some(voted) = self.voted.filter(|_| rules.one_vote) {
                    return (!is_vote_available).then_some(Refusal::VotedFor(voted));
                }
                leader.map(Refusal::KnowsLeader)
            }
            Role::Candidate { .. } => {
                check_one_vote(false);
                return Some(Refusal::OwnCandidate);
            }
            Role::Leader { .. } => Some(Refusal::Leads),
            Role::Follower { leader, .. } => Some(Refusal::KnowsLeader(leader)),
            Role::Resigned { .. } => Some(Refusal::HasResigned),
        };
        check!(rulebook::NO_LEADER, known_leader_refusal.is_none(), [LeaderId = self.leader()]);
        known_leader_refusal.or_else(compare_logs)
    }

    fn reject_vote(
        &self,
        to: ReplicaId,
        pre_vote: bool,
        refusal: Refusal,
        theirs: LogEnd,
        error: ErrorCode,
        cx: &mut Cx<'_>,
    ) -> Body {
        let (epoch, end) = self.log_position();
        cx.note(Note::Refused { to, epoch: self.epoch, pre_vote, why: refusal, theirs, ours: LogEnd { epoch, end } });
        Body::VoteResponse { header: self.response_header(error), granted: false }
    }

    /// Counts a Vote or PreVote response. Always returns true, which tells the caller that no retry backoff is needed.
    ///
    /// Follows `KafkaRaftClient.handleVoteResponse`.
    pub(super) fn on_vote_response(&mut self, from: ReplicaId, granted: bool, cx: &mut Cx<'_>) -> bool {
        let voters = self.voters;
        let (tally, pre_vote) = match &mut self.role {
            Role::Prospective { tally, .. } => (tally, true),
            Role::Candidate { tally, .. } => (tally, false),
            Role::Unattached { .. } | Role::Leader { .. } | Role::Follower { .. } | Role::Resigned { .. } => {
                applied!(rulebook::LATE_VOTE, ["state" = self.role.kind()]);
                cx.note(Note::LateAnswer { from });
                return true;
            }
        };
        record_response(tally, from, granted);
        let granted_count = tally.granted.len();
        let rule = if pre_vote { &rulebook::MAJORITY_PRE_VOTES } else { &rulebook::MAJORITY_VOTES };
        let is_won = check_votes(rule, [tally.granted, tally.refused], voters);
        let can_still_win = voters.is_majority(voters.all().without(tally.refused));
        cx.note(Note::Counted {
            from,
            granted,
            pre_vote,
            have: u8::try_from(granted_count).unwrap_or(u8::MAX),
            need: u8::try_from(voters.majority()).unwrap_or(u8::MAX),
        });
        match &mut self.role {
            Role::Prospective { .. } if is_won => self.become_candidate(Cause::MajorityGranted, cx),
            Role::Prospective { .. } if !can_still_win => self.abandon_pre_vote(Cause::MajorityRefused, cx),
            Role::Candidate { .. } if is_won => self.become_leader(Cause::MajorityGranted, cx),
            Role::Candidate { is_lost, .. } if !can_still_win && !*is_lost => {
                // The replica remains Candidate until its election timeout expires (KAFKA-18345).
                *is_lost = true;
                cx.note(Note::Lost { epoch: self.epoch });
            }
            _ => {}
        }
        true
    }
}

/// Counts a voter's latest response, which replaces any earlier one.
fn record_response(tally: &mut Tally, from: ReplicaId, granted: bool) {
    let (to, other): (&mut ReplicaSet, &mut ReplicaSet) =
        if granted { (&mut tally.granted, &mut tally.refused) } else { (&mut tally.refused, &mut tally.granted) };
    to.insert(from);
    other.remove(from);
}
