//! Drives a session with the JSON commands of scenario files. Nodes count from 1.

use raftwerk::raft::{ReplicaId, Status};
use raftwerk::scenario::{Run, command_from_wire, read_json};
use raftwerk::session::Session;
use raftwerk::sim::{Command, TraceEvent};
use serde_json::{Value, json};

pub const fn id(node: u8) -> ReplicaId {
    ReplicaId(node - 1)
}

pub fn open(scenario: Value) -> Session {
    Session::from_run(Run::from_json(&scenario.to_string()).expect("a valid scenario")).expect("it opens")
}

pub fn open_link(fragment: &str) -> Session {
    Session::from_run(Run::from_link(fragment).expect("a valid link").expect("a run")).expect("it opens")
}

pub fn raft(replicas: u8, settings: Value) -> Session {
    open(json!({"format": 1, "replicas": replicas, "protocol": {"classic": settings}}))
}

/// A KRaft cluster with a dynamic quorum, 5 s after its start. With two or three voters, node 2 leads.
pub fn kraft(behaviour: u16, replicas: u8, mut settings: Value) -> Session {
    settings["voters_from"] = "log".into();
    let mut session =
        open(json!({"format": 1, "behaviour": behaviour, "replicas": replicas, "protocol": {"kraft": settings}}));
    session.run_ms(5_000);
    session
}

pub fn command(command: Value) -> Command {
    let wire = read_json("command", &command.to_string()).expect("the JSON of a command");
    command_from_wire(&wire).expect("a valid command")
}

pub trait Script {
    fn apply(&mut self, command: Value);

    /// Lets time pass and returns the trace.
    fn run_ms(&mut self, ms: u64) -> Vec<TraceEvent>;

    fn status(&self, node: u8) -> Status;

    fn crash(&mut self, node: u8) {
        self.apply(json!({"crash": {"replica": node}}));
    }

    fn reboot(&mut self, node: u8, is_wiped: bool) {
        self.crash(node);
        self.apply(json!({"restart": {"replica": node, "is_wiped": is_wiped}}));
    }

    fn append(&mut self, node: u8, count: u8) {
        self.apply(json!({"append": {"replica": node, "key": 0, "value": "1", "count": count}}));
    }

    fn change(&mut self, leader: u8, how: &str, who: &[u8]) {
        self.apply(json!({"change_members": {"replica": leader, "how": how, "who": who}}));
    }
}

impl Script for Session {
    fn apply(&mut self, value: Value) {
        self.act(command(value)).expect("the command is accepted");
    }

    fn run_ms(&mut self, ms: u64) -> Vec<TraceEvent> {
        let (end_us, mut trace) = (self.playhead_us() + ms * 1_000, Vec::new());
        while self.next_due_us() <= end_us && self.step() {
            trace.extend_from_slice(self.last_step());
        }
        self.set_playhead(end_us);
        trace
    }

    fn status(&self, node: u8) -> Status {
        self.sim().status(id(node)).expect("the node exists")
    }
}
