//! Audits the predictions that are made at random moments of a run.

use super::report::Report;
use super::{commits, disks, outcomes, previews, runs, staging, wording};
use crate::properties::random::Random;
use crate::properties::tables::{cluster, disturb};
use crate::seeds::seeds;
use raftwerk::raft::{Family, RoleKind};
use raftwerk::session::Session;
use raftwerk::sim::MarkKind;

/// A moment of a run with any faults, rules and disks, usually soon after a node has become a candidate.
pub fn moment(seed: u64, random: &mut Random) -> Session {
    let mut session = match seed % 5 {
        0 => crate::histories::reached(seed / 5),
        1 => crate::outcomes::ordinary_election(seed / 5),
        2 => Session::from_run(runs::random(seed / 5)).unwrap(),
        3 => Session::from_run(runs::changed(seed / 5)).unwrap(),
        _ => Session::from_run(disks::random(seed / 5, false)).unwrap(),
    };
    let campaigns =
        session.marks().iter().filter(|it| matches!(it.kind, MarkKind::Became { role: RoleKind::Candidate, .. }));
    let steps: Vec<u64> = campaigns.map(|mark| mark.step).chain([session.position()]).collect();
    session.seek((random.pick(&steps) + u64::from(random.below(5))).min(session.position()));
    session.forget_ahead();
    session
}

#[test]
fn outcomes_describe_their_runs_and_are_not_refuted() {
    let mut report = Report::default();
    for seed in seeds(400) {
        let mut random = Random::new(seed);
        outcomes::audit(&moment(seed, &mut random), &mut random, &mut report);
    }
    report.finish(outcomes::expected());
}

#[test]
fn previews_and_texts_are_true_under_any_rules() {
    let mut report = Report::default();
    for seed in seeds(400) {
        let mut random = Random::new(seed);
        let session = moment(seed, &mut random);
        wording::audit_moment(&session, &mut report);
        previews::audit(session, &mut random, &mut report);
    }
    for seed in seeds(20) {
        previews::audit(staging::overtaken_entries(seed), &mut Random::new(seed), &mut report);
    }
    report.finish(previews::expected().chain(wording::expected()));
}

#[test]
fn an_uncommitted_entry_says_whether_it_can_still_commit() {
    let mut report = Report::default();
    for seed in seeds(200) {
        let mut random = Random::new(seed);
        commits::audit(&moment(seed, &mut random), &mut random, &mut report);
        // Frequent changes of leader leave conflicting logs.
        let mut session = cluster(random.pick(&Family::ALL), seed, &mut random);
        for _ in 0..4 {
            (0..10).for_each(|_| disturb(&mut session, &mut random));
            commits::audit(&session, &mut random, &mut report);
        }
    }
    report.finish(commits::expected());
}
