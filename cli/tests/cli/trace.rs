use crate::{finish, raftwerk, spawn, utf16};

const FIRST_LEADER: &str = r#"{"node":1,"time":1,"role":"leader","term":1}"#;
const SECOND_LEADER: &str = r#"{"node":2,"time":2,"role":"leader","term":1}"#;

#[test]
fn a_correct_log_passes() {
    let result = raftwerk(&["trace", "tests/trace/tikv.ndjson"], "");
    assert_eq!(result.status, 0);
    assert!(result.stdout.starts_with("Term  Leader  Elected at"), "{}", result.stdout);
}

#[test]
fn a_rejected_line_is_not_a_success() {
    let result =
        raftwerk(&["trace", "-", "--json"], format!("{FIRST_LEADER}\n{}", SECOND_LEADER.replace("leader", "boss")));
    assert_eq!((result.status, result.json()["unread"][0]["line"].as_u64()), (2, Some(2)));
}

#[test]
fn one_test_run_can_be_selected() {
    let status = |only| raftwerk(&["trace", "tests/trace/data/cases/L05-several-tests.log", "--only", only], "").status;
    assert_eq!(["first", "second", "third"].map(status), [0, 1, 2]);
}

#[test]
fn a_fault_is_located_in_its_own_file() {
    let file = concat!(env!("CARGO_TARGET_TMPDIR"), "/second-leader.log");
    std::fs::write(file, utf16(&format!("starting\r\n{SECOND_LEADER}"))).unwrap();
    let result = raftwerk(&["trace", "-", file], FIRST_LEADER);
    assert_eq!(result.status, 1);
    assert!(result.stdout.contains(&format!("\n{file}:2: ")), "{}", result.stdout);
    assert_eq!(raftwerk(&["trace", "-", file, "--json"], FIRST_LEADER).json()["faults"][0]["line"], 2);
}

#[test]
fn a_log_that_is_not_valid_text_is_checked_with_a_note() {
    let log = [format!("{FIRST_LEADER}\n{SECOND_LEADER}\n").as_bytes(), b"ELEI\xc7\xc3O"].concat();
    let (result, note) = (raftwerk(&["trace", "-"], &log), "One line has unreadable characters (first: <stdin>:3)");
    assert!(result.status == 1 && result.stderr.contains(note), "{}", result.stderr);
    assert!(raftwerk(&["trace", "-", "--json"], &log).json()["sections"][0]["notes"].to_string().contains(note));
}

#[test]
fn closed_pipes_do_not_change_the_verdict() {
    let mut child = spawn(&["trace", "-"]);
    drop((child.stdout.take(), child.stderr.take()));
    assert_eq!(finish(child, format!("{FIRST_LEADER}\n{SECOND_LEADER}")).status, 1);
}

#[test]
fn the_verdict_and_the_proof_come_before_the_elections() {
    let result = raftwerk(&["trace", "tests/trace/data/cases/recorded-vote-for-older-log.log"], "");
    assert!(result.stdout.starts_with("2 violations, and the test failed\n"), "{}", result.stdout);
    let parts =
        ["§5.4.1", "Candidate’s last entry: term 1, index 5", "RequestVote handler", "lastLogIndex=5", "Elected at"];
    let places = parts.map(|part| result.stdout.find(part).expect(part));
    assert!(places.is_sorted() && result.status == 1, "{}", result.stdout);
}

#[test]
fn a_hint_is_not_a_violation() {
    let result = raftwerk(&["trace", "tests/trace/data/own-raft/rpc-stalls.log.gz", "--json"], "");
    let codes = [0, 1].map(|section| result.json()["sections"][section]["hints"][0]["code"].clone());
    assert_eq!((result.status, codes), (0, ["refusals".into(), "never_campaigns".into()]));
}

#[test]
fn a_log_without_a_leader_says_how_it_ends() {
    let file = "tests/trace/data/endings/kafka-voter.log";
    assert!(raftwerk(&["trace", file], "").stdout.contains("How the log ends\n  Node 1\n"));
    let campaign = &raftwerk(&["trace", file, "--json"], "").json()["sections"][0]["ending"][2]["events"][0];
    assert!(campaign["term"] == 15 && campaign["rejected"][0] == "1" && campaign["at"]["line"] == 12, "{campaign}");
}
