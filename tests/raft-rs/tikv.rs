//! Checks traces of independent implementations: TiKV's crate `raft`, with lost messages, restarts and writes, and a
//! stored trace of openraft.

use crate::seeds::seeds;
use raft::eraftpb::{Message, MessageType};
use raft::storage::MemStorage;
use raft::{Config, RawNode, StateRole};
use raftwerk_engine::raft::ReplicaId;
use raftwerk_engine::sim::{Stream, scale};
use raftwerk_trace::{Fault, Importer, Trace, Verdict};
use serde_json::{Value, json};

const NODES: u64 = 3;

struct Cluster {
    nodes: Vec<RawNode<MemStorage>>,
    flying: Vec<Message>,
    random: Stream,
    lines: Vec<String>,
}

/// Where a server is in the list.
fn place(id: u64) -> usize {
    usize::try_from(id - 1).expect("few")
}

fn node(id: u64, disk: MemStorage) -> RawNode<MemStorage> {
    let config = Config { id, election_tick: 10, heartbeat_tick: 3, ..Config::default() };
    let logger = slog::Logger::root(slog::Discard, slog::o!());
    RawNode::new(&config, disk, &logger).expect("a good configuration")
}

/// A message in the format that anybody can print.
fn says(message: &Message) -> Value {
    let kind = match message.msg_type {
        MessageType::MsgRequestVote => "vote",
        MessageType::MsgRequestVoteResponse => "vote_answer",
        MessageType::MsgAppend | MessageType::MsgHeartbeat => "append",
        MessageType::MsgAppendResponse | MessageType::MsgHeartbeatResponse => "append_answer",
        other => panic!("{other:?} is not sent here"),
    };
    let mut says = json!({"type": kind, "term": message.term});
    match message.msg_type {
        MessageType::MsgRequestVote => {
            (says["index"], says["log_term"]) = (json!(message.index), json!(message.log_term));
        }
        MessageType::MsgAppend => {
            let terms: Vec<u64> = message.entries.iter().map(|entry| entry.term).collect();
            (says["index"], says["log_term"]) = (json!(message.index), json!(message.log_term));
            (says["entries"], says["commit"]) = (json!(terms), json!(message.commit));
        }
        MessageType::MsgRequestVoteResponse => says["ok"] = json!(!message.reject),
        MessageType::MsgAppendResponse => (says["index"], says["ok"]) = (json!(message.index), json!(!message.reject)),
        _ => {}
    }
    says
}

impl Cluster {
    fn new(seed: u64) -> Self {
        let ids: Vec<u64> = (1..=NODES).collect();
        let disk = |_| MemStorage::new_with_conf_state((ids.clone(), vec![]));
        let nodes = ids.iter().map(|&id| node(id, disk(id))).collect();
        let random = Stream::of_link(seed, ReplicaId(3), ReplicaId(4));
        let mut cluster = Self { nodes, flying: Vec::new(), random, lines: Vec::new() };
        (1..=NODES).for_each(|id| cluster.print(id, json!({"event": "start"})));
        cluster
    }

    fn draw(&mut self, bound: usize) -> usize {
        scale(self.random.draw(), u32::try_from(bound).expect("few")) as usize
    }

    fn print(&mut self, id: u64, mut line: Value) {
        let raft = &self.nodes[place(id)].raft;
        let role = match raft.state {
            StateRole::Follower => "follower",
            StateRole::PreCandidate => "pre_candidate",
            StateRole::Candidate => "candidate",
            StateRole::Leader => "leader",
        };
        let log: Vec<u64> =
            (1..=raft.raft_log.last_index()).map(|index| raft.raft_log.term(index).expect("it is there")).collect();
        let commit = raft.raft_log.committed;
        let state =
            json!({"node": id, "role": role, "term": raft.term, "vote": raft.vote, "commit": commit, "log": log});
        line.as_object_mut().expect("an object").extend(state.as_object().expect("an object").clone());
        self.lines.push(line.to_string());
    }

    fn send(&mut self, id: u64, messages: Vec<Message>) {
        for message in messages {
            let mut it = says(&message);
            it["to"] = json!(message.to);
            self.lines.push(json!({"node": id, "event": "send", "message": it}).to_string());
            self.flying.push(message);
        }
    }

    /// Does something with a server, and carries out what it wants.
    fn touch(&mut self, id: u64, act: impl FnOnce(&mut RawNode<MemStorage>)) {
        act(&mut self.nodes[place(id)]);
        self.print(id, json!({}));
        while self.nodes[place(id)].has_ready() {
            let node = &mut self.nodes[place(id)];
            let mut ready = node.ready();
            let mut messages = ready.take_messages();
            let store = node.store().clone();
            store.wl().append(ready.entries()).expect("entries follow each other");
            if let Some(state) = ready.hs() {
                store.wl().set_hardstate(state.clone());
            }
            messages.extend(ready.take_persisted_messages());
            let mut light = node.advance(ready);
            if let Some(commit) = light.commit_index() {
                store.wl().mut_hard_state().set_commit(commit);
            }
            messages.extend(light.take_messages());
            node.advance_apply();
            self.print(id, json!({}));
            self.send(id, messages);
        }
    }

    fn step(&mut self) {
        let id = 1 + self.draw(3) as u64;
        let leads = self.nodes[place(id)].raft.state == StateRole::Leader;
        match self.draw(30) {
            0 if !leads => self.touch(id, |node| node.campaign().expect("it may")),
            1 | 2 if leads => self.touch(id, |node| node.propose(vec![], vec![1]).expect("it leads")),
            3 | 4 if leads => self.touch(id, RawNode::ping),
            5 if self.draw(4) == 0 => {
                let disk = self.nodes[place(id)].store().clone();
                self.nodes[place(id)] = node(id, disk);
                self.print(id, json!({"event": "start"}));
            }
            6 if !self.flying.is_empty() => {
                let lost = self.draw(self.flying.len());
                self.flying.remove(lost);
            }
            _ if !self.flying.is_empty() => {
                let place = if self.draw(4) == 0 { self.draw(self.flying.len()) } else { 0 };
                let message = self.flying.remove(place);
                let mut it = says(&message);
                it["from"] = json!(message.from);
                self.lines.push(json!({"node": message.to, "event": "receive", "message": it}).to_string());
                self.touch(message.to, |node| node.step(message).expect("it is for this node"));
            }
            _ => {}
        }
    }
}

/// The trace in a text, all of whose lines must be understood, and its violations.
fn check(text: &str) -> (Trace, Vec<Fault>) {
    let mut importer = Importer::new("").expect("no patterns");
    importer.add("", &mut text.as_bytes()).expect("a text");
    let import = importer.finish().expect("a trace");
    assert_eq!(import.unread, []);
    let [section] = import.sections.try_into().expect("one section");
    let faults = Verdict::of(&section).violations.iter().map(|violation| violation.fault).collect();
    (section.trace, faults)
}

#[test]
fn traces_of_raft_rs_have_no_findings() {
    for seed in seeds(60) {
        let mut cluster = Cluster::new(seed);
        (0..1_000).for_each(|_| cluster.step());
        let (_, faults) = check(&cluster.lines.join("\n"));
        let first = faults.first().map(|it| (it, cluster.lines[it.line as usize - 1].as_str()));
        assert_eq!(first, None, "seed {seed}");
    }
}

#[test]
fn the_stored_raft_rs_trace_is_read_completely_and_has_no_findings() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../trace/tikv.ndjson");
    if crate::generated_files::is_updating() {
        let mut cluster = Cluster::new(1);
        (0..400).for_each(|_| cluster.step());
        std::fs::write(path, cluster.lines.join("\n") + "\n").expect("the folder is there");
    }
    let text = std::fs::read_to_string(path).expect("cargo xtask fix writes it");
    let (trace, faults) = check(&text);
    assert_eq!((trace.names.len(), trace.events.len()), (3, text.lines().count()));
    assert_eq!(faults, []);
}

/// `tests/openraft` has made this trace, with seed 28. One of its servers drops an answer that comes too late, and with it the later
/// term that it names.
#[test]
fn the_stored_openraft_trace_has_no_findings() {
    let text = include_str!("../trace/openraft.ndjson");
    let (trace, faults) = check(text);
    assert_eq!((trace.names.len(), trace.events.len()), (3, text.lines().count()));
    assert_eq!(faults, []);
}
