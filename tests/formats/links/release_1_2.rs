//! The scenario files that version 1.2.0 opened, with the links and digests that it gave for them.

use raftwerk::raft::Variant;
use raftwerk::scenario::{Record, from_json, link};
use raftwerk::session::Session;
use serde_json::{Value, json};

fn recordings() -> impl Iterator<Item = Value> {
    include_str!("../../golden/scenarios-1.2.jsonl").lines().map(|line| serde_json::from_str(line).unwrap())
}

fn digests(session: &Session) -> Value {
    let digests = session.digests();
    let [state, protocol, run] = [digests.state, digests.protocol, digests.run].map(|it| format!("{it:016x}"));
    json!({ "state": state, "protocol": protocol, "run": run })
}

fn file(recorded: &Value) -> Record {
    from_json(&recorded["file"].to_string()).unwrap_or_else(|error| panic!("{}: {error}", recorded["name"]))
}

#[test]
fn each_file_and_its_link_give_the_recorded_run_and_link() {
    for recorded in recordings() {
        let (name, fragment) = (&recorded["name"], recorded["link"].as_str().unwrap().split_once('#').unwrap().1);
        for record in [file(&recorded), link::decode(fragment).unwrap().unwrap()] {
            let session = Session::open(record).unwrap();
            assert_eq!((&digests(&session), session.difference()), (&recorded["digest"], None), "{name}");
            assert_eq!(link::encode(&session.record()), fragment, "{name}");
        }
    }
}

#[test]
fn each_variant_and_each_quorum_size_changes_its_recorded_run() {
    let variants = Variant::ALL[..20].iter().map(|variant| variant.name());
    for name in variants.chain(["quorum-4-3", "quorum-3-2"]) {
        let recorded = recordings().find(|it| it["name"] == format!("changed-{name}")).expect(name);
        let mut standard = file(&recorded);
        standard.protocol.clear_changes();
        assert_ne!(digests(&Session::open(standard).unwrap())["state"], recorded["digest"]["state"], "{name}");
    }
}
