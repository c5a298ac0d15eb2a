//! The [script](crate::lessons) of the lesson “Can the leader serve a read on its own?”
//!
//! A client reads at a leader that has been replaced, and gets a stale value. In a second run, ReadIndex keeps that
//! leader from responding (dissertation §6.4).
//!
//! A [`Beat`] ties a sentence of `en.toml` to a moment of the run.

mod challenge;

use crate::prelude::*;

pub const PLAN: Plan = Plan::new(Topic::Clients, play, challenge::design).minutes(5);

/// Node 2 replaces node 1 and commits x = 2, and then a client reads at node 1. Returns the beats before the partition,
/// at the commit and at the read.
fn read_at_old_leader(run: &mut Script) -> Result<[Beat; 3], String> {
    run.force_timeout(1);
    run.await_all_messages();
    run.write(1, 1);
    run.await_all_messages();
    run.await_heartbeat_round();
    run.add_client(Writes::Set);
    let calm = run.moment();
    claim(run.nodes().all(|node| run.value(node) == Some(1)), "x is 1 everywhere")?;
    run.partition(&[&[2, 3], &[1, CLIENT]]);
    run.force_timeout(2);
    run.await_all_messages();
    run.write(2, 2);
    run.await_all_messages();
    let commit = run.decided(calm.position, 2, Commit, RuleName::OwnTerm)?;
    run.client_read();
    Ok([calm, commit, run.moment()])
}

fn play(seed: u64) -> Result<Played, String> {
    let mut local = Script::new(3, seed, Timeouts::Forced).without("round_for_reads");
    let [calm, commit, asking] = read_at_old_leader(&mut local)?;
    local.until("the response", |run| run.is_answered(1))?;
    let answered = local.moment();
    claim(local.leaders() == [1, 2] && local.violates(Property::LinearizableReads), "node 1 returns a stale value")?;
    claim([1, 2, 3].map(|node| local.value(node)) == [1, 2, 1].map(Some), "only node 2 has applied x = 2")?;
    let mut chapters = vec![
        Chapter::text().refers_to("receipts machine").opening(&[calm.marking(&[1]), calm.clone()]),
        Chapter::choices(&[1, 2].map(|x| Condition::Value { node: 1, x }))
            .refers_to("receipts machine partition")
            .opening(&[commit, asking.at_client(1)])
            .answer(&[answered.at_client(1)])
            .thumbnail(),
        Chapter::node(Condition::Value { node: ANY_NODE, x: 2 })
            .refers_to("receipts machine log")
            .opening(&[answered.framing(&[3], 2)])
            .answer(&[answered.marking(&[2])]),
    ];

    let mut safe = Script::new(3, seed, Timeouts::Forced);
    let [_, _, asking] = read_at_old_leader(&mut safe)?;
    safe.await_delivery(CLIENT, 1)?;
    let confirming = safe.moment();
    safe.wait(1_000);
    claim(safe.is_safe() && !safe.is_answered(1), "node 1 does not respond")?;
    claim(confirming.position > asking.position, "the request arrives")?;
    chapters.push(
        Chapter::text()
            .in_run(1)
            .refers_to("receipts machine commitIndex without-round_for_reads")
            .opening(&[confirming.marking(&[1]), safe.moment().at_client(1)])
            .exercise(challenge::blocked_read),
    );
    Played::with_violation(&[&local, &safe], chapters)
}
