//! Each event on the timeline has a specific name, which agrees with the state after it.

use super::facts::{id, named_nodes};
use super::report::Report;
use super::{disks, runs};
use crate::seeds::seeds;
use raftwerk::reports::nearby_events;
use raftwerk::session::Session;

#[test]
fn every_event_has_a_specific_and_true_name() {
    let mut report = Report::default();
    for mut run in seeds(40).flat_map(|seed| [runs::random(seed), disks::random(seed, seed % 2 == 0)]) {
        run.names.clear();
        let end = run.position.min(400);
        let mut session = Session::from_run(run.rewound()).expect("the run opens");
        while session.position() < end && session.step() {
            let Some(event) = nearby_events(&session, true, false).pop() else { continue };
            let (sim, kind) = (session.sim(), event.name.replace(char::is_numeric, ""));
            let node = || id(*named_nodes(&event.name).first().expect("a node"));
            let is_true = match kind.trim() {
                "executor task" => false,
                "crashes" | "stops" => sim.replica(node()).is_none(),
                "pauses" => sim.is_paused(node()),
                "resumes" => !sim.is_paused(node()),
                "partition" => sim.groups().last() > 0,
                "network heals" => sim.is_whole(),
                _ => true,
            };
            report.reach(kind.trim(), String::new);
            if !is_true {
                report.fault(&session, kind, || format!("{:?}", session.last_trace()));
            }
        }
    }
    report.finish(["read", "write", "crashes", "pauses", "has synced"].into_iter().map(str::to_owned));
}
