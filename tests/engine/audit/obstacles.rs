//! Lets the simulator check what the page says about a request:
//!
//! - What is called done is committed or answered.
//! - What is called blocked does not succeed while its obstacles stay, and goes on once those that *Why?* names are gone.
//! - What can never succeed is not told as progress.

use super::facts::{advice, headline, id, newest_leader, status};
use super::report::{Exemption, Report};
use super::staging::{Lecture, Pace, with_spare_node};
use crate::properties::random::Random;
use crate::seeds::seeds;
use raftwerk::internal::report::causes;
use raftwerk::raft::{
    ClientResponse, Family, MemberChange, Payload, ReplicaId, ReplicaSet, RoleKind, StateMachineRequest,
};
use raftwerk::sim::{Command, Sim};
use serde_json::Value;

const OVERTAKEN: Exemption =
    Exemption { reason: "an election or a timeout ends a request before it can go on", percent_max: 25 };
const SPARE_NODE: u8 = 6;
const STALL_US: u32 = 60_000_000;
const PLAYED_MS: u64 = 4_000;

const DONE_WORDS: [&str; 4] = ["is no longer a voter", "is now a voter", "x = 9 is committed", "answered the read"];
const BLOCKED_WORDS: [&str; 8] = [
    "cannot reach",
    "does not hear back",
    "cannot get back",
    "is paused.",
    "stalled.",
    "is held",
    "was lost,",
    "cannot commit.",
];
const PROGRESS_WORDS: [&str; 6] =
    ["must first", "has confirmed", "is being", "is becoming", "Meanwhile", "has not heard"];

#[derive(Clone, Copy, Debug)]
enum Asked {
    Write,
    Read,
    Addition,
    Removal(u8),
    Transfer(u8),
}

/// A request to the cluster that node 1 leads.
#[derive(Clone)]
struct Scene {
    lecture: Lecture,
    asked: Asked,
    term: u32,
}

impl Scene {
    fn sim(&self) -> &Sim {
        self.lecture.session.sim()
    }

    fn is_kraft(&self) -> bool {
        self.sim().settings().protocol.family() == Family::KRaft
    }

    fn is_done(&self) -> bool {
        let (sim, log) = (self.sim(), self.sim().committed_log());
        let mut payloads = (0..log.end_offset()).filter_map(|offset| log.get(offset)).map(|entry| entry.payload);
        let voters_of = |payload| match payload {
            Payload::Members { voters, .. } | Payload::Voters { members: voters, .. } => Some(voters),
            _ => None,
        };
        match self.asked {
            Asked::Write => payloads.any(|payload| payload == Payload::Set { key: 0, value: 9 }),
            Asked::Read => sim.reads().iter().any(|read| matches!(read.response, Some(ClientResponse::Done { .. }))),
            Asked::Addition => payloads.filter_map(voters_of).any(|voters| voters.contains(id(SPARE_NODE))),
            Asked::Removal(node) => payloads.filter_map(voters_of).any(|voters| !voters.contains(id(node))),
            Asked::Transfer(node) => newest_leader(sim) == Some(node),
        }
    }

    /// Whether every node is still in the leader's term, and none has begun a campaign.
    fn is_undisturbed(&self) -> bool {
        let mut statuses = (1..=SPARE_NODE).filter_map(|node| status(self.sim(), node));
        statuses.all(|status| {
            status.epoch <= self.term && !matches!(status.role, RoleKind::Prospective | RoleKind::Resigned)
        })
    }

    /// Lets the messages flow. Raft needs no timer but the heartbeat's for that, so no election interferes.
    fn carry_on(&mut self) {
        self.lecture.deliver_all();
        if self.is_kraft() {
            let (scene, end_us) = (self.clone(), self.lecture.session.playhead_us() + 1_000 * PLAYED_MS);
            self.lecture.play_until(|sim| {
                sim.now_us() >= end_us || sim.ids().any(|node| sim.status(node).is_some_and(|it| it.epoch > scene.term))
            });
        } else {
            (0..4).for_each(|_| _ = self.lecture.send_heartbeats().deliver_all());
        }
    }

    fn release_messages(&mut self) {
        let held: Vec<_> =
            self.sim().flights().filter(|(_, flight)| flight.held.is_some()).map(|(key, _)| key).collect();
        for key in held {
            let (from, to, number, is_copy) = (key.from, key.to, key.number, key.is_copy);
            self.lecture.act(Command::SetHeld { from, to, number, is_copy, is_held: false });
        }
    }

    /// Repairs what one sentence of *Why?* names.
    fn remove(&mut self, link: &Value) {
        let arguments = &link["args"];
        let listed_nodes = arguments["nodes"].as_array().cloned().unwrap_or_else(|| vec![link["node"].clone()]);
        let nodes = listed_nodes.iter().filter_map(Value::as_u64).map(|node| id(node.try_into().unwrap()));
        let mut repair =
            |command: fn(ReplicaId) -> Command| nodes.clone().for_each(|node| _ = self.lecture.act(command(node)));
        match arguments["obstacle"].as_str().or(arguments["kind"].as_str()).unwrap_or_default() {
            "down" | "crash" => repair(|replica| Command::Restart { replica, is_wiped: false }),
            "paused" | "pause" => repair(|replica| Command::Resume { replica }),
            "syncing" | "disk_stall" => repair(|replica| Command::StallDisk { replica, duration_us: 0 }),
            "partitioned" | "partition" | "blocked" | "blocked_links" => _ = self.lecture.heal(),
            "in_flight" | "held_message" => self.release_messages(),
            _ => {}
        }
    }

    /// Removes what *Why?* names, for as long as the request is called blocked. One fault can hide another at a node.
    /// It stops at a lost message, which no repair brings back.
    fn remove_named_obstacles(&mut self) {
        for _ in 0..5 {
            let chain = causes(&self.lecture.session, None).expect("a blocked request has an explanation");
            chain["links"].as_array().unwrap().iter().for_each(|link| self.remove(link));
            if advice(&self.lecture.session).contains("Commit a write") {
                self.lecture.write(8);
            }
            if self.is_called(&["was lost,"]) {
                break;
            }
            if !self.is_called(&BLOCKED_WORDS) {
                self.carry_on();
            }
            if !self.is_called(&BLOCKED_WORDS) {
                break;
            }
        }
    }

    fn is_called(&self, phrases: &[&str]) -> bool {
        let text = headline(&self.lecture.session);
        phrases.iter().any(|phrase| text.contains(phrase)) || advice(&self.lecture.session).contains("Commit a write")
    }

    fn audit(&self, report: &mut Report) {
        let (session, text) = (&self.lecture.session, headline(&self.lecture.session));
        let moves = || {
            let commands = session.commands().iter().map(|action| action.command);
            commands.filter(|command| !matches!(command, Command::RunNow { .. })).collect::<Vec<_>>()
        };
        let fault = |report: &mut Report, kind: &str| {
            report.fault(session, format!("{kind}: {text}"), || format!("{:?} after {:?}", self.asked, moves()));
        };
        if DONE_WORDS.iter().any(|words| text.contains(words)) && !self.is_done() {
            fault(report, "called done");
        }
        // A stall is about the cluster, and has an audit of its own.
        if self.is_done()
            || !self.is_undisturbed()
            || text.starts_with("New writes")
            || text.contains("still leads, but")
        {
            return;
        }
        let mut continued = self.clone();
        continued.carry_on();
        let is_won_by_transfer = matches!(self.asked, Asked::Transfer(_));
        let succeeds = continued.is_done() && (continued.is_undisturbed() || is_won_by_transfer);
        if self.is_called(&BLOCKED_WORDS) {
            if let Some(words) = BLOCKED_WORDS.iter().find(|words| text.contains(*words)) {
                report.reach(words, || text.clone());
            }
            if succeeds {
                fault(report, "called blocked, but succeeds");
            }
            let mut repaired = self.clone();
            repaired.remove_named_obstacles();
            let is_lost = repaired.is_called(&["was lost,"]);
            let is_overtaken = !repaired.is_undisturbed() || repaired.is_called(&["gave up", "refused"]);
            let has_gone_on = repaired.is_done() || is_lost;
            if !report.skips(OVERTAKEN, !has_gone_on && is_overtaken) && !has_gone_on {
                fault(report, "does not go on without its obstacles");
            }
        } else if self.is_called(&PROGRESS_WORDS)
            && self.sim().flights().all(|(_, flight)| flight.held.is_some())
            && !continued.is_done()
            && continued.is_undisturbed()
            // A new voter can catch up with a leader that has no majority. The obstacle then stops the next stage.
            && !(text.contains("catch up") && headline(&continued.lecture.session).contains("not committed yet"))
        {
            fault(report, "told as progress, but stuck");
        }
    }
}

fn disturb(lecture: &mut Lecture, random: &mut Random) {
    let [node, other] = [(); 2].map(|()| random.pick(&[1, 2, 3, 4, 5, SPARE_NODE]));
    let messages: Vec<_> = lecture.session.sim().flights().map(|(key, _)| key).collect();
    match random.below(10) {
        0 if node != 1 => lecture.crash(node),
        1 => lecture.partition(&[node]),
        2 => lecture.partition(&[1, node]),
        3 => lecture.block(node, &[other]),
        4 => lecture.act(Command::Pause { replica: id(node) }),
        5 => lecture.act(Command::StallDisk { replica: id(node), duration_us: STALL_US }),
        6 => lecture.drop_all(),
        7 if !messages.is_empty() => {
            let key = random.pick(&messages);
            let (from, to, number, is_copy) = (key.from, key.to, key.number, key.is_copy);
            lecture.act(Command::SetHeld { from, to, number, is_copy, is_held: true })
        }
        _ => lecture,
    };
}

/// Faults strike before a request, and between the waves of its messages.
fn audit_scene(seed: u64, report: &mut Report) {
    let random = &mut Random::new(seed);
    let family = random.pick(&[Family::Classic, Family::Classic, Family::KRaft]);
    let mut lecture = Lecture::new(with_spare_node(family, SPARE_NODE, seed), Pace::Button);
    lecture.time_out(1).deliver_all();
    let node = random.pick(&[2, 3, 4, 5]);
    let requests =
        [Asked::Write, Asked::Addition, Asked::Removal(node), Asked::Read, Asked::Read, Asked::Transfer(node)];
    // KRaft has neither reads nor transfers.
    let asked = random.pick(if family == Family::KRaft { &requests[..3] } else { &requests });
    if !matches!(asked, Asked::Read) || random.below(4) > 0 {
        lecture.write(1).deliver_all();
    }
    (0..random.below(3)).for_each(|_| disturb(&mut lecture, random));
    let change = |change, node| Command::ChangeMembers { replica: id(1), change, nodes: ReplicaSet::only(id(node)) };
    // A paused or busy node would only queue the request.
    let replica = id(if matches!(asked, Asked::Read) { random.pick(&[1, node]) } else { 1 });
    lecture.act(Command::Resume { replica });
    if lecture.session.sim().replica(replica).is_none() {
        return;
    }
    match asked {
        Asked::Write => lecture.write(9),
        Asked::Read => lecture.act(Command::Ask { replica, request: StateMachineRequest::Read { key: 0 } }),
        Asked::Addition => lecture.act(change(MemberChange::Add, SPARE_NODE)),
        Asked::Removal(node) => lecture.act(change(MemberChange::Remove, node)),
        Asked::Transfer(node) => lecture.act(Command::Transfer { replica, to: Some(id(node)) }),
    };
    let mut scene = Scene { term: lecture.session.sim().status(id(1)).unwrap().epoch, lecture, asked };
    for _ in 0..5 {
        scene.audit(report);
        if random.below(3) == 0 {
            disturb(&mut scene.lecture, random);
        } else {
            raftwerk::internal::moves::round::wave(scene.sim()).into_iter().for_each(|it| _ = scene.lecture.act(it));
        }
    }
    scene.lecture.deliver_all();
    scene.audit(report);
}

#[test]
fn what_is_called_done_or_blocked_is_so_if_the_run_goes_on() {
    let mut report = Report::default();
    for seed in seeds(1_500) {
        audit_scene(seed, &mut report);
    }
    report.finish(BLOCKED_WORDS[..7].iter().map(|&words| words.to_owned()));
}
