//! Stages runs as a lecturer does, with the sandbox's buttons.

use super::facts::{has_role, id, is_running, log, newest_leader};
use crate::properties::random::Random;
use crate::properties::script::Script;
use raftwerk::internal::page::Bulk;
use raftwerk::raft::classic::Reads;
use raftwerk::raft::kraft::VoterSource;
use raftwerk::raft::{
    Family, MemberChange, ProtocolSettings, ReplicaId, ReplicaSet, RoleKind, Rule, StateMachineRequest, TimerKind,
};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::{ClientOptions, Command, EventName, FlightName, Groups, Sim, Writes, client_id};

/// A KRaft follower can keep fetching while the clock stands still.
const WAVES_MAX: usize = 16;

/// How the messages of a round arrive.
#[derive(Clone, Copy, Debug)]
pub enum Pace {
    /// Exactly as *Deliver all* delivers them.
    Button,
    /// By command, wave after wave, while the clock stands still.
    Waves,
    /// By command, in the random order of this seed.
    Shuffled(u64),
    /// When they are due.
    Play,
}

/// A command that the cluster rejects is left out, so that any sequence of calls gives a run.
#[derive(Clone)]
pub struct Lecture {
    pub session: Session,
    pace: Pace,
}

impl Lecture {
    pub fn new(run: Run, pace: Pace) -> Self {
        Self { session: Session::from_run(run).expect("the run opens"), pace }
    }

    pub fn act(&mut self, command: Command) -> &mut Self {
        _ = self.session.act(command);
        self
    }

    fn messages(&self) -> Vec<FlightName> {
        self.session.sim().flights().map(|(key, _)| (key.from, key.to, key.number, key.is_copy)).collect()
    }

    pub fn deliver_all(&mut self) -> &mut Self {
        for _ in 0..WAVES_MAX {
            let mut wave = self.messages();
            match self.pace {
                Pace::Button => {
                    for delivery in Bulk::DeliverUntilIdle.commands(&self.session) {
                        self.act(delivery);
                    }
                    break;
                }
                Pace::Waves => {}
                Pace::Shuffled(seed) => {
                    let mut random = Random::new((seed << 16) + self.session.position());
                    wave.sort_by_cached_key(|_| random.below(1_000));
                }
                Pace::Play => {
                    self.session.run_ms(50);
                    continue;
                }
            }
            for message in wave {
                self.act(Command::RunNow { event: message.into() });
            }
        }
        self
    }

    /// Delivers what is in flight on one link.
    pub fn deliver_from(&mut self, sender: u8, receiver: u8) -> &mut Self {
        for message in self.messages().into_iter().filter(|&(from, to, ..)| (from, to) == (id(sender), id(receiver))) {
            self.act(Command::RunNow { event: message.into() });
        }
        self
    }

    pub fn play_until(&mut self, is_reached: impl Fn(&Sim) -> bool) -> &mut Self {
        let end = self.session.position() + 300;
        while !is_reached(self.session.sim()) && self.session.position() < end && self.session.step() {}
        self
    }

    fn drop_where(&mut self, is_dropped: impl Fn(ReplicaId, ReplicaId) -> bool) -> &mut Self {
        for (from, to, number, is_copy) in self.messages().into_iter().filter(|&(from, to, ..)| is_dropped(from, to)) {
            self.act(Command::Drop { from, to, number, is_copy });
        }
        self
    }

    pub fn drop_all(&mut self) -> &mut Self {
        self.drop_where(|_, _| true)
    }

    pub fn partition(&mut self, side: &[u8]) -> &mut Self {
        let mut groups = Groups::default();
        side.iter().for_each(|&node| groups.put(id(node), 1));
        self.drop_where(|from, to| groups.are_apart(from, to)).act(Command::Partition { groups })
    }

    /// Blocks only what a node sends.
    pub fn block(&mut self, node: u8, peers: &[u8]) -> &mut Self {
        for &peer in peers {
            self.act(Command::SetCut { from: id(node), to: id(peer), is_cut: true });
        }
        self
    }

    pub fn heal(&mut self) -> &mut Self {
        self.act(Command::Heal)
    }

    pub fn crash(&mut self, node: u8) -> &mut Self {
        self.act(Command::Crash { replica: id(node), keep_unflushed: false })
    }

    pub fn restart(&mut self, node: u8) -> &mut Self {
        self.act(Command::Restart { replica: id(node), is_wiped: false })
    }

    pub fn time_out(&mut self, node: u8) -> &mut Self {
        let Some(event) = self.session.sim().campaign(id(node)) else { return self };
        self.act(Command::RunNow { event })
    }

    /// A Raft leader sends nothing more to a follower that has not answered, until its next heartbeat.
    pub fn send_heartbeats(&mut self) -> &mut Self {
        for pending in self.session.sim().pending() {
            if matches!(pending.name, EventName::Timer { timer, .. } if timer.kind == TimerKind::Heartbeat) {
                self.act(Command::RunNow { event: pending.name });
            }
        }
        self
    }

    pub fn elect(&mut self, node: u8) -> &mut Self {
        for _ in 0..4 {
            if !has_role(self.session.sim(), node, RoleKind::Leader) {
                // A KRaft follower rejects pre-votes until it has timed out itself.
                if self.session.base().protocol.has_pre_vote() {
                    (1..=5).filter(|&other| other != node).for_each(|other| _ = self.time_out(other).drop_all());
                }
                self.time_out(node).deliver_all();
            }
        }
        self
    }

    pub fn write(&mut self, value: u64) -> &mut Self {
        let Some(leader) = newest_leader(self.session.sim()) else { return self };
        let length = log(self.session.sim(), leader).end_offset();
        self.act(Command::Append { replica: id(leader), key: 0, value, count: 1 });
        // A KRaft leader waits for more records before it appends a batch.
        self.play_until(|sim| log(sim, leader).end_offset() > length)
    }

    /// Adds a part of the paper's Figure 8. Both (d) and (e) follow (c).
    pub fn figure_8(&mut self, part: char) -> &mut Self {
        match part {
            'a' => self.elect(1).write(1).deliver_all().write(2).partition(&[1, 2]).deliver_all(),
            'b' => self.crash(1).elect(5).write(3).drop_all(),
            'c' => self.crash(5).restart(1).heal().partition(&[4]).elect(1),
            'd' => self.crash(1).restart(5).heal().elect(5),
            _ => self.write(4).deliver_all(),
        }
    }
}

/// Figure 8 in either protocol and at any pace, with random actions between its parts.
pub fn improvised(seed: u64) -> Run {
    let mut random = Random::new(seed);
    let run = if seed % 4 == 3 { Run::of(Family::KRaft) } else { Run::newcomer() };
    let mut lecture = Lecture::new(run.at_start(seed), random.pick(&[Pace::Waves, Pace::Shuffled(seed), Pace::Play]));
    for part in random.pick(&["abcde", "abced"]).chars() {
        lecture.figure_8(part);
        let node = random.pick(&[1, 2, 3, 4, 5]);
        let value = lecture.session.position() + 10;
        match random.below(12) {
            0 | 1 => lecture.write(value).deliver_all(),
            2 => lecture.write(value),
            3 => lecture.time_out(node).deliver_all(),
            4 => lecture.partition(&[node]).time_out(node).write(value).deliver_all(),
            5 => lecture.heal().send_heartbeats(),
            _ => continue,
        };
    }
    lecture.session.run()
}

/// The sandbox's buttons in a random order, with some time passing between them.
pub fn pressed_at_random(seed: u64) -> Run {
    let mut random = Random::new(seed);
    let run = if seed % 3 == 2 { Run::of(Family::KRaft) } else { Run::newcomer() };
    let mut lecture = Lecture::new(run.at_start(seed), Pace::Button);
    lecture.time_out(1).deliver_all();
    for value in 1..random.pick(&[6, 10, 16]) {
        let node = random.pick(&[1, 2, 3, 4, 5]);
        let later_position = lecture.session.position() + random.pick(&[3, 40]);
        match random.below(11) {
            0 => lecture.write(value),
            1 => lecture.write(value).deliver_all(),
            2 => lecture.write(value).drop_all(),
            3 => lecture.deliver_all(),
            4 | 5 => lecture.time_out(node).deliver_all(),
            6 | 7 if lecture.session.sim().is_whole() => lecture.partition(&[1, node]),
            6 | 7 => lecture.heal(),
            8 => lecture.crash(node),
            9 => lecture.restart(node),
            _ => lecture.play_until(|sim| sim.steps() >= later_position),
        };
    }
    lecture.session.run()
}

/// Scenes from sections 6 to 8 of the paper in a random order, by hand or by the clock.
pub fn rest_of_the_paper(seed: u64) -> Run {
    let mut random = Random::new(seed);
    let mut run = if seed % 3 == 2 { Run::of(Family::KRaft) } else { Run::newcomer() }.at_start(seed);
    if let ProtocolSettings::Classic(raft) = &mut run.protocol {
        raft.reads = random.pick(&[Reads::Index, Reads::Index, Reads::Local, Reads::Log, Reads::Lease]);
        raft.rules.check_quorum = raft.reads == Reads::Lease || random.below(3) == 0;
    }
    let writes = if seed % 3 == 2 { Writes::Set } else { random.pick(&[Writes::Set, Writes::Add, Writes::AddOnce]) };
    let mut lecture = Lecture::new(run, random.pick(&[Pace::Button, Pace::Play]));
    lecture
        .time_out(1)
        .deliver_all()
        .act(Command::AddClient { options: ClientOptions { writes, ..Default::default() } });
    for value in (1..6).map(|scene| 10 * scene) {
        let node = random.pick(&[1, 2, 3, 4, 5]);
        let leader = newest_leader(lecture.session.sim()).unwrap_or(node);
        let (replica, who) = (id(leader), ReplicaSet::only(id(node)));
        let read = |node| Command::Ask { replica: id(node), request: StateMachineRequest::Read { key: 0 } };
        if random.below(3) > 0 {
            lecture.write(value).deliver_all();
        }
        match random.below(12) {
            0 => lecture.act(read(leader)),
            1 => lecture.act(read(node)),
            2 => lecture.act(Command::ChangeMembers { replica, change: MemberChange::Remove, nodes: who }),
            3 => lecture.act(Command::ChangeMembers {
                replica,
                change: MemberChange::Remove,
                nodes: ReplicaSet::only(replica),
            }),
            4 => {
                let how = random.pick(&[MemberChange::Add, MemberChange::Learn, MemberChange::Replace]);
                let who = if how == MemberChange::Replace { ReplicaSet::first(3) } else { who };
                lecture.act(Command::ChangeMembers { replica, change: how, nodes: who })
            }
            5 | 6 => {
                lecture.crash(node).write(value + 1).deliver_all().write(value + 2).deliver_all();
                if random.below(3) > 0 {
                    lecture.act(Command::TakeSnapshot { replica });
                }
                lecture.restart(node)
            }
            7 | 8 => lecture
                .act(Command::ClientRequest { client: 0, key: 0, value: value + 3 })
                .play_until(|sim| sim.flights().any(|(key, _)| key.to == client_id(0)))
                .drop_all(),
            9 => lecture.act(random.pick(&[
                Command::Resign { replica },
                Command::Shutdown { replica, timeout_ms: 5_000 },
                Command::Transfer { replica, to: Some(id(node)) },
            ])),
            10 => {
                lecture.partition(&[leader]).write(value + 4).act(read(leader)).session.run_ms(8_000);
                lecture.write(value + 5).deliver_all().act(read(leader)).heal()
            }
            _ => lecture.partition(&[node]).time_out(node).time_out(node).heal(),
        };
        lecture.deliver_all().session.run_ms(random.pick(&[0, 3_000, 5_000]));
    }
    lecture.session.run()
}

/// Requests while nodes are down, cut off, without a known leader, or absent from a cluster of one.
pub fn absences(seed: u64) -> Run {
    let mut random = Random::new(seed);
    let mut run = random.pick(&[Run::newcomer, Run::newcomer, kraft_without_pre_vote])().at_start(seed);
    run.replicas = random.pick(&[1, 3, 5, 5]);
    let nodes: Vec<_> = (1..=run.replicas).collect();
    let mut lecture = Lecture::new(run, Pace::Button);
    lecture.time_out(1).deliver_all().write(1).deliver_all();
    for value in 2..12 {
        let node = random.pick(&nodes);
        let replica = id(newest_leader(lecture.session.sim()).unwrap_or(node));
        match random.below(6) {
            0 => lecture.crash(node),
            1 => lecture.crash(node).restart(node),
            2 => lecture.partition(&[node]),
            3 => lecture.block(node, &[random.pick(&nodes)]),
            4 => lecture.heal().restart(node),
            _ => lecture.time_out(node).deliver_all(),
        };
        let how = random.pick(&[MemberChange::Learn, MemberChange::Remove, MemberChange::Add]);
        match random.below(5) {
            0 => lecture.act(Command::Ask { replica: id(node), request: StateMachineRequest::Read { key: 0 } }),
            1 => lecture.act(Command::ChangeMembers { replica, change: how, nodes: ReplicaSet::only(id(node)) }),
            _ => lecture.write(value),
        };
        if random.below(3) > 0 {
            lecture.deliver_all();
        }
    }
    lecture.session.run()
}

/// A new cluster whose last node is not a voter.
pub fn with_spare_node(family: Family, replicas: u8, seed: u64) -> Run {
    let mut run = if family == Family::KRaft { Run::of(family) } else { Run::newcomer() }.at_start(seed);
    run.replicas = replicas;
    let spare = ReplicaSet::only(id(replicas));
    match &mut run.protocol {
        ProtocolSettings::Classic(raft) => raft.newcomers = spare,
        ProtocolSettings::KRaft(kraft) => {
            (kraft.observers, kraft.observers_flush, kraft.voters_from) = (spare, true, VoterSource::Log);
        }
    }
    run
}

/// Requests that a node has reason to refuse or to give up.
pub fn refusals(seed: u64) -> Run {
    let mut random = Random::new(seed);
    let (replica, spare) = (id(1), random.pick(&[2, 4, 4]));
    let mut lecture = Lecture::new(with_spare_node(random.pick(&Family::ALL), spare, seed), Pace::Button);
    lecture.time_out(1).deliver_all().write(1).deliver_all();
    let add_spare = Command::ChangeMembers { replica, change: MemberChange::Add, nodes: ReplicaSet::only(id(spare)) };
    match random.below(7) {
        0 => lecture
            .act(Command::Transfer { replica, to: Some(id(2)) })
            .drop_all()
            .act(Command::Append { replica, key: 0, value: 2, count: 1 })
            .act(Command::Ask { replica, request: StateMachineRequest::Read { key: 0 } }),
        1 => lecture.act(Command::TakeSnapshot { replica }).act(Command::TakeSnapshot { replica }),
        2 => lecture.act(add_spare).crash(spare),
        3 => lecture.time_out(spare),
        4 => lecture.crash(1).time_out(2).deliver_all(),
        5 => {
            let removal =
                Command::ChangeMembers { replica, change: MemberChange::Remove, nodes: ReplicaSet::only(id(2)) };
            lecture.partition(&[1]).act(removal)
        }
        _ => lecture.partition(&[1]),
    };
    lecture.session.run_ms(12_000);
    lecture.session.run()
}

/// A leader is asked to add a node before it has committed its first entry, or its previous change.
pub fn hasty_changes(seed: u64) -> Run {
    let family = Random::new(seed).pick(&Family::ALL);
    let mut lecture = Lecture::new(with_spare_node(family, 4, seed), Pace::Button);
    let change = |change, node| Command::ChangeMembers { replica: id(1), change, nodes: ReplicaSet::only(id(node)) };
    lecture.time_out(1).play_until(|sim| sim.leader().is_some());
    if seed.is_multiple_of(2) {
        lecture.deliver_all().write(1).deliver_all().act(change(MemberChange::Remove, 2));
    }
    lecture.act(change(MemberChange::Add, 4)).deliver_all();
    lecture.session.run()
}

/// A KRaft leader is cut off until it resigns, or crashes just before a forced timeout.
pub fn abandoned_kraft_leader(seed: u64) -> Run {
    let mut lecture = Lecture::new(Run::of(Family::KRaft).at_start(seed), Pace::Button);
    lecture.time_out(1).deliver_all();
    if seed.is_multiple_of(2) {
        lecture.crash(1).time_out(2).deliver_all();
    } else {
        // The others elect a successor first, and a write follows, so that no election hides the resignation.
        lecture.partition(&[1]).elect(2).write(1).session.run_ms(4_000);
    }
    lecture.session.run()
}

/// Messages are dropped, repeated or held back, and nodes restart, in the middle of elections and writes.
pub fn mishaps(seed: u64) -> Run {
    let mut random = Random::new(seed);
    let mut run = random.pick(&[Run::newcomer, Run::newcomer, kraft_without_pre_vote])().at_start(seed);
    if let ProtocolSettings::Classic(raft) = &mut run.protocol {
        raft.rules.check_quorum = random.below(4) == 0;
    }
    let mut lecture = Lecture::new(run, Pace::Button);
    lecture.time_out(1);
    for value in 1..30 {
        let node = random.pick(&[1, 2, 3, 4, 5]);
        let later_position = lecture.session.position() + random.pick(&[2, 5, 25]);
        let messages = lecture.messages();
        let message = (!messages.is_empty()).then(|| random.pick(&messages));
        match (random.below(16), message) {
            (0 | 1, Some((from, to, number, _))) => {
                lecture.act(Command::Duplicate { from, to, number, after_us: 1 }).deliver_all()
            }
            (2, Some((from, to, number, is_copy))) => {
                lecture.act(Command::Delay { from, to, number, is_copy, by_us: 4_000_000 })
            }
            (3..=5, Some(message)) => lecture.act(Command::RunNow { event: message.into() }),
            (6, _) => lecture.drop_all(),
            (7, _) => lecture.crash(node).act(Command::Restart { replica: id(node), is_wiped: value == 20 }),
            (8, _) if is_running(lecture.session.sim(), node) => lecture.crash(node),
            (8 | 9, _) => lecture.restart(node).time_out(node),
            (10, _) => lecture.deliver_all(),
            (11, _) => lecture.act(Command::Append { replica: id(node), key: 0, value, count: 1 }),
            (0..=12, _) => lecture.write(value),
            _ => lecture.play_until(|sim| sim.steps() >= later_position),
        };
    }
    lecture.session.run()
}

/// A voter restarts between the requests of two candidates. The other messages are dropped or remain in flight.
pub fn restarted_voter(seed: u64) -> Run {
    let mut random = Random::new(seed);
    let run = random.pick(&[Run::newcomer, kraft_without_pre_vote])().at_start(seed);
    let mut lecture = Lecture::new(run, Pace::Button);
    let voter = random.pick(&[3, 4, 5]);
    lecture.time_out(1).deliver_from(1, voter);
    if random.below(2) == 0 {
        lecture.drop_all();
    }
    lecture.crash(voter).act(Command::Restart { replica: id(voter), is_wiped: random.below(4) == 0 });
    lecture.time_out(2).deliver_from(2, voter).deliver_all().session.run()
}

/// Leaders crash before or after a write has reached their followers, and their successors may append a no-op entry.
pub fn successions(seed: u64) -> Run {
    let mut random = Random::new(seed);
    let mut run = random.pick(&[Run::newcomer, Run::newcomer, kraft_without_pre_vote])().at_start(seed);
    if let ProtocolSettings::Classic(raft) = &mut run.protocol {
        raft.rules.no_op = random.below(2) == 0;
    }
    let mut lecture = Lecture::new(run, Pace::Button);
    lecture.elect(1);
    for leader in [1, 2] {
        let value = 10 * u64::from(leader);
        lecture.write(value);
        for follower in leader + 1..=random.pick(&[0, 3, 5]) {
            lecture.deliver_from(leader, follower);
        }
        lecture.drop_all().crash(leader).elect(leader + 1).write(value + 1).deliver_all();
    }
    lecture.session.run()
}

/// A candidate can send to every node, but some of them cannot answer.
pub fn unheard_voters(seed: u64) -> Run {
    let mut random = Random::new(seed);
    let mut lecture = Lecture::new(Run::newcomer().at_start(seed), random.pick(&[Pace::Waves, Pace::Play]));
    for voter in 2..=random.pick(&[3, 4, 5]) {
        lecture.block(voter, &[1]);
    }
    lecture.time_out(1).deliver_all().session.run()
}

/// A leader's messages overtake each other, and its followers delete entries even if there is no conflict.
pub fn overtaken_entries(seed: u64) -> Session {
    let mut random = Random::new(seed);
    let mut run = Run::newcomer().at_start(seed);
    run.protocol.switch(Rule::CutAtConflict, false);
    let mut lecture = Lecture::new(run, Pace::Button);
    let follower = random.pick(&[2, 3, 4, 5]);
    lecture.elect(1).write(1);
    let first_messages = lecture.messages();
    lecture.write(2).send_heartbeats();
    for message in lecture.messages().into_iter().filter(|message| !first_messages.contains(message)) {
        let (_, receiver, ..) = message;
        if receiver == id(follower) || random.below(2) == 0 {
            lecture.act(Command::RunNow { event: message.into() });
        }
    }
    lecture.session
}

/// In KRaft, a write reaches a majority without a record of the new epoch only if the backlog exceeds one Fetch.
pub fn kraft_figure_8(seed: u64) -> Run {
    let mut lecture = Lecture::new(kraft_without_pre_vote().resized(3).at_start(seed), Pace::Play);
    let length = log(lecture.elect(1).deliver_all().session.sim(), 1).end_offset();
    lecture.partition(&[1]);
    for value in (0..10).map(|batch| 1 + 7 * batch) {
        let end = length + value;
        lecture.act(Command::Append { replica: id(1), key: 0, value, count: 7 });
        lecture.play_until(|sim| log(sim, 1).end_offset() > end);
    }
    lecture.crash(1).heal().time_out(3).play_until(|sim| newest_leader(sim).is_some()).drop_all();
    lecture.crash(3).restart(1).time_out(1).play_until(|sim| log(sim, 2).end_offset() > length).drop_all();
    lecture.crash(1).restart(3).elect(3).deliver_all().session.run()
}

pub fn kraft_without_pre_vote() -> Run {
    let mut run = Run::of(Family::KRaft);
    let ProtocolSettings::KRaft(kraft) = &mut run.protocol else { unreachable!("the run is one of KRaft") };
    kraft.rules.pre_vote = false;
    run
}
