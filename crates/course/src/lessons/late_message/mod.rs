//! The [script](crate::lessons) of the lesson “What harm can a late message do?”
//!
//! An AppendEntries request arrives after a later one. A correct follower keeps its entries, because none conflicts
//! (§5.3). In a second run, it truncates regardless, and deletes a committed entry.
//!
//! A [`Beat`] ties a sentence of `en.toml` to a moment of the run.

mod challenge;

use crate::prelude::*;
use raftwerk::sim::FlightName;

pub const PLAN: Plan = Plan::new(Topic::Faults, play, challenge::design).minutes(4);

fn cluster(seed: u64) -> Script {
    Script::new(3, seed, Timeouts::Forced).configure(|raft| raft.off.set_pipelining(true))
}

const fn node_2_has(count: u64) -> Condition {
    Condition::Entries { node: 2, count }
}

/// The request with x = 3 overtakes the one with x = 2, and all three writes are committed. Returns the chapter about
/// that, and the request that is still held.
fn overtake(run: &mut Script) -> Result<(Chapter, FlightName), String> {
    run.force_timeout(1);
    run.await_all_messages();
    run.write(1, 1);
    run.await_all_messages();
    run.write(1, 2);
    let request = run.hold(1, 2)?;
    let delayed = run.moment();
    run.write(1, 3);
    let overtaking = run.moment();
    run.linger();
    run.await_delivery(1, 2)?;
    let rejection = run.decided(overtaking.position, 2, RejectRequest, RuleName::Consistency)?;
    run.await_all_messages();
    claim(run.nodes().all(|node| run.log(node).len() == 3) && run.commit_index(1) == 3, "all three are committed")?;
    let chapter = Chapter::choices(&[2, 1].map(node_2_has))
        .refers_to("log nextIndex")
        .opening(&[delayed.marking(&[1]), delayed.framing(&[1], 2), overtaking.framing(&[1], 3)])
        .answer(&[rejection]);
    Ok((chapter, request))
}

/// Returns the moments before the release of the request, after it, and at its arrival.
fn deliver_late(run: &mut Script, request: FlightName) -> Result<[Beat; 3], String> {
    let before = run.moment();
    run.linger();
    run.release(request);
    let released = run.moment().marking(&[2]);
    run.await_delivery(1, 2)?;
    Ok([before, released, run.moment()])
}

fn play(seed: u64) -> Result<Played, String> {
    let mut run = cluster(seed);
    let (first, request) = overtake(&mut run)?;
    let [before, released, arrived] = deliver_late(&mut run, request)?;
    claim(run.log(2).len() == 3, "node 2 keeps its entries")?;
    let second = Chapter::choices(&[3, 2, 1].map(node_2_has))
        .refers_to("log")
        .opening(&[before.framing(&[1, 2, 3], 3), released])
        .answer(&[arrived.framing(&[2], 3)]);

    let mut truncating = cluster(seed).without("cut_at_conflict");
    let (_, request) = overtake(&mut truncating)?;
    let [before, released, _] = deliver_late(&mut truncating, request)?;
    let truncation = truncating.decided(released.position, 2, Truncate, RuleName::Conflict)?;
    let third = Chapter::choices(&[3, 2].map(node_2_has))
        .in_run(1)
        .refers_to("log matchIndex")
        .opening(&[before.marking(&[2]), released])
        .answer(&[truncation]);
    Played::safe(&[&run, &truncating], vec![first, second, third])
}
