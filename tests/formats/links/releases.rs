//! The scenario files that released versions opened, with the links and digests that they gave for them.

use raftwerk::raft::Variant;
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use serde_json::{Value, json};

fn recordings() -> impl Iterator<Item = Value> {
    let files = [include_str!("../../golden/scenarios-1.2.jsonl"), include_str!("../../golden/scenarios-1.3.jsonl")];
    files.into_iter().flat_map(str::lines).map(|line| serde_json::from_str(line).unwrap())
}

fn digests(session: &Session) -> Value {
    let digests = session.digests();
    let [state, protocol, run] = [digests.state, digests.protocol, digests.run].map(|it| format!("{it:016x}"));
    json!({ "state": state, "protocol": protocol, "run": run })
}

fn file(recorded: &Value) -> Run {
    let mut file = recorded["file"].clone();
    // This file has no recorded run, so it now gets the current rules. The changelog gives this step to keep its run.
    if recorded["name"] == "classic-unspecified-disabled-rule" {
        file["behaviour"] = 1.into();
    }
    // So does this one, and it now gets the no-op on demand.
    if recorded["name"] == "classic-unspecified" {
        file["protocol"]["classic"]["rules"]["no_op_on_demand"] = false.into();
    }
    Run::from_json(&file.to_string()).unwrap_or_else(|error| panic!("{}: {error}", recorded["name"]))
}

#[test]
fn each_file_and_its_link_give_the_recorded_run_and_link() {
    for recorded in recordings().filter(|it| it["file"]["disk"].is_null()) {
        let (name, fragment) = (&recorded["name"], recorded["link"].as_str().unwrap().split_once('#').unwrap().1);
        for run in [file(&recorded), Run::from_link(fragment).unwrap().unwrap()] {
            let session = Session::from_run(run).unwrap();
            assert_eq!((&digests(&session), session.difference()), (&recorded["digest"], None), "{name}");
            assert_eq!(session.run().to_link(), fragment, "{name}");
        }
    }
}

#[test]
fn each_file_with_extensions_and_its_link_give_the_recorded_run_and_link() {
    for name in ["classic-extensions", "kraft-extensions"] {
        let recorded = recordings().find(|it| it["name"] == name).expect(name);
        let fragment = recorded["link"].as_str().unwrap().split_once('#').unwrap().1;
        for run in [Run::from_json(&recorded["file"].to_string()).unwrap(), Run::from_link(fragment).unwrap().unwrap()]
        {
            let session = Session::from_run(run).unwrap();
            assert_eq!(
                (&digests(&session), session.run().to_link().as_str()),
                (&recorded["digest"], fragment),
                "{name}"
            );
        }
    }
}

#[test]
fn a_file_with_only_settings_and_plans_keeps_the_rules_of_1_3() {
    for (name, other) in [("kraft-4-upgradable", 2), ("classic-3-wiped", 1)] {
        let recorded = recordings().find(|it| it["name"] == name).expect(name);
        let mut unplayed = recorded.clone();
        unplayed["file"].as_object_mut().unwrap().retain(|key, _| key != "behaviour" && key != "view");
        let play = |unplayed: &Value| {
            let mut session = Session::from_run(file(unplayed)).unwrap();
            session.seek(file(&recorded).position);
            digests(&session)
        };
        assert_eq!(play(&unplayed), recorded["digest"], "{name}");
        unplayed["file"]["behaviour"] = other.into();
        assert_ne!(play(&unplayed)["state"], recorded["digest"]["state"], "{name} under behaviour {other}");
    }
}

#[test]
fn each_variant_and_each_quorum_size_changes_its_recorded_run() {
    let variants = Variant::ALL[..20].iter().map(|variant| variant.name());
    for name in variants.chain(["quorum-4-3", "quorum-3-2"]) {
        let recorded = recordings().find(|it| it["name"] == format!("changed-{name}")).expect(name);
        let mut standard = file(&recorded);
        standard.protocol.clear_changes();
        assert_ne!(digests(&Session::from_run(standard).unwrap())["state"], recorded["digest"]["state"], "{name}");
    }
}
