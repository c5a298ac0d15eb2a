//! Why is a stable cluster so slow?

mod challenge;

use crate::challenges::clusters::production;
use crate::prelude::*;
use crate::steps::Step::{ClientWrite, Wait};
use raftwerk::session::Condition::{Entries, Term};

pub const PLAN: Plan = Plan::new(Topic::Outages, play, challenge::design).minutes(5);

fn play(seed: u64) -> Result<Played, String> {
    let mut run = Script::prepared(production(|_| ()), seed, challenge::SLOW_LEADER)?;
    let before = run.linger();
    run.take(&[ClientWrite(1), Wait(200)])?;
    let asked = run.linger();
    run.until("the commit", |run| run.commit_index(1) == 2)?;
    let committed = run.linger();
    claim(run.session.playhead_us() > 3_500_000, "the write takes over two seconds")?;
    run.take(&[Wait(300), ClientWrite(2), Wait(1_200)])?;
    let syncing = run.linger();
    claim(run.leaders() == [1] && run.log(1).len() == 3 && run.log(2).len() == 2, "the entry waits at the leader")?;
    let chapters = vec![
        Chapter::text().refers_to("log").at(before),
        Chapter::choices(&[Term { node: 0, from: 2 }])
            .highlighting(&[1])
            .refers_to("log")
            .at(asked)
            .answered_at(committed),
        Chapter::node(Entries { node: 0, count: 3 }).refers_to("entry-3").at(syncing).answered_at(syncing).thumbnail(),
        Chapter::text().refers_to("log").at(syncing),
    ];
    Played::safe(&[&run], chapters)
}
