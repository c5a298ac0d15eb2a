//! Links and files of runs that use extensions. `tests/golden/extensions.txt` has the format of `links.txt`.

use crate::slow_disks::{set_durations, with_every_disk_action};
use crate::unsynced::{commit, elected, lost_write, wait};
use raftwerk::raft::{Family, MemberChange, ReplicaId, ReplicaSet, StateMachineRequest};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::{Command, Durations, SyncMode};
use serde_json::{Value, json};

const LIST: &str = "tests/golden/extensions.txt";

fn line(name: &str, session: &Session) -> String {
    let digests = session.digests();
    format!("{name} {} {:016x} {:016x} {:016x}", session.run().to_link(), digests.state, digests.protocol, digests.run)
}

/// A cluster of three that has started the first of two reserve nodes.
fn with_started_reserve() -> Session {
    let scenario = json!({ "format": 1, "protocol": { "classic": {} }, "replicas": 3, "reserve_nodes": 2 });
    let mut session = Session::from_run(Run::from_json(&scenario.to_string()).unwrap()).unwrap();
    session.act(Command::Restart { replica: ReplicaId(3), is_wiped: false }).unwrap();
    for _ in 0..50 {
        session.step();
    }
    assert_eq!(session.sim().replicas(), 4);
    session
}

/// A run that ends during the work of a leader that has been given every duration.
fn with_every_duration() -> Session {
    let mut session = elected(Family::KRaft, 0);
    session.act(set_durations(0, Durations::new(30_000, 7_000, 900_000, SyncMode::Background))).unwrap();
    commit(&mut session, 2);
    session.act(Command::TakeSnapshot { replica: ReplicaId(0) }).unwrap();
    wait(&mut session, 800_000);
    session
}

/// A run whose random numbers change while a write is being replicated.
fn reseeded() -> Session {
    let mut session = elected(Family::Classic, 0);
    session.act(Command::Append { replica: ReplicaId(0), key: 0, value: 9, count: 1 }).unwrap();
    session.act(Command::Reseed { seed: 7 }).unwrap();
    wait(&mut session, 800_000);
    session
}

/// A run that ends when the fault handler has stopped the leader.
fn with_failed_task() -> Session {
    let mut session = elected(Family::KRaft, 0);
    let (replica, _) = session.leader().unwrap();
    let (_, number, _) = session.sim().raft_client(replica).unwrap().queue()[0];
    session.act(Command::FailTask { replica, number: number.try_into().unwrap() }).unwrap();
    assert!(session.sim().fault(replica).is_some());
    session
}

/// A run whose leader has appended a no-op for a read, and defers a membership change. Its note hides the answer without
/// a question mark.
fn with_no_op_on_demand() -> Session {
    let scenario = json!({
        "format": 1,
        "protocol": { "classic": { "rules": { "no_op_on_demand": true } } },
        "chapters": [{ "position": "0", "text": "Predict the logs.", "hides_answer": true }],
    });
    let mut session = Session::from_run(Run::from_json(&scenario.to_string()).unwrap()).unwrap();
    let (replica, nodes) = (ReplicaId(0), ReplicaSet::only(ReplicaId(4)));
    assert!(session.elect(replica));
    session.act(Command::Ask { replica, request: StateMachineRequest::Read { key: 0 } }).unwrap();
    session.act(Command::ChangeMembers { replica, change: MemberChange::Remove, nodes }).unwrap();
    assert!(session.sim().replica(replica).unwrap().has_deferred_change());
    session
}

/// A run with a question that has its author's answer and an ending.
fn with_answer(ending: Value) -> Session {
    let question =
        json!({ "position": "0", "text": "Name the winner.", "answer": "Node 1.\n它先超时。", "ending": ending });
    let scenario = json!({ "format": 1, "protocol": { "classic": {} }, "chapters": [question] });
    Session::from_run(Run::from_json(&scenario.to_string()).unwrap()).unwrap()
}

/// The golden runs, each with its line.
pub fn golden() -> Vec<(String, Run)> {
    let open = |line: &str| (line.to_owned(), Run::from_link(line.split(' ').nth(1).unwrap()).unwrap().unwrap());
    std::fs::read_to_string(LIST).unwrap().lines().map(open).collect()
}

#[test]
fn golden_links_give_the_same_runs_and_the_same_links() {
    let mut text = std::fs::read_to_string(LIST).unwrap();
    let runs = [
        ("lost-write-classic", lost_write(Family::Classic)),
        ("lost-write-kraft", lost_write(Family::KRaft)),
        ("reserve-node-classic", with_started_reserve()),
        ("disk-actions-classic", with_every_disk_action(Family::Classic)),
        ("disk-actions-kraft", with_every_disk_action(Family::KRaft)),
        ("set-durations-kraft", with_every_duration()),
        ("reseed-classic", reseeded()),
        ("fail-task-kraft", with_failed_task()),
        ("no-op-on-demand-classic", with_no_op_on_demand()),
        ("answer-until-classic", with_answer(json!({ "until": "12" }))),
        ("answer-next-leader-classic", with_answer(json!("next_leader"))),
    ];
    for (name, session) in runs {
        if !text.contains(name) {
            assert!(raftwerk_course::files::is_updating(), "`cargo xtask fix` adds {name}");
            text += &(line(name, &session) + "\n");
            std::fs::write(LIST, &text).unwrap();
        }
    }
    for (expected, run) in golden() {
        assert_eq!(Run::from_json(&run.to_json()).as_ref(), Ok(&run));
        let session = Session::from_run(run).unwrap();
        assert_eq!(line(expected.split(' ').next().unwrap(), &session), expected);
    }
}

#[test]
fn an_invalid_extension_names_its_field() {
    let plan = |replica, interval_us| json!([{ "at_us": "1", "command": { "set_sync_interval": { "replica": replica, "interval_us": interval_us } } }]);
    let scheduled = |command| json!([{ "at_us": "1", "command": command }]);
    let long = 3_600_000_001_u32;
    for (field, value, path) in [
        ("disk", json!({ "sync_us": long }), "disk.sync_us"),
        ("disk", json!({ "apply_us": long }), "disk.apply_us"),
        ("disk", json!({ "snapshot_us": long }), "disk.snapshot_us"),
        ("disk", json!({ "sync_mode": "never" }), "disk.sync_mode"),
        (
            "plans",
            scheduled(json!({ "set_durations": { "replica": 1, "apply_us": long } })),
            "plans[0].command.apply_us",
        ),
        (
            "plans",
            scheduled(json!({ "stall_disk": { "replica": 1, "duration_us": long } })),
            "plans[0].command.duration_us",
        ),
        ("plans", scheduled(json!({ "restart_from_backup": { "replica": 6 } })), "plans[0].command.replica"),
        ("disk", json!({ "sync_interval_us": 3_600_000_001_u32 }), "disk.sync_interval_us"),
        ("disk", json!({ "sync_interval_us": -1 }), "disk.sync_interval_us"),
        ("disk", json!({ "sync_ms": 1 }), "disk.sync_ms"),
        ("plans", plan(1, 3_600_000_001_u32), "plans[0].command.interval_us"),
        (
            "chapters",
            json!([{ "position": "5", "text": "Why?", "ending": { "until": "4" } }]),
            "chapters[0].ending.until",
        ),
        ("plans", plan(6, 1), "plans[0].command.replica"),
        ("plans", plan(0, 1), "plans[0].command.replica"),
    ] {
        let file = json!({ "format": 1, "protocol": { "kraft": {} }, field: value });
        assert_eq!(Run::from_json(&file.to_string()).unwrap_err().path, path);
    }
}
