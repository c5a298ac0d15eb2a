//! Logs of real, correct clusters. `truth.txt` beside each lists the faults that were injected.

use crate::seeds::seeds;
use crate::trace::files::{Files, cluster, fault_lines, faults, import, path, replay_of, table, try_import};
use crate::trace::student::Cluster;
use raftwerk::internal::page::logs::{leadership_timeline, narration, plain, scene, state_table};
use raftwerk::internal::report::log_report;
use raftwerk::raft::{ReplicaId, RoleKind};
use raftwerk::sim::{Stream, scale};
use raftwerk::trace::Verdict;
use regex::{Captures, Regex};

const CLUSTERS: [&str; 6] = ["etcd-json", "etcd-text", "consul", "etcd-3.1", "etcd-3.3", "etcd-3.4"];

fn joined(name: &str) -> String {
    cluster(name).into_iter().map(|(_, text)| text).collect()
}

#[test]
fn etcd_json_has_the_known_elections() {
    let import = import(&cluster("etcd-json"));
    let expected = [
        "2 | n2 | 23:00:57.950 | – | cluster start",
        "3 | n1 | 23:01:02.095 | 1.0 s to 4.2 s | connection to n2 lost",
        "4 | n2 | 23:01:10.473 | 4 ms to 5.3 s | timeout waiting for n1",
        "5 | n3 | 23:01:16.615 | 1 ms to 12 ms | n2 transferred leadership",
        "6 | n1 | 23:01:31.187 | 12.4 s to 14.6 s | connection to n3 lost; no quorum without n1, n3",
        "7 | n3 | 23:01:51.387 | 10 ms to 21 ms | n1 shut down and transferred leadership",
    ];
    assert_eq!(table(&import), expected);
    let rows = &log_report(&import)[0].elections;
    let detected: Vec<_> = rows.iter().filter_map(|row| row.since_detection_ms).collect();
    assert_eq!(detected, [15.0, 7.0, 12.0, 11_321.0, 15.0]);
    assert_eq!(rows[0].at.file, "n2.log");
    let line = cluster("etcd-json")[1].1.lines().nth(rows[0].at.line as usize - 1).map(str::to_owned);
    assert!(line.is_some_and(|line| line.contains("became leader at term 2")));
    assert_eq!(Verdict::of(&import.sections[0]).coverage.counted_elections, 6);
}

#[test]
fn etcd_text_has_the_known_elections() {
    let expected = [
        "2 | n2 | 23:00:59 | – | cluster start",
        "3 | n3 | 23:01:03 | at most 5 s | connection to n2 lost",
        "4 | n2 | 23:01:12 | at most 7 s | timeout waiting for n3",
        "5 | n3 | 23:01:18 | at most 1 s | n2 transferred leadership",
        "6 | n3 | 23:01:32 | 11 s to 15 s | connection to n3 lost; no quorum without n1, n3",
        "15 | n1 | 23:01:34 | 1 s to 3 s | n3 stepped down: n2 had a higher term",
        "16 | n2 | 23:01:43 | at most 1 s | n1 shut down and transferred leadership",
    ];
    assert_eq!(table(&import(&cluster("etcd-text"))), expected);
}

#[test]
fn consul_has_the_known_elections() {
    let expected = [
        "2 | n1 | 23:01:31.509 | – | cluster start",
        "5 | n2 | 23:01:46.153 | 2.2 s to 14.4 s | timeout waiting for n1",
        "7 | n3 | 23:02:05.138 | 1.4 s to 19.0 s | timeout waiting for n2",
        "9 | n1 | 23:02:17.514 | 3.0 s to 3.1 s | n3 shut down",
    ];
    assert_eq!(table(&import(&cluster("consul"))), expected);
}

/// These logs were written by `real-etcd.mjs`.
#[test]
fn the_table_agrees_with_the_leaders_that_etcd_reported() {
    for name in &CLUSTERS[3..] {
        let truth = std::fs::read_to_string(path(name).join("truth.txt")).expect(name);
        let reported: Vec<_> = truth.lines().filter_map(|line| Some(line.split_once("status: ")?.1)).collect();
        let rows = log_report(&import(&cluster(name))).remove(0).elections;
        let found: Vec<_> = rows.iter().map(|row| format!("{} leads term {}", row.cells[1], row.cells[0])).collect();
        assert_eq!(found, reported, "{name}");
        assert!(rows.iter().map(|row| row.cause).eq(["startup", "unreachable", "shutdown_transfer"]), "{name}");
    }
}

#[test]
fn the_report_does_not_depend_on_how_the_lines_are_packaged() {
    for name in CLUSTERS {
        let files = cluster(name);
        let wrapped = |wrap: fn(&str, &str) -> String| -> Files {
            let wrap =
                |(name, text): &(String, String)| text.lines().map(|line| wrap(&name[..2], line) + "\n").collect();
            files.iter().map(|file| (file.0.clone(), wrap(file))).collect()
        };
        let interleaved = |files: Files| {
            let mut lines: Vec<_> = files.iter().flat_map(|(_, text)| text.split_inclusive('\n').enumerate()).collect();
            lines.sort_by_key(|&(number, _)| number);
            vec![(String::new(), lines.into_iter().map(|(_, line)| line).collect())]
        };
        let forms: [(&str, Files); 9] = [
            (
                "newest line first",
                files.iter().map(|(name, text)| (name.clone(), text.split_inclusive('\n').rev().collect())).collect(),
            ),
            ("reversed", files.iter().rev().cloned().collect()),
            ("twice", [files.clone(), files.clone()].concat()),
            ("concatenated", vec![(String::new(), joined(name))]),
            ("docker", wrapped(|_, line| serde_json::json!({ "log": line, "stream": "stderr" }).to_string())),
            ("compose", interleaved(wrapped(|node, line| format!("\x1b[36m{node}  | \x1b[0m{line}")))),
            ("kubectl", interleaved(wrapped(|node, line| format!("[pod/{node}/main] {line}")))),
            ("syslog", interleaved(wrapped(|node, line| format!("Dec 24 23:00:00 {node} unit[7]: {line}")))),
            (
                "journal",
                interleaved(wrapped(|node, line| {
                    serde_json::json!({ "_HOSTNAME": node, "MESSAGE": line }).to_string()
                })),
            ),
        ];
        let expected = table(&import(&files));
        for (form, files) in forms {
            let import = import(&files);
            // The last line before a restart is only found in reading order, so the bounds may be wider otherwise.
            let compared = |table: &[String]| -> Vec<Vec<String>> {
                let is_compared = |&(column, _): &(usize, &str)| column != 3 || form != "newest line first";
                let cells =
                    |row: &String| row.split(" | ").enumerate().filter(is_compared).map(|it| it.1.to_owned()).collect();
                table.iter().map(cells).collect()
            };
            assert_eq!(
                (compared(&table(&import)), fault_lines(&import)),
                (compared(&expected), vec![]),
                "{name}, {form}"
            );
        }
    }
}

#[test]
fn the_cluster_view_shows_outages_and_nothing_false() {
    let mut replay = replay_of(&import(&cluster("etcd-json")));
    let outage = replay.elections[4];
    let middle_us = replay.trace.events[outage.event].at_us - 6_000_000;
    replay.go_to(replay.at(middle_us));
    assert_eq!(plain(&replay.trace, &narration(&replay).headline), "There is no leader.");
    let silent: Vec<_> = scene(&replay).nodes.iter().map(|node| node.state_word == "silent").collect();
    assert_eq!(silent, [true, false, true], "n4 has not joined yet");
    assert!(leadership_timeline(&replay).periods.iter().all(|it| !(it.span_us.0..it.span_us.1).contains(&middle_us)));
    for position in 0..=replay.trace.events.len() {
        replay.go_to(position);
        let (scene, narration) = (scene(&replay), narration(&replay));
        let leaders = scene.nodes.iter().filter(|node| node.role == Some(RoleKind::Leader)).count();
        assert!(leaders == usize::from(replay.leadership().is_some()), "at {position}");
        assert!(scene.flights.iter().all(|flight| flight.lost.is_none()));
        let variables = state_table(&replay, &Default::default()).variables;
        let last_indexes = variables.iter().find(|row| row.name == "lastLogIndex").unwrap();
        assert!(
            replay.leadership().is_none_or(|it| it.event + 1 == position)
                || last_indexes.cells.iter().all(|cell| cell.value == "?")
        );
        let says = plain(&replay.trace, &narration.headline.and(narration.brief));
        assert!(!says.contains("one votes"), "{says}");
        assert!(!(says.contains("n1 receives") && says.ends_with("from n1.")), "{says}");
    }
    let is_paired = |it: &&raftwerk::trace::MessageInFlight| matches!(&replay.trace.events[it.ends()].what, raftwerk::trace::EventKind::Receive(vote) if vote.from == it.message.from);
    assert!(replay.flying.iter().filter(|it| it.message.is_answer).filter(is_paired).count() >= 6);
}

/// Skews each clock, cuts each log at both ends, rotates it, drops files, and shuffles the rest.
fn damage(files: &Files, clock: &Regex, seed: u64) -> Files {
    let mut random = Stream::of_link(seed, ReplicaId(0), ReplicaId(1));
    let mut below = |end: usize| scale(random.draw(), u32::try_from(end).expect("small")) as usize;
    let mut damaged = Files::new();
    for (name, text) in files {
        let skew_s = [0, 1, 7, 600][below(4)];
        let text = clock.replace_all(text, |time: &Captures<'_>| {
            let seconds = (2..=4).fold(0, |sum, part| sum * 60 + time[part].parse::<u32>().expect("digits")) + skew_s;
            format!("{}{:02}:{:02}:{:02}", &time[1], seconds / 3600, seconds / 60 % 60, seconds % 60)
        });
        let (start, end) = (below(2) * below(text.len() / 2), text.len() - below(2) * below(text.len() / 2));
        let lines: Vec<_> =
            text[text.floor_char_boundary(start)..text.floor_char_boundary(end)].split_inclusive('\n').collect();
        for (age, piece) in lines.chunks(lines.len() / 4 + 1 + below(lines.len() + 1)).rev().enumerate() {
            if below(6) > 0 {
                damaged.insert(below(damaged.len() + 1), (format!("{name}.{age}"), piece.concat()));
            }
        }
    }
    damaged
}

/// The log of a correct course implementation, with times and one file per node.
fn course(seed: u64) -> Files {
    let mut cluster = Cluster::new(seed, None);
    (0..300).for_each(|_| cluster.step());
    let mut files = std::collections::BTreeMap::<String, String>::new();
    for (place, line) in cluster.lines.iter().enumerate() {
        let node = serde_json::from_str::<serde_json::Value>(line).expect("JSON")["node"].to_string();
        *files.entry(node).or_default() += &format!("2025/03/04 10:00:{:02}.{:02} {line}\n", place / 100, place % 100);
    }
    files.into_iter().collect()
}

#[test]
fn damaged_logs_of_correct_clusters_have_no_findings() {
    let clock = Regex::new("([T ])([0-9]{2}):([0-9]{2}):([0-9]{2})").expect("valid");
    let mut checked = 0;
    for seed in seeds(40) {
        for (name, files) in CLUSTERS.map(|name| (name, cluster(name))).into_iter().chain([("course", course(seed))]) {
            let Ok(import) = try_import(&damage(&files, &clock, seed), "") else { continue };
            let is_clean = import.sections.iter().all(|section| faults(section).is_empty());
            assert!(is_clean, "{name}, seed {seed}: {:?}", log_report(&import)[0].faults);
            checked += 1;
        }
    }
    assert!(checked > seeds(40).count() as u64 * CLUSTERS.len() as u64, "most damaged logs are still readable");
}
