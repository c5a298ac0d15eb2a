//! How much randomness the election timeouts need (§9.3, Figure 16).

use crate::plan::{Plan, Played, choices, other, tells, variant};
use crate::script::{Patience, Script, claim};
use raftwerk::lesson::Chapter;
use raftwerk::session::Condition;
use raftwerk::sim::LinkConditions;

pub const PLAN: Plan = Plan { name: "figure-16", path: 1, minutes: 3, chapters, still: 1, seed: 1, play };

fn chapters() -> Vec<Chapter> {
    vec![
        choices(&[Condition::Leaders(0)], &[]),
        other(choices(&[Condition::Gap { from_ms: 500 }], &[])),
        other(tells(&[])),
    ]
}

/// Five nodes with election timeouts from 150 ms to `max_ms`, just after their leader has crashed.
fn after_crash(seed: u64, max_ms: u32) -> Result<Script, String> {
    let run = Script::new(5, seed, Patience::Live).configure(|raft| {
        (raft.election_min_ms, raft.election_max_ms, raft.heartbeat_ms) = (150, max_ms, 75);
    });
    let links = LinkConditions { latency_min_us: 7_000, latency_max_us: 8_000, ..LinkConditions::default() };
    let mut base = run.session.base().clone();
    base.links = links;
    let mut run = Script::of(base);
    run.t(1);
    run.land();
    claim(run.leaders() == [1], "node 1 leads")?;
    run.crash(1);
    Ok(run)
}

fn play(seed: u64) -> Result<Played, String> {
    let mut fixed = after_crash(seed, 150)?;
    let first_crash = fixed.here();
    fixed.on(2_000);
    claim(fixed.leaders().is_empty() && fixed.term(2) > 10, "more than ten elections fail")?;
    let stuck = fixed.here();

    let mut random = after_crash(seed, 200)?;
    let second_crash = random.here();
    random.until("an election", |run| !run.leaders().is_empty())?;
    claim(!random.session.holds(Condition::Gap { from_ms: 500 }, 0), "the outage is shorter than 500 ms")?;
    let elected = random.here();

    variant(
        seed,
        &[&fixed, &random],
        &[(first_crash, Some(stuck)), (second_crash, Some(elected)), (elected, None)],
        true,
    )
}
