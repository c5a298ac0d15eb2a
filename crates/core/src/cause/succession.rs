//! Explains why a leader lost its role: why a follower timed out and started an election, or why the leader stepped
//! down.
//!
//! The methods look up the events in the run's [journal](super::journal), and add them to a [chain of
//! causes](super::Chain). They also record [clues](super::factor::Clue), which point to the faults that may be behind
//! those events. A clue names two nodes; `[node; 2]` stands for a fault of one node. Each event has a *weight*, such as
//! `ESSENTIAL` or `CONTEXT`, which says how important it is to the explanation.

use super::builder::{Builder, CONTEXT, ESSENTIAL};
use super::chain::{Event, Premise};
use super::factor::{FactorKind, factor_kinds};
use super::journal::{Change, Fact, is_replication, reason_code};
use super::obstacles::AwaitedMessage;
use crate::raft::{Family, ReplicaId, ReplicaSet};

/// An upper bound on the term that lets a search include every term.
pub(super) const ANY_TERM: u32 = u32::MAX;

/// A node's time as the leader.
#[derive(Clone, Copy)]
pub(super) struct Leadership {
    pub node: ReplicaId,
    pub term: u32,
    /// The position after its election, or else the start of the journal.
    pub start_step: u64,
}

/// Whether a node began to seek votes or pre-votes.
pub(super) const fn starts_campaign(fact: &Fact) -> bool {
    matches!(fact.change, Change::Campaigned { .. } | Change::RequestedPreVotes { .. })
}

impl<'a> Builder<'a> {
    /// The leadership with the highest term up to `term` that began before a step.
    pub fn latest_leadership(&self, term: u32, step: u64) -> Option<Leadership> {
        let elected_leaderships =
            self.journal.facts.iter().take_while(|fact| fact.step < step).filter_map(|fact| match fact.change {
                Change::Elected { term } => Some(Leadership { node: fact.node, term, start_step: fact.step }),
                _ => None,
            });
        let initial_leadership =
            self.journal.first_leader.map(|(node, term)| Leadership { node, term, start_step: self.journal.start });
        initial_leadership
            .into_iter()
            .chain(elected_leaderships)
            .filter(|leadership| leadership.term <= term)
            .max_by_key(|leadership| leadership.term)
    }

    /// The step-down or the stop that ended a leadership.
    pub fn leadership_end(&self, leadership: Leadership) -> Option<&'a Fact> {
        self.journal.first_fact(&|fact| {
            fact.node == leadership.node
                && fact.step > leadership.start_step
                && matches!(fact.change, Change::SteppedDown { .. } | Change::Stopped)
        })
    }

    /// Records a clue that points to the last accepted command of one of these kinds, up to `step`. With a `node`, only
    /// commands on that node count.
    pub fn suspect_last_command(&mut self, suspect_kinds: &'static [FactorKind], node: Option<ReplicaId>, step: u64) {
        let last_command = self.session.commands().iter().rfind(|placed| {
            placed.step < step
                && node.is_none_or(|id| id == placed.command.place())
                && !self.journal.refused_steps.contains(&(placed.step + 1))
                && factor_kinds(self.session.base(), placed.command).iter().any(|kind| suspect_kinds.contains(kind))
        });
        if let Some(placed) = last_command {
            self.add_clue(suspect_kinds, [placed.command.place(); 2], placed.step..placed.step + 1);
        }
    }

    pub fn add_election_of(&mut self, leadership: Leadership, weight: u8) {
        if let Some(election) = self.election(Some(leadership.node), leadership.term, leadership.start_step) {
            self.add_win(&election, None, ReplicaSet::default(), weight);
        }
    }

    /// If a node is down at a step because of a fatal error, adds that error and the loss of data that preceded it.
    pub fn add_fatal_error(&mut self, node: ReplicaId, step: u64) {
        let stop_fact =
            self.journal.last_fact(step, &|fact| fact.node == node && matches!(fact.change, Change::Stopped));
        if let Some((stop_fact, failure)) = stop_fact.zip(self.sim_after(step).fault(node)) {
            self.add_with_origins(stop_fact.step, ESSENTIAL, 0);
            // A task that the user made fail has nothing to do with the node's data.
            if failure.fault != crate::raft::Fault::TaskFailed {
                self.suspect_last_command(&[FactorKind::DataLoss], Some(node), stop_fact.step);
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
    fn add_silence(&mut self, leadership: Leadership, timeout_fact: &Fact, silence_start_step: u64) {
        let protocol = &self.session.base().protocol;
        let (timing, node) = (protocol.timing(), timeout_fact.node);
        let (period, silent_steps) = (
            self.period(leadership.node, silence_start_step..timeout_fact.step - 1),
            silence_start_step..timeout_fact.step,
        );
        let silent_ms = (timeout_fact.at_us - self.journal.time_us(silence_start_step)) / 1_000;
        // The follower timed out sooner than its settings allow. Then a message in flight is not to blame, and without
        // another obstacle, the follower's own clock or timer is.
        let is_early = silence_start_step > leadership.start_step && silent_ms < timing.idle_timeout_ms.into();
        let finding = period
            .main_obstacle(node, self.awaited_replication())
            .filter(|finding| !is_early || !finding.obstacle.is_delay());
        if is_early && finding.is_none() {
            self.add_clue(&[FactorKind::Clock, FactorKind::ChangedTimer], [node; 2], silent_steps);
        } else if !is_early && finding.is_none_or(|finding| finding.obstacle.is_delay()) {
            // The timeout was regular, and nothing stopped the messages. Either the heartbeat interval is too long, or
            // the leader's clock or timer kept it from sending.
            if timing.idle_interval_ms >= timing.idle_timeout_ms {
                return self.add_premise(Premise::IdleInterval, true);
            }
            if finding.is_none() {
                self.add_clue(
                    &[FactorKind::Clock, FactorKind::ChangedTimer, FactorKind::CancelledTask],
                    [leadership.node; 2],
                    silent_steps,
                );
            }
        }
        let finding = finding.or_else(|| period.silence(node).filter(|_| !is_early));
        self.add_obstacles(&period, finding.into_iter().collect());
    }

    /// Whether a TimeoutNow request started a campaign.
    pub(super) fn is_transfer(&self, fact: &Fact) -> bool {
        matches!(fact.change, Change::Campaigned { trigger, .. } if trigger.handover_request.is_some())
            && self.session.base().protocol.family() == Family::Classic
    }

    /// Adds why a node sought votes although a leader had been elected.
    pub fn add_election_reason(&mut self, campaign: &Fact, leadership: Leadership) {
        let (Change::Campaigned { trigger, .. } | Change::RequestedPreVotes { trigger, .. }) = campaign.change else {
            return;
        };
        let node = campaign.node;
        self.leader_since.get_or_insert(leadership.start_step);
        let leadership_end = self.leadership_end(leadership).filter(|fact| fact.step <= campaign.step);
        if self.is_transfer(campaign) {
            return self.suspect_last_command(&[FactorKind::Transfer], None, campaign.step);
        }
        let contact = trigger
            .replication_contact
            .filter(|contact| contact.leader == leadership.node && contact.step > leadership.start_step);
        let last_heard_step = contact.map_or_else(
            || self.last_restart_step(node, campaign.step).max(leadership.start_step),
            |last_contact| last_contact.step,
        );
        // The node may have campaigned several times since it heard from the leader. The first time needs explaining.
        let timeout_fact = self
            .journal
            .first_fact(&|fact| fact.node == node && fact.step > last_heard_step && starts_campaign(fact))
            .unwrap_or(campaign);
        if timeout_fact.step < campaign.step && self.is_transfer(timeout_fact) {
            self.add_campaign(timeout_fact, ESSENTIAL);
            return self.suspect_last_command(&[FactorKind::Transfer], None, timeout_fact.step);
        }
        let silence_start_step = contact.map_or(last_heard_step, |last_contact| last_contact.sent_step);
        let is_forced = matches!(timeout_fact.change,
            Change::Campaigned { trigger, .. } | Change::RequestedPreVotes { trigger } if trigger.is_forced);
        // The trouble began when the leader sent the last message that got through.
        if node != leadership.node {
            self.onset = self.onset.min(silence_start_step);
        }
        if is_forced {
            self.suspect_last_command(&[FactorKind::ForcedTimeout], Some(node), timeout_fact.step);
        }
        let has_ended = leadership_end.is_some_and(|fact| fact.step <= timeout_fact.step);
        // A crash in the second half of the wait does not explain the silence that preceded it.
        let is_late_stop = |fact: &Fact| {
            matches!(fact.change, Change::Stopped)
                && fact.at_us > self.journal.time_us(silence_start_step).midpoint(timeout_fact.at_us)
        };
        if (!has_ended || leadership_end.is_some_and(is_late_stop))
            && !is_forced
            && node != leadership.node
            && silence_start_step < timeout_fact.step
        {
            self.add_silence(leadership, timeout_fact, silence_start_step);
        }
        // The end of the leadership matters if it preceded the timeout, was a handover, or took the leader down.
        if let Some(leadership_end) = leadership_end
            .filter(|fact| has_ended || trigger.handover_request.is_some() || matches!(fact.change, Change::Stopped))
        {
            self.add_leadership_end(leadership_end);
        }
    }

    /// Adds what kept the voters' messages from a leader that then gave up.
    fn add_lost_quorum(&mut self, leadership: Leadership, step_down: &Fact) {
        let (journal, protocol) = (self.journal, &self.session.base().protocol);
        let position_before = |lookback_us: u64| {
            journal
                .position_before_time(step_down.at_us.saturating_sub(lookback_us))
                .clamp(leadership.start_step, step_down.step - 1)
        };
        let recent_steps = position_before(u64::from(protocol.timing().idle_timeout_ms) * 1_000)..step_down.step - 1;
        let voters = self
            .sim_after(step_down.step - 1)
            .votes(step_down.node)
            .map(|votes| votes.voters.all())
            .unwrap_or_default();
        let silent_voters = voters
            .without(journal.senders(step_down.node, &recent_steps, &is_replication))
            .without(ReplicaSet::only(step_down.node));
        let period = self
            .period(step_down.node, position_before(protocol.longest_timeout_us())..recent_steps.end)
            .without_votes();
        let findings: Vec<_> =
            silent_voters.iter().filter_map(|peer| period.main_obstacle(peer, AwaitedMessage::Exchange)).collect();
        if findings.is_empty() {
            self.add_clue(
                &[FactorKind::Clock, FactorKind::ChangedTimer],
                [step_down.node; 2],
                recent_steps.start..step_down.step,
            );
        }
        let timing = protocol.timing();
        if timing.idle_interval_ms >= timing.idle_timeout_ms {
            self.add_premise(Premise::IdleInterval, false);
        }
        self.add_obstacles(&period, findings);
        // A leader that is paused or busy notices the silence only afterwards, however long ago it began.
        let last_sent_step =
            journal.last_message_sent_step(step_down.node, recent_steps.start).unwrap_or(leadership.start_step);
        self.onset = self.onset.min(position_before(2 * protocol.longest_timeout_us())).min(last_sent_step);
    }

    /// Adds a step-down and what led to it, and returns the leadership that it ends.
    pub fn add_step_down(&mut self, step_down: &Fact) -> Option<Leadership> {
        let Change::SteppedDown { term, later_term, note } = step_down.change else { return None };
        let elected_step = self
            .election(Some(step_down.node), term, step_down.step)
            .map_or(self.journal.start, |election| election.win.step);
        let leadership = Leadership { node: step_down.node, term, start_step: elected_step.min(step_down.step - 1) };
        self.leader_since.get_or_insert(elected_step);
        let Some(deposing_message) = step_down.message.filter(|_| later_term > term) else {
            // No message brought a later term, so the leader gave up by itself.
            match reason_code(note).as_str() {
                "quorum_lost" => self.add_lost_quorum(leadership, step_down),
                "removed" => {
                    self.suspect_last_command(&[FactorKind::MembershipChange], Some(step_down.node), step_down.step);
                }
                "shutting_down" => {
                    self.suspect_last_command(&[FactorKind::Shutdown], Some(step_down.node), step_down.step);
                }
                "resign_asked" => self.suspect_last_command(
                    &[FactorKind::Resignation, FactorKind::Transfer],
                    Some(step_down.node),
                    step_down.step,
                ),
                _ => {}
            }
            self.add_fact_with_hops(step_down, Event::Resigned { term, note }, ESSENTIAL, None);
            return Some(leadership);
        };
        // A message with a later term deposed it. The campaign behind that term is the one of the next leader, or else
        // of the sender, or else the first in that term.
        let successor_election =
            self.journal.facts.iter().take_while(|other_fact| other_fact.step <= deposing_message.sent_step).find_map(
                |other_fact| match other_fact.change {
                    Change::Elected { term: next_term } if next_term > term => {
                        self.election(Some(other_fact.node), next_term, other_fact.step)
                    }
                    _ => None,
                },
            );
        let campaigns_in_later_term = |other_fact: &Fact| {
            other_fact.step < step_down.step
                && matches!(other_fact.change, Change::Campaigned { term, .. } if term == later_term)
        };
        let campaign = successor_election.as_ref().and_then(|election| election.campaign);
        let campaign = campaign
            .or_else(|| self.campaign(Some(deposing_message.from), later_term, deposing_message.sent_step))
            .or_else(|| self.journal.first_fact(&campaigns_in_later_term));
        if let Some(campaign) = campaign {
            if campaign.step > elected_step
                && self.leadership_end(leadership).is_none_or(|leadership_end| leadership_end.step > campaign.step)
            {
                self.add_election_reason(campaign, leadership);
            }
            self.add_campaign(campaign, ESSENTIAL);
        }
        successor_election
            .iter()
            .for_each(|successor_election| self.add_win(successor_election, None, ReplicaSet::default(), CONTEXT));
        self.add_fact(step_down, Event::SteppedDown { term, later_term, from: deposing_message.from }, ESSENTIAL);
        Some(leadership)
    }
}
