//! Small logs, each with one kind of outage.

use crate::trace::files::{case, fault_lines, import, path, replay_of, table, text};
use raftwerk::internal::page::logs::leadership_timeline;
use raftwerk::internal::report::ElectionRow;
use raftwerk::internal::report::log_report as report;
use raftwerk::trace::Import;
use serde_json::{Map, Value, json};

fn log(name: &str) -> String {
    std::fs::read_to_string(path("outages").join(name)).expect(name)
}

pub fn rows(import: &Import) -> Vec<ElectionRow> {
    report(import).into_iter().flat_map(|section| section.elections).collect()
}

fn last_row(log: &str) -> ElectionRow {
    rows(&text(log)).pop().expect("a row")
}

fn bounds(row: &ElectionRow) -> (Option<f64>, Option<f64>) {
    (row.leaderless_min_ms, row.leaderless_max_ms)
}

/// Nomad's text log, from lines of the form `server seconds statement`.
pub fn nomad(lines: &[&str]) -> String {
    let line = |line: &&str| {
        let [server, seconds, statement] = line.splitn(3, ' ').collect::<Vec<_>>()[..] else { panic!("{line}") };
        let state = |role: &str| {
            format!(
                "nomad.raft: entering {} state: node=\"Node at 192.0.2.{server}:4647 [{role}]\"",
                role.to_lowercase()
            )
        };
        let statement = match statement.split_once(' ') {
            Some((role @ ("Follower" | "Candidate"), fields)) => format!("{} {fields}", state(role)),
            Some(("timeout", leader)) => {
                format!("nomad.raft: heartbeat timeout reached, starting election: last-leader-addr={leader}")
            }
            None if statement == "Leader" => state("Leader"),
            _ => statement.to_owned(),
        };
        format!("s{server} | 2025-06-02T08:00:{seconds}Z [INFO]  {statement}\n")
    };
    lines.iter().map(line).collect()
}

#[test]
fn the_samples_give_the_expected_results() {
    let expected: Map<String, Value> = serde_json::from_str(&log("expected.json")).expect("JSON");
    assert_eq!(expected.len(), 10);
    for (name, expected) in expected {
        let import = text(log(&name));
        let rows = rows(&import);
        assert_eq!(json!(fault_lines(&import)), expected["faults"], "{name}");
        let terms: Value = rows.iter().map(|row| json!(row.term)).collect();
        assert!(expected["terms"].is_null() || expected["terms"] == terms, "{name}: {terms}");
        let longest_ms = expected["max_ms"].as_f64().unwrap_or(f64::MAX);
        assert!(rows.iter().all(|row| row.leaderless_ms <= Some(longest_ms)), "{name}");
        for expected in expected["rows"].as_array().into_iter().flatten() {
            let row = rows.iter().find(|row| json!(row.term) == expected["term"]).expect(&name);
            let lists = |key: &str| expected[key].as_array().map(|codes| codes.contains(&json!(row.cause)));
            assert!(lists("cause") != Some(false) && lists("not_cause") != Some(true), "{name}: {}", row.cause);
            let range = expected["ms"][0].as_f64()..=expected["ms"][1].as_f64();
            assert!(expected["ms"].is_null() || range.contains(&row.leaderless_ms), "{name}: {row:?}");
        }
    }
}

#[test]
fn a_shutdown_without_a_timestamp_keeps_the_leadership_before_it() {
    let log = log("vault-shutdown-without-timestamp.log");
    let sealed = "s1 | 2025-06-05T08:00:00.000Z [INFO]  core: marked as sealed\n";
    let unrelated = log.replace("marked as sealed", "stopping cluster listeners");
    let other_process =
        unrelated.replace("triggered\n", "triggered\ns2 | 2025-06-03T08:00:00.000Z [INFO]  core: idle\n");
    for log in [&log, &unrelated, &other_process] {
        let row = last_row(log);
        assert_eq!((row.cause, row.leaderless_ms, row.leaderless_max_ms), ("shutdown", Some(620.0), Some(620.0)));
    }
    let at_end_of_file = log.replace(sealed, "");
    assert_eq!(last_row(&at_end_of_file).leaderless_ms, Some(20.0));
    for log in [log, unrelated, at_end_of_file] {
        let timeline = leadership_timeline(&replay_of(&text(log)));
        assert!(timeline.periods[0].term == 4 && timeline.periods[0].span_us.1 >= 72 * 3_600_000_000);
    }
}

#[test]
fn one_server_cannot_prove_an_outage_and_says_that_elections_are_missing() {
    let import = text(log("one-server-of-three.log"));
    let row = &rows(&import)[0];
    assert_eq!((bounds(row), row.may_follow_unlisted), ((None, None), true));
    let cells =
        ["unknown (20 ms on 192.0.2.3:4647)", "timeout waiting for 192.0.2.2:4647; earlier elections may be missing"];
    assert_eq!(row.cells[3..], cells);
    assert!(report(&import)[0].unchecked.iter().any(|it| it.code == "elections"));
}

#[test]
fn a_leader_that_only_a_follower_names_has_no_exact_election_time() {
    let line = |statement: &str| last_row(&format!("raft2026/01/01 10:00:00 INFO: {statement}\n"));
    assert_eq!(line("1 became leader at term 2").cells[2], "10:00:00");
    assert_eq!(line("raft.node: 2 elected leader 1 at term 2").cells[2], "10:00:00 or earlier");
}

#[test]
fn a_follower_that_stops_timing_out_had_a_leader() {
    let old = ["3 00.000 timeout 192.0.2.1:4647", "3 00.000 Candidate term=3", "3 00.300 Follower leader-address="];
    assert_eq!(table(&text(nomad(&old))), [""; 0]);
    let new = ["3 00.000 timeout ", "3 00.000 Candidate term=5", "3 00.020 Leader"];
    assert_eq!(last_row(&(nomad(&old) + &nomad(&new).replace("T08", "T09"))).leaderless_ms, Some(20.0));
    let prompted = last_row(&nomad(&[&old[..], &["3 09.000 Candidate term=5", "3 09.020 Leader"]].concat()));
    assert_eq!((prompted.cause, prompted.leaderless_ms, prompted.may_follow_unlisted), ("transfer", Some(20.0), true));
}

#[test]
fn a_leader_that_became_a_quiet_follower_leaves_the_leader_unknown() {
    let log = nomad(&["1 00.000 Candidate term=4", "1 00.020 Leader", "1 30.000 Follower leader-address="]);
    let mut replay = replay_of(&text(log));
    replay.go_to(usize::MAX);
    assert_eq!((replay.elections.len(), replay.leadership(), replay.outage()), (1, None, None));
}

#[test]
fn a_restart_of_all_nodes_is_bounded_by_the_last_line_before_it() {
    let log = log("power-loss.log");
    let row = last_row(&log);
    assert_eq!((row.cause, &*row.cause_text), ("cluster_restart", "all nodes restarted"));
    assert_eq!(bounds(&row), (Some(510.0), Some(3_600_510.0)));
    assert_eq!(row.max_between.map(|lines| (lines.from.line, lines.to.line)), Some((5, 18)));
    let foreign = "e1 | 2025-06-02T09:04:00.000Z kernel: Linux version 6.1\n";
    let restart = "e1 | {\"level\":\"info\",\"ts\":\"2025-06-02T09:05";
    assert_eq!(
        last_row(&log.replacen(restart, &format!("{foreign}{restart}"), 1)).leaderless_max_ms,
        Some(3_600_510.0)
    );
    assert_eq!(text(&log).understood, text(log.replace("\"ts\"", "\"time\"")).understood);
}

#[test]
fn a_rolling_restart_is_not_a_restart_of_the_cluster() {
    let start = "nomad.raft: initial configuration: index=9 servers=[]";
    let log = nomad(&[
        "1 00.000 Candidate term=4",
        "1 00.020 Leader",
        &format!("2 10.000 {start}"),
        &format!("3 20.000 {start}"),
        "3 20.000 Follower leader-address=",
        "1 30.000 agent: Caught signal: terminated",
        "2 31.000 timeout 192.0.2.1:4647",
        "2 31.000 Candidate term=5",
        "2 31.020 Leader",
    ]);
    assert_eq!(
        last_row(&log.replace("2025-06-02T08:00:30.000Z [INFO]  agent: Caught", "2025-06-02T08:00:30.000Z ==> Caught"))
            .cause,
        "shutdown"
    );
}

#[test]
fn only_a_transfer_that_succeeded_is_reported() {
    let log = log("failed-transfer.log");
    assert_eq!(last_row(&log).cause, "cluster_restart");
    let stopped: String = log.split_inclusive('\n').take(7).collect();
    assert_eq!(last_row(&stopped).cause, "shutdown");
    assert_eq!(last_row(&stopped.replace("leadership transfer failed", "closed etcd server")).cause, "shutdown");
}

#[test]
fn nomad_logs_a_transfer_before_or_after_the_election() {
    for seconds in ["30.005", "30.050"] {
        let row = last_row(&nomad(&[
            "1 00.000 Candidate term=4",
            "1 00.020 Leader",
            &format!("1 {seconds} nomad.operator: transferred leadership: to_peer_addr=192.0.2.2:4647"),
            "1 30.060 Follower leader-address=",
            "2 30.000 Candidate term=5",
            "2 30.020 Leader",
        ]));
        assert_eq!((row.cause, row.leaderless_max_ms), ("transfer", Some(20.0)), "{seconds}");
    }
}

#[test]
fn causes_are_read_from_json_logs() {
    let line = |seconds: &str, module: &str, message: &str, fields: &str| {
        format!(
            r#"{{"@level":"info","@message":"{message}","@module":"{module}","@timestamp":"2025-06-02T08:00:{seconds}Z"{fields}}}"#
        ) + "\n"
    };
    let wins = |raft: &str, second: &str, term: u32| {
        line(&format!("{second}.000"), raft, "entering candidate state", &format!(r#","term":{term}"#))
            + &line(&format!("{second}.020"), raft, "entering leader state", "")
    };
    let peer = r#","peer":{"Suffrage":0,"ID":"b","Address":"192.0.2.2:4647"}"#;
    for (raft, module, message, fields, cause) in [
        ("nomad.raft", "agent", "Caught signal: terminated", "", "shutdown"),
        ("agent.server.raft", "agent", "Caught", r#","signal":15"#, "shutdown"),
        ("nomad.raft", "nomad.operator", "transferred leadership", "", "transfer"),
        ("nomad.raft", "nomad.raft", "peer has newer term, stopping replication", peer, "higher_term"),
        ("storage.raft", "core", "stepping down from active operation to standby", "", "transfer"),
        ("storage.raft", "core", "marked as sealed", "", "shutdown"),
    ] {
        let old = wins(raft, "00", 4) + &line("30.000", module, message, fields);
        let rows = rows(&import(&[("a.log", old), ("b.log", wins(raft, "31", 5))]));
        assert_eq!((rows.len(), rows[1].cause, rows[1].leaderless_ms), (2, cause, Some(1020.0)), "{message}");
    }
}

#[test]
fn a_forced_new_cluster_is_named() {
    for statement in ["forcing restart member", "forcing restart of member b in cluster c at commit index 9"] {
        let lines = [
            "00.0 a became leader at term 4".to_owned(),
            format!("30.0 {statement} local-member-id=b"),
            "30.1 newRaft b [peers: [], term: 4, commit: 9, applied: 0, lastindex: 9, lastterm: 4]".to_owned(),
            "31.0 b became leader at term 5".to_owned(),
        ];
        let row = last_row(&lines.map(|line| format!("2025-03-04 10:00:{line}\n")).concat());
        assert_eq!((row.cause, &*row.cause_text), ("forced_new_cluster", "a new cluster was forced on b"));
    }
    let recovery = "2 30.000 nomad: found peers.json file, recovering Raft configuration...";
    assert_eq!(
        last_row(&nomad(&[recovery, "2 31.000 Candidate term=5", "2 31.020 Leader"])).cause,
        "forced_new_cluster"
    );
}

#[test]
fn kafka_names_the_voters_that_it_cannot_reach() {
    let log = log("kafka-no-quorum.log");
    assert!(last_row(&log).cause_text.ends_with("no contact with node 2, node 3"));
    let one_down: String = log.split_inclusive('\n').filter(|line| !line.contains("node 3")).collect();
    assert_ne!(last_row(&one_down).cause, "no_quorum");
    // After each failed pre-vote, the node returns to the leader that it remembers.
    let round = |second: u32| {
        [
            "Completed transition to FollowerState(epoch=6, leader=2, voters=[1, 2, 3]) from ProspectiveState()",
            "Connection to node 2 (/192.0.2.2:9093) could not be established.",
            "Transitioning to Prospective state due to fetch timeout",
            "Completed transition to ProspectiveState(epoch=6) from FollowerState()",
            "Connection to node 2 (/192.0.2.2:9093) could not be established.",
            "Connection to node 3 (/192.0.2.3:9093) could not be established.",
        ]
        .map(|line| format!("[2025-06-02 08:00:{second:02},000] INFO [RaftManager id=1] {line}\n"))
        .concat()
    };
    assert_eq!(last_row(&[0, 4, 8].map(round).concat()).cause, "no_quorum");
}

#[test]
fn kafkas_controller_log_adds_nothing_to_the_raft_log_of_the_same_node() {
    let raft = [
        ("07:59:59,900", "Leader(epoch=4)"),
        ("08:00:59,900", "Unattached(epoch=5)"),
        ("08:00:59,950", "Unattached(epoch=6)"),
    ]
    .map(|(time, state)| {
        format!("[2025-06-02 {time}] INFO [RaftManager id=1] Completed transition to {state} from Other()\n")
    })
    .concat();
    let both = import(&[("controller.log", log("kafka-controller.log")), ("server.log", raft.clone())]);
    assert_eq!((table(&both), fault_lines(&both)), (table(&text(raft)), vec![]));
}

#[test]
fn a_lost_quorum_stays_the_cause_when_frozen_followers_resume() {
    let run = |term: u32| {
        last_row(&nomad(&[
            "1 00.000 Candidate term=5",
            "1 00.100 Leader",
            "1 10.000 nomad.raft: failed to contact quorum of nodes, stepping down",
            "1 10.001 Follower leader-address=",
            "1 12.000 timeout ",
            "1 12.001 Candidate term=6",
            "2 19.000 timeout 192.0.2.1:4647",
            "2 19.001 Candidate term=6",
            "2 19.200 timeout 192.0.2.1:4647",
            &format!("2 19.254 Candidate term={term}"),
            "2 19.300 Leader",
            "1 19.301 Follower leader-address=",
        ]))
    };
    let (next, later) = (run(6), run(9));
    assert_eq!((next.cause, next.leaderless_min_ms), ("quorum_lost", Some(9_300.0)));
    // The third server has no log, and may have led in between.
    assert_eq!((later.cause, later.leaderless_min_ms), ("quorum_lost", None));
    assert_eq!(later.cells[3], "9.3 s since 192.0.2.1:4647 stepped down");
}

#[test]
fn a_kafka_3_candidate_that_reaches_no_voter_has_no_quorum() {
    let lines = [
        "00,000] INFO [RaftManager nodeId=1] Completed transition to FollowerState(epoch=4, leaderId=2, voters=[1, 2, 3])",
        "05,000] INFO [RaftManager nodeId=1] Become candidate due to fetch timeout",
        "05,010] INFO [RaftManager nodeId=1] Completed transition to CandidateState(localId=1, epoch=5, retries=1)",
        "05,020] WARN [RaftManager nodeId=1] Connection to node 2 (b/192.0.2.2:9093) could not be established.",
        "05,030] WARN [RaftManager nodeId=1] Error connecting to node c:9093 (id: 3 rack: null)",
    ];
    let row = last_row(&lines.map(|line| format!("[2025-06-02 08:00:{line}\n")).concat());
    assert!(row.cause == "no_quorum" && row.cause_text.ends_with("no contact with node 2, node 3"), "{row:?}");
}

#[test]
fn a_campaign_that_follows_timeout_now_is_a_transfer_and_no_timeout() {
    let tikv = case("tikv-transfer.log");
    let etcd = [
        "b [term 4] received MsgTimeoutNow from a and starts an election to get leadership",
        "b is starting a new election at term 4",
        "b became candidate at term 5",
        "b became leader at term 5",
    ];
    let etcd = etcd.map(|statement| format!("2025-06-03 14:20:10.200000 I | raft: {statement}\n")).concat();
    let cause = |log: &str| report(&text(log))[0].elections[0].cause;
    for log in [tikv, etcd] {
        assert_eq!(cause(&log), "transfer", "{log}");
        // The node ignored a request that came five seconds earlier.
        assert_eq!(cause(&log.replacen("14:20:10", "14:20:05", 1)), "timeout", "{log}");
    }
}
