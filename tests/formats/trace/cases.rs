//! Small logs in the forms that people and systems produce. Most contain one true fault.

use crate::trace::files::{case, fault_lines, import, replay_of, table, text, try_import};
use raftwerk::internal::page::logs::{EXAMPLE, Imported, narration, plain, scene};
use raftwerk::internal::report::log_report as report;
use raftwerk::trace::{FileProblem, Import, Importer, Limit, ReadError, Replay, Verdict, main_section};
use serde_json::{Map, Value, json};

const NONE: [u32; 0] = [];

fn at_end(import: Import) -> Replay {
    let mut replay = replay_of(&import);
    replay.go_to(usize::MAX);
    replay
}

fn error(bytes: impl AsRef<[u8]>) -> String {
    try_import(&[("a.log", bytes)], "").expect_err("refused").to_string()
}

/// Prefixes each line, which begins with its second, with the rest of a timestamp.
fn timed(lines: &[&str]) -> Import {
    text(lines.iter().map(|line| format!("2025-03-04 10:00:{line}\n")).collect::<String>())
}

#[test]
fn the_sample_logs_give_the_expected_results() {
    let expected: Map<String, Value> = serde_json::from_str(&case("expected.json")).expect("JSON");
    assert_eq!(expected.len(), 40);
    for (name, expected) in expected {
        let patterns = expected["patterns"].as_str().map(case).unwrap_or_default();
        for log in [case(&name), case(&name).trim_end().replace('\n', "\r\n")] {
            let import = try_import(&[("", log)], &patterns).expect(&name);
            assert_eq!(json!(fault_lines(&import)), expected["faults"], "{name}");
            assert!(Some(import.understood as u64) >= expected["events"].as_u64() && import.rejected == 0, "{name}");
            let names = &import.sections[0].trace.names;
            assert!(expected["nodes"].as_u64().is_none_or(|nodes| nodes == names.len() as u64), "{name}: {names:?}");
            let rows: Vec<_> = report(&import).into_iter().flat_map(|section| section.elections).collect();
            let terms: Vec<_> = rows.iter().map(|row| row.term).collect();
            assert!(expected.get("terms").is_none_or(|it| *it == json!(terms)), "{name}: {terms:?}");
            for wanted in expected["rows"].as_array().into_iter().flatten() {
                let row = rows.iter().find(|row| json!(row.term) == wanted["term"]).expect(&name);
                assert!(wanted["cause"].as_array().is_none_or(|it| it.contains(&json!(row.cause))), "{name}: {row:?}");
            }
        }
    }
}

#[test]
fn a_missing_majority_cites_the_configuration_the_election_and_the_votes() {
    let log = case("L01-member-replaced.log");
    let lines: Vec<_> = report(&text(&log))[0].faults[0].evidence.iter().map(|it| it.line).collect();
    assert_eq!(lines, [7, 11, 12, 13]);
    let unknown = report(&text(log.replace("switched to", ""))).remove(0);
    assert!(unknown.faults.is_empty() && unknown.unchecked.iter().any(|it| it.code == "majority"));
}

#[test]
fn a_clock_that_is_set_back_is_not_a_rotation() {
    let follower = |second, term| format!("{second} a became follower at term {term}");
    assert_eq!(fault_lines(&timed(&[&follower(50, 4), &follower(10, 5)])), NONE);
    assert_eq!(fault_lines(&timed(&[&follower(10, 5), &follower(50, 4)])), [2]);
}

#[test]
fn a_truncated_timestamp_does_not_reorder_files() {
    let old = "3:00:59 a became follower at term 2\n2025/03/04 23:01:03 a became follower at term 3\n";
    let new = "2025/03/04 23:01:30 a became follower at term 4\n";
    assert_eq!(fault_lines(&import(&[("a.log", new), ("a.log.1", old)])), NONE);
}

#[test]
fn test_runs_are_separate_and_the_files_of_one_run_are_merged() {
    let run = |node| format!("=== RUN   TestA\nTest (3A): a ...\n{{\"node\":{node},\"role\":\"leader\",\"term\":1}}\n");
    assert_eq!(text(run(1) + &run(2)).sections.len(), 2);
    assert_eq!(import(&[("a", run(1)), ("b", run(1).replace(": a ...", ": a ... "))]).sections.len(), 2);
    assert_eq!(fault_lines(&import(&[("a", run(1)), ("b", run(2))])), [3]);
    let early = text(run(1) + "  ... Passed --\n{\"node\":1,\"term\":0}\n");
    assert_eq!((fault_lines(&early), early.between_tests), (vec![], 1));
    let sections = text(case("L05-several-tests.log")).sections;
    assert_eq!(main_section(&sections, &sections.iter().map(Verdict::of).collect::<Vec<_>>()), 1);
}

#[test]
fn a_vote_between_two_lines_of_one_term_is_in_that_term() {
    let log = "{\"node\":1,\"term\":2}\n{\"node\":1,\"vote\":2}\n{\"node\":1,\"vote\":3}\n{\"node\":1,\"term\":";
    assert_eq!(fault_lines(&text(format!("{log}2}}"))), [3]);
    assert_eq!(fault_lines(&text(format!("{log}3}}"))), NONE);
}

#[test]
fn times_are_read_in_every_layout() {
    assert_eq!(text(case("L07-epoch-milliseconds.log")).sections[0].trace.events[1].at_us, 150_000);
    for (first, second, us) in [
        ("Dec 31 23:59:59 h etcd[1]:", "Jan  1 00:00:01 h etcd[1]:", 2_000_000),
        ("23:59:59.900", "00:00:00.100", 200_000),
        ("[2024-02-28 00:00:00,000]", "[2024-03-01 00:00:00,000]", 172_800_000_000),
        ("2025-03-04T03:00:00.000000999Z stderr F", "2025-03-03T22:00:00.5-05:00", 500_000),
        ("I250304 03:00:00.100000", "I0304 03:00:00.300000", 200_000),
        ("{\"ts\":1741057920.25,\"msg\":\"", "{\"ts\":1741057920500000000,\"msg\":\"", 250_000),
    ] {
        let import = text(format!("{first} a became candidate at term 2\n{second} a became leader at term 2\n"));
        assert_eq!(import.sections[0].trace.events[1].at_us, us, "{first}");
    }
    assert_eq!(table(&text("a became leader at term 2")), ["2 | a | unknown | unknown | not recognized"]);
}

#[test]
fn followers_name_the_leader_and_a_log_may_end_without_one() {
    let replay = at_end(text(case("L08-follower-only.log")));
    assert_eq!(plain(&replay.trace, &narration(&replay).headline), "c3c0ffee00000003 is the leader in term 5.");
    let stuck = table(&text(case("L08-pre-vote-only.log")));
    assert_eq!(
        stuck.concat().replace("c0ffee0000000", "-"),
        "– | unknown | end of log | unknown (4.0 s on a1-1) | timeout waiting for the leader; \
         open: a1-1 may have been cut off, or b2-2 and c3-3 may have been down"
    );
}

#[test]
fn an_isolated_follower_is_not_an_outage() {
    let lines = [
        "00.0 a became leader at term 2",
        "00.1 raft.node: b elected leader a at term 2",
        "05.0 c is starting a new election at term 2",
        "05.0 raft.node: c lost leader a at term 2",
        "50.0 b is starting a new election at term 2",
        "50.5 b became leader at term 3",
    ];
    let leader_runs_on = ["06.0 a [term: 2] ignored a MsgAppResp message with lower term"];
    assert_eq!(table(&timed(&[&lines[..4], &leader_runs_on].concat())).len(), 1);
    assert!(table(&timed(&lines[..4]))[1].ends_with("open: c may have been cut off, or a and b may have been down"));
    assert_eq!(table(&timed(&lines))[1], "3 | b | 10:00:50.500 | at most 50.4 s | timeout waiting for a");
    let rejoins = [
        "09.0 a [term: 2] received a MsgVote message with higher term from c [term: 5]",
        "10.0 a became leader at term 6",
    ];
    let disrupted = table(&timed(&[&lines[..4], &rejoins].concat()));
    assert_eq!(
        disrupted[1],
        "6 | a | 10:00:10.000 | at most 9.9 s | a stepped down: c had a higher term; earlier elections may be missing"
    );
}

#[test]
fn etcd_may_lose_a_term_that_it_logged_but_had_not_persisted() {
    let restart = |before| {
        let start = "09.0 newRaft a [peers: [], term: 4, commit: 1, applied: 0, lastindex: 1, lastterm: 1]";
        fault_lines(&timed(&[before, "09.0 a became follower at term 4", start]))
    };
    assert_eq!(restart("01.0 a became candidate at term 5"), NONE);
    assert_eq!(restart("01.0 a became leader at term 5"), [3]);
}

#[test]
fn kafka_has_voters_observers_and_causes() {
    let replay = at_end(text(case("L09-kafka-broker.log")));
    assert_eq!(plain(&replay.trace, &narration(&replay).headline), "Node 2 is the leader in epoch 4.");
    assert_eq!(scene(&replay).observers, 1);
    assert_eq!(text(case("L09-kafka-30-brokers.log")).sections[0].omitted_observers, 8);
    for (line, cause) in [
        ("id=1] Transitioning to Prospective state due to fetch timeout", "timeout"),
        ("id=0] Did not receive fetch request from the majority of the voters within 3000ms.", "quorum_lost"),
        ("id=0] Beginning graceful shutdown", "shutdown"),
    ] {
        let import = timed(&[
            "00,000 [RaftManager nodeId=0] Completed transition to Leader(localId=0, epoch=1, voterStates={0=A, 1=B, 2=C})",
            &format!("05,000 [RaftManager {line}"),
            "06,000 [RaftManager id=2] Completed transition to FollowerState(epoch=2, leader=1, voters=[0, 1, 2])",
        ]);
        let row = &report(&import)[0].elections[1];
        assert_eq!((row.cause, row.leader.as_deref(), row.leaderless_ms), (cause, Some("1"), Some(1000.0)));
    }
}

#[test]
fn hashicorp_layouts_identify_the_node_by_address_or_file() {
    let vault = case("L10-vault.log").replace("a.example.org", "[::]");
    let old = "2017/01/02 10:00:00 [INFO] raft: Node at NODE:8300 [Candidate] entering Candidate state in term 7\n\
               2017/01/02 10:00:01 [INFO] raft: Node at NODE:8300 [Leader] entering Leader state\n";
    let json = r#"{"@message":"entering candidate state","@module":"nomad.raft","@timestamp":"2025-03-04T03:12:01.1Z","node":{},"term":7}
{"@message":"entering leader state","@module":"nomad.raft","@timestamp":"2025-03-04T03:12:01.2Z","leader":{}}"#;
    for log in [&vault, old, json] {
        // Equal files would be one server's.
        let other_log = log.replace("01.1", "01.0");
        let import = import(&[("a.log", log.replace("NODE", "a")), ("b.log", other_log.replace("NODE", "b"))]);
        let section = &import.sections[0];
        assert_eq!(
            (fault_lines(&import).len(), section.trace.names.len(), section.clock.is_some()),
            (1, 2, true),
            "{log}"
        );
    }
}

#[test]
fn raft_rs_votes_are_told_from_pre_votes_and_from_other_regions() {
    let vote = |candidate, kind, region| {
        format!(
            "[INFO] [\"[logterm: 5, index: 9, vote: 0] cast vote for {candidate} [logterm: 5, index: 9] at term 6\"] \
             [\"msg type\"=MsgRequest{kind}] [term=6] [raft_id=1] [region_id={region}]\n"
        )
    };
    let log = [vote(2, "Vote", 8), vote(3, "PreVote", 8), vote(3, "Vote", 9), vote(3, "Vote", 8)];
    assert_eq!(fault_lines(&text(log.concat())), [4]);
}

#[test]
fn a_vote_for_node_0_survives_a_restart_and_excludes_a_candidacy() {
    let log = r#"{"node":1,"event":"send","message":{"type":"vote_answer","to":0,"term":4,"ok":true}}
{"node":1,"event":"start","term":4,"vote":0}
{"node":1,"role":"candidate","term":4}"#;
    assert_eq!(fault_lines(&text(log)), [3]);
}

#[test]
fn json_is_read_as_programs_print_it() {
    for second in [
        r#"[raft] {"node":2.0,"role":"LEADER","term":3.0} // won"#,
        r#"{"node":2,"state":"StateLeader","currentTerm":3,"event":"won","message":"2 became leader at term 3"}"#,
        r#"{'node': 2, 'role': <Role.LEADER: 3>, 'term': 3, 'text': "it's None", 'up': True}"#,
        r#"[{"node":2,"term":2}, {"node":2,"role":"leader","term":3}]"#,
    ] {
        assert_eq!(
            fault_lines(&text(format!("{{\"node\":1,\"role\":\"leader\",\"term\":3}}\n{second}"))),
            [2],
            "{second}"
        );
    }
}

#[test]
fn patterns_split_adjacent_values_and_do_not_backtrack() {
    for (pattern, line, names) in [
        ("S{node}->S{to} => grants", "S1->S2", "1 2"),
        ("S{node}T{term}", "S10T22", "10"),
        ("S{node}:{term}", "S1:22", "1"),
        (
            "{node} votes for {to} => grants",
            "a-1.example.org:80 votes for [::1]:7000.",
            "[::1]:7000 a-1.example.org:80",
        ),
        ("节点{node}", "节点甲，任期", "甲"),
        ("[{node}] {role} ... T{term}", "[ 3] Leader of T4", "3"),
    ] {
        assert_eq!(try_import(&[("", line)], pattern).expect(pattern).sections[0].trace.names.join(" "), names);
    }
    let import = try_import(&[("", "000100 S1\n000350 S1\n")], "{time:0.01ms} S{node}").expect("a log");
    assert_eq!(import.sections[0].trace.events[1].at_us, 2_500);
    let hopeless = try_import(&[("", "a".repeat(50_000))], "...a...a...a...a...a...{node}!");
    assert_eq!(hopeless.err(), Some(ReadError::Nothing));
}

#[test]
fn a_rejection_names_the_line_the_field_and_the_remedy() {
    assert_eq!(fault_lines(&text(case("L15-every-line-rejected.log"))), [2]);
    let late = text(case("L15-errors-after-100-lines.log").replace("Leader", "boss"));
    assert_eq!(late.rejections().map(|it| it.line).collect::<Vec<_>>(), [102, 103]);
    for (line, reason) in [
        (r#"{"node":1,"role":2}"#, r#"a.log:1: `role` is 2; print "follower""#),
        (r#"{"node":[1],"term":2}"#, "a.log:1: `node` is [1]; print a node's"),
        (r#"{"node":1,"event":"send","message":{"type":"vote"}}"#, "a.log:1: `message.to` is missing"),
        (r#"{"node":1,"last":18446744073709551615}"#, "a.log:1: `last` must be at most"),
        ("[\n {\n  \"node\": 1\n },\n {", "a.log:3: `node` is not in a complete object"),
    ] {
        assert!(error(line).starts_with(reason), "{}", error(line));
    }
}

#[test]
fn a_finding_names_its_file_in_any_order() {
    let of = |node| EXAMPLE.split_inclusive('\n').filter(|line| line[25..].starts_with(node)).collect::<String>();
    for order in [["n1", "n2", "n3"], ["n3", "n1", "n2"]] {
        let import = import(&order.map(|node| (format!("{node}.log"), of(node))));
        assert_eq!(report(&import)[0].faults[0].at.to_string(), "n2.log:4");
    }
}

#[test]
fn an_import_survives_the_transfer_from_the_worker() {
    let imported = Imported::from_text(&case("L01-member-replaced.log"), "");
    assert_eq!(format!("{:?}", Imported::from_bytes(&imported.to_bytes())), format!("{:?}", Some(imported)));
}

#[test]
fn an_endless_line_is_rejected() {
    let result = Importer::new("").expect("no patterns").add("a", &mut std::io::repeat(b'x'));
    assert_eq!(result, Err(ReadError::File { name: "a".into(), problem: FileProblem::TooLarge(Limit::LineLength) }));
}

#[test]
fn the_timeline_does_not_grow_with_the_number_of_elections() {
    let line = |term: usize| {
        format!("{{\"node\":1,\"role\":\"{}\",\"term\":{}}}\n", ["candidate", "leader"][term % 2], term / 2)
    };
    let timeline =
        raftwerk::internal::page::logs::leadership_timeline(&at_end(text((2..20_000).map(line).collect::<String>())));
    assert!((100..=1_000).contains(&(timeline.campaigns.len() + timeline.periods.len())));
}
