//! The rules for candidates (Figure 2, §5.2): starting an election, counting its votes, and becoming the leader.
//!
//! The paper's rules come first. The functions below them discard late responses and count the votes. A [`Variant`] is
//! a deviation from the paper that a user can select, and is off by default. `check!`, `applied!` and `cx.note` record
//! decisions for display.

use super::arguments::{Phase, RequestVote, RequestVoteResponse};
use super::message::ClassicMessage;
use super::note::{Cause, Note};
use super::progress::Progress;
use super::replica::{ClassicReplica, Cx, ELECTION, HEARTBEAT, saturating_u8};
use super::rulebook;
use super::settings::WhenRefused;
use super::state::{Role, Tally};
use super::variant::Variant;
use crate::raft::checks::{applied, check, check_votes};
use crate::raft::ids::{ById, ReplicaId, ReplicaSet};
use crate::raft::projection::RoleKind;

impl ClassicReplica {
    /// A follower or candidate starts an election when its election timeout elapses. With PreVote, it first asks
    /// whether it could win.
    pub(super) fn on_election_timeout(&mut self, cx: &mut Cx<'_>) {
        if !self.members.may_campaign(self.id, self.commit_index) {
            self.skip_election(cx);
        } else if cx.settings.rules.pre_vote && !self.wins_alone() {
            self.start_pre_vote(cx);
        } else {
            self.start_election(Cause::ElectionTimeout, cx);
        }
    }

    pub(super) fn start_election(&mut self, cause: Cause, cx: &mut Cx<'_>) {
        let (old_role, tally) = (self.role.kind(), Tally::own_vote(self.id));
        assert_ne!(old_role, RoleKind::Leader, "a leader starts no election");

        // Increment currentTerm, and vote for self.
        self.enter_term(self.current_term + 1, Some(self.id), cx);
        applied!(rulebook::START_ELECTION, ["currentTerm" = self.current_term], [VotedFor = self.voted_for]);
        self.role = Role::Candidate(tally);

        self.reset_election_timer(cx);
        self.note_role(Some(old_role), cause, cx);
        // Pending client requests depended on the leader of the previous term.
        self.abort_requests(cx);

        // Send RequestVote to the other voters, unless the candidate's own vote is a majority.
        if self.wins_alone() {
            // This call only records the check for display.
            check_votes(
                self.options.displayed_rule(&rulebook::MAJORITY_VOTES),
                [tally.granted, tally.refused],
                self.voters,
            );
            self.become_leader(Cause::OnlyServer, cx);
        } else {
            self.request_votes(Phase::Vote, self.current_term, cause, cx);
        }
    }

    /// Sends RequestVote or PreVote for `term` to the other voters. If `cause` is [`Cause::Told`], the node has
    /// received TimeoutNow, and marks the request as part of a leadership transfer.
    pub(super) fn request_votes(&self, phase: Phase, term: u32, cause: Cause, cx: &mut Cx<'_>) {
        let request = RequestVote { term, last_log: self.last_entry(), phase, is_transfer: cause == Cause::Told };
        for voter in self.voters.others(self.id).iter() {
            cx.send(voter, ClassicMessage::RequestVote(request));
        }
    }

    pub(super) fn on_request_vote_response(&mut self, from: ReplicaId, response: RequestVoteResponse, cx: &mut Cx<'_>) {
        // All servers: adopt a higher term, as a follower (§5.1).
        if response.term > self.current_term {
            return self.become_follower(response.term, None, Cause::HigherTerm, cx);
        }
        if !self.check_election_in_progress(response) {
            return cx.note(Note::Late { from });
        }

        // With the votes of a majority, become the leader.
        if self.count_vote(from, response, cx) {
            self.become_leader(Cause::MajorityGranted, cx);
        }
    }

    fn become_leader(&mut self, cause: Cause, cx: &mut Cx<'_>) {
        assert_eq!(self.role.kind(), RoleKind::Candidate, "only a candidate becomes the leader");
        self.enter_leader_role(self.last_index() + 1, cause, cx);
        if cx.settings.rules.no_op {
            self.append_no_op(Note::NoOp { index: self.last_index() + 1 }, cx);
        }
        self.append_no_op_if_needed(cx);
        // A sole voter commits its no-op without any response.
        self.advance_commit(cx);
    }

    /// Becomes the leader, and initialises nextIndex and matchIndex. `first_index` is the index that the first entry of
    /// this term has or will have.
    pub(super) fn enter_leader_role(&mut self, first_index: u64, cause: Cause, cx: &mut Cx<'_>) {
        let (old_role, next_index) = (self.role.kind(), self.last_index() + 1);
        applied!(rulebook::BECOME_LEADER, ["nextIndex" = next_index]);
        let progress = ById::of_each(self.receivers.union(ReplicaSet::only(self.id)), &Progress::unknown(next_index));
        self.role = Role::Leader { progress, heard: ReplicaSet::only(self.id), first: first_index };
        cx.disarm(&mut self.timers, ELECTION);
        // The heartbeat timer expires at once, so the next state poll sends the first heartbeat.
        cx.arm(&mut self.timers, HEARTBEAT, 0);
        self.ensure_quorum_timer(cx);
        self.note_role(Some(old_role), cause, cx);
    }

    /// Handles the election timeout of a node that is not a voter, which only resets its election timer (dissertation
    /// §4.2.2).
    fn skip_election(&mut self, cx: &mut Cx<'_>) {
        applied!(rulebook::NON_VOTER, ["voters" = self.voters.all()]);
        cx.note(Note::NoVote);
        self.reset_election_timer(cx);
    }

    /// Whether the node's own vote is a quorum.
    fn wins_alone(&self) -> bool {
        self.voters.is_majority(ReplicaSet::only(self.id))
    }

    /// Whether this node is still a candidate in the election that a response belongs to.
    fn check_election_in_progress(&self, response: RequestVoteResponse) -> bool {
        if self.counts_stale_vote(response) {
            return true;
        }
        if !self.check_current_election(response.requested_term) {
            return false;
        }
        let is_in_progress = matches!(self.role, Role::Candidate(_)) && response.term == self.current_term;
        if !is_in_progress {
            applied!(*if self.is_leader() { &rulebook::ALREADY_WON } else { &rulebook::LEFT_ELECTION });
        }
        is_in_progress
    }

    /// Checks that a response belongs to a vote request for the current term.
    pub(super) fn check_current_election(&self, term: u32) -> bool {
        check!(rulebook::CURRENT_ELECTION, term == self.current_term, [Term = term, "currentTerm" = self.current_term])
    }

    /// Whether a vote counts although it is from an earlier election. That requires [`Variant::CountStaleVotes`].
    fn counts_stale_vote(&self, response: RequestVoteResponse) -> bool {
        let counts = self.options.has_variant(Variant::CountStaleVotes)
            && response.vote_granted
            && response.requested_term < self.current_term
            && matches!(self.role, Role::Candidate(_));
        if counts {
            applied!(
                *Variant::CountStaleVotes.rule(),
                [Term = response.requested_term, "currentTerm" = self.current_term]
            );
        }
        counts
    }

    /// Adds a response to the tally. Returns whether the node now has a majority. If this response makes a majority
    /// impossible, calls [`on_election_lost`](Self::on_election_lost).
    pub(super) fn count_vote(&mut self, from: ReplicaId, response: RequestVoteResponse, cx: &mut Cx<'_>) -> bool {
        let (Role::PreCandidate(tally) | Role::Candidate(tally)) = &mut self.role else { return false };
        let (granted, pre_vote) = (response.vote_granted, response.phase == Phase::PreVote);
        let (voters, could_win) = (self.voters, tally.can_win(self.voters));
        if granted {
            tally.granted.insert(from);
        } else {
            tally.refused.insert(from);
        }
        let rule = if pre_vote { &rulebook::MAJORITY_PRE_VOTES } else { &rulebook::MAJORITY_VOTES };
        let has_won = check_votes(self.options.displayed_rule(rule), [tally.granted, tally.refused], voters);
        let votes = tally.granted.intersection(voters.all()).len();
        // The note reports how many votes the node has and needs. A joint configuration has no single majority size, so
        // once the node has won, `needed` is the number of votes that it has.
        let needed = if has_won && voters.both().is_some() { votes } else { voters.needed_with(tally.granted) };
        cx.note(Note::Counted { from, granted, pre_vote, have: saturating_u8(votes), need: saturating_u8(needed) });
        if !has_won && could_win && !tally.can_win(voters) {
            self.on_election_lost(cx);
        }
        has_won
    }

    /// Handles an election or PreVote that has too many rejections to win: the node waits for its election timeout or
    /// becomes a follower, depending on the settings.
    fn on_election_lost(&mut self, cx: &mut Cx<'_>) {
        match cx.settings.refused {
            WhenRefused::Waits => cx.note(Note::Lost { term: self.current_term }),
            WhenRefused::StepsDown => {
                applied!(rulebook::CONCEDE);
                self.become_follower(self.current_term, None, Cause::MajorityRefused, cx);
            }
        }
    }
}
