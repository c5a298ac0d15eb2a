//! Logs that suggest an outage, a cause or a violation which their lines do not prove.

use crate::trace::files::{Files, cluster, import, replay_of, table, text};
use crate::trace::simulated;
use raftwerk::internal::page::logs::{Remark, narration, plain};
use raftwerk::internal::report::{SectionReport, log_report as report};

fn logs(name: &str) -> Files {
    cluster(&format!("unproven/{name}"))
}

fn section(files: &Files) -> SectionReport {
    report(&import(files)).remove(0)
}

/// The replay's headline at the end, and the remarks of a simulation from there.
fn at_end(files: &Files) -> (String, Vec<Remark>) {
    let mut replay = replay_of(&import(files));
    replay.go_to(usize::MAX);
    let prefixed = |(name, log): &(String, String)| {
        log.lines().map(|line| format!("{} | {line}\n", &name[..2])).collect::<String>()
    };
    let joined: String = files.iter().map(prefixed).collect();
    (plain(&replay.trace, &narration(&replay).headline), simulated::at_end(&joined).remarks)
}

#[test]
fn a_server_that_the_leader_has_removed_gives_a_hint_and_no_outage() {
    let files = logs("consul-follower-cut-off");
    let section = section(&files);
    assert_eq!(section.elections.len(), 1);
    let hints: Vec<_> = section.hints.iter().map(|hint| (hint.code, hint.node.as_str())).collect();
    assert!(hints.contains(&("leaderless_node", "n2")) && hints.contains(&("unreachable_peer", "n1")), "{hints:?}");
    let (headline, remarks) = at_end(&files);
    assert_eq!(headline, "n1 is the leader in term 2.");
    assert!(
        !remarks.iter().any(|remark| matches!(remark, Remark::AssumedOutage | Remark::AssumedDown(_))),
        "{remarks:?}"
    );
}

#[test]
fn one_follower_beside_quiet_servers_leaves_the_outage_open() {
    let files = logs("etcd-follower-cut-off");
    let row = section(&files).elections.pop().expect("a row");
    assert_eq!((row.standing, row.cells[1].as_str()), (Some("open"), "unknown"));
    assert!(row.cells[4].ends_with("open: n1 may have been cut off, or n2 and n3 may have been down"), "{row:?}");
    let (headline, remarks) = at_end(&files);
    assert_eq!(headline, "The replay shows no leader, but n1 may only be cut off from one.");
    let assumed_down = Remark::AssumedDown(vec!["n2".into(), "n3".into()]);
    assert!(remarks.contains(&Remark::AssumedOutage) && remarks.contains(&assumed_down), "{remarks:?}");
}

#[test]
fn a_stopping_server_is_no_witness_against_its_peers() {
    let row = section(&logs("leader-stopped")).elections.pop().expect("a row");
    assert!(row.cause_text.contains("lost contact with a majority"), "{row:?}");
}

#[test]
fn a_line_that_states_a_win_has_its_row_alone_and_beside_another_log() {
    let mut files = logs("election-won");
    let terms = |files: &Files| section(files).elections.iter().map(|row| row.term).collect::<Vec<_>>();
    assert_eq!(terms(&files), [Some(3)]);
    let follower = r#"2026-03-02T09:59:00.000Z [INFO] agent.server.raft: entering follower state: follower="Node at 192.0.2.3:8300 [Follower]""#;
    files.push(("n3.log".into(), follower.into()));
    assert_eq!(terms(&files), [Some(3)]);
    assert_eq!(import(&files).unattributed, None);
}

#[test]
fn a_new_server_that_is_still_starting_is_no_problem_and_no_imported_log_is_called_missing() {
    let files = logs("join");
    let section = section(&files);
    assert_eq!((section.hints, import(&files).unattributed), (vec![], None));
    assert!(section.unchecked.iter().all(|unchecked| !unchecked.text.contains("missing")), "{:?}", section.unchecked);
    let never_joins = text(files[0].1.replace("pipelining replication", "other"));
    assert_eq!(report(&never_joins)[0].hints[0].code, "unreachable_peer");
}

#[test]
fn a_failed_request_of_an_earlier_term_is_not_the_result_of_a_later_election() {
    let unreachable = |request_term: u32| {
        let lines = [
            "00Z [WARN]  raft: Election timeout reached, restarting election".to_owned(),
            r#"00Z [INFO]  raft: entering candidate state: node="Node at 192.0.2.1:8300 [Candidate]" term=6"#.into(),
            format!(
                r#"01Z [ERROR] raft: failed to make requestVote RPC: target="{{Voter b 192.0.2.2:8300}}" error=EOF term={request_term}"#
            ),
        ];
        let import = text(lines.map(|line| format!("2025-06-03T10:00:{line}\n")).concat());
        report(&import)[0].ending[0].events[0].unreachable.len()
    };
    assert_eq!((unreachable(5), unreachable(6)), (0, 1));
}

#[test]
fn clocks_disagree_only_if_a_line_precedes_its_cause() {
    let mut files = logs("one-clock");
    assert_eq!(import(&files).sections[0].trace.moved, 0);
    let leader_file = section(&files).elections[0].at.file.clone();
    let (_, leader_log) = files.iter_mut().find(|(name, _)| *name == leader_file).expect("a log");
    *leader_log = leader_log.replace("2027", "2028");
    assert!(import(&files).sections[0].trace.moved > 0);
}

#[test]
fn logs_that_begin_alike_are_copies_only_while_they_agree() {
    let preamble = "+ waiting for the network\n".repeat(400);
    let files: Files = cluster("consul").into_iter().map(|(name, log)| (name, format!("{preamble}{log}"))).collect();
    assert_eq!(table(&import(&files)), table(&import(&cluster("consul"))));

    let older_copy = ("old.txt".to_owned(), files[0].1[..files[0].1.len() - 700].to_owned());
    let with_copy = import(&[&[older_copy], &files[..]].concat());
    assert_eq!(table(&with_copy), table(&import(&files)));
    assert_eq!(report(&with_copy)[0].notes[0], "old.txt was left out as a copy, because n1.log has all of its lines.");
}

#[test]
fn a_node_that_first_starts_after_an_election_does_not_count_for_it() {
    let election = r#"{"node":1,"role":"candidate","term":1}
{"node":1,"event":"send","message":{"type":"vote","to":2,"term":1}}
{"node":1,"event":"send","message":{"type":"vote","to":3,"term":1}}
{"node":1,"event":"receive","message":{"type":"vote_answer","from":2,"term":1,"ok":true}}
{"node":1,"role":"leader","term":1}
"#;
    let start = "{\"node\":4,\"event\":\"start\"}\n";
    let faults =
        |log: String| report(&text(log)).remove(0).faults.into_iter().map(|fault| fault.text).collect::<Vec<_>>();
    assert_eq!(faults(format!("{election}{start}")), [""; 0]);
    assert_eq!(
        faults(format!("{start}{election}")),
        ["Node 1 becomes leader of term 1 with only 2 votes; 3 are needed. \
          The logs list no voters, so this assumes that every node so far is one."]
    );
}
