//! Explains what the cluster is still waiting for. Each `explain_*` method answers one question:
//!
//! - Why does the cluster make no progress?
//! - Why is this entry not committed yet?
//! - Why is this node seeking votes?
//! - Why is there neither a leader nor a candidate?
//!
//! A method adds the relevant events to a [chain of causes](super::Chain), each with a weight such as [`ESSENTIAL`],
//! and records [clues](Clue) that point to the faults behind them. It returns the [`Effect`] to look for when the run
//! is later replayed without those faults.

use super::builder::{Builder, CONTEXT, DETAIL, ESSENTIAL};
use super::chain::{Effect, EntryId, Event, Premise};
use super::factor::{Clue, FactorKind, factor_kinds};
use super::journal::{ANY_STEP, Change, Fact};
use super::obstacles::AwaitedMessage;
use super::succession::{ANY_TERM, starts_campaign};
use crate::explain::slow_work::Slowness;
use crate::explain::stall::{Cause, Repair, Stall, Symptom, WINDOW_TIMEOUTS, abandoned_leader, without_quorum};
use crate::explain::{acknowledged, holders};
use crate::raft::{ReplicaSet, RoleKind, Traffic, Verdict};
use crate::requests::{OpenRequest, committers};
use crate::sim::WorkKind;

pub(super) const STOPPING_FAULTS: &[FactorKind] = &[FactorKind::Crash, FactorKind::Shutdown, FactorKind::Pause];
pub(super) const SLOWING_FAULTS: &[FactorKind] = &[FactorKind::SyncTime, FactorKind::Latency];
/// How many competing candidates a chain shows.
const RIVALS_SHOWN: usize = 2;

/// The kinds of faults that can be behind the diagnosed cause of a stall.
const fn fault_kinds_behind(cause: Cause) -> &'static [FactorKind] {
    match cause {
        Cause::TooFewRunning { .. } => STOPPING_FAULTS,
        Cause::Partitioned => &[FactorKind::Partition],
        Cause::Disconnected(repair)
        | Cause::IsolatedLeader { repair, .. }
        | Cause::NoSuccessor { repair, .. }
        | Cause::OutdatedLog { repair, .. }
        | Cause::Disruptive { repair, .. }
        | Cause::DisconnectedClient { repair, .. } => match repair {
            Repair::Start { .. } => STOPPING_FAULTS,
            Repair::HealPartition => &[FactorKind::Partition],
            Repair::RestoreLinks => &[FactorKind::BlockedLinks],
            Repair::ReduceLoss => &[FactorKind::MessageLoss],
        },
        Cause::SlowWork(slow_work) => match slow_work.slowness {
            Slowness::Stalled => &[FactorKind::DiskStall],
            Slowness::Duration(WorkKind::Apply) => &[FactorKind::ApplyTime],
            Slowness::Duration(WorkKind::Snapshot) => &[FactorKind::SnapshotTime],
            Slowness::Duration(_) => &[FactorKind::SyncTime],
        },
        Cause::Latency { .. } | Cause::SlowAcknowledgements { .. } => &[FactorKind::Latency],
        Cause::Loss { .. } => &[FactorKind::MessageLoss],
        _ => &[],
    }
}

impl Builder<'_> {
    /// Explains why the cluster makes no progress, starting from the diagnosis in `stall`.
    pub fn explain_stall(&mut self, stall: Stall) -> Effect {
        let (session, end_step) = (self.session, self.session.position());
        let (sim, is_quorum_lost) = (session.sim(), without_quorum(session.sim()).is_some());
        self.clues.push(Clue { kinds: fault_kinds_behind(stall.cause), nodes: None, steps: end_step..end_step });
        sim.ids().filter(|&id| sim.voters().contains(id)).for_each(|id| self.add_fatal_error(id, end_step));
        match stall.cause {
            Cause::Clocks(nodes) => {
                // A clue names two nodes and a period. A wrong clock concerns one node, at the present step.
                nodes.iter().for_each(|id| self.add_clue(&[FactorKind::Clock], [id; 2], end_step..end_step));
            }
            Cause::CancelledTimers(nodes) => {
                nodes.iter().for_each(|id| self.suspect_last_command(&[FactorKind::CancelledTask], Some(id), end_step));
            }
            Cause::LostDisks(nodes) | Cause::Unrepaired { nodes, .. } => {
                nodes.iter().for_each(|id| self.suspect_last_command(&[FactorKind::DataLoss], Some(id), end_step));
            }
            Cause::RemovedNode(_) | Cause::UnawareVoters(_) => {
                self.suspect_last_command(&[FactorKind::MembershipChange], None, end_step);
            }
            // The cluster might tolerate this message loss if all voters took part, so mention why some do not.
            Cause::Loss { .. } => {
                self.add_circumstance(STOPPING_FAULTS, end_step);
                self.add_circumstance(&[FactorKind::Partition, FactorKind::BlockedLinks], end_step);
            }
            // These causes are settings, not events. Each becomes a premise of the chain, marked as being at fault.
            Cause::IdleInterval { .. } => self.add_premise(Premise::IdleInterval, true),
            Cause::NarrowTimeouts { .. } => self.add_premise(Premise::TimeoutRange, true),
            _ => {}
        }
        self.suspect_membership_change();
        if is_quorum_lost {
            // If every round trip outlasts an election, even a restored majority would elect nobody.
            let is_slow =
                |from, to| 2 * u64::from(sim.link(from, to).latency_min_us) > session.base().protocol.vote_timeout_us();
            if sim.ids().all(|from| sim.ids().all(|to| from == to || is_slow(from, to))) {
                self.add_circumstance(&[FactorKind::Latency], end_step);
            }
            // A node that the configuration lists, but that no longer counts as a voter, has lost its disk.
            for wiped_voter in sim.voters().all().iter().filter(|&id| id.0 < sim.replicas() && !sim.is_voter(id)) {
                self.suspect_last_command(&[FactorKind::DataLoss], Some(wiped_voter), end_step);
            }
            // If not all nodes vote, the reader needs to know which do.
            if sim.ids().any(|id| !sim.voters().contains(id)) {
                self.add_link(end_step, None, Event::Voters { voters: sim.voters().all() }, ESSENTIAL);
            }
        } else {
            // The stall is taken to begin at the last fault, but not before the period that the diagnosis examined.
            let window_us = WINDOW_TIMEOUTS * session.base().protocol.longest_timeout_us();
            let last_fault =
                session.commands().iter().rfind(|placed| !factor_kinds(session.base(), placed.command).is_empty());
            let window_start = self.journal.position_before_time(session.playhead_us().saturating_sub(window_us));
            // The onset is the last position at which all was well. The replays that test each cause start no later.
            self.onset = self.onset.min(last_fault.map_or(0, |placed| placed.step).max(window_start));
            if let Some(leadership) =
                self.latest_leadership(ANY_TERM, ANY_STEP).filter(|_| stall.symptom != Symptom::NoLeader)
            {
                self.add_election_of(leadership, DETAIL);
            }
            let onset = self.onset;
            let campaign = self
                .journal
                .last_fact(end_step, &|fact| fact.step > onset && matches!(fact.change, Change::Campaigned { .. }));
            campaign.into_iter().for_each(|fact| self.add_campaign(fact, DETAIL));
            if campaign.is_some() && matches!(stall.cause, Cause::IsolatedLeader { .. } | Cause::NoSuccessor { .. }) {
                self.add_circumstance(SLOWING_FAULTS, end_step);
                self.add_circumstance(&[FactorKind::MessageLoss], end_step);
            } else if abandoned_leader(sim).is_some() {
                // These faults cut the voters off from their leader, which made the failing elections necessary.
                self.add_circumstance(&[FactorKind::Partition, FactorKind::BlockedLinks, FactorKind::Pause], end_step);
            }
        }
        self.add_link(end_step, None, Event::Stalled, ESSENTIAL);
        if is_quorum_lost { Effect::NoQuorum } else { Effect::Stall }
    }

    /// Explains why a write in a leader's log is not committed yet, and how many acknowledgements that leader needs.
    pub fn explain_uncommitted(&mut self, request: OpenRequest, entry: EntryId) -> Option<Effect> {
        let (sim, end_step, leader) = (self.session.sim(), self.session.position(), request.node);
        self.entry = Some(entry);
        self.add_wait(request, Some(entry), sim)?;
        let (committers, acknowledging_nodes) = (committers(sim, leader), acknowledged(sim, leader, entry.offset));
        // In a joint configuration, report the set of voters that still lacks a majority.
        let voters = committers.lacking(acknowledging_nodes).unwrap_or(committers);
        let event = Event::Waiting {
            entry,
            term: sim.status(leader)?.epoch,
            holders: holders(sim, entry.offset, entry.entry()),
            counted: acknowledging_nodes.intersection(voters.all()),
            voters: voters.all(),
            need: voters.majority(),
        };
        self.add_link(end_step, Some(leader), event, ESSENTIAL);
        Some(Effect::Wait { entry })
    }

    /// If the node that campaigns in `fact` has already tried after `start_step` and got too few votes, adds that
    /// attempt, with the refusals or with what kept the responses from arriving.
    fn add_failed_attempt(&mut self, fact: &Fact, start_step: u64) -> Option<()> {
        // An earlier election has always failed. An earlier pre-vote has failed only if `fact` is a pre-vote again.
        let is_election = |other_fact: &Fact| matches!(other_fact.change, Change::Campaigned { .. });
        let (node, has_failed) = (fact.node, |other_fact: &Fact| {
            is_election(other_fact) || starts_campaign(other_fact) && !is_election(fact)
        });
        let start_step = start_step.max(self.last_restart_step(node, fact.step));
        let attempt = self.journal.last_fact(fact.step - 1, &|other_fact| {
            other_fact.node == node && other_fact.step > start_step && has_failed(other_fact)
        })?;
        let end_step = self
            .journal
            .first_fact(&|other_fact| {
                other_fact.node == node && other_fact.step > attempt.step && starts_campaign(other_fact)
            })?
            .step
            - 1;
        let voters = self.sim_after(attempt.step).votes(node)?.voters;
        let responders = self.journal.senders(node, &(attempt.step..end_step + 1), &|summary| {
            summary.traffic() == Traffic::Votes && summary.verdict != Verdict::Request
        });
        let (period, vote_timeout_us) =
            (self.period(node, attempt.step..end_step).only_votes(), self.session.base().protocol.vote_timeout_us());
        // If a round trip outlasts the timeout, any response from that peer belonged to an earlier attempt.
        let is_late = |peer| {
            let sim = self.session.sim();
            let one_way_us = |from, to| {
                u64::from(sim.link(from, to).latency_min_us)
                    + u64::from(sim.disk_settings(from).wait_us(WorkKind::Sync))
            };
            one_way_us(node, peer) + one_way_us(peer, node) > vote_timeout_us
        };
        let peers = self.session.sim().ids().filter(|&id| id != node && voters.contains(id));
        let refusing_voters: ReplicaSet =
            voters.all().iter().filter(|&id| id != node && self.refusal(attempt, id, end_step).is_some()).collect();
        let silent_voters: ReplicaSet = peers.filter(|&id| !responders.contains(id) || is_late(id)).collect();
        if !voters.is_majority(voters.all().without(silent_voters)) {
            let (clue_count, onset) = (self.clues.len(), self.onset);
            self.add_campaign(attempt, CONTEXT);
            self.add_obstacles(
                &period,
                silent_voters.iter().filter_map(|peer| period.main_obstacle(peer, AwaitedMessage::Exchange)).collect(),
            );
            // These obstacles only prolonged the election, so their clues must not count towards why it began.
            self.circumstances.extend(self.clues.drain(clue_count..));
            self.circumstances.push(Clue {
                kinds: &[FactorKind::Clock],
                nodes: Some([node; 2]),
                steps: end_step..end_step,
            });
            self.onset = onset;
        } else if !voters.is_majority(voters.all().without(silent_voters).without(refusing_voters)) {
            self.add_campaign(attempt, ESSENTIAL);
            self.add_refusals(attempt, refusing_voters, end_step);
        }
        Some(())
    }

    /// Makes the chain mention any faults of these kinds that are active at `step`, without claiming that they are
    /// causes.
    pub fn add_circumstance(&mut self, kinds: &'static [FactorKind], step: u64) {
        self.circumstances.push(Clue { kinds, nodes: None, steps: step..step });
    }

    /// Explains why a node began to seek votes in `fact`: what became of the previous leader, which other candidates
    /// compete, and why its previous attempt failed.
    pub fn explain_campaign(&mut self, fact: &Fact) -> Option<Effect> {
        let previous_leadership = match fact.change {
            Change::Campaigned { term, .. } => self.latest_leadership(term.saturating_sub(1), fact.step),
            _ => self.latest_leadership(ANY_TERM, fact.step),
        };
        if let Some(leadership) = previous_leadership {
            self.add_election_of(leadership, DETAIL);
            self.add_election_reason(fact, leadership);
        }
        self.add_campaign(fact, ESSENTIAL);
        if let Some(leadership) = previous_leadership {
            // The chain must introduce the previous leader. If no other link does, its election has to stay.
            let mentions_leader = self.links.iter().any(|link| match link.event {
                Event::StartedElection { leader: known_leader, .. } => known_leader == Some(leadership.node),
                event => matches!(event, Event::Resigned { .. } | Event::SteppedDown { .. }),
            });
            if !mentions_leader {
                self.add_election_of(leadership, ESSENTIAL);
            }
        } else {
            self.add_circumstance(SLOWING_FAULTS, fact.step);
        }
        if let Change::Campaigned { term, .. } = fact.change {
            let sim = self.session.sim();
            let candidates = sim.ids().filter(|&id| {
                sim.replica(id)
                    .and(sim.status(id))
                    .is_some_and(|status| (status.role, status.epoch) == (RoleKind::Candidate, term))
            });
            let campaigns: Vec<&Fact> = candidates.filter_map(|id| self.campaign(Some(id), term, ANY_STEP)).collect();
            // This node is counted too. Stopped voters make a split vote likelier, and slowness can explain both
            // competing candidates and terms without a winner.
            if campaigns.len() > 1 {
                self.add_circumstance(STOPPING_FAULTS, self.session.position());
            }
            if campaigns.len() > 1 || term > previous_leadership.map_or(0, |leadership| leadership.term) + 1 {
                self.add_circumstance(SLOWING_FAULTS, fact.step);
            }
            campaigns
                .into_iter()
                .filter(|rival| rival.node != fact.node)
                .take(RIVALS_SHOWN)
                .for_each(|rival| self.add_campaign(rival, ESSENTIAL));
        }
        self.add_failed_attempt(fact, previous_leadership.map_or(0, |leadership| leadership.start_step));
        previous_leadership.map(|leadership| Effect::Timeout { node: fact.node, term: leadership.term })
    }

    /// Why there is neither a leader nor a candidate.
    pub fn explain_no_leader(&mut self) -> Option<Effect> {
        let previous_leadership = self.latest_leadership(ANY_TERM, ANY_STEP);
        if let Some(leadership) = previous_leadership {
            self.leader_since = Some(leadership.start_step);
            self.add_election_of(leadership, DETAIL);
            self.leadership_end(leadership)
                .into_iter()
                .for_each(|leadership_end| self.add_leadership_end(leadership_end));
        } else if let Some(attempt) = self.journal.last_fact(ANY_STEP, &starts_campaign) {
            self.add_campaign(attempt, ESSENTIAL);
            self.add_circumstance(SLOWING_FAULTS, attempt.step);
            self.add_circumstance(&[FactorKind::MessageLoss], attempt.step);
            let is_stop = |fact: &Fact| {
                fact.node == attempt.node && fact.step > attempt.step && matches!(fact.change, Change::Stopped)
            };
            self.journal.first_fact(&is_stop).into_iter().for_each(|stop| self.add_leadership_end(stop));
        }
        self.add_link(self.session.position(), None, Event::Leaderless, ESSENTIAL);
        previous_leadership.map(|leadership| Effect::Election { node: leadership.node, term: leadership.term })
    }
}
