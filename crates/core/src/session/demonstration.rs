//! Demonstrates a claim such as "Node 3 can still win" or "This entry can be overwritten". It continues a copy of the
//! run so that a chosen node starts an election, commits its log, or overwrites the entries that it lacks.
//!
//! Only faults that Raft tolerates are used: timeouts, delayed or lost messages, crashes and restarts.

use super::Session;
use super::driver::{Budget, Driver, in_flight, is_working};
use crate::explain::{QuestionAnswer, holders, prospect, rejects_until_timer_fires, stored_log};
use crate::raft::{Entry, Payload, Replica, ReplicaId, RoleKind, Traffic, Verdict};
use crate::sim::{Command, EventName, FlightName, LinkConditions, MarkKind, NextEvent, PPM, Sim};

/// The event budget of each phase.
const BUDGET: Budget = Budget(4_000);
/// A candidate may need several elections to learn the current term before it wins.
const ELECTIONS_MAX: u32 = 12;
/// How often all vote messages in flight are delivered, per election. The requests and responses of the pre-vote and
/// the vote make four such waves, and four more may be left over from an earlier election.
const WAVES_MAX: u32 = 8;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Demonstration {
    /// The node starts an election, which it wins or loses.
    Election(ReplicaId),
    /// The node becomes the leader and overwrites an entry.
    Overwrite { by: ReplicaId, offset: u64, entry: Entry },
}

/// A copy of the run that is steered in favour of `node`.
struct Campaign {
    session: Session,
    node: ReplicaId,
    /// Whether [`run_until`](Self::run_until) drops all messages, so that no log changes before the election.
    drops_while_waiting: bool,
}

/// Whether a message is a vote request from `node` or a response to it, and its receiver is not paused.
fn is_vote_message(sim: &Sim, node: ReplicaId, message: FlightName) -> bool {
    sim.flights().any(|(key, flight)| {
        let candidate = if flight.message.summary().verdict == Verdict::Request { key.from } else { key.to };
        (key.from, key.to, key.number, key.is_copy) == message
            && candidate == node
            && !sim.is_paused(key.to)
            && flight.message.summary().traffic() == Traffic::Votes
    })
}

fn role(sim: &Sim, node: ReplicaId) -> Option<RoleKind> {
    sim.replica(node).map(|replica| replica.status().role)
}

impl Campaign {
    fn leads(&self) -> bool {
        role(self.session.sim(), self.node) == Some(RoleKind::Leader)
    }

    /// Runs until a condition holds, and postpones the election timeouts of all other nodes.
    fn run_until(&mut self, is_reached: impl Fn(&Sim) -> bool) {
        let postponement_us = u32::try_from(self.session.base().protocol.longest_timeout_us()).unwrap_or(u32::MAX);
        let intercept = |sim: &Sim, next: NextEvent| match next.name {
            // `Sim::campaign` is the timer event that would make that node start an election.
            event if next.replica != self.node && sim.campaign(next.replica) == Some(event) => {
                Some(Command::PushBack { event, by_us: postponement_us })
            }
            EventName::Delivery { from, to, number, is_copy } if self.drops_while_waiting => {
                Some(Command::Drop { from, to, number, is_copy })
            }
            _ => None,
        };
        self.session.drive_until(BUDGET, |session| is_reached(session.sim()), intercept);
    }

    /// A voter may refuse to vote while it still trusts a leader, even one that is gone. This waits until the voters
    /// that the node needs have timed out on that leader.
    fn await_timeouts(&mut self) {
        let node = self.node;
        let waiting_voters = |sim: &Sim| prospect(sim, sim.now_us(), node).votes_after_timeout;
        for voter in waiting_voters(self.session.sim()).iter() {
            if rejects_until_timer_fires(self.session.sim(), voter, node) && self.session.time_out(voter) {
                // The timeout may have made the voter a rival, so drop its requests.
                self.session.drop_where(|(from, ..)| from == voter);
            }
        }
        self.run_until(|sim| waiting_voters(sim).is_empty());
    }

    /// Makes the node's links deliver every message, unless they are down altogether.
    fn stop_random_loss(&mut self) {
        let node = self.node;
        for (from, to) in self.session.sim().ids().filter(|&id| id != node).flat_map(|id| [(node, id), (id, node)]) {
            let link = self.session.sim().link(from, to);
            // `PPM` parts per million are a loss of 100%.
            if (1..PPM).contains(&link.loss_ppm) {
                self.session.apply(Command::SetLink {
                    link: Some((from, to)),
                    conditions: LinkConditions { loss_ppm: 0, ..link },
                });
            }
        }
    }

    /// Finishes the election that the node is in, if any, and starts up to `max_elections` more, until it wins. With
    /// `is_instant`, the vote messages are delivered at once, ahead of all other events.
    fn elect(&mut self, max_elections: u32, is_instant: bool) {
        let node = self.node;
        let leads = |sim: &Sim| role(sim, node) == Some(RoleKind::Leader);
        for attempt in 0..=max_elections {
            if attempt > 0 {
                self.session.time_out(node);
            } else if !matches!(role(self.session.sim(), node), Some(RoleKind::Candidate | RoleKind::Prospective)) {
                continue;
            }
            if is_instant {
                // Messages are delivered in waves, so that a request that is retried indefinitely does not delay the
                // others.
                for _ in 0..WAVES_MAX {
                    self.session.finish_work(BUDGET, |sim, _| !leads(sim));
                    self.session.deliver_where(|sim, message| !leads(sim) && is_vote_message(sim, node, message));
                }
            } else {
                let deadline_us = self.session.playhead_us() + self.session.base().protocol.longest_timeout_us();
                self.run_until(|sim| {
                    leads(sim)
                        || sim.now_us() > deadline_us
                        || !in_flight(sim).any(|message| is_vote_message(sim, node, message))
                            && !sim.ids().any(|id| is_working(sim, id))
                });
            }
            if self.leads() {
                return;
            }
        }
    }

    /// Makes all nodes reachable, and removes the other leaders and their messages. With `is_thorough`, it also
    /// restarts the followers, so that they forget their leader, and makes the links fast and reliable.
    fn remove_obstacles(&mut self, is_thorough: bool) {
        for replica in self.session.sim().ids() {
            let is_rival = replica != self.node
                && matches!(role(self.session.sim(), replica), Some(RoleKind::Leader | RoleKind::Candidate));
            if is_rival || is_thorough || self.session.sim().is_paused(replica) {
                self.session.apply(Command::Crash { replica, keep_unflushed: true });
            }
            // This has no effect on a node that is running.
            self.session.apply(Command::Restart { replica, is_wiped: false });
        }
        if is_thorough || !self.leads() {
            self.session.drop_where(|_| true);
        }
        self.session.apply(Command::Heal);
        if is_thorough {
            let conditions =
                LinkConditions { latency_min_us: 5_000, latency_max_us: 5_000, ..LinkConditions::default() };
            self.session.apply(Command::SetLink { link: None, conditions });
        }
    }

    /// Appends an entry that conflicts with everything the leader lacks, and replicates it to all voters.
    fn replicate(&mut self, is_goal_reached: &impl Fn(&Sim) -> bool) -> bool {
        let (replica, sim) = (self.node, self.session.sim());
        let last_entries =
            sim.ids().filter_map(|id| sim.log(id)).filter_map(|log| log.get(log.end_offset().checked_sub(1)?));
        let last_values = last_entries
            .filter_map(|entry| if let Payload::Set { value, .. } = entry.payload { Some(value) } else { None });
        // The new entry gets a value that sets it apart from the last entry of every log.
        let value = last_values.max().unwrap_or(0).wrapping_add(1);
        let new_offset = sim.log(replica).map_or(0, crate::raft::Log::end_offset);
        self.session.apply(Command::Append { replica, key: 0, value, count: 1 });
        let is_replicated = |sim: &Sim| {
            let entry = sim.log(replica).and_then(|log| log.get(new_offset));
            is_goal_reached(sim)
                || entry.is_some_and(|entry| sim.voters().all().without(holders(sim, new_offset, entry)).is_empty())
        };
        self.run_until(|sim| is_replicated(sim) || role(sim, replica) != Some(RoleKind::Leader));
        is_replicated(self.session.sim())
    }
}

impl Session {
    /// A continuation in which `node` leads and every voter has its log, or `is_goal_reached` holds before that.
    pub fn takeover(&self, node: ReplicaId, is_goal_reached: impl Fn(&Sim) -> bool) -> Option<Self> {
        self.continue_with_leader(node, |campaign| campaign.replicate(&is_goal_reached))
    }

    /// A continuation in which `node` leads and commits all entries of its log.
    #[must_use]
    pub fn commit_log_of(&self, node: ReplicaId) -> Option<Self> {
        let end_offset = stored_log(self.sim(), node)?.end_offset();
        let is_committed = |sim: &Sim| sim.status(node).and_then(|status| status.committed) >= Some(end_offset);
        self.ending_at(self.position()).continue_with_leader(node, |campaign| {
            if campaign.replicate(&is_committed) {
                campaign.run_until(|sim| is_committed(sim) || role(sim, node) != Some(RoleKind::Leader));
            }
            is_committed(campaign.session.sim())
        })
    }

    /// A continuation in which `node` leads, and then `reach_goal` succeeds. It first tries with the fewest
    /// interventions.
    fn continue_with_leader(&self, node: ReplicaId, reach_goal: impl Fn(&mut Campaign) -> bool) -> Option<Self> {
        [false, true].into_iter().find_map(|is_thorough| {
            let mut campaign = Campaign { session: self.detached(), node, drops_while_waiting: false };
            campaign.remove_obstacles(is_thorough);
            if !campaign.leads() {
                let obstacle = prospect(campaign.session.sim(), campaign.session.playhead_us(), node).because;
                if matches!(obstacle, QuestionAnswer::LogBehind { .. } | QuestionAnswer::IsObserver) {
                    return None;
                }
                let is_instant = false;
                campaign.elect(ELECTIONS_MAX, is_instant);
            }
            (campaign.leads() && reach_goal(&mut campaign)).then_some(campaign.session)
        })
    }

    /// Whether no voter holds an entry any more.
    pub fn is_overwritten(sim: &Sim, offset: u64, entry: Entry) -> bool {
        holders(sim, offset, entry).intersection(sim.voters().all()).is_empty()
    }

    /// This run, continued to the end of a demonstration. `None` if the strategy does not produce the predicted result.
    #[must_use]
    pub fn demonstrate(&self, demonstration: Demonstration) -> Option<Self> {
        match demonstration {
            Demonstration::Election(node) => {
                // `prospect` predicts the election, and `because` is what would keep the node from winning.
                let should_win = prospect(self.sim(), self.playhead_us(), node).because == QuestionAnswer::Nothing;
                // Each attempt interferes more with the run than the one before.
                [(false, false), (true, false), (true, true)].into_iter().find_map(
                    |(is_instant, drops_while_waiting)| {
                        let mut campaign = Campaign { session: self.detached(), node, drops_while_waiting };
                        if drops_while_waiting {
                            campaign.stop_random_loss();
                        }
                        if should_win {
                            campaign.await_timeouts();
                        }
                        campaign.elect(if should_win { ELECTIONS_MAX } else { 1 }, is_instant);
                        // A node that is shutting down resigns in the event that elects it.
                        let mut marks = campaign.session.marks().iter().filter(|mark| mark.step > self.position());
                        let has_won = marks.any(|mark| {
                            mark.replica == node && matches!(mark.kind, MarkKind::Became { role: RoleKind::Leader, .. })
                        });
                        (has_won == should_win && campaign.session.position() > self.position())
                            .then_some(campaign.session)
                    },
                )
            }
            Demonstration::Overwrite { by, offset, entry } => {
                let is_overwritten = |sim: &Sim| Self::is_overwritten(sim, offset, entry);
                self.takeover(by, is_overwritten).filter(|session| is_overwritten(session.sim()))
            }
        }
    }
}
