//! The links in `tests/golden/links.txt` must always open and give the same run.
//!
//! Each line has a name, a link, and the state, protocol and run digests at the link's position. `cargo xtask fix` adds
//! lines for options and commands that have none, and never changes an existing line.

use crate::common;
use crate::links::schema;
use raftwerk::executor::NEVER;
use raftwerk::raft::classic::ClassicSettings;
use raftwerk::raft::{Encoder, Family, ProtocolSettings, ReplicaId, StateEdit, TimerKind};
use raftwerk::scenario::{Chapter, Run};
use raftwerk::session::Session;
use raftwerk::sim::{Command, EventName, Plan, Sim};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};

const LIST: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/golden/links.txt");

fn lines() -> Vec<(String, String, String)> {
    let list = std::fs::read_to_string(LIST).expect("the list is there");
    let line = |line: &str| {
        let mut parts = line.splitn(3, ' ').map(str::to_owned);
        let mut next = || parts.next().expect("a name, a link and digests");
        (next(), next(), next())
    };
    list.lines().filter(|line| !line.starts_with('#')).map(line).collect()
}

fn opened(text: &str) -> Run {
    Run::from_link(text).expect("a good link").expect("a link")
}

fn digests(session: &Session) -> String {
    let digests = session.digests();
    format!("{:016x} {:016x} {:016x}", digests.state, digests.protocol, digests.run)
}

/// A run of a few hundred steps with a crash, a restart and an append.
fn played(run: Run) -> Session {
    let mut session = Session::from_run(run).expect("it opens");
    for turn in 0..4_u8 {
        session.seek(session.position() + 60);
        let leader = session.leader().map_or(ReplicaId(0), |(leader, _)| leader);
        let _ = session.act(match turn {
            0 => Command::Append { replica: leader, key: 1, value: 7, count: 3 },
            1 => Command::Crash { replica: leader, keep_unflushed: false },
            2 => Command::Restart { replica: ReplicaId(1), is_wiped: false },
            _ => Command::Append { replica: leader, key: 2, value: u64::MAX, count: 1 },
        });
    }
    session.seek(session.position() + 60);
    session
}

fn merge(into: &mut Value, from: &Value) {
    match (into, from) {
        (Value::Object(into), Value::Object(from)) => {
            for (name, value) in from {
                merge(into.entry(name.clone()).or_insert_with(|| json!({})), value);
            }
        }
        (into, from) => *into = from.clone(),
    }
}

/// Records that together say all there is to say.
fn wanted() -> Vec<(String, Run)> {
    let mut all = Vec::new();
    let of = |fields: Value| Run::from_json(&fields.to_string()).unwrap_or_else(|error| panic!("{error}: {fields}"));
    for protocol in ["kraft", "classic"] {
        // The least that a file can say: its defaults are frozen too.
        let least = json!({ "format": 1, "protocol": { protocol: {} } });
        all.push((format!("least-{protocol}"), played(of(least)).run()));
    }
    for protocol in ["kraft", "classic"] {
        let mut every = json!({ "format": 1, "seed": "12", "protocol": { protocol: {} } });
        for (_, fields) in schema::options() {
            if fields["protocol"].is_null() || !fields["protocol"][protocol].is_null() {
                merge(&mut every, &fields);
            }
        }
        all.push((format!("every-option-{protocol}"), played(of(every)).run()));
    }
    for (name, fields) in schema::options() {
        let mut base = json!({ "format": 1, "seed": "11" });
        if fields["protocol"].is_null() {
            base["protocol"] = json!({ "classic": {} });
        }
        merge(&mut base, &fields);
        all.push((name, played(of(base)).run()));
    }
    let start = json!({ "log": [[1, 2], [2, 1]], "epoch": 3, "voted": 2, "leader": 2, "high_watermark": "2" });
    let mut starts = vec![start; 5];
    starts[1]["high_watermark"] = Value::Null;
    let started = json!({ "format": 1, "protocol": { "kraft": {} }, "starts": starts, "names": ["S1", "", "c", "d", "节点 ①"],
        "title": "<b>what happens</b>", "replicas": 5, "seed": u64::MAX.to_string() });
    all.push(("starts-and-names".into(), played(of(started)).run()));
    all.push(("one-node".into(), played(Run::of(Family::KRaft).resized(1)).run()));
    all.push(("twenty-five-nodes".into(), played(Run::of(Family::KRaft).resized(25)).run()));
    let mut shown = played(Run::of(Family::KRaft)).run();
    let chapter = |place: usize| Chapter {
        position: 10 * place as u64,
        text: format!("Chapter {place}"),
        choices: (0..place).map(|choice| format!("Choice {choice}")).collect(),
        ..Chapter::default()
    };
    shown.chapters = [0, 2, 4].map(chapter).into();
    all.push(("chapters".into(), shown.clone()));
    shown.chapters[2].right = Some(3);
    all.push(("right-answer".into(), shown));
    let mut planned = Session::from_run(Run::of(Family::KRaft)).expect("it opens");
    for (at_us, replica) in [(500_000, 1), (1_500_000, 2), (90_000_000, 3)] {
        planned
            .schedule(Plan { at_us, command: Command::Crash { replica: ReplicaId(replica), keep_unflushed: true } })
            .expect("it waits");
    }
    planned.seek(120);
    planned.set_playhead(planned.next_due_us().min(NEVER - 1));
    all.push(("plans".into(), planned.run()));
    let mut within = Session::from_run(Run::of(Family::KRaft)).expect("it opens");
    within.seek(50);
    assert!(within.step_task() && within.is_open());
    all.push(("within-a-step".into(), within.run()));
    let mut wiped = played(Run::new(ProtocolSettings::Classic(ClassicSettings::original()), 5, 1));
    let _ = wiped.act(Command::Crash { replica: ReplicaId(4), keep_unflushed: false });
    wiped.act(Command::Restart { replica: ReplicaId(4), is_wiped: true }).expect("it is down");
    wiped.seek(wiped.position() + 30);
    all.push(("wiped".into(), wiped.run()));
    let mut repaired = played(Run::of(Family::Classic));
    let (leader, _) = repaired.leader().expect("a leader");
    let is_follower = |&id: &ReplicaId| id != leader && repaired.sim().replica(id).is_some();
    let replica = repaired.sim().ids().find(is_follower).expect("a running follower");
    let wipe = [Command::Crash { replica, keep_unflushed: false }, Command::Restart { replica, is_wiped: true }];
    repaired.act_all(&wipe).expect("it is running");
    repaired.seek(repaired.position() + 100);
    all.push(("wiped-and-repaired".into(), repaired.run()));
    let variants = raftwerk::raft::Variant::ALL.iter().map(|it| (it.name(), json!({ "variants": [it.name()] })));
    for (name, raft) in variants.chain([("quorum", json!({ "quorum": { "election": 4, "commit": 2 } }))]) {
        all.push((
            format!("changed-{name}"),
            played(of(json!({ "format": 1, "protocol": { "classic": raft } }))).run(),
        ));
    }
    // A leader gathers records for a moment, which no random run cuts short.
    let mut lingers = Session::from_run(Run::of(Family::KRaft)).expect("it opens");
    assert!(lingers.elect(ReplicaId(0)));
    lingers.act(Command::Append { replica: ReplicaId(0), key: 0, value: 1, count: 1 }).expect("it leads");
    let pending = lingers.sim().pending();
    let is_linger =
        |event: &EventName| matches!(event, EventName::Timer { timer, .. } if timer.kind == TimerKind::Linger);
    let event = pending.into_iter().map(|it| it.name).find(is_linger).expect("it lingers");
    lingers.act(Command::RunNow { event }).expect("it is to come");
    all.push(("linger".into(), lingers.run()));
    let starts = json!([{ "log": [[1, 1], [3, 2]], "epoch": 3, "voted": 1 }, { "log": [[1, 1], [2, 1]], "epoch": 4, "voted": 2 }, { "log": [[1, 1]], "epoch": 3 }]);
    let mut edited =
        Session::from_run(of(json!({ "format": 1, "protocol": { "classic": {} }, "replicas": 3, "starts": starts })))
            .unwrap();
    let edit = |node, edit| Command::Edit { replica: ReplicaId(node), edit };
    let setup = [
        Command::NumberEntries,
        Command::SetTimeout { replica: ReplicaId(2), after_us: 150_000 },
        edit(1, StateEdit::Candidate),
        edit(0, StateEdit::Leader),
        edit(0, StateEdit::Progress { follower: ReplicaId(2), next_index: 3, match_index: 1 }),
    ];
    edited.act_all(&setup).unwrap();
    all.push(("edited-state".into(), played(edited.run()).run()));
    // Behaviour 4 has more state: a leader that tracks two disks of one node, and a sole voter's check-quorum deadline.
    for (name, kraft) in [
        ("second-disk", json!({ "voters_from": "log", "auto_join": true })),
        ("sole-voter", json!({ "voters_from": "upgradable", "observers": [1, 3] })),
        ("reported-keys", json!({ "voters_from": "upgradable" })),
    ] {
        let plans = json!([{ "at_us": "5000000", "command": { "crash": { "replica": 1 } } },
            { "at_us": "6000000", "command": { "restart": { "replica": 1, "is_wiped": true } } }]);
        let file =
            json!({ "format": 1, "behaviour": 4, "protocol": { "kraft": kraft }, "replicas": 3, "plans": plans });
        let mut session = Session::from_run(of(file)).expect("it opens");
        while session.playhead_us() < 7_500_000 && session.step() {}
        all.push((format!("behaviour-4-{name}"), session.run()));
    }
    // Long runs with faults of every kind.
    all.extend((1_000..1_030).map(|seed| (format!("run-{seed}"), common::faulty_run(seed, 500).run())));
    all
}

/// What no run does: the timer is armed only by an answer that no replica of a simulation gives to one that takes it.
const NEVER_SAID: &str = "TimerKind:retry_backoff";

/// Runs whose commands say what no record of those says yet.
fn commands(said: &mut BTreeSet<String>, add: &mut dyn FnMut(String, Run)) {
    let lacks = |said: &BTreeSet<String>| schema::all().iter().any(|name| !said.contains(name) && name != NEVER_SAID);
    for seed in 0..3_000_u64 {
        if !lacks(said) {
            break;
        }
        let session = if seed % 3 == 0 { common::run_with_tasks(seed, 400) } else { common::faulty_run(seed, 400) };
        let mut run = session.run();
        let value: Value = serde_json::from_str(&run.to_json()).expect("JSON");
        let new =
            |command: &Value| schema::said(&json!({ "commands": [command] })).iter().any(|name| !said.contains(name));
        let Some(last) = value["commands"].as_array().expect("a list").iter().rposition(new) else { continue };
        run.commands.truncate(last + 1);
        run.plans.clear();
        let end = run.commands[last].step + 1;
        (run.position, run.tasks, run.playhead_us, run.digest) = (end, 0, 0, None);
        let mut session = Session::from_run(run).expect("the beginning of a run is a run");
        for _ in 0..10 {
            session.step();
        }
        let run = session.run();
        said.extend(schema::said(&serde_json::from_str(&run.to_json()).expect("JSON")));
        add(format!("commands-{seed}"), run);
    }
}

#[test]
fn every_option_and_command_has_a_golden_link() {
    let known: BTreeMap<String, String> = lines().into_iter().map(|(name, link, _)| (name, link)).collect();
    let mut said = BTreeSet::new();
    for link in known.values() {
        let run = opened(link);
        said.extend(schema::said(&serde_json::from_str(&run.to_json()).expect("JSON")));
    }
    for (_, run) in super::extensions::golden() {
        said.extend(schema::said(&serde_json::from_str(&run.to_json()).expect("JSON")));
    }
    if raftwerk_course::files::is_updating() {
        let mut list = std::fs::read_to_string(LIST).expect("the list is there");
        let mut add = |name: String, run: Run| {
            let session = Session::from_run(run.clone()).expect("it opens");
            list += &format!("{name} {} {}\n", run.to_link(), digests(&session));
        };
        for (name, run) in wanted() {
            if !known.contains_key(&name) {
                said.extend(schema::said(&serde_json::from_str(&run.to_json()).expect("JSON")));
                add(name, run);
            }
        }
        commands(&mut said, &mut add);
        std::fs::write(LIST, list).expect("the list can be written");
    }
    let missing: Vec<String> = schema::all().difference(&said).filter(|name| *name != NEVER_SAID).cloned().collect();
    assert!(missing.is_empty(), "no link of the list says {missing:?}");
    for (name, _) in wanted() {
        assert!(
            raftwerk_course::files::is_updating() || known.contains_key(&name),
            "the list has no {name}: cargo xtask fix adds it"
        );
    }
}

#[test]
fn golden_links_give_the_same_runs_and_encode_to_the_same_links() {
    let lines = lines();
    assert!(lines.len() >= 75, "{} links", lines.len());
    for (name, link, expected) in lines {
        let run = opened(&link);
        let session = Session::from_run(run).expect("it opens");
        assert_eq!(digests(&session), expected, "{name}");
        assert_eq!(session.difference(), None, "{name}");
        assert_eq!(session.run().to_link(), link, "{name}: shared again");
    }
}

/// A cluster as a later version may have it, with a part of its state that this version does not know.
struct Future<'a> {
    sim: &'a Sim,
    rack: u64,
}

impl Future<'_> {
    fn digest(&self) -> u64 {
        let mut out = Encoder::default();
        self.sim.encode(&mut out);
        out.later(1, self.rack, 0);
        out.digest(0)
    }
}

#[test]
fn a_later_version_with_more_state_opens_the_same_links_as_the_same_runs() {
    for (name, link, expected) in lines() {
        let run = opened(&link);
        let session = Session::from_run(run).expect("it opens");
        let digest = |rack| format!("{:016x}", Future { sim: session.sim(), rack }.digest());
        assert!(expected.starts_with(&digest(0)), "{name}: the new part is as it always was");
        assert!(!expected.starts_with(&digest(1)), "{name}: the new part is in use");
    }
}

/// The same runs as files. They stand in `tests/golden/files.jsonl`, in the order of the links.
#[test]
fn golden_files_open_as_the_same_runs_as_their_links() {
    const FILES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/golden/files.jsonl");
    let mut files = std::fs::read_to_string(FILES).unwrap_or_default();
    let links = lines().into_iter().map(|(name, link, _)| (name, link));
    let records: Vec<(String, Run)> = links.map(|(name, link)| (name, opened(&link))).collect();
    if raftwerk_course::files::is_updating() {
        for (_, run) in &records[files.lines().count()..] {
            let file: Value = serde_json::from_str(&run.to_json()).expect("JSON");
            files += &format!("{file}\n");
        }
        std::fs::write(FILES, &files).expect("the list can be written");
    }
    assert_eq!(files.lines().count(), records.len(), "cargo xtask fix adds what is missing");
    for (file, (name, run)) in files.lines().zip(records) {
        assert_eq!(Run::from_json(file).unwrap_or_else(|error| panic!("{name}: {error}")), run, "{name}");
    }
}

/// No character can be lost or changed without notice.
#[test]
fn truncating_a_link_or_changing_any_character_is_detected() {
    for (name, link, _) in lines() {
        for place in 0..link.len() {
            assert!(Run::from_link(&link[..place]).is_err() || place == 0, "{name}, cut at {place}");
            let without = [&link[..place], &link[place + 1..]].concat();
            assert!(Run::from_link(&without).is_err(), "{name}, without {place}");
            let other = if link.as_bytes()[place] == b'A' { "B" } else { "A" };
            let changed = [&link[..place], other, &link[place + 1..]].concat();
            assert!(Run::from_link(&changed).is_err(), "{name}, {place} changed");
        }
    }
}
