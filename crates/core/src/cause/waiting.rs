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
use super::chain::{Effect, EntryId, Event, Obstacle, Premise};
use super::factor::{Clue, Kind, kinds};
use super::journal::{ANY_STEP, Change, Fact};
use super::obstacles::{Awaited, awaits_sync};
use super::succession::{ANY_TERM, is_timeout};
use crate::explain::slow_work::Slowness;
use crate::explain::stall::{Cause, Repair, Stall, Symptom, WINDOW_TIMEOUTS, abandoned_leader, without_quorum};
use crate::explain::{acknowledged, commits_older_by_count, holders};
use crate::raft::{ReplicaSet, RoleKind, Traffic, Verdict};
use crate::sim::WorkKind;

const STOPPED: &[Kind] = &[Kind::Crash, Kind::Shutdown, Kind::Pause];
const SLOW: &[Kind] = &[Kind::SyncTime, Kind::Latency];
const RIVALS_SHOWN: usize = 2;

/// The kinds of faults that can be behind the diagnosed cause of a stall.
const fn named_by(cause: Cause) -> &'static [Kind] {
    match cause {
        Cause::TooFewRunning { .. } => STOPPED,
        Cause::Partitioned => &[Kind::Partition],
        Cause::Disconnected(repair)
        | Cause::IsolatedLeader { repair, .. }
        | Cause::NoSuccessor { repair, .. }
        | Cause::OutdatedLog { repair, .. }
        | Cause::Disruptive { repair, .. }
        | Cause::DisconnectedClient { repair, .. } => match repair {
            Repair::Start { .. } => STOPPED,
            Repair::HealPartition => &[Kind::Partition],
            Repair::RestoreLinks => &[Kind::BlockedLinks],
            Repair::ReduceLoss => &[Kind::MessageLoss],
        },
        Cause::SlowWork(slow) => match slow.slowness {
            Slowness::Stalled => &[Kind::DiskStall],
            Slowness::Duration(WorkKind::Apply) => &[Kind::ApplyTime],
            Slowness::Duration(WorkKind::Snapshot) => &[Kind::SnapshotTime],
            Slowness::Duration(_) => &[Kind::SyncTime],
        },
        Cause::Latency { .. } | Cause::SlowAcknowledgements { .. } => &[Kind::Latency],
        Cause::Loss { .. } => &[Kind::MessageLoss],
        _ => &[],
    }
}

impl Builder<'_> {
    /// Explains why the cluster makes no progress, starting from the diagnosis in `stall`.
    pub fn explain_stall(&mut self, stall: Stall) -> Effect {
        let (session, end) = (self.session, self.session.position());
        let (sim, is_quorum_lost) = (session.sim(), without_quorum(session.sim()).is_some());
        self.clues.push(Clue { kinds: named_by(stall.cause), nodes: None, steps: end..end });
        sim.ids().filter(|&id| sim.voters().contains(id)).for_each(|id| self.add_fatal_error(id, end));
        match stall.cause {
            Cause::Clocks(nodes) => nodes.iter().for_each(|id| self.observe(&[Kind::Clock], [id; 2], end..end)),
            Cause::CancelledTimers(nodes) => {
                nodes.iter().for_each(|id| self.observe_last(&[Kind::CancelledTask], Some(id), end));
            }
            Cause::LostDisks(nodes) | Cause::Unrepaired { nodes, .. } => {
                nodes.iter().for_each(|id| self.observe_last(&[Kind::DataLoss], Some(id), end));
            }
            Cause::RemovedNode(_) | Cause::UnawareVoters(_) => self.observe_last(&[Kind::MembershipChange], None, end),
            // The same loss may be tolerable while all voters take part.
            Cause::Loss { .. } => {
                self.show(STOPPED, end);
                self.show(&[Kind::Partition, Kind::BlockedLinks], end);
            }
            Cause::IdleInterval { .. } => self.add_premise(Premise::IdleInterval, true),
            Cause::NarrowTimeouts { .. } => self.add_premise(Premise::TimeoutRange, true),
            _ => {}
        }
        if is_quorum_lost {
            // If every round trip outlasts an election, even a restored majority would elect nobody.
            let is_slow =
                |from, to| 2 * u64::from(sim.link(from, to).latency_min_us) > session.base().protocol.vote_timeout_us();
            if sim.ids().all(|from| sim.ids().all(|to| from == to || is_slow(from, to))) {
                self.show(&[Kind::Latency], end);
            }
            for wiped in sim.voters().all().iter().filter(|&id| id.0 < sim.replicas() && !sim.is_voter(id)) {
                self.observe_last(&[Kind::DataLoss], Some(wiped), end);
            }
            if sim.ids().any(|id| !sim.voters().contains(id)) {
                self.link(end, None, Event::Voters { voters: sim.voters().all() }, ESSENTIAL);
            }
        } else {
            // The stall is taken to begin at the last fault, but not before the period that the diagnosis examined.
            let window_us = WINDOW_TIMEOUTS * session.base().protocol.longest_timeout_us();
            let last_fault = session.actions().iter().rfind(|it| !kinds(session.base(), it.command).is_empty());
            let window = self.journal.position_at(session.playhead_us().saturating_sub(window_us));
            self.onset = self.onset.min(last_fault.map_or(0, |it| it.step).max(window));
            if let Some(leader) = self.leadership(ANY_TERM, ANY_STEP).filter(|_| stall.symptom != Symptom::NoLeader) {
                self.add_election_of(leader, DETAIL);
            }
            let onset = self.onset;
            let campaign =
                self.journal.last(end, &|it| it.step > onset && matches!(it.change, Change::Campaigned { .. }));
            campaign.into_iter().for_each(|it| self.add_campaign(it, DETAIL));
            if campaign.is_some() && matches!(stall.cause, Cause::IsolatedLeader { .. } | Cause::NoSuccessor { .. }) {
                self.show(SLOW, end);
                self.show(&[Kind::MessageLoss], end);
            } else if abandoned_leader(sim).is_some() {
                // These faults cut the voters off from their leader, which made the failing elections necessary.
                self.show(&[Kind::Partition, Kind::BlockedLinks, Kind::Pause], end);
            }
        }
        self.link(end, None, Event::Stalled, ESSENTIAL);
        if is_quorum_lost { Effect::NoQuorum } else { Effect::Stall }
    }

    /// Explains why an entry in the leader's log is not committed yet: what holds up each missing acknowledgement, and
    /// how many the leader needs.
    pub fn explain_wait(&mut self, entry: EntryId) -> Option<Effect> {
        let (session, end) = (self.session, self.session.position());
        let (sim, (leader, term)) = (session.sim(), session.sim().leader()?);
        self.entry = Some(entry);
        let appended = self.add_append(entry, ESSENTIAL).map_or(0, |fact| fact.step);
        let own = self.election(Some(leader), term, end);
        let elected = own.as_ref().map_or(0, |it| it.won.step);
        self.leader_since = Some(elected);
        own.iter().filter(|_| entry.term < term).for_each(|it| self.add_win(it, None, ReplicaSet::default(), CONTEXT));
        // An entry from an earlier term waits for the leader's first own entry.
        let log = sim.log(leader)?;
        let deciding = (entry.offset..log.end_offset()).find(|&at| log.get(at).is_some_and(|it| it.epoch == term));
        let awaited_offset = deciding.unwrap_or(entry.offset);
        let missing = sim.committers().all().without(acknowledged(sim, leader, awaited_offset));
        let recent_us = session.playhead_us().saturating_sub(2 * session.base().protocol.longest_timeout_us());
        let since = appended.max(elected).max(self.journal.position_at(recent_us));
        self.onset = since.saturating_sub(1);
        let period = self.period(leader, since..end);
        let holders = holders(sim, entry.offset, entry.entry());
        let is_unsynced = awaits_sync(sim, leader, awaited_offset);
        let awaited = |peer| match () {
            () if holders.contains(peer) => Awaited::Response,
            () if is_unsynced => Awaited::LeaderSync,
            () => Awaited::Delivery,
        };
        let peers = sim
            .ids()
            .filter(|&id| missing.contains(id) && (deciding.is_some() || !sim.committers().is_majority(holders)));
        let own_sync = period.state_of(leader).filter(|_| is_unsynced);
        // Until the leader has such an entry, no message in flight can lead to a commit.
        let can_commit = deciding.is_some() || commits_older_by_count(sim);
        let findings = peers
            .filter_map(|peer| period.find(peer, awaited(peer)))
            .filter(|finding| can_commit || finding.obstacle != Obstacle::InFlight);
        self.add_obstacles(&period, own_sync.into_iter().chain(findings).collect());
        let counted = acknowledged(sim, leader, entry.offset);
        let lacking = sim.committers().lacking(counted);
        let voters = lacking.unwrap_or_else(|| sim.committers());
        let event = Event::Waiting {
            entry,
            term,
            holders,
            counted: counted.intersection(voters.all()),
            voters: voters.all(),
            need: voters.majority(),
        };
        self.link(end, Some(leader), event, ESSENTIAL);
        Some(Effect::Wait { entry })
    }

    /// If the node that campaigns in `fact` has already tried after position `since` and got too few responses, adds
    /// that attempt and what kept the responses from arriving.
    fn add_failed_attempt(&mut self, fact: &Fact, since: u64) -> Option<()> {
        // A pre-vote that led to an election has not failed.
        let is_election = |it: &Fact| matches!(it.change, Change::Campaigned { .. });
        let (node, has_failed) = (fact.node, |it: &Fact| is_election(it) || is_timeout(it) && !is_election(fact));
        let since = since.max(self.last_start(node, fact.step));
        let attempt = self.journal.last(fact.step - 1, &|it| it.node == node && it.step > since && has_failed(it))?;
        let end = self.journal.first(&|it| it.node == node && it.step > attempt.step && is_timeout(it))?.step - 1;
        let voters = self.state(attempt.step).votes(node)?.voters;
        let responders = self.journal.senders(node, &(attempt.step..end + 1), &|it| {
            it.traffic() == Traffic::Votes && it.verdict != Verdict::REQUEST
        });
        let (period, limit_us) =
            (self.period(node, attempt.step..end).of_votes(), self.session.base().protocol.vote_timeout_us());
        // Responses that take this long belong to earlier attempts.
        let is_late = |peer| {
            let sim = self.session.sim();
            let one_way = |from, to| {
                u64::from(sim.link(from, to).latency_min_us)
                    + u64::from(sim.disk_settings(from).wait_us(WorkKind::Sync))
            };
            one_way(node, peer) + one_way(peer, node) > limit_us
        };
        let peers = self.session.sim().ids().filter(|&id| id != node && voters.contains(id));
        let silent: ReplicaSet = peers.filter(|&id| !responders.contains(id) || is_late(id)).collect();
        if !voters.is_majority(voters.all().without(silent)) {
            let (clues, onset) = (self.clues.len(), self.onset);
            self.add_campaign(attempt, CONTEXT);
            self.add_obstacles(
                &period,
                silent.iter().filter_map(|peer| period.find(peer, Awaited::Exchange)).collect(),
            );
            // These obstacles only prolonged the election, so their clues must not count towards why it began.
            self.aftermath.extend(self.clues.drain(clues..));
            self.aftermath.push(Clue { kinds: &[Kind::Clock], nodes: Some([node; 2]), steps: end..end });
            self.onset = onset;
        }
        Some(())
    }

    /// Makes the chain mention any faults of these kinds that are active at `step`, without claiming that they are
    /// causes.
    fn show(&mut self, kinds: &'static [Kind], step: u64) {
        self.aftermath.push(Clue { kinds, nodes: None, steps: step..step });
    }

    /// Explains why a node began to seek votes in `fact`: what became of the previous leader, which other candidates
    /// compete, and why its previous attempt failed.
    pub fn explain_campaign(&mut self, fact: &Fact) -> Option<Effect> {
        let previous = match fact.change {
            Change::Campaigned { term, .. } => self.leadership(term.saturating_sub(1), fact.step),
            _ => self.leadership(ANY_TERM, fact.step),
        };
        if let Some(leader) = previous {
            self.add_election_of(leader, DETAIL);
            self.add_election_reason(fact, leader);
        }
        self.add_campaign(fact, ESSENTIAL);
        if let Some(leader) = previous {
            let is_named = self.links.iter().any(|link| match link.event {
                Event::StartedElection { leader: known, .. } => known == Some(leader.node),
                event => matches!(event, Event::Resigned { .. } | Event::SteppedDown { .. }),
            });
            if !is_named {
                self.add_election_of(leader, ESSENTIAL);
            }
        } else {
            self.show(SLOW, fact.step);
        }
        if let Change::Campaigned { term, .. } = fact.change {
            let sim = self.session.sim();
            let candidates = sim.ids().filter(|&id| {
                sim.replica(id).and(sim.status(id)).is_some_and(|it| (it.role, it.epoch) == (RoleKind::Candidate, term))
            });
            let rivals: Vec<&Fact> = candidates.filter_map(|id| self.campaign(Some(id), term, ANY_STEP)).collect();
            if rivals.len() > 1 {
                self.show(STOPPED, self.session.position());
            }
            if rivals.len() > 1 || term > previous.map_or(0, |it| it.term) + 1 {
                self.show(SLOW, fact.step);
            }
            rivals
                .into_iter()
                .filter(|it| it.node != fact.node)
                .take(RIVALS_SHOWN)
                .for_each(|it| self.add_campaign(it, ESSENTIAL));
        }
        self.add_failed_attempt(fact, previous.map_or(0, |it| it.since));
        previous.map(|leader| Effect::Timeout { node: fact.node, term: leader.term })
    }

    /// Why there is neither a leader nor a candidate.
    pub fn explain_vacancy(&mut self) -> Option<Effect> {
        let previous = self.leadership(ANY_TERM, ANY_STEP);
        if let Some(leader) = previous {
            self.leader_since = Some(leader.since);
            self.add_election_of(leader, DETAIL);
            self.end_of(leader).into_iter().for_each(|end| self.add_end(end));
        } else if let Some(attempt) = self.journal.last(ANY_STEP, &is_timeout) {
            self.add_campaign(attempt, ESSENTIAL);
            self.show(SLOW, attempt.step);
            self.show(&[Kind::MessageLoss], attempt.step);
            let is_stop =
                |it: &Fact| it.node == attempt.node && it.step > attempt.step && matches!(it.change, Change::Stopped);
            self.journal.first(&is_stop).into_iter().for_each(|stop| self.add_end(stop));
        }
        self.link(self.session.position(), None, Event::Leaderless, ESSENTIAL);
        previous.map(|leader| Effect::Election { node: leader.node, term: leader.term })
    }
}
