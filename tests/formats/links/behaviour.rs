//! A KRaft file without `behaviour` opens under the first of behaviours 2, 4 and 1 that reproduces it.

use raftwerk::scenario::{Code, InputError, Run, run_to_wire};
use raftwerk::session::{Difference, Opening, Session};
use serde_json::{Value, json};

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
