//! A correct recording gives no violation, whatever is removed from it or mixed into it.

use crate::seeds::seeds;
use crate::trace::files::try_import;
use crate::trace::recording::{Ids, Recording, number};
use raftwerk::internal::report::SectionReport;
use raftwerk::internal::report::log_report as report;
use raftwerk::raft::ReplicaId;
use raftwerk::sim::{Stream, scale};
use regex::Regex;

const FIELDS: [&str; 14] = [
    "time", "node", "event", "cut", "type", "id", "to", "from", "term", "index", "log_term", "entries", "commit", "ok",
];

const OWN_OUTPUT: [&str; 11] = [
    "Test: disconnecting node 2",
    "2026/01/01 10:00:00 node 1 is leader in term 7",
    r#"{"time":"2026-01-01T10:00:00Z","level":"INFO","msg":"tick","node":2,"term":0}"#,
    r#"{"node":0,"role":"leader","term":1}"#,
    r#"{"node":"S1","role":"leader","term":1,"group":7}"#,
    r#"{"node":1,"role":2}"#,
    r#"{"node":1,"event":"start"}"#,
    r#"{"time":1.5,"node":7,"event":"start"}"#,
    r#"{"node":1,"event":"send","message":{"type":"vote_answer","to":2,"term":1,"ok":true}}"#,
    "raft2026/01/01 10:00:00 INFO: 1 became leader at term 2",
    "    raft_test.go:31: waiting",
];

struct Case {
    name: String,
    ids: Ids,
    lines: Vec<String>,
    random: Stream,
}

impl Case {
    fn below(&mut self, end: usize) -> usize {
        scale(self.random.draw(), u32::try_from(end).expect("a short run")) as usize
    }

    /// The report on damaged lines, if any of them can be read.
    fn check(&self, lines: &[String], damage: &str) -> Option<SectionReport> {
        let log = format!("=== RUN   TestOne\nTest (3C): one ...\n{}\n--- PASS: TestOne (1.00s)\n", lines.join("\n"));
        let mut reports = report(&try_import(&[("", log)], "").ok()?);
        assert_eq!(reports.len(), 1, "{}, {damage}", self.name);
        assert!(reports[0].faults.is_empty(), "{}, {damage}: {:#?}", self.name, reports[0].faults[0]);
        reports.pop()
    }
}

fn cases() -> impl Iterator<Item = Case> {
    seeds(12).flat_map(|seed| {
        let mut lines = Recording::new(seed + 500, "", 500).lines(true);
        [Ids::Lines, Ids::Calls].map(|ids| {
            number(&mut lines, ids);
            let (lines, random) =
                (lines.iter().map(|it| it.1.clone()), Stream::of_link(seed, ReplicaId(3), ReplicaId(4)));
            Case { name: format!("seed {seed}, ids count {ids:?}"), ids, lines: lines.collect(), random }
        })
    })
}

fn unchecked(report: &SectionReport) -> Vec<&'static str> {
    report.unchecked.iter().map(|it| it.code).collect()
}

/// Whether whole calls are removed after a stop. If ids count calls, a killed node that uses up ids leaves the same gap.
fn looks_like_killed_node(lines: &[String], is_removed: &dyn Fn(usize) -> bool) -> bool {
    let call_id = |place: usize| lines[place].split_once("\"id\":").and_then(|(_, rest)| rest.split([',', '}']).next());
    let removed: Vec<usize> = (0..lines.len()).filter(|&place| is_removed(place)).collect();
    let is_continued = |&place: &usize| {
        call_id(place).is_some() && (place..lines.len()).any(|it| !is_removed(it) && call_id(it) == call_id(place))
    };
    let follows_stop = |&first: &usize| lines[..first].iter().any(|line| line.contains("\"stop\""));
    removed.first().is_some_and(follows_stop)
        && removed.iter().any(|&place| call_id(place).is_some())
        && !removed.iter().any(is_continued)
}

#[test]
fn removed_lines_give_no_violation_and_are_reported() {
    for mut case in cases() {
        let all = case.lines.clone();
        let is_request = |line: &String| line.contains("\"send\"") && !line.contains("_answer");
        let (first, last) = (all.iter().position(is_request).unwrap(), all.iter().rposition(is_request).unwrap());
        let (start, length) = (case.below(all.len()), 1 + case.below(40));
        let rate = [3, 20, 200][case.below(3)];
        let scattered: Vec<bool> = all.iter().map(|_| case.below(rate) == 0).collect();
        let is_success = |place: usize| all[place].contains("\"receive\"") && all[place].contains("\"ok\":true");
        let selections: [(&str, &dyn Fn(usize) -> bool); 6] = [
            ("a block", &|place| (start..start + length).contains(&place)),
            ("scattered lines", &|place| scattered[place]),
            ("delivered successes", &|place| place >= start / 2 && is_success(place)),
            ("all but the requests of votes", &|place| all[place].contains("\"vote") && !is_request(&all[place])),
            ("the lines of node 1", &|place| all[place].contains("\"node\":1,")),
            ("restarts", &|place| place > first && !all[place].contains("message")),
        ];
        for (damage, is_removed) in selections {
            let kept: Vec<_> = (0..all.len()).filter(|&it| !is_removed(it)).map(|it| all[it].clone()).collect();
            if case.ids == Ids::Calls && looks_like_killed_node(&all, is_removed) {
                continue;
            }
            let report = case.check(&kept, &format!("without {damage}")).expect("a report");
            let is_within = |place: usize| (first..place).any(|it| !is_removed(it) && is_request(&all[it]));
            let is_visible = (first..last).any(|it| is_removed(it) && !is_removed(last) && is_within(it));
            if case.ids == Ids::Lines && is_visible {
                assert!(unchecked(&report).contains(&"commit"), "{}, without {damage}", case.name);
            }
        }
    }
}

#[test]
fn removed_fields_give_no_violation_and_are_reported() {
    let pattern = |field| format!(r#""{field}":(?:\[[^\]]*\]|[^,}}]*),|,"{field}":[^,}}]*"#);
    let fields = FIELDS.map(|field| (field, Regex::new(&pattern(field)).unwrap()));
    for mut case in cases() {
        for (field, expression) in &fields {
            let rate = [1, 1, 10, 100][case.below(4)];
            let mut lines = case.lines.clone();
            for line in &mut lines {
                if case.below(rate) == 0 {
                    *line = expression.replace(line, "").into_owned();
                }
            }
            let Some(report) = case.check(&lines, &format!("without 1 in {rate} of {field}")) else { continue };
            let expected: &[&str] = match *field {
                "ok" => &["majority", "one_vote", "up_to_date", "replication", "commit"],
                "term" => &["one_leader", "one_vote", "replication", "commit"],
                "id" | "index" | "entries" => &["replication", "commit"],
                "log_term" => &["up_to_date", "replication"],
                "commit" => &["commit"],
                _ => &[],
            };
            let listed = unchecked(&report);
            let has_leader = case.lines.iter().any(|line| line.contains("\"append_answer\""));
            assert!(
                rate > 1 || !has_leader || expected.iter().all(|it| listed.contains(it)),
                "{}, {field}: {listed:?}",
                case.name
            );
        }
    }
}

#[test]
fn other_output_changes_nothing_unless_it_splits_a_line() {
    let result = |report: SectionReport| {
        let rows: Vec<_> = report.elections.iter().map(|row| row.cells.clone()).collect();
        (unchecked(&report), rows, report.nodes, report.test, report.notes)
    };
    for mut case in cases().filter(|case| case.ids == Ids::Lines) {
        let mut mixed = OWN_OUTPUT.map(str::to_owned).to_vec();
        for line in case.lines.clone() {
            mixed.extend(OWN_OUTPUT.get(case.below(100)).map(|&own| own.to_owned()));
            mixed.push(if case.below(50) == 0 { format!("tick {line}") } else { line });
        }
        assert_eq!(
            case.check(&mixed, "mixed").map(result),
            case.check(&case.lines, "intact").map(result),
            "{}",
            case.name
        );

        for _ in 0..4 {
            let (mut split, place) = (case.lines.clone(), case.below(case.lines.len()));
            let column = 1 + case.below(split[place].len() - 1);
            split[place].insert_str(column, "node 2 ticks\n");
            let report = case.check(&split, &format!("line {place} split at {column}")).expect("a report");
            // The last line is not needed to check the others.
            let is_last = place + 1 == split.len();
            assert!(is_last || unchecked(&report).contains(&"commit"), "{}: {}", case.name, split[place]);
        }
    }
}
