//! Experiments that keep the current moment, count split votes or sweep a value.

use crate::common::new_run;
use raftwerk::internal::experiment::{Design, Ending, Report, Study, Summary};
use raftwerk::raft::{Family, ReplicaId};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::{Command, LinkConditions};
use serde_json::json;

fn design(value: serde_json::Value) -> Design {
    serde_json::from_value(value).unwrap()
}

fn report(base: &Run, value: serde_json::Value) -> Report {
    let mut report = Report::new(Study::of(base, design(value)).unwrap());
    assert_eq!(report.advance(u64::MAX), Ok(true));
    report
}

fn wins(report: &Report, node: u8) -> f64 {
    Summary::of(report.trials()).winners.iter().find(|it| it.node == node).map_or(0.0, |it| it.share.share)
}

fn cluster() -> Session {
    Session::from_run(new_run(Family::Classic, 3, 1)).unwrap()
}

#[test]
fn about_18_percent_of_elections_split_the_vote() {
    let setting = json!({ "nodes": 5, "election_timeout_ms": [200, 300], "latency_ms": [20, 20] });
    let report = report(&Run::of(Family::Classic), json!({ "trials": 2_000, "settings": [setting] }));
    let share = Summary::of(report.trials()).split_vote.share;
    assert!((share - 0.181).abs() < 0.02, "{share}");
    assert!(report.trials().iter().all(|it| !it.is_split || it.terms > 1));
}

#[test]
fn a_typed_timer_and_the_current_links_are_kept() {
    let mut session = cluster();
    let conditions = LinkConditions { latency_min_us: 5_000, latency_max_us: 5_000, ..LinkConditions::default() };
    session.act(Command::SetLink { link: None, conditions }).unwrap();
    session.act(Command::SetTimeout { replica: ReplicaId(0), after_us: 10_000 }).unwrap();
    for keep_messages in [false, true] {
        let [new, kept] = [false, true].map(|keep_timers| {
            report(&session.run(), json!({ "preset": "current_moment", "trials": 200, "keep_timers": keep_timers, "keep_messages": keep_messages }))
        });
        assert!((0.2..0.5).contains(&wins(&new, 1)) && wins(&kept, 1) > 0.999, "{keep_messages}");
        assert!(kept.trials().iter().all(|it| it.commit_us <= 20_000), "{keep_messages}");
    }
}

#[test]
fn kept_messages_decide_an_election_in_progress_and_each_trial_opens() {
    let mut session = cluster();
    for id in [0, 1] {
        session.act(Command::RunNow { event: session.sim().campaign(ReplicaId(id)).unwrap() }).unwrap();
    }
    session.act(Command::Drop { from: ReplicaId(0), to: ReplicaId(2), number: 1, is_copy: false }).unwrap();
    let kept = report(&session.run(), json!({ "preset": "current_moment", "trials": 100, "keep_messages": true }));
    assert!(wins(&kept, 2) > 0.999);
    assert!(kept.trials().iter().any(|it| it.leaderless_us != kept.trials()[0].leaderless_us));
    let link = kept.study().trial_run(0, 7).unwrap().to_link();
    assert_eq!(Session::from_run(Run::from_link(&link).unwrap().unwrap()).unwrap().leader(), Some((ReplicaId(1), 1)));
    let other = json!({ "preset": "current_moment", "keep_messages": true, "settings": [{ "pre_vote": true }] });
    assert_eq!(Study::of(&session.run(), design(other)).unwrap_err().path, "settings[0].protocol");
}

#[test]
fn a_sweep_of_one_timeout_finds_where_its_node_stops_winning() {
    let sweep = json!({ "field": "node_timeout_ms", "node": 1, "from": 0, "to": 2_000 });
    let stretches =
        report(&cluster().run(), json!({ "preset": "cold_start", "trials": 100, "sweep": sweep })).stretches();
    // Both other timeouts are uniform in 1,000 to 2,000 ms, so both exceed 1,293 ms in half of the trials.
    assert_eq!((stretches[0].from, stretches[0].ending), (0, Some(Ending::Winner(1))));
    assert!((1_200..=1_300).contains(&stretches[0].to), "{stretches:?}");
    for (sweep, path) in [
        (json!({ "field": "latency_ms", "from": 5, "to": 5 }), "sweep.to"),
        (json!({ "field": "node_timeout_ms", "node": 4, "from": 1, "to": 5 }), "sweep.node_timeout.node"),
        (json!({ "field": "loss_percent", "from": 0, "to": 4_000_000_000_u32 }), "sweep.loss_percent"),
    ] {
        assert_eq!(Study::of(&cluster().run(), design(json!({ "sweep": sweep }))).unwrap_err().path, path);
    }
}
