//! Plays a sequence of events that is written in a short notation, for the rule demos and the engine's tests.
//!
//! Messages arrive and election timers expire only where the sequence says so. A node that an event affects runs all
//! its due tasks at once. During `+`, the time advances in one jump, and the nodes then run their due tasks in order.
//! An event that has nothing to act on is skipped.
//!
//! | Event | Meaning |
//! |---|---|
//! | `T2`, `H1` | Node 2 times out, unless it is the leader. Node 1 sends a heartbeat. |
//! | `1>2`, `1>2x` | The oldest message in flight from node 1 to node 2 is delivered, or dropped. |
//! | `1>2=a`, `~a` | That message is held under the name `a`. Each `~a` delivers a copy. |
//! | `*`, `*12`, `x` | All messages and those that they cause are delivered; only those between nodes 1 and 2 are; all are dropped. |
//! | `K2`, `U2`, `W2` | Node 2 crashes, restarts, or restarts with an empty disk. |
//! | `cut3`, `cut13`, `heal` | Node 3 is isolated; the link between nodes 1 and 3 is blocked; all links are restored. |
//! | `P1`, `P1x4`, `R1` | A client writes the next value of `x` at node 1, once or four times, or reads `x` there. |
//! | `reg@1`, `2#1@1` | A client registers a session at node 1. Session 2 sends its command 1, which increments `x`. |
//! | `add4@1`, `rm4@1`, `learn4@1`, `set145@1` | Node 1 is asked to add voter 4, remove it, add it as a learner, or set the voters to 1, 4 and 5. |
//! | `to2@1`, `to@1`, `snap2` | Node 1 transfers leadership to node 2, or to a node of its choice. Node 2 takes a snapshot. |
//! | `+300`, `clock1x50` | 300 ms pass. The clock of node 1 runs at 50 %. |

use crate::nodes::id;
use raftwerk::raft::classic::{ChangeEnd, ClassicReplica, ClassicSettings, Note, Rules, WhenRefused};
use raftwerk::raft::{
    AppendError, ChangeError, ClientResponse, ClientSettings, Either, ExecutorMode, MemberChange, ProtocolSettings,
    Replica, ReplicaId, ReplicaSet, RequestError, RoleKind, StateMachineRequest, Timer, TimerKind,
};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::{Command, EventName, LinkConditions, Property, SendOutcome, TraceEventKind};
use std::collections::BTreeMap;

/// A latency so long that no message arrives by itself.
const ENDLESS_LATENCY_US: u32 = 600_000_000;

/// A message in flight: from, to, and its number on the link.
type Flight = (ReplicaId, ReplicaId, u32);

/// A cluster that is driven by the notation.
pub struct Play {
    pub session: Session,
    /// The messages in flight, oldest first.
    flights: Vec<Flight>,
    /// The messages that `1>2=a` has set aside, by name.
    held_flights: BTreeMap<char, Flight>,
    /// The responses to requests, such as `NOT_LEADER` or a value that was read.
    responses: Vec<String>,
    /// The receiver and the number of each snapshot chunk that was sent.
    chunks: Vec<(u8, u8)>,
    /// The last value that `P` has written.
    last_written_value: u64,
    /// The fatal errors with which nodes have stopped.
    pub faults: Vec<String>,
    /// The time that passes before each command, so that a viewer can tell them apart. It is 0 in tests.
    event_gap_us: u64,
}

fn digits(text: &str) -> Vec<u8> {
    text.bytes().map(|digit| digit.checked_sub(b'0').expect("a digit")).collect()
}

fn parse_nodes(text: &str) -> ReplicaSet {
    digits(text).into_iter().map(id).collect()
}

/// The settings that sequences assume unless they say otherwise. Election timeouts of up to an hour keep elections from
/// starting by themselves.
pub fn default_settings() -> ClassicSettings {
    ClassicSettings {
        election_max_ms: 3_600_000,
        refused: WhenRefused::StepsDown,
        rules: Rules { no_op: true, ..Rules::NONE },
        ..ClassicSettings::original()
    }
}

/// The same Raft cluster twice: with nodes that run each task as an event of its own, and with nodes that do all their
/// work in one poll. Tests play a sequence on both.
pub fn in_both_modes(node_count: u8, adjust_settings: impl Fn(&mut ClassicSettings)) -> [Play; 2] {
    [ExecutorMode::SeparateEvents, ExecutorMode::OnePoll].map(|mode| Play::new(node_count, mode, &adjust_settings))
}

/// Three nodes with the default settings, in both executor modes.
pub fn three_nodes() -> [Play; 2] {
    in_both_modes(3, |_| ())
}

/// A cluster in both executor modes, in which only the first `member_count` nodes start as members.
pub fn with_members(member_count: u8, node_count: u8) -> [Play; 2] {
    in_both_modes(node_count, |settings| {
        settings.newcomers = ReplicaSet::first(node_count).without(ReplicaSet::first(member_count));
    })
}

impl Play {
    pub fn new(node_count: u8, mode: ExecutorMode, adjust_settings: impl Fn(&mut ClassicSettings)) -> Self {
        let mut settings = default_settings();
        adjust_settings(&mut settings);
        Self::with_protocol(node_count, mode, ProtocolSettings::Classic(settings))
    }

    /// Plays events for a viewer, with normal latencies and a little time between them. Returns a link that opens just
    /// before the first safety violation, or else before the last event.
    pub fn demo_link(node_count: u8, protocol: ProtocolSettings, events: &str) -> String {
        let mut play = Self::with_protocol(node_count, ExecutorMode::SeparateEvents, protocol);
        let mut base_run = play.session.base().clone();
        base_run.links = LinkConditions::default();
        play.session = Session::from_run(base_run).expect("good settings");
        play.event_gap_us = 8_000;
        play.play(events);
        let mut run = play.session.run().rewound();
        let last_command_step = run.commands.last().map_or(0, |command| command.step);
        run.position =
            play.session.sim().violations().first().map_or(last_command_step, |violation| violation.step - 1);
        run.to_link()
    }

    /// A cluster of either protocol.
    pub fn with_protocol(node_count: u8, mode: ExecutorMode, protocol: ProtocolSettings) -> Self {
        let links = LinkConditions {
            latency_min_us: ENDLESS_LATENCY_US,
            latency_max_us: ENDLESS_LATENCY_US,
            ..LinkConditions::default()
        };
        let client = ClientSettings { mode, ..ClientSettings::default() };
        let mut run = Run::new(protocol, node_count, 1);
        (run.links, run.client) = (links, client);
        let session = Session::from_run(run).expect("good settings");
        Self {
            session,
            flights: Vec::new(),
            held_flights: BTreeMap::new(),
            responses: Vec::new(),
            chunks: Vec::new(),
            last_written_value: 0,
            faults: Vec::new(),
            event_gap_us: 0,
        }
    }

    /// Performs a command if it is possible, and records the messages, responses and faults that result.
    fn act(&mut self, command: Command) {
        // The gap ends before the next scheduled event, which must not run by itself.
        let now_us = self.session.playhead_us();
        let next_us = self.session.next_due_us().saturating_sub(1);
        self.session.set_playhead((now_us + self.event_gap_us).min(next_us).max(now_us));
        if self.session.act(command).is_err() {
            return;
        }
        for event in self.session.last_step() {
            match event.kind {
                TraceEventKind::Sent { to, number, outcome: SendOutcome::InFlight, .. } => {
                    self.flights.push((event.replica, to, number));
                }
                TraceEventKind::Refused(error) => self.responses.push(error_text(error)),
                TraceEventKind::Note(Either::Classic(Note::Answered { answer: response })) => {
                    self.responses.push(response_text(response));
                }
                TraceEventKind::Note(Either::Classic(Note::ChangeEnded { how: end })) => {
                    self.responses.push(match end {
                        ChangeEnd::Committed { index } => format!("OK({index})"),
                        ChangeEnd::TimedOut => "TIMEOUT".into(),
                        ChangeEnd::NotLeader => "NOT_LEADER".into(),
                        ChangeEnd::Unknown => "UNKNOWN".into(),
                    });
                }
                TraceEventKind::Note(Either::Classic(Note::ChunkSent { to, chunk, .. })) => {
                    self.chunks.push((to.0 + 1, chunk));
                }
                TraceEventKind::Failed(fault, task) => self.faults.push(format!("{fault:?} in {task:?}")),
                _ => {}
            }
        }
    }

    /// A link that opens the run in the page.
    pub fn link(&self) -> String {
        self.session.run().to_link()
    }

    fn fire_timer(&mut self, replica: ReplicaId, kind: TimerKind) {
        let timer = Timer::new(kind);
        let Some((timers, _)) = self.session.sim().timers(replica) else { return };
        // The number identifies the timer's current deadline among those that it has had.
        let number = timers.get(timer).number;
        self.act(Command::RunNow { event: EventName::Timer { replica, timer, number } });
    }

    /// Delivers a message now, or its duplicate if `is_copy` is set.
    fn deliver(&mut self, (from, to, number): Flight, is_copy: bool) {
        self.act(Command::RunNow { event: EventName::Delivery { from, to, number, is_copy } });
    }

    fn drop_messages(&mut self, is_lost: impl Fn(&Flight) -> bool) {
        let (lost_flights, kept_flights): (Vec<_>, _) =
            std::mem::take(&mut self.flights).into_iter().partition(is_lost);
        self.flights = kept_flights;
        for (from, to, number) in lost_flights {
            self.act(Command::Drop { from, to, number, is_copy: false });
        }
    }

    /// Delivers messages between these nodes until none is left, and drops all others.
    fn deliver_among(&mut self, nodes: ReplicaSet) {
        for _ in 0..10_000 {
            self.drop_messages(|(from, to, _)| !nodes.contains(*from) || !nodes.contains(*to));
            if self.flights.is_empty() {
                return;
            }
            let oldest_flight = self.flights.remove(0);
            self.deliver(oldest_flight, false);
        }
        panic!("it never ends\n#{}", self.link());
    }

    /// Advances the time in one jump, during which all nodes are paused.
    fn advance_ms(&mut self, ms: u64) {
        let running_nodes: Vec<ReplicaId> =
            self.session.sim().ids().filter(|&id| self.session.sim().replica(id).is_some()).collect();
        for &replica in &running_nodes {
            self.act(Command::Pause { replica });
        }
        self.session.set_playhead(self.session.playhead_us() + ms * 1_000);
        for replica in running_nodes {
            self.act(Command::Resume { replica });
        }
    }

    /// Removes the oldest message on a link such as `1>2` from `flights`, and returns it.
    fn take_oldest(&mut self, link: &str) -> Option<Flight> {
        let (from, to) = link.split_once('>').expect("two servers, like 1>2");
        let (from, to) = (id(digits(from)[0]), id(digits(to)[0]));
        let index = self.flights.iter().position(|&(sender, receiver, _)| (sender, receiver) == (from, to))?;
        Some(self.flights.remove(index))
    }

    /// Blocks the link between two nodes, or all links of one node.
    fn block_links(&mut self, endpoints: &[u8]) {
        let peers: Vec<u8> = match endpoints {
            [_, peer] => vec![*peer],
            _ => (1..=self.session.sim().replicas()).filter(|peer| *peer != endpoints[0]).collect(),
        };
        for peer in peers {
            for (from, to) in [(endpoints[0], peer), (peer, endpoints[0])] {
                self.act(Command::SetCut { from: id(from), to: id(to), is_cut: true });
            }
        }
    }

    /// Plays events that are separated by spaces.
    pub fn play(&mut self, events: &str) {
        for event in events.split_whitespace() {
            self.play_event(event);
        }
    }

    /// Plays a sequence that was written for other rules. Skips holding or delivering a message that does not exist.
    pub fn play_possible(&mut self, events: &str) {
        for event in events.split_whitespace() {
            let is_possible = match (event.split_once('='), event.strip_prefix('~')) {
                (Some((link, _)), _) => {
                    matches!(digits(&link.replace('>', ""))[..], [from, to] if self.is_in_flight(from, to))
                }
                (_, Some(name)) => name.chars().all(|name| self.held_flights.contains_key(&name)),
                _ => true,
            };
            if is_possible {
                self.play_event(event);
            }
        }
    }

    fn play_event(&mut self, event: &str) {
        let all_nodes = ReplicaSet::first(self.session.sim().replicas());
        if let Some((request_text, node_digit)) = event.split_once('@') {
            let replica = id(digits(node_digit)[0]);
            self.act(parse_request(replica, request_text));
            return;
        }
        if event.contains('>') {
            if let Some((link, name)) = event.split_once('=') {
                let flight = self.take_oldest(link).unwrap_or_else(|| panic!("{event}: nothing flies there"));
                self.held_flights.insert(name.chars().next().expect("a letter"), flight);
            } else if let Some(link) = event.strip_suffix('x') {
                if let Some((from, to, number)) = self.take_oldest(link) {
                    self.act(Command::Drop { from, to, number, is_copy: false });
                }
            } else if let Some(flight) = self.take_oldest(event) {
                self.deliver(flight, false);
            }
            return;
        }
        // `P1x4` has the verb `P`, the node `1` and the factor `4`.
        let (verb, rest) = event.split_at(event.find(|c: char| c.is_ascii_digit()).unwrap_or(event.len()));
        let (node_digits, factor) = rest.split_once('x').unwrap_or((rest, "1"));
        let named_node = || id(digits(node_digits)[0]);
        match verb {
            "*" => self.deliver_among(if rest.is_empty() { all_nodes } else { parse_nodes(rest) }),
            "x" => self.drop_messages(|_| true),
            "+" => self.advance_ms(rest.parse().expect("milliseconds")),
            "T" => {
                let timer = self.session.sim().replica(named_node()).and_then(Replica::campaigns_on);
                self.fire_timer(named_node(), timer.map_or(TimerKind::Election, |timer| timer.kind));
            }
            "H" => self.fire_timer(named_node(), TimerKind::Heartbeat),
            "K" => self.act(Command::Crash { replica: named_node(), keep_unflushed: false }),
            "U" => self.act(Command::Restart { replica: named_node(), is_wiped: false }),
            "W" => {
                self.act(Command::Crash { replica: named_node(), keep_unflushed: false });
                self.act(Command::Restart { replica: named_node(), is_wiped: true });
            }
            "P" => {
                for _ in 0..factor.parse::<u32>().expect("a number") {
                    self.last_written_value += 1;
                    self.act(Command::Append {
                        replica: named_node(),
                        key: 0,
                        value: self.last_written_value,
                        count: 1,
                    });
                }
            }
            "R" => self.act(Command::Ask { replica: named_node(), request: StateMachineRequest::Read { key: 0 } }),
            "snap" => self.act(Command::TakeSnapshot { replica: named_node() }),
            "clock" => {
                let percent: u32 = factor.parse().expect("percent");
                self.act(Command::SetClock { replica: named_node(), rate_ppm: percent * 10_000 });
            }
            "cut" => self.block_links(&digits(rest)),
            "heal" => self.act(Command::Heal),
            _ if event.starts_with('~') => {
                let (from, to, number) = self.held_flights[&event.chars().nth(1).expect("a letter")];
                self.act(Command::Duplicate { from, to, number, after_us: 0 });
                self.deliver((from, to, number), true);
            }
            _ => panic!("{event} is no event"),
        }
    }

    // The state that tests inspect. Nodes count from 1.

    pub fn replica(&self, node: u8) -> &ClassicReplica {
        let replica =
            self.session.sim().replica(id(node)).unwrap_or_else(|| panic!("{node} is down\n#{}", self.link()));
        replica.classic().expect("it speaks the paper's Raft")
    }

    /// The responses since the last call.
    pub fn take_responses(&mut self) -> Vec<String> {
        std::mem::take(&mut self.responses)
    }

    /// The chunks that were sent to a server so far.
    pub fn chunks(&self, to: u8) -> Vec<u8> {
        self.chunks.iter().filter(|&&(receiver, _)| receiver == to).map(|&(_, chunk)| chunk).collect()
    }

    /// The terms of the entries that are in a server's log.
    pub fn log(&self, node: u8) -> Vec<u32> {
        let log = self.replica(node).log();
        (log.start().end_offset..log.end_offset())
            .filter_map(|offset| log.get(offset))
            .map(|entry| entry.epoch)
            .collect()
    }

    /// The term and index of the last entry that has been compacted away.
    pub fn log_start(&self, node: u8) -> (u32, u64) {
        let start = self.replica(node).log().start();
        (start.epoch, start.end_offset)
    }

    /// The term and index of the last entry in the node's snapshot.
    pub fn snapshot(&self, node: u8) -> Option<(u32, u64)> {
        self.replica(node).snapshot().map(|snapshot| snapshot.last_included.into())
    }

    /// The value of the key `x` in the node's state machine.
    pub fn x(&self, node: u8) -> Option<u64> {
        self.replica(node).listener().value(0)
    }

    pub fn commit_index(&self, node: u8) -> u64 {
        self.replica(node).commit_index()
    }

    /// The node's role and term.
    pub fn role(&self, node: u8) -> (RoleKind, u32) {
        (self.replica(node).role().kind(), self.replica(node).term())
    }

    pub fn leads(&self, node: u8, term: u32) -> bool {
        self.role(node) == (RoleKind::Leader, term)
    }

    /// The running leaders: who, and in which term.
    pub fn leaders(&self) -> Vec<(u8, u32)> {
        let sim = self.session.sim();
        let running_nodes = sim.ids().filter(|&id| sim.replica(id).is_some()).map(|id| id.0 + 1);
        running_nodes
            .map(|node| (node, self.role(node)))
            .filter_map(|(node, (role, term))| (role == RoleKind::Leader).then_some((node, term)))
            .collect()
    }

    /// The index of a node's latest configuration, and its voters, old voters and learners.
    pub fn members(&self, node: u8) -> (u64, [Vec<u8>; 3]) {
        let (index, configuration) = self.replica(node).members().latest();
        (
            index,
            [configuration.voters, configuration.old, configuration.learners]
                .map(|set| set.iter().map(|id| id.0 + 1).collect()),
        )
    }

    /// The voters of a node's latest configuration, which must not be joint or have learners.
    pub fn voters(&self, node: u8) -> Vec<u8> {
        let (_, [voters, old_voters, learners]) = self.members(node);
        assert!(old_voters.is_empty() && learners.is_empty(), "{old_voters:?} {learners:?}");
        voters
    }

    /// Whether a message is in flight from one to another.
    pub fn is_in_flight(&self, from: u8, to: u8) -> bool {
        self.flights.iter().any(|&(sender, receiver, _)| (sender, receiver) == (id(from), id(to)))
    }

    pub fn violated_properties(&self) -> Vec<Property> {
        self.session.sim().violations().iter().map(|violation| violation.property).collect()
    }
}

/// Parses the part of an event before its `@`, such as `add4` or `2#1`, into a request to `replica`.
fn parse_request(replica: ReplicaId, request_text: &str) -> Command {
    if let Some((session, number)) = request_text.split_once('#') {
        let [session, number] = [session, number].map(|text| text.parse().expect("a number"));
        return Command::Ask { replica, request: StateMachineRequest::Add { session, number, key: 0, by: 1 } };
    }
    let (verb, node_digits) =
        request_text.split_at(request_text.find(|c: char| c.is_ascii_digit()).unwrap_or(request_text.len()));
    let change = |kind| Command::ChangeMembers { replica, change: kind, nodes: parse_nodes(node_digits) };
    match verb {
        "reg" => Command::Ask { replica, request: StateMachineRequest::Register },
        "to" => Command::Transfer { replica, to: parse_nodes(node_digits).iter().next() },
        "add" => change(MemberChange::Add),
        "rm" => change(MemberChange::Remove),
        "learn" => change(MemberChange::Learn),
        "set" => change(MemberChange::Replace),
        _ => panic!("{request_text} is no request"),
    }
}

fn error_text(error: RequestError) -> String {
    match error {
        RequestError::Transferring { to } => format!("TRANSFERRING({to})"),
        RequestError::NotATarget | RequestError::Change(ChangeError::Invalid) => "INVALID".into(),
        RequestError::NotLeader { .. }
        | RequestError::Append(AppendError::NotLeader { .. })
        | RequestError::Change(ChangeError::NotLeader) => "NOT_LEADER".into(),
        RequestError::Change(ChangeError::Busy | ChangeError::LastNotCommitted) => "BUSY".into(),
        RequestError::Change(ChangeError::NothingCommitted) => "NOT_READY".into(),
        RequestError::NothingNew => "NOTHING_NEW".into(),
        RequestError::NoSuchThing => "UNSUPPORTED".into(),
        other => panic!("{other}"),
    }
}

fn response_text(response: ClientResponse) -> String {
    match response {
        ClientResponse::Done { value: Some(value), .. } => value.to_string(),
        ClientResponse::Done { value: None, .. } => "not set".into(),
        ClientResponse::NotLeader { .. } => "NOT_LEADER".into(),
        ClientResponse::Transferring { to } => format!("TRANSFERRING({to})"),
        ClientResponse::Unknown => "UNKNOWN".into(),
        ClientResponse::Expired => "SESSION_EXPIRED".into(),
    }
}
