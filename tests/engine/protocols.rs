//! A scenario that is converted to the other protocol has the same faults at the same times.

use crate::common;
use crate::seeds::{is_quick, seeds};
use raftwerk::raft::{Family, ProtocolSettings};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::{Command, TraceEventKind};

/// What was done in a run, with its time, up to a time; only what can be said of any run.
fn done(run: Run, until_us: u64) -> Vec<(u64, Command)> {
    let mut session = Session::from_run(run).expect("it opens");
    let mut done = Vec::new();
    while session.next_due_us() <= until_us && session.step() {
        done.extend(session.last_step().iter().filter_map(|event| match event.kind {
            TraceEventKind::Command(command) if command.suits_any_run() => Some((event.at_us, command)),
            _ => None,
        }));
    }
    session.set_playhead(until_us);
    // What could not be done there was not forgotten either: it was tried when its time came.
    done.extend(session.skipped().map(|(plan, _)| (plan.at_us, plan.command)));
    done.sort_by_key(|&(at_us, action)| (at_us, format!("{action:?}")));
    done
}

#[test]
fn both_protocols_have_the_same_faults_at_the_same_times() {
    let mut compared = 0;
    for seed in seeds(60) {
        let run = common::faulty_run(seed, 400).run();
        let until_us = run.commands.last().map_or(0, |placed| placed.at_us);
        let other = run.under(run.protocol.family().other());
        let again = Run::from_link(&other.to_link());
        assert_eq!(again.as_ref().map(Option::as_ref), Ok(Some(&other)), "it fits into a link");
        let (theirs, mut ours) = (done(other, until_us), done(run.rewound(), until_us));
        ours.sort_by_key(|&(at_us, action)| (at_us, format!("{action:?}")));
        assert_eq!(ours, theirs, "seed {seed}");
        compared += ours.len();
    }
    assert!(compared > if is_quick() { 0 } else { 500 }, "{compared} faults");
}

#[test]
fn converting_to_kraft_and_back_keeps_the_seed_links_and_timeouts() {
    let newcomer = Run::newcomer();
    let kraft = newcomer.under(Family::KRaft);
    assert_eq!((kraft.seed, kraft.links, kraft.replicas), (newcomer.seed, newcomer.links, newcomer.replicas));
    let back = kraft.under(Family::Classic);
    let timeouts = |run: &Run| match &run.protocol {
        ProtocolSettings::Classic(settings) => (settings.election_min_ms, settings.election_max_ms),
        ProtocolSettings::KRaft(_) => panic!("it is the paper's"),
    };
    assert_eq!(timeouts(&back), timeouts(&newcomer));
}
