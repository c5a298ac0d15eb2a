//! A KRaft file without `behaviour` opens under the first of behaviours 2, 4 and 1 that reproduces it.
//! The commands of a Raft file decide whether it is saved under behaviour 1 or 3.

use raftwerk::scenario::{Code, InputError, Run, run_to_wire};
use raftwerk::session::{Difference, Opening, Session};
use serde_json::{Value, json};
use std::collections::BTreeSet;

/// A run of release 1.0 that does not replay under behaviour 2.
fn old_file() -> Value {
    serde_json::from_str(include_str!("../../golden/kraft-1.0-without-behaviour.json")).unwrap()
}

fn with(mut file: Value, key: &str, value: Value) -> Value {
    file[key] = value;
    file
}

fn without_behaviour(text: &str) -> Value {
    let mut file: Value = serde_json::from_str(text).unwrap();
    file.as_object_mut().unwrap().remove("behaviour");
    file
}

fn open(file: &Value) -> Result<Session, InputError> {
    Session::from_run(Run::from_json(&file.to_string())?)
}

fn outcome(file: &Value) -> (u16, Option<Difference>) {
    let session = open(file).unwrap();
    (run_to_wire(&session.run()).behaviour, session.difference())
}

/// The same cluster after 1,000 events without commands, so that only the digest identifies the behaviour.
fn without_commands(behaviour: u16) -> Value {
    let file = with(with(old_file(), "commands", json!([])), "view", json!({ "position": "1000" }));
    // Without loss, behaviours 2 and 4 give the same run.
    let file = with(file, "links", json!({ "loss_ppm": 100_000 }));
    without_behaviour(&open(&with(file, "behaviour", behaviour.into())).unwrap().run().to_json())
}

#[test]
fn a_file_of_the_first_release_opens_as_the_same_run() {
    assert_eq!(outcome(&old_file()), (1, None));
    let explicit = open(&with(old_file(), "behaviour", 1.into())).unwrap();
    assert_eq!(open(&old_file()).unwrap().run(), explicit.run());
}

#[test]
fn a_file_of_release_1_2_opens_as_the_same_run() {
    let text = include_str!("../../golden/kraft-1.2-without-behaviour.json");
    let file: Value = serde_json::from_str(text).unwrap();
    assert_eq!(outcome(&file), (2, None));
    for other in [1, 4] {
        let session = open(&with(file.clone(), "behaviour", other.into()));
        assert!(session.is_err() || session.is_ok_and(|it| it.difference().is_some()), "behaviour {other}");
    }
}

#[test]
fn an_explicit_behaviour_is_never_replaced() {
    assert_eq!(open(&with(old_file(), "behaviour", 2.into())).err().map(|it| it.code), Some(Code::CannotBeDone));
}

#[test]
fn commands_alone_select_the_behaviour() {
    let mut file = with(old_file(), "view", json!({}));
    assert_eq!(outcome(&file), (1, None));
    file["commands"].as_array_mut().unwrap().iter_mut().for_each(|command| command["check"] = Value::Null);
    assert_eq!(outcome(&file), (1, None));
}

#[test]
fn a_digest_alone_selects_the_behaviour() {
    for behaviour in [1, 2, 4] {
        assert_eq!(outcome(&without_commands(behaviour)), (behaviour, None));
    }
}

#[test]
fn a_file_that_fits_every_behaviour_gets_the_fourth_only_without_a_recorded_run() {
    let plans = json!([{ "at_us": "1000000", "command": { "crash": { "replica": 1 } } }]);
    for (view, behaviour) in [(json!({}), 4), (json!({ "position": "1000" }), 2)] {
        let file = with(with(without_commands(1), "view", view), "plans", plans.clone());
        assert_eq!(outcome(&file), (behaviour, None));
        let shared = Run::from_link(&Run::from_json(&file.to_string()).unwrap().to_link()).unwrap().unwrap();
        assert_eq!(run_to_wire(&shared).behaviour, behaviour);
    }
}

#[test]
fn a_file_that_fits_no_behaviour_gets_the_closest_one() {
    // Under behaviour 2, the longest prefix that opens has a wrong check byte.
    let prefix = |count| with(old_file(), "commands", old_file()["commands"].as_array().unwrap()[..count].into());
    let opens = |file: &Value| open(&with(file.clone(), "behaviour", 2.into())).is_ok();
    let shortened = (0..14).map(prefix).rfind(opens).unwrap();
    for (mut file, behaviour) in [(old_file(), 1), (shortened, 1), (without_commands(1), 2)] {
        file["view"]["digest"] = 1.into();
        assert_eq!(outcome(&file), (behaviour, Some(Difference::Moment)));
    }
    let impossible = json!([{ "step": "0", "at_us": "0", "command": { "restart": { "replica": 1 } } }]);
    let error = open(&with(old_file(), "commands", impossible)).err().unwrap();
    assert_eq!((error.code, error.path.as_str()), (Code::CannotBeDone, "commands[0]"));
}

#[test]
fn all_replays_respect_the_step_budget() {
    for (behaviour, expected) in [(2, 9), (4, 18), (1, 27)] {
        let mut opening = Opening::of(Run::from_json(&without_commands(behaviour).to_string()).unwrap()).unwrap();
        let mut pauses = 0;
        while !opening.go_on(100).unwrap() {
            let (done, total) = opening.progress();
            assert!(done < total && total == 1_000);
            pauses += 1;
        }
        assert_eq!((pauses, opening.finish().unwrap().difference()), (expected, None));
    }
}

#[test]
fn every_golden_kraft_run_opens_without_its_behaviour() {
    let mut count = 0;
    for line in include_str!("../../golden/links.txt").lines() {
        let run = Run::from_link(line.split(' ').nth(1).unwrap()).unwrap().unwrap();
        let file = without_behaviour(&run.to_json());
        if file["protocol"].get("kraft").is_some() {
            assert_eq!(outcome(&file).1, None, "{line}");
            count += 1;
        }
    }
    assert!(count >= 50, "{count} runs");
}

/// One command of each kind, with the behaviour under which a Raft file is saved if it schedules that command and names
/// no behaviour. Behaviour 3 is for the commands that may make a follower lose entries.
fn commands_with_behaviours() -> Vec<(Value, u16)> {
    let flight = json!({ "from": 1, "to": 2, "number": 0 });
    let progress = |match_index| json!({ "replica": 1, "follower": 2, "next_index": 2, "match_index": match_index });
    let keeping_entries = [
        json!({ "crash": { "replica": 1 } }),
        json!({ "restart": { "replica": 1 } }),
        json!({ "run_delivery": flight }),
        json!({ "run_timer": { "replica": 1, "kind": "election", "number": 1 } }),
        json!({ "drop": flight }),
        json!({ "duplicate": { "from": 1, "to": 2, "number": 0, "after_us": 1 } }),
        json!({ "set_cut": { "from": 1, "to": 2, "is_cut": true } }),
        json!({ "set_link": { "conditions": {} } }),
        json!({ "resign": { "replica": 1 } }),
        json!({ "shutdown": { "replica": 1, "timeout_ms": 1 } }),
        json!({ "run_task": { "replica": 1, "number": 0 } }),
        json!({ "cancel": { "replica": 1, "number": 0 } }),
        json!({ "append": { "replica": 1, "key": 0, "value": "1", "count": 1 } }),
        json!({ "set_held": { "from": 1, "to": 2, "number": 0, "is_held": true } }),
        json!({ "delay": { "from": 1, "to": 2, "number": 0, "by_us": 1 } }),
        json!({ "swap": { "one": flight, "other": flight } }),
        json!({ "push_back_timer": { "replica": 1, "kind": "election", "number": 1, "by_us": 1 } }),
        json!({ "push_back_client": { "client": 101, "alarm": "timeout", "number": 1, "by_us": 1 } }),
        json!({ "run_client": { "client": 101, "alarm": "timeout", "number": 1 } }),
        json!({ "space_timers": { "apart_us": 0 } }),
        json!({ "pause": { "replica": 1 } }),
        json!({ "resume": { "replica": 1 } }),
        json!({ "set_clock": { "replica": 1, "rate_ppm": 1_000_000 } }),
        json!({ "partition": { "groups": [[1]] } }),
        json!("heal"),
        json!({ "add_client": { "timeout_ms": 1, "backoff_ms": 1, "attempts": 1 } }),
        json!({ "client_request": { "client": 101, "key": 0, "value": "1" } }),
        json!({ "set_rate": { "client": 101, "every_us": 0 } }),
        json!({ "change_members": { "replica": 1, "how": "remove", "who": [3] } }),
        json!({ "take_snapshot": { "replica": 1 } }),
        json!({ "upgrade": { "replica": 1 } }),
        json!({ "transfer": { "replica": 1 } }),
        json!({ "read": { "replica": 1, "key": 0 } }),
        json!({ "client_read": { "client": 101, "key": 0 } }),
        json!({ "register": { "replica": 1 } }),
        json!({ "add": { "replica": 1, "session": 1, "number": 1, "key": 0, "by": 1 } }),
        json!({ "set_timeout": { "replica": 1, "after_us": 1 } }),
        json!({ "set_role": { "replica": 1, "is_leader": true } }),
        json!({ "set_progress": progress(0) }),
        json!("number_entries"),
    ];
    let losing_entries = [
        json!({ "restart": { "replica": 1, "is_wiped": true } }),
        json!({ "set_progress": progress(1) }),
        json!({ "set_sync_interval": { "replica": 1, "interval_us": 0 } }),
        json!({ "set_durations": { "replica": 1 } }),
        json!({ "stall_disk": { "replica": 1, "duration_us": 1 } }),
        json!({ "take_backup": { "replica": 1 } }),
        json!({ "restart_from_backup": { "replica": 1 } }),
        json!({ "restart_truncated": { "replica": 1, "offset": 0 } }),
        json!({ "reseed": { "seed": 1 } }),
        json!({ "fail_task": { "replica": 1, "number": 0 } }),
    ];
    let keeping_entries = keeping_entries.into_iter().map(|command| (command, 1));
    keeping_entries.chain(losing_entries.into_iter().map(|command| (command, 3))).collect()
}

#[test]
fn each_kind_of_command_selects_the_behaviour_of_a_raft_file() {
    for (command, behaviour) in commands_with_behaviours() {
        let planned = ("plans", json!([{ "at_us": "1", "command": command }]));
        let performed = ("commands", json!([{ "step": "0", "at_us": "1", "command": command }]));
        for (key, list) in [planned, performed] {
            let file = with(json!({ "format": 1, "protocol": { "classic": {} }, "replicas": 3 }), key, list);
            let run = Run::from_json(&file.to_string()).unwrap_or_else(|error| panic!("{command}: {error}"));
            // Plans alone are no recorded run, so such a file has the current rules.
            let expected = if key == "plans" { 3 } else { behaviour };
            assert_eq!(run_to_wire(&run).behaviour, expected, "{command} in `{key}`");
        }
    }
}

#[test]
fn the_behaviour_is_pinned_for_every_kind_of_command() {
    let kind =
        |command: &Value| command.as_str().or_else(|| Some(command.as_object()?.keys().next()?)).map(str::to_owned);
    let pinned: BTreeSet<String> = commands_with_behaviours().iter().filter_map(|(command, _)| kind(command)).collect();
    let names = super::schema::all();
    let kinds = names.iter().filter_map(|name| name.strip_prefix("Command:").or(name.strip_prefix("Command.")));
    let all: BTreeSet<String> = kinds.filter_map(|name| name.split(['.', ':']).next()).map(str::to_owned).collect();
    assert_eq!(pinned, all);
}

#[test]
fn a_file_with_only_settings_is_a_new_run_with_the_current_behaviour() {
    for (protocol, current) in
        [(json!({ "classic": {} }), 3), (json!({ "classic": { "off": ["one_vote"] } }), 3), (json!({ "kraft": {} }), 4)]
    {
        let file = json!({ "format": 1, "protocol": protocol });
        assert_eq!(outcome(&file), (current, None), "{file}");
        let linked_run = Run::from_link(&open(&file).unwrap().run().to_link()).unwrap().unwrap();
        assert_eq!(run_to_wire(&linked_run).behaviour, current, "{file}");
        assert_eq!(outcome(&with(file, "behaviour", 1.into())), (1, None));
    }
}
