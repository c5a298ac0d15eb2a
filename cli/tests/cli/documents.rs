//! The commands that take a run read each of the page's documents, or say what it is.

use crate::{raftwerk, utf16};
use raftwerk::internal::page::backup;
use raftwerk::internal::setup::{Column, Table};
use raftwerk::raft::ReplicaId;
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::Command;
use serde_json::json;

const PAGE: &str = "https://example.org/raft/";
/// The arguments of each command that takes a run, with standard input as its source.
const COMMANDS: [&[&str]; 3] = [&["run", "-", "--events", "5"], &["link", "-"], &["experiment", "-", "--trials", "2"]];

fn table(logs: [&str; 3]) -> String {
    let mut table = Table::empty(&Run::newcomer().resized(3));
    table.rows.iter_mut().zip(logs).for_each(|(row, log)| row.set(Column::Log, log));
    table.link().unwrap()
}

/// A run with two branches, and its download.
fn saved_run() -> (Session, String) {
    let mut session = Session::newcomer();
    for _ in 0..30 {
        session.step();
    }
    session.seek(20);
    session.act(Command::Pause { replica: ReplicaId(0) }).unwrap();
    let file = backup(&session).remove(0);
    assert!(file.contains("raftwerk_branches"));
    (session, file)
}

fn experiment_url() -> String {
    let design = r#"%7B"preset":"cold_start","trials":3,"seed":7,"settings":[%7B"nodes":3%7D]%7D"#;
    format!("{PAGE}?lang=en&experiment={design}#{}", Run::newcomer().to_link())
}

#[test]
fn every_document_with_a_run_is_read_by_every_command() {
    let released = std::fs::read_to_string("../tests/golden/documents.txt").unwrap();
    let fragments: Vec<String> = released.lines().map(str::to_owned).chain([table(["1 1 2", "1 1", "1"])]).collect();
    let urls =
        fragments.iter().flat_map(|text| [format!("{PAGE}#{text}\r\n"), format!("{PAGE}?view=protocol%23{text}).")]);
    let step = json!({ "link": Run::newcomer().to_link(), "note": "Why?" });
    let walkthrough = json!({ "raftwerk_walkthrough": 1, "steps": [step] }).to_string();
    for text in urls.chain(fragments.clone()).chain([saved_run().1, walkthrough, experiment_url()]) {
        for args in COMMANDS {
            let result = raftwerk(args, utf16(&text));
            assert_eq!(result.status, 0, "{args:?} {text}: {}", result.stderr);
        }
    }
}

#[test]
fn a_state_table_starts_its_run_and_keeps_its_link() {
    let fragment = table(["1 1 2", "1 1", "1"]);
    let run = raftwerk(&["run", &fragment, "--json", "--events", "0"], "");
    assert!(run.stderr.contains("state table"), "{}", run.stderr);
    let run = Run::from_link(run.json()["outcome"]["fragment"].as_str().unwrap()).unwrap().unwrap();
    assert_eq!(run.starts.iter().map(|start| start.log.len()).collect::<Vec<_>>(), [3, 2, 1]);
    assert_eq!(raftwerk(&["link", &fragment, "--json"], "").json()["fragment"], fragment);
    assert!(Run::from_link(&fragment).unwrap_err().to_string().contains("state table"));
}

#[test]
fn an_unfinished_state_table_has_a_link_but_no_run() {
    let fragment = table(["1 oops", "1", "1"]);
    let run = raftwerk(&["run", &fragment], "");
    assert_eq!(run.status, 2);
    assert!(run.stderr.contains("state table") && run.stderr.contains("oops"), "{}", run.stderr);
    assert_eq!(raftwerk(&["link", &fragment, "--json"], "").json()["fragment"], fragment);
}

#[test]
fn a_saved_run_gives_its_current_branch() {
    let (session, file) = saved_run();
    let fragment = session.run().to_link();
    assert_eq!(raftwerk(&["link", "-", "--json"], &file).json()["fragment"], fragment);
    assert_eq!(raftwerk(&["run", "-"], &file).stdout, raftwerk(&["run", &fragment], "").stdout);
    assert!(raftwerk(&["link", "-"], &file).stderr.contains("2 branches"));
}

#[test]
fn an_experiment_link_keeps_its_design() {
    let csv = |args: &[&str]| raftwerk(&[&["experiment", "--csv"], args].concat(), "").stdout;
    let (url, base) = (experiment_url(), Run::newcomer().to_link());
    let expected =
        csv(&[&base, "--preset", "cold_start", "--trials", "3", "--seed", "7", "--setting", r#"{"nodes":3}"#]);
    assert_eq!(expected.lines().count(), 4);
    assert_eq!(csv(&[&url]), expected);
    assert_eq!(csv(&[raftwerk(&["link", &url], "").stdout.trim()]), expected);
    assert_eq!(csv(&[&url, "--trials", "1"]).lines().count(), 2);
    assert!(raftwerk(&["run", &url, "--events", "1"], "").stderr.contains("raftwerk experiment"));
}

#[test]
fn a_document_without_a_run_is_named() {
    let (session, _) = saved_run();
    let events =
        raftwerk::internal::report::export::as_json_lines(&raftwerk::internal::report::export::lines(&session, 1, 3));
    let cases = [
        (format!("{PAGE}?lesson=two-leaders&chapter=2"), "a lesson, which opens in a browser"),
        ("?lesson=two-leaders".into(), "a lesson"),
        (format!("{PAGE}?lang=zh&practice=vote&seed=1#"), "a practice problem, which opens in a browser"),
        (format!("{PAGE}?practice=vote&seed=1&worksheet=5"), "a practice worksheet"),
        (raftwerk::internal::report::export::mermaid(&session, 1, 30), "a Mermaid diagram"),
        (format!("{PAGE}?title=Week+3&assignment=1-0202020202-482913-9EF4AFD4&collect"), "an assignment, which opens"),
        ("RWRESULT1-303037X0202020202482913X1A4-7A15E5A2-RWCLOSE".into(), "the result of an assignment"),
        (events, "exported events"),
        (raftwerk(&["experiment", "--trials", "1", "--csv"], "").stdout, "results of an experiment"),
    ];
    for (text, kind) in cases {
        for args in COMMANDS {
            let result = raftwerk(args, &text);
            assert!(result.status == 2 && result.stderr.contains(kind), "{args:?} {text}: {}", result.stderr);
        }
    }
    assert!(raftwerk(&["run", "?practice=vote"], "").stderr.contains("a practice problem"));
}
