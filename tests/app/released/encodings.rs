//! `Record` and its encodings agree with `Run`, and reject the extensions that they cannot hold.

use crate::unsynced::{elected, lost_write, set_interval};
use raftwerk::raft::Family;
use raftwerk::scenario::link::{self, LinkError};
use raftwerk::scenario::{
    Code, Record, Run, command_from_json, from_json, into_record, read_scenario, run_to_wire, to_json, to_wire, v1,
    validate,
};
use raftwerk::session::Session;
use raftwerk::sim::Plan;
use serde_json::{Value, json};

/// The fragments of the golden links without extensions. `tests/formats` checks the runs that they give.
fn golden_links() -> impl Iterator<Item = &'static str> {
    let lines = include_str!("../../golden/links.txt").lines().filter(|line| !line.starts_with('#'));
    lines.map(|line| line.split(' ').nth(1).unwrap())
}

/// The scenario files without extensions that released versions opened, each with the fragment of its link.
fn released_scenarios() -> impl Iterator<Item = (String, String)> {
    let files = [include_str!("../../golden/scenarios-1.2.jsonl"), include_str!("../../golden/scenarios-1.3.jsonl")];
    let recordings = files.into_iter().flat_map(str::lines).map(|line| serde_json::from_str::<Value>(line).unwrap());
    recordings
        .filter(|it| it["file"]["disk"].is_null())
        .map(|it| (it["file"].to_string(), it["link"].as_str().unwrap().split_once('#').unwrap().1.to_owned()))
}

#[test]
fn a_record_decodes_and_encodes_every_golden_link_like_a_run() {
    for fragment in golden_links().map(str::to_owned).chain(released_scenarios().map(|(_, fragment)| fragment)) {
        let (record, run) = (link::decode(&fragment).unwrap().unwrap(), Run::from_link(&fragment).unwrap().unwrap());
        assert_eq!((link::encode(&record), to_json(&record)), (run.to_link(), run.to_json()), "{fragment}");
        assert_eq!(validate(&record), Ok(()), "{fragment}");
        assert_eq!(Run::from(record), run, "{fragment}");
    }
}

#[test]
fn a_record_reads_every_golden_file_like_a_run() {
    let files = include_str!("../../golden/files.jsonl").lines().map(str::to_owned);
    for file in files.chain(released_scenarios().map(|(file, _)| file)) {
        let run = Run::from_json(&file).unwrap();
        assert_eq!(Run::from(from_json(&file).unwrap()), run, "{file}");
        assert_eq!(Run::from(read_scenario("file", &file).unwrap()), run, "{file}");
    }
}

#[test]
fn the_types_of_version_1_1_keep_the_behaviour_and_all_of_a_kraft_run() {
    for fragment in golden_links() {
        let record = link::decode(fragment).unwrap().unwrap();
        let wire = to_wire(&record);
        assert_eq!(wire.behaviour, run_to_wire(&record.clone().into()).behaviour, "{fragment}");
        if record.protocol.family() == Family::KRaft {
            assert_eq!(Run::from_json(&serde_json::to_string(&wire).unwrap()), Ok(record.clone().into()), "{fragment}");
            assert_eq!(into_record(wire), Ok(record), "{fragment}");
        }
    }
}

#[test]
fn invalid_input_gives_the_same_error_for_a_record_as_for_a_run() {
    assert_eq!(link::decode(""), Ok(None));
    assert_eq!(link::decode("1.AAAA").unwrap_err(), Run::from_link("1.AAAA").unwrap_err());
    assert_eq!(from_json("{").unwrap_err(), Run::from_json("{").unwrap_err());
    assert_eq!(read_scenario("file", "{").unwrap_err(), Run::read("file", "{").unwrap_err());
    let record = Record { replicas: 26, ..Record::default() };
    assert_eq!(validate(&record).unwrap_err(), Run::from(record).validate().unwrap_err());
}

#[test]
fn the_methods_of_a_record_agree_with_those_of_a_run() {
    assert_eq!(Run::from(Record::default()), Run::default());
    assert_eq!(Run::from(Record::newcomer()), Run::newcomer());
    for family in Family::ALL {
        assert_eq!(Run::from(Record::of(family)), Run::of(family));
    }
    for fragment in golden_links() {
        let (record, run) = (link::decode(fragment).unwrap().unwrap(), Run::from_link(fragment).unwrap().unwrap());
        let other = run.protocol.family().other();
        assert_eq!(Run::from(record.at_start(9)), run.at_start(9));
        assert_eq!(Run::from(record.under(other)), run.under(other));
        assert_eq!(Run::from(record.clone().rewound()), run.clone().rewound());
        assert_eq!(Run::from(record.clone().into_new_run()), run.clone().into_new_run());
        assert_eq!(Run::from(record.with_latest_behaviour()), run.with_latest_behaviour());
    }
}

#[test]
fn the_released_decoders_reject_each_kind_of_extension() {
    for family in Family::ALL {
        let (setting, mut action, mut scheduled) = (elected(family, 1), elected(family, 0), elected(family, 0));
        action.perform(set_interval(0, 1)).unwrap();
        scheduled.schedule(Plan { at_us: 60_000_000, command: set_interval(0, 1) }).unwrap();
        for (session, path) in [(setting, "disk"), (action, "commands[1].command"), (scheduled, "plans[0].command")] {
            let run = session.run();
            assert_eq!(Run::from_link(&run.to_link()), Ok(Some(run.clone())));
            let error = from_json(&run.to_json()).unwrap_err();
            assert_eq!((error.code, error.path.as_str()), (Code::Version, path));
            assert_eq!(link::decode(&run.to_link()), Err(LinkError::Invalid(error)));
            assert!(serde_json::from_str::<v1::Scenario>(&run.to_json()).is_err());
        }
    }
    let action = json!({ "set_sync_interval": { "replica": 1, "interval_us": 1 } }).to_string();
    assert_eq!(command_from_json(&action).unwrap_err().code, Code::Version);
}

#[test]
fn a_record_that_lacks_an_extension_is_not_mistaken_for_the_run() {
    for family in Family::ALL {
        for session in [elected(family, 1), lost_write(family)] {
            assert!(!Session::open(session.record()).is_ok_and(|opened| opened.difference().is_none()));
        }
    }
}
