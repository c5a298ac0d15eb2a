//! A run with random faults.

use super::draw::{self, any_command};
use super::play::{FoundRun, Shown};
use crate::executor::NEVER;
use crate::raft::{Ask, MemberChange, ReplicaId, ReplicaSet, RoleKind, TimerKind};
use crate::scenario::Run;
use crate::session::Session;
use crate::sim::{
    Action, ClientOptions, Command, Durations, EventName, Groups, LinkConditions, PPM, Placed, Property, Sim, Stream,
    Writes, scale,
};

/// How many events a rough time lasts, and the calm one after it.
const PHASE: u64 = 500;

/// Who stands for leader by an event.
fn stands(event: EventName) -> Option<ReplicaId> {
    match event {
        EventName::Timer { replica, timer, .. } if timer.kind == TimerKind::Election => Some(replica),
        _ => None,
    }
}

/// A random run that goes on.
#[derive(Clone, Debug)]
pub struct RandomRun {
    record: Run,
    sim: Sim,
    commands: Vec<Placed<Action>>,
    random: Stream,
    /// Whether disks may be lost.
    wipes: bool,
    /// Whether reads count on clocks that go nearly right.
    has_leases: bool,
    /// Whether nobody stands before its time. Leases promise nothing without that; while a rule is off nothing is promised anyway.
    keeps_time: bool,
    /// In rough times, one fault comes in so many events.
    pace: u32,
}

impl RandomRun {
    /// A run at its start. Two clients write all the time.
    ///
    /// # Panics
    /// If `record` was not validated.
    #[must_use]
    pub(super) fn starting_from(record: Run) -> Self {
        let sim = Session::from_run(record.clone()).expect("the record is good").sim().clone();
        let random = Stream::of_link(record.seed ^ 0x4855_4e54, ReplicaId(20), ReplicaId(21));
        // Where a voter is known by its disk, a node with a new one is another voter, and nothing that was promised is lost.
        let wipes = record.protocol.knows_disks();
        let has_leases = record.protocol.has_leases();
        let keeps_time = has_leases && record.protocol.switched_off().is_empty();
        let mut run = Self { record, sim, commands: Vec::new(), random, wipes, has_leases, keeps_time, pace: 20 };
        run.pace = [3, 6, 12, 30][scale(run.random.draw(), 4) as usize];
        // Where there are sessions, one of the clients has one.
        let once = if run.record.protocol.answers_clients() { Writes::AddOnce } else { Writes::Set };
        for (client, writes) in [(0, Writes::Set), (1, once)] {
            let options = ClientOptions { timeout_ms: 400, writes, ..ClientOptions::default() };
            run.act(Command::AddClient { options });
            run.act(Command::SetRate { client, every_us: 90_000 });
        }
        run
    }

    /// How many events have happened.
    #[must_use]
    pub const fn events(&self) -> u64 {
        self.sim.steps()
    }

    /// What was done so far, and where it stands.
    #[must_use]
    pub(super) fn run(&self) -> Run {
        Run { commands: self.commands.clone(), position: self.sim.steps(), ..self.record.clone() }
    }

    /// The cluster as it is now, with what happened last.
    #[must_use]
    pub const fn sim(&self) -> &Sim {
        &self.sim
    }

    /// Goes on for so many events. Ends early where a property is broken.
    pub(super) fn advance(&mut self, events: u64) -> Option<FoundRun> {
        let end = self.events() + events;
        while self.events() < end && self.step() {
            let broken = self.sim.violations().iter().find(|violation| self.promises(violation.property));
            if let Some(violation) = broken {
                return Some(FoundRun::new(Shown::Broken(violation.property), self.run()));
            }
        }
        None
    }

    /// Lets the next event happen, and before it perhaps a fault. After a rough time everything is mended, so that a cluster
    /// gets something done between the faults. False if nothing can happen any more.
    pub fn step(&mut self) -> bool {
        let (into, is_rough) = (self.events() % PHASE, (self.events() / PHASE).is_multiple_of(2));
        if into == 0 && !is_rough {
            self.mend();
        }
        if scale(self.random.draw(), if is_rough { self.pace } else { 60 }) == 0 {
            if is_rough && self.has_durations() && scale(self.random.draw(), 4) == 0 {
                let action = self.draw_disk_fault();
                self.act(action);
            }
            let command = if is_rough { self.draw() } else { self.draw_change() };
            self.act(command);
        }
        if self.sim.next_due_us() < NEVER && self.sim.step() {
            return true;
        }
        // Everybody is down: somebody is switched on again.
        let down = self.sim.ids().find(|&id| self.sim.replica(id).is_none()).unwrap_or(ReplicaId(0));
        self.act(Command::Restart { replica: down, is_wiped: false })
    }

    /// Whether the protocol promises a property under these faults. A node with a new disk begins with no epoch, and an entry
    /// that a majority had is on fewer disks then.
    fn promises(&self, property: Property) -> bool {
        !(self.wipes && matches!(property, Property::HighWatermarkOnMajority | Property::MonotonicEpoch))
    }

    fn any(&mut self) -> ReplicaId {
        ReplicaId(u8::try_from(scale(self.random.draw(), self.sim.replicas().into())).unwrap_or(0))
    }

    /// Somebody who leads, or believes so.
    fn any_leader(&mut self) -> Option<ReplicaId> {
        let leads = |id: &ReplicaId| self.sim.status(*id).is_some_and(|it| it.role == RoleKind::Leader);
        let all: Vec<ReplicaId> = self.sim.ids().filter(leads).collect();
        all.get(scale(self.random.draw(), u32::try_from(all.len()).unwrap_or(0)) as usize).copied()
    }

    /// A node stands now, if it waits to do so and may.
    fn stand(&self, who: ReplicaId) -> Option<Command> {
        let mut waiting = self.sim.pending().into_iter().map(|event| event.name);
        let event = waiting.find(|&name| stands(name) == Some(who)).filter(|_| !self.keeps_time)?;
        Some(Command::RunNow { event })
    }

    /// A node forgets what was not on its disk.
    fn bounce(&mut self, who: ReplicaId) -> Command {
        self.act(Command::Crash { replica: who, keep_unflushed: false });
        Command::Restart { replica: who, is_wiped: false }
    }

    /// What elections and leaders can stumble over: somebody stands too early, also while the leader is cut off, and leaders are
    /// asked that may be so no longer.
    fn draw_trouble(&mut self) -> Option<Command> {
        let any = self.any();
        // A lease is short: whoever trusts one must be asked while another leads.
        if self.has_leases && scale(self.random.draw(), 2) == 0 {
            return Some(Command::Ask { replica: self.any_leader()?, ask: Ask::Read { key: 0 } });
        }
        match scale(self.random.draw(), 10) {
            0 | 1 => self.stand(any),
            2 => Some(self.bounce(any)),
            3 => {
                let leader = self.any_leader()?;
                match scale(self.random.draw(), 5) {
                    0 => {
                        self.act(Command::Transfer { replica: leader, to: Some(any) });
                    }
                    2 => {
                        let change = self.draw_change();
                        self.act(change);
                    }
                    1 => {
                        for voter in self.sim.ids().filter(|&id| id != leader && id != any) {
                            let restart = self.bounce(voter);
                            self.act(restart);
                        }
                    }
                    _ => {}
                }
                let mut groups = Groups::default();
                groups.put(leader, 1);
                self.act(Command::Partition { groups });
                self.stand(any)
            }
            4 | 5 => Some(self.draw_change()),
            6 | 7 => Some(Command::Ask { replica: self.any_leader()?, ask: Ask::Read { key: 0 } }),
            _ => {
                let value = u64::from(scale(self.random.draw(), 1_000));
                Some(Command::Append { replica: self.any_leader()?, key: 0, value, count: 1 })
            }
        }
    }

    /// Disks are disturbed only in a cluster whose work takes time.
    fn has_durations(&self) -> bool {
        self.record.extensions.disk.durations != Durations::default()
    }

    /// A stall of up to a timeout, or a crash during a sync.
    fn draw_disk_fault(&mut self) -> Action {
        let replica = self.any();
        if self.sim.work_event(replica).is_some() {
            return self.bounce(replica).into();
        }
        let longest_us = self.record.protocol.timing().shortest_timeout_ms.saturating_mul(1_000);
        Action::StallDisk { replica, duration_us: scale(self.random.draw(), longest_us) }
    }

    /// A fault of any kind.
    fn draw(&mut self) -> Command {
        if scale(self.random.draw(), 3) == 0
            && let Some(command) = self.draw_trouble()
        {
            return command;
        }
        let who = (self.any(), self.any(), self.any());
        match any_command(&self.sim, &mut self.random, who, false) {
            Command::Restart { replica, .. } => {
                let is_wiped = self.wipes && scale(self.random.draw(), 4) == 0;
                Command::Restart { replica, is_wiped }
            }
            // At most 4 % wrong, so that two clocks differ by less than leases allow for.
            Command::SetClock { replica, rate_ppm } if self.has_leases => {
                Command::SetClock { replica, rate_ppm: PPM - 40_000 + rate_ppm % 80_000 }
            }
            Command::RunNow { event } if self.keeps_time && stands(event).is_some() => Command::Heal,
            command => command,
        }
    }

    /// A change of the voters, or a node with a new disk.
    fn draw_change(&mut self) -> Command {
        let any = self.any();
        match (self.any_leader(), scale(self.random.draw(), 6)) {
            (Some(_), 0) if self.wipes && self.sim.replica(any).is_some() => {
                self.act(Command::Crash { replica: any, keep_unflushed: false });
                Command::Restart { replica: any, is_wiped: true }
            }
            (Some(_), 0) => Command::ClientRead { client: 0, key: 1 },
            (Some(leader), 1) if self.record.protocol.answers_clients() => {
                Command::Transfer { replica: leader, to: Some(any) }
            }
            (Some(leader), 1) => Command::Upgrade { replica: leader },
            (Some(leader), _) => {
                let one = ReplicaSet::only(any);
                let (how, who) = match draw::any_change(&mut self.random, one, self.sim.replicas()) {
                    (MemberChange::Add | MemberChange::Remove, _) if self.sim.voters().contains(any) => {
                        (MemberChange::Remove, one)
                    }
                    (MemberChange::Remove, _) => (MemberChange::Add, one),
                    other => other,
                };
                Command::ChangeMembers { replica: leader, how, who }
            }
            (None, _) => Command::TakeSnapshot { replica: any },
        }
    }

    /// Mends all that is broken.
    fn mend(&mut self) {
        self.act(Command::Heal);
        self.act(Command::SetLink { link: None, conditions: LinkConditions::default() });
        for replica in (0..self.sim.replicas()).map(ReplicaId) {
            self.act(Command::Resume { replica });
            self.act(Command::Restart { replica, is_wiped: false });
            self.act(Command::SetClock { replica, rate_ppm: PPM });
        }
    }

    /// Does something, if that is possible here.
    fn act(&mut self, action: impl Into<Action>) -> bool {
        let placed = Placed::manual(self.sim.steps(), self.sim.now_us(), action.into());
        let is_done = self.sim.perform(placed).is_ok();
        if is_done {
            self.commands.push(placed);
        }
        is_done
    }
}
