//! The election timeout compared with the round-trip time (§5.6).

use crate::plan::{Plan, Played, choices, leads, other, tells, third, variant};
use crate::script::{Patience, Script, claim};
use raftwerk::lesson::Chapter;
use raftwerk::session::Condition;
use raftwerk::sim::LinkConditions;

pub const PLAN: Plan = Plan { name: "timing", path: 1, minutes: 4, chapters, still: 3, seed: 1, play };

/// Ranges of the one-way latency, in milliseconds.
const LOCAL: (u32, u32) = (5, 10);
const WORLDWIDE: (u32, u32) = (200, 250);

fn chapters() -> Vec<Chapter> {
    vec![
        tells(&[]),
        other(choices(&[leads(0)], &[])),
        third(choices(&[leads(0)], &[])),
        third(choices(&[Condition::Gap { from_ms: 4_000 }], &[])),
        third(tells(&[])),
    ]
}

/// Three nodes with election timeouts between `timeout_ms` and twice that.
fn cluster(seed: u64, (min_ms, max_ms): (u32, u32), timeout_ms: u32) -> Script {
    let run = Script::new(3, seed, Patience::Live).configure(|raft| {
        (raft.election_min_ms, raft.election_max_ms, raft.heartbeat_ms) = (timeout_ms, 2 * timeout_ms, timeout_ms / 3);
    });
    let links =
        LinkConditions { latency_min_us: min_ms * 1_000, latency_max_us: max_ms * 1_000, ..LinkConditions::default() };
    let mut base = run.session.base().clone();
    base.links = links;
    Script::of(base)
}

fn elect(run: &mut Script, term: u32) -> Result<u64, String> {
    run.until("an election", |run| !run.leaders().is_empty())?;
    claim(run.term(run.leaders()[0]) == term, "the first attempt succeeds")?;
    Ok(run.here())
}

fn play(seed: u64) -> Result<Played, String> {
    let mut local = cluster(seed, LOCAL, 150);
    let quick = elect(&mut local, 1)?;

    let mut livelock = cluster(seed, WORLDWIDE, 150);
    livelock.on(1_000);
    let stuck = livelock.here();
    claim(livelock.nodes().all(|node| livelock.term(node) >= 3), "the terms keep increasing")?;
    livelock.on(10_000);
    claim(livelock.session.holds(Condition::Elected(0), 0), "no leader is ever elected")?;

    let mut tuned = cluster(seed, WORLDWIDE, 5_000);
    let elected = elect(&mut tuned, 1)?;
    tuned.land();
    tuned.crash(tuned.leaders()[0]);
    let crashed = tuned.here();
    let recovered = elect(&mut tuned, 2)?;
    claim(tuned.session.holds(Condition::Gap { from_ms: 4_001 }, 0), "the outage lasts more than 4 s")?;

    let places = [(quick, None), (0, Some(stuck)), (0, Some(elected)), (crashed, Some(recovered)), (recovered, None)];
    variant(seed, &[&local, &livelock, &tuned], &places, true)
}
