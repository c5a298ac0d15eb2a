//! Continues a run so that a chosen node starts an election, or overwrites the entries that it lacks. Only faults that
//! Raft tolerates are used: timeouts, delayed or lost messages, crashes and restarts.

use super::Session;
use crate::explain::{Because, holders, is_loyal_until_timer, prospect};
use crate::raft::{Entry, Payload, Replica, ReplicaId, RoleKind, Traffic, Verdict};
use crate::sim::{Command, EventName, LinkConditions, Marked, PPM, Sim};

/// The most events of one phase.
const EVENTS_MAX: u32 = 4_000;
/// A candidate may need several elections to learn the current term before it wins.
const ELECTIONS_MAX: u32 = 12;
/// An election takes four waves of messages with a pre-vote, and those of an earlier one may precede them.
const WAVES_MAX: u32 = 8;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Demonstration {
    /// The node starts an election, which it wins or loses.
    Election(ReplicaId),
    /// The node becomes the leader and overwrites an entry.
    Overwrite { by: ReplicaId, offset: u64, entry: Entry },
}

struct Script {
    run: Session,
    node: ReplicaId,
    /// Whether messages are dropped while it waits, so that no log changes before the election.
    is_undisturbed: bool,
}

fn is_vote_message(sim: &Sim, node: ReplicaId, event: EventName) -> bool {
    sim.flights().any(|(key, flight)| {
        EventName::from((key.from, key.to, key.number, key.is_copy)) == event
            && node == if flight.message.summary().verdict == Verdict::Asks { key.from } else { key.to }
            && !sim.is_paused(key.to)
            && flight.message.summary().traffic() == Traffic::Votes
    })
}

fn vote_messages(sim: &Sim, node: ReplicaId) -> Vec<EventName> {
    sim.pending().into_iter().map(|next| next.name).filter(|&event| is_vote_message(sim, node, event)).collect()
}

fn is_working(sim: &Sim, id: ReplicaId) -> bool {
    sim.has_unfinished_work(id) && !sim.is_paused(id)
}

fn role(sim: &Sim, node: ReplicaId) -> Option<RoleKind> {
    sim.replica(node).map(|replica| replica.status().role)
}

impl Script {
    /// Applies a command if it is possible.
    fn attempt(&mut self, command: Command) -> bool {
        self.run.act_without_undo(command).is_ok()
    }

    fn leads(&self) -> bool {
        role(self.run.sim(), self.node) == Some(RoleKind::Leader)
    }

    /// Runs until a condition holds, and postpones the election timeouts of all other nodes.
    fn run_until(&mut self, is_reached: impl Fn(&Sim) -> bool) {
        let after_us = u32::try_from(self.run.base().protocol.longest_timeout_us()).unwrap_or(u32::MAX);
        for _ in 0..EVENTS_MAX {
            let sim = self.run.sim();
            let Some(next) = sim.next_event().filter(|_| !is_reached(sim)) else { return };
            let is_rival = next.replica != self.node && sim.campaign(next.replica) == Some(next.name);
            let diversion = match next.name {
                event if is_rival => Some(Command::PushBack { event, by_us: after_us }),
                EventName::Delivery { from, to, number, is_copy } if self.is_undisturbed => {
                    Some(Command::Drop { from, to, number, is_copy })
                }
                _ => None,
            };
            if !diversion.is_some_and(|command| self.attempt(command)) && !self.run.step() {
                return;
            }
        }
    }

    /// Waits until the voters that the node needs have timed out on a leader that is gone.
    fn await_timeouts(&mut self) {
        let node = self.node;
        let waiting = |sim: &Sim| prospect(sim, sim.now_us(), node).after;
        for voter in waiting(self.run.sim()).iter() {
            let sim = self.run.sim();
            if let Some(event) = sim.campaign(voter).filter(|_| is_loyal_until_timer(sim, voter, node)) {
                self.attempt(Command::RunNow { event });
                self.drop_messages(|from| from == voter);
            }
        }
        self.run_until(|sim| waiting(sim).is_empty());
    }

    /// Makes the node's links deliver every message, unless they are down altogether.
    fn stop_random_loss(&mut self) {
        let node = self.node;
        for (from, to) in self.run.sim().ids().filter(|&id| id != node).flat_map(|id| [(node, id), (id, node)]) {
            let link = self.run.sim().link(from, to);
            if (1..PPM).contains(&link.loss_ppm) {
                self.attempt(Command::SetLink {
                    link: Some((from, to)),
                    conditions: LinkConditions { loss_ppm: 0, ..link },
                });
            }
        }
    }

    fn drop_messages(&mut self, is_from: impl Fn(ReplicaId) -> bool) {
        for next in self.run.sim().pending() {
            if let EventName::Delivery { from, to, number, is_copy } = next.name
                && is_from(from)
            {
                self.attempt(Command::Drop { from, to, number, is_copy });
            }
        }
    }

    /// Ends all syncs and other work at once, and runs the tasks that have waited for them.
    fn end_work(&mut self) {
        for _ in 0..EVENTS_MAX {
            let sim = self.run.sim();
            let Some(id) = sim.ids().find(|&id| is_working(sim, id)).filter(|_| !self.leads()) else { return };
            if !sim.work_event(id).is_some_and(|event| self.attempt(Command::RunNow { event })) && !self.run.step() {
                return;
            }
        }
    }

    /// Holds elections until the node wins. With `is_instant`, their messages overtake everything else.
    fn elect(&mut self, elections: u32, is_instant: bool) {
        let node = self.node;
        for election in 0..=elections {
            if election > 0
                && let Some(event) = self.run.sim().campaign(node)
            {
                self.attempt(Command::RunNow { event });
            }
            if election == 0 && !matches!(role(self.run.sim(), node), Some(RoleKind::Candidate | RoleKind::Prospective))
            {
                continue;
            }
            if is_instant {
                // In waves, so that a request that is retried without end does not hold up the others.
                for _ in 0..WAVES_MAX {
                    self.end_work();
                    for event in vote_messages(self.run.sim(), node) {
                        if !self.leads() {
                            self.attempt(Command::RunNow { event });
                        }
                    }
                }
            } else {
                let limit_us = self.run.playhead_us() + self.run.base().protocol.longest_timeout_us();
                self.run_until(|sim| {
                    role(sim, node) == Some(RoleKind::Leader)
                        || sim.now_us() > limit_us
                        || vote_messages(sim, node).is_empty() && !sim.ids().any(|id| is_working(sim, id))
                });
            }
            if self.leads() {
                return;
            }
        }
    }

    /// Makes all nodes reachable, and removes the other leaders and their messages. With `is_thorough`, it also restarts
    /// the followers, so that they forget their leader, and makes the links fast and reliable.
    fn clear_the_way(&mut self, is_thorough: bool) {
        for replica in self.run.sim().ids() {
            let is_rival = replica != self.node
                && matches!(role(self.run.sim(), replica), Some(RoleKind::Leader | RoleKind::Candidate));
            if is_rival || is_thorough || self.run.sim().is_paused(replica) {
                self.attempt(Command::Crash { replica, keep_unflushed: true });
            }
            self.attempt(Command::Restart { replica, is_wiped: false });
        }
        if is_thorough || !self.leads() {
            self.drop_messages(|_| true);
        }
        self.attempt(Command::Heal);
        if is_thorough {
            let conditions =
                LinkConditions { latency_min_us: 5_000, latency_max_us: 5_000, ..LinkConditions::default() };
            self.attempt(Command::SetLink { link: None, conditions });
        }
    }

    /// Appends an entry that conflicts with everything the leader lacks, and replicates it to all voters.
    fn replicate(&mut self, is_enough: &impl Fn(&Sim) -> bool) -> bool {
        let (replica, sim) = (self.node, self.run.sim());
        let newest = sim.ids().filter_map(|id| sim.log(id)).filter_map(|log| log.get(log.end_offset().checked_sub(1)?));
        let values =
            newest.filter_map(|entry| if let Payload::Set { value, .. } = entry.payload { Some(value) } else { None });
        let (value, end) =
            (values.max().unwrap_or(0).wrapping_add(1), sim.log(replica).map_or(0, crate::raft::Log::end_offset));
        self.attempt(Command::Append { replica, key: 0, value, count: 1 });
        let is_replicated = |sim: &Sim| {
            let entry = sim.log(replica).and_then(|log| log.get(end));
            is_enough(sim) || entry.is_some_and(|entry| sim.voters().all().without(holders(sim, end, entry)).is_empty())
        };
        self.run_until(|sim| is_replicated(sim) || role(sim, replica) != Some(RoleKind::Leader));
        is_replicated(self.run.sim())
    }
}

impl Session {
    /// A continuation in which `node` leads and every voter has its log, or `is_enough` holds before that.
    pub(crate) fn takeover(&self, node: ReplicaId, is_enough: impl Fn(&Sim) -> bool) -> Option<Self> {
        [false, true].into_iter().find_map(|is_thorough| {
            let mut script = Script { run: self.detached(), node, is_undisturbed: false };
            script.clear_the_way(is_thorough);
            if !script.leads() {
                let because = prospect(script.run.sim(), script.run.playhead_us(), node).because;
                if matches!(because, Because::LogBehind { .. } | Because::IsObserver) {
                    return None;
                }
                script.elect(ELECTIONS_MAX, false);
            }
            (script.leads() && script.replicate(&is_enough)).then_some(script.run)
        })
    }

    /// Whether no voter holds an entry any more.
    pub(crate) fn is_overwritten(sim: &Sim, offset: u64, entry: Entry) -> bool {
        holders(sim, offset, entry).intersection(sim.voters().all()).is_empty()
    }

    /// This run, continued to the end of a demonstration. `None` if the script does not produce the predicted result.
    #[doc(hidden)]
    #[must_use]
    pub fn demonstrate(&self, demonstration: Demonstration) -> Option<Self> {
        match demonstration {
            Demonstration::Election(node) => {
                let wins = prospect(self.sim(), self.playhead_us(), node).because == Because::Nothing;
                [(false, false), (true, false), (true, true)].into_iter().find_map(|(is_instant, is_undisturbed)| {
                    let mut script = Script { run: self.detached(), node, is_undisturbed };
                    if is_undisturbed {
                        script.stop_random_loss();
                    }
                    if wins {
                        script.await_timeouts();
                    }
                    script.elect(if wins { ELECTIONS_MAX } else { 1 }, is_instant);
                    // A node that is shutting down resigns in the event that elects it.
                    let mut marks = script.run.marks().iter().filter(|mark| mark.step > self.position());
                    let has_won = marks.any(|mark| {
                        mark.replica == node && matches!(mark.what, Marked::Became { role: RoleKind::Leader, .. })
                    });
                    (has_won == wins && script.run.position() > self.position()).then_some(script.run)
                })
            }
            Demonstration::Overwrite { by, offset, entry } => {
                let is_overwritten = |sim: &Sim| Self::is_overwritten(sim, offset, entry);
                self.takeover(by, is_overwritten).filter(|run| is_overwritten(run.sim()))
            }
        }
    }
}
