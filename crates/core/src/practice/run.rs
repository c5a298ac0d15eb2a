//! The simulated cluster from which [practice problems](super) are taken: five nodes under random faults. Logs stay
//! short and terms have one digit, so that a student can take in the state at a glance.

use super::random::RandomStream;
use crate::order::Order;
use crate::raft::classic::{AppendEntries, ClassicMessage, ClassicReplica, ClassicSettings, RuleOptions};
use crate::raft::{Either, ProtocolSettings, ReplicaId, RoleKind};
use crate::scenario;
use crate::sim::{Command, Extensions, FlightName, Groups, NetworkMessage, Placed, Sim, SimSettings};
use std::sync::LazyLock;

const ENTRIES_MAX: u64 = 8;
const TERM_MAX: u32 = 8;
const STEPS_MAX: u64 = 400;

static BASE_RUN: LazyLock<scenario::Run> =
    LazyLock::new(|| scenario::Run::from_json(include_str!("cluster.json")).expect("cluster.json is a valid scenario"));

/// The settings with every rule enabled.
pub(super) fn correct_settings() -> &'static ClassicSettings {
    let ProtocolSettings::Classic(settings) = &BASE_RUN.protocol else { unreachable!("cluster.json specifies Raft") };
    settings
}

/// A simulation that records its commands, so that the student can replay it.
#[derive(Clone)]
pub(super) struct PracticeRun {
    pub sim: Sim,
    commands: Vec<Placed>,
    /// The value of the next client command.
    value: u64,
}

impl PracticeRun {
    pub fn new(seed: u64, disabled_rules: RuleOptions) -> Self {
        let scenario::Run { replicas, links, client, .. } = *BASE_RUN;
        let protocol =
            ProtocolSettings::Classic(ClassicSettings { options: disabled_rules, ..correct_settings().clone() });
        let settings = SimSettings { replicas, seed, links, client, protocol, disks: Vec::new() };
        let sim = Sim::with_extensions(settings, Extensions::default());
        Self { sim, commands: Vec::new(), value: 1 }
    }

    /// The run so far, positioned at its end.
    pub fn to_run(&self) -> scenario::Run {
        scenario::Run {
            seed: self.sim.settings().seed,
            protocol: self.sim.settings().protocol.clone(),
            commands: self.commands.to_vec(),
            position: self.sim.steps(),
            ..BASE_RUN.clone()
        }
    }

    pub fn replica(&self, id: ReplicaId) -> Option<&ClassicReplica> {
        if let Either::Classic(replica) = self.sim.replica(id)? { Some(replica) } else { None }
    }

    pub fn is_leader(&self, id: ReplicaId) -> bool {
        self.replica(id).is_some_and(|replica| replica.role().kind() == RoleKind::Leader)
    }

    /// The messages in flight, in a fixed order.
    pub fn flight_names(&self) -> Vec<FlightName> {
        let mut flights: Vec<_> =
            self.sim.flights().map(|(key, _)| (key.from, key.to, key.number, key.is_copy)).collect();
        flights.order();
        flights
    }

    /// Applies a command, unless the state does not allow it.
    pub fn apply(&mut self, command: Command) {
        let placed_command = Placed::manual(self.sim.steps(), self.sim.now_us(), command);
        if self.sim.perform(placed_command).is_ok() {
            self.commands.push(placed_command);
        }
    }

    pub fn drop_messages(&mut self) {
        for (from, to, number, is_copy) in self.flight_names() {
            self.apply(Command::Drop { from, to, number, is_copy });
        }
    }

    /// Fires a node's election timer now, if it has one.
    pub fn time_out(&mut self, id: ReplicaId) {
        if let Some(event) = self.sim.campaign(id) {
            self.apply(Command::RunNow { event });
        }
    }

    /// Gives a leader some client commands.
    pub fn write(&mut self, replica: ReplicaId, count: u8) {
        self.apply(Command::Append { replica, key: 0, value: self.value, count });
        self.value += u64::from(count);
    }

    /// Whether the run has too many steps or terms, or a node is down because a disabled rule has made it fail.
    pub fn is_over(&self) -> bool {
        self.sim.steps() >= STEPS_MAX
            || self.sim.ids().any(|id| self.replica(id).is_none_or(|replica| replica.term() > TERM_MAX))
    }

    /// Sometimes injects a fault or a client command.
    pub fn disturb(&mut self, random: &mut RandomStream) {
        if let Some(command) = self.random_command(random) {
            self.apply(command);
        }
    }

    /// A random write, timeout or network fault, or most often `None`. The ranges are percentages.
    pub fn random_command(&mut self, random: &mut RandomStream) -> Option<Command> {
        let ids = self.sim.ids();
        Some(match random.below(100) {
            0..7 => {
                let replica = random.pick(ids.filter(|&id| self.is_leader(id)))?;
                let (count, value, leader) = (random.pick([1, 1, 2])?, self.value, self.replica(replica)?);
                // In term n, a log has at most n + 3 entries. Otherwise the first leader could reach `ENTRIES_MAX`, and
                // later leaders could append nothing.
                if leader.last_index() + u64::from(count) > ENTRIES_MAX.min(u64::from(leader.term()) + 3) {
                    return None;
                }
                self.value += u64::from(count);
                Command::Append { replica, key: 0, value, count }
            }
            // A random node's election timer fires early.
            7..9 => Command::RunNow { event: self.sim.campaign(random.pick(ids)?)? },
            // The leader and a random node, which may be the leader again, are cut off from the rest.
            9..12 => {
                let mut groups = Groups::default();
                let (leader, _) = self.sim.leader()?;
                groups.put(leader, 1);
                groups.put(random.pick(ids)?, 1);
                Command::Partition { groups }
            }
            12..15 => Command::Heal,
            roll @ 15..31 => {
                let (from, to, number, is_copy) = random.pick(self.flight_names())?;
                let by_us = (1 + random.below(8)) * 100_000;
                match roll {
                    15..23 => Command::Drop { from, to, number, is_copy },
                    23..29 => Command::Delay { from, to, number, is_copy, by_us },
                    _ => Command::Duplicate { from, to, number, after_us: by_us },
                }
            }
            // A late copy of an AppendEntries, because entries that arrive after their successors are otherwise rare.
            31..37 => {
                let has_entries = |flight_name: &FlightName| {
                    self.sim.flights().any(|(key, flight)| {
                        let NetworkMessage::Peer(Either::Classic(message)) = &flight.message else { return false };
                        (key.from, key.to, key.number, key.is_copy) == *flight_name
                            && matches!(message, ClassicMessage::AppendEntries(AppendEntries { entries: Some(_), .. }))
                    })
                };
                let (from, to, number, _) = random.pick(self.flight_names().into_iter().filter(has_entries))?;
                Command::Duplicate { from, to, number, after_us: (1 + random.below(4)) * 100_000 }
            }
            _ => return None,
        })
    }
}
