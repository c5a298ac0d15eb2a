//! Elections: RequestVote and its answer (§5.2, §5.4.1; PreVote: dissertation §9.6).

use super::message::ClassicMessage;
use super::note::{Cause, Note, Refusal};
use super::replica::{ClassicReplica, Cx, small};
use super::rule::Rule;
use super::rulebook;
use super::settings::WhenRefused;
use super::snapshot::Place;
use super::state::{Role, Tally};
use crate::raft::checks::{applied, check};
use crate::raft::ids::ReplicaId;
use crate::raft::projection::LogEnd;

impl ClassicReplica {
    /// Decides on a vote request and sends the answer. `theirs` is where the candidate's log ends.
    pub(super) fn on_vote_request(
        &mut self,
        from: ReplicaId,
        term: u32,
        theirs: Place,
        (pre_vote, transfer): (bool, bool),
        cx: &mut Cx<'_>,
    ) {
        let rules = cx.settings.rules;
        let minds_leader = cx.settings.has(if pre_vote { Rule::PreVoteLease } else { Rule::LeaseNeedsVotes });
        // A leader that hands over wants another to stand (dissertation §4.2.3).
        let hears_leader = minds_leader && !transfer && self.hears_another_leader(from, cx.settings, cx.now_us);
        // With CheckQuorum a working leader is not disturbed by a server that cannot hear it (dissertation §6.2).
        if !pre_vote
            && rules.check_quorum
            && term > self.term
            && !check!(rulebook::LEADER_CONTACT, !hears_leader, ["leader" = self.leader()])
        {
            cx.note(Note::Ignored { from, term });
            return;
        }
        if !pre_vote && term > self.term {
            self.become_follower(term, None, Cause::HigherTerm, cx);
        }
        let ours = self.last();
        let why = self.vote_refusal(from, term, theirs, pre_vote.then_some(hears_leader), cx);
        let granted = why.is_none();
        // A last index, counted from 1, is an end offset, counted from 0.
        let [their_end, our_end] = [theirs, ours].map(|(epoch, end)| LogEnd { epoch, end });
        // A pre-vote that is granted names the term that was asked for; everything else its own.
        let mut answer_term = self.term;
        match why {
            None if pre_vote => {
                answer_term = term;
                cx.note(Note::Granted { to: from, term, pre_vote, theirs: their_end, ours: our_end });
            }
            None => {
                if self.voted.is_none() {
                    applied!(rulebook::GRANT_VOTE, ["votedFor" = from]);
                    self.voted = Some(from);
                    self.is_vote_unsaved = !cx.settings.has(Rule::VoteOnDisk);
                    cx.persist();
                }
                if !matches!(self.role, Role::Leader { .. }) {
                    self.arm_election(cx);
                }
                cx.note(match self.voted.filter(|&before| before != from) {
                    Some(before) => Note::VotedAgain { to: from, before, term },
                    None => Note::Granted { to: from, term, pre_vote, theirs: their_end, ours: our_end },
                });
            }
            Some(why) => {
                cx.note(Note::Refused { to: from, term: self.term, pre_vote, why, theirs: their_end, ours: our_end });
            }
        }
        cx.send(from, ClassicMessage::Vote { term: answer_term, asked: term, granted, pre_vote });
    }

    /// Why a vote is rejected, if it is. `hears_leader` is given for a pre-vote only.
    fn vote_refusal(
        &self,
        from: ReplicaId,
        term: u32,
        theirs: Place,
        hears_leader: Option<bool>,
        cx: &Cx<'_>,
    ) -> Option<Refusal> {
        if !check!(rulebook::CURRENT_TERM, term >= self.term, ["term" = term, "currentTerm" = self.term]) {
            return Some(Refusal::OldTerm);
        }
        if hears_leader.is_some_and(|hears| !check!(rulebook::PRE_VOTE_CONTACT, !hears, ["leader" = self.leader()])) {
            return Some(Refusal::LeaderLives);
        }
        // A pre-vote for a later term is not bound by the vote in this one.
        let rival = self.voted.filter(|&other| other != from);
        if term == self.term
            && !check!(rulebook::ONE_VOTE, rival.is_none(), ["votedFor" = self.voted], ["candidateId" = from])
            && cx.settings.has(Rule::OneVote)
        {
            return rival.map(Refusal::VotedFor);
        }
        let ours = self.last();
        let is_up_to_date = check!(
            rulebook::UP_TO_DATE,
            theirs >= ours,
            ["lastLogTerm" = theirs.0, "own" = ours.0],
            ["lastLogIndex" = theirs.1, "own" = ours.1]
        );
        (!is_up_to_date && cx.settings.has(Rule::CompareLogs)).then_some(Refusal::LogBehind)
    }

    /// Counts an answer to a campaign, which may decide it.
    pub(super) fn on_vote(
        &mut self,
        from: ReplicaId,
        term: u32,
        asked: u32,
        (granted, pre_vote): (bool, bool),
        cx: &mut Cx<'_>,
    ) {
        // A granted pre-vote carries this server's term + 1. Any other higher term is a real one, so the server steps down.
        let is_next = pre_vote && granted && term == self.term + 1;
        if term > self.term && !is_next {
            self.become_follower(term, None, Cause::HigherTerm, cx);
            return;
        }
        // An answer belongs to its request: what was asked in an earlier campaign says nothing about this one.
        let is_asked = asked == self.term + u32::from(pre_vote);
        let tally = match &mut self.role {
            Role::PreCandidate(tally) if pre_vote && is_asked && (is_next || !granted) => tally,
            Role::Candidate(tally) if !pre_vote && is_asked && term == self.term => tally,
            Role::Follower { .. } | Role::PreCandidate(_) | Role::Candidate(_) | Role::Leader { .. } => {
                check!(
                    rulebook::CURRENT_ELECTION,
                    false,
                    ["term" = asked, "currentTerm" = self.term],
                    ["leader" = self.leader()]
                );
                cx.note(Note::Late { from });
                return;
            }
        };
        // Lost: so many have refused that no majority is left.
        let servers = self.servers;
        let is_lost = |tally: &Tally| !servers.is_majority(servers.all().without(tally.refused));
        let was_lost = is_lost(tally);
        if granted {
            tally.granted.insert(from);
        } else {
            tally.refused.insert(from);
        }
        let (have, need) = (small(tally.granted.len()), small(servers.majority()));
        let (is_won, is_over) = (servers.is_majority(tally.granted), is_lost(tally) && !was_lost);
        cx.note(Note::Counted { from, granted, pre_vote, have, need });
        let is_won = match servers.both() {
            None => check!(
                rulebook::MAJORITY_VOTES,
                is_won,
                ["votes" = have, "majority" = need],
                ["grantedBy" = tally.granted],
                ["rejectedBy" = tally.refused]
            ),
            Some([old, new]) => check!(
                rulebook::MAJORITY_VOTES,
                is_won,
                ["grantedBy" = tally.granted],
                ["C_old" = old],
                ["C_new" = new]
            ),
        };
        if is_won {
            if pre_vote {
                self.stand(Cause::MajorityWould, cx);
            } else {
                self.lead(Cause::MajorityGranted, cx);
            }
        } else if is_over {
            match cx.settings.refused {
                WhenRefused::StepsDown => self.become_follower(self.term, None, Cause::MajorityRefused, cx),
                WhenRefused::Waits => cx.note(Note::Lost { term: self.term }),
            }
        }
    }
}
