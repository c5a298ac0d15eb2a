//! However a run is started, it has the current rules, and its link keeps them.

use crate::raftwerk;
use raftwerk::hunt::{minimal_cluster, random_cluster};
use raftwerk::internal::experiment::{Design, Study};
use raftwerk::internal::page::logs::{EXAMPLE, ImportedLogs};
use raftwerk::internal::page::{Network, new_cluster, usual_sandbox};
use raftwerk::internal::setup::{Table, evaluate};
use raftwerk::raft::classic::ClassicSettings;
use raftwerk::raft::{Family, ProtocolSettings, ReplicaId};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::{ClientOptions, Command, LinkConditions, Outcome};
use serde_json::{Value, json};

fn opened(link: &str) -> Run {
    Run::from_link(link).unwrap().unwrap()
}

fn printed_link(fragment: &Value) -> Run {
    opened(fragment.as_str().unwrap())
}

/// The runs that start without a scenario, each with the way in which it was started.
fn runs_without_scenario() -> Vec<(&'static str, Run)> {
    let mut runs = Vec::new();
    for family in Family::ALL {
        runs.extend([
            ("the sandbox", usual_sandbox(family)),
            ("New cluster", new_cluster(family, 3, Network::Good, 1)),
            ("Run::of", Run::of(family)),
            ("Run::new", Run::new(ProtocolSettings::of(family), 3, 1)),
            ("the other protocol", Run::of(family.other()).under(family)),
            ("an exhaustive search", minimal_cluster(family, None).unwrap()),
            ("an experiment", Study::of(&Run::of(family), Design::default()).unwrap().trial_run(0, 0).unwrap()),
            ("a state table", evaluate(&Table::empty(&Run::of(family))).run.unwrap()),
        ]);
    }
    // `new Simulation()` in the package.
    runs.push(("Run::newcomer", Run::newcomer()));

    let old_run = Run::new(ProtocolSettings::Classic(ClassicSettings::original()), 3, 1);
    let table_of_old_run = Table::at_moment(&Session::from_run(old_run).unwrap());
    runs.push(("a state table of an old run", evaluate(&table_of_old_run).run.unwrap()));

    let from_log = ImportedLogs::new(EXAMPLE).unwrap().take_over().unwrap().unwrap();
    runs.push(("a log", from_log.session.run()));

    // A search also draws clusters of one node and bad networks, in which a repair cannot be expected.
    let searched = (0..20).map(random_cluster).filter(|run| run.replicas >= 3);
    runs.extend(searched.map(|run| ("a random search", Run { links: LinkConditions::default(), ..run })));

    let trial = raftwerk(&["experiment", "--open", "1,1", "--json"], "").json();
    runs.push(("the command's experiment", printed_link(&trial["fragment"])));
    runs
}

fn wait(session: &mut Session, seconds: u64) {
    let end_us = session.playhead_us() + seconds * 1_000_000;
    while session.next_due_us() <= end_us && session.step_unseen() {}
    session.set_playhead(end_us);
}

fn log_end(session: &Session, node: ReplicaId) -> u64 {
    session.sim().status(node).unwrap().end_offset
}

/// Reads if `has_read`, wipes a follower and writes. The read must be answered, and the follower repaired.
fn check_read_and_repair(way: &str, run: Run, has_read: bool) {
    let mut session = Session::from_run(run).unwrap();
    wait(&mut session, 30);
    if has_read {
        session.act(Command::AddClient { options: ClientOptions::default() }).unwrap();
        session.act(Command::ClientRead { client: 0, key: 0 }).unwrap();
        wait(&mut session, 20);
        let read = session.sim().clients()[0].requests().next_back().unwrap();
        assert!(matches!(read.outcome, Outcome::Acknowledged { .. }), "{way}: the read is {:?}", read.outcome);
    }
    let (leader, term) = session.leader().expect(way);
    let write = Command::Append { replica: leader, key: 0, value: 1, count: 1 };
    session.act(write).unwrap();
    wait(&mut session, 10);

    let has_the_write = |&node: &ReplicaId| {
        node != leader && session.sim().status(node).is_some() && log_end(&session, node) == log_end(&session, leader)
    };
    let replica = session.sim().ids().find(has_the_write).expect(way);
    let wipe = [Command::Crash { replica, keep_unflushed: false }, Command::Restart { replica, is_wiped: true }];
    session.act_all(&wipe).unwrap();
    session.act(write).unwrap();
    wait(&mut session, 30);
    // Under the old rules, the next leader would repair the follower too.
    assert_eq!(session.leader(), Some((leader, term)), "{way}");
    assert_eq!(log_end(&session, replica), log_end(&session, leader), "{way}");
}

#[test]
fn every_new_run_answers_a_read_and_repairs_a_wiped_follower() {
    let mut runs: Vec<_> =
        runs_without_scenario().into_iter().map(|(way, run)| (way, run.protocol.answers_clients(), run)).collect();
    // A scenario has no no-op by default, so its read would wait for a write.
    let plan = json!({ "at_us": "1000", "command": "heal" });
    for (way, scenario) in [
        ("a scenario", json!({ "format": 1, "protocol": { "classic": {} } })),
        ("a scenario with a plan", json!({ "format": 1, "protocol": { "classic": {} }, "plans": [plan] })),
        (
            "a scenario with a plan and a disabled rule",
            json!({ "format": 1, "protocol": { "classic": { "off": ["catch_up"] } }, "plans": [plan] }),
        ),
    ] {
        runs.push((way, false, Run::from_json(&scenario.to_string()).unwrap()));
    }
    for (way, has_read, run) in runs {
        check_read_and_repair(&format!("the link of {way}"), opened(&run.to_link()), has_read);
        check_read_and_repair(way, run, has_read);
    }
}
