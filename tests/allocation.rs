//! Once warm, an event allocates nothing.

use raftwerk::raft::{ClientSettings, ExecutorMode, Family, ProtocolSettings};
use raftwerk::sim::{Extensions, LinkConditions, Sim, SimSettings};
use stats_alloc::{INSTRUMENTED_SYSTEM, Region, StatsAlloc};
use std::alloc::System;

#[global_allocator]
static ALLOCATOR: &StatsAlloc<System> = &INSTRUMENTED_SYSTEM;

#[test]
fn a_warm_idle_cluster_allocates_nothing() {
    for mode in [ExecutorMode::SeparateEvents, ExecutorMode::OnePoll] {
        for family in Family::ALL {
            allocates_nothing(ProtocolSettings::of(family), ClientSettings { mode, ..ClientSettings::default() });
        }
    }
}

fn allocates_nothing(protocol: ProtocolSettings, client: ClientSettings) {
    let settings =
        SimSettings { replicas: 5, seed: 1, links: LinkConditions::default(), client, protocol, disks: Vec::new() };
    let mut sim = Sim::with_extensions(settings, Extensions::default());
    for _ in 0..20_000 {
        sim.step();
    }
    let region = Region::new(ALLOCATOR);
    for _ in 0..20_000 {
        sim.step();
    }
    let change = region.change();
    assert_eq!((change.allocations, change.reallocations), (0, 0), "{change:?}");
    // The counter counts.
    let region = Region::new(ALLOCATOR);
    let boxed = std::hint::black_box(Box::new(7));
    assert_eq!(region.change().allocations, 1, "{boxed}");
}
