//! Operators' logs in which no leader logs its own election.

use crate::trace::files::{import, table, text};
use raftwerk::view::log_report::report;

/// Lines of the form `seconds statement`, in hclog's text layout.
fn hclog(module: &str, lines: &[&str]) -> String {
    lines
        .iter()
        .map(|line| format!("2025-05-06T07:00:{}\n", line.replacen(' ', &format!("Z [INFO]  {module}"), 1)))
        .collect()
}

fn hints(file: &str, log: String) -> Vec<(&'static str, String)> {
    let import = import(&[(file, log)]);
    assert_eq!(import.understood, import.lines);
    report(&import).into_iter().flat_map(|it| it.hints).map(|hint| (hint.code, hint.text)).collect()
}

#[test]
fn a_consul_follower_lists_each_announced_leader() {
    let follower =
        r#".raft: entering follower state: follower="Node at 192.0.2.1:8300 [Follower]" leader-address= leader-id="#;
    let log = hclog(
        "agent.server",
        &[
            r#"00.000 .raft: initial configuration: index=4 servers="[{Suffrage:Voter ID:1 Address:192.0.2.1:8300} {Suffrage:Voter ID:2 Address:192.0.2.2:8300} {Suffrage:Voter ID:3 Address:192.0.2.3:8300}]""#,
            &format!("00.010 {follower}"),
            r#"00.100 : Adding LAN server: server="b (Addr: tcp/192.0.2.2:8300) (DC: east)""#,
            r#"00.110 : Adding LAN server: server="c (Addr: tcp/192.0.2.3:8300) (DC: east)""#,
            "03.000 : New leader elected: payload=b",
            "20.000 .raft: heartbeat timeout reached, starting election: last-leader-addr=192.0.2.2:8300 last-leader-id=2",
            r#"20.010 .raft: entering candidate state: node="Node at 192.0.2.1:8300 [Candidate]" term=5"#,
            &format!("21.500 {follower}"),
            "21.700 : New leader elected: payload=c",
            "50.000 : New leader elected: payload=c",
        ],
    );
    let expected = [
        "– | b | 07:00:03.000 or earlier | – | cluster start",
        "unknown | c | 07:00:21.700 or earlier | unknown (1.7 s on 192.0.2.1:8300) | timeout waiting for b",
        "unknown | c | 07:00:50.000 or earlier | unknown | not recognized",
    ];
    assert_eq!(table(&text(&log)), expected);
    assert_eq!(text(&log).nodes().len(), 3);
}

#[test]
fn a_leader_that_cannot_reach_a_peer_names_it() {
    let log = hclog(
        "storage.raft: ",
        &[
            "01.000 failed to contact: server-id=b time=2.5s",
            r#"02.000 failed to appendEntries to: peer="{Voter b 192.0.2.2:8201}" error=EOF"#,
            r#"09.000 failed to heartbeat to: peer=192.0.2.2:8201 backoff time=10ms error="connection refused""#,
        ],
    );
    let text = "Vault: a cannot reach 192.0.2.2:8201 (failures: 3). The last error is “connection refused”.";
    assert_eq!(hints("logs/a.log", log), [("unreachable_peer", text.to_owned())]);
}

#[test]
fn a_rejected_candidate_is_named_with_the_reason() {
    let line = "01.000 rejecting vote request since node is not in configuration: from=192.0.2.9:8300";
    let text =
        "Consul: a rejects 2 vote requests from 192.0.2.9:8300. The logged reason is “node is not in configuration”.";
    assert_eq!(hints("a.log", hclog("agent.server.raft: ", &[line, line])), [("rejected_candidate", text.to_owned())]);
}

#[test]
fn a_wrong_voter_key_is_named() {
    let log = "[2025-05-06 07:00:00,000] INFO [RaftManager id=2] Candidate sent a voter key (Optional[ReplicaKey(id=3, \
        directoryId=Optional.empty)]) in the VOTE request that doesn't match the local key (OptionalInt[2], abc); rejecting the vote";
    let [(code, text)] = hints("", log.to_owned()).try_into().unwrap();
    assert!(code == "wrong_voter_key" && text.starts_with("Kafka: node 2") && text.contains("id=3"), "{text}");
}
