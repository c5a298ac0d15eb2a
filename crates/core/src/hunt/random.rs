//! Tests a cluster by injecting random faults and requests while it runs, until a safety property is violated.
//!
//! Faulty phases, with frequent crashes, partitions and early timeouts, alternate with calm ones, in which the cluster
//! can recover. The faults stay within what the protocol claims to tolerate, so a violation points to a bug or to a
//! changed rule.
//!
//! The `draw_*` methods choose a command at random. If it needs preparation, such as the crash before a restart, they
//! perform that at once and return the last command.

use super::draw::{self, random_command};
use super::replay::{FoundRun, SearchFinding};
use crate::executor::NEVER;
use crate::raft::{MemberChange, ReplicaId, ReplicaSet, RoleKind, StateMachineRequest, TimerKind};
use crate::scenario::Run;
use crate::session::Session;
use crate::sim::{
    ClientOptions, Command, Durations, EventName, Groups, LinkConditions, PPM, Placed, Property, Sim, Stream, Writes,
    scale,
};

/// The length of each phase, in events. Faulty and calm phases alternate.
const PHASE_EVENTS: u64 = 500;
/// The mean number of events between the commands of a calm phase.
const CALM_INTERVAL_EVENTS: u32 = 60;

/// The node whose election timer this event fires, if any.
fn election_timer_node(event: EventName) -> Option<ReplicaId> {
    match event {
        EventName::Timer { replica, timer, .. } if timer.kind == TimerKind::Election => Some(replica),
        _ => None,
    }
}

/// A run in progress that injects random faults.
#[derive(Clone, Debug)]
pub struct RandomRun {
    /// The settings with which the run started.
    run: Run,
    sim: Sim,
    /// The commands so far, each with its step and time, from which the run can be replayed.
    commands: Vec<Placed>,
    random: Stream,
    /// Whether disks may be lost.
    may_wipe_disks: bool,
    /// Whether reads use leases, which assume bounded clock drift.
    has_leases: bool,
    /// Whether election timers must not fire early. Leases are safe only under that assumption. It is dropped if a rule
    /// is disabled, because safety is then not guaranteed anyway.
    forbids_early_timeouts: bool,
    /// The mean number of events between faults in a faulty phase.
    fault_interval_events: u32,
}

impl RandomRun {
    /// Starts a run in which two clients write continuously.
    ///
    /// # Panics
    /// If `run` was not validated.
    #[must_use]
    pub fn starting_from(run: Run) -> Self {
        let sim = Session::from_run(run.clone()).expect("the record is good").sim().clone();
        // The constants only select a random stream that is independent of the simulation's own.
        let random = Stream::of_link(run.seed ^ 0x4855_4e54, ReplicaId(20), ReplicaId(21));
        // If voters are identified by their directory ids, a node with a new disk is a different voter, so safety still
        // holds.
        let may_wipe_disks = run.protocol.knows_disks();
        let has_leases = run.protocol.has_leases();
        let forbids_early_timeouts = has_leases && run.protocol.switched_off().is_empty();
        let mut random_run = Self {
            run,
            sim,
            commands: Vec::new(),
            random,
            may_wipe_disks,
            has_leases,
            forbids_early_timeouts,
            // Drawn below, once the random stream is in place.
            fault_interval_events: 0,
        };
        random_run.fault_interval_events = [3, 6, 12, 30][random_run.random_below(4) as usize];
        let has_client_sessions = random_run.run.protocol.answers_clients();
        let second_client_writes = if has_client_sessions { Writes::AddOnce } else { Writes::Set };
        for (client, writes) in [(0, Writes::Set), (1, second_client_writes)] {
            let options = ClientOptions { timeout_ms: 400, writes, ..ClientOptions::default() };
            random_run.try_perform(Command::AddClient { options });
            random_run.try_perform(Command::SetRate { client, every_us: 90_000 });
        }
        random_run
    }

    /// How many events have happened.
    #[must_use]
    pub const fn events(&self) -> u64 {
        self.sim.steps()
    }

    /// The run with its commands so far, at the current position.
    #[must_use]
    pub fn run(&self) -> Run {
        Run { commands: self.commands.clone(), position: self.sim.steps(), ..self.run.clone() }
    }

    /// The current state of the cluster, including the trace of the last step.
    #[must_use]
    pub const fn sim(&self) -> &Sim {
        &self.sim
    }

    /// Runs up to `events` more events. If one violates a safety property, stops there and returns the run.
    pub fn advance(&mut self, events: u64) -> Option<FoundRun> {
        let end_step = self.events() + events;
        while self.events() < end_step && self.step() {
            let violation = self.sim.violations().iter().find(|violation| self.guarantees(violation.property));
            if let Some(violation) = violation {
                return Some(FoundRun::new(SearchFinding::Violation(violation.property), self.run()));
            }
        }
        None
    }

    /// Runs the next event, possibly after injecting a fault. All faults are repaired after each faulty phase, so that
    /// the cluster can make progress. Returns false if nothing more can happen.
    pub fn step(&mut self) -> bool {
        let (events_into_phase, is_faulty_phase) =
            (self.events() % PHASE_EVENTS, (self.events() / PHASE_EVENTS).is_multiple_of(2));
        if events_into_phase == 0 && !is_faulty_phase {
            self.repair_all();
        }
        if self.random_below(if is_faulty_phase { self.fault_interval_events } else { CALM_INTERVAL_EVENTS }) == 0 {
            if is_faulty_phase && self.has_slow_disks() && self.random_below(4) == 0 {
                let command = self.draw_disk_fault();
                self.try_perform(command);
            }
            let command = if is_faulty_phase { self.draw_fault() } else { self.draw_change() };
            self.try_perform(command);
        }
        if self.sim.next_due_us() < NEVER && self.sim.step() {
            return true;
        }
        // No event is pending, so restart a node that is down.
        let down_node = self.sim.ids().find(|&id| self.sim.replica(id).is_none()).unwrap_or(ReplicaId(0));
        self.try_perform(Command::Restart { replica: down_node, is_wiped: false })
    }

    /// Whether the protocol guarantees a property under these faults. A node that loses its disk loses its epoch too,
    /// and a committed entry may then no longer be on a majority.
    fn guarantees(&self, property: Property) -> bool {
        !(self.may_wipe_disks && matches!(property, Property::HighWatermarkOnMajority | Property::MonotonicEpoch))
    }

    fn random_below(&mut self, bound: u32) -> u32 {
        scale(self.random.draw(), bound)
    }

    fn random_node(&mut self) -> ReplicaId {
        ReplicaId(u8::try_from(self.random_below(self.sim.replicas().into())).unwrap_or(0))
    }

    /// A random node in the leader role, which may be a stale leader.
    fn random_leader(&mut self) -> Option<ReplicaId> {
        let is_leader = |id: &ReplicaId| self.sim.status(*id).is_some_and(|status| status.role == RoleKind::Leader);
        let leaders: Vec<ReplicaId> = self.sim.ids().filter(is_leader).collect();
        leaders.get(self.random_below(u32::try_from(leaders.len()).unwrap_or(0)) as usize).copied()
    }

    /// The command that fires a node's election timer now, if the timer is pending and may fire early.
    fn early_timeout_command(&self, node: ReplicaId) -> Option<Command> {
        let mut pending_events = self.sim.pending().into_iter().map(|event| event.name);
        let event = pending_events
            .find(|&name| election_timer_node(name) == Some(node))
            .filter(|_| !self.forbids_early_timeouts)?;
        Some(Command::RunNow { event })
    }

    /// Crashes a node, which loses its unflushed state, and returns the command that restarts it.
    fn crash_for_restart(&mut self, node: ReplicaId) -> Command {
        self.try_perform(Command::Crash { replica: node, keep_unflushed: false });
        Command::Restart { replica: node, is_wiped: false }
    }

    /// A fault or request that stresses elections and leaders, such as an early timeout, a partitioned leader, or a
    /// request to a leader that may be stale.
    fn draw_leadership_fault(&mut self) -> Option<Command> {
        let node = self.random_node();
        // A lease is short, so frequent reads are needed to reach its holder while another node is the leader.
        if self.has_leases && self.random_below(2) == 0 {
            return Some(Command::Ask {
                replica: self.random_leader()?,
                request: StateMachineRequest::Read { key: 0 },
            });
        }
        match self.random_below(10) {
            0 | 1 => self.early_timeout_command(node),
            2 => Some(self.crash_for_restart(node)),
            // Isolate a leader, possibly in the middle of a transfer or a change, or after its voters have restarted.
            3 => {
                let leader = self.random_leader()?;
                match self.random_below(5) {
                    0 => _ = self.try_perform(Command::Transfer { replica: leader, to: Some(node) }),
                    2 => {
                        let change = self.draw_change();
                        self.try_perform(change);
                    }
                    1 => {
                        for voter in self.sim.ids().filter(|&id| id != leader && id != node) {
                            let restart = self.crash_for_restart(voter);
                            self.try_perform(restart);
                        }
                    }
                    _ => {}
                }
                let mut groups = Groups::default();
                groups.put(leader, 1);
                self.try_perform(Command::Partition { groups });
                self.early_timeout_command(node)
            }
            4 | 5 => Some(self.draw_change()),
            6 | 7 => {
                Some(Command::Ask { replica: self.random_leader()?, request: StateMachineRequest::Read { key: 0 } })
            }
            _ => {
                let value = u64::from(self.random_below(1_000));
                Some(Command::Append { replica: self.random_leader()?, key: 0, value, count: 1 })
            }
        }
    }

    /// Whether disk work takes time. Disk faults are injected only then.
    fn has_slow_disks(&self) -> bool {
        self.run.extensions.disk.durations != Durations::default()
    }

    /// A stall of up to a timeout, or a crash during a sync.
    fn draw_disk_fault(&mut self) -> Command {
        let replica = self.random_node();
        // A pending work event means that the node is in the middle of a sync, an apply or a snapshot.
        if self.sim.work_event(replica).is_some() {
            return self.crash_for_restart(replica);
        }
        let longest_stall_us = self.run.protocol.timing().shortest_timeout_ms.saturating_mul(1_000);
        Command::StallDisk { replica, duration_us: self.random_below(longest_stall_us) }
    }

    /// A random fault or request.
    fn draw_fault(&mut self) -> Command {
        if self.random_below(3) == 0
            && let Some(command) = self.draw_leadership_fault()
        {
            return command;
        }
        let targets = (self.random_node(), self.random_node(), self.random_node());
        let with_tasks = false;
        match random_command(&self.sim, &mut self.random, targets, with_tasks) {
            Command::Restart { replica, .. } => {
                let is_wiped = self.may_wipe_disks && self.random_below(4) == 0;
                Command::Restart { replica, is_wiped }
            }
            // The drift is at most 4 %, so that two clocks differ by less than leases allow for.
            Command::SetClock { replica, rate_ppm } if self.has_leases => {
                Command::SetClock { replica, rate_ppm: PPM - 40_000 + rate_ppm % 80_000 }
            }
            // A forbidden early timeout is replaced by a harmless command.
            Command::RunNow { event } if self.forbids_early_timeouts && election_timer_node(event).is_some() => {
                Command::Heal
            }
            command => command,
        }
    }

    /// Usually a membership change. Otherwise a disk loss, a read, a leadership transfer, an upgrade or a snapshot.
    fn draw_change(&mut self) -> Command {
        let node = self.random_node();
        match (self.random_leader(), self.random_below(6)) {
            (Some(_), 0) if self.may_wipe_disks && self.sim.replica(node).is_some() => {
                self.try_perform(Command::Crash { replica: node, keep_unflushed: false });
                Command::Restart { replica: node, is_wiped: true }
            }
            (Some(_), 0) => Command::ClientRead { client: 0, key: 1 },
            // The paper's Raft, the only protocol that `answers_clients`, gets a transfer. KRaft gets an upgrade to a
            // dynamic quorum.
            (Some(leader), 1) if self.run.protocol.answers_clients() => {
                Command::Transfer { replica: leader, to: Some(node) }
            }
            (Some(leader), 1) => Command::Upgrade { replica: leader },
            (Some(leader), _) => {
                let target = ReplicaSet::only(node);
                // An addition or a removal is adjusted to the node: a voter is removed, and any other node is added.
                let (change, members) = match draw::random_member_change(&mut self.random, target, self.sim.replicas())
                {
                    (MemberChange::Add | MemberChange::Remove, _) if self.sim.voters().contains(node) => {
                        (MemberChange::Remove, target)
                    }
                    (MemberChange::Remove, _) => (MemberChange::Add, target),
                    other => other,
                };
                Command::ChangeMembers { replica: leader, change, nodes: members }
            }
            (None, _) => Command::TakeSnapshot { replica: node },
        }
    }

    /// Heals the network, resumes and restarts all nodes, and resets their clock rates.
    fn repair_all(&mut self) {
        self.try_perform(Command::Heal);
        self.try_perform(Command::SetLink { link: None, conditions: LinkConditions::default() });
        for replica in (0..self.sim.replicas()).map(ReplicaId) {
            self.try_perform(Command::Resume { replica });
            self.try_perform(Command::Restart { replica, is_wiped: false });
            self.try_perform(Command::SetClock { replica, rate_ppm: PPM });
        }
    }

    /// Performs and records a command. Returns false if it is impossible in the current state.
    fn try_perform(&mut self, command: Command) -> bool {
        let placed = Placed::manual(self.sim.steps(), self.sim.now_us(), command);
        let was_performed = self.sim.perform(placed).is_ok();
        if was_performed {
            self.commands.push(placed);
        }
        was_performed
    }
}
