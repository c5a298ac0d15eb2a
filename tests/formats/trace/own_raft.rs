//! Traces of course solutions, recorded and printed, and the mistakes that people make in their print statements.

use crate::trace::files::{import, path, replay_of, text};
use raftwerk::internal::page::logs::{scene, state_table};
use raftwerk::internal::report::SectionReport;
use raftwerk::internal::report::log_report as report;
use serde_json::{Value, json};
use std::collections::BTreeSet;

fn reports(file: &str) -> Vec<SectionReport> {
    report(&import(&[(file, std::fs::read(path(&format!("own-raft/{file}"))).expect("test data"))]))
}

fn codes(lines: &[&str]) -> Vec<&'static str> {
    report(&text(lines.join("\n")))[0].faults.iter().map(|fault| fault.code).collect()
}

#[test]
fn recorded_runs_give_the_expected_violations_hints_and_elections() {
    let expected: Value = serde_json::from_slice(&std::fs::read(path("own-raft/expected.json")).unwrap()).unwrap();
    for file in ["rpc-clean.log.gz", "rpc-bugs.log.gz", "rpc-stalls.log.gz"] {
        let (reports, runs) = (reports(file), expected[file].as_array().expect("runs"));
        assert_eq!(reports.len(), runs.len());
        for (report, run) in reports.iter().zip(runs) {
            let name = &report.title;
            assert_eq!((json!(name), json!(report.test)), (run["run"].clone(), run["test"].clone()));
            let first = report.faults.first().map(|fault| {
                let wanted = &run["first_violation"];
                let lines: Vec<_> = fault.evidence.iter().map(|at| json!(at.line)).collect();
                let cited: Vec<_> = wanted["evidence"].as_array().into_iter().flatten().filter(|it| lines.contains(it)).collect();
                let node: u8 = fault.node.parse().unwrap();
                let mut found = json!({"check": fault.code, "node": node, "term": fault.term, "line": fault.at.line, "evidence": cited});
                if fault.code == "lost_entries" {
                    found["after_restart"] = json!(fault.after_restart);
                }
                found
            });
            assert_eq!(json!(first), run["first_violation"], "{name}: {:#?}", report.faults.first());
            let hints = report.hints.iter().map(|it| {
                let node: u8 = it.node.parse().unwrap();
                let mut hint = json!({"hint": it.code, "node": node, "line": it.at.line, "term": it.term, "count": it.count, "prev_index": it.prev_index, "terms": it.terms});
                hint.as_object_mut().unwrap().retain(|_, value| !value.is_null());
                hint
            });
            assert_eq!(hints.collect::<Value>(), run["hints"], "{name}");
            let terms: BTreeSet<_> =
                report.elections.iter().filter(|row| row.leader.is_some()).map(|row| row.term).collect();
            assert_eq!(json!(terms.len()), run["leader_terms"], "{name}");
            let unchecked: Vec<_> = report.unchecked.iter().map(|it| it.code).collect();
            assert_eq!(unchecked, ["apply", "follower_commit"], "{name}");
        }
    }
}

#[test]
fn printed_runs_name_their_bugs_and_the_mistakes_in_their_print_statements() {
    let [snapshots, killed, placeholder, role, length, heartbeat, matched] =
        reports("printed.log.gz").try_into().unwrap();
    let notes = |report: &SectionReport, words: &str| report.notes.iter().filter(|note| note.contains(words)).count();
    for clean in [&snapshots, &placeholder, &role] {
        assert_eq!(clean.faults, [], "{}", clean.title);
    }
    assert_eq!((notes(&placeholder, "placeholder"), notes(&snapshots, "placeholder")), (1, 0));
    assert_eq!((notes(&killed, "killed instance"), notes(&role, "before the term was raised")), (1, 1));
    assert_eq!([&length, &heartbeat, &matched].map(|report| report.violations), [3, 2, 9]);
    assert!(length.faults[1].text.contains("(term 1, index 5)") && length.faults[1].text.contains("(term 2, index 2)"));
    assert!(heartbeat.faults[0].text.contains("accepts a heartbeat with prevLogIndex 18"));
    let first = &matched.faults[0];
    assert!(first.text.contains("acknowledged") && !first.text.contains("stored"), "{}", first.text);
    let acknowledged: Vec<_> = first.values[2..].iter().map(|it| it.value.as_str()).collect();
    assert_eq!(acknowledged, ["nothing in this term", "nothing in this term", "nothing in this term", "up to index 1"]);
}

#[test]
fn a_request_is_compared_with_the_state_on_its_own_line() {
    let trace = |last: u32| {
        let receive = format!(
            r#"{{"node":1,"last":{last},"event":"receive","message":{{"type":"append","from":0,"term":1,"index":9,"log_term":1,"entries":0}}}}"#
        );
        let accept = r#"{"node":1,"event":"send","message":{"type":"append_answer","to":0,"term":1,"ok":true}}"#;
        codes(&[r#"{"node":1,"term":1,"last":0}"#, &receive, accept])
    };
    assert_eq!((trace(9), trace(8)), (vec![], vec!["accepted_without_match"]));
}

#[test]
fn a_snapshot_explains_only_the_jump_to_its_own_index() {
    let trace = |next: u32| {
        codes(&[
            r#"{"node":1,"event":"start"}"#,
            r#"{"node":1,"event":"apply","index":1}"#,
            r#"{"node":1,"event":"receive","message":{"type":"snapshot","from":0,"term":1,"index":9}}"#,
            &format!(r#"{{"node":1,"event":"apply","index":{next}}}"#),
        ])
        .len()
    };
    assert_eq!([1, 2, 5, 9, 10, 11].map(trace), [1, 0, 1, 0, 0, 1]);
}

#[test]
fn two_senders_of_appends_in_one_term_are_two_leaders_even_without_ids() {
    let append =
        |node, term| format!(r#"{{"node":{node},"event":"send","message":{{"type":"append","to":0,"term":{term}}}}}"#);
    assert_eq!(codes(&[&append(1, 4), &append(2, 4)]), ["two_leaders"]);
    assert_eq!(codes(&[&append(1, 5), &append(2, 4)]), [""; 0]);
}

#[test]
fn ids_that_do_not_pair_requests_with_responses_are_ignored() {
    let grant = |id, to| {
        format!(
            r#"{{"node":0,"event":"send","message":{{"id":{id},"type":"vote_answer","to":{to},"term":4,"ok":true}}}}"#
        )
    };
    assert_eq!(codes(&[&grant("1", 1), &grant("2", 2)]), ["two_votes"]);
    assert_eq!(codes(&[&grant("\"a\"", 1), &grant("{}", 2)]), ["two_votes"]);
}

#[test]
fn a_grant_with_term_0_has_an_unknown_term() {
    let grant =
        |to| format!(r#"{{"node":0,"event":"send","message":{{"type":"vote_answer","to":{to},"term":0,"ok":true}}}}"#);
    assert_eq!(codes(&[&grant(1), &grant(2)]), [""; 0]);
}

#[test]
fn a_role_that_is_a_quoted_number_is_explained() {
    let import = text("{\"node\":1,\"term\":1}\n{\"node\":1,\"role\":'\\x02',\"term\":1}");
    assert!(import.rejections().next().unwrap().why.contains("%q"));
}

#[test]
fn violations_beyond_the_listed_ones_are_counted() {
    let leaders = |term| [1, 2].map(|node| format!("{{\"node\":{node},\"role\":\"leader\",\"term\":{term}}}\n"));
    let report = report(&text((1..=500).flat_map(leaders).collect::<String>())).remove(0);
    assert_eq!((report.violations, report.faults.len()), (500, 200));
}

#[test]
fn the_notes_of_the_recorder_are_repeated_once() {
    let note = "raftwerk recorder: Sync has no term\n";
    let notes = report(&text(format!("{note}{{\"node\":1,\"time\":1,\"term\":1}}\n{note}"))).remove(0).notes;
    assert_eq!(notes, ["The recorder reports: Sync has no term."]);
}

#[test]
fn a_stopped_node_has_the_same_name_in_every_panel() {
    let import = text(concat!(
        "{\"time\":1,\"node\":0,\"role\":\"leader\",\"term\":1}\n",
        "{\"time\":2,\"node\":0,\"event\":\"stop\"}\n",
        "{\"time\":3,\"node\":1,\"role\":\"leader\",\"term\":2}\n",
    ));
    assert_eq!(report(&import)[0].elections[1].cause_text, "node 0 stopped");
    let mut replay = replay_of(&import);
    replay.go_to(3);
    assert_eq!(scene(&replay).nodes[0].state_word, "stopped");
    assert_eq!(state_table(&replay, &Default::default()).variables[0].cells[0].value, "stopped");
}

#[test]
fn a_request_without_an_index_prevents_the_commit_checks_only_if_it_is_acknowledged() {
    let log = std::fs::read_to_string(path("own-raft/early-heartbeat.log")).unwrap();
    let result = |log: String| {
        let report = report(&text(log)).remove(0);
        (report.violations, report.unchecked.iter().any(|it| it.code == "commit"))
    };
    let logs = [log.replace("\"commit\":1", "\"commit\":2"), log.replace("false", "true"), log];
    assert_eq!(logs.map(result), [(1, false), (0, true), (0, false)]);
}

#[test]
fn late_lines_of_the_previous_test_do_not_repeat_the_next_one() {
    let log = std::fs::read_to_string(path("own-raft/late-line.log")).unwrap();
    let late = log.lines().find(|line| line.contains("2.0014")).unwrap();
    let stop = r#"{"time":2.0015,"node":1,"event":"stop"}"#;
    for lines in [late.to_owned(), stop.to_owned(), format!("{late}\n{stop}")] {
        let import = text(log.replace(late, &lines));
        let [_, second] = report(&import).try_into().unwrap();
        assert_eq!((second.title.as_str(), second.test), ("TestSecond", Some("passed")));
        assert!(matches!(&second.notes[..], [note] if note.contains("between")), "{:?}", second.notes);
        assert_eq!(import.between_tests, lines.lines().count());
    }
}

#[test]
fn a_reply_that_may_be_missing_does_not_excuse_committing_up_to_an_earlier_terms_entry() {
    let faults = reports("commits-old-term.log.gz").remove(0).faults;
    assert_eq!(faults.iter().map(|it| (it.code, it.at.line)).collect::<Vec<_>>(), [("commit_old_term", 414)]);
}

/// The same trace with other forms of its times, and with its keys in another order.
fn rewritten(log: &str) -> [String; 5] {
    let time = regex::Regex::new(r#""time":(\d+)\.(\d+)"#).unwrap();
    let sort_keys = |line: &str| {
        let Ok(mut value) = serde_json::from_str::<Value>(line) else { return format!("{line}\n") };
        value.sort_all_objects();
        format!("{value}\n")
    };
    [
        time.replace_all(log, r#""time":$1.${2}00"#).into_owned(),
        time.replace_all(log, r#""time":"$1.$2""#).into_owned(),
        time.replace_all(log, |it: &regex::Captures<'_>| format!(r#""time":{}"#, it[0][7..].parse::<f64>().unwrap()))
            .into_owned(),
        log.replace("\":", "\": "),
        log.lines().map(sort_keys).collect(),
    ]
}

#[test]
fn the_verdict_does_not_depend_on_how_times_and_keys_are_written() {
    let grant = |id| {
        format!(
            r#"{{"time":0.{id}000,"node":1,"event":"send","message":{{"type":"vote_answer","id":{id},"to":{id}0,"term":4,"ok":true}}}}"#
        )
    };
    let leader = |node| format!(r#"{{"time":0.5000,"node":{node},"role":"leader","term":7}}"#);
    let request = r#"{"time":0.0000,"node":1,"event":"send","message":{"type":"vote","id":1,"to":2,"term":1}}"#;
    let file = |name| std::fs::read_to_string(path(name)).unwrap();
    let recording = include_str!("../../../docs/tutorials/run.log");
    for (log, first_code) in [
        ([grant(1), grant(2)].join("\n"), Some("two_votes")),
        ([request.to_owned(), leader(1).replace("0.5000", "0.5"), leader(2)].join("\n"), Some("two_leaders")),
        (recording.to_owned(), Some("two_votes")),
        // The program's own lines are ignored.
        (
            file("own-raft/early-heartbeat.log").replacen("--- ", &format!("{}\n{}\n--- ", leader(1), leader(2)), 1),
            None,
        ),
        (file("own-raft/late-line.log"), None),
        (file("endings/vote-withheld.log"), None),
        (file("endings/nobody-campaigns.log"), None),
    ] {
        let verdict = |log: &str| -> Vec<_> {
            let sections = report(&text(log)).into_iter();
            sections.map(|it| (it.faults, it.hints, it.elections, it.unchecked, it.notes)).collect()
        };
        let expected = verdict(&log);
        assert_eq!(expected[0].0.first().map(|fault| fault.code), first_code, "{log:.300}");
        for other_form in rewritten(&log) {
            assert_eq!(verdict(&other_form), expected, "{other_form:.300}");
        }
    }
}
