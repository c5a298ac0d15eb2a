//! The [script](crate::lessons) of the lesson “How can a power failure lose acknowledged writes?”
//!
//! The nodes acknowledge an entry before they sync it to disk. All of them then lose power together, and restart
//! without it.
//!
//! A [`Beat`] ties a sentence of `en.toml` to a moment of the run.

mod challenge;

use crate::challenges::clusters::production;
use crate::prelude::*;

pub const PLAN: Plan = Plan::new(Topic::Outages, play, challenge::design).minutes(5);

const ALL: &[u8] = &[1, 2, 3];

fn play(seed: u64) -> Result<Played, String> {
    let mut run = Script::prepared(production(|_| ()), seed, challenge::RARE_SYNCS)?;
    let idle = run.moment();
    run.linger();
    run.write(1, 7);
    run.wait(1_200);
    let applied = run.moment();
    claim(run.nodes().all(|node| run.value(node) == Some(7)), "every node has applied x = 7")?;
    run.nodes().for_each(|node| run.crash(node));
    let crashed = run.moment().marking(ALL);
    run.wait(300);
    run.nodes().for_each(|node| run.restart(node));
    let restarted = run.moment();
    claim(run.nodes().all(|node| run.log(node).len() == 1), "every node has lost it")?;
    // Two wrong explanations. Neither condition holds, which makes the text's third choice the correct one.
    let (one_replica, two_leaders) = (Condition::Copies { offset: 1, count: 1 }, Condition::Leaders(2));
    let chapters = vec![
        Chapter::text().refers_to("log").opening(&[idle.clone(), idle.marking(ALL)]),
        Chapter::choices(&[Condition::Value { node: ANY_NODE, x: 7 }])
            .refers_to("log machine")
            .opening(&[applied.framing(ALL, 2), applied.clone()])
            .answer(&[crashed, restarted.framing(ALL, 2)]),
        Chapter::choices(&[one_replica, two_leaders])
            .refers_to("log")
            .opening(&[applied.marking(ALL)])
            .answer(&[applied.framing(ALL, 2)])
            .thumbnail(),
        Chapter::text().refers_to("log").opening(&[restarted.marking(ALL)]),
    ];
    Played::safe(&[&run], chapters)
}
