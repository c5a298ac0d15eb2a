//! Compares `--json` output with that of released versions, which `tests/package/record.mjs` recorded.

use crate::raftwerk;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::fs;

/// These need the embedded page, so `tests/install` compares them.
const PAGE_COMMANDS: [&str; 2] = ["serve", "site"];

/// Recorded texts that changed on purpose, with what they are now.
const CORRECTIONS: [(&str, &str); 2] = [
    // A scenario with only settings is a new run, and has the current behaviour instead of behaviour 1.
    ("1.AAEBAQAAAwEBCAAAAAGEq4AZnjDYXA", "1.AAEDAQAAAwEBCAAAAAGEq4AZaA3dmg"),
    ("1.AAEBAQAAAwEBCAgAtbl2AYHvyroD8N0C9Q", "1.AAEDAQAAAwEBCAgAtbl2AYHvyroDmwZuUw"),
];

/// Since 2.2, such a scenario also gets the no-op on demand. The changelog gives this step to keep its run.
const UPGRADE_STEP: (&str, &str) = (r#"\"classic\":{}"#, r#"\"classic\":{\"rules\":{\"no_op_on_demand\":false}}"#);

/// Whether a recording needs the [`UPGRADE_STEP`]. Those without a version in their name are all older than 2.2.
fn is_before_2_2(file_name: &str) -> bool {
    let version = || {
        let (major, minor) = file_name.strip_circumfix("cli-", ".jsonl")?.split_once('.')?;
        Some((major.parse::<u32>().ok()?, minor.parse::<u32>().ok()?))
    };
    version().is_none_or(|version| version < (2, 2))
}

fn recordings() -> Vec<Value> {
    let mut text = String::new();
    for file in fs::read_dir("../tests/golden").unwrap().map(Result::unwrap) {
        let name = file.file_name().into_string().unwrap();
        if name.starts_with("cli-") {
            let changes = CORRECTIONS.iter().chain(is_before_2_2(&name).then_some(&UPGRADE_STEP));
            let recorded_text = fs::read_to_string(file.path()).unwrap();
            text += &changes.fold(recorded_text, |text, (recorded, corrected)| text.replace(recorded, corrected));
        }
    }
    // Most lines are the same in several releases.
    text.lines().collect::<BTreeSet<_>>().into_iter().map(|line| serde_json::from_str(line).unwrap()).collect()
}

/// The first difference from a recording. `tests/package/recording.mjs` describes the placeholders.
fn difference(recorded: &Value, actual: &Value, path: &str) -> Option<String> {
    match (recorded, actual) {
        (Value::Object(list), Value::Array(items)) if list.contains_key("<each>") => {
            items.iter().find_map(|item| difference(&list["<each>"], item, path))
        }
        (Value::Object(old), Value::Object(new)) => old.iter().find_map(|(key, old)| match new.get(key) {
            Some(new) => difference(old, new, &format!("{path}.{key}")),
            None => Some(format!("{path}.{key} is missing")),
        }),
        (Value::Array(old), Value::Array(new)) if old.len() == new.len() => {
            (0..old.len()).find_map(|index| difference(&old[index], &new[index], &format!("{path}.{index}")))
        }
        (_, Value::String(_)) if recorded == "<string>" => None,
        (_, Value::Number(_)) if recorded == "<number>" => None,
        (Value::Number(old), Value::Number(new)) if old.as_f64() == new.as_f64() => None,
        _ => (recorded != actual).then(|| format!("{path} was {recorded}, is {actual}")),
    }
}

#[test]
fn json_output_and_exit_statuses_match_the_releases() {
    for recorded in recordings() {
        let args: Vec<_> = recorded["args"].as_array().unwrap().iter().map(|arg| arg.as_str().unwrap()).collect();
        if !PAGE_COMMANDS.contains(&args[0]) {
            let finished = raftwerk(&args, recorded["input"].as_str().unwrap());
            assert_eq!(recorded["status"], finished.status, "{args:?}");
            assert_eq!(difference(&recorded["output"], &finished.json(), ""), None, "{args:?}");
        }
    }
}

#[test]
fn every_subcommand_has_a_recording() {
    let (help, recordings) = (raftwerk(&["--help"], "").stdout, recordings());
    let (_, list) = help.split_once("Commands:\n").unwrap();
    for name in list.lines().map_while(|line| line.split_whitespace().next()).filter(|&name| name != "help") {
        assert!(recordings.iter().any(|value| value["args"][0] == name), "{name} has no recording");
    }
}

#[test]
fn only_added_fields_and_new_wording_are_tolerated() {
    let recorded = json!({ "text": "<string>", "leader": null, "terms": [1], "steps": { "<each>": "<number>" } });
    let actual = json!({ "text": "New wording", "leader": null, "terms": [1], "steps": [4, 5], "added": true });
    assert_eq!(difference(&recorded, &actual, ""), None);
    for (key, value) in [("text", json!(1)), ("leader", json!(1)), ("terms", json!([2])), ("steps", json!(["4"]))] {
        let mut changed = actual.clone();
        changed[key] = value;
        assert!(difference(&recorded, &changed, "").is_some(), "changed {key}");
        changed.as_object_mut().unwrap().remove(key);
        assert!(difference(&recorded, &changed, "").is_some(), "removed {key}");
    }
}

#[test]
fn a_file_of_the_first_release_runs_without_its_behaviour() {
    let run = raftwerk(&["run", "tests/golden/kraft-1.0-without-behaviour.json", "--json"], "");
    assert_eq!((run.status, &run.json()["outcome"]["differs"]), (0, &json!(false)));
}
