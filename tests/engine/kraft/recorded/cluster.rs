//! A simulated cluster that performs the actions of a recording. Messages arrive only when an action delivers them.

use super::notation;
use super::recording::{Action, NodeState, Recording};
use raftwerk::executor::MICROS_PER_MILLI;
use raftwerk::raft::kraft::{Behaviour, KRaftSettings, VoterSource};
use raftwerk::raft::{ClientSettings, Either, ExecutorMode, MemberChange, ProtocolSettings, ReplicaId, ReplicaSet};
use raftwerk::sim::{
    Command, Extensions, FlightName, LinkConditions, NetworkMessage, Placed, Sim, SimSettings, TraceEventKind,
};
use std::collections::BTreeMap;

/// Longer than any recording.
const LATENCY_US: u32 = 600_000_000;

/// The visible result of an action.
#[derive(Default)]
pub struct Reaction {
    pub is_refused: bool,
    pub sent: Vec<String>,
}

pub struct Cluster {
    sim: Sim,
    has_voter_set: bool,
    now_us: u64,
    /// The correlation ids of the requests on each link, in the order of sending.
    requests: BTreeMap<(ReplicaId, ReplicaId), Vec<u32>>,
    /// The messages in flight, by their ids in the recording.
    in_flight: BTreeMap<String, FlightName>,
    reaction: Reaction,
}

const fn id(node: u8) -> ReplicaId {
    ReplicaId(node - 1)
}

impl Cluster {
    pub fn new(recording: &Recording, behaviour: Behaviour, mode: ExecutorMode) -> Self {
        let recorded = &recording.settings;
        let voters_from = match recorded.voters_from.as_str() {
            "configured" => VoterSource::Configured,
            "upgradable" => VoterSource::Upgradable,
            "log" => VoterSource::Log,
            other => panic!("unknown quorum type {other}"),
        };
        let settings = KRaftSettings {
            election_timeout_ms: recorded.election_timeout_ms,
            fetch_timeout_ms: recorded.fetch_timeout_ms,
            election_backoff_max_ms: recorded.election_backoff_max_ms,
            request_timeout_ms: recorded.request_timeout_ms,
            retry_backoff_ms: recorded.retry_backoff_ms,
            fetch_max_wait_ms: recorded.fetch_max_wait_ms,
            linger_ms: recorded.linger_ms,
            observers: recorded.observers.iter().copied().map(id).collect(),
            voters_from,
            auto_join: recorded.auto_join,
            moved: recorded.moved.iter().copied().map(id).collect(),
            snapshot_every: recorded.snapshot_every,
            behaviour,
            ..KRaftSettings::default()
        };
        let sim = Sim::with_extensions(
            SimSettings {
                replicas: recording.nodes,
                seed: recording.seed,
                links: LinkConditions { latency_min_us: LATENCY_US, latency_max_us: LATENCY_US, ..Default::default() },
                client: ClientSettings { mode, ..ClientSettings::default() },
                protocol: ProtocolSettings::KRaft(settings),
                disks: Vec::new(),
            },
            Extensions::default(),
        );
        Self {
            sim,
            has_voter_set: voters_from != VoterSource::Configured,
            now_us: 0,
            requests: BTreeMap::new(),
            in_flight: BTreeMap::new(),
            reaction: Reaction::default(),
        }
    }

    pub fn state(&self, node: u8) -> NodeState {
        notation::node(self.sim.replica(id(node)).and_then(|replica| replica.kraft()), self.has_voter_set)
    }

    /// Performs an action, and then runs the timers that are due.
    pub fn perform(&mut self, action: &Action) -> Reaction {
        let change = |node, change, voter| Command::ChangeMembers {
            replica: id(node),
            change,
            nodes: ReplicaSet::only(id(voter)),
        };
        match *action {
            Action::Start => self.observe(),
            Action::Wait { t } => self.now_us = t * MICROS_PER_MILLI,
            Action::Deliver { ref id } => {
                let event = self.take(id).into();
                self.apply(Command::RunNow { event });
            }
            Action::Crash { node } => self.apply(Command::Crash { replica: id(node), keep_unflushed: false }),
            Action::Restart { node } => self.apply(Command::Restart { replica: id(node), is_wiped: false }),
            Action::Wipe { node } => self.apply(Command::Restart { replica: id(node), is_wiped: true }),
            Action::Shutdown { node, timeout } => {
                self.apply(Command::Shutdown { replica: id(node), timeout_ms: timeout });
            }
            Action::Write { node, count } => self.apply(Command::Append { replica: id(node), key: 0, value: 1, count }),
            Action::Resign { node } => self.apply(Command::Resign { replica: id(node) }),
            Action::Snapshot { node } => self.apply(Command::TakeSnapshot { replica: id(node) }),
            Action::Add { node, voter } => self.apply(change(node, MemberChange::Add, voter)),
            Action::Remove { node, voter } => self.apply(change(node, MemberChange::Remove, voter)),
        }
        while self.sim.next_due_us() <= self.now_us && self.sim.step() {
            self.observe();
        }
        std::mem::take(&mut self.reaction)
    }

    pub fn lose(&mut self, message: &str) {
        let (from, to, number, is_copy) = self.take(message);
        self.apply(Command::Drop { from, to, number, is_copy });
    }

    fn take(&mut self, message: &str) -> FlightName {
        self.in_flight.remove(message).unwrap_or_else(|| panic!("{message} is not in flight"))
    }

    fn apply(&mut self, command: Command) {
        let (step, at_us) = (self.sim.steps(), self.now_us);
        let placed = Placed { step, tasks: 0, at_us, command, is_planned: false, check: None };
        self.sim.perform(placed).unwrap_or_else(|error| panic!("{command:?}: {error}"));
        self.observe();
    }

    /// Adds the last step of the simulation to the reaction.
    fn observe(&mut self) {
        for event in self.sim.last_step() {
            self.reaction.is_refused |= matches!(event.kind, TraceEventKind::Refused(_));
            let TraceEventKind::Sent { to, number, .. } = event.kind else { continue };
            let from = event.replica;
            let flight = self.sim.flights().find(|(key, _)| (key.from, key.to, key.number) == (from, to, number));
            let Some(NetworkMessage::Peer(Either::KRaft(message))) = flight.map(|(_, flight)| &flight.message) else {
                panic!("a KRaft message is in flight");
            };
            let name = if notation::is_request(&message.body) {
                let requests = self.requests.entry((from, to)).or_default();
                requests.push(message.correlation);
                format!("{from}>{to}#{}", requests.len())
            } else {
                let index = self.requests[&(to, from)].iter().rposition(|&request| request == message.correlation);
                format!("{to}<{from}#{}", index.expect("a response has a request") + 1)
            };
            let at_ms = event.at_us / MICROS_PER_MILLI;
            self.reaction.sent.push(format!("{at_ms} {name} {}", notation::message(&message.body)));
            self.in_flight.insert(name, (from, to, number, false));
        }
    }
}
