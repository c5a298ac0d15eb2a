//! Finds out why the messages that a node was waiting for did not arrive: for example, the sender was down, or a
//! partition dropped them.
//!
//! [`Builder::period`] collects what happened during the wait, [`Period::main_obstacle`] picks the best explanation for
//! one peer, and [`Builder::add_obstacles`] adds the results to the [chain of causes](super::Chain).

use super::builder::{Builder, ESSENTIAL};
use super::chain::{Event, Hop, Obstacle};
use super::factor::Kind;
use crate::raft::{Family, ReplicaId, ReplicaSet, Traffic, Verdict};
use crate::sim::{Command, SendOutcome, Sim, TraceEventKind, WorkKind};
use std::ops::Range;

/// Only this many of the latest events are examined.
const EVENTS_MAX: u64 = 5_000;
/// The most frequent kind of message loss is chosen from this many of the first lost messages.
const LOSSES_MAX: usize = 32;

/// The kind of message that a node was waiting for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Awaited {
    /// A follower waited for a message that the leader sends without a request.
    Heartbeat,
    /// Either node waited for a request and its response.
    Exchange,
    /// A request has yet to reach the peer, so only the nodes' present states matter.
    Delivery,
    /// The same for its response.
    Response,
    /// The leader has yet to sync an entry that the peer lacks, so only lasting obstacles of the peer matter.
    LeaderSync,
}

/// Whether a node has an entry in its log, but must still sync it before it can send or acknowledge it.
pub fn awaits_sync(sim: &Sim, id: ReplicaId, offset: u64) -> bool {
    sim.sync_interval_us(id) == 0 && sim.first_unsynced(id, sim.now_us()).is_some_and(|first| first <= offset)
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
    ends: [ReplicaId; 2],
    step: u64,
}

/// The events between a leader or a candidate and its peers during a range of steps.
pub(super) struct Period {
    leader: ReplicaId,
    steps: Range<u64>,
    length_us: u64,
    outages: Vec<Outage>,
    lost: Vec<(Obstacle, Hop)>,
    sent: Vec<Hop>,
    first: Sim,
    last: Sim,
}

/// What keeps a node from sending now.
fn outage(sim: &Sim, id: ReplicaId) -> Option<Obstacle> {
    if sim.replica(id).is_none() {
        return Some(Obstacle::Down);
    }
    if sim.is_paused(id) {
        return Some(Obstacle::Paused);
    }
    let work = sim.has_unfinished_work(id).then(|| sim.node_work(id, sim.now_us()))?;
    Some(match work.busy.map(|it| it.kind) {
        Some(WorkKind::Apply) => Obstacle::Applying,
        Some(WorkKind::Snapshot) => Obstacle::WritingSnapshot,
        Some(_) => Obstacle::Syncing,
        None => work.background_sync.map(|_| Obstacle::Unsynced)?,
    })
}

/// The partition or blocked link that stops messages in one direction.
fn barrier(sim: &Sim, [from, to]: [ReplicaId; 2]) -> Option<Obstacle> {
    let kind = if sim.groups().are_apart(from, to) { Obstacle::Partitioned } else { Obstacle::Blocked };
    (from != to && sim.is_blocked(from, to)).then_some(kind)
}

/// The factors that can produce an obstacle.
pub(super) const fn sources(obstacle: Obstacle) -> &'static [Kind] {
    match obstacle {
        Obstacle::Down => &[Kind::Crash, Kind::Shutdown],
        Obstacle::Paused => &[Kind::Pause],
        Obstacle::Syncing | Obstacle::Unsynced => &[Kind::SyncTime, Kind::DiskStall],
        Obstacle::Applying => &[Kind::ApplyTime],
        Obstacle::WritingSnapshot => &[Kind::SnapshotTime, Kind::DiskStall],
        Obstacle::Partitioned => &[Kind::Partition],
        Obstacle::Blocked => &[Kind::BlockedLinks],
        Obstacle::Lost => &[Kind::MessageLoss, Kind::DroppedMessages],
        Obstacle::Unsent => &[],
        Obstacle::InFlight => &[Kind::Latency, Kind::HeldMessage, Kind::DelayedMessage],
    }
}

impl Period {
    /// Ignores all lost messages but the candidate's requests for votes and the responses to them.
    pub fn of_votes(mut self) -> Self {
        self.lost.retain(|(_, Hop { from, summary, .. })| {
            summary.traffic() == Traffic::Votes && (*from == self.leader) == (summary.verdict == Verdict::REQUEST)
        });
        self
    }

    /// Ignores lost votes and requests for them.
    pub fn without_votes(mut self) -> Self {
        self.lost.retain(|(_, hop)| hop.summary.traffic() != Traffic::Votes);
        self
    }

    /// The obstacle that is blocking a node at the end of the period.
    pub fn state_of(&self, id: ReplicaId) -> Option<Finding> {
        Some(Finding { obstacle: outage(&self.last, id)?, ends: [id; 2], step: self.steps.end })
    }

    /// The finding that the leader has sent a peer nothing.
    pub fn silence(&self, peer: ReplicaId) -> Option<Finding> {
        let ends = [self.leader, peer];
        let is_silent = self.sent.iter().all(|hop| [hop.from, hop.to] != ends || hop.sent == self.steps.start);
        is_silent.then_some(Finding { obstacle: Obstacle::Unsent, ends, step: self.steps.end })
    }

    /// The main obstacle between the leader and one peer.
    pub fn find(&self, peer: ReplicaId, awaited: Awaited) -> Option<Finding> {
        let (leader, end) = (self.leader, self.steps.end);
        let directions = &[[leader, peer], [peer, leader]][..if awaited == Awaited::Heartbeat { 1 } else { 2 }];
        let at_end = |ends, obstacle| Finding { obstacle, ends, step: end };
        let lost = || {
            let is_relevant = |hop: &Hop| directions.contains(&[hop.from, hop.to]);
            let same = |(obstacle, hop): &&(Obstacle, Hop)| {
                self.lost.iter().filter(|(kind, other)| (*kind, other.from, other.to) == (*obstacle, hop.from, hop.to)).count()
            };
            let (obstacle, hop) = *self.lost.iter().filter(|(_, hop)| is_relevant(hop)).take(LOSSES_MAX).max_by_key(same)?;
            Some(Finding { obstacle, ends: [hop.from, hop.to], step: hop.delivered })
        };
        let blocked = || directions.iter().find_map(|&ends| Some(at_end(ends, barrier(&self.last, ends)?)));
        let sender = match awaited {
            Awaited::Delivery | Awaited::LeaderSync => Some(leader),
            Awaited::Response => Some(peer),
            Awaited::Heartbeat | Awaited::Exchange => None,
        };
        let in_flight = || {
            let flights = self.last.flights().filter(|(key, _)| directions.contains(&[key.from, key.to]));
            let (key, _) = flights.min_by_key(|(key, flight)| (Some(key.from) != sender, flight.sent_us))?;
            Some(at_end([key.from, key.to], Obstacle::InFlight))
        };
        // On a link that is too slow, a message that was lost would have been late anyway.
        let is_slow = |[from, to]: [ReplicaId; 2]| u64::from(self.last.link(from, to).latency_min_us) > self.length_us;
        let lost =
            || lost().map(|it| in_flight().filter(|_| it.obstacle == Obstacle::Lost && is_slow(it.ends)).unwrap_or(it));
        if sender.is_some() {
            let state = |id| self.state_of(id);
            let stopped = state(peer).filter(|it| it.obstacle == Obstacle::Down);
            if awaited == Awaited::LeaderSync {
                return stopped.or_else(blocked);
            }
            let own = || state(leader).filter(|it| it.obstacle != Obstacle::Unsynced);
            return stopped.or_else(blocked).or_else(|| state(peer)).or_else(own).or_else(lost).or_else(in_flight);
        }
        // A busy disk or state machine explains nothing on a link that was blocked all along.
        let is_cut_off =
            directions.iter().any(|&ends| barrier(&self.first, ends).and(barrier(&self.last, ends)).is_some());
        // The longest outage that covers at least `1 / divisor` of the period.
        let outage = |share: u64| {
            let is_relevant = |it: &&Outage| {
                (it.node == peer || it.node == leader)
                    && (!is_cut_off || matches!(it.obstacle, Obstacle::Down | Obstacle::Paused))
            };
            let is_long = |it: &&Outage| {
                it.total_us * share >= self.length_us && (it.obstacle != Obstacle::Unsynced || share > 2)
            };
            let it = self.outages.iter().filter(is_relevant).filter(is_long).max_by_key(|it| it.total_us)?;
            Some(Finding { obstacle: it.obstacle, ends: [it.node; 2], step: it.step })
        };
        let late = || in_flight().filter(|it| is_slow(it.ends));
        outage(2).or_else(lost).or_else(late).or_else(blocked).or_else(|| outage(4)).or_else(in_flight)
    }
}

impl Builder<'_> {
    /// How entries and heartbeats reach a follower in this protocol.
    pub fn replication(&self) -> Awaited {
        if self.session.base().protocol.family() == Family::PAPER { Awaited::Heartbeat } else { Awaited::Exchange }
    }

    /// Replays `steps`, and collects the nodes' outages and the sent and lost messages. `leader` may also be a
    /// candidate.
    pub fn period(&self, leader: ReplicaId, steps: Range<u64>) -> Period {
        let journal = self.journal;
        let steps = steps.start.max(steps.end.saturating_sub(EVENTS_MAX)).max(journal.start).min(steps.end)..steps.end;
        let (mut outages, mut lost, mut sent) = (Vec::<Outage>::new(), Vec::new(), Vec::<Hop>::new());
        self.session.visit_states(steps.start, steps.end, &mut |sim| {
            let step = sim.steps();
            let total_us = journal.time_us(step + 1).saturating_sub(sim.now_us());
            for (node, obstacle) in sim.ids().filter(|_| total_us > 0).filter_map(|id| Some((id, outage(sim, id)?))) {
                match outages.iter_mut().find(|it| (it.node, it.obstacle) == (node, obstacle)) {
                    Some(known) => known.total_us += total_us,
                    None => outages.push(Outage { node, obstacle, step, total_us }),
                }
            }
            for event in sim.last_step() {
                match event.what {
                    TraceEventKind::Sent { to, number, fate, summary, .. } => {
                        let hop = Hop { from: event.replica, to, number, sent: step, delivered: step, summary };
                        sent.push(hop);
                        match fate {
                            _ if summary.traffic() == Traffic::Clients => {}
                            SendOutcome::Lost => lost.push((Obstacle::Lost, hop)),
                            SendOutcome::Cut => lost.extend(barrier(sim, [hop.from, to]).map(|it| (it, hop))),
                            _ => {}
                        }
                    }
                    TraceEventKind::Command(Command::Drop { from, to, number, .. }) => {
                        let hop = sent.iter().rfind(|it| (it.from, it.to, it.number) == (from, to, number));
                        lost.extend(hop.map(|&hop| (Obstacle::Lost, Hop { delivered: step, ..hop })));
                    }
                    _ => {}
                }
            }
        });
        let length_us = journal.time_us(steps.end + 1) - journal.time_us(steps.start);
        Period {
            leader,
            first: self.state(steps.start),
            last: self.state(steps.end),
            steps,
            length_us,
            outages,
            lost,
            sent,
        }
    }

    /// Adds the findings to the chain. Those with the same obstacle and direction share one sentence, such as "Nodes 2
    /// and 3 are down".
    pub fn add_obstacles(&mut self, period: &Period, mut findings: Vec<Finding>) {
        let group = |it: &Finding| (it.obstacle, it.ends[0] == period.leader && it.ends[1] != period.leader);
        while let Some(&first) = findings.first() {
            let similar: Vec<Finding> = findings.extract_if(.., |it| group(it) == group(&first)).collect();
            let obstacle = first.obstacle;
            let [nodes, to] = [0, 1].map(|end| similar.iter().map(|it| it.ends[end]).collect::<ReplicaSet>());
            let lost = period
                .lost
                .iter()
                .filter(|(it, hop)| *it == obstacle && nodes.contains(hop.from) && to.contains(hop.to));
            let mut lost: Vec<Hop> = lost.map(|&(_, hop)| hop).collect();
            // A count would also name links that have not dropped anything yet.
            if similar.iter().any(|it| lost.iter().all(|hop| [hop.from, hop.to] != it.ends))
                && similar.iter().all(|it| barrier(&period.last, it.ends) == Some(obstacle))
            {
                lost.clear();
            }
            let step = similar.iter().map(|it| it.step).chain(lost.last().map(|hop| hop.delivered)).max().unwrap_or(0);
            for it in &similar {
                if obstacle == Obstacle::Down {
                    self.add_fatal_error(it.ends[0], it.step);
                }
                // An obstacle found at the end of the period points only to faults that are active then. A message in
                // flight is the exception: it may have been delayed at any time in the period.
                let start = if it.step == period.steps.end && obstacle != Obstacle::InFlight {
                    it.step
                } else {
                    period.steps.start
                };
                let end =
                    if matches!(obstacle, Obstacle::Down | Obstacle::Paused) { it.step } else { period.steps.end };
                self.observe(sources(obstacle), it.ends, start.min(end.saturating_sub(1))..end);
            }
            let event = Event::Unheard {
                obstacle,
                nodes,
                to: to.without(nodes),
                messages: lost.len(),
                since: period.steps.start,
            };
            let is_repeated = self.links.iter().any(|link| {
                matches!(link.event, Event::Unheard { obstacle: known, nodes: whose, .. } if (known, whose, to) == (obstacle, nodes, nodes))
            });
            if !is_repeated {
                self.link(step, Some(first.ends[0]), event, ESSENTIAL).lost = lost;
            }
        }
    }
}
