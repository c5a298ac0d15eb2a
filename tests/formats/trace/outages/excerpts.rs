//! Logs that end early, begin late or lack timestamps never give a false cause or a false name.

use super::causes::{nomad, rows};
use crate::trace::files::{cluster, fault_lines, import, table, text};
use raftwerk::internal::report::SectionReport;
use raftwerk::internal::report::log_report as report;
use raftwerk::trace::listed_elections;

const START: &str = "nomad.raft: initial configuration: index=9 servers=[]";
const QUORUM_LOST: &str = "nomad.raft: failed to contact quorum of nodes, stepping down";

/// The same lines without the prefix that names their server.
fn file(lines: &[&str]) -> String {
    nomad(lines).split_inclusive('\n').map(|line| &line["s1 | ".len()..]).collect()
}

/// rqlite's layout, with one line per second.
fn rqlite(lines: &[&str]) -> String {
    lines.iter().zip(10..).map(|(line, second)| format!("[raft] 2025/06/02 08:00:{second} [INFO]  {line}\n")).collect()
}

fn candidate(server: u8) -> String {
    format!(r#"entering candidate state: node="Node at 192.0.2.{server}:4002 [Candidate]" term=5"#)
}

fn request_failed(peer: u8) -> String {
    format!(r#"failed to make requestVote RPC: target="{{Voter {peer} 192.0.2.{peer}:4002}}" error=EOF"#)
}

/// etcd's plain layout, with one line per second.
fn etcd(lines: &[&str]) -> String {
    lines.iter().zip(10..).map(|(line, second)| format!("2025-06-02 08:00:{second}.100 I | {line}\n")).collect()
}

/// Two rounds in which server 1 fails to reach these peers.
fn failed_pre_votes(peers: &[u8], votes_needed: u8) -> String {
    let mut round = vec!["Election timeout reached, restarting election".to_owned(), candidate(1)];
    round.extend(peers.iter().copied().map(request_failed));
    round.push(format!("pre-vote campaign failed: term=5 tally=1 refused={votes_needed} votesNeeded={votes_needed}"));
    rqlite(&round.iter().chain(&round).map(String::as_str).collect::<Vec<_>>())
}

/// Asks the library, which has only the trace.
fn lacks_quorum(log: &str) -> bool {
    let section = &text(log).sections[0];
    listed_elections(&section.trace, &section.calls)[0].missing_quorum.is_some()
}

fn only_section(files: &[(&str, String)]) -> SectionReport {
    let [section] = report(&import(files)).try_into().expect("one section");
    section
}

#[test]
fn a_lost_majority_is_the_cause_whichever_server_wins() {
    let outage = nomad(&[
        "1 00.000 Candidate term=2",
        "1 00.020 Leader",
        &format!("1 05.000 {QUORUM_LOST}"),
        "1 05.000 Follower leader-address=",
        "1 07.000 timeout ",
        "1 07.000 Candidate term=3",
        &format!("2 30.000 {START}"),
        "2 30.000 Follower leader-address=",
    ]);
    let follower = ["2 32.000 timeout ", "2 32.000 Candidate term=9", "1 32.010 Follower leader-address="];
    for ending in [
        &["1 32.000 Candidate term=9", "1 32.020 Leader"][..],
        &[&follower[..], &["2 32.020 Leader"]].concat(),
        &[&follower[..], &["1 34.000 timeout ", "1 34.000 Candidate term=10", "1 34.020 Leader"]].concat(),
        &follower,
    ] {
        let row = rows(&text(outage.clone() + &nomad(ending))).remove(1);
        assert_eq!((row.cause, row.cause_at.map(|at| at.line)), ("quorum_lost", Some(3)), "{ending:?}");
    }
}

#[test]
fn the_step_down_of_an_unlisted_leader_replaces_that_of_its_predecessor() {
    let log = nomad(&[
        "1 00.000 Candidate term=2",
        "1 00.020 Leader",
        &format!("1 05.000 {QUORUM_LOST}"),
        "1 05.000 Follower leader-address=",
        &format!("2 09.000 {QUORUM_LOST}"),
        "2 09.000 Follower leader-address=",
        "1 10.000 timeout ",
        "1 10.000 Candidate term=4",
        "1 10.020 Leader",
    ]);
    let row = rows(&text(log)).remove(1);
    assert_eq!((&*row.cause_text, row.may_follow_unlisted), ("192.0.2.2:4647 lost contact with a majority", true));
}

#[test]
fn a_file_without_timestamps_leaves_the_table_of_the_others_unchanged() {
    let first = file(&[&format!("1 00.000 {START}"), "1 01.000 Candidate term=2", "1 01.020 Leader"]);
    let second = file(&["2 09.000 timeout 192.0.2.1:4647", "2 09.000 Candidate term=3", "2 09.020 Leader"]);
    let timed = [("a.log", first), ("b.log.1", second)];
    let expected = table(&import(&timed));
    let follower = "nomad.raft: entering follower state: follower=\"Node at 192.0.2.2:4647 [Follower]\"\n";
    for untimed in ["", "==> Starting Nomad agent...\n", "==> Caught signal: terminated\n", follower] {
        for name in ["a.log.1", "b.log", "b.log.2", "c.log"] {
            let files = [&[(name, untimed.to_owned())], &timed[..]].concat();
            assert_eq!(table(&import(&files)), expected, "{name}: {untimed}");
        }
    }
}

#[test]
fn a_second_leader_is_found_in_a_file_without_timestamps() {
    let files =
        [("a.log", "2025-06-02 08:00:00.0 a became leader at term 4\n"), ("b.log", "b became leader at term 4\n")];
    assert_eq!(fault_lines(&import(&files)).len(), 1);
}

#[test]
fn without_any_timestamps_a_line_without_a_term_explains_no_election_in_another_file() {
    let untimed = |lines: &[&str]| -> String {
        nomad(lines).split_inclusive('\n').map(|line| line.split_once("Z ").unwrap().1).collect()
    };
    let winner = untimed(&["1 00.000 Candidate term=2", "1 00.020 Leader"]);
    let other = untimed(&[&format!("2 09.000 {QUORUM_LOST}"), "2 09.000 Follower leader-address="]);
    assert_eq!(rows(&import(&[("a.log", winner), ("b.log", other)]))[0].cause, "unknown");
}

#[test]
fn an_etcd_member_that_loses_itself_as_leader_was_deposed_whichever_member_wins() {
    let deposed = [
        "a [term: 4] received a MsgVote message with higher term from b [term: 5]",
        "a became follower at term 5",
        "a [logterm: 4, index: 9, vote: 0] rejected MsgVote from b [logterm: 4, index: 8] at term 5",
        "raft.node: a lost leader a at term 5",
    ];
    let wins = ["a is starting a new election at term 5", "a became candidate at term 6", "a became leader at term 6"];
    for ending in [&wins[..], &wins[..2], &["raft.node: a elected leader c at term 6"], &[]] {
        let lines = deposed.iter().chain(ending).zip(1..);
        let log: String = lines.map(|(line, second)| format!("2025-06-02 08:00:0{second}.0 I | {line}\n")).collect();
        let row = rows(&text(log)).remove(0);
        assert_eq!(row.cause_text, "a stepped down: b had a higher term", "{ending:?}");
        assert_eq!(row.cause_at.map(|at| at.line), Some(1));
    }
}

#[test]
fn failed_pre_votes_without_reachable_peers_show_a_missing_quorum() {
    let failed = "pre-vote campaign failed, waiting for election timeout: term=5 tally=1 refused=2 votesNeeded=2";
    let timeout = "Election timeout reached, restarting election";
    let successful = "pre-vote successful, starting election: term=5 tally=2";
    let lines = [&candidate(1), &request_failed(2), &request_failed(3), failed, timeout, &candidate(1), successful];
    let section = |length: usize| only_section(&[("a.log", rqlite(&lines[..length]))]);
    for (length, code) in [(4, "pre_vote"), (6, "pre_vote"), (7, "campaigned")] {
        assert_eq!(section(length).ending[0].events[0].code, code, "{length} lines");
    }
    assert_eq!(section(6).elections[0].cause, "no_quorum");
    assert_ne!(section(4).elections[0].cause, "no_quorum");
}

#[test]
fn hints_name_each_server_as_the_table_does() {
    let heartbeat = "failed to heartbeat to: peer=192.0.2.3:4002 error=EOF";
    let rejection = "rejecting pre-vote request since we have a leader: from=192.0.2.3:4002";
    for prefix in ["[raft] ", ""] {
        let log = |lines: &[&str]| rqlite(lines).replace("[raft] ", prefix).replace("]  ", "]  raft: ");
        let section = only_section(&[
            ("a/raft.log.1", log(&[&candidate(1), heartbeat])),
            ("a/raft.log", log(&[heartbeat])),
            ("b/raft.log", log(&[&candidate(2), heartbeat, rejection, rejection])),
        ]);
        let hints: Vec<_> = section.hints.iter().map(|hint| (hint.node.as_str(), hint.count)).collect();
        assert_eq!(hints, [("192.0.2.1:4002", Some(2)), ("192.0.2.2:4002", Some(1)), ("192.0.2.2:4002", Some(2))]);
        assert!(section.hints[2].text.contains("192.0.2.2:4002 rejects 2 pre-vote requests"));
    }
}

#[test]
fn hints_use_consuls_node_names() {
    let log = rqlite(&[
        r#"agent.server: Adding LAN server: server="a (Addr: tcp/192.0.2.1:4002) (DC: east)""#,
        r#"agent.server: Adding LAN server: server="b (Addr: tcp/192.0.2.2:4002) (DC: east)""#,
        &format!("agent.server.raft: {}", candidate(1)),
        &format!("agent.server.raft: {}", request_failed(2)),
    ]);
    let section = only_section(&[("consul.log", log.replace("[raft] ", ""))]);
    assert!(section.hints[0].text.starts_with("Consul: a cannot reach b "), "{:?}", section.hints);
}

#[test]
fn a_missing_quorum_takes_as_many_unreachable_peers_as_a_candidate_needs_votes() {
    for (peers, votes_needed, cause) in
        [(&[2][..], 2, "timeout"), (&[2, 3], 2, "no_quorum"), (&[2, 3], 3, "timeout"), (&[2, 3, 4], 3, "no_quorum")]
    {
        assert_eq!(rows(&text(failed_pre_votes(peers, votes_needed)))[0].cause, cause, "{peers:?}, {votes_needed}");
        assert_eq!(lacks_quorum(&failed_pre_votes(peers, votes_needed)), cause == "no_quorum");
    }
}

#[test]
fn etcds_quorum_size_and_tally_show_voters_that_the_log_does_not_name() {
    for (tally, cause) in [
        ("a [quorum:2] has received 1 MsgVoteResp votes and 0 vote rejections", "no_quorum"),
        ("a [quorum:3] has received 1 MsgVoteResp votes and 1 vote rejections", "timeout"),
        ("a has received 3 MsgPreVoteResp votes and 0 vote rejections", "timeout"),
    ] {
        let log = etcd(&[
            "a is starting a new election at term 4",
            "a became candidate at term 5",
            tally,
            "peer b became inactive",
            "peer c became inactive",
            "a is starting a new election at term 5",
        ]);
        assert_eq!(lacks_quorum(&log), cause == "no_quorum", "{tally}");
        assert_eq!(rows(&text(log))[0].cause, cause, "{tally}");
    }
}

#[test]
fn one_server_that_starts_in_a_later_term_does_not_show_a_cluster_start() {
    let campaign = |server: u8, term: u32| {
        nomad(&[
            &format!("{server} 00.000 {START}"),
            &format!("{server} 02.000 timeout "),
            &format!("{server} 02.000 Candidate term={term}"),
        ])
    };
    let cause = |log: String| rows(&text(log))[0].cause;
    assert_eq!(cause(campaign(1, 7)), "timeout");
    assert_eq!(cause(campaign(1, 2)), "startup");
    assert_eq!(cause(campaign(1, 7) + &campaign(2, 7)), "startup");
    for (term, expected) in [(0, "startup"), (2, "unknown")] {
        let start = format!("newRaft a [peers: [], term: {term}, commit: 0, applied: 0, lastindex: 0, lastterm: 0]");
        assert_eq!(cause(etcd(&[&start, "raft.node: a elected leader b at term 2"])), expected);
    }
}

#[test]
fn the_time_since_a_step_down_is_given_only_if_the_winner_logs_its_election() {
    let lost_quorum = ["a stepped down to follower since quorum is not active", "a became follower at term 4"];
    let deposed = [
        "a [term: 4] received a MsgAppResp message with higher term from b [term: 5]",
        "a became follower at term 5",
        "raft.node: a lost leader a at term 5",
    ];
    let (hears, wins) = ("raft.node: a elected leader c at term 5", "c became leader at term 5");
    for (step_down, ending, cause, duration) in [
        (&lost_quorum[..], hears, "quorum_lost", "unknown (2.0 s on a)"),
        (&lost_quorum[..], wins, "quorum_lost", "2.0 s since a stepped down"),
        (&deposed[..], hears, "higher_term", "unknown (1.0 s on a)"),
    ] {
        let row = rows(&text(etcd(&[step_down, &[ending]].concat()))).remove(0);
        assert_eq!((row.cause, &*row.cells[3]), (cause, duration));
    }
}

#[test]
fn a_step_down_on_the_new_leaders_heartbeat_is_not_the_cause_of_its_election() {
    let cause = |message: &str, ending: &[&str]| {
        let higher = format!("a [term: 4] received a {message} message with higher term from b [term: 5]");
        let deposed = ["a became leader at term 4", &higher, "a became follower at term 5"];
        rows(&text(etcd(&[&deposed[..], ending].concat())))[1].cause
    };
    assert_eq!(cause("MsgHeartbeat", &["raft.node: a changed leader from a to b at term 5"]), "unknown");
    let follows_later = ["raft.node: a lost leader a at term 5", "raft.node: a elected leader b at term 5"];
    assert_eq!(cause("MsgVote", &follows_later), "higher_term");
}

#[test]
fn hints_quote_the_error_of_json_with_spaces() {
    let line = |fields: &str| {
        format!(r#"{{"@module": "storage.raft", "@timestamp": "2025-06-02T08:00:00.000000Z", {fields}, "term": 5}}"#)
    };
    let state = line(r#""@message": "entering candidate state", "node": "Node at 192.0.2.1:8201 [Candidate]""#);
    for target in [r#""{Voter b 192.0.2.2:8201}""#, r#"{"Suffrage": 0, "ID": "b", "Address": "192.0.2.2:8201"}"#] {
        let failure = line(&format!(
            r#""@message": "failed to make requestVote RPC", "target": {target}, "error": "dial 192.0.2.2:8201: EOF""#
        ));
        let hint = only_section(&[("a.log", format!("{state}\n{failure}\n"))]).hints.remove(0).text;
        assert!(hint.contains("reach 192.0.2.2:8201") && hint.contains("“dial 192.0.2.2:8201: EOF”"), "{hint}");
    }
}

#[test]
fn a_shutdown_is_the_cause_if_a_later_line_shows_that_the_node_was_the_leader() {
    let signal = "received terminated signal, shutting down...";
    let start = "newRaft a [peers: [], term: 2, commit: 0, applied: 0, lastindex: 0, lastterm: 0]";
    let (transfer, successor) = ("a [term 2] starts to transfer leadership to b", "a elected leader b at term 3");
    assert_eq!(rows(&text(etcd(&[signal, transfer, successor])))[0].cause, "shutdown_transfer");
    assert_eq!(rows(&text(etcd(&[signal, start, transfer, successor])))[0].cause, "transfer");

    let cause = |first_lines: &[&str]| {
        let election = ["2 03.000 timeout 192.0.2.1:4647", "2 03.000 Candidate term=5", "2 03.100 Leader"];
        rows(&text(nomad(&[first_lines, &election].concat())))[0].cause
    };
    assert_eq!(cause(&["1 01.000 ==> Caught signal: interrupt", "1 02.000 Follower leader="]), "shutdown");
    assert_eq!(cause(&["1 01.000 Follower leader=", "1 02.000 ==> Caught signal: interrupt"]), "timeout");
    assert_eq!(cause(&["3 01.000 ==> Caught signal: interrupt", "3 02.000 Follower leader="]), "timeout");
}

#[test]
fn real_logs_show_a_shutdown_wherever_they_begin_before_it() {
    let clock = regex::Regex::new("[0-9]{2}:[0-9]{2}:[0-9]{2}").expect("valid");
    for name in [
        "etcd-json",
        "etcd-text",
        "etcd-3.1",
        "etcd-3.3",
        "etcd-3.4",
        "consul",
        "nomad-json",
        "nomad-text",
        "vault-json",
        "vault-text",
    ] {
        let files = cluster(name);
        let whole = import(&files);
        let section = &whole.sections[0];
        let time =
            |event: usize| section.clock.expect("a clock").time(section.trace.events[event].at_us)[..8].to_owned();
        let mut shutdowns = listed_elections(&section.trace, &section.calls)
            .into_iter()
            .zip(rows(&whole))
            .filter(|(_, row)| row.cause.starts_with("shutdown"));
        let (election, row) = shutdowns.next_back().expect(name);
        let mut cuts: Vec<_> = (0..=election.cause_event.expect("a signal")).map(time).collect();
        cuts.dedup();
        for cut in cuts {
            let excerpt = |text: &str| {
                let last_omitted = clock.find_iter(text).take_while(|time| time.as_str() < cut.as_str()).last();
                last_omitted.map_or(text, |time| text[time.end()..].split_once('\n').unwrap_or_default().1).to_owned()
            };
            let excerpts: Vec<_> = files.iter().map(|(file, text)| (file, excerpt(text))).collect();
            let found = rows(&import(&excerpts)).into_iter().find(|other| other.term == row.term);
            // Without its address, nothing connects the file of Consul's leader with the server that the others lost.
            let is_anonymous = name == "consul" && !excerpts[2].1.contains("Node at");
            let expected = if is_anonymous { "timeout" } else { row.cause };
            assert_eq!(found.map(|row| row.cause), Some(expected), "{name} from {cut}");
        }
    }
}

/// The cause of the last election, from statements at this many milliseconds after 08:00.
fn last_cause(lines: &[(u32, String)]) -> &'static str {
    let line = |(ms, statement): &(u32, String)| {
        format!("2025-06-02T08:{:02}:{:02}.{:03}Z [INFO] {statement}\n", ms / 60_000, ms / 1000 % 60, ms % 1000)
    };
    rows(&text(lines.iter().map(line).collect::<String>())).pop().expect("a row").cause
}

/// A statement of one peer of a TiKV region.
fn tikv(statement: &str, term: u32) -> String {
    format!(r#"["{statement}"] [term={term}] [raft_id=7] [region_id=6]"#)
}

fn tikv_start(term: u32, last_index: u32) -> String {
    format!(r#"[newRaft] ["last term"={term}] ["last index"={last_index}] [term={term}] [raft_id=7] [region_id=6]"#)
}

/// The peer campaigns in this term, and wins the next.
fn tikv_election(at_ms: u32, term: u32) -> [(u32, String); 2] {
    let victory = tikv(&format!("became leader at term {}", term + 1), term + 1);
    [(at_ms, tikv("starting a new election", term)), (at_ms, victory)]
}

#[test]
fn the_first_election_of_a_new_tikv_region_is_a_start() {
    for campaign_ms in [1, 12_000] {
        assert_eq!(last_cause(&[&[(0, tikv_start(5, 5))][..], &tikv_election(campaign_ms, 5)].concat()), "startup");
    }
}

#[test]
fn a_tikv_peer_that_may_have_had_a_leader_times_out() {
    assert_eq!(last_cause(&[&[(0, tikv_start(5, 80))][..], &tikv_election(12_000, 5)].concat()), "timeout");
    let follows = [(0, tikv_start(5, 5)), (5, tikv("became follower at term 6", 6))];
    assert_eq!(last_cause(&[follows, tikv_election(60_000, 6)].concat()), "timeout");
}

#[test]
fn a_node_that_campaigns_as_it_starts_has_not_timed_out() {
    let etcd_start = "newRaft a1 [peers: [], term: 9, commit: 80, applied: 0, lastindex: 80, lastterm: 9]";
    let etcd = [etcd_start, "a1 is starting a new election at term 9", "a1 became leader at term 10"];
    let raft_rs = [tikv_start(9, 80), tikv("starting a new election", 9), tikv("became leader at term 10", 10)];
    for [start, campaign, victory] in [etcd.map(str::to_owned), raft_rs] {
        let cause = |ms| last_cause(&[(0, start.clone()), (ms, campaign.clone()), (ms, victory.clone())]);
        assert_eq!((cause(1), cause(1_500)), ("unknown", "timeout"), "{start}");
    }
}
