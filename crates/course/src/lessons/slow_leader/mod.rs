//! The [script](crate::lessons) of the lesson “Why is a stable cluster so slow?”
//!
//! The leader's slow disk delays every write. It syncs in the background, so its heartbeats stay on time, and no
//! election replaces it.
//!
//! A [`Beat`] ties a sentence of `en.toml` to a moment of the run.

mod challenge;

use crate::challenges::clusters::production;
use crate::prelude::*;

pub const PLAN: Plan = Plan::new(Topic::Outages, play, challenge::design).minutes(5);

fn play(seed: u64) -> Result<Played, String> {
    let mut run = Script::prepared(production(|_| ()), seed, challenge::SLOW_LEADER)?;
    let idle = run.moment();
    run.linger();
    run.client_write(1, 1);
    run.await_delivery(CLIENT, 1)?;
    let arrived = run.moment();
    run.wait(1_000);
    run.await_heartbeat();
    run.await_leader_messages();
    claim(run.commit_index(1) == 1, "a heartbeat arrives during the sync")?;
    let heartbeat = run.moment().marking(&[2, 3]);
    run.until("the commit", |run| run.commit_index(1) == 2)?;
    claim(run.session.playhead_us() > 3_500_000, "the write takes over two seconds")?;
    let commit = run.decided(arrived.position, 1, Commit, RuleName::OwnTerm)?;
    run.wait(300);
    run.client_write(1, 2);
    run.wait(1_400);
    let syncing = run.moment();
    claim(run.leaders() == [1] && run.log(1).len() == 3 && run.log(2).len() == 2, "the entry waits at the leader")?;
    let chapters = vec![
        Chapter::text().refers_to("receipts log").opening(&[idle.clone(), idle.clone(), idle.marking(&[1, 2, 3])]),
        Chapter::choices(&[Condition::Term { node: ANY_NODE, from: 2 }])
            .refers_to("receipts log")
            .opening(&[arrived.marking(&[1, 2, 3]), arrived.at_client(1)])
            .answer(&[heartbeat.stopping(), commit]),
        Chapter::node(Condition::Entries { node: ANY_NODE, count: 3 })
            .refers_to("receipts entry-3")
            .opening(&[syncing.at_client(1), syncing.clone()])
            .answer(&[syncing.framing(&[1], 3)])
            .thumbnail(),
        Chapter::text().refers_to("receipts log").opening(&[syncing.marking(&[1])]),
    ];
    Played::safe(&[&run], chapters)
}
