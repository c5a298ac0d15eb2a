//! Finds out why the messages that a node was waiting for did not arrive: for example, the sender was down, or a
//! partition dropped them.
//!
//! [`Builder::period`] collects what happened during the wait, [`Period::main_obstacle`] picks the best explanation for
//! one peer, and [`Builder::add_obstacles`] adds the results to the [chain of causes](super::Chain). In that chain, a
//! *link* is one sentence, a [`Hop`] is one message, and a *factor* is a fault or setting that may be to blame. A
//! *clue* says which kinds of factor to look for, where and when.
//!
//! An open request brings its own [`Obstacles`]. For those, the period supplies only the messages that were lost.

use super::builder::{Builder, ESSENTIAL};
use super::chain::{Event, Hop};
use super::factor::FactorKind;
use crate::moves::series_at;
use crate::raft::{Family, ReplicaId, ReplicaSet, Rpc, Traffic, Verdict};
use crate::requests::{
    AwaitedPeer, Obstacle, Obstacles, PlacedObstacle, flight_obstacle, network_obstacle, node_obstacle,
};
use crate::sim::{Command, SendOutcome, Sim, TraceEventKind};
use std::ops::Range;

/// Only this many of the latest events are examined.
const EVENTS_MAX: u64 = 5_000;
/// The most frequent kind of message loss is chosen from this many of the first lost messages.
const LOSSES_MAX: usize = 32;

/// The kind of message that a node was waiting for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum AwaitedMessage {
    /// A follower waited for a message that the leader sends without a request.
    Heartbeat,
    /// A node waited for the response to its request, so both directions matter.
    Exchange,
}

/// A state in which a node sends nothing, with the step at which it was first seen and its total duration in a period.
struct Outage {
    node: ReplicaId,
    obstacle: Obstacle,
    step: u64,
    total_us: u64,
}

/// An obstacle, with where and when it was found.
#[derive(Clone, Copy)]
pub(super) struct Finding {
    pub obstacle: Obstacle,
    /// The sender and the receiver, or the affected node twice.
    endpoints: [ReplicaId; 2],
    step: u64,
}

/// The events between a leader or a candidate and its peers during a range of steps.
pub(super) struct Period {
    leader: ReplicaId,
    steps: Range<u64>,
    length_us: u64,
    outages: Vec<Outage>,
    lost_messages: Vec<(Obstacle, Hop)>,
    sent_messages: Vec<Hop>,
    sim_at_start: Sim,
    sim_at_end: Sim,
}

/// The factors that can produce an obstacle.
pub(super) const fn possible_causes(obstacle: Obstacle) -> &'static [FactorKind] {
    match obstacle {
        Obstacle::Down => &[FactorKind::Crash, FactorKind::Shutdown],
        Obstacle::Paused => &[FactorKind::Pause],
        Obstacle::Syncing | Obstacle::Unsynced => &[FactorKind::SyncTime, FactorKind::DiskStall],
        Obstacle::Applying => &[FactorKind::ApplyTime],
        Obstacle::WritingSnapshot => &[FactorKind::SnapshotTime, FactorKind::DiskStall],
        Obstacle::Partitioned => &[FactorKind::Partition],
        Obstacle::Blocked => &[FactorKind::BlockedLinks],
        Obstacle::Lost | Obstacle::Dropped => &[FactorKind::MessageLoss, FactorKind::DroppedMessages],
        Obstacle::Unsent => &[],
        Obstacle::InFlight | Obstacle::Held => {
            &[FactorKind::Latency, FactorKind::HeldMessage, FactorKind::DelayedMessage]
        }
    }
}

impl Period {
    /// Ignores all lost messages but the candidate's requests for votes and the responses to them.
    pub fn only_votes(mut self) -> Self {
        self.lost_messages.retain(|(_, Hop { from, summary, .. })| {
            summary.traffic() == Traffic::Votes && (*from == self.leader) == (summary.verdict == Verdict::Request)
        });
        self
    }

    /// Ignores lost votes and requests for them.
    pub fn without_votes(mut self) -> Self {
        self.lost_messages.retain(|(_, hop)| hop.summary.traffic() != Traffic::Votes);
        self
    }

    /// The obstacle that is blocking a node at the end of the period.
    pub fn final_outage(&self, id: ReplicaId) -> Option<Finding> {
        Some(Finding { obstacle: node_obstacle(&self.sim_at_end, id)?, endpoints: [id; 2], step: self.steps.end })
    }

    /// The finding that a node is down or paused at the end of the period.
    pub fn final_stop(&self, id: ReplicaId) -> Option<Finding> {
        self.final_outage(id).filter(|finding| matches!(finding.obstacle, Obstacle::Down | Obstacle::Paused))
    }

    /// The finding that a node is paused at the end of the period.
    pub fn final_pause(&self, id: ReplicaId) -> Option<Finding> {
        self.final_outage(id).filter(|finding| finding.obstacle == Obstacle::Paused)
    }

    /// The finding that the leader has sent a peer nothing.
    pub fn silence(&self, peer: ReplicaId) -> Option<Finding> {
        let endpoints = [self.leader, peer];
        let is_silent =
            self.sent_messages.iter().all(|hop| [hop.from, hop.to] != endpoints || hop.sent_step == self.steps.start);
        is_silent.then_some(Finding { obstacle: Obstacle::Unsent, endpoints, step: self.steps.end })
    }

    const fn finding_at_end(&self, PlacedObstacle { obstacle, endpoints }: PlacedObstacle) -> Finding {
        Finding { obstacle, endpoints, step: self.steps.end }
    }

    /// Whether a message in one direction takes longer than the whole period.
    fn is_slow(&self, [from, to]: [ReplicaId; 2]) -> bool {
        self.length_us > 0 && u64::from(self.sim_at_end.link(from, to).latency_min_us) > self.length_us
    }

    /// The most frequent way in which messages were lost in these directions. On a link that is too slow, they would
    /// have been late anyway, so `delay` is the better explanation there.
    pub fn main_loss(&self, directions: &[[ReplicaId; 2]], delay: Option<Finding>) -> Option<Finding> {
        let count_similar = |(obstacle, hop): &&(Obstacle, Hop)| {
            let is_similar = |(other_obstacle, other_hop): &&(Obstacle, Hop)| {
                (*other_obstacle, other_hop.from, other_hop.to) == (*obstacle, hop.from, hop.to)
            };
            self.lost_messages.iter().filter(is_similar).count()
        };
        let losses = self.lost_messages.iter().filter(|(_, hop)| directions.contains(&[hop.from, hop.to]));
        let (obstacle, hop) = *losses.take(LOSSES_MAX).max_by_key(count_similar)?;
        let loss = Finding { obstacle, endpoints: [hop.from, hop.to], step: hop.delivered_step };
        let is_late_anyway = matches!(obstacle, Obstacle::Lost | Obstacle::Dropped) && self.is_slow(loss.endpoints);
        Some(delay.filter(|_| is_late_anyway).unwrap_or(loss))
    }

    /// The obstacles that a request has at the end of the period. If no fault is in the way of a peer, its lost messages
    /// say more than one that is still in flight.
    pub fn request_findings(&self, obstacles: &Obstacles) -> Vec<Finding> {
        let finding_for = |peer: &AwaitedPeer| {
            let finding = peer.obstacle.map(|placed| self.finding_at_end(placed));
            if finding.is_some_and(|finding| finding.obstacle != Obstacle::InFlight) {
                return finding;
            }
            self.main_loss(&[[self.leader, peer.id], [peer.id, self.leader]], finding).or(finding)
        };
        let own_finding = obstacles.own.map(|placed| self.finding_at_end(placed));
        own_finding.into_iter().chain(obstacles.peers.iter().filter_map(finding_for)).collect()
    }

    /// The main obstacle between the leader and one peer. Each closure looks for one kind of obstacle, and they are
    /// tried from the most convincing to the least.
    pub fn main_obstacle(&self, peer: ReplicaId, awaited: AwaitedMessage) -> Option<Finding> {
        let leader = self.leader;
        // A KRaft node can send messages to itself, but never depends on them.
        if peer == leader {
            return self.final_outage(leader);
        }
        // A heartbeat travels only from the leader to the peer.
        let directions = &[[leader, peer], [peer, leader]][..if awaited == AwaitedMessage::Heartbeat { 1 } else { 2 }];
        let blocked_link = || {
            directions.iter().find_map(|&endpoints| {
                let obstacle = network_obstacle(&self.sim_at_end, endpoints)?;
                Some(self.finding_at_end(PlacedObstacle { obstacle, endpoints }))
            })
        };
        let message_in_flight = || {
            let flights = self.sim_at_end.flights().filter(|(key, _)| directions.contains(&[key.from, key.to]));
            let (key, flight) = flights.min_by_key(|(_, flight)| flight.sent_us)?;
            Some(self.finding_at_end(flight_obstacle(&self.sim_at_end, key, flight)))
        };
        let message_loss = || self.main_loss(directions, message_in_flight());
        // A busy disk or state machine explains nothing on a link that was blocked all along.
        let is_cut_off = directions.iter().any(|&endpoints| {
            network_obstacle(&self.sim_at_start, endpoints).and(network_obstacle(&self.sim_at_end, endpoints)).is_some()
        });
        // The longest outage that covers at least `1 / divisor` of the period. Half of it is a strong explanation, and
        // a quarter a weak one. A background sync is never more than a weak one.
        let longest_outage = |divisor: u64| {
            let is_relevant = |outage: &&Outage| {
                (outage.node == peer || outage.node == leader)
                    && (!is_cut_off || matches!(outage.obstacle, Obstacle::Down | Obstacle::Paused))
            };
            let is_long = |outage: &&Outage| {
                outage.total_us * divisor >= self.length_us && (outage.obstacle != Obstacle::Unsynced || divisor > 2)
            };
            let outage =
                self.outages.iter().filter(is_relevant).filter(is_long).max_by_key(|outage| outage.total_us)?;
            Some(Finding { obstacle: outage.obstacle, endpoints: [outage.node; 2], step: outage.step })
        };
        let late_message =
            || message_in_flight().filter(|finding| finding.obstacle.is_delay() && self.is_slow(finding.endpoints));
        // While the clock stands still, an outage has no length.
        let stopped_node =
            || if self.length_us == 0 { self.final_stop(peer).or_else(|| self.final_stop(leader)) } else { None };
        longest_outage(2)
            .or_else(message_loss)
            .or_else(stopped_node)
            .or_else(late_message)
            .or_else(blocked_link)
            .or_else(|| longest_outage(4))
            .or_else(message_in_flight)
            .or_else(|| self.final_pause(leader))
    }
}

impl Builder<'_> {
    /// How entries and heartbeats reach a follower in this protocol.
    pub fn awaited_replication(&self) -> AwaitedMessage {
        if self.session.base().protocol.family() == Family::Classic {
            AwaitedMessage::Heartbeat
        } else {
            AwaitedMessage::Exchange
        }
    }

    /// What has stopped a message that was dropped at `step`. One that was crossing a new wall is lost to that wall.
    fn loss_by_drop(&self, hop: Hop, step: u64) -> (Obstacle, Hop) {
        let series = series_at(self.session.commands(), step).filter(|series| series.end() <= self.session.position());
        let (obstacle, delivered_step) = match series.map(|series| (series.main_command(), series.end())) {
            Some((Command::Partition { .. }, end)) => (Obstacle::Partitioned, end),
            Some((Command::SetCut { .. }, end)) => (Obstacle::Blocked, end),
            _ => (Obstacle::Dropped, step),
        };
        (obstacle, Hop { delivered_step, ..hop })
    }

    /// Replays `steps`, and collects the nodes' outages and the sent and lost messages. `leader` may also be a
    /// candidate.
    pub fn period(&self, leader: ReplicaId, steps: Range<u64>) -> Period {
        self.period_of_rpc(leader, steps, None)
    }

    /// The same, with the lost messages of only one RPC, or else with all but those for clients.
    pub fn period_of_rpc(&self, leader: ReplicaId, steps: Range<u64>, rpc: Option<Rpc>) -> Period {
        let journal = self.journal;
        let steps = steps.start.max(steps.end.saturating_sub(EVENTS_MAX)).max(journal.start).min(steps.end)..steps.end;
        let (mut outages, mut lost_messages, mut sent_messages) = (Vec::<Outage>::new(), Vec::new(), Vec::<Hop>::new());
        self.session.visit_states(steps.start, steps.end, &mut |sim| {
            let step = sim.steps();
            let step_duration_us = journal.time_us(step + 1).saturating_sub(sim.now_us());
            for (node, obstacle) in
                sim.ids().filter(|_| step_duration_us > 0).filter_map(|id| Some((id, node_obstacle(sim, id)?)))
            {
                match outages.iter_mut().find(|outage| (outage.node, outage.obstacle) == (node, obstacle)) {
                    Some(outage) => outage.total_us += step_duration_us,
                    None => outages.push(Outage { node, obstacle, step, total_us: step_duration_us }),
                }
            }
            for event in sim.last_step() {
                match event.kind {
                    TraceEventKind::Sent { to, number, outcome, summary, .. } => {
                        let hop =
                            Hop { from: event.replica, to, number, sent_step: step, delivered_step: step, summary };
                        sent_messages.push(hop);
                        match outcome {
                            SendOutcome::Lost => lost_messages.push((Obstacle::Lost, hop)),
                            SendOutcome::Cut => lost_messages
                                .extend(network_obstacle(sim, [hop.from, to]).map(|obstacle| (obstacle, hop))),
                            _ => {}
                        }
                    }
                    TraceEventKind::Command(Command::Drop { from, to, number, .. }) => {
                        let hop =
                            sent_messages.iter().rfind(|hop| (hop.from, hop.to, hop.number) == (from, to, number));
                        lost_messages.extend(hop.map(|&hop| self.loss_by_drop(hop, step)));
                    }
                    _ => {}
                }
            }
        });
        lost_messages.retain(|(_, Hop { summary, .. })| {
            rpc.map_or(summary.traffic() != Traffic::Clients, |rpc| summary.kind.rpc() == Some(rpc))
        });
        let length_us = journal.time_us(steps.end + 1) - journal.time_us(steps.start);
        Period {
            leader,
            sim_at_start: self.sim_after(steps.start),
            sim_at_end: self.sim_after(steps.end),
            steps,
            length_us,
            outages,
            lost_messages,
            sent_messages,
        }
    }

    /// Adds the findings to the chain. Those with the same obstacle and direction share one sentence, such as "Nodes 2
    /// and 3 are down".
    pub fn add_obstacles(&mut self, period: &Period, mut findings: Vec<Finding>) {
        let group_key = |finding: &Finding| {
            (finding.obstacle, finding.endpoints[0] == period.leader && finding.endpoints[1] != period.leader)
        };
        while let Some(&first_finding) = findings.first() {
            let similar_findings: Vec<Finding> =
                findings.extract_if(.., |finding| group_key(finding) == group_key(&first_finding)).collect();
            let obstacle = first_finding.obstacle;
            let [nodes, receivers] = [0, 1].map(|endpoint_index| {
                similar_findings.iter().map(|finding| finding.endpoints[endpoint_index]).collect::<ReplicaSet>()
            });
            let lost_messages = period.lost_messages.iter().filter(|(loss_obstacle, hop)| {
                *loss_obstacle == obstacle && nodes.contains(hop.from) && receivers.contains(hop.to)
            });
            let mut lost_messages: Vec<Hop> = lost_messages.map(|&(_, hop)| hop).collect();
            // If all these links are still blocked but some have dropped nothing yet, the sentence reports the block
            // instead of a number of lost messages.
            if similar_findings
                .iter()
                .any(|finding| lost_messages.iter().all(|hop| [hop.from, hop.to] != finding.endpoints))
                && similar_findings
                    .iter()
                    .all(|finding| network_obstacle(&period.sim_at_end, finding.endpoints) == Some(obstacle))
            {
                lost_messages.clear();
            }
            let step = similar_findings
                .iter()
                .map(|finding| finding.step)
                .chain(lost_messages.last().map(|hop| hop.delivered_step))
                .max()
                .unwrap_or(0);
            for finding in &similar_findings {
                if obstacle == Obstacle::Down {
                    self.add_fatal_error(finding.endpoints[0], finding.step);
                }
                // An obstacle found at the end of the period points only to faults that are active then. A message in
                // flight is the exception: it may have been delayed at any time in the period.
                let start_step = if finding.step == period.steps.end && !obstacle.is_delay() {
                    finding.step
                } else {
                    period.steps.start
                };
                let end_step =
                    if matches!(obstacle, Obstacle::Down | Obstacle::Paused) { finding.step } else { period.steps.end };
                self.add_clue(
                    possible_causes(obstacle),
                    finding.endpoints,
                    start_step.min(end_step.saturating_sub(1))..end_step,
                );
            }
            let event = Event::Unheard {
                obstacle,
                nodes,
                to: receivers.without(nodes),
                messages: lost_messages.len(),
                since: period.steps.start,
            };
            // An outage, such as "Node 2 is down", is reported only once in a chain.
            let is_outage = receivers == nodes;
            let is_repeated = self.links.iter().any(|link| {
                matches!(link.event, Event::Unheard { obstacle: reported_obstacle, nodes: reported_nodes, .. }
                    if is_outage && reported_obstacle == obstacle && reported_nodes == nodes)
            });
            if !is_repeated {
                self.add_link(step, Some(first_finding.endpoints[0]), event, ESSENTIAL).lost_hops = lost_messages;
            }
        }
    }
}
