//! Records a simulated cluster as the recorder would record a program with concurrent handlers.
//!
//! In the simulator, each step is atomic. The lines of a call are therefore moved apart afterwards: a request leaves
//! some time after it was built, a handler starts before it acts and returns later, and a response is printed before
//! its caller acts on it.

use raftwerk::raft::classic::{
    AppendEntries, AppendEntriesResponse, AppendOutcome, ClassicMessage, EntryId, InstallSnapshot,
    InstallSnapshotResponse, Phase, RequestVote, RequestVoteResponse,
};
use raftwerk::raft::{Either, Family, ProtocolSettings, ReplicaId, ReplicaSet, RoleKind, RuleChange};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::{Command, NetworkMessage, PPM, Placed, Sim, Stream, TraceEventKind, scale};
use serde_json::{Value, json};
use std::collections::BTreeMap;

struct Call {
    ends: [ReplicaId; 2],
    request: Value,
    response: Option<Value>,
    is_cut: bool,
    /// When the request was built, when the handler acted, and when the caller acted on the response.
    built: f64,
    handled: Option<f64>,
    completed: Option<f64>,
}

/// A node's term and the terms of its entries by index, without those that it has compacted.
pub type State = (u32, BTreeMap<u64, u32>);

pub struct Recording {
    pub sim: Sim,
    random: Stream,
    calls: Vec<Call>,
    /// The call of each message in flight.
    flights: BTreeMap<(ReplicaId, ReplicaId, u32), (usize, bool)>,
    /// Each start (true) and crash.
    lifetimes: Vec<(f64, ReplicaId, bool)>,
    disconnected: ReplicaSet,
    /// Whether responses leave their term unset, as some programs do.
    omits_terms: bool,
    /// For each term with a leader, when it was elected, and when it first crashed afterwards.
    pub leaderships: BTreeMap<u32, (f64, Option<f64>)>,
    leaders: BTreeMap<u32, ReplicaId>,
    /// The true state of the running nodes at some moments.
    pub states: Vec<(f64, Vec<Option<State>>)>,
}

fn request(message: &ClassicMessage) -> Option<Value> {
    Some(match message {
        ClassicMessage::RequestVote(RequestVote { term, last_log, phase, .. }) => {
            let EntryId { term: log_term, index } = *last_log;
            json!({"type": if *phase == Phase::PreVote { "pre_vote" } else { "vote" }, "term": term, "log_term": log_term, "index": index})
        }
        ClassicMessage::AppendEntries(AppendEntries {
            term,
            entries: records,
            leader_commit: commit,
            prev_log,
            ..
        }) => {
            let EntryId { term: prev_term, index: prev_index } = *prev_log;
            let terms: Vec<_> = records.iter().flat_map(|it| it.entries()).map(|entry| entry.epoch).collect();
            json!({"type": "append", "term": term, "log_term": prev_term, "index": prev_index, "entries": terms, "commit": commit})
        }
        ClassicMessage::InstallSnapshot(InstallSnapshot { term, snapshot, .. }) => {
            let EntryId { term: log_term, index } = snapshot.last_included;
            json!({"type": "snapshot", "term": term, "log_term": log_term, "index": index})
        }
        _ => return None,
    })
}

fn response(message: &ClassicMessage, request: &Value) -> Value {
    let kind = format!("{}_answer", request["type"].as_str().expect("a type"));
    match message {
        ClassicMessage::RequestVoteResponse(RequestVoteResponse { term, vote_granted: granted, .. }) => {
            json!({"type": kind, "term": term, "ok": granted})
        }
        ClassicMessage::AppendEntriesResponse(AppendEntriesResponse { term, outcome, .. })
            if request["type"] == "append" =>
        {
            json!({"type": kind, "term": term, "ok": matches!(outcome, AppendOutcome::Matches { .. })})
        }
        ClassicMessage::AppendEntriesResponse(AppendEntriesResponse { term, .. })
        | ClassicMessage::InstallSnapshotResponse(InstallSnapshotResponse { term, .. }) => {
            json!({"type": kind, "term": term})
        }
        other => panic!("{other:?} is not a response"),
    }
}

impl Recording {
    /// Runs a cluster with faults, and with a variant or a disabled rule unless `change` is empty.
    pub fn new(seed: u64, change: &str, steps: u32) -> Self {
        let mut random = Stream::of_link(seed, ReplicaId(7), ReplicaId(8));
        let mut draw = |bound: u32| scale(random.draw(), bound);
        let mut run = Run::of(Family::Classic);
        (run.seed, run.replicas) = (seed, [3, 3, 4, 5][draw(4) as usize]);
        (run.links.latency_min_us, run.links.latency_max_us) = (1_000, [5_000, 40_000, 90_000][draw(3) as usize]);
        run.links.reorder_ppm = PPM / 2 * draw(3);
        let ProtocolSettings::Classic(raft) = &mut run.protocol else { unreachable!() };
        (raft.rules.pre_vote, raft.rules.check_quorum, raft.rules.no_op) = (draw(4) == 0, false, draw(2) == 0);
        (raft.snapshot_every, raft.snapshot_keep, raft.snapshot_chunks) = ([0, 0, 4][draw(3) as usize], 0, 1);
        raft.batch = [1, 3, 8][draw(3) as usize];
        raft.options.set_pipelining(draw(2) == 0);
        assert!(change.is_empty() || run.protocol.apply_change(RuleChange::named(change).unwrap()), "{change}");
        let (omits_terms, sim) = (draw(4) == 0, Session::from_run(run).expect("valid settings").sim().clone());
        let lifetimes = sim.ids().map(|id| (-1.0, id, true)).collect();
        let (calls, flights, disconnected, leaderships, leaders, states) = Default::default();
        let mut recording =
            Self { sim, random, calls, flights, lifetimes, disconnected, omits_terms, leaderships, leaders, states };
        for step in 0..steps {
            recording.disturb();
            if recording.sim.step() {
                recording.note_step();
            }
            if step % 50 == 49 {
                recording.note_states();
            }
        }
        recording
    }

    fn draw(&mut self, bound: u32) -> u32 {
        scale(self.random.draw(), bound)
    }

    /// Seconds, increasing with every step.
    fn now(&self) -> f64 {
        let number = |value: u64| f64::from(u32::try_from(value).expect("a short run"));
        number(self.sim.now_us()) / 1e6 + number(self.sim.steps()) / 1e8
    }

    fn apply(&mut self, command: Command) -> bool {
        let is_applied = self.sim.perform(Placed::manual(self.sim.steps(), self.sim.now_us(), command)).is_ok();
        if is_applied {
            self.note_step();
        }
        is_applied
    }

    fn disturb(&mut self) {
        let nodes = u32::from(self.sim.replicas());
        let replica = ReplicaId(u8::try_from(self.draw(nodes)).expect("few nodes"));
        let leads = self.sim.status(replica).is_some_and(|status| status.role == RoleKind::Leader);
        match self.draw(200) {
            0 | 1 if self.apply(Command::Crash { replica, keep_unflushed: false }) => {
                let now = self.now();
                self.lifetimes.push((now, replica, false));
                let own = self.leaderships.iter_mut().filter(|(term, _)| self.leaders[term] == replica);
                own.for_each(|(_, (_, crashed))| _ = crashed.get_or_insert(now));
            }
            2..=16
                if self.sim.replica(replica).is_none() && self.apply(Command::Restart { replica, is_wiped: false }) =>
            {
                self.lifetimes.push((self.now() - 1e-9, replica, true));
            }
            17..=19 if leads || self.draw(3) == 0 => self.disconnected.insert(replica),
            20..=25 => self.disconnected.remove(replica),
            26 | 27 => _ = self.sim.campaign(replica).map(|event| self.apply(Command::RunNow { event })),
            28..=60 if leads => _ = self.apply(Command::Append { replica, key: 0, value: 1, count: 1 }),
            _ => {}
        }
        // A response never reaches a later instance of its caller.
        let has_crashed = |call: &Call| self.lifetimes.iter().any(|it| it.1 == call.ends[0] && it.0 > call.built);
        let orphans = self.flights.iter().filter(|(_, it)| it.1 && has_crashed(&self.calls[it.0]));
        let orphans: Vec<_> = orphans.map(|(&name, _)| name).collect();
        orphans.into_iter().for_each(|name| self.lose(name));
    }

    fn lose(&mut self, (from, to, number): (ReplicaId, ReplicaId, u32)) {
        self.flights.remove(&(from, to, number));
        assert!(self.apply(Command::Drop { from, to, number, is_copy: false }));
    }

    fn note_step(&mut self) {
        let (now, mut handled, mut lost) = (self.now(), None, Vec::new());
        for id in self.sim.ids() {
            if let Some(status) = self.sim.status(id).filter(|status| status.role == RoleKind::Leader) {
                self.leaders.insert(status.epoch, id);
                self.leaderships.entry(status.epoch).or_insert((now, None));
            }
        }
        for event in self.sim.last_step().to_vec() {
            match event.kind {
                TraceEventKind::Delivered { from, number, is_wasted, .. } => {
                    match self.flights.remove(&(from, event.replica, number)) {
                        Some(_) if is_wasted => {}
                        Some((call, true)) => self.calls[call].completed = Some(now),
                        Some((call, false)) => (self.calls[call].handled, handled) = (Some(now), Some(call)),
                        None => panic!("an unknown message"),
                    }
                }
                TraceEventKind::Sent { to, number, .. } => {
                    let name = (event.replica, to, number);
                    let flight = self.sim.flights().find(|(key, _)| (key.from, key.to, key.number) == name);
                    let Some(NetworkMessage::Peer(Either::Classic(message))) = flight.map(|(_, it)| it.message.clone())
                    else {
                        panic!("a message that does not fly");
                    };
                    let is_cut = self.disconnected.contains(event.replica) || self.disconnected.contains(to);
                    if let Some(request) = request(&message) {
                        self.flights.insert(name, (self.calls.len(), false));
                        let (ends, built) = ([event.replica, to], now);
                        self.calls.push(Call {
                            ends,
                            request,
                            response: None,
                            is_cut,
                            built,
                            handled: None,
                            completed: None,
                        });
                    } else {
                        let call = handled.take().expect("a response in the step of its request");
                        self.calls[call].response = Some(response(&message, &self.calls[call].request));
                        self.flights.insert(name, (call, true));
                    }
                    if is_cut || self.draw(12) == 0 {
                        lost.push(name);
                    }
                }
                _ => {}
            }
        }
        // The simulated node ignores some requests. A program would reject them.
        if let Some(call) = handled {
            self.calls[call].handled = None;
        }
        lost.into_iter().for_each(|name| self.lose(name));
    }

    fn note_states(&mut self) {
        let state = |id| {
            let (term, log) = (self.sim.status(id)?.epoch, self.sim.log(id)?);
            Some((
                term,
                (0..log.end_offset()).filter_map(|offset| Some((offset + 1, log.get(offset)?.epoch))).collect(),
            ))
        };
        self.states.push((self.now(), self.sim.ids().map(state).collect()));
    }

    /// A moment between two others: at `near` in an orderly recording, and else anywhere half of the time.
    fn between(&mut self, near: f64, far: f64, is_concurrent: bool) -> f64 {
        let share = if is_concurrent && self.draw(2) == 0 { f64::from(self.draw(998) + 1) / 1000.0 } else { 0.0 };
        near + (far - near) * share
    }

    /// The lines with their exact times, in order.
    pub fn lines(&mut self, is_concurrent: bool) -> Vec<(f64, String)> {
        let line = |time: f64, node: ReplicaId, rest: String| {
            (time, format!(r#"{{"time":{:.4},"node":{},{rest}}}"#, time.max(0.0), node.0))
        };
        let lifetimes = self.lifetimes.clone();
        let event = |is_start: bool| format!(r#""event":"{}""#, if is_start { "start" } else { "stop" });
        let mut lines: Vec<_> = lifetimes.iter().map(|&(time, id, is_start)| line(time, id, event(is_start))).collect();
        let own = |id: ReplicaId| lifetimes.iter().filter(move |it| it.1 == id).map(|it| it.0);
        let next_crash = |id, time: f64| own(id).find(|&at| at > time).unwrap_or(f64::MAX);
        let last_start = |id, time: f64| own(id).rfind(|&at| at <= time).expect("a start");
        for (id, call) in std::mem::take(&mut self.calls).into_iter().enumerate() {
            let [caller, callee] = call.ends;
            let mut print = |time, is_send: bool, [node, peer]: [ReplicaId; 2], message: &Value, extra: &str| {
                let mut message = message.clone();
                (message["id"], message[if is_send { "to" } else { "from" }]) = (json!(id), json!(peer.0));
                let event = if is_send { "send" } else { "receive" };
                let kind = message.as_object_mut().and_then(|fields| fields.remove("type")).expect("a type");
                let message = message.to_string().replacen('{', &format!(r#"{{"type":{kind},"#), 1);
                lines.push(line(time, node, format!(r#""event":"{event}","message":{message}{extra}"#)));
            };
            let latest = call.handled.map_or(call.built + 0.3, |handled| handled.min(next_crash(caller, call.built)));
            let sent = self.between(call.built, latest, is_concurrent);
            if sent < next_crash(caller, call.built) {
                // Within a step, a node's response comes before its requests.
                print(
                    sent + 1e-10,
                    true,
                    [caller, callee],
                    &call.request,
                    if call.is_cut { r#","cut":true"# } else { "" },
                );
            }
            let (Some(handled), Some(mut response)) = (call.handled, call.response) else { continue };
            if self.omits_terms {
                response["term"] = json!(0);
            }
            let started = self.between(handled, (sent + 2e-10).max(last_start(callee, handled)), is_concurrent);
            print(started, false, [callee, caller], &call.request, "");
            let latest = call.completed.map_or(handled + 0.3, |completed| completed.min(next_crash(callee, handled)));
            let returned = self.between(handled, latest, is_concurrent);
            if returned < next_crash(callee, handled) {
                print(returned, true, [callee, caller], &response, "");
            }
            if let Some(completed) = call.completed {
                print(self.between(completed, returned, is_concurrent), false, [caller, callee], &response, "");
            }
        }
        lines.sort_by(|one, other| one.0.total_cmp(&other.0));
        number(&mut lines, Ids::Lines);
        lines
    }
}

/// What the ids count: lines, or calls as in version 1.2.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ids {
    Lines,
    Calls,
}

pub fn number(lines: &mut [(f64, String)], scheme: Ids) {
    let mut ids = BTreeMap::new();
    for (ordinal, (_, line)) in (1..).zip(lines) {
        let Some((head, rest)) = line.split_once("\"id\":") else { continue };
        let (old, tail) = rest.split_once(',').expect("a field after the id");
        let next = if scheme == Ids::Lines { ordinal } else { ids.len() + 1 };
        *line = format!("{head}\"id\":{},{tail}", ids.entry(old.to_owned()).or_insert(next));
    }
}

pub fn join(lines: &[(f64, String)]) -> String {
    lines.iter().flat_map(|(_, line)| [line, "\n"]).collect()
}
