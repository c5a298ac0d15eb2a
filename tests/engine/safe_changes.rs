//! No change that *What if?* calls safe fails on a schedule that breaks another change.
//!
//! A random search misses the rare schedules, such as Figure 8 with a joining node. These tests replay the known ones.

use crate::seeds::{is_quick, sample};
use raftwerk::internal::explain::protected_property;
use raftwerk::raft::classic::{ClassicSettings, Reads};
use raftwerk::raft::{
    ExecutorMode, Impact, ProtocolSettings, Quorum, ReplicaId, ReplicaSet, Rule, RuleChange, Variant,
};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::Placed;
use raftwerk_course::demos::raft::{LIVENESS_DEMOS, SAFETY_DEMOS, VARIANT_DEMOS, settings};
use raftwerk_course::files;
use raftwerk_course::play::Play;
use std::collections::BTreeMap;

/// These standard settings with each change that is not unsafe, where the two can be combined.
fn with_safe_changes(standard: &ProtocolSettings, nodes: u8) -> Vec<ProtocolSettings> {
    let is_safe = |change: &RuleChange| match *change {
        RuleChange::Disabled(rule) => protected_property(rule).is_none(),
        RuleChange::Variant(variant) => variant.impact() != Impact::Unsafe,
        RuleChange::Quorum => false,
    };
    let named = ProtocolSettings::possible_changes(standard.family()).into_iter().filter(is_safe).map(|change| {
        let mut protocol = standard.clone();
        assert!(protocol.apply_change(change));
        protocol
    });
    let sizes = (1..=nodes).flat_map(|election| (1..=nodes).map(move |commit| Quorum::new(election, commit)));
    // Larger quorums only decide less.
    let smallest = sizes.filter(|it| it.intersects(nodes) && it.election + it.commit == nodes + 1);
    let quorums = smallest.filter_map(|quorum| {
        let mut protocol = standard.clone();
        protocol.set_quorum(quorum).then_some(protocol)
    });
    named.chain(quorums).filter(|it| Run::new(it.clone(), nodes, 1).validate().is_ok()).collect()
}

#[derive(Clone)]
struct Schedule {
    nodes: u8,
    settings: ClassicSettings,
    events: String,
}

impl Schedule {
    fn all() -> Vec<Self> {
        let scripts = SAFETY_DEMOS.iter().map(|it| (&it.1, it.2)).chain(LIVENESS_DEMOS.iter().map(|it| (&it.1, it.2)));
        let scripts = scripts.chain(VARIANT_DEMOS.iter().map(|it| (&it.1, it.2)));
        scripts
            .map(|(cluster, events)| Self {
                nodes: cluster.node_count,
                settings: settings(cluster, None),
                events: events.into(),
            })
            .collect()
    }

    /// The schedule with frequent snapshots, and with a restart or a joining node before each event.
    fn variations(&self) -> Vec<Self> {
        let events: Vec<&str> = self.events.split_whitespace().collect();
        let inserting = |at: usize, new: &str| [&events[..at], &[new], &events[at..]].concat().join(" ");
        let mut all = vec![self.clone()];
        for (snapshot_every, snapshot_keep) in [(1, 0), (2, 1)] {
            all.push(Self {
                settings: ClassicSettings { snapshot_every, snapshot_keep, ..self.settings.clone() },
                ..self.clone()
            });
        }
        let spare = self.nodes + 1;
        let mut with_spare = Self { nodes: spare, ..self.clone() };
        with_spare.settings.newcomers = self.settings.newcomers.union(ReplicaSet::only(ReplicaId(self.nodes)));
        let places = (0..events.len()).flat_map(|at| (1..=self.nodes).map(move |node| (at, node)));
        for (at, node) in places.step_by(if is_quick() { 47 } else { 7 }) {
            all.push(Self { events: inserting(at, &format!("K{node} U{node}")), ..self.clone() });
            // Only the leader and the joining node learn of the change. The joining node then tries to win.
            let joining = inserting(at, &format!("add{spare}@{node} *{node}{spare}"));
            all.push(Self { events: format!("{joining} heal T{spare} * T{spare} *"), ..with_spare.clone() });
        }
        all
    }

    /// The link to the run, if it violates a safety property or a node stops with a fault.
    fn violation(&self, protocol: ProtocolSettings) -> Option<String> {
        let mut play = Play::with_protocol(self.nodes, ExecutorMode::SeparateEvents, protocol);
        play.play_possible(&self.events);
        (!play.violated_properties().is_empty() || !play.faults.is_empty()).then(|| play.link())
    }

    fn standard(&self) -> ProtocolSettings {
        ProtocolSettings::Classic(self.settings.clone())
    }
}

#[test]
fn no_safe_change_fails_on_a_script_with_restarts_snapshots_or_a_joining_node() {
    for schedule in sample(Schedule::all().iter().flat_map(Schedule::variations)) {
        if let Some(link) = schedule.violation(schedule.standard()) {
            // A forced timeout breaks the lease's assumption about clocks.
            assert_eq!(schedule.settings.reads, Reads::Lease, "Raft fails: {}\n#{link}", schedule.events);
            continue;
        }
        for protocol in with_safe_changes(&schedule.standard(), schedule.nodes) {
            assert_eq!(schedule.violation(protocol.clone()), None, "{:?}: {}", protocol.changes(), schedule.events);
        }
    }
}

#[test]
fn the_scripts_expose_the_unsafe_changes_that_a_random_search_misses() {
    for name in ["commit_if_on_all", "use_stale_responses", "change_after_own_entry"] {
        let exposes = |schedule: &Schedule| {
            let mut protocol = schedule.standard();
            protocol.apply_change(RuleChange::named(name).unwrap()) && schedule.violation(protocol).is_some()
        };
        assert!(Schedule::all().iter().any(exposes), "{name}");
    }
}

/// Whether a run's actions violate safety under other rules. Actions that have become impossible are skipped.
fn is_violated(run: &Run, protocol: ProtocolSettings) -> bool {
    let mut start = run.at_start(run.seed);
    start.protocol = protocol;
    let mut sim = Session::from_run(start).expect("valid settings").sim().clone();
    for placed in &run.commands {
        while sim.steps() < placed.step && sim.step() {}
        let at_us = placed.at_us.min(sim.next_due_us()).max(sim.now_us());
        let _ = sim.perform(Placed::manual(sim.steps(), at_us, placed.command));
    }
    while sim.steps() < run.position + 200 && sim.step() {}
    !sim.violations().is_empty()
}

#[test]
fn no_safe_change_fails_on_a_stored_counterexample_or_a_figure() {
    let stored = ["raft", "variants"].into_iter().flat_map(|name| {
        serde_json::from_str::<BTreeMap<String, String>>(&files::read(format!("lessons/rules/{name}.json")))
            .expect("links")
    });
    let stored = stored.map(|(name, link)| (name, Run::from_link(&link).expect("a valid link").expect("a run")));
    let figures = ["figure-7", "figure-8d", "figure-8e"].map(|name| {
        (name.to_owned(), Run::from_json(&files::read(format!("scenarios/{name}.json"))).expect("a valid file"))
    });
    for (name, run) in stored.chain(figures) {
        let is_counterexample = Variant::named(&name).is_some()
            || Rule::OF_RAFT.into_iter().any(|rule| rule.name() == name && protected_property(rule).is_some());
        assert!(!is_counterexample || is_violated(&run, run.protocol.clone()), "{name} does not replay");
        for snapshot_every in [None, Some(1)] {
            let mut standard = run.protocol.clone();
            standard.clear_changes();
            if let (ProtocolSettings::Classic(raft), Some(every)) = (&mut standard, snapshot_every) {
                raft.snapshot_every = every;
            }
            if is_violated(&run, standard.clone()) {
                assert!(standard.has_leases(), "Raft fails on {name}");
                continue;
            }
            for protocol in with_safe_changes(&standard, run.replicas) {
                assert!(!is_violated(&run, protocol.clone()), "{:?} fails on {name}", protocol.changes());
            }
        }
    }
}
