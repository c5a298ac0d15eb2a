use crate::{finish, raftwerk, spawn, utf16};

const SCENARIO: &str = r#"{"format":1,"protocol":{"classic":{}},"replicas":3,"title":"Exercise #1"}"#;

#[test]
fn a_scenario_gives_the_same_run_in_every_form() {
    let expected = raftwerk(&["run", "-"], SCENARIO).stdout;
    assert!(expected.contains("\nLeader: Node "), "{expected}");
    let link = raftwerk(&["link", "-", "--base-url", "https://example.org/raft/"], SCENARIO).stdout;
    let fragment = link.trim().strip_prefix("https://example.org/raft/#").unwrap();
    assert_eq!(raftwerk(&["run", link.trim()], "").stdout, expected);
    assert_eq!(raftwerk(&["run", fragment], "").stdout, expected);
    assert_eq!(raftwerk(&["run", "-"], &link).stdout, expected);
    assert_eq!(raftwerk(&["run", "-"], utf16(SCENARIO)).stdout, expected);
}

#[test]
fn a_scenario_that_is_not_valid_text_is_refused() {
    let (start, end) = SCENARIO.split_once("Exercise").unwrap();
    let with_title = |title: &[u8]| [start.as_bytes(), title, end.as_bytes()].concat();
    let (windows_1252, gbk) = (with_title(b"ELEI\xc7\xc3O"), with_title(b"Raft\xd1\xa1\xbe\xd9"));
    for file in [windows_1252, gbk, utf16(SCENARIO)[2..].to_vec()] {
        let result = raftwerk(&["link", "-"], file);
        assert_eq!((result.status, result.stdout.as_str()), (2, ""));
        assert!(result.stderr.contains("<stdin> is not valid UTF-8 text; save it as UTF-8"), "{}", result.stderr);
    }
    assert_eq!(raftwerk(&["link", "-"], with_title("\u{fffd}".as_bytes())).status, 0);
}

#[test]
fn recorded_commands_are_replayed_to_the_end() {
    let run = raftwerk(&["run", "scenarios/figure-8d.json", "--json"], "");
    assert_eq!(run.status, 0);
    assert_eq!(run.json()["outcome"]["leader"], serde_json::json!({ "node": 5, "term": 5 }));
}

#[test]
fn json_lists_each_event_once_across_batches() {
    for count in [0, 1, 10_000, 10_001] {
        let run = raftwerk(&["run", "-", "--format", "json", "--events", &count.to_string()], SCENARIO).json();
        let steps = run["events"].as_array().unwrap().iter().map(|event| event["step"].as_str().unwrap());
        assert!(steps.eq((1..=count).map(|step| step.to_string())), "{count}");
    }
}

#[test]
fn a_time_limit_ends_the_run_at_the_last_event_before_it() {
    let events = |ms| raftwerk(&["run", "-", "--json", "--until-ms", ms], SCENARIO).json()["events"].take();
    let mut expected = events("9000").as_array().unwrap().clone();
    expected.retain(|event| event["at_us"].as_str().unwrap().parse::<u64>().unwrap() <= 5_000_000);
    assert!(!expected.is_empty());
    assert_eq!(events("5000").as_array(), Some(&expected));
}

#[test]
fn mermaid_output_is_a_sequence_diagram() {
    let diagram = raftwerk(&["run", "-", "--format", "mermaid", "--events", "20"], SCENARIO).stdout;
    assert!(diagram.starts_with("sequenceDiagram\n") && diagram.contains("%% Events: 20"), "{diagram}");
}

#[test]
fn a_diagram_that_mermaid_does_not_render_names_the_events_that_fit() {
    for (file, events, status) in [("scenarios/newcomer.json", "3000", 0), ("scenarios/kraft.json", "10001", 2)] {
        let diagram = |events: &str| raftwerk(&["run", file, "--format", "mermaid", "--events", events], "");
        let long = diagram(events);
        assert_eq!(long.status, status);
        let fitting: u64 = long.stderr.split_once("pass --events ").unwrap().1.trim().parse().unwrap();
        let [short, next] = [fitting, fitting + 1].map(|events| diagram(&events.to_string()));
        assert!(short.stdout.encode_utf16().count() <= 50_000 && short.stderr.is_empty(), "{}", short.stderr);
        assert!(next.stdout.encode_utf16().count() > 50_000 && next.stderr.starts_with("warning:"), "{}", next.stderr);
    }
}

#[test]
fn a_closed_pipe_is_not_an_error() {
    let mut child = spawn(&["run", "-"]);
    drop(child.stdout.take());
    let result = finish(child, SCENARIO);
    assert_eq!((result.status, result.stderr.as_str()), (0, ""));
}
