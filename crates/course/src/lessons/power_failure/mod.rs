//! How can a power failure lose acknowledged writes?

mod challenge;

use crate::challenges::clusters::production;
use crate::prelude::*;
use crate::steps::Step::{Crash, Restart, Wait, Write};
use raftwerk::session::Condition::{Copies, Leaders, Value};

pub const PLAN: Plan = Plan::new(Topic::Outages, play, challenge::design).minutes(5);

fn play(seed: u64) -> Result<Played, String> {
    let mut run = Script::prepared(production(|_| ()), seed, challenge::RARE_SYNCS)?;
    let before = run.linger();
    run.take(&[Write(1, 7), Wait(1_200)])?;
    let asked = run.linger();
    claim(run.nodes().all(|node| run.value(node) == Some(7)), "every node has applied x = 7")?;
    run.take(&[Crash(1), Crash(2), Crash(3), Wait(300), Restart(1), Restart(2), Restart(3)])?;
    claim(run.nodes().all(|node| run.log(node).len() == 1), "every node has lost it")?;
    let end = run.linger();
    let chapters = vec![
        Chapter::text().refers_to("log").at(before),
        Chapter::choices(&[Value { node: 0, x: 7 }]).refers_to("log machine").at(asked).answered_at(end),
        Chapter::choices(&[Copies { offset: 1, count: 1 }, Leaders(2)])
            .refers_to("log")
            .at(end)
            .answered_at(end)
            .thumbnail(),
        Chapter::text().refers_to("log").at(end),
    ];
    Played::safe(&[&run], chapters)
}
