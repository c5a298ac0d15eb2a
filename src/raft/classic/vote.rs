//! Elections: RequestVote and its answer (§5.2, §5.4.1; PreVote: dissertation §9.6).

use super::message::ClassicMessage;
use super::note::{Cause, Note, Refusal};
use super::options::RuleOptions;
use super::replica::{ClassicReplica, Cx, small};
use super::rule::Rule;
use super::rulebook;
use super::settings::WhenRefused;
use super::snapshot::Place;
use super::state::{Role, Tally};
use super::variant::Variant;
use crate::executor::MICROS_PER_MILLI;
use crate::raft::checks::{ProtocolRule, applied, check, check_votes};
use crate::raft::ids::ReplicaId;
use crate::raft::projection::LogEnd;

/// Whether a candidate's log is at least as up-to-date as the voter's: by the last term, and then by length (§5.4.1).
fn is_up_to_date(theirs: Place, ours: Place, options: RuleOptions) -> bool {
    if options.has_variant(Variant::LongestLogWins) {
        theirs.1 >= ours.1
    } else if options.has_variant(Variant::LastTermOnly) {
        theirs.0 >= ours.0
    } else if options.has_variant(Variant::StrictlyNewerLog) {
        theirs > ours
    } else {
        theirs >= ours
    }
}

impl ClassicReplica {
    /// Resets the election timer if a vote was granted, and not otherwise.
    fn reset_timer_after_vote(&mut self, is_granted: bool, cx: &mut Cx<'_>) {
        let variant = if is_granted { Variant::NoResetOnVote } else { Variant::ResetOnAnyVoteRequest };
        if is_granted != self.options.has_variant(variant) && !matches!(self.role, Role::Leader { .. }) {
            if !is_granted {
                applied!(*variant.rule());
            }
            self.reset_election_timer(cx);
        }
    }

    /// Whether a granted vote counts although it is from an earlier election. In Figure 2 it never does.
    fn counts_stale_vote(&self, asked: u32) -> bool {
        let counts = self.options.has_variant(Variant::CountStaleVotes)
            && asked < self.current_term
            && matches!(self.role, Role::Candidate(_));
        if counts {
            applied!(*Variant::CountStaleVotes.rule(), ["term" = asked, "currentTerm" = self.current_term]);
        }
        counts
    }

    /// Decides on a vote request and sends the answer. `theirs` is where the candidate's log ends.
    pub(super) fn on_vote_request(
        &mut self,
        from: ReplicaId,
        term: u32,
        theirs: Place,
        (pre_vote, transfer): (bool, bool),
        cx: &mut Cx<'_>,
    ) {
        // With CheckQuorum, a node that cannot hear the leader does not depose it (dissertation §4.2.3).
        if !pre_vote && cx.settings.rules.check_quorum && term > self.current_term {
            if transfer {
                applied!(rulebook::TRANSFER_VOTE, ["candidateId" = from]);
            } else if !self.check_leader_contact(&rulebook::LEADER_CONTACT, from, cx)
                && self.options.enforces(Rule::LeaseNeedsVotes)
            {
                cx.note(Note::Ignored { from, term });
                return;
            }
        }
        if !pre_vote && term > self.current_term {
            self.become_follower(term, None, Cause::HigherTerm, cx);
        }
        let ours = self.last();
        let why = self.vote_refusal(from, term, theirs, pre_vote, cx);
        let granted = why.is_none();
        // A last index, counted from 1, is an end offset, counted from 0.
        let [their_end, our_end] = [theirs, ours].map(|(epoch, end)| LogEnd { epoch, end });
        // A pre-vote that is granted names the term that was asked for; everything else its own.
        let mut answer_term = self.current_term;
        match why {
            None if pre_vote => {
                answer_term = term;
                applied!(rulebook::GRANT_PRE_VOTE, ["candidateId" = from]);
                cx.note(Note::Granted { to: from, term, pre_vote, theirs: their_end, ours: our_end });
            }
            None => {
                if self.voted_for.is_none() {
                    self.voted_for = Some(from);
                    self.is_vote_unsaved = !self.options.enforces(Rule::VoteOnDisk);
                    cx.persist();
                }
                applied!(*self.options.stated(&rulebook::GRANT_VOTE), ["votedFor" = self.voted_for]);
                self.reset_timer_after_vote(true, cx);
                cx.note(match self.voted_for.filter(|&before| before != from) {
                    Some(before) => Note::VotedAgain { to: from, before, term },
                    None => Note::Granted { to: from, term, pre_vote, theirs: their_end, ours: our_end },
                });
            }
            Some(why) => {
                if !pre_vote {
                    self.reset_timer_after_vote(false, cx);
                }
                cx.note(Note::Refused {
                    to: from,
                    term: self.current_term,
                    pre_vote,
                    why,
                    theirs: their_end,
                    ours: our_end,
                });
            }
        }
        cx.send(from, ClassicMessage::Vote { term: answer_term, asked: term, granted, pre_vote });
    }

    fn check_leader_contact(&self, rule: &'static ProtocolRule, candidate: ReplicaId, cx: &Cx<'_>) -> bool {
        let heard_us = if matches!(self.role, Role::Leader { .. }) { Some(cx.now_us) } else { self.heard_us };
        check!(
            *rule,
            !self.hears_another_leader(candidate, cx.settings, cx.now_us),
            ["leaderId" = self.leader()],
            ["candidateId" = candidate],
            ["sinceContactMs" = heard_us.map(|at_us| cx.now_us.saturating_sub(at_us) / MICROS_PER_MILLI)],
            ["minTimeoutMs" = cx.settings.election_min_ms]
        )
    }

    /// Why a vote is rejected, if it is.
    fn vote_refusal(&self, from: ReplicaId, term: u32, theirs: Place, pre_vote: bool, cx: &Cx<'_>) -> Option<Refusal> {
        if !check!(
            rulebook::CURRENT_TERM,
            term >= self.current_term,
            ["term" = term, "currentTerm" = self.current_term]
        ) {
            return Some(Refusal::OldTerm);
        }
        if pre_vote
            && !self.check_leader_contact(&rulebook::PRE_VOTE_CONTACT, from, cx)
            && self.options.enforces(Rule::PreVoteLease)
        {
            return Some(Refusal::LeaderLives);
        }
        // A pre-vote for a later term is not bound by the vote in this one.
        let rival = self.voted_for.filter(|&other| other != from);
        if term == self.current_term
            && !check!(rulebook::ONE_VOTE, rival.is_none(), ["votedFor" = self.voted_for], ["candidateId" = from])
            && self.options.enforces(Rule::OneVote)
        {
            return rival.map(Refusal::VotedFor);
        }
        let ours = self.last();
        let is_eligible = check!(
            *self.options.stated(&rulebook::UP_TO_DATE),
            is_up_to_date(theirs, ours, self.options),
            ["lastLogTerm" = theirs.0, "own" = ours.0],
            ["lastLogIndex" = theirs.1, "own" = ours.1]
        );
        (!is_eligible && self.options.enforces(Rule::CompareLogs)).then_some(Refusal::LogBehind)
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
        let is_next = pre_vote && granted && term == self.current_term + 1;
        if term > self.current_term && !is_next {
            self.become_follower(term, None, Cause::HigherTerm, cx);
            return;
        }
        // A pre-vote is for the next term, until its majority starts the election in that term.
        let is_elected_or_standing = matches!(self.role, Role::Candidate(_) | Role::Leader { .. });
        let has_won_pre_vote = pre_vote && asked == self.current_term && is_elected_or_standing;
        let is_stale = granted && !pre_vote && self.counts_stale_vote(asked);
        let is_current = if is_stale {
            true
        } else if pre_vote && !has_won_pre_vote {
            check!(
                rulebook::CURRENT_ELECTION,
                asked == self.current_term + 1,
                ["term" = asked, "nextTerm" = self.current_term + 1]
            )
        } else {
            check!(
                rulebook::CURRENT_ELECTION,
                asked == self.current_term,
                ["term" = asked, "currentTerm" = self.current_term]
            )
        };
        let has_won = has_won_pre_vote || !pre_vote && matches!(self.role, Role::Leader { .. });
        let tally = match &mut self.role {
            Role::PreCandidate(tally) if pre_vote && is_current && (is_next || !granted) => tally,
            Role::Candidate(tally) if !pre_vote && is_current && (term == self.current_term || is_stale) => tally,
            Role::Follower { .. } | Role::PreCandidate(_) | Role::Candidate(_) | Role::Leader { .. } => {
                if is_current {
                    applied!(*if has_won { &rulebook::ALREADY_WON } else { &rulebook::LEFT_ELECTION });
                }
                cx.note(Note::Late { from });
                return;
            }
        };
        // Lost: so many have refused that no majority is left.
        let servers = self.voters;
        let is_lost = |tally: &Tally| !servers.is_majority(servers.all().without(tally.refused));
        let was_lost = is_lost(tally);
        if granted {
            tally.granted.insert(from);
        } else {
            tally.refused.insert(from);
        }
        let is_over = is_lost(tally) && !was_lost;
        let (have, need) = (tally.granted.intersection(servers.all()).len(), servers.needed_with(tally.granted));
        let rule = if pre_vote { &rulebook::MAJORITY_PRE_VOTES } else { &rulebook::MAJORITY_VOTES };
        let is_won = check_votes(self.options.stated(rule), [tally.granted, tally.refused], servers);
        let need = if is_won && servers.both().is_some() { have } else { need };
        cx.note(Note::Counted { from, granted, pre_vote, have: small(have), need: small(need) });
        if is_won {
            if pre_vote {
                self.start_election(Cause::MajorityWould, cx);
            } else {
                self.become_leader(Cause::MajorityGranted, cx);
            }
        } else if is_over {
            match cx.settings.refused {
                WhenRefused::StepsDown => {
                    applied!(rulebook::CONCEDE);
                    self.become_follower(self.current_term, None, Cause::MajorityRefused, cx);
                }
                WhenRefused::Waits => cx.note(Note::Lost { term: self.current_term }),
            }
        }
    }
}
