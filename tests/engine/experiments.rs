//! Experiments, and the rule variants in files and links.

use crate::seeds::seeds;
use raftwerk::hunt::{RandomSearch, SearchCriteria};
use raftwerk::internal::experiment::{Distribution, Measure, Report, Study, Summary};
use raftwerk::internal::report::wording;
use raftwerk::raft::{Family, Impact, RuleChange, Variant};
use raftwerk::scenario::{Code, InputError, Run};
use raftwerk::session::Session;
use raftwerk::sim::Command;
use serde_json::{Value, json};
use std::collections::BTreeMap;

use crate::properties::script::{Script, id, raft};

fn study(base: &Run, design: Value) -> Result<Study, InputError> {
    Study::of(base, serde_json::from_value(design).expect("a design"))
}

fn played(base: &Run, design: Value) -> Report {
    let mut report = Report::new(study(base, design).expect("a valid design"));
    assert_eq!(report.advance(u64::MAX), Ok(true));
    report
}

fn standard() -> Run {
    Run::of(Family::Classic)
}

fn distributions(report: &Report, measure: Measure) -> Vec<Distribution> {
    report.settings().map(|(_, trials)| Distribution::of(trials, measure).expect("it was measured")).collect()
}

/// The first election has one candidate if all other timeouts exceed the shortest by more than the latency. With n
/// nodes, R equally likely timeouts and a latency of d, that has the probability n/R · Σ ((R − k − d − 1)/R)^(n−1), over
/// the shortest timeout k. A tie at exactly d is a second candidate, because timers fire before messages arrive.
#[test]
fn the_share_of_uncontested_elections_agrees_with_its_formula() {
    let setting = json!({"election_timeout_ms": [150, 300], "latency_ms": [10, 10]});
    let report = played(&standard(), json!({"preset": "cold_start", "trials": 4_000, "settings": [setting]}));
    let expected: f64 = (0..140).map(|shortest| 5.0 / 150.0 * (f64::from(139 - shortest) / 150.0).powi(4)).sum();
    let measured = Summary::of(report.trials()).one_candidate;
    assert!((measured.low..measured.high).contains(&expected), "{measured:?} against {expected}");
    assert!(measured.high - measured.low < 0.03);
}

#[test]
fn figure_16_reaches_the_conclusions_of_the_paper() {
    let report = played(&standard(), json!({"preset": "figure_16", "trials": 200}));
    let medians: Vec<f64> =
        distributions(&report, Measure::Leaderless).iter().map(|it| it.p50.unwrap_or(f64::INFINITY)).collect();
    let [fixed, narrow, wider, _, short] = medians[..] else { panic!("five settings") };
    assert!(
        fixed > 10_000.0 && narrow < fixed / 4.0 && wider < narrow && wider < 300.0 && short < 100.0,
        "{medians:?}"
    );
    for (_, trials) in report.settings() {
        assert!(
            trials.iter().filter_map(|it| it.winner).all(|node| matches!(node, 2 | 3)),
            "an outdated log cannot win"
        );
    }
}

#[test]
fn fixed_latencies_give_the_exact_commit_latency() {
    let settings = json!([{"latency_ms": [10, 10]}, {"latency_ms": [10, 10], "quorum": {"election": 5, "commit": 1}}]);
    let report = played(&standard(), json!({"preset": "steady_writes", "trials": 5, "settings": settings}));
    let latencies: Vec<_> = distributions(&report, Measure::CommitLatency).iter().map(|it| it.p50).collect();
    assert_eq!(latencies, [Some(20.0), Some(0.0)]);
}

#[test]
fn every_trial_opens_as_the_run_that_was_measured() {
    let mut moment = raft(5, json!({}));
    assert!(moment.elect(id(1)));
    moment.crash(1);
    for preset in
        ["cold_start", "leader_crash", "steady_writes", "lossy_network", "log_repair", "figure_16", "current_moment"]
    {
        let other = if preset == "figure_16" { json!({"pre_vote": true}) } else { json!({"protocol": "kraft"}) };
        let report = played(&moment.run(), json!({"preset": preset, "trials": 4, "seed": 9, "settings": [{}, other]}));
        for (setting, (_, trials)) in report.settings().enumerate() {
            for (number, trial) in (0..).zip(trials) {
                let fragment = report.study().trial_run(setting, number).unwrap().to_link();
                let session = Session::from_run(Run::from_link(&fragment).unwrap().unwrap()).unwrap();
                assert_eq!(
                    (session.difference(), session.position(), trial.is_limited),
                    (None, trial.events, false),
                    "{preset}"
                );
                assert!(trial.winner.is_none_or(|node| session.leader().is_some_and(|(leader, _)| leader == id(node))));
                let crashed_us =
                    session.commands().iter().find(|it| matches!(it.command, Command::Crash { .. })).map(|it| it.at_us);
                if preset == "figure_16" {
                    assert_eq!(Some(session.playhead_us() - trial.leaderless_us), crashed_us);
                }
            }
        }
    }
}

#[test]
fn trials_that_reach_the_limit_are_counted_and_give_no_percentile() {
    let report = played(&standard(), json!({"preset": "cold_start", "trials": 3, "settings": [{"loss_percent": 100}]}));
    let result = &report.to_json()["results"][0];
    assert_eq!((&result["limited"]["count"], &result["leaderless_ms"]["p50"]), (&json!(3), &Value::Null));
    assert_eq!(report.to_csv().lines().nth(2), Some("1,1,true,false,,,,,,"));
}

#[test]
fn exceeded_limits_and_unsupported_settings_are_rejected_by_name() {
    for (design, path) in [
        (json!({"trials": 10_001}), "trials"),
        (json!({"trials": 0}), "trials"),
        (json!({"settings": vec![json!({}); 7]}), "settings"),
        (json!({"settings": [{}, {"nodes": 26}]}), "settings[1].replicas"),
        (json!({"settings": [{"protocol": "kraft", "change": "volatile_term"}]}), "settings[0].change"),
        (json!({"settings": [{"protocol": "kraft", "quorum": {"election": 3, "commit": 3}}]}), "settings[0].quorum"),
        (json!({"preset": "figure_16", "settings": [{"protocol": "kraft"}]}), "settings[0].protocol"),
    ] {
        assert_eq!(study(&standard(), design).unwrap_err().path, path);
    }
    assert_eq!(Study::check_events(200_000_001).unwrap_err().code, Code::TooMuch);
}

#[test]
fn a_change_survives_files_and_links_and_marks_the_run() {
    let quorum = json!({"quorum": {"election": 3, "commit": 2}});
    for settings in Variant::ALL.iter().map(|it| json!({"variants": [it.name()]})).chain([quorum]) {
        let session = raft(4, settings.clone());
        let scenario = session.run();
        assert_eq!(scenario.protocol.changes().len(), 1, "{settings}");
        assert_eq!(Run::from_json(&scenario.to_json()).as_ref(), Ok(&scenario));
        assert_eq!(Run::from_link(&scenario.to_link()), Ok(Some(scenario)));
        assert_eq!(wording::changed_rules_notice(&session).0, "not Raft: changed rules");
    }
}

#[test]
fn unsupported_combinations_of_changes_are_rejected() {
    for (settings, says) in [
        (
            json!({"variants": ["volatile_term", "volatile_vote"]}),
            "volatile_term and volatile_vote change the same rule",
        ),
        (json!({"variants": ["longest_log_wins"], "off": ["compare_logs"]}), "change the same rule"),
        (
            json!({"variants": ["no_reset_on_append"], "reads": "lease", "rules": {"check_quorum": true}}),
            "during the lease",
        ),
        (json!({"quorum": {"election": 5, "commit": 2}}), "5 is not between 1 and 4"),
        (json!({"quorum": {"election": 3, "commit": 2}, "newcomers": [4]}), "fixed membership"),
    ] {
        let error = Run::from_json(&json!({"format": 1, "replicas": 4, "protocol": {"classic": settings}}).to_string())
            .unwrap_err();
        assert!(error.message.contains(says), "{error}");
    }
}

#[test]
fn each_unsafe_variant_has_a_stored_counterexample() {
    let stored: BTreeMap<String, String> =
        serde_json::from_str(include_str!("../../lessons/rules/variants.json")).unwrap();
    for variant in Variant::ALL.iter().filter(|it| it.impact() == Impact::Unsafe) {
        let mut session = Session::from_run(Run::from_link(&stored[variant.name()]).unwrap().unwrap()).unwrap();
        while session.commands().iter().any(|it| it.step >= session.position()) && session.step() {}
        assert_eq!(session.base().protocol.changes(), [RuleChange::Variant(*variant)]);
        assert!(!session.sim().violations().is_empty(), "{variant:?}");
    }
}

/// Each seed stands for 20,000 events of search.
#[test]
fn the_other_variants_survive_a_search() {
    for variant in Variant::ALL.iter().filter(|it| it.impact() != Impact::Unsafe) {
        let wanted = SearchCriteria { rule_change: Some(variant.name().to_owned()), ..SearchCriteria::default() };
        let found = RandomSearch::new(wanted, 1 << 40).search(20_000 * seeds(5).count() as u64);
        assert!(found.is_none(), "{variant:?}: #{}", found.unwrap().run.to_link());
    }
}
