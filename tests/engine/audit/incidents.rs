//! Runs like those of a student: unusual settings, an old harmless fault, and then up to three faults at once.

use super::blame::number;
use super::chains;
use super::facts::{advice, headline};
use super::report::{Exemption, Report};
use super::stalls::SYMPTOMS;
use crate::common::new_run;
use crate::properties::random::Random;
use crate::seeds::seeds;
use raftwerk::internal::report::causes;
use raftwerk::raft::classic::Reads;
use raftwerk::raft::{Family, ProtocolSettings, ReplicaId, StateMachineRequest};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::{Command, Durations, Groups, LinkConditions, SyncMode};

fn settings(seed: u64, random: &mut Random) -> Run {
    let mut run = new_run(Family::ALL[usize::from(seed.is_multiple_of(2))], random.pick(&[3, 5, 5]), seed);
    if let ProtocolSettings::Classic(raft) = &mut run.protocol {
        (raft.rules.pre_vote, raft.rules.check_quorum, raft.rules.no_op) =
            (random.below(2) == 0, random.below(2) == 0, random.below(2) == 0);
        raft.reads = random.pick(&[Reads::Index, Reads::Index, Reads::Local]);
    }
    let disk = &mut run.extensions.disk;
    disk.durations.sync_us = random.pick(&[0, 0, 2_000]);
    match random.below(16) {
        0 | 1 => run.links.loss_ppm = random.pick(&[50_000, 300_000, 500_000]),
        2 => {
            (run.links.latency_min_us, run.links.latency_max_us, disk.durations.apply_us) =
                (2_000_000, 4_000_000, 400_000);
        }
        3 => disk.durations.apply_us = 4_000_000,
        4 => disk.durations.sync_us = random.pick(&[400_000, 2_000_000]),
        5 => disk.sync_interval_us = 60_000_000,
        6 | 7 => _ = run.protocol.apply_change(random.pick(&ProtocolSettings::possible_changes(run.protocol.family()))),
        _ => {}
    }
    run
}

fn wait(session: &mut Session, ms: u64) {
    let end_us = session.playhead_us() + ms * 1_000;
    while session.next_due_us() <= end_us && session.position() < 5_000 && session.step_unseen() {}
    session.look_back();
    session.set_playhead(end_us);
}

fn perform(session: &mut Session, actions: impl IntoIterator<Item = Command>) {
    actions.into_iter().for_each(|action| _ = session.act_without_undo(action));
}

fn write(session: &mut Session, value: u64) {
    perform(session, session.leader().map(|(replica, _)| Command::Append { replica, key: 0, value, count: 1 }));
}

fn fault(session: &Session, random: &mut Random) -> Vec<Command> {
    let (sim, ids) = (session.sim(), session.sim().ids().collect::<Vec<_>>());
    let any = random.pick(&ids);
    let leader = sim.leader().map_or(any, |it| it.0);
    let replica = random.pick(&[any, leader, leader]);
    let (crash, links) = (|replica| Command::Crash { replica, keep_unflushed: false }, session.base().links);
    let commands = match random.below(17) {
        0 | 1 => vec![crash(replica)],
        2 => ids.iter().copied().filter(|_| random.below(3) > 0).map(crash).collect(),
        3 => vec![Command::Pause { replica }],
        4..=6 => {
            let mut groups = Groups::default();
            [replica, any].into_iter().for_each(|id| groups.put(id, 1));
            vec![Command::Partition { groups }]
        }
        7 => ids
            .iter()
            .filter(|&&it| it != replica)
            .map(|&from| Command::SetCut { from, to: replica, is_cut: true })
            .collect(),
        8 => (any != leader).then_some(Command::SetCut { from: leader, to: any, is_cut: true }).into_iter().collect(),
        9 => {
            let slow = LinkConditions { latency_min_us: 3_000_000, latency_max_us: 3_000_000, ..links };
            vec![Command::SetLink {
                link: None,
                conditions: random.pick(&[slow, LinkConditions { loss_ppm: 700_000, ..links }]),
            }]
        }
        10 => return vec![Command::StallDisk { replica, duration_us: 20_000_000 }],
        11 => {
            let durations = Durations::new(5_000_000, 0, 0, random.pick(&[SyncMode::Blocking, SyncMode::Background]));
            return ids
                .iter()
                .filter(|_| random.below(3) > 0)
                .map(|&replica| Command::SetDurations { replica, durations })
                .collect();
        }
        12 if session.base().protocol.has_resignation() => {
            vec![
                random.pick(&[
                    Command::Resign { replica: leader },
                    Command::Shutdown { replica: leader, timeout_ms: 5_000 },
                ]),
            ]
        }
        12 => vec![Command::Transfer { replica: leader, to: None }],
        13 => sim.campaign(any).map(|event| Command::RunNow { event }).into_iter().collect(),
        14 => vec![Command::SetClock { replica, rate_ppm: random.pick(&[100_000, 10_000_000]) }],
        _ => {
            let restart = |&replica| Command::Restart { replica, is_wiped: random.below(4) == 0 };
            ids.iter().copied().map(crash).chain(ids.iter().map(restart)).collect()
        }
    };
    commands.into_iter().collect()
}

/// The run, and the position after its harmless fault.
pub fn incident(seed: u64) -> (Session, u64) {
    let mut random = Random::new(seed);
    let mut session = Session::from_run(settings(seed, &mut random)).expect("valid settings");
    wait(&mut session, 6_000);
    let (replica, harmless) = (session.leader().map_or(ReplicaId(0), |it| it.0), session.position() + 1);
    let drift = Command::SetClock { replica, rate_ppm: 1_010_000 };
    perform(&mut session, [random.pick(&[Command::StallDisk { replica, duration_us: 20_000 }, drift])]);
    write(&mut session, 1);
    wait(&mut session, random.pick(&[2_000, 10_000]));
    for _ in 0..=random.below(3) {
        let actions = fault(&session, &mut random);
        perform(&mut session, actions);
        wait(&mut session, random.pick(&[0, 100, 1_000]));
    }
    write(&mut session, 2);
    wait(&mut session, random.pick(&[500, 2_500, 6_000, 15_000]));
    if random.below(3) == 0 {
        write(&mut session, 3);
        wait(&mut session, 1_000);
        perform(&mut session, [Command::Ask { replica, request: StateMachineRequest::Read { key: 0 } }, Command::Heal]);
        wait(&mut session, 2_000);
    }
    (session, harmless)
}

/// A phrase of a stall's headline, and the kinds of causes that it refers to.
const NAMED: [(&str, &[&str]); 7] = [
    ("a round trip", &["latency"]),
    ("links lose", &["message_loss"]),
    ("a disk sync", &["sync_time"]),
    ("applying one", &["apply_time"]),
    (" stalled", &["disk_stall"]),
    ("no side of", &["partition"]),
    ("are needed", &["crash", "pause", "shutdown"]),
];

const UNNAMED: Exemption = Exemption { reason: "a stall's headline names no kind of fault", percent_max: 30 };

pub fn audit(seed: u64, report: &mut Report) {
    let (session, harmless) = incident(seed);
    let (all, headline) = (chains::audit(&session, report), headline(&session));
    // The phrases of `NAMED` can stand anywhere in a sentence.
    let diagnosis = format!("{headline} {}", advice(&session)).to_lowercase();
    if all[0]["about"] == "stall" && !all[0]["blame"].is_null() {
        report.skips(UNNAMED, !NAMED.iter().any(|it| diagnosis.contains(&it.0.to_lowercase())));
    }
    let mut fault =
        |kind: &str, chain| report.fault(&session, kind.into(), || format!("{headline}\n{}", chains::text(chain)));
    let question = all[0]["question"].as_str().unwrap();
    let is_stall = SYMPTOMS.iter().any(|it| headline.starts_with(it));
    if is_stall != (all[0]["about"] == "stall") || headline.starts_with("x = ") && !question.contains(&headline[..5]) {
        fault("the question is not about the headline", &all[0]);
    }
    for chain in &all {
        let Some(causes) = chain["blame"]["causes"].as_array() else { continue };
        let is_harmless = |it: &serde_json::Value| {
            let step = number(&it["steps"][0]);
            step == harmless
                || step == 0 && it["code"] == "sync_time" && session.base().extensions.disk.durations.sync_us == 2_000
        };
        if causes.iter().any(is_harmless) {
            fault("a harmless factor is blamed", chain);
        }
        let named =
            NAMED.iter().find(|it| is_stall && chain["about"] == "stall" && diagnosis.contains(&it.0.to_lowercase()));
        if named.is_some_and(|(_, kinds)| !causes.iter().any(|it| kinds.contains(&it["code"].as_str().unwrap()))) {
            fault("the headline names another cause", chain);
        }
    }
}

#[test]
#[ignore = "prints chains for a reader; run it with --ignored --nocapture"]
fn print_chains() {
    for seed in seeds(400) {
        let (session, _) = incident(seed);
        let run = session.base();
        let protocol = match &run.protocol {
            ProtocolSettings::Classic(raft) => format!("Raft, {:?}, reads: {:?}", raft.rules, raft.reads),
            ProtocolSettings::KRaft(_) => "KRaft".to_owned(),
        };
        println!("=== Seed {seed}: {} nodes, {protocol}, changed rules: {:?}", run.replicas, run.protocol.changes());
        println!("Settings: {:?}, {:?}, {:?}", run.protocol.timing(), run.links, run.extensions.disk);
        for placed in session.commands() {
            let text = raftwerk::internal::report::wording::phrases(&session).command(&placed.command).plain(&[]);
            let detail = match placed.command {
                Command::SetLink { conditions, .. } => format!("{conditions:?}"),
                Command::Partition { groups } => {
                    format!("Sides by node: {:?}", session.sim().ids().map(|id| groups.of(id)).collect::<Vec<_>>())
                }
                Command::Append { value, .. } => format!("x = {value}"),
                _ => String::new(),
            };
            println!("Action {} at {} ms: {text} {detail}", placed.step + 1, placed.at_us / 1_000);
        }
        println!(
            "Link: #{}\nHeadline at {} ms: {}",
            session.run().to_link(),
            session.playhead_us() / 1_000,
            headline(&session)
        );
        println!("{}\n", chains::text(&causes(&session, None).unwrap()));
    }
}
