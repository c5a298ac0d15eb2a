//! The links and files of the preview release open with all their settings, commands and notes.

use crate::properties::script::open_link;
use raftwerk::raft::Family;
use raftwerk::scenario::Run;
use raftwerk::session::Difference::{Command, Moment};
use raftwerk::session::{Opening, Session};
use std::collections::BTreeMap;

/// Opens a record in small pieces, as the page does, and checks that nothing is lost.
fn migrate(name: &str, run: &Run) -> Session {
    let mut opening = Opening::of(run.clone()).expect("a valid run");
    while !opening.go_on(50).unwrap_or_else(|error| panic!("{name}: {error}")) {}
    let session = opening.finish().expect("it opens");
    let migrated = session.run();
    let times = |it: &Run| {
        let mut times: Vec<u64> =
            it.commands.iter().map(|it| it.at_us).chain(it.plans.iter().map(|it| it.at_us)).collect();
        times.sort_unstable();
        times
    };
    assert_eq!(times(&migrated), times(run), "{name}");
    assert_eq!(migrated.at_start(migrated.seed), run.at_start(run.seed), "{name}");
    assert_eq!(migrated.chapters, run.chapters, "{name}");
    let shared = open_link(&migrated.to_link());
    assert_eq!((shared.difference(), shared.digests()), (None, session.digests()), "{name}");
    session
}

#[test]
fn all_links_open_and_only_those_that_meet_a_corrected_rule_differ() {
    let mut differing = Vec::new();
    let lines: Vec<&str> = include_str!("../../golden/preview/links.txt").lines().skip(1).collect();
    assert_eq!(lines.len(), 80);
    for line in lines {
        let [name, fragment, _, protocol, _] = line.split(' ').collect::<Vec<_>>()[..] else { panic!("five columns") };
        let run = Run::from_link(fragment).unwrap_or_else(|error| panic!("{name}: {error}")).expect("a run");
        assert_eq!(run.chapters.is_empty(), name != "chapters");
        let session = migrate(name, &run);
        if let Some(difference) = session.difference() {
            differing.push((name, difference));
            continue;
        }
        assert_eq!((session.position(), session.playhead_us()), (run.position, run.playhead_us), "{name}");
        // KRaft's protocol digest has kept its layout, so it checks the verdict independently. In one run a response differs
        // after the last command without any effect on the state, which a link cannot detect.
        if run.protocol.family() == Family::KRaft && name != "every-option-kraft" {
            assert_eq!(format!("{:016x}", session.digests().protocol), protocol, "{name}");
        }
    }
    let expected = [
        // A follower now grants a pre-vote to its own restarted leader.
        ("run-1005", Command(39)),
        // A parked fetch is now answered with the epoch in which it arrived.
        ("run-1006", Command(15)),
        ("run-1016", Command(11)),
        ("run-1018", Command(12)),
        ("run-1020", Command(1)),
        ("run-1024", Command(25)),
        ("commands-62", Command(11)),
        // All messages are the same, but executor tasks or internal state differ.
        ("commands-0", Command(6)),
        ("commands-72", Moment),
        ("run-1012", Moment),
        ("run-1026", Moment),
    ];
    assert_eq!(BTreeMap::from_iter(differing), BTreeMap::from(expected));
}

#[test]
fn all_files_open_as_the_same_runs() {
    let files: Vec<&str> = include_str!("../../golden/preview/files.jsonl").lines().collect();
    assert_eq!(files.len(), 14);
    for file in files {
        let run = Run::from_json(file).expect("a valid file");
        assert_eq!(migrate(&run.title, &run).difference(), None, "{}", run.title);
    }
}

#[test]
fn a_misspelt_field_of_a_preview_file_is_still_an_error() {
    let file = r#"{"format": 1, "protocol": {"kraft": {}}, "chapters": [{"position": "1", "text": "a", "panel": "logs"}],
        "view": {"selection": {"node": 1}, "tasks": 0}}"#;
    assert_eq!(Run::from_json(file).expect("a valid file").chapters[0].text, "a");
    assert_eq!(Run::from_json(&file.replace("tasks", "task")).expect_err("a typo").path, "view.task");
}
