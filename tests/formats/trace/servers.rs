//! Each hashicorp/raft server is one node, whatever addresses it has, and has the same name everywhere.

use crate::trace::files::{case, cluster, fault_lines, import, leaders, replay_of, text};
use raftwerk::internal::page::logs::{narration, plain, sequence, state_table};
use raftwerk::internal::report::log_report as report;

/// Expands lines of the form `prefix minute statement argument...`. Address 1 is `10.0.0.1:8300`, and ID 1 is `s1`.
pub fn log(lines: &[&str]) -> String {
    let expand = |line: &&str| {
        let words: Vec<_> = line.split(' ').collect();
        let state = |role: &str| format!("entering {role} state: node=\"Node at 10.0.0.{}:8300 [{role}]\"", words[3]);
        let voters =
            || (1..).zip(&words[3..]).map(|(id, at)| format!("{{Suffrage:Voter ID:s{id} Address:10.0.0.{at}:8300}}"));
        let statements = match words[2] {
            "new" => vec!["initial configuration: index=0 servers=[]".to_owned()],
            "starts" => {
                vec![format!("initial configuration: index=1 servers=\"[{}]\"", voters().collect::<Vec<_>>().join(" "))]
            }
            "follows" => vec![state("follower")],
            "wins" => vec![format!("{} term={}", state("candidate"), words[4]), state("leader")],
            "misses" => {
                vec![format!("heartbeat timeout reached, starting election: last-leader-addr=10.0.0.{}:8300", words[3])]
            }
            other => panic!("{other}"),
        };
        let prefix = if words[0] == "-" { String::new() } else { format!("{} | ", words[0]) };
        statements
            .into_iter()
            .map(|it| format!("{prefix}2025-06-02T08:{}:00.000Z [INFO]  raft: {it}\n", words[1]))
            .collect::<String>()
    };
    lines.iter().map(expand).collect()
}

#[test]
fn a_pod_keeps_its_name_when_its_address_changes() {
    assert_eq!(text(case("pod-addresses.log")).nodes(), ["consul-1", "consul-2", "consul-3"]);
}

#[test]
fn an_address_belongs_to_the_pod_that_had_it_at_the_time() {
    let lines = [
        "a 00 wins 1 2",
        "b 00 follows 2",
        "a 10 follows 3",
        "b 11 follows 1",
        "b 12 wins 1 3",
        "a 20 misses 1",
        "a 20 wins 3 4",
    ];
    let import = text(log(&lines));
    assert_eq!((import.nodes(), leaders(&import).join(", ")), (vec!["a".into(), "b".into()], "2 a, 3 b, 4 a".into()));
    assert_eq!(report(&import)[0].elections[2].cause_text, "timeout waiting for b");
}

#[test]
fn a_file_without_prefixes_is_one_server_only_if_its_configuration_shows_the_move() {
    let moved = log(&["- 00 starts 1 2", "- 00 follows 1", "- 10 starts 1 2", "- 10 follows 7"]);
    assert_eq!(import(&[("a.log", moved)]).nodes(), ["10.0.0.2:8300", "a"]);
    let concatenated = log(&["- 00 starts 1 2", "- 00 follows 1", "- 10 starts 1 2", "- 10 follows 2"]);
    assert_eq!(import(&[("a.log", concatenated)]).nodes(), ["10.0.0.1:8300", "10.0.0.2:8300"]);
}

#[test]
fn servers_on_one_host_stay_apart() {
    let import = text(log(&["h 00 follows 1", "h 01 follows 2", "h 02 wins 1 5", "h 03 wins 2 5"]));
    assert_eq!((import.nodes().len(), fault_lines(&import)), (2, vec![6]));
}

#[test]
fn the_addresses_of_a_peer_without_a_log_are_joined_by_its_id() {
    let lines: Vec<_> =
        (10..50).flat_map(|at| [format!("- {at} starts 1 {at}"), format!("- {at} follows 1")]).collect();
    assert_eq!(text(log(&lines.iter().map(String::as_str).collect::<Vec<_>>())).nodes(), ["10.0.0.1:8300", "s2"]);
}

#[test]
fn a_rotated_file_without_an_address_belongs_to_the_server_of_the_other_files() {
    let files =
        [("a.log.1", log(&["- 00 follows 1"])), ("a.log", log(&["- 10 misses 2"])), ("b.log", log(&["- 00 wins 2 2"]))];
    let import = import(&files);
    assert_eq!((import.nodes().len(), import.understood, import.unattributed), (2, 4, None));
}

#[test]
fn the_headline_the_state_table_and_the_diagram_use_the_same_names() {
    let mut replay = replay_of(&import(&cluster("nomad-text")));
    replay.go_to(usize::MAX);
    let table = state_table(&replay, &Default::default());
    let columns: Vec<_> = table.nodes.into_iter().map(|(_, name)| name).collect();
    let lifelines: Vec<_> = sequence(&replay, 10).lifelines.into_iter().map(|line| line.name).collect();
    assert_eq!((&columns, &lifelines), (&replay.trace.names, &replay.trace.names));
    let headline = plain(&replay.trace, &narration(&replay).headline);
    assert!(columns.iter().any(|name| headline.starts_with(name)), "{headline}");

    let host = |number| format!("{{\"node\":\"production-eu-west-vault-{number}.internal.example.org\",\"term\":1}}\n");
    let mut replay = replay_of(&text(host(1) + &host(2)));
    replay.go_to(usize::MAX);
    assert_eq!(sequence(&replay, 10).lifelines[1].name, "…est-vault-2.internal.…");
}
