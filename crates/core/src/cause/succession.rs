//! Explains why a leader lost its role: why a follower timed out and started an election, or why the leader stepped
//! down.
//!
//! The methods look up the events in the run's [journal](super::journal), and add them to a [chain of
//! causes](super::Chain). They also record [clues](super::factor::Clue), which point to the faults that may be behind
//! those events. A clue names two nodes; `[node; 2]` stands for a fault of one node. Each event has a *weight*, such as
//! `ESSENTIAL` or `CONTEXT`, which says how important it is to the explanation.

use super::builder::{Builder, CONTEXT, ESSENTIAL};
use super::chain::{Event, Obstacle, Premise};
use super::factor::{FactorKind, factor_kinds};
use super::journal::{Change, Fact, is_replication, reason_code};
use super::obstacles::Awaited;
use crate::raft::{Family, ReplicaId, ReplicaSet};

/// An upper bound on the term that lets a search include every term.
pub(super) const ANY_TERM: u32 = u32::MAX;

/// A node's time as the leader.
#[derive(Clone, Copy)]
pub(super) struct Leadership {
    pub node: ReplicaId,
    pub term: u32,
    /// The position after its election, or else the start of the journal.
    pub since: u64,
}

/// Whether a node began to seek votes or pre-votes.
pub(super) const fn starts_campaign(fact: &Fact) -> bool {
    matches!(fact.change, Change::Campaigned { .. } | Change::RequestedPreVotes { .. })
}

impl<'a> Builder<'a> {
    /// The leadership with the highest term up to `term` that began before a step.
    pub fn latest_leadership(&self, term: u32, step: u64) -> Option<Leadership> {
        let elected =
            self.journal.facts.iter().take_while(|fact| fact.step < step).filter_map(|fact| match fact.change {
                Change::Elected { term } => Some(Leadership { node: fact.node, term, since: fact.step }),
                _ => None,
            });
        let first = self.journal.first_leader.map(|(node, term)| Leadership { node, term, since: self.journal.start });
        first
            .into_iter()
            .chain(elected)
            .filter(|leadership| leadership.term <= term)
            .max_by_key(|leadership| leadership.term)
    }

    /// The step-down or the stop that ended a leadership.
    pub fn end_of(&self, leader: Leadership) -> Option<&'a Fact> {
        self.journal.first(&|fact| {
            fact.node == leader.node
                && fact.step > leader.since
                && matches!(fact.change, Change::SteppedDown { .. } | Change::Stopped)
        })
    }

    /// Records a clue that points to the last accepted action of one of these kinds, up to `step`. With a `node`, only
    /// actions on that node count.
    pub fn suspect_last_action(&mut self, wanted: &'static [FactorKind], node: Option<ReplicaId>, step: u64) {
        let found = self.session.actions().iter().rfind(|placed| {
            placed.step < step
                && node.is_none_or(|id| id == placed.command.place())
                && !self.journal.refused_steps.contains(&(placed.step + 1))
                && factor_kinds(self.session.base(), placed.command).iter().any(|kind| wanted.contains(kind))
        });
        if let Some(placed) = found {
            self.add_clue(wanted, [placed.command.place(); 2], placed.step..placed.step + 1);
        }
    }

    pub fn add_election_of(&mut self, leader: Leadership, weight: u8) {
        if let Some(election) = self.election(Some(leader.node), leader.term, leader.since) {
            self.add_win(&election, None, ReplicaSet::default(), weight);
        }
    }

    /// If a node is down at a step because of a fatal error, adds that error and the loss of data that preceded it.
    pub fn add_fatal_error(&mut self, node: ReplicaId, step: u64) {
        let stop = self.journal.last(step, &|fact| fact.node == node && matches!(fact.change, Change::Stopped));
        if let Some((stop, failure)) = stop.zip(self.sim_after(step).fault(node)) {
            self.add_with_origins(stop.step, ESSENTIAL, 0);
            // A full executor has nothing to do with the node's data.
            if failure.fault != crate::raft::Fault::ExecutorFull {
                self.suspect_last_action(&[FactorKind::DataLoss], Some(node), stop.step);
            }
        }
    }

    /// Adds the event that ended a leadership, and what led to it.
    pub fn add_leadership_end(&mut self, fact: &Fact) {
        if matches!(fact.change, Change::Stopped) {
            self.add_with_origins(fact.step, ESSENTIAL, 0);
            self.add_clue(&[FactorKind::Crash, FactorKind::Shutdown], [fact.node; 2], fact.step - 1..fact.step);
        } else {
            self.add_step_down(fact);
        }
    }

    /// Adds what kept the leader's messages from a follower until its timer expired.
    fn add_silence(&mut self, leader: Leadership, timeout: &Fact, since: u64) {
        let protocol = &self.session.base().protocol;
        let (timing, node) = (protocol.timing(), timeout.node);
        let (period, steps) = (self.period(leader.node, since..timeout.step - 1), since..timeout.step);
        let silent_ms = (timeout.at_us - self.journal.time_us(since)) / 1_000;
        // The follower timed out sooner than its settings allow. Then a message in flight is not to blame, and without
        // another obstacle, the follower's own clock or timer is.
        let is_early = since > leader.since && silent_ms < timing.idle_timeout_ms.into();
        let finding = period
            .main_obstacle(node, self.awaited_replication())
            .filter(|finding| !is_early || finding.obstacle != Obstacle::InFlight);
        if is_early && finding.is_none() {
            self.add_clue(&[FactorKind::Clock, FactorKind::ChangedTimer], [node; 2], steps);
        } else if !is_early && finding.is_none_or(|found| found.obstacle == Obstacle::InFlight) {
            // The timeout was regular, and nothing stopped the messages. Either the heartbeat interval is too long, or
            // the leader's clock or timer kept it from sending.
            if timing.idle_interval_ms >= timing.idle_timeout_ms {
                return self.add_premise(Premise::IdleInterval, true);
            }
            if finding.is_none() {
                self.add_clue(
                    &[FactorKind::Clock, FactorKind::ChangedTimer, FactorKind::CancelledTask],
                    [leader.node; 2],
                    steps,
                );
            }
        }
        let finding = finding.or_else(|| period.silence(node).filter(|_| !is_early));
        self.add_obstacles(&period, finding.into_iter().collect());
    }

    /// Whether a TimeoutNow request started a campaign.
    pub(super) fn is_transfer(&self, fact: &Fact) -> bool {
        matches!(fact.change, Change::Campaigned { trigger, .. } if trigger.handover_request.is_some())
            && self.session.base().protocol.family() == Family::PAPER
    }

    /// Adds why a node sought votes although a leader had been elected.
    pub fn add_election_reason(&mut self, campaign: &Fact, leader: Leadership) {
        let (Change::Campaigned { trigger, .. } | Change::RequestedPreVotes { trigger, .. }) = campaign.change else {
            return;
        };
        let node = campaign.node;
        self.leader_since.get_or_insert(leader.since);
        let end = self.end_of(leader).filter(|fact| fact.step <= campaign.step);
        if self.is_transfer(campaign) {
            return self.suspect_last_action(&[FactorKind::Transfer], None, campaign.step);
        }
        let contact =
            trigger.replication.filter(|contact| contact.leader == leader.node && contact.step > leader.since);
        let last_heard_step = contact
            .map_or_else(|| self.last_start(node, campaign.step).max(leader.since), |last_contact| last_contact.step);
        // The node may have campaigned several times since it heard from the leader. The first time needs explaining.
        let timeout = self
            .journal
            .first(&|fact| fact.node == node && fact.step > last_heard_step && starts_campaign(fact))
            .unwrap_or(campaign);
        if timeout.step < campaign.step && self.is_transfer(timeout) {
            self.add_campaign(timeout, ESSENTIAL);
            return self.suspect_last_action(&[FactorKind::Transfer], None, timeout.step);
        }
        let since = contact.map_or(last_heard_step, |last_contact| last_contact.sent);
        let is_forced = matches!(timeout.change,
            Change::Campaigned { trigger, .. } | Change::RequestedPreVotes { trigger } if trigger.is_forced);
        // The trouble began when the leader sent the last message that got through.
        if node != leader.node {
            self.onset = self.onset.min(since);
        }
        if is_forced {
            self.suspect_last_action(&[FactorKind::ForcedTimeout], Some(node), timeout.step);
        }
        let has_ended = end.is_some_and(|fact| fact.step <= timeout.step);
        // A crash in the second half of the wait does not explain the silence that preceded it.
        let is_late_stop = |fact: &Fact| {
            matches!(fact.change, Change::Stopped) && fact.at_us > self.journal.time_us(since).midpoint(timeout.at_us)
        };
        if (!has_ended || end.is_some_and(is_late_stop)) && !is_forced && node != leader.node && since < timeout.step {
            self.add_silence(leader, timeout, since);
        }
        // The end of the leadership matters if it preceded the timeout, was a handover, or took the leader down.
        if let Some(end) =
            end.filter(|fact| has_ended || trigger.handover_request.is_some() || matches!(fact.change, Change::Stopped))
        {
            self.add_leadership_end(end);
        }
    }

    /// Adds what kept the voters' messages from a leader that then gave up.
    fn add_lost_quorum(&mut self, leader: Leadership, fact: &Fact) {
        let (journal, protocol) = (self.journal, &self.session.base().protocol);
        let position_before =
            |us: u64| journal.position_at(fact.at_us.saturating_sub(us)).clamp(leader.since, fact.step - 1);
        let recent_steps = position_before(u64::from(protocol.timing().idle_timeout_ms) * 1_000)..fact.step - 1;
        let voters = self.sim_after(fact.step - 1).votes(fact.node).map(|votes| votes.voters.all()).unwrap_or_default();
        let silent_voters = voters
            .without(journal.senders(fact.node, &recent_steps, &is_replication))
            .without(ReplicaSet::only(fact.node));
        let period =
            self.period(fact.node, position_before(protocol.longest_timeout_us())..recent_steps.end).without_votes();
        let findings: Vec<_> =
            silent_voters.iter().filter_map(|peer| period.main_obstacle(peer, Awaited::Exchange)).collect();
        if findings.is_empty() {
            self.add_clue(
                &[FactorKind::Clock, FactorKind::ChangedTimer],
                [fact.node; 2],
                recent_steps.start..fact.step,
            );
        }
        let timing = protocol.timing();
        if timing.idle_interval_ms >= timing.idle_timeout_ms {
            self.add_premise(Premise::IdleInterval, false);
        }
        self.add_obstacles(&period, findings);
        // A leader that is paused or busy notices the silence only afterwards, however long ago it began.
        let last_contact = journal.last_contact(fact.node, recent_steps.start).unwrap_or(leader.since);
        self.onset = self.onset.min(position_before(2 * protocol.longest_timeout_us())).min(last_contact);
    }

    /// Adds a step-down and what led to it, and returns the leadership that it ends.
    pub fn add_step_down(&mut self, fact: &Fact) -> Option<Leadership> {
        let Change::SteppedDown { term, later_term, note } = fact.change else { return None };
        let since =
            self.election(Some(fact.node), term, fact.step).map_or(self.journal.start, |election| election.win.step);
        let leader = Leadership { node: fact.node, term, since: since.min(fact.step - 1) };
        self.leader_since.get_or_insert(since);
        let Some(hop) = self.journal.handled_message(fact.step, None).filter(|_| later_term > term) else {
            // No message brought a later term, so the leader gave up by itself.
            match reason_code(note).as_str() {
                "quorum_lost" => self.add_lost_quorum(leader, fact),
                "removed" => self.suspect_last_action(&[FactorKind::MembershipChange], Some(fact.node), fact.step),
                "shutting_down" => self.suspect_last_action(&[FactorKind::Shutdown], Some(fact.node), fact.step),
                "resign_asked" => self.suspect_last_action(
                    &[FactorKind::Resignation, FactorKind::Transfer],
                    Some(fact.node),
                    fact.step,
                ),
                _ => {}
            }
            self.add_fact_with_hops(fact, Event::Resigned { term, note }, ESSENTIAL, None);
            return Some(leader);
        };
        // A message with a later term deposed it. The campaign behind that term is the one of the next leader, or else
        // of the sender, or else the first in that term.
        let successor =
            self.journal.facts.iter().take_while(|other| other.step <= hop.sent).find_map(|other| match other.change {
                Change::Elected { term: next } if next > term => self.election(Some(other.node), next, other.step),
                _ => None,
            });
        let campaigns_in_later_term = |other: &Fact| {
            other.step < fact.step && matches!(other.change, Change::Campaigned { term, .. } if term == later_term)
        };
        let campaign = successor.as_ref().and_then(|election| election.campaign);
        let campaign = campaign
            .or_else(|| self.campaign(Some(hop.from), later_term, hop.sent))
            .or_else(|| self.journal.first(&campaigns_in_later_term));
        if let Some(campaign) = campaign {
            if campaign.step > since && self.end_of(leader).is_none_or(|end| end.step > campaign.step) {
                self.add_election_reason(campaign, leader);
            }
            self.add_campaign(campaign, ESSENTIAL);
        }
        successor.iter().for_each(|successor| self.add_win(successor, None, ReplicaSet::default(), CONTEXT));
        self.add_fact(fact, Event::SteppedDown { term, later_term, from: hop.from }, ESSENTIAL);
        Some(leader)
    }
}
