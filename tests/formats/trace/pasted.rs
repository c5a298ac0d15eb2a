//! The logs of several servers that were pasted one after another. Each line goes to its own server, or the text is refused.

use crate::trace::files::{case, cluster, import, text, try_import};
use raftwerk::internal::report::log_report as report;
use raftwerk::trace::ReadError;
use regex::Regex;
use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::LazyLock;

const TIMEOUT: &str = "[WARN]  storage.raft: heartbeat timeout reached, starting election: last-leader=192.0.2.3:8201";
const REJECTION: &str = "[WARN]  storage.raft: rejecting vote request since we have a leader: from=192.0.2.2:8201";
const QUORUM_LOST: &str = "[WARN]  storage.raft: failed to contact quorum of nodes, stepping down";

/// One line for each statement, at this many seconds after 10:00.
fn log(lines: &[(f64, &str)]) -> String {
    lines.iter().map(|(seconds, statement)| format!("2025-03-04T10:00:{seconds:06.3}Z {statement}\n")).collect()
}

fn is_refused(log: &str) -> bool {
    matches!(try_import(&[("", log)], ""), Err(ReadError::MixedServers { .. }))
}

#[test]
fn servers_that_log_no_address_are_refused_unless_each_has_its_own_file() {
    let (follower, leader) = (log(&[(10.0, REJECTION), (20.0, TIMEOUT)]), log(&[(5.0, QUORUM_LOST), (15.0, TIMEOUT)]));
    assert!(is_refused(&format!("{follower}{leader}")));
    assert!(is_refused(&format!("{leader}{follower}")));
    assert_eq!(import(&[("a.log", follower), ("b.log", leader)]).nodes(), ["a", "b"]);
}

#[test]
fn a_server_without_a_name_is_refused_next_to_one_with_a_name() {
    let candidate = r#"[INFO]  storage.raft: entering candidate state: node="Node at 192.0.2.1:8201 [Candidate]""#;
    assert!(is_refused(&log(&[(10.0, REJECTION), (20.0, candidate), (15.0, QUORUM_LOST)])));
    let etcd = [(10.0, "I | raft: a1 became follower at term 2"), (20.0, "I | raft: a1 became candidate at term 3")];
    assert!(is_refused(
        &(log(&etcd) + &log(&[(15.0, "N | pkg/osutil: received terminated signal, shutting down...")]))
    ));
}

#[test]
fn servers_that_log_only_problems_are_refused() {
    for problem in [
        "[ERROR] storage.raft: failed to heartbeat to: peer=192.0.2.2:8201 error=EOF",
        "W | wal: sync duration of 2.5s, expected less than 1s",
    ] {
        assert!(is_refused(&log(&[(10.0, problem), (20.0, problem), (15.0, problem)])), "{problem}");
        assert!(!is_refused(&log(&[(10.0, problem), (15.0, problem), (20.0, problem)])), "{problem}");
    }
}

#[test]
fn servers_that_name_themselves_stay_apart() {
    for statement in [
        "I | raft: # became candidate at term 3",
        "INFO [RaftManager id=#] Completed transition to CandidateState(epoch=3) from Unattached(epoch=2)",
        r#"[INFO] ["became candidate at term 3"] [raft_id=#]"#,
        r#"[INFO]  raft: entering candidate state: node="Node at 192.0.2.#:8300 [Candidate]" term=3"#,
    ] {
        let [first, second] = ["1", "2"].map(|id| statement.replace('#', id));
        let pasted = log(&[(10.0, &first), (20.0, &first), (15.0, &second)]);
        assert_eq!((text(&pasted).nodes().len(), is_refused(&pasted)), (2, false), "{statement}");
    }
}

#[test]
fn one_server_whose_lines_are_out_of_order_is_read() {
    for (order, times) in [
        ("rotated", &[30.0, 40.0, 10.0, 20.0][..]),
        ("overlapping", &[10.0, 20.0, 30.0, 20.0, 30.0, 40.0]),
        ("newest first", &[40.0, 30.0, 29.5, 20.0, 10.0]),
        ("racing threads", &[10.0, 20.002, 20.0, 30.0]),
    ] {
        let lines: Vec<_> = times.iter().map(|&seconds| (seconds, TIMEOUT)).collect();
        assert!(!is_refused(&log(&lines)), "{order}");
    }
}

#[test]
fn rotated_files_in_alphabetical_order_are_read() {
    let file = |hour: &str| log(&[(10.0, TIMEOUT), (20.0, TIMEOUT)]).replace("T10", hour);
    assert!(!is_refused(&["T08", "T10", "T09"].map(file).concat()));
}

#[test]
fn a_restart_after_a_shutdown_line_without_a_time_is_read() {
    let follower = r#"[INFO]  storage.raft: entering follower state: follower="Node at 0.0.0.0:8201 [Follower]""#;
    let before = log(&[(10.0, follower), (20.0, "[INFO]  expiration: revoked lease")]);
    let after = log(&[(40.0, "[INFO]  storage.raft: initial configuration: index=9 servers=[]")]);
    assert!(!is_refused(&format!("{before}==> Vault shutdown triggered\n==> Vault server configuration:\n{after}")));
}

#[test]
fn a_leaders_errors_are_not_given_to_a_follower() {
    let log = case("leader-and-follower-pasted.log");
    let (leader, follower) = log.split_once("\n\n").unwrap();
    assert!(is_refused(&log) && is_refused(&format!("{follower}{leader}")));
    // Requests that were under way still fail after the leader has stepped down.
    let deposed = follower.lines().nth(1).unwrap().replace("14:01:00", "14:24:25") + "\n";
    assert!(!is_refused(&format!("{deposed}{leader}")));
}

#[test]
fn a_server_is_not_said_to_reject_itself() {
    let candidate = r#"[INFO]  storage.raft: entering candidate state: node="Node at 192.0.2.2:8201 [Candidate]""#;
    assert!(is_refused(&log(&[(10.0, candidate), (10.1, REJECTION)])));
    assert!(!is_refused(&log(&[(10.0, &candidate.replace(".2:", ".1:")), (10.1, REJECTION)])));
}

/// The lines of a cluster's first three servers within a period, given in seconds of the day.
fn excerpts(name: &str, period: Range<u32>) -> Vec<(String, String)> {
    let is_within = |line: &&str| second_of_day(line).is_some_and(|second| period.contains(&second));
    let excerpt = |(file, log): (String, String)| (file, log.split_inclusive('\n').filter(is_within).collect());
    cluster(name).into_iter().take(3).map(excerpt).collect()
}

fn second_of_day(line: &str) -> Option<u32> {
    static TIME: LazyLock<Regex> = LazyLock::new(|| Regex::new(r"[T ](\d\d):(\d\d):(\d\d)").unwrap());
    Some(TIME.captures(line)?.extract::<3>().1.iter().fold(0, |sum, part| sum * 60 + part.parse::<u32>().unwrap()))
}

#[test]
fn rejections_at_the_start_of_the_next_servers_lines_belong_to_that_server() {
    let start = second_of_day(" 23:01:40").unwrap();
    let pasted: String = excerpts("consul", start..start + 11).into_iter().map(|(_, log)| log).collect();
    let hints: Vec<_> = report(&text(pasted)).remove(0).hints.into_iter().map(|hint| hint.text).collect();
    let rejections: Vec<_> = hints.iter().filter(|hint| hint.contains("rejects")).collect();
    assert!(matches!(rejections[..], [hint] if hint.contains("n3 rejects 2 vote requests from n2")), "{hints:?}");
}

#[test]
fn pasted_excerpts_give_each_line_to_the_server_that_wrote_it() {
    let mut checked_count = 0;
    for name in ["consul", "nomad-text", "etcd-text", "etcd-3.3"] {
        let first = cluster(name)[0].1.lines().find_map(second_of_day).unwrap();
        for (start, order) in (first..first + 50).step_by(3).zip([[0, 1, 2], [2, 1, 0], [1, 2, 0]].into_iter().cycle())
        {
            let files = excerpts(name, start..start + 10);
            let logs = order.map(|index| files[index].1.as_str());
            let Ok(import) = try_import(&[("", logs.concat())], "") else { continue };
            let server_of_line: Vec<_> = (0..3).flat_map(|server| logs[server].lines().map(move |_| server)).collect();
            for trace in import.sections.iter().map(|section| &section.trace) {
                let mut server_of_node = BTreeMap::new();
                for event in &trace.events {
                    let server = server_of_line[event.line as usize - 1];
                    let expected = *server_of_node.entry(event.node).or_insert(server);
                    assert_eq!(server, expected, "{name} from {start} s in the order {order:?}, line {}", event.line);
                }
            }
            checked_count += 1;
        }
    }
    assert!(checked_count > 30, "{checked_count}");
}

#[test]
fn no_excerpt_of_one_real_server_is_refused() {
    for name in ["consul", "nomad-text", "vault-text", "vault-json", "etcd-text", "etcd-3.4"] {
        for (file, log) in cluster(name) {
            let lines: Vec<_> = log.split_inclusive('\n').collect();
            for start in (0..lines.len()).step_by(lines.len() / 6 + 1) {
                let excerpt = &lines[start..lines.len().min(start + lines.len() / 3)];
                let newest_first: String = excerpt.iter().rev().copied().collect();
                let warnings: String = excerpt.iter().filter(|line| !line.contains("INFO")).copied().collect();
                for (form, log) in [excerpt.concat(), newest_first, warnings].iter().enumerate() {
                    assert!(!is_refused(log), "{name}/{file} from line {start}, form {form}");
                }
            }
        }
    }
}
