//! Answers "Why did this node lose its election?", for elections and pre-votes alike. The
//! [chain of causes](super::Chain) says what became of the missing votes: a voter rejected the request, had voted for a
//! rival, or never answered.

use super::builder::{Builder, CONTEXT, DETAIL, ESSENTIAL};
use super::chain::{Event, Hop};
use super::deviation::LeaderProtection;
use super::factor::{Clue, FactorKind};
use super::journal::{ANY_STEP, Change, Fact, Journal, is_rejection};
use super::obstacles::AwaitedMessage;
use super::succession::starts_campaign;
use super::waiting::SLOWING_FAULTS;
use crate::explain::{Campaign, is_split_vote, seeks_votes};
use crate::outcome::candidate_status::{CandidateStatus, candidate_status};
use crate::raft::{AnyNote, Ballot, Family, Log, ReplicaId, ReplicaSet};
use crate::session::Session;
use crate::sim::Sim;
use std::mem::discriminant;

/// An election or a pre-vote that a node has lost.
#[derive(Clone, Debug)]
pub(super) struct LostElection {
    pub campaign: Fact,
    /// The event in which the node gave up. `None` if it is still waiting for its timeout.
    pub concession: Option<Fact>,
}

fn is_in_split_vote(sim: &Sim, id: ReplicaId) -> bool {
    Campaign::of(sim, id).is_some_and(|campaign| !campaign.is_pre_vote && is_split_vote(sim, campaign.term))
}

impl LostElection {
    /// The latest campaign that cannot succeed, or that its node gave up within the last timeout. That of
    /// `named_node` is preferred.
    pub fn latest(session: &Session, journal: &Journal, named_node: Option<ReplicaId>) -> Option<Self> {
        let sim = session.sim();
        let timeout_us = u64::from(session.base().protocol.timing().shortest_timeout_ms) * 1_000;
        let of_node = |id| {
            let campaign = journal.last_fact(ANY_STEP, &|fact| fact.node == id && starts_campaign(fact))?.clone();
            if seeks_votes(sim, id) {
                let has_lost = is_in_split_vote(sim, id)
                    || !matches!(candidate_status(session, id), CandidateStatus::CanWin | CandidateStatus::Unknown);
                return has_lost.then_some(Self { campaign, concession: None });
            }
            let is_concession = |fact: &Fact| matches!(fact.change, Change::Conceded { .. });
            let concession = journal
                .last_fact(ANY_STEP, &|fact| fact.node == id && (is_concession(fact) || starts_campaign(fact)))
                .filter(|fact| is_concession(fact) && sim.now_us() < fact.at_us + timeout_us)?;
            Some(Self { campaign, concession: Some(concession.clone()) })
        };
        sim.ids().filter_map(of_node).max_by_key(|lost| {
            let concession_step = lost.concession.as_ref().map(|fact| fact.step);
            (
                Some(lost.campaign.node) == named_node,
                concession_step == Some(session.position()),
                concession_step.is_none(),
                lost.step(),
            )
        })
    }

    /// The step of the concession, or else of the campaign.
    pub fn step(&self) -> u64 {
        self.concession.as_ref().unwrap_or(&self.campaign).step
    }
}

impl<'a> Builder<'a> {
    /// Finds out why a Raft node believes that a leader is active; `None` if it has heard from that leader. If the
    /// reason is a restart, adds that restart. `sim` is the cluster just before the note.
    pub fn add_protection(&mut self, node: ReplicaId, note: AnyNote, step: u64, sim: &Sim) -> Option<LeaderProtection> {
        let protocol = &self.session.base().protocol;
        if note.ballot() != Some(Ballot::HasLeader) || protocol.family() != Family::Classic {
            return None;
        }
        let known_leader = |sim: &Sim| sim.status(node).and_then(|status| status.leader);
        if let Some(leader) = known_leader(sim) {
            return (leader == node).then_some(LeaderProtection::IsLeader);
        }
        let restart_step =
            Some(self.last_restart_step(node, step)).filter(|&step| step > 0 && protocol.has_leases())?;
        // A node forgets its leader in a new term, but remembers when it last heard from it.
        let mut has_had_leader = false;
        self.session.visit_states(restart_step, step - 1, &mut |sim| has_had_leader |= known_leader(sim).is_some());
        (!has_had_leader).then(|| {
            self.add_link(restart_step, Some(node), Event::Other, ESSENTIAL);
            LeaderProtection::HasRestarted
        })
    }

    pub fn add_rejection(&mut self, fact: &Fact, weight: u8) {
        let Change::Rejected { request, note } = fact.change else { return };
        let protection = self.add_protection(fact.node, note, fact.step, &self.sim_before_fact(fact));
        self.add_fact(fact, Event::Rejected { candidate: request.from, note, protection }, weight);
    }

    /// The event up to `end_step` that cost a campaign a vote: the voter chose a rival, or else rejected the request.
    pub fn refusal(&self, campaign: &Fact, voter: ReplicaId, end_step: u64) -> Option<&'a Fact> {
        let own_term = if let Change::Campaigned { term, .. } = campaign.change { Some(term) } else { None };
        // Pre-votes do not advance the term, so a late rejection of an earlier round counts too.
        let rejecting_voters = self.journal.senders(campaign.node, &(campaign.step..end_step), &is_rejection);
        let is_current = |request: Hop| {
            request.sent_step >= campaign.step
                || rejecting_voters.contains(voter) && Some(request.summary.epoch) >= own_term
        };
        let rejection = self.journal.last_fact(end_step, &|fact| {
            matches!(fact.change, Change::Rejected { request, .. }
                if (request.from, request.to) == (campaign.node, voter) && is_current(request))
        });
        let vote = self.journal.last_fact(rejection.map_or(end_step, |fact| fact.step), &|fact| {
            matches!(fact.change, Change::Voted { term, .. } | Change::Campaigned { term, .. }
                if fact.node == voter && own_term == Some(term))
        });
        vote.filter(|fact| !matches!(fact.change, Change::Voted { candidate, .. } if candidate == campaign.node))
            .or(rejection)
    }

    /// Adds the refusals that a campaign met up to `end_step`, and returns their voters. A long chain keeps only
    /// the first of each kind.
    pub fn add_refusals(&mut self, campaign: &Fact, voters: ReplicaSet, end_step: u64) -> ReplicaSet {
        let refusals: Vec<&Fact> = voters.iter().filter_map(|id| self.refusal(campaign, id, end_step)).collect();
        let kind = |fact: &Fact| {
            (
                discriminant(&fact.change),
                if let Change::Rejected { note, .. } = fact.change { note.ballot() } else { None },
            )
        };
        for (index, fact) in refusals.iter().enumerate() {
            let is_repetition = refusals[..index].iter().any(|earlier_fact| kind(earlier_fact) == kind(fact));
            let weight = if is_repetition { DETAIL } else { ESSENTIAL };
            match fact.change {
                Change::Voted { .. } => self.add_vote(fact, weight),
                Change::Campaigned { .. } => self.add_campaign(fact, weight),
                _ => self.add_rejection(fact, weight),
            }
        }
        refusals.iter().map(|fact| fact.node).collect()
    }

    /// Adds why a candidate lacks the last entry of a voter's log: it lost the entry, or never received it.
    fn add_missing_entry(&mut self, campaign: &Fact, voter: ReplicaId) -> Option<()> {
        let offset = self.sim_after(campaign.step).log(voter)?.end_offset().checked_sub(1)?;
        let entry = self.entry_of(voter, offset, campaign.step)?;
        if let Some(loss) = self.last_loss(campaign.node, entry, campaign.step) {
            self.add_loss(loss, entry, ESSENTIAL);
        } else {
            let append = self.add_append(entry, ESSENTIAL)?;
            self.add_failed_replication(entry, append, campaign);
        }
        Some(())
    }

    pub fn explain_defeat(&mut self, LostElection { campaign, concession }: &LostElection) -> Option<()> {
        let (node, end_step) = (campaign.node, concession.as_ref().map_or(self.session.position(), |fact| fact.step));

        let last_open_step = (end_step - u64::from(concession.is_some())).max(campaign.step);
        let sim_at_start = self.sim_after_fact(campaign);
        // A node discards its tally when it concedes.
        let sim = concession.as_ref().map_or_else(|| self.sim_after(end_step), |fact| self.sim_before_fact(fact));
        let (tally, status) = (sim.votes(node)?, sim.status(node)?);
        let is_pre_vote = matches!(campaign.change, Change::RequestedPreVotes { .. });
        let can_win_without = |lost_votes| tally.voters.is_majority(tally.voters.all().without(lost_votes));
        let missing_votes = tally.voters.all().without(tally.granted).without(ReplicaSet::only(node));

        self.add_campaign(campaign, ESSENTIAL);
        let refusing_voters = self.add_refusals(campaign, missing_votes, end_step);
        // These voters refuse because of the log, or will once the request arrives. In a pre-vote, that outlasts any
        // other reason that they give.
        let is_ahead = |&id: &ReplicaId| {
            sim_at_start.log(id).map(Log::last) > sim_at_start.log(node).map(Log::last)
                && self.refusal(campaign, id, end_step).map_or(concession.is_none(), |fact| {
                    matches!(fact.change, Change::Rejected { note, .. }
                        if is_pre_vote || note.ballot() == Some(Ballot::LogBehind))
                })
        };
        let voters_ahead: ReplicaSet = missing_votes.iter().filter(is_ahead).collect();
        let lost_votes = refusing_voters.union(voters_ahead);
        if let Some(voter) = voters_ahead.iter().next().filter(|_| can_win_without(lost_votes.without(voters_ahead))) {
            self.add_missing_entry(campaign, voter);
        }
        if can_win_without(lost_votes) {
            let period = self.period(node, campaign.step..last_open_step).only_votes();
            // A message in flight matters only if the node has stopped waiting for it.
            let has_timed_out = concession.as_ref().is_some_and(|fact| fact.message.is_none());
            let findings =
                missing_votes.without(lost_votes).iter().filter(|id| id.0 < sim.replicas()).filter_map(|id| {
                    period.final_stop(id).or_else(|| period.main_obstacle(id, AwaitedMessage::Exchange))
                });
            self.add_obstacles(
                &period,
                findings.filter(|finding| has_timed_out || !finding.obstacle.is_delay()).collect(),
            );
        }
        // Whatever delays the requests gives a rival time to take the votes.
        let is_for_rival = |fact: &Fact| !matches!(fact.change, Change::Rejected { .. });
        if refusing_voters.iter().any(|id| self.refusal(campaign, id, end_step).is_some_and(is_for_rival)) {
            self.add_circumstance(SLOWING_FAULTS, campaign.step);
            let kinds = &[FactorKind::DiskStall, FactorKind::Pause];
            self.circumstances.push(Clue { kinds, nodes: Some([node; 2]), steps: campaign.step..end_step });
        }
        if let Some(rival_election) = self.election(None, status.epoch, end_step).filter(|_| !is_pre_vote) {
            self.add_win(&rival_election, None, ReplicaSet::default(), CONTEXT);
        }
        if let Some(fact @ Fact { change: Change::Conceded { note }, .. }) = concession {
            self.add_fact(fact, Event::Conceded { note: *note }, ESSENTIAL);
        } else {
            let event = Event::Defeated { term: status.epoch, is_pre_vote, is_split: is_in_split_vote(&sim, node) };
            self.add_link(end_step, Some(node), event, ESSENTIAL);
        }
        Some(())
    }
}
