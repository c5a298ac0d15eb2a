//! The [script](crate::lessons) of the lesson “How long should the election timeout be?”
//!
//! Three runs compare the timeout with the round-trip time (§5.6). A timeout of 150 ms suits a local network, but
//! elects nobody on a worldwide one. There, 5 s works, but prolongs the outage after a crash.
//!
//! A [`Beat`] ties a sentence of `en.toml` to a moment of the run.

mod challenge;

use crate::challenges::clusters::with_timing;
use crate::prelude::*;
use raftwerk::raft::Verdict;
use raftwerk::sim::{Command, TraceEvent, TraceEventKind};

pub const PLAN: Plan = Plan::new(Topic::Faults, play, challenge::design).minutes(4);

/// Ranges of the one-way latency, in milliseconds.
const LOCAL: (u32, u32) = (5, 10);
const WORLDWIDE: (u32, u32) = (200, 250);

/// Three nodes with election timeouts between `timeout_ms` and twice that.
fn cluster(seed: u64, latency_ms: (u32, u32), timeout_ms: u32) -> Script {
    Script::of(with_timing(3, (timeout_ms, 2 * timeout_ms), latency_ms)).rebuild(|run| run.seed = seed)
}

/// Runs through the next election. Returns the last timeout of its winner, and the win.
fn elect(run: &mut Script, term: u32) -> Result<[Beat; 2], String> {
    let mut timeouts = Vec::new();
    while run.leaders().is_empty() {
        let candidates = run.candidates();
        run.until("an election", |run| run.candidates() != candidates)?;
        timeouts.extend(
            run.candidates()
                .into_iter()
                .filter(|node| !candidates.contains(node))
                .map(|node| run.moment().marking(&[node])),
        );
    }
    let leader = run.leaders()[0];
    claim(run.term(leader) == term, "the first attempt succeeds")?;
    let timeout = timeouts.into_iter().rfind(|beat| beat.nodes == [leader]).ok_or("the leader has timed out")?;
    let won = run.decided(timeout.position, leader, Win, RuleName::MajorityVotes)?;
    Ok([timeout, won])
}

/// Node 1 gets both votes, but times out again before either arrives.
fn livelock(run: &mut Script) -> Result<Chapter, String> {
    // The others wait as long as the range allows, so that only one candidate's messages are in the picture.
    for (node, after_us) in [(1, 10_000), (2, 299_000), (3, 299_000)] {
        run.act(Command::SetTimeout { replica: id(node), after_us });
    }
    let start = run.moment();
    let (candidate, timeout) = run.await_candidate()?;
    run.until("its second term", |run| run.term(candidate) == 2)?;
    claim(run.votes(candidate) == [candidate], "it times out again")?;
    let again = run.moment().marking(&[candidate]);
    let is_response = |event: &TraceEvent| {
        event.replica == id(candidate)
            && matches!(event.what, TraceEventKind::Delivered { summary, .. } if summary.verdict == Verdict::Granted)
    };
    run.until("a vote", |run| run.session.last_step().iter().any(is_response))?;
    let late = run.moment().marking(&[candidate]);
    run.wait(10_000);
    claim(run.session.holds(Condition::Elected(0), RUN_START), "no leader is ever elected")?;
    Ok(Chapter::choices(&[leads(ANY_NODE)])
        .in_run(1)
        .refers_to("sequence")
        .opening(&[start.marking(&[1, 2, 3]), start])
        .answer(&[timeout, again, late]))
}

fn play(seed: u64) -> Result<Played, String> {
    let mut local = cluster(seed, LOCAL, 150);
    let start = local.moment().marking(&[1, 2, 3]);
    let [timeout, won] = elect(&mut local, 1)?;
    let mut chapters = vec![Chapter::text().refers_to("sequence").opening(&[start, timeout, won])];

    let mut worldwide = cluster(seed, WORLDWIDE, 150);
    chapters.push(livelock(&mut worldwide)?);

    let mut tuned = cluster(seed, WORLDWIDE, 5_000);
    let start = tuned.moment();
    chapters.push(
        Chapter::choices(&[leads(ANY_NODE)]).in_run(2).refers_to("sequence").opening(&[start]).answer(&elect(&mut tuned, 1)?),
    );

    tuned.await_all_messages();
    let leader = tuned.leaders()[0];
    tuned.crash(leader);
    let crashed = tuned.moment();
    let others: Vec<u8> = tuned.nodes().filter(|&node| node != leader).collect();
    let answer = elect(&mut tuned, 2)?;
    claim(tuned.session.holds(leaderless_for_ms(4_001), RUN_START), "the outage lasts more than 4 s")?;
    chapters.push(
        Chapter::choices(&[leaderless_for_ms(4_000)])
            .in_run(2)
            .refers_to("sequence")
            .opening(&[crashed.marking(&[leader]), crashed.marking(&others)])
            .answer(&answer)
            .exercise(super::figure_16::challenge::design)
            .thumbnail(),
    );
    chapters.push(Chapter::text().in_run(2).refers_to("sequence").opening(&[tuned.moment().marking(&tuned.leaders())]));
    Played::safe(&[&local, &worldwide, &tuned], chapters)
}
