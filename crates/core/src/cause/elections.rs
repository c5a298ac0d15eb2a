//! Answers "Why is this node the leader?". It reconstructs an [`Election`] from the run's [journal](super::journal),
//! and adds the campaign, the votes and the win to a [chain of causes](super::Chain).
//!
//! Each event is added with a `weight`, which decides whether it stays when a long chain is shortened.

use super::builder::{Builder, DETAIL, ESSENTIAL};
use super::chain::{Effect, EntryId, Event, Hop, Link, Response};
use super::journal::{ANY_STEP, Change, Fact, Trigger};
use crate::outcome::lost_campaigns::{VacantTerms, vacant_terms};
use crate::raft::{ReplicaId, ReplicaSet};

/// How many votes a chain about a leader shows.
const VOTES_SHOWN: usize = 2;

/// A vote that a candidate counted.
#[derive(Clone, Copy)]
pub(super) struct Vote<'a> {
    /// The event in which the voter granted it.
    pub grant: &'a Fact,
    /// The message that carried it to the candidate.
    pub response: Hop,
}

/// An election that a candidate won.
pub(super) struct Election<'a> {
    pub win: &'a Fact,
    pub term: u32,
    /// The winner's start as a candidate. `None` if the journal has none, as when the user set the role.
    pub campaign: Option<&'a Fact>,
    pub votes: Vec<Vote<'a>>,
    /// The nodes that voted for the winner. This includes the winner, if its own vote counts.
    pub voters: ReplicaSet,
}

impl<'a> Election<'a> {
    pub fn vote_of(&self, voter: ReplicaId) -> Option<Vote<'a>> {
        self.votes.iter().copied().find(|vote| vote.grant.node == voter)
    }
}

impl<'a> Builder<'a> {
    /// The latest event up to `step` in which `node` became a candidate in `term`. `None` matches any node.
    pub fn campaign(&self, node: Option<ReplicaId>, term: u32, step: u64) -> Option<&'a Fact> {
        self.journal.last_fact(step, &|fact| {
            node.is_none_or(|id| id == fact.node)
                && matches!(fact.change, Change::Campaigned { term: fact_term, .. } if fact_term == term)
        })
    }

    /// The latest election up to `step` that `node` won in `term`. `None` matches any node.
    pub fn election(&self, node: Option<ReplicaId>, term: u32, step: u64) -> Option<Election<'a>> {
        let journal = self.journal;
        let win = journal.last_fact(step, &|fact| {
            node.is_none_or(|id| id == fact.node)
                && matches!(fact.change, Change::Elected { term: fact_term } if fact_term == term)
        })?;
        let campaign = self.campaign(Some(win.node), term, win.step);
        // Without a campaign, this range is empty, and no votes are found.
        let campaign_steps = campaign.map_or(u64::MAX, |fact| fact.step)..=win.step;
        let members = self.sim_after_fact(win).votes(win.node).map(|votes| votes.voters.all());
        let mut voters = campaign.map(|_| ReplicaSet::only(win.node)).unwrap_or_default();
        let mut votes = Vec::new();
        for fact in journal.facts.iter().filter(|fact| fact.node == win.node && campaign_steps.contains(&fact.step)) {
            let Change::Counted { voter } = fact.change else { continue };
            let is_vote = |earlier_fact: &Fact| {
                earlier_fact.node == voter
                    && matches!(earlier_fact.change, Change::Voted { candidate, .. } if candidate == win.node)
            };
            // Only a voter's first response counts. It leads back to the event that granted the vote.
            let response = fact.message.filter(|_| !voters.contains(voter));
            votes.extend(
                response.and_then(|response| {
                    Some(Vote { grant: journal.last_fact(response.sent_step, &is_vote)?, response })
                }),
            );
            voters.insert(voter);
        }
        Some(Election {
            win,
            term,
            campaign,
            votes,
            voters: members.map_or(voters, |members| voters.intersection(members)),
        })
    }

    /// The position after a node's last restart up to a step, or else 0.
    pub fn last_restart_step(&self, node: ReplicaId, step: u64) -> u64 {
        self.journal
            .last_fact(step, &|fact| fact.node == node && matches!(fact.change, Change::Started))
            .map_or(0, |fact| fact.step)
    }

    /// Adds the event in which a node began to seek votes or pre-votes.
    pub fn add_campaign(&mut self, fact: &Fact, weight: u8) {
        let (Change::Campaigned { trigger, .. } | Change::RequestedPreVotes { trigger }) = fact.change else { return };
        // A KRaft node that stopped as a candidate restarts as one, without a timeout.
        if self.last_restart_step(fact.node, fact.step) == fact.step
            && self.sim_after(fact.step).status(fact.node).is_some_and(|status| status.leader != Some(fact.node))
        {
            self.add_link(fact.step, Some(fact.node), Event::Other, weight);
            return;
        }
        let Trigger { contact, is_forced, handover_request: request, .. } = trigger;
        let (leader, handover_sender) = (contact.map(|last_contact| last_contact.leader), request.map(|hop| hop.from));
        let silent_us = contact.map_or(0, |last_contact| fact.at_us - last_contact.at_us);
        let event = match fact.change {
            Change::Campaigned { term, .. } => {
                Event::StartedElection { term, leader, silent_us, is_forced, told_by: handover_sender }
            }
            _ => Event::RequestedPreVotes { is_forced, told_by: handover_sender },
        };
        self.add_fact_with_hops(fact, event, weight, request);
    }

    /// Adds a granted vote, with the ends of the two logs that the voter compared.
    pub fn add_vote(&mut self, fact: &Fact, weight: u8) {
        let Change::Voted { candidate, term, log: voter_log_end } = fact.change else { return };
        let Some(Fact { change: Change::Campaigned { log: candidate_log_end, .. }, .. }) =
            self.campaign(Some(candidate), term, fact.step)
        else {
            // The candidate's log is unknown, so the vote is added as a plain event.
            return self.add_with_origins(fact.step, weight, 0);
        };
        // A node that campaigns votes for itself.
        let is_other_vote = |earlier_fact: &Fact| match earlier_fact.change {
            Change::Voted { candidate: other_candidate, term: other_term, .. } => {
                earlier_fact.node == fact.node && other_term == term && other_candidate != candidate
            }
            Change::Campaigned { term: other_term, .. } => earlier_fact.node == fact.node && other_term == term,
            _ => false,
        };
        let is_second_vote = self.journal.last_fact(fact.step, &is_other_vote).is_some();

        self.add_fact(
            fact,
            Event::Voted { candidate, term, own: voter_log_end, theirs: *candidate_log_end, is_second: is_second_vote },
            weight,
        );
    }

    /// Adds the win, with the responses of the voters in `shown_voters`, or else with the deciding one. `missing_entry`
    /// is an entry that the winner lacks, if the chain should say so.
    pub fn add_win(
        &mut self,
        election: &Election<'_>,
        missing_entry: Option<EntryId>,
        shown_voters: ReplicaSet,
        weight: u8,
    ) {
        let mut responses: Vec<Hop> = election.votes.iter().map(|vote| vote.response).collect();
        if responses.iter().any(|hop| shown_voters.contains(hop.from)) {
            responses.retain(|hop| shown_voters.contains(hop.from));
        } else {
            responses.drain(..responses.len().saturating_sub(1));
        }
        // Only a changed rule lets a candidate count a vote from an earlier term.
        let stale_response =
            election.votes.iter().map(|vote| vote.response).find(|hop| hop.summary.epoch < election.term);
        let stale_vote = stale_response.map(|hop| Response { from: hop.from, term: hop.summary.epoch });
        let event = Event::Elected { term: election.term, voters: election.voters, lacks: missing_entry, stale_vote };
        self.add_fact_with_hops(election.win, event, weight, responses);
    }

    /// The terms between the previous leader's and one that was won at `win_step`. Those from before the journal are left
    /// out.
    fn terms_before(&self, term: u32, win_step: u64) -> Vec<VacantTerms> {
        // An earlier term may be won only after this one.
        let previous_leadership = self.latest_leadership(term.saturating_sub(1), ANY_STEP);
        let previous_term = previous_leadership.map_or(0, |leadership| leadership.term);
        if previous_term + 1 >= term {
            return Vec::new();
        }
        let initial_sim = self.sim_after(self.journal.start);
        let initial_terms = initial_sim.ids().filter_map(|id| initial_sim.status(id)).map(|status| status.epoch);
        vacant_terms(self.session, initial_terms.fold(previous_term, u32::max) + 1..=term - 1, win_step)
    }

    /// Builds the chain for the win in `fact`. If the winner replaced a leader, it returns that change of leader, so
    /// that the caller can test what caused it.
    pub fn explain_leader(&mut self, fact: &Fact) -> Option<Effect> {
        let Change::Elected { term } = fact.change else { return None };
        let election = self.election(Some(fact.node), term, fact.step)?;
        let previous_leadership =
            election.campaign.and_then(|campaign| self.latest_leadership(term.checked_sub(1)?, campaign.step));
        if let Some(campaign) = election.campaign {
            previous_leadership.into_iter().for_each(|leadership| self.add_election_reason(campaign, leadership));
            self.add_campaign(campaign, ESSENTIAL);
            let vacant_terms = self.terms_before(term, fact.step);
            let is_start =
                |link: &&mut Link| link.step == campaign.step && matches!(link.event, Event::StartedElection { .. });
            if let Some(link) = self.links.iter_mut().find(is_start) {
                link.vacant_terms = vacant_terms;
            }
            let vacancy_step = previous_leadership.map_or(0, |leadership| {
                self.leadership_end(leadership).map_or(campaign.step, |end| end.step).min(self.onset)
            });
            self.add_needed_repairs(fact, vacancy_step);
        }
        let shown_votes = &election.votes[election.votes.len().saturating_sub(VOTES_SHOWN)..];
        shown_votes.iter().for_each(|vote| self.add_vote(vote.grant, DETAIL));
        self.add_win(&election, None, shown_votes.iter().map(|vote| vote.grant.node).collect(), ESSENTIAL);
        previous_leadership.map(|leadership| Effect::Election { node: leadership.node, term: leadership.term })
    }
}
