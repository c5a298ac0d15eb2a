//! The end of a log: the last row, each node's last leader and election, and the hints that follow from them.

use crate::seeds::seeds;
use crate::trace::files::{path, text};
use crate::trace::recording::{Ids, Recording, join, number};
use crate::trace::script::{Fate, OK, REJECTED, Script};
use raftwerk::internal::report::SectionReport;
use raftwerk::internal::report::log_report as report;
use serde_json::Value;

const OPEN: &str = "open: another node may have been the leader, or the cluster may have had none";

fn file(name: &str) -> String {
    std::fs::read_to_string(path(&format!("endings/{name}.log"))).expect(name)
}

fn check(log: String) -> SectionReport {
    let [section] = report(&text(log)).try_into().expect("one section");
    assert_eq!(section.faults, []);
    section
}

fn hints(report: &SectionReport) -> Vec<(&str, &str)> {
    report.hints.iter().map(|hint| (hint.code, hint.node.as_str())).collect()
}

/// The duration and the cause in the row without a leader. Empty if there is none.
fn outage(report: &SectionReport) -> String {
    report.elections.iter().filter(|row| row.leader.is_none()).map(|row| row.cells[3..].join(" | ")).collect()
}

fn ending(report: &SectionReport, node: usize) -> Vec<&str> {
    report.ending[node].events.iter().map(|it| it.text.as_str()).collect()
}

#[test]
fn followers_of_an_isolated_leader_that_never_start_an_election_are_named() {
    let report = check(file("nobody-campaigns"));
    assert_eq!(hints(&report), [("no_election", "1"), ("no_election", "2")]);
    assert_eq!(report.hints[0].text, "Node 1 hears from no leader for 5.4 s and starts no election.");
    assert_eq!(outage(&report), "at least 4.9 s | node 0 lost contact with a majority");
    let heard = "Last heard from node 0 as the leader in term 1, 5.4 s before the end.";
    assert_eq!(ending(&report, 1), [heard, "No line shows it starting an election."]);
    let passed = check(file("nobody-campaigns").replace("FAIL", "PASS"));
    assert!(passed.hints.is_empty() && passed.ending.is_empty());
}

#[test]
fn a_restarted_node_is_idle_until_the_test_ends_but_a_stopped_one_is_not() {
    let mut script = Script::led(&[1]);
    script.wait(1_000);
    (0..3).for_each(|node| script.event(node, "stop", ""));
    (0..2).for_each(|node| script.event(node, "start", ""));
    let report = check(script.output("--- FAIL: TestOne (7.00s)"));
    assert_eq!(hints(&report), [("no_election", "0"), ("no_election", "1")]);
    assert!(report.hints[0].text.contains(" 6.0 s "));
    assert_eq!(hints(&check(script.output("--- FAIL: TestOne (2.00s)"))), []);
}

#[test]
fn a_harmless_hint_leaves_the_failure_unexplained() {
    let mut script = Script::led(&[1]);
    script.append([0, 1], 1, (1, 1), &[], 0, REJECTED);
    let report = script.failed();
    assert_eq!(hints(&report), [("rejected_heartbeats", "1")]);
    assert!(report.test_advice.unwrap().starts_with("The log does not show the cause"));
}

#[test]
fn a_voter_that_rejects_a_later_last_term_is_named_with_both_entries() {
    let report = check(file("vote-withheld"));
    assert_eq!(hints(&report), [("strict_voter", "0")]);
    let hint = &report.hints[0];
    assert!(hint.text.contains("(term 2, index 2) is at least as up-to-date as its own (term 1, index 3)"));
    assert!(hint.terms == Some(4) && hint.advice.contains("§5.4.1") && !hint.advice.contains("votedFor"));
}

#[test]
fn split_votes_blame_no_voter_and_end_without_a_leader_from_the_start() {
    let mut script = Script::new();
    for term in 1..=6 {
        script.wait(500);
        (0..3).for_each(|node| _ = script.vote([node, (node + 1) % 3], term, (0, 0), REJECTED));
    }
    let report = script.failed();
    assert_eq!(
        (hints(&report), outage(&report).as_str()),
        (vec![("no_leader", "0")], "at least 3.0 s | cluster start")
    );
}

#[test]
fn an_isolated_leader_gives_a_last_row_but_an_isolated_follower_does_not() {
    let report = check(file("no-last-row"));
    assert_eq!(outage(&report), "at least 4.2 s | timeout waiting for node 0");
    assert_eq!(ending(&report, 2)[1], "Last started an election in term 9, 5 ms before the end. Rejected by node 1.");
    let mut script = Script::led(&[]);
    for term in 2..10 {
        script.wait(500);
        script.append([0, 1], 1, (0, 0), &[], 0, OK);
        script.append([0, 2], 1, (0, 0), &[], 0, Fate::Cut);
        script.vote([2, 1], term, (0, 0), Fate::Cut);
    }
    assert_eq!((outage(&script.failed()).as_str(), hints(&script.failed())), ("", vec![]));
    script.append([0, 1], 1, (0, 0), &[], 0, Fate::Cut);
    script.wait(100);
    script.append([0, 1], 1, (0, 0), &[], 0, OK);
    assert_eq!(outage(&script.failed()), "");
    script.vote([2, 0], 10, (0, 0), REJECTED);
    assert!(outage(&script.failed()).ends_with("node 2 had a higher term"));
}

#[test]
fn a_kafka_voter_without_a_leader_names_the_candidate_that_it_rejects() {
    let report = check(file("kafka-voter"));
    assert_eq!(outage(&report), format!("unknown (6.0 s on node 1) | node 3 is rejected as a candidate; {OPEN}"));
    assert_eq!((hints(&report), report.hints[0].count), (vec![("rejected_candidate", "1")], Some(4)));
    assert_eq!(ending(&report, 2)[0], "Last started an election in epoch 15, at the end. Rejected by node 1.");
    let follows = "[2024-03-05 10:00:17,100] INFO [RaftManager id=1] Completed transition to FollowerState(epoch=16, leaderId=2)\n";
    let recovered = check(file("kafka-voter") + follows);
    assert!(outage(&recovered).is_empty() && recovered.hints.is_empty() && recovered.ending.is_empty());
}

#[test]
fn a_kafka_candidate_names_its_unreachable_peers() {
    let report = check(file("kafka-candidate"));
    assert!(outage(&report).contains("no contact with node 2, node 3; open: node 1 may"), "{}", outage(&report));
    assert_eq!(report.ending[0].events[0].unreachable, ["2", "3"]);
}

#[test]
fn a_request_that_failed_minutes_before_an_election_is_not_its_result() {
    let lines = [
        r#"10:00:00Z [ERROR] raft: failed to make requestVote RPC: target="{Voter b 192.0.2.2:8300}" error=EOF"#,
        "10:05:00Z [WARN]  raft: Election timeout reached, restarting election",
        r#"10:05:00Z [INFO]  raft: entering candidate state: node="Node at 192.0.2.1:8300 [Candidate]" term=9"#,
    ];
    let report = check(lines.map(|line| format!("2025-06-03T{line}\n")).concat());
    assert!(ending(&report, 0)[0].starts_with("Last started an election in term 9"));
    assert_eq!(report.ending[0].events[0].unreachable, [""; 0]);
}

#[test]
fn a_consul_server_has_no_leader_for_the_logged_reason_until_a_write_succeeds() {
    let report = check(file("consul"));
    assert_eq!(report.elections.len(), 2);
    assert_eq!(
        outage(&report),
        format!("unknown (76 s on this server) | this server aborted its election: no known peers; {OPEN}")
    );
    for recovery in ["agent: Synced node info", "consul: New leader elected: server-b  "] {
        assert_eq!(outage(&check(format!("{}2024/03/05 10:01:50 [INFO] {recovery}\n", file("consul")))), "");
    }
}

#[test]
fn an_etcd_leader_that_steps_down_in_its_own_term_lacks_the_peer_that_fails_health_checks() {
    let json = |line: &str| {
        let message = match line.split_once(" | raft: ") {
            Some((_, message)) => message,
            None => r#"prober detected unhealthy status","remote-peer-id":"b2b2b2b2b2b2b2b2"#,
        };
        format!("{{\"level\":\"info\",\"ts\":\"2024-03-05T{}Z\",\"msg\":\"{message}\"}}\n", &line[11..26])
    };
    for log in [file("etcd"), file("etcd").lines().map(json).collect()] {
        let row = outage(&check(log)).replace(&"a1".repeat(8), "a").replace(&"b2".repeat(8), "b");
        assert_eq!(
            row,
            "6.0 s since a stepped down | a lost contact with a majority; no contact with b; \
             open: a may have been cut off, or b may have been down"
        );
    }
    assert_eq!(check(file("etcd").replace("logterm: 4", "logterm: 3")).elections[0].cause, "stepped_down");
}

#[test]
fn the_ending_of_a_correct_raft_agrees_with_its_lines_and_blames_no_node() {
    for seed in seeds(60) {
        let mut lines = Recording::new(seed, "", 600).lines(true);
        number(&mut lines, Ids::Lines);
        let report = check(join(&lines) + "\n--- FAIL: TestOne\n");
        assert!(
            hints(&report).iter().all(|it| !["no_election", "strict_voter"].contains(&it.0)),
            "seed {seed}: {:?}",
            report.hints
        );
        assert_eq!(report.ending.len(), report.nodes.len(), "seed {seed}");
        let lines: Vec<Value> = lines.iter().map(|it| serde_json::from_str(&it.1).unwrap()).collect();
        for node in &report.ending {
            let id: u8 = node.node.parse().unwrap();
            let own = |event: &'static str, kind: &'static str| {
                let lines = lines.iter().filter(move |it| it["node"] == id && it["event"] == event);
                lines.map(|it| &it["message"]).filter(move |it| it["type"] == kind)
            };
            let term = own("send", "vote").filter_map(|it| it["term"].as_u64()).max();
            let voters = |ok: bool| {
                let is_asked =
                    |id: &Value| own("send", "vote").any(|it| it["id"] == *id && it["term"].as_u64() == term);
                let replies = own("receive", "vote_answer").filter(|it| it["ok"] == ok && is_asked(&it["id"]));
                Vec::from_iter(replies.map(|it| it["from"].to_string()).collect::<std::collections::BTreeSet<_>>())
            };
            for event in &node.events {
                let stated = event.term.map(u64::from);
                match event.code {
                    "campaigned" | "no_campaign" => {
                        assert_eq!(
                            (stated, &event.granted, &event.rejected),
                            (term, &voters(true), &voters(false)),
                            "seed {seed}"
                        );
                    }
                    "heard_leader" => {
                        let line = &lines[event.at.as_ref().unwrap().line as usize - 1];
                        assert_eq!(Some(line["message"]["from"].to_string()), event.leader, "seed {seed}");
                        assert!(
                            own("receive", "append").any(|it| it["term"].as_u64() == stated)
                                || line["message"]["type"] == "snapshot"
                        );
                    }
                    _ => {}
                }
            }
        }
    }
}

#[test]
fn an_excerpt_that_begins_where_the_leader_steps_down_names_that_leader() {
    let hashicorp = |lines: &[&str]| -> String {
        lines
            .iter()
            .zip(1..)
            .map(|(line, second)| format!("2024-03-05T10:00:0{second}.000Z [INFO]  {line}\n"))
            .collect()
    };
    let kafka = |state: &str| {
        let lines = [
            &format!("Completed transition to {state}, voters=[1, 2, 3]) from Leader(localId=1, epoch=5)"),
            "Completed transition to CandidateState(localId=1, epoch=7, retries=1) from Unattached(epoch=6)",
            "Election has timed out, backing off for 100ms before becoming a candidate again",
        ];
        lines
            .iter()
            .zip(1..)
            .map(|(line, second)| format!("[2024-03-05 10:00:0{second},000] INFO [RaftManager id=1] {line}\n"))
            .collect()
    };
    let follower =
        r#"nomad.raft: entering follower state: follower="Node at 10.0.0.1:4647 [Follower]" leader-address="#;
    let timeout = "raft: heartbeat timeout reached, starting election: last-leader-addr=";
    let [nomad_timeout, vault_timeout] = ["nomad", "storage"].map(|product| format!("{product}.{timeout}"));
    let inactive = "core: leadership lost, stopping active operation";
    let resigned = kafka("ResignedState(localId=1, epoch=5");
    for (log, cause) in [
        (hashicorp(&["consul: cluster leadership lost", timeout]), "stepped_down"),
        (hashicorp(&["agent.server: cluster leadership lost", timeout]), "stepped_down"),
        (hashicorp(&[follower, "nomad: cluster leadership lost", &nomad_timeout]), "stepped_down"),
        (hashicorp(&[inactive, &vault_timeout]), "stepped_down"),
        (kafka("Unattached(epoch=6"), "stepped_down"),
        (resigned.clone(), "stepped_down"),
        (
            format!("[2024-03-05 10:00:00,900] INFO [RaftManager id=1] Beginning graceful shutdown\n{resigned}"),
            "shutdown",
        ),
    ] {
        let report = check(log.clone());
        assert_eq!(report.elections.iter().map(|row| row.cause).collect::<Vec<_>>(), [cause], "{log}");
        assert!(ending(&report, 0).iter().any(|it| it.starts_with("Last seen as the leader")), "{log}");
    }
}

/// Checks a log with one of these statements in each second.
fn check_statements(statements: &[&str]) -> SectionReport {
    let line = |(statement, second)| format!("2024-03-05T10:00:0{second}.000Z [INFO]  {statement}\n");
    check(statements.iter().zip(1..).map(line).collect())
}

fn causes(report: &SectionReport) -> Vec<&str> {
    report.elections.iter().map(|row| row.cause).collect()
}

const LEADERSHIP_LOST: &str = "agent.server: cluster leadership lost";
const RENOUNCING: &str = "[QuorumController id=1] Renouncing the leadership due to a metadata log event. \
    We were the leader at epoch 5, but in the new epoch 6, the leader is (none).";

#[test]
fn an_excerpt_with_only_a_lost_leadership_has_a_last_row_in_every_format() {
    for (statement, cause) in [
        (LEADERSHIP_LOST, "stepped_down"),
        ("nomad: cluster leadership lost", "stepped_down"),
        ("core: leadership lost, stopping active operation", "stepped_down"),
        ("raft: new leader elected, stepping down", "stepped_down"),
        ("raft: removed ourself, transitioning to follower", "stepped_down"),
        ("raft: removed ourself, shutting down", "stepped_down"),
        ("raft: failed to contact quorum of nodes, stepping down", "quorum_lost"),
        (r#"raft: peer has newer term, stopping replication: peer="{Voter b 192.0.2.2:8300}""#, "higher_term"),
        ("raft.node: a1 lost leader a1 at term 5", "stepped_down"),
        ("a1 stepped down to follower since quorum is not active", "quorum_lost"),
        ("[RaftManager id=1] Completed transition to Unattached(epoch=6) from Leader(epoch=5)", "stepped_down"),
        ("[RaftManager id=1] Did not receive fetch request from the majority of the voters", "quorum_lost"),
        (RENOUNCING, "stepped_down"),
        (r#"["stepped down to follower since quorum is not active"] [raft_id=1]"#, "quorum_lost"),
    ] {
        let report = check_statements(&[statement]);
        assert_eq!(causes(&report), [cause], "{statement}");
        assert_eq!(report.elections[0].leader, None, "{statement}");
    }
}

#[test]
fn a_deposed_hashicorp_leader_may_have_a_successor_that_it_does_not_log() {
    let newer_term = r#"raft: peer has newer term, stopping replication: peer="{Voter b 192.0.2.2:8300}""#;
    let follower = r#"raft: entering follower state: follower="Node at 192.0.2.1:8300 [Follower]" leader-address="#;
    for (statements, cause) in [([follower, LEADERSHIP_LOST], "stepped_down"), ([newer_term, follower], "higher_term")]
    {
        let report = check_statements(&statements);
        assert_eq!(causes(&report), [cause]);
        assert_eq!(report.elections[0].leaderless_min_ms, None);
        assert!(report.unchecked.iter().any(|it| it.code == "elections"));
    }
}

#[test]
fn a_lost_leadership_is_the_cause_of_the_campaign_that_follows() {
    let candidate = r#"raft: entering candidate state: node="Node at 192.0.2.1:8300 [Candidate]" term=6"#;
    let leader = r#"raft: entering leader state: leader="Node at 192.0.2.1:8300 [Leader]""#;
    let successor = "[QuorumController id=1] In the new epoch 6, the leader is 2.";
    for statements in
        [&[LEADERSHIP_LOST, candidate][..], &[LEADERSHIP_LOST, candidate, leader], &[RENOUNCING, successor]]
    {
        assert_eq!(causes(&check_statements(statements)), ["stepped_down"], "{statements:?}");
    }
}

/// The line that is cited as the first to show the first node without a leader.
fn first_leaderless_line(report: &SectionReport) -> u32 {
    let event = report.ending[0].events.iter().find(|event| event.code == "leaderless").expect("a statement");
    event.at.as_ref().expect("a line").line
}

const QUORUM_LOST: &str = "raft: failed to contact quorum of nodes, stepping down";
const FOLLOWER: &str = r#"raft: entering follower state: follower="Node at 192.0.2.1:8300 [Follower]" leader="#;
const CANDIDATE: &str = r#"raft: entering candidate state: node="Node at 192.0.2.1:8300 [Candidate]" term=6"#;
const TIMEOUT: &str = "raft: heartbeat timeout reached, starting election: last-leader=";
const NO_LEADER: &str = r#"agent: Coordinate update error: error="No cluster leader""#;

#[test]
fn a_consul_server_is_without_a_leader_from_its_step_down_or_timeout() {
    let leader = r#"raft: entering leader state: leader="Node at 192.0.2.1:8300 [Leader]""#;
    let lost_leader = format!("{TIMEOUT}192.0.2.2:8300");
    for (statements, line) in [
        (&[QUORUM_LOST, FOLLOWER, LEADERSHIP_LOST][..], 1),
        (&[LEADERSHIP_LOST], 1),
        (&[leader, FOLLOWER], 2),
        (&[FOLLOWER, &lost_leader], 2),
        (&[FOLLOWER], 2),
    ] {
        let report = check_statements(&[statements, &[TIMEOUT, CANDIDATE, NO_LEADER]].concat());
        assert_eq!(first_leaderless_line(&report), line, "{statements:?}");
    }
}

#[test]
fn a_consul_server_may_have_had_a_leader_after_a_lost_election_or_a_long_silence() {
    let report = check_statements(&[QUORUM_LOST, FOLLOWER, TIMEOUT, CANDIDATE, FOLLOWER, TIMEOUT, NO_LEADER]);
    assert_eq!(first_leaderless_line(&report), 6);
    let lines = [(0, QUORUM_LOST), (0, FOLLOWER), (9, TIMEOUT), (9, CANDIDATE), (9, NO_LEADER)];
    let log = lines.map(|(minute, statement)| format!("2024-03-05T10:0{minute}:00.000Z [INFO]  {statement}\n"));
    assert_eq!(first_leaderless_line(&check(log.concat())), 3);
}

#[test]
fn a_kafka_or_etcd_node_is_without_a_leader_from_its_step_down_or_campaign() {
    let kafka = |state: &str| format!("[RaftManager id=1] Completed transition to {state}");
    let (leader, unattached) = (kafka("Leader(epoch=5)"), kafka("Unattached(epoch=7)"));
    let timeout = "[RaftManager id=1] Election has timed out, backing off";
    let no_fetch = "[RaftManager id=1] Did not receive fetch request from the majority of the voters";
    let (etcd_leader, etcd_dropped) = ("a1 became leader at term 5", "a1 no leader at term 5; dropping proposal");
    for statements in [
        [&leader, no_fetch, &kafka("ResignedState(epoch=5)"), &unattached],
        [&leader, &kafka("ResignedState(epoch=5)"), &unattached, timeout],
        [&kafka("FollowerState(epoch=5, leaderId=2)"), &kafka("CandidateState(epoch=6)"), &unattached, timeout],
        [etcd_leader, "a1 stepped down to follower since quorum is not active", etcd_dropped, etcd_dropped],
    ] {
        assert_eq!(first_leaderless_line(&check_statements(&statements)), 2, "{statements:?}");
    }
}
