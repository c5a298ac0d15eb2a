//! The election timeout compared with the round-trip time (§5.6).

mod challenge;

use crate::prelude::*;
use raftwerk::sim::LinkConditions;

pub const PLAN: Plan = Plan::new(Topic::Faults, play, challenge::design).minutes(4);

/// Ranges of the one-way latency, in milliseconds.
const LOCAL: (u32, u32) = (5, 10);
const WORLDWIDE: (u32, u32) = (200, 250);

/// Three nodes with election timeouts between `timeout_ms` and twice that.
fn cluster(seed: u64, (min_ms, max_ms): (u32, u32), timeout_ms: u32) -> Script {
    let run = Script::new(3, seed, Timeouts::Natural).configure(|raft| {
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
    Ok(run.linger())
}

fn play(seed: u64) -> Result<Played, String> {
    let mut local = cluster(seed, LOCAL, 150);
    let quick = elect(&mut local, 1)?;

    let mut livelock = cluster(seed, WORLDWIDE, 150);
    livelock.wait(1_000);
    let stuck = livelock.linger();
    claim(livelock.nodes().all(|node| livelock.term(node) >= 3), "the terms keep increasing")?;
    livelock.wait(10_000);
    claim(livelock.session.holds(Condition::Elected(0), 0), "no leader is ever elected")?;

    let mut tuned = cluster(seed, WORLDWIDE, 5_000);
    let elected = elect(&mut tuned, 1)?;
    tuned.await_all_messages();
    tuned.crash(tuned.leaders()[0]);
    let crashed = tuned.linger();
    let recovered = elect(&mut tuned, 2)?;
    claim(tuned.session.holds(Condition::Gap { from_ms: 4_001 }, 0), "the outage lasts more than 4 s")?;

    let chapters = vec![
        Chapter::text().refers_to("sequence").at(quick),
        Chapter::choices(&[leads(0)]).in_run(1).refers_to("sequence").at(0).answered_at(stuck),
        Chapter::choices(&[leads(0)]).in_run(2).refers_to("sequence").at(0).answered_at(elected),
        Chapter::choices(&[Condition::Gap { from_ms: 4_000 }])
            .in_run(2)
            .refers_to("sequence")
            .at(crashed)
            .answered_at(recovered)
            .thumbnail(),
        Chapter::text().in_run(2).refers_to("sequence").at(recovered),
    ];
    Played::safe(&[&local, &livelock, &tuned], chapters)
}
