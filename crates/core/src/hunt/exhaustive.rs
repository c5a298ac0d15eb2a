//! Explores all event orders in a small cluster, breadth first.
//!
//! Time does not advance. Each transition takes effect immediately: a message is delivered, a node starts an election,
//! a leader accepts a write, or a node restarts from its disk. A message that is never delivered models loss or delay.
//! Because the search is breadth first, the first run that violates a safety property has the fewest transitions.
//! States with equal replicas and equal messages in flight are merged.

use super::replay::{FoundRun, SearchFinding};
use crate::raft::{Encoder, Replica, ReplicaId, RoleKind, encode_entry};
use crate::scenario::Run;
use crate::session::Session;
use crate::sim::{Command, Durations, EventName, NetworkMessage, Placed, Sim};
use std::collections::BTreeSet;

/// The limits that make the state space finite.
#[derive(Clone, Copy, Debug)]
pub struct Bounds {
    /// A node starts no more elections once it has reached this epoch or term.
    pub epochs: u32,
    /// The maximum number of writes.
    pub writes: u8,
    /// The maximum number of restarts.
    pub restarts: u8,
}

/// A state that was reached.
#[derive(Clone, Debug)]
struct State {
    sim: Sim,
    /// The state's index in [`ExhaustiveSearch::predecessors`].
    index: usize,
    write_count: u8,
    restart_count: u8,
    /// Every leader so far, with its epoch. The safety properties depend on this history too.
    leaders: Vec<(u32, ReplicaId)>,
}

/// A breadth-first search of a cluster's states, which advances one level at a time.
#[derive(Debug)]
pub struct ExhaustiveSearch {
    run: Run,
    bounds: Bounds,
    /// The states of the current level.
    frontier: Vec<State>,
    /// The digests of all visited states.
    seen_digests: BTreeSet<u64>,
    /// For each state, the index of its predecessor and the command that led to it. The first entry stands for the
    /// initial state, and is never read.
    predecessors: Vec<(usize, Command)>,
    depth: u32,
}

impl ExhaustiveSearch {
    /// Starts a search at the initial state. Disk durations are ignored, because no time passes and every order is
    /// tried anyway.
    ///
    /// # Panics
    /// If `run` was not validated.
    #[must_use]
    pub fn of(mut run: Run, bounds: Bounds) -> Self {
        run.extensions.disk.durations = Durations::default();
        let sim = Session::from_run(run.clone()).expect("the record is good").sim().clone();
        let initial_state = State { sim, index: 0, write_count: 0, restart_count: 0, leaders: Vec::new() };
        let seen_digests = BTreeSet::from([digest(&initial_state)]);
        Self {
            run,
            bounds,
            frontier: vec![initial_state],
            seen_digests,
            predecessors: vec![(0, Command::Heal)],
            depth: 0,
        }
    }

    /// The number of distinct states visited.
    #[must_use]
    pub fn states(&self) -> usize {
        self.seen_digests.len()
    }

    /// The number of transitions from the initial state to the current level.
    #[must_use]
    pub const fn depth(&self) -> u32 {
        self.depth
    }

    /// Whether no states remain to be expanded.
    #[must_use]
    pub const fn is_over(&self) -> bool {
        self.frontier.is_empty()
    }

    /// Expands the current level. Stops at the first violation of a safety property, and returns its run.
    pub fn explore(&mut self) -> Option<FoundRun> {
        self.depth += 1;
        for state in std::mem::take(&mut self.frontier) {
            for command in enabled_transitions(&state, self.bounds) {
                let mut successor = state.clone();
                if apply_transition(&mut successor.sim, command).is_none() {
                    continue;
                }
                successor.write_count += u8::from(matches!(command, Command::Append { .. }));
                successor.restart_count += u8::from(matches!(command, Command::Crash { .. }));
                for id in successor.sim.ids() {
                    let leader_status = successor.sim.status(id).filter(|status| status.role == RoleKind::Leader);
                    let leadership = leader_status.map(|status| (status.epoch, id));
                    successor.leaders.extend(leadership.filter(|leadership| !successor.leaders.contains(leadership)));
                }
                successor.leaders.sort();
                let violated_property = successor.sim.violations().first().map(|violation| violation.property);
                if violated_property.is_none() && !self.seen_digests.insert(digest(&successor)) {
                    continue;
                }
                successor.index = self.predecessors.len();
                self.predecessors.push((state.index, command));
                if let Some(property) = violated_property {
                    return Some(FoundRun::new(SearchFinding::Violation(property), self.run_to(successor.index)));
                }
                self.frontier.push(successor);
            }
        }
        None
    }

    /// The run that leads to a state.
    fn run_to(&self, mut index: usize) -> Run {
        let mut path = Vec::new();
        while index > 0 {
            let (predecessor, command) = self.predecessors[index];
            path.push(command);
            index = predecessor;
        }
        let mut sim = Session::from_run(self.run.clone()).expect("the record is good").sim().clone();
        let mut commands = Vec::new();
        for command in path.into_iter().rev() {
            commands.extend(apply_transition(&mut sim, command).into_iter().flatten());
        }
        Run { commands, position: sim.steps(), ..self.run.clone() }
    }
}

/// The transitions that are enabled in a state.
fn enabled_transitions(state: &State, bounds: Bounds) -> Vec<Command> {
    let sim = &state.sim;
    let mut transitions = Vec::new();
    for event in sim.pending() {
        let starts_election = |replica: ReplicaId, timer| {
            let is_within_bounds = sim.status(replica).is_some_and(|status| status.epoch < bounds.epochs);
            is_within_bounds && sim.replica(replica).is_some_and(|node| node.campaigns_on() == Some(timer))
        };
        let is_transition = match event.name {
            EventName::Delivery { .. } => true,
            EventName::Timer { replica, timer, .. } => starts_election(replica, timer),
            EventName::Task { .. } | EventName::Client { .. } => false,
        };
        if is_transition {
            transitions.push(Command::RunNow { event: event.name });
        }
    }
    for replica in sim.ids() {
        let is_leader = sim.status(replica).is_some_and(|status| status.role == RoleKind::Leader);
        if is_leader && state.write_count < bounds.writes {
            transitions.push(Command::Append { replica, key: 0, value: u64::from(state.write_count) + 1, count: 1 });
        }
        if state.restart_count < bounds.restarts {
            transitions.push(Command::Crash { replica, keep_unflushed: false });
        }
    }
    transitions
}

/// The commands of a transition. A crash is followed by a restart, because a node that stays down is equivalent to one
/// that gets no more events.
fn transition_commands(command: Command) -> impl Iterator<Item = Command> {
    let restart = match command {
        Command::Crash { replica, .. } => Some(Command::Restart { replica, is_wiped: false }),
        _ => None,
    };
    std::iter::once(command).chain(restart)
}

/// Applies a transition and runs the events that are due immediately. Returns the applied commands, or `None` if the
/// transition is impossible.
fn apply_transition(sim: &mut Sim, command: Command) -> Option<Vec<Placed>> {
    let mut applied_commands = Vec::new();
    for command in transition_commands(command) {
        // The command is recorded as a user's command at the current step and at time 0, where the clock stays.
        let placed_command = Placed::manual(sim.steps(), 0, command);
        sim.perform(placed_command).ok()?;
        applied_commands.push(placed_command);
        while sim.next_due_us() == 0 && sim.step() {}
    }
    Some(applied_commands)
}

/// A digest of everything that determines a state's successors, excluding times.
fn digest(state: &State) -> u64 {
    let sim = &state.sim;
    let mut encoder = Encoder::default();
    encoder.u8(state.write_count);
    encoder.u8(state.restart_count);
    for &(epoch, leader) in &state.leaders {
        encoder.u32(epoch);
        encoder.u8(leader.0);
    }
    for id in sim.ids() {
        if let Some(replica) = sim.replica(id) {
            let mut replica = replica.clone();
            replica.timers_mut().forget_times();
            replica.encode(&mut encoder);
        }
    }
    let flights = sim.flights().filter_map(|(key, flight)| {
        let NetworkMessage::Peer(message) = &flight.message else { return None };
        let mut encoder = Encoder::default();
        message.encode(&mut encoder);
        Some([u64::from(key.from.0), u64::from(key.to.0), encoder.digest(0)])
    });
    let mut flights: Vec<[u64; 3]> = flights.collect();
    // Messages can be delivered in any order, so the order in which they were sent must not distinguish states.
    flights.sort_unstable();
    for flight in flights {
        flight.into_iter().for_each(|part| encoder.u64(part));
    }
    (0..).map_while(|offset| sim.ever_committed(offset)).for_each(|entry| encode_entry(entry, &mut encoder));
    encoder.digest(0)
}
