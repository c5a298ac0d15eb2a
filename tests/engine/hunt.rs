//! Random runs of both protocols, with every fault at once and with membership changes, violate no safety property.
//!
//! The full tier runs ten million events, and `RAFTWERK_EVENTS` sets another number. A failure prints a link that
//! reproduces it.

use crate::seeds::{cases, sample};
use raftwerk::hunt::{
    Bounds, ExhaustiveSearch, FoundRun, RandomRun, SearchFinding, minimal_cluster, random_cluster,
    random_cluster_with_change,
};
use raftwerk::raft::classic::{self, ChangeEnd};
use raftwerk::raft::kraft::{Cause, Note};
use raftwerk::raft::{ClientResponse, Either, Family, ProtocolSettings, RoleKind, Rule};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::{ClientNote, ClientOperation, Command, Property, TraceEventKind};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::{AtomicU64, Ordering};

/// Events of one run: enough for some hundred faults.
const RUN: u64 = 20_000;

#[test]
fn ten_million_events_with_every_fault_violate_no_safety_property() {
    let wanted = std::env::var("RAFTWERK_EVENTS")
        .map_or(10_000 * u64::from(cases(1_000)), |events| events.parse().expect("a number"));
    let (seeds, checked) = (AtomicU64::new(0), AtomicU64::new(0));
    let threads = std::thread::available_parallelism().map_or(1, std::num::NonZero::get);
    std::thread::scope(|scope| {
        for _ in 0..threads {
            scope.spawn(|| {
                while checked.load(Ordering::Relaxed) < wanted {
                    let seed = seeds.fetch_add(1, Ordering::Relaxed);
                    let mut run = RandomRun::starting_from(random_cluster(seed));
                    if let Some(found) = run.advance(RUN) {
                        panic!("seed {seed}: {:?}\n#{}", found.finding, found.run.to_link());
                    }
                    checked.fetch_add(run.events(), Ordering::Relaxed);
                }
            });
        }
    });
    println!("{} events in {} runs", checked.into_inner(), seeds.into_inner());
}

#[test]
fn a_run_with_a_violation_shrinks_to_fewer_than_ten_actions() {
    for (seed, rule) in sample([(0, Rule::OneVote), (1, Rule::CompareLogs), (3, Rule::CheckPrev), (3, Rule::RunOnce)]) {
        let mut run = random_cluster(seed);
        run.protocol.switch(rule, false);
        let found =
            RandomRun::starting_from(run).advance(RUN).unwrap_or_else(|| panic!("without {rule:?} something breaks"));
        let (shows, acts) = (found.finding, found.run.commands.len());
        let least = found.shrunk().run;
        assert!(least.commands.len() < 10 && least.commands.len() < acts, "{rule:?}: {} acts", least.commands.len());
        // Whoever opens the link sees the same.
        let shared = Run::from_link(&least.to_link()).expect("a good link").expect("a link");
        let session = Session::from_run(shared).expect("a run");
        let here = FoundRun::here(&session).map(|it| (it.finding, it.run.position));
        assert_eq!(here, Some((shows, least.position)), "{rule:?}");
    }
}

#[test]
fn the_random_runs_cover_the_intended_protocol_events() {
    let mut seen: BTreeMap<&str, u32> = BTreeMap::new();
    // This test only counts what the runs reach, so it uses the same seeds in both tiers.
    for seed in 0..100 {
        let mut run = RandomRun::starting_from(random_cluster(seed));
        while run.events() < RUN && run.step() {
            for event in run.sim().last_step() {
                let what = match event.kind {
                    TraceEventKind::Note(Either::KRaft(note)) => match note {
                        Note::ChangeCommitted { .. } => "a change of the voters was committed",
                        Note::ChangeRefused { .. } => "a change of the voters was refused",
                        Note::VotersChanged { .. } => "a node learned of other voters",
                        Note::SnapshotTaken { .. } => "a snapshot was written",
                        Note::SnapshotLoaded { .. } => "a snapshot was loaded",
                        Note::Truncated { .. } => "a log was cut",
                        Note::Became { cause: Cause::Removed, .. } => "a leader removed itself",
                        Note::Became { to: RoleKind::Leader, .. } => "KRaft elected a leader",
                        _ => continue,
                    },
                    TraceEventKind::Note(Either::Classic(note)) => match note {
                        classic::Note::Became { to: RoleKind::Leader, .. } => "Raft elected a leader",
                        classic::Note::Became { cause: classic::Cause::Removed, .. } => "Raft: a leader left",
                        classic::Note::Became { cause: classic::Cause::Told, .. } => "Raft: a leader handed over",
                        classic::Note::ChangeEnded { how: ChangeEnd::Committed { .. } } => "Raft: members changed",
                        classic::Note::ChangeEnded { how: ChangeEnd::TimedOut } => "Raft: a new voter was given up",
                        classic::Note::Members { configuration, .. } if configuration.is_joint() => {
                            "Raft: two sets of voters decided together"
                        }
                        classic::Note::SnapshotTaken { .. } => "Raft: a snapshot was taken",
                        classic::Note::SnapshotInstalled { .. } => "Raft: a snapshot was installed",
                        classic::Note::SnapshotKnown { .. } => "Raft: a snapshot brought nothing new",
                        classic::Note::Overwrote { .. } => "Raft: a log was cut",
                        classic::Note::Answered { answer: ClientResponse::Done { .. } } => {
                            "Raft: a client was answered"
                        }
                        classic::Note::Answered { answer: ClientResponse::Unknown } => {
                            "Raft: a client was left in doubt"
                        }
                        _ => continue,
                    },
                    TraceEventKind::Client(ClientNote::Heard { operation: ClientOperation::Read, .. }) => {
                        "Raft: a client read"
                    }
                    TraceEventKind::Client(ClientNote::SessionEnded { .. }) => "Raft: a session ended",
                    _ => continue,
                };
                *seen.entry(what).or_default() += 1;
            }
        }
        let is_loss = |command: &Command| matches!(command, Command::Restart { is_wiped: true, .. });
        let losses = run.run().commands.iter().map(|placed| placed.command).filter(is_loss).count();
        *seen.entry("a disk was lost").or_default() += u32::try_from(losses).expect("few");
    }
    assert!(seen.len() == 23 && seen.values().all(|&times| times >= 10), "{seen:#?}");
}

#[test]
fn an_exhaustive_search_finds_a_violation_only_if_a_rule_is_disabled() {
    let bounds = Bounds { epochs: 2, writes: 1, restarts: 1 };
    for family in Family::ALL {
        let mut all = ExhaustiveSearch::of(minimal_cluster(family, None).expect("a cluster"), bounds);
        assert!((0..5).all(|_| all.explore().is_none()), "{family:?}");
        assert!(all.states() > 1_000, "{family:?}: {} states", all.states());
        let mut all = ExhaustiveSearch::of(
            minimal_cluster(family, Some(Rule::OneVote.into())).expect("both have this rule"),
            bounds,
        );
        let found = (0..6).find_map(|_| all.explore()).expect("two leaders in one term");
        // Two stand, one votes for both, and both hear of it. Fewer choices are not enough.
        assert_eq!((found.finding, found.run.commands.len()), (SearchFinding::Violation(Property::ElectionSafety), 6));
        let session = Session::from_run(found.run).expect("a run");
        assert_eq!(session.sim().violations()[0].property, Property::ElectionSafety);
    }
}

/// Short random runs expose only some rules. The `switches` tests of each protocol have a scripted failure for every rule.
#[test]
fn disabled_rules_cause_violations_but_no_panics() {
    let rules: BTreeSet<_> = Family::ALL.into_iter().flat_map(ProtocolSettings::rules).copied().collect();
    let mut violated = BTreeSet::new();
    for rule in rules {
        let mut events = 0;
        for scenario in (0..200).filter_map(|seed| random_cluster_with_change(rule.into(), seed)) {
            let mut run = RandomRun::starting_from(scenario);
            // The run continues after a violation, because inconsistent states must not cause a panic either.
            while run.events() < 500 && run.step() {}
            events += run.events();
            violated.extend(run.sim().violations().iter().map(|it| (rule, it.property as u8)));
        }
        assert!(events >= 10_000, "only {events} events ran without {rule:?}");
    }
    for (rule, property) in [
        (Rule::OneVote, Property::ElectionSafety),
        (Rule::CompareLogs, Property::LeaderCompleteness),
        (Rule::CountOwnTerm, Property::LeaderCompleteness),
        (Rule::CheckPrev, Property::LogMatching),
        (Rule::RoundForReads, Property::LinearizableReads),
        (Rule::RunOnce, Property::ExactlyOnce),
    ] {
        assert!(violated.contains(&(rule, property as u8)), "{property:?} held without {rule:?}: {violated:?}");
    }
}
