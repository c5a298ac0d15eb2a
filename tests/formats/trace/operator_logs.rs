//! Operators' logs in which no leader logs its own election.

use crate::trace::files::{import, table, text};
use raftwerk::internal::report::log_report as report;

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

#[test]
fn the_slowest_sync_of_a_deposed_etcd_leader_is_cited_with_its_duration() {
    let lines = [
        "00.000000 I | raft: a1 became leader at term 4",
        "10.000000 W | wal: sync duration of 1.75s, expected less than 1s",
        "30.000000 W | wal: sync duration of 6.5s, expected less than 1s",
        "30.000100 W | etcdserver: failed to send out heartbeat on time (exceeded the 100ms timeout for 6.4s)",
        "30.001100 I | raft: a1 became follower at term 5",
        "30.001200 I | raft: raft.node: a1 changed leader from a1 to b2 at term 5",
        "40.000000 W | wal: sync duration of 6.25s, expected less than 1s",
    ];
    let log = lines.map(|line| format!("2025-03-04 10:00:{line}\n")).concat();
    let [section] = report(&text(log)).try_into().expect("one section");
    assert_eq!(section.elections.len(), 2);
    let [disk, heartbeat] = section.hints.try_into().expect("two hints");
    assert_eq!((disk.code, disk.at.line), ("slow_disk", 3));
    assert_eq!(disk.text, "etcd: a1 took 6.5 s for its slowest disk write, which began at 10:00:23.500 (warnings: 3).");
    assert_eq!((heartbeat.code, heartbeat.node.as_str()), ("late_heartbeat", "a1"));
}

#[test]
fn etcd_warnings_in_json_are_hints_without_any_raft_line() {
    let log = [
        r#""slow fdatasync","took":"59.123456789s","expected-duration":"1s""#,
        r#""slow fdatasync","took":"1m2s","expected-duration":"1s""#,
        r#""leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk""#,
    ]
    .map(|message| format!(r#"{{"level":"warn","ts":"2025-03-04T10:00:30.000Z","msg":{message}}}"#));
    let [section] = report(&import(&[("a.log", log.join("\n"))])).try_into().expect("one section");
    let cited_lines: Vec<_> = section.hints.iter().map(|hint| (hint.code, hint.at.line)).collect();
    assert_eq!(cited_lines, [("slow_disk", 2), ("late_heartbeat", 3)]);
}

#[test]
fn a_slow_tikv_write_counts_only_if_the_disk_took_the_time() {
    let log = [
        "write_kv: 0s, write_raft: 2.5s, send: 0s, callback: 0s",
        "write_kv: 1.5s, write_raft: 0.01s, send: 0s, callback: 0s",
        "write_kv: 0s, write_raft: 0.01s, send: 0s, callback: 9s",
    ]
    .map(|times| format!("[2025/03/04 10:00:30.000 +00:00] [WARN] [\"[store 7] async write too slow, {times}\"]\n"));
    let [section] = report(&text(log.concat())).try_into().expect("one section");
    assert_eq!(
        section.hints[0].text,
        "TiKV: store 7 took 2.5 s for its slowest disk write, which began at 10:00:27.500 (warnings: 2)."
    );
}

#[test]
fn a_slow_write_is_dated_from_its_start_in_the_form_of_the_election_table() {
    let sync = "W | wal: sync duration of 1m10s, expected less than 1s";
    let election = "I | raft: a1 became leader at term 4";
    let tikv = "[WARN] [\"[store 7] async write too slow, write_kv: 70s, write_raft: 2s, send: 0s, callback: 3s\"]";
    for (log, start) in [
        (format!("2025-03-04 10:00:20 {election}\n2025-03-04 10:01:25.000000 {sync}"), "10:00:15"),
        (format!("2025-03-05 00:00:30.250000 {sync}"), "23:59:20.250"),
        (format!("2025-03-04T10:00:20.000Z {election}\n2025-03-04T12:01:25.000+02:00 {sync}"), "10:00:15.000"),
        (
            r#"{"level":"warn","ts":"2025-03-04T10:01:25.000Z","msg":"slow fdatasync","took":"1m10s"}"#.into(),
            "10:00:15.000",
        ),
        (format!("[2025/03/04 10:01:25.000 +00:00] {tikv}"), "10:00:10.000"),
    ] {
        let [section] = report(&text(&log)).try_into().expect("one section");
        let expected = format!("took 70.0 s for its slowest disk write, which began at {start} (warnings: 1).");
        assert!(section.hints[0].text.ends_with(&expected), "{log}: {}", section.hints[0].text);
    }
}

#[test]
fn a_pasted_warning_without_a_name_is_about_this_server() {
    for (line, expected) in [
        (
            "2025-03-04 10:00:13.000000 W | wal: sync duration of 2.5s, expected less than 1s",
            "etcd: this server took 2.5 s for its slowest disk write, which began at 10:00:10.500 (warnings: 1).",
        ),
        (
            "sync duration of 2.5s, expected less than 1s",
            "etcd: this server took 2.5 s for its slowest disk write (warnings: 1).",
        ),
        (
            "2025-03-04 10:00:13.000000 W | etcdserver: failed to send out heartbeat on time",
            "etcd: this server was late sending heartbeats (warnings: 1).",
        ),
        (
            "[WARN]  storage.raft: failed to contact: server-id=b time=2.5s",
            "Vault: this server cannot reach b (failures: 1).",
        ),
    ] {
        let [(_, hint)] = hints("", line.to_owned()).try_into().expect("one hint");
        assert_eq!(hint, expected);
    }
}
