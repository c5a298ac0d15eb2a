//! The runs that the audit examines.

use crate::properties::random::{Random, try_apply};
use raftwerk::hunt::RandomRun;
use raftwerk::raft::classic::Reads;
use raftwerk::raft::{
    Family, MemberChange, ProtocolSettings, Quorum, ReplicaId, ReplicaSet, StateMachineRequest, Variant,
};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::{ClientOptions, Command, Groups, LinkConditions, PPM, Placed, Sim};
use std::collections::BTreeMap;

/// A run that records its commands.
struct Recorder {
    run: Run,
    sim: Sim,
}

impl Recorder {
    fn new(run: Run) -> Self {
        Self { sim: Session::from_run(run.clone()).expect("valid settings").sim().clone(), run }
    }

    fn apply(&mut self, command: Command) {
        let placed = Placed::manual(self.sim.steps(), self.sim.now_us(), command);
        if try_apply(&mut self.sim, command) {
            self.run.commands.push(placed);
        }
    }

    fn run(&mut self, events: u32) {
        (0..events).for_each(|_| _ = self.sim.step());
    }

    fn finish(mut self) -> Run {
        self.run.position = self.sim.steps();
        self.run
    }
}

/// Any settings, in both protocols and both replication modes.
fn settings(seed: u64, random: &mut Random) -> Run {
    let mut run = random.cluster(seed);
    if let ProtocolSettings::Classic(raft) = &mut run.protocol {
        raft.options.set_pipelining(random.below(2) == 0);
        if random.below(8) == 0 {
            raft.reads = Reads::Local;
        }
    }
    run
}

/// A request to the leader, a lost disk, a repair, or any other command.
fn command(sim: &Sim, random: &mut Random) -> Vec<Command> {
    let ids: Vec<ReplicaId> = sim.ids().collect();
    let any = random.pick(&ids);
    let replica = sim.leader().map_or(any, |(leader, _)| leader);
    let change = |change, who| vec![Command::ChangeMembers { replica, change, nodes: who }];
    match random.below(24) {
        0 => vec![
            Command::Crash { replica: any, keep_unflushed: false },
            Command::Restart { replica: any, is_wiped: random.below(2) == 0 },
        ],
        1 => ids.iter().map(|&replica| Command::Restart { replica, is_wiped: false }).chain([Command::Heal]).collect(),
        2 => change(MemberChange::Replace, ReplicaSet(random.below(1 << ids.len()))),
        3 | 4 => {
            change(random.pick(&[MemberChange::Add, MemberChange::Remove, MemberChange::Learn]), ReplicaSet::only(any))
        }
        5 => change(MemberChange::Remove, ReplicaSet::only(replica)),
        6..=8 => vec![Command::Append { replica, key: 0, value: sim.steps(), count: 1 }],
        9 => vec![Command::Ask { replica, request: StateMachineRequest::Read { key: 0 } }],
        10 => vec![random.pick(&[Command::TakeSnapshot { replica }, Command::Resign { replica }])],
        _ => vec![random.command(sim)],
    }
}

fn with_commands(scenario: Run, random: &mut Random, events: u64) -> Recorder {
    let mut run = Recorder::new(scenario);
    let pace = random.pick(&[4, 16, 40]);
    for _ in 0..events {
        run.run(random.below(pace));
        command(&run.sim, random).into_iter().for_each(|command| run.apply(command));
        if run.sim.steps() >= events {
            break;
        }
    }
    run
}

/// A run with any settings and faults. In a quarter of them, a rule is disabled.
pub fn random(seed: u64) -> Run {
    let mut random = Random::new(seed);
    let mut run = settings(seed, &mut random);
    if random.below(4) == 0 {
        let rule = random.pick(ProtocolSettings::rules(run.protocol.family()));
        run.protocol.switch(rule, false);
    }
    played(run, random)
}

/// A run of one or two nodes, with any settings and faults.
pub fn small(seed: u64) -> Run {
    let mut random = Random::new(seed);
    let mut draws = (seed * 64..).map(|seed| settings(seed, &mut random));
    let run = draws.find(|run| run.replicas <= 2).expect("a small cluster");
    with_commands(run, &mut random, 200).finish()
}

/// A run with any settings, in which a third of the links are blocked from the start, each in one direction.
pub fn one_way(seed: u64) -> Run {
    let mut random = Random::new(seed);
    let mut run = Recorder::new(settings(seed, &mut random));
    let ids: Vec<ReplicaId> = run.sim.ids().collect();
    for (index, &first) in ids.iter().enumerate() {
        for &second in &ids[..index] {
            let (from, to) = random.pick(&[(first, second), (second, first)]);
            if random.below(3) == 0 {
                run.apply(Command::SetCut { from, to, is_cut: true });
            }
        }
    }
    for _ in 0..12 {
        run.run(random.below(40));
        command(&run.sim, &mut random).into_iter().for_each(|command| run.apply(command));
    }
    run.finish()
}

/// A Raft run with a rule variant or with separate quorum sizes.
pub fn changed(seed: u64) -> Run {
    changed_by(Variant::ALL.get(usize::try_from(seed).unwrap() % (Variant::ALL.len() + 4)).copied(), seed)
}

/// Without a variant, the run has separate quorum sizes.
pub fn changed_by(variant: Option<Variant>, seed: u64) -> Run {
    let mut random = Random::new(seed);
    played(changed_settings(variant, seed, &mut random), random)
}

fn changed_settings(variant: Option<Variant>, seed: u64, random: &mut Random) -> Run {
    let mut draws = (seed * 64..).map(|seed| settings(seed, random));
    let mut run = draws.find(|it| it.protocol.family() == Family::Classic).expect("a run of Raft");
    match (variant, &mut run.protocol) {
        (Some(variant), ProtocolSettings::Classic(raft)) => {
            raft.options.set_variant(variant, true);
            if raft.reads == Reads::Lease && !variant.supports_leases() {
                raft.reads = Reads::Index;
            }
        }
        (None, ProtocolSettings::Classic(raft)) => {
            let [election, commit] = [(); 2].map(|()| 1 + u8::try_from(random.below(run.replicas.into())).unwrap());
            (raft.newcomers, raft.reads) = (ReplicaSet::default(), Reads::Index);
            raft.options.set_quorum(Some(Quorum::new(election, commit)));
        }
        (_, ProtocolSettings::KRaft(_)) => unreachable!("the run is one of Raft"),
    }
    run
}

/// A run with any settings, in which several nodes often time out together.
pub fn contested(seed: u64) -> Run {
    let mut random = Random::new(seed);
    with_contests(settings(seed, &mut random), random)
}

fn with_contests(scenario: Run, mut random: Random) -> Run {
    let mut run = Recorder::new(scenario);
    while run.sim.steps() < 400 && run.sim.next_event().is_some() {
        run.run(1 + random.below(50));
        command(&run.sim, &mut random).into_iter().for_each(|command| run.apply(command));
        let ids: Vec<ReplicaId> = run.sim.ids().collect();
        for _ in 0..random.below(4) {
            run.sim.campaign(random.pick(&ids)).into_iter().for_each(|event| run.apply(Command::RunNow { event }));
        }
    }
    run.finish()
}

/// A run in which events often have several inputs. The user delivers messages just as a timer expires, just after a
/// disk stall, or between the tasks of another event. Leaders also resign and time out.
pub fn crowded(seed: u64) -> Run {
    let mut random = Random::new(seed);
    let mut session = Session::from_run(settings(seed, &mut random)).expect("valid settings");
    let ids: Vec<ReplicaId> = session.sim().ids().collect();
    let perform = |session: &mut Session, action: Command| _ = session.act_without_undo(action);
    let run = |session: &mut Session, events| (0..events).for_each(|_| _ = session.step());
    for _ in 0..16 {
        run(&mut session, random.below(25));
        let any = random.pick(&ids);
        let leader = session.leader().map_or(any, |(leader, _)| leader);
        let receivers: Vec<_> =
            session.sim().flights().map(|(key, _)| key.to).filter(|to| ids.contains(to)).chain([any]).collect();
        let mut replica = random.pick(&receivers);
        match random.below(8) {
            0 | 1 => perform(&mut session, Command::SetTimeout { replica, after_us: 0 }),
            2..=4 => {
                perform(&mut session, Command::StallDisk { replica, duration_us: 60_000_000 });
                for _ in 0..3 {
                    let value = session.position();
                    perform(&mut session, Command::Append { replica: leader, key: 0, value, count: 1 });
                    run(&mut session, random.below(12));
                }
                perform(&mut session, Command::StallDisk { replica, duration_us: 0 });
            }
            5 => {
                session.step_task();
                replica = session.sim().open_on().unwrap_or(replica);
            }
            6 => {
                perform(&mut session, Command::Resign { replica: leader });
                perform(&mut session, Command::SetTimeout { replica: leader, after_us: 0 });
            }
            _ => command(session.sim(), &mut random).into_iter().for_each(|command| perform(&mut session, command)),
        }
        let message = session
            .sim()
            .flights()
            .find(|(key, _)| key.to == replica)
            .map(|(key, _)| (key.from, key.to, key.number, key.is_copy));
        if let Some(message) = message {
            perform(&mut session, Command::RunNow { event: message.into() });
        }
    }
    session.step();
    session.run()
}

/// A contested run for each change that *What if?* offers: every disabled rule, every variant, and quorum sizes.
pub fn each_change(seed: u64) -> impl Iterator<Item = Run> {
    let rules = Family::ALL
        .into_iter()
        .flat_map(|family| ProtocolSettings::rules(family).iter().map(move |rule| (family, rule)));
    let disabled = rules.zip(seed * 1_000..).map(|((family, rule), seed)| {
        let mut random = Random::new(seed);
        let mut draws = (seed * 64..).map(|seed| settings(seed, &mut random));
        let mut run = draws.find(|it| it.protocol.family() == family).expect("a run of this protocol");
        run.protocol.switch(*rule, false);
        run
    });
    let variants = Variant::ALL.iter().copied().map(Some).chain([None]).zip(seed * 1_000..);
    let changed = variants.map(|(variant, seed)| changed_settings(variant, seed, &mut Random::new(seed)));
    disabled.chain(changed).map(|run| {
        let random = Random::new(run.seed);
        with_contests(run, random)
    })
}

fn played(scenario: Run, mut random: Random) -> Run {
    if random.below(3) == 0 {
        let mut run = RandomRun::starting_from(scenario);
        run.advance(400);
        return run.run();
    }
    with_commands(scenario, &mut random, 400).finish()
}

/// The runs that show what breaks without each rule, and with each unsafe variant.
pub fn demonstrations() -> impl Iterator<Item = Run> {
    let files = [
        include_str!("../../../lessons/rules/raft.json"),
        include_str!("../../../lessons/rules/kraft.json"),
        include_str!("../../../lessons/rules/variants.json"),
    ];
    let links =
        files.into_iter().flat_map(|file| serde_json::from_str::<BTreeMap<String, String>>(file).expect("links"));
    links.map(|(_, link)| Run::from_link(&link).expect("a valid link").expect("a run"))
}

fn mistime(protocol: &mut ProtocolSettings, random: &mut Random) {
    match (protocol, random.below(2)) {
        (ProtocolSettings::Classic(raft), 0) => raft.heartbeat_ms = random.pick(&[1_500, 3_000]),
        (ProtocolSettings::Classic(raft), _) => raft.election_max_ms = raft.election_min_ms + random.pick(&[0, 2]),
        (ProtocolSettings::KRaft(kraft), 0) => kraft.fetch_max_wait_ms = 5_000,
        (ProtocolSettings::KRaft(kraft), _) => kraft.request_timeout_ms = 50,
    }
}

/// A fault that lasts until it is repaired.
fn lasting_fault(sim: &Sim, random: &mut Random) -> Vec<Command> {
    let ids: Vec<ReplicaId> = sim.ids().collect();
    let any = random.pick(&ids);
    let node = random.pick(&[any, sim.leader().map_or(any, |(leader, _)| leader)]);
    let others = ids.iter().copied().filter(|&other| other != node);
    let block = |from, to| Command::SetCut { from, to, is_cut: true };
    let all_links = |conditions| vec![Command::SetLink { link: None, conditions }];
    match random.below(12) {
        0 | 1 => vec![Command::Crash { replica: node, keep_unflushed: false }],
        2 => vec![Command::Pause { replica: node }],
        3 => {
            let mut groups = Groups::default();
            ids.iter().for_each(|&id| groups.put(id, random.pick(&[0, 1, 2])));
            vec![Command::Partition { groups }]
        }
        4 => others.map(|other| block(other, node)).collect(),
        5 => others.map(|other| block(node, other)).collect(),
        6 | 7 => {
            let pairs =
                ids.iter().flat_map(|&from| ids.iter().map(move |&to| (from, to))).filter(|(from, to)| from < to);
            pairs.filter(|_| random.below(3) == 0).flat_map(|(from, to)| [block(from, to), block(to, from)]).collect()
        }
        8 => {
            let latency_us = random.pick(&[600_000, 1_500_000]);
            all_links(LinkConditions {
                latency_min_us: latency_us,
                latency_max_us: latency_us,
                ..LinkConditions::default()
            })
        }
        9 => all_links(LinkConditions { loss_ppm: random.pick(&[800_000, PPM]), ..LinkConditions::default() }),
        10 => vec![Command::SetClock { replica: node, rate_ppm: random.pick(&[PPM / 10, PPM * 10]) }],
        _ => {
            let tasks = sim.raft_client(node).map(|client| client.queue()).unwrap_or_default();
            let cancel =
                |(_, number, _): (_, u64, _)| Command::Cancel { replica: node, number: number.try_into().unwrap() };
            tasks.into_iter().map(cancel).collect()
        }
    }
}

/// A run with all rules enabled that ends with lasting faults or unsuitable timeouts, and with work to do.
pub fn troubled(seed: u64) -> Run {
    let mut random = Random::new(seed);
    let mut scenario = settings(seed, &mut random);
    if random.below(8) == 0 {
        mistime(&mut scenario.protocol, &mut random);
    }
    let events = random.pick(&[0, 200]);
    let mut run = with_commands(scenario, &mut random, events);
    run.run(random.below(150));
    for _ in 0..random.below(3) {
        lasting_fault(&run.sim, &mut random).into_iter().for_each(|command| run.apply(command));
    }
    if random.below(3) == 0 {
        run.apply(Command::AddClient { options: ClientOptions::default() });
        run.apply(Command::SetRate { client: 0, every_us: 700_000 });
    } else if let Some((replica, _)) = run.sim.leader() {
        run.apply(Command::Append { replica, key: 0, value: 1, count: 1 });
    }
    run.finish()
}
