//! Each step in the list has a specific name, which agrees with the state after it.

use super::facts::{id, named_nodes};
use super::report::Report;
use super::{disks, runs};
use crate::seeds::seeds;
use raftwerk::raft::RoleKind;
use raftwerk::reports::{StepFilter, listed_steps};
use raftwerk::session::Session;
use raftwerk::sim::Sim;

const PAUSED: StepFilter = StepFilter { has_last_event: true, has_future: false };

#[test]
fn every_event_has_a_specific_and_true_name() {
    let mut report = Report::default();
    for mut run in seeds(40).flat_map(|seed| [runs::random(seed), disks::random(seed, seed % 2 == 0)]) {
        run.names.clear();
        let end = run.position.min(400);
        let mut session = Session::from_run(run.rewound()).expect("the run opens");
        while session.position() < end && session.step_and_look() {
            let Some(event) = listed_steps(&session, PAUSED).pop() else { continue };
            let (sim, kind) = (session.sim(), event.name.replace(char::is_numeric, "N"));
            let node = || id(*named_nodes(&event.name).first().expect("a node"));
            let role = || sim.status(node()).map(|status| status.role);
            let term = |sim: &Sim| sim.status(node()).map(|status| status.epoch);
            let is_true = match kind.trim() {
                "An executor task ran" => false,
                "Node N crashed" | "Node N stopped" => sim.replica(node()).is_none(),
                "Node N was paused" => sim.is_paused(node()),
                "Node N resumed" => !sim.is_paused(node()),
                "Node N won the election" => matches!(role(), Some(RoleKind::Leader | RoleKind::Resigned)),
                "Node N started an election" => term(sim) > term(session.before().expect("a step")),
                "Node N started a pre-vote" => role() == Some(RoleKind::Prospective),
                "The network was partitioned" => sim.groups().last() > 0,
                "The network was healed" => sim.is_whole(),
                "Node N’s timer fired: next request" | "Node N’s timer fired: retry" => false,
                _ => true,
            };
            report.reach(kind.trim(), String::new);
            if !is_true {
                report.fault(&session, kind, || format!("{:?}", session.last_trace()));
            }
        }
    }
    let expected = [
        "A read was submitted",
        "A write was submitted",
        "Node N crashed",
        "Node N was paused",
        "Node N synced its disk",
        "Node N won the election",
    ];
    report.finish(expected.into_iter().map(str::to_owned));
}

#[test]
fn an_early_step_keeps_the_name_and_the_position_that_it_had() {
    let mut early = 0;
    for seed in seeds(40) {
        let mut session = Session::from_run(runs::random(seed)).expect("the run opens");
        let end = session.position();
        session.seek(end + 1_000);
        for step in listed_steps(&session, StepFilter::default()).into_iter().filter(|step| step.position <= end) {
            session.seek(step.position);
            assert_eq!(listed_steps(&session, PAUSED).pop(), Some(step), "seed {seed}");
            early += 1;
        }
    }
    assert!(early > 0);
}
