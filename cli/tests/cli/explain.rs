//! `why`, `outcomes` and `history`.

use crate::raftwerk;

const FIGURE_8: &str = "scenarios/figure-8d.json";

#[test]
fn why_explains_the_last_event_of_a_campaign_unless_asked_about_the_election() {
    let chain = raftwerk(&["why", "-", "--json"], "1.AAEDAQQA3AsBuBcC9AMPAAAFAQEIAwClkGsBl86mnAgQoXMDw").json();
    assert_eq!(chain["about"], "event");
    assert_eq!(chain["topics"], serde_json::json!(["event", "election"]));
}

#[test]
fn why_prints_numbered_events_and_rejects_a_topic_that_does_not_apply() {
    let text = raftwerk(&["why", FIGURE_8, "--about", "leader"], "").stdout;
    assert!(
        text.starts_with("Why was ") && text.contains("\n1. Event ") && text.contains("becomes the leader"),
        "{text}"
    );
    let finished = raftwerk(&["why", FIGURE_8, "--about", "violation"], "");
    assert_eq!((finished.status, finished.stdout.as_str()), (2, ""));
}

#[test]
fn outcomes_counts_every_run_and_links_to_each_outcome() {
    let scenario = r#"{"format":1,"protocol":{"classic":{}},"replicas":3}"#;
    let report = raftwerk(&["outcomes", "-", "--event", "1", "--runs", "50", "--json"], scenario).json();
    let outcomes = report["outcomes"].as_array().unwrap();
    assert_eq!(outcomes.iter().map(|value| value["count"].as_u64().unwrap()).sum::<u64>(), 50);
    for outcome in outcomes {
        let end = raftwerk(&["run", "-", "--json"], outcome["fragment"].as_str().unwrap()).json();
        assert_eq!(end["outcome"]["leader"]["node"], outcome["node"], "{outcome}");
    }
}

#[test]
fn history_exits_with_1_for_an_unreachable_state_and_with_2_for_an_unreadable_one() {
    for (logs, status) in [(["5 6 7", "5 8", "5 8"], 0), (["2 1", "1", "1"], 1), (["1 apple", "1", "1"], 2)] {
        assert_eq!(raftwerk(&[&["history"], &logs[..]].concat(), "").status, status, "{logs:?}");
    }
}
