//! The actions with which a lesson's [`Script`] drives its cluster: writes, faults, and control over single messages.
//!
//! An impossible action panics, unless the method returns a `Result`: after such an error, the lesson is
//! tried with another random seed. Nodes are numbered from 1, and x is the state machine's variable that lessons write.

use super::{Claim, Script, claim};
use crate::nodes::{id, ids};
use crate::steps::Step;
use raftwerk::raft::{MemberChange, RoleKind, Timer, TimerKind};
use raftwerk::sim::{ClientOptions, Command, EventName, FlightName, Writes};

impl Script {
    pub fn act(&mut self, command: Command) {
        self.session.act(command).unwrap_or_else(|error| panic!("{command:?}: {error}"));
    }

    /// Performs steps in order. An impossible one rejects the seed.
    pub fn perform_steps(&mut self, steps: &[Step]) -> Claim {
        for &step in steps {
            if let Step::WaitMs(ms) = step {
                self.wait_ms(ms);
            }
            let actions = step.actions(self.session.sim());
            self.session.act_all(&actions).map_err(|error| format!("{step:?}: {error}"))?;
        }
        Ok(())
    }

    fn perform(&mut self, step: Step) {
        self.perform_steps(&[step]).expect("a possible action");
    }

    /// Runs a Raft node's election timer now, which makes it a candidate.
    pub fn force_timeout(&mut self, node: u8) {
        let (replica, timer) = (id(node), Timer::new(TimerKind::Election));
        let (timers, _) = self.session.sim().timers(replica).expect("the node is running");
        // The number identifies the timer's current deadline among those that it has had.
        let number = timers.get(timer).number;
        self.act(Command::RunNow { event: EventName::Timer { replica, timer, number } });
        self.run_until("an election", |script| script.role(node) == Some(RoleKind::Candidate))
            .expect("it starts at once");
    }

    /// Appends a value for x at a leader.
    pub fn write(&mut self, leader: u8, value: u64) {
        self.write_batch(leader, value, 1);
    }

    /// Appends consecutive values, which one request carries together.
    pub fn write_batch(&mut self, leader: u8, first_value: u64, count: u8) {
        let length_before = self.log(leader).len();
        self.act(Command::Append { replica: id(leader), key: 0, value: first_value, count });
        self.run_until("the write", |script| script.log(leader).len() > length_before)
            .expect("the node accepts it at once");
    }

    /// A client, counted from 1, sends a request to write x.
    pub fn client_write(&mut self, client: u8, value: u64) {
        self.act(Command::ClientRequest { client: client - 1, key: 0, value });
    }

    pub fn change_members(&mut self, leader: u8, change: MemberChange, nodes: &[u8]) {
        self.act(Command::ChangeMembers { replica: id(leader), change, nodes: ids(nodes).collect() });
    }

    /// Makes the first task in a node's executor queue fail, and claims that the fault handler stops the node.
    pub fn fail_next_task(&mut self, node: u8) -> Claim {
        let queue = self.session.sim().raft_client(id(node)).ok_or("the node is running")?.queue();
        let task_number =
            queue.first().and_then(|&(_, task_number, _)| task_number.try_into().ok()).ok_or("it has a task")?;
        self.session
            .act(Command::FailTask { replica: id(node), number: task_number })
            .map_err(|error| error.to_string())?;
        claim(self.session.sim().fault(id(node)).is_some(), "the node stops with a fault")
    }

    /// Gives the initial entries distinct values.
    pub fn assign_entry_values(&mut self) {
        self.act(Command::NumberEntries);
    }

    pub fn set_blocked(&mut self, from: u8, to: u8, is_blocked: bool) {
        self.act(Command::SetCut { from: id(from), to: id(to), is_cut: is_blocked });
    }

    /// Identifies the message in flight on a link by its sender, its receiver, its number on the link, and whether it
    /// is a duplicate. Fails unless there is exactly one.
    fn only_message(&self, from: u8, to: u8) -> Result<FlightName, String> {
        let &[flight_name] = self.in_flight(from, to).as_slice() else {
            return Err(format!("one message is in flight from {from} to {to}"));
        };
        Ok(flight_name)
    }

    /// Delivers the only message from one node to another.
    pub fn deliver(&mut self, from: u8, to: u8) -> Claim {
        let (from, to, number, is_copy) = self.only_message(from, to)?;
        self.act(Command::RunNow { event: EventName::Delivery { from, to, number, is_copy } });
        claim(self.session.step(), "the message arrives")
    }

    /// Holds back the only message from one node to another, until it is [released](Self::release).
    pub fn hold(&mut self, from: u8, to: u8) -> Result<FlightName, String> {
        let flight_name @ (from, to, number, is_copy) = self.only_message(from, to)?;
        self.act(Command::SetHeld { from, to, number, is_copy, is_held: true });
        Ok(flight_name)
    }

    pub fn release(&mut self, (from, to, number, is_copy): FlightName) {
        self.act(Command::SetHeld { from, to, number, is_copy, is_held: false });
    }

    pub fn drop_messages(&mut self, sender: u8, receivers: &[u8]) {
        for &receiver in receivers {
            for (from, to, number, is_copy) in self.in_flight(sender, receiver) {
                self.act(Command::Drop { from, to, number, is_copy });
            }
        }
    }

    pub fn partition(&mut self, sides: &'static [&'static [u8]]) {
        self.perform(Step::Partition(sides));
    }

    pub fn heal(&mut self) {
        self.perform(Step::Heal);
    }

    /// Blocks a link in both directions.
    pub fn block(&mut self, node: u8, peer: u8) {
        self.perform(Step::Block(node, peer));
    }

    pub fn crash(&mut self, node: u8) {
        self.perform(Step::Crash(node));
    }

    pub fn restart(&mut self, node: u8) {
        self.perform(Step::Restart(node));
    }

    /// Restarts a node with an empty disk.
    pub fn restart_wiped(&mut self, node: u8) {
        self.perform(Step::RestartWiped(node));
    }

    /// Starts a graceful shutdown with a timeout of 5 s.
    pub fn shut_down(&mut self, node: u8) {
        self.perform(Step::ShutDown(node));
    }

    pub fn pause(&mut self, node: u8) {
        self.perform(Step::Pause(node));
    }

    pub fn resume(&mut self, node: u8) {
        self.perform(Step::Resume(node));
    }

    pub fn take_snapshot(&mut self, node: u8) {
        self.perform(Step::TakeSnapshot(node));
    }

    pub fn transfer(&mut self, leader: u8, target: u8) {
        self.perform(Step::Transfer(leader, target));
    }

    pub fn set_latency(&mut self, from: u8, to: u8, latency_ms: u32) {
        self.perform(Step::SetLatency(from, to, latency_ms));
    }

    pub fn set_clock_rate(&mut self, node: u8, percent: u32) {
        self.perform(Step::SetClockRate(node, percent));
    }

    pub fn add_client(&mut self, writes: Writes) {
        self.perform(Step::AddClient(writes, ClientOptions::default().timeout_ms));
    }

    /// The first client reads x.
    pub fn client_read(&mut self) {
        self.perform(Step::ClientRead);
    }

    /// The first client writes at this interval.
    pub fn write_every_ms(&mut self, interval_ms: u32) {
        self.perform(Step::WriteEveryMs(interval_ms));
    }
}
