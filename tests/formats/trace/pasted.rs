//! The logs of several servers that were pasted one after another give a warning, unless each names its server.

use crate::trace::files::{import, text};
use raftwerk::internal::report::log_summary as summary;

const TIMEOUT: &str = "[WARN]  storage.raft: heartbeat timeout reached, starting election: last-leader=192.0.2.3:8201";
const REJECTION: &str = "[WARN]  storage.raft: rejecting vote request since we have a leader: from=192.0.2.2:8201";
const QUORUM_LOST: &str = "[WARN]  storage.raft: failed to contact quorum of nodes, stepping down";

/// One line for each statement, at this many seconds after 10:00.
fn log(lines: &[(f64, &str)]) -> String {
    lines.iter().map(|(seconds, statement)| format!("2025-03-04T10:00:{seconds:06.3}Z {statement}\n")).collect()
}

fn warns(log: &str) -> bool {
    summary(&text(log)).contains("The lines of several servers seem to be mixed")
}

#[test]
fn servers_that_log_no_address_give_a_warning_unless_each_has_its_own_file() {
    let (follower, leader) = (log(&[(10.0, REJECTION), (20.0, TIMEOUT)]), log(&[(5.0, QUORUM_LOST), (15.0, TIMEOUT)]));
    assert!(warns(&format!("{follower}{leader}")));
    assert!(warns(&format!("{leader}{follower}")));
    assert!(!import(&[("a.log", follower), ("b.log", leader)]).has_mixed_servers);
}

#[test]
fn a_server_without_a_name_gives_a_warning_next_to_one_with_a_name() {
    let candidate = r#"[INFO]  storage.raft: entering candidate state: node="Node at 192.0.2.1:8201 [Candidate]""#;
    assert!(warns(&log(&[(10.0, REJECTION), (20.0, candidate), (15.0, QUORUM_LOST)])));
    let etcd = [(10.0, "I | raft: a1 became follower at term 2"), (20.0, "I | raft: a1 became candidate at term 3")];
    assert!(warns(&(log(&etcd) + &log(&[(15.0, "N | pkg/osutil: received terminated signal, shutting down...")]))));
}

#[test]
fn servers_that_log_only_problems_give_a_warning() {
    for problem in [
        "[ERROR] storage.raft: failed to heartbeat to: peer=192.0.2.2:8201 error=EOF",
        "W | wal: sync duration of 2.5s, expected less than 1s",
    ] {
        assert!(warns(&log(&[(10.0, problem), (20.0, problem), (15.0, problem)])), "{problem}");
        assert!(!warns(&log(&[(10.0, problem), (15.0, problem), (20.0, problem)])), "{problem}");
    }
}

#[test]
fn servers_that_name_themselves_stay_apart_without_a_warning() {
    for statement in [
        "I | raft: # became candidate at term 3",
        "INFO [RaftManager id=#] Completed transition to CandidateState(epoch=3) from Unattached(epoch=2)",
        r#"[INFO] ["became candidate at term 3"] [raft_id=#]"#,
        r#"[INFO]  raft: entering candidate state: node="Node at 192.0.2.#:8300 [Candidate]" term=3"#,
    ] {
        let [first, second] = ["1", "2"].map(|id| statement.replace('#', id));
        let pasted = log(&[(10.0, &first), (20.0, &first), (15.0, &second)]);
        assert_eq!((text(&pasted).nodes().len(), warns(&pasted)), (2, false), "{statement}");
    }
}

#[test]
fn one_server_whose_lines_are_out_of_order_gives_no_warning() {
    for (order, times) in [
        ("rotated", &[30.0, 40.0, 10.0, 20.0][..]),
        ("overlapping", &[10.0, 20.0, 30.0, 20.0, 30.0, 40.0]),
        ("newest first", &[40.0, 30.0, 29.5, 20.0, 10.0]),
        ("racing threads", &[10.0, 20.002, 20.0, 30.0]),
    ] {
        let lines: Vec<_> = times.iter().map(|&seconds| (seconds, TIMEOUT)).collect();
        assert!(!warns(&log(&lines)), "{order}");
    }
}

#[test]
fn rotated_files_in_alphabetical_order_give_no_warning() {
    let file = |hour: &str| log(&[(10.0, TIMEOUT), (20.0, TIMEOUT)]).replace("T10", hour);
    assert!(!warns(&["T08", "T10", "T09"].map(file).concat()));
}

#[test]
fn a_restart_after_a_shutdown_line_without_a_time_gives_no_warning() {
    let follower = r#"[INFO]  storage.raft: entering follower state: follower="Node at 0.0.0.0:8201 [Follower]""#;
    let before = log(&[(10.0, follower), (20.0, "[INFO]  expiration: revoked lease")]);
    let after = log(&[(40.0, "[INFO]  storage.raft: initial configuration: index=9 servers=[]")]);
    assert!(!warns(&format!("{before}==> Vault shutdown triggered\n==> Vault server configuration:\n{after}")));
}
